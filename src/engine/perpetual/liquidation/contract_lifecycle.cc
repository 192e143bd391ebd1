#include "engine/perpetual/liquidation/contract_lifecycle.h"

#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "base/assert.h"
#include "base/int128.h"
#include "engine/perpetual/pricing/rounding.h"
#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/liquidation/liquidation.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "engine/config/safeguards.h"

namespace lockstep {
namespace {

// Closes a holding against nobody: the contract's pot pays, or is paid, until the last one is closed.
void CloseAtMark(FuturesState& state, FuturesHost& host, std::uint32_t position) {
  const std::uint32_t account = state.ContractAccountOf(position).account;
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  const FuturesContract& terms_of = state.Contract(contract);
  const HoldingSide side = state.SideOf(position);
  const std::int64_t lots = state.PositionAt(position).lots;
  // Down for both signs: the long one receives less, the short one pays more.
  const std::int64_t value =
      ToAmount(DivideDown(static_cast<Int128>(lots) * terms_of.mark, terms_of.terms.LotsPerUnit()));
  state.AddPot(contract, -value);
  const FillResult closed = BookFill(state, {.account = account,
                                             .contract = contract,
                                             .side = side,
                                             .lots = -lots,
                                             .notional = std::abs(value),
                                             .fee = 0,
                                             .keeps_margin = false});
  host.Report({.change = HoldingChange::kDelisting,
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

void OpenContract(FuturesState& state, std::uint32_t contract, const ContractSpec& terms,
                  std::int64_t mark) {
  FuturesContract& one = state.Contract(contract);
  LOCKSTEP_ASSERT(!one.Exists() && terms.IsValid() && mark > 0);
  one.terms = terms;
  one.mark = mark;
  one.settled_mark = mark;
  one.is_stale = true;
  state.OpenContractAccount(FuturesState::FundOf(contract), contract);
}

void ChangeTerms(FuturesState& state, std::uint32_t contract, const ContractSpec& terms) {
  FuturesContract& one = state.Contract(contract);
  LOCKSTEP_ASSERT(terms.IsValid() && terms.price_scale == one.terms.price_scale &&
                  terms.quantity_scale == one.terms.quantity_scale);
  one.terms = terms;
  one.is_reviewing = true;
  one.next_visit = one.first;
}

void BeginClosing(FuturesState& state, std::uint32_t contract) {
  FuturesContract& one = state.Contract(contract);
  one.is_only_reducing = true;
  one.is_closing = true;
  if (state.Has(Safeguard::kLiveLiquidation)) {
    one.is_stale = false;  // the mark is final, so nothing is hidden behind it
  }
}

bool ContinueClosing(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                     std::size_t most) {
  FuturesContract& one = state.Contract(contract);
  for (; one.first != 0 && most != 0; --most) {
    const std::uint32_t position = one.first;
    const MarginGroup scope = state.MarginGroupOf(position);
    if (!FuturesState::IsFund(scope.account) && HealthOf(state, scope).equity <= 0) {
      // The funds take over all that the scope has. That of this contract is closed in its turn.
      LiquidateMarginGroup(state, host, scope);
      continue;
    }
    CloseAtMark(state, host, position);
  }
  if (one.first != 0) {
    return false;
  }
  PayRest(state, host, contract);
  return true;
}

}  // namespace lockstep
