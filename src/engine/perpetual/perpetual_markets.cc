#include "engine/perpetual/perpetual_markets.h"

#include <string_view>
#include <utility>

#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/liquidation/margin_checks.h"

namespace lockstep {

std::size_t PerpetualMarkets::ArenaBytes(const EngineLimits& engine_limits) {
  return PerpetualState::ArenaBytes(engine_limits) + PerpetualOrders::ArenaBytes(engine_limits) +
         Arena::BytesFor<std::int64_t>(engine_limits.max_symbols + 1);
}

// The arena is never prefaulted, even if the engine's own is, because the market is already running.
PerpetualMarkets::Parts::Parts(EngineState& engine, CurrentCommand& current, EventWriter& events,
                               Matcher& matcher)
    : arena(ArenaBytes(engine.engine_limits()), false),
      state(arena, engine),
      reporter(engine, events, state),
      orders(arena, engine, current, events, matcher, state),
      cycle(engine, Reporter(engine, current, events), matcher, state, orders),
      funds_before(arena.Array<std::int64_t>(engine.engine_limits().max_symbols + 1)) {}

PerpetualMarkets::PerpetualMarkets(EngineState& state, CurrentCommand& current, EventWriter& events,
                                   Matcher& matcher)
    : engine_(state), current_(current), events_(events), matcher_(matcher) {}

PerpetualMarkets::~PerpetualMarkets() = default;

void PerpetualMarkets::Open() {
  parts_ = std::make_unique<Parts>(engine_, current_, events_, matcher_);
  events_.set_perpetuals(&parts_->state);
  matcher_.set_perpetuals(&parts_->orders);
  engine_.collateral = &parts_->state;
}

void PerpetualMarkets::Close() {
  matcher_.set_perpetuals(nullptr);
  events_.set_perpetuals(nullptr);
  engine_.collateral = nullptr;
  parts_.reset();
}

void PerpetualMarkets::BeginEntry(bool is_new_second) {
  if (is_open()) {
    for (const SymbolSlot slot : engine_.symbols.slots()) {
      parts_->funds_before[slot] = state().FundBalance(slot);
    }
    Reporter(engine_, current_, events_).Unsolicited([&] { parts_->cycle.Run(is_new_second); });
  }
}

void PerpetualMarkets::PostFundResults() {
  if (!is_open()) {
    return;
  }
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    const std::int64_t fees = std::exchange(state().risk.Contract(slot).new_fees, 0);
    const std::int64_t result = state().FundBalance(slot) - parts_->funds_before[slot] - fees;
    if (fees != 0) {
      reporter().PostFund(sbe::LedgerReason::FEE, slot, fees, result);
    }
    if (result != 0) {
      reporter().PostFund(sbe::LedgerReason::FUND_RESULT, slot, result);
    }
  }
}

void PerpetualMarkets::OnSizesChanged() {
  if (is_open()) {
    parts_->state.OnSizesChanged();
  }
}

void PerpetualMarkets::OnRulesActivated(std::uint32_t previous_rules) {
  if (!is_open()) {
    return;
  }
  parts_->state.OnRulesActivated();
  if (previous_rules < kRulesOfSolvency && engine_.rules() >= kRulesOfSolvency) {
    parts_->state.OnSafeguardsActivated();
  }
  if (previous_rules < kRulesOfFairFutures && engine_.rules() >= kRulesOfFairFutures) {
    ReplaceLegacyLiquidationFees();
  }
  if (previous_rules < kRulesOfHeldGains && engine_.rules() >= kRulesOfHeldGains) {
    EndUnpaidCredit(parts_->state.risk);
  }
}

// The default of earlier releases takes all that a liquidation leaves, unless the first tier's
// maintenance rate is higher. Any other fee is the operator's choice.
void PerpetualMarkets::ReplaceLegacyLiquidationFees() {
  constexpr std::int32_t kLegacyDefaultPpm = 5'000;
  events_.BeginCommand(UINT16_MAX, EventWriter::kNoCommand);
  for (const SymbolSlot slot : engine_.symbols.by_id()) {
    if (!engine_.symbols[slot].is_contract) {
      continue;
    }
    ContractSpec& spec = parts_->state.risk.Contract(slot).spec;
    if (spec.liquidation_ppm == kLegacyDefaultPpm && spec.tiers[0].rate_ppm <= kLegacyDefaultPpm) {
      spec.liquidation_ppm = spec.tiers[0].rate_ppm / 4;
      reporter().WriteDefinition(slot);
    }
  }
  events_.EndCommand();
}

void PerpetualMarkets::OnStatusChanged(SymbolSlot symbol) {
  if (engine_.symbols[symbol].is_contract) {
    parts_->state.OnStatusChanged(symbol);
  }
}

void PerpetualMarkets::OnSymbolRulesChanged(SymbolSlot symbol) {
  if (engine_.symbols[symbol].is_contract) {
    parts_->state.OnSymbolRulesChanged(symbol);
  }
}

Int128 PerpetualMarkets::PaidIn(std::uint32_t asset) const {
  return is_open() && state().asset() == asset ? state().risk.sums().paid_in : 0;
}

std::uint32_t PerpetualMarkets::WriteDefinitions() const {
  std::uint32_t count = 0;
  for (const SymbolSlot slot : engine_.symbols.by_id()) {
    if (engine_.symbols[slot].is_contract) {
      reporter().WriteDefinition(slot);
      ++count;
    }
  }
  return count;
}

void PerpetualMarkets::AppendDebts(std::vector<Debt>& debts) const {
  if (!is_open()) {
    return;
  }
  const FuturesState& risk = state().risk;
  const bool has_safeguards = engine_.rules() >= kRulesOfSolvency;
  const std::string_view asset = Unpadded(engine_.assets[state().asset()].name);
  if (const Int128 fees = risk.sums().fees; fees < 0) {
    debts.push_back({.debtor = Debt::Debtor::kFuturesFees,
                     .contract = {},
                     .asset = asset,
                     .scale = kContractScale,
                     .amount = ToAmount(-fees),
                     .is_new = has_safeguards && fees < risk.fee_floor});
  }
  // In the middle of a cycle, a fund may have a deficit that it will still recover.
  if (state().awaits_funds) {
    return;
  }
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    const std::int64_t debt = state().IsContract(slot) ? -EquityOfFund(risk, slot) : 0;
    if (debt > 0) {
      // A halt has interrupted the cycle. The gains that will pay the deficit are held until it ends.
      const bool is_pending = risk.Has(Safeguard::kHaircuts) && risk.Contract(slot).is_stale &&
                              risk.Contract(slot).mark != risk.Contract(slot).settled_mark;
      debts.push_back(
          {.debtor = Debt::Debtor::kFund,
           .contract = Unpadded(engine_.symbols[slot].record.name),
           .asset = asset,
           .scale = kContractScale,
           .amount = debt,
           .is_new = has_safeguards && !is_pending && debt > risk.Contract(slot).old_debt});
    }
  }
}

}  // namespace lockstep
