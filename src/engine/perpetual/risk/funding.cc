#include "engine/perpetual/risk/funding.h"

#include "engine/perpetual/pricing/funding_rate.h"

namespace lockstep {

std::int64_t UnsettledFunding(const FuturesContract& contract, const Position& position) {
  return ToAmount(DivideUp(position.lots * (contract.funding_index - position.funding_index),
                           static_cast<Int128>(contract.spec.LotsPerUnit()) * kWholeRate));
}

std::int64_t SettleFunding(FuturesState& state, std::uint32_t position) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const FuturesContract& contract = state.Contract(contract_account.contract);
  Position& record = state.PositionAt(position);
  const std::int64_t due = FundingDue(contract, record);
  record.funding_index = contract.funding_index;
  if (due == 0) {
    return 0;
  }
  if (contract_account.is_isolated) {
    state.AddIsolated(position, -due);
  } else if (FuturesState::IsFund(contract_account.account) && state.Has(Safeguard::kFundFunding)) {
    state.AddLots(position, 0, due);  // so the insurance fund's limit follows the cost of its lots
  } else {
    state.AddWallet(contract_account.account, -due);
  }
  state.AddPot(contract_account.contract, due);
  return due;
}

void BeginFunding(FuturesState& state, std::uint32_t contract, std::int64_t rate) {
  FuturesContract& market = state.Contract(contract);
  market.funding_index += static_cast<Int128>(market.mark) * rate;
  market.next_visit = market.first;
  if (state.Has(Safeguard::kFundFunding)) {
    SettleFunding(state, state.PositionOfFund(contract));
  }
}

bool ContinueFunding(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                     std::size_t max_positions) {
  FuturesContract& market = state.Contract(contract);
  if (market.is_closing) {
    return true;  // each position settles when it is closed
  }
  for (; market.next_visit != 0 && max_positions != 0; --max_positions) {
    const std::uint32_t position = market.next_visit;
    market.next_visit = state.PositionAt(position).next;
    const std::int64_t due = SettleFunding(state, position);
    if (market.is_reviewing) {
      QueueMarginCheck(state, position);
    }
    if (due != 0) {
      host.Report({.change = PositionChangeReason::kFunding,
                   .account = state.ContractAccountOf(position).account,
                   .contract = contract,
                   .side = state.SideOf(position),
                   .lots = 0,
                   .amount = -due,
                   .profit = 0});
    }
  }
  if (market.next_visit != 0) {
    return false;
  }
  market.is_reviewing = false;
  PayRemainder(state, host, contract);
  return true;
}

void PayRemainder(FuturesState& state, FuturesHost& host, std::uint32_t contract) {
  const std::int64_t remainder = state.Contract(contract).pot;
  LOCKSTEP_ASSERT(remainder >= 0);
  if (remainder != 0) {
    state.AddPot(contract, -remainder);
    state.AddWallet(FuturesState::FundOf(contract), remainder);
    host.Report({.change = PositionChangeReason::kRemainder,
                 .account = FuturesState::FundOf(contract),
                 .contract = contract,
                 .side = PositionSide::kBoth,
                 .lots = 0,
                 .amount = remainder,
                 .profit = 0});
  }
}

}  // namespace lockstep
