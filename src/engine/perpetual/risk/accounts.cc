#include "engine/perpetual/risk/accounts.h"

#include <algorithm>
#include <cstdlib>

#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/margin.h"

namespace lockstep {
namespace {

// Why the margin type or position mode cannot change, or kNone.
FuturesRejection CheckNothingOpen(const ContractAccount& contract_account) {
  bool has_orders = false;
  bool has_position = false;
  for (const Position& position : contract_account.positions) {
    has_orders = has_orders || position.open_buys != 0 || position.open_sells != 0;
    has_position = has_position || position.lots != 0;
  }
  if (has_orders) {
    return FuturesRejection::kHasOrders;
  }
  return has_position ? FuturesRejection::kHasPosition : FuturesRejection::kNone;
}

void FreeIfEmpty(FuturesState& state, std::uint32_t contract_account) {
  if (IsUnused(state, contract_account)) {
    state.FreeContractAccount(contract_account);
  }
}

}  // namespace

void Deposit(FuturesState& state, std::uint32_t account, std::int64_t amount) {
  state.AddWallet(account, amount);
  state.AddPaidIn(amount);
}

FuturesRejection Withdraw(FuturesState& state, std::uint32_t account, std::int64_t amount) {
  if (amount > Withdrawable(state, account)) {
    return FuturesRejection::kNotEnoughMargin;
  }
  state.AddWallet(account, -amount);
  state.AddPaidIn(-amount);
  return FuturesRejection::kNone;
}

FuturesRejection SetLeverage(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                             std::int32_t leverage) {
  const FuturesContract& market = state.Contract(contract);
  if (leverage < 1 || leverage > market.spec.MaxLeverage()) {
    return FuturesRejection::kBadLeverage;
  }
  if (!state.HasRoomFor(account, contract)) {
    return FuturesRejection::kTooManyPositions;
  }
  const std::uint32_t known = state.FindContractAccount(account, contract);
  const std::int32_t old = state.LeverageOf(account, contract);
  if (known != 0) {
    const ContractAccount& contract_account = state.ContractAccountAt(known);
    Int128 rise = 0;
    for (const Position& position : contract_account.positions) {
      const std::int64_t value = market.spec.Value(position.lots, market.mark);
      const std::int64_t notional =
          InitialMargin(value, position.open_buys, position.open_sells, 1);
      if (market.spec.TierOf(notional).max_leverage < leverage) {
        return FuturesRejection::kTooLarge;
      }
      if (contract_account.is_isolated && position.lots != 0 && leverage < old) {
        return FuturesRejection::kLowerIsolated;
      }
      rise += InitialMargin(value, position.open_buys, position.open_sells, leverage);
      rise -= InitialMargin(value, position.open_buys, position.open_sells, old);
    }
    if (rise > 0 && rise > Available(state, account)) {
      return FuturesRejection::kMarginForLeverage;
    }
  }
  const std::uint32_t slot = state.OpenContractAccount(account, contract);
  state.ContractAccountAt(slot).leverage = leverage;
  FreeIfEmpty(state, slot);
  return FuturesRejection::kNone;
}

FuturesRejection SetMarginType(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                               bool is_isolated) {
  const std::uint32_t known = state.FindContractAccount(account, contract);
  if (is_isolated == (known != 0 && state.ContractAccountAt(known).is_isolated)) {
    return FuturesRejection::kNoChange;
  }
  if (known != 0) {
    const FuturesRejection open = CheckNothingOpen(state.ContractAccountAt(known));
    if (open != FuturesRejection::kNone) {
      return open;
    }
  } else if (!state.HasRoomFor(account, contract)) {
    return FuturesRejection::kTooManyPositions;
  }
  const std::uint32_t slot = state.OpenContractAccount(account, contract);
  ResetMarginGroups(state, slot);
  state.ContractAccountAt(slot).is_isolated = is_isolated;
  FreeIfEmpty(state, slot);
  return FuturesRejection::kNone;
}

FuturesRejection SetPositionMode(FuturesState& state, std::uint32_t account, bool is_hedged) {
  FuturesAccount& owner = state.Account(account);
  if (owner.is_hedged == is_hedged) {
    return FuturesRejection::kNoChange;
  }
  if (is_hedged && 2U * owner.contract_accounts > FuturesState::kMaxPositions) {
    return FuturesRejection::kTooManyPositions;
  }
  for (std::uint32_t slot = owner.first_contract_account; slot != 0;
       slot = state.ContractAccountAt(slot).next) {
    const FuturesRejection open = CheckNothingOpen(state.ContractAccountAt(slot));
    if (open != FuturesRejection::kNone) {
      return open;
    }
  }
  owner.is_hedged = is_hedged;
  return FuturesRejection::kNone;
}

FuturesRejection MoveMargin(FuturesState& state, std::uint32_t account, std::uint32_t contract,
                            PositionSide side, std::int64_t amount) {
  const std::uint32_t position = state.FindPosition(account, contract, side);
  if (position == 0 || !state.ContractAccountOf(position).is_isolated ||
      state.PositionAt(position).lots == 0) {
    return FuturesRejection::kNoPosition;
  }
  const Position& record = state.PositionAt(position);
  const FuturesContract& market = state.Contract(contract);
  const std::int64_t max_amount =
      amount > 0 ? std::min(Available(state, account), state.Account(account).wallet)
                 : record.isolated - FundingDue(market, record) +
                       std::min<std::int64_t>(0, UnrealisedPnl(market, record)) -
                       PositionMargin(state, position);
  const MarginGroup source =
      amount > 0 ? MarginGroup{.account = account, .contract = 0, .side = PositionSide::kBoth}
                 : state.MarginGroupOf(position);
  if (std::abs(amount) > std::min(max_amount, SpareEquity(state, source))) {
    return FuturesRejection::kNotEnoughMargin;
  }
  state.AddWallet(account, -amount);
  state.AddIsolated(position, amount);
  return FuturesRejection::kNone;
}

}  // namespace lockstep
