#include "engine/perpetual/liquidation/contract_lifecycle.h"

#include <cstdlib>

#include "engine/perpetual/liquidation/liquidation.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/trade_settlement.h"

namespace lockstep {
namespace {

// Closes a position without a counterparty: the contract's pot pays or receives until the last
// position is closed.
void CloseAtMark(FuturesState& state, FuturesHost& host, std::uint32_t position) {
  const std::uint32_t account = state.ContractAccountOf(position).account;
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  const FuturesContract& market = state.Contract(contract);
  const PositionSide side = state.SideOf(position);
  const std::int64_t lots = state.PositionAt(position).lots;
  // Rounds down for both signs: a long receives less, a short pays more.
  const std::int64_t value =
      ToAmount(DivideDown(static_cast<Int128>(lots) * market.mark, market.spec.LotsPerUnit()));
  state.AddPot(contract, -value);
  const FillResult closed = BookFill(state, {.account = account,
                                             .contract = contract,
                                             .side = side,
                                             .lots = -lots,
                                             .notional = std::abs(value),
                                             .fee = 0,
                                             .keeps_margin = false});
  host.Report({.change = PositionChangeReason::kDelisting,
               .account = account,
               .contract = contract,
               .side = side,
               .lots = std::abs(lots),
               .amount = std::abs(value),
               .profit = closed.profit,
               .was_short = lots < 0,
               .funding = -closed.funding});
}

}  // namespace

void OpenContract(FuturesState& state, std::uint32_t contract, const ContractSpec& spec,
                  std::int64_t mark) {
  FuturesContract& market = state.Contract(contract);
  LOCKSTEP_ASSERT(!market.Exists() && spec.IsValid() && mark > 0);
  market.spec = spec;
  market.mark = mark;
  market.settled_mark = mark;
  market.is_stale = true;
  state.OpenContractAccount(FuturesState::FundOf(contract), contract);
}

void ChangeSpec(FuturesState& state, std::uint32_t contract, const ContractSpec& spec) {
  FuturesContract& market = state.Contract(contract);
  LOCKSTEP_ASSERT(spec.IsValid() && spec.price_scale == market.spec.price_scale &&
                  spec.quantity_scale == market.spec.quantity_scale);
  market.spec = spec;
  market.is_reviewing = true;
  market.next_visit = market.first;
}

void BeginClosing(FuturesState& state, std::uint32_t contract) {
  FuturesContract& market = state.Contract(contract);
  market.is_reduce_only = true;
  market.is_closing = true;
  if (state.Has(Safeguard::kLiveLiquidation)) {
    market.is_stale = false;  // the mark is final, so nothing is hidden behind it
  }
}

bool ContinueClosing(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                     std::size_t max_positions) {
  FuturesContract& market = state.Contract(contract);
  for (; market.first != 0 && max_positions != 0; --max_positions) {
    const std::uint32_t position = market.first;
    const MarginGroup group = state.MarginGroupOf(position);
    if (!FuturesState::IsFund(group.account) && HealthOf(state, group).equity <= 0) {
      // The insurance funds take over the whole group. This contract's fund is closed in its turn.
      LiquidateMarginGroup(state, host, group);
      continue;
    }
    CloseAtMark(state, host, position);
  }
  if (market.first != 0) {
    return false;
  }
  PayRemainder(state, host, contract);
  return true;
}

}  // namespace lockstep
