#include "engine/perpetual/risk/funding.h"

#include <cstddef>
#include <cstdint>

#include "base/assert.h"
#include "base/int128.h"
#include "engine/perpetual/pricing/rounding.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/config/safeguards.h"

namespace lockstep {
namespace {

constexpr std::int64_t kRateUnit = 100'000'000;

}  // namespace

std::int64_t FundingDue(const FuturesContract& contract, const Position& position) {
  if (position.funding_index == contract.funding_index) {
    return 0;
  }
  return ToAmount(DivideUp(position.lots * (contract.funding_index - position.funding_index),
                           static_cast<Int128>(contract.terms.LotsPerUnit()) * kRateUnit));
}

std::int64_t SettleFunding(FuturesState& state, std::uint32_t position) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const FuturesContract& contract = state.Contract(contract_account.contract);
  Position& one = state.PositionAt(position);
  const std::int64_t due = FundingDue(contract, one);
  one.funding_index = contract.funding_index;
  if (due == 0) {
    return 0;
  }
  if (contract_account.is_isolated) {
    state.AddIsolated(position, -due);
  } else if (FuturesState::IsFund(contract_account.account) && state.Has(Safeguard::kFundFunding)) {
    state.AddLots(position, 0, due);  // so the fund's limit moves with what its lots have cost
  } else {
    state.AddWallet(contract_account.account, -due);
  }
  state.AddPot(contract_account.contract, due);
  return due;
}

void BeginFunding(FuturesState& state, std::uint32_t contract, std::int64_t rate) {
  FuturesContract& one = state.Contract(contract);
  one.funding_index += static_cast<Int128>(one.mark) * rate;
  one.next_visit = one.first;
  if (state.Has(Safeguard::kFundFunding)) {
    SettleFunding(state, state.PositionOfFund(contract));
  }
}

bool ContinueFunding(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                     std::size_t most) {
  FuturesContract& one = state.Contract(contract);
  if (one.is_closing) {
    return true;  // each holding settles when it is closed
  }
  for (; one.next_visit != 0 && most != 0; --most) {
    const std::uint32_t position = one.next_visit;
    one.next_visit = state.PositionAt(position).next;
    const std::int64_t due = SettleFunding(state, position);
    if (one.is_reviewing) {
      state.LookAgain(position);
    }
    if (due != 0) {
      host.Report({.change = HoldingChange::kFunding,
                   .account = state.ContractAccountOf(position).account,
                   .contract = contract,
                   .side = state.SideOf(position),
                   .lots = 0,
                   .amount = -due,
                   .profit = 0});
    }
  }
  if (one.next_visit != 0) {
    return false;
  }
  one.is_reviewing = false;
  PayRest(state, host, contract);
  return true;
}

void PayRest(FuturesState& state, FuturesHost& host, std::uint32_t contract) {
  const std::int64_t rest = state.Contract(contract).pot;
  LOCKSTEP_ASSERT(rest >= 0);
  if (rest != 0) {
    state.AddPot(contract, -rest);
    state.AddWallet(FuturesState::FundOf(contract), rest);
    host.Report({.change = HoldingChange::kRest,
                 .account = FuturesState::FundOf(contract),
                 .contract = contract,
                 .side = HoldingSide::kBoth,
                 .lots = 0,
                 .amount = rest,
                 .profit = 0});
  }
}

}  // namespace lockstep
