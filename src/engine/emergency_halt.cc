#include "engine/emergency_halt.h"

#include <cstdint>

#include "engine/events/reporter.h"
#include "lockstep_sbe/TradingStatus.h"

namespace lockstep {

void HaltAndSuspend(EngineParts& parts) {
  EngineState& state = parts.state;
  const Reporter reporter(state, parts.current, parts.events);
  parts.events.BeginCommand(UINT16_MAX, EventWriter::kNoCommand);
  for (const SymbolSlot slot : state.symbols.by_id()) {
    Symbol& symbol = state.symbols[slot];
    if (!symbol.IsClosed() && !state.migrations.IsElsewhere(symbol.record.id)) {
      parts.matcher.auctions().AbandonUncrossing(symbol);
      state.symbols.SetStatus(symbol, sbe::TradingStatus::HALT);
      parts.perpetuals.OnStatusChanged(slot);
      reporter.PublishDefinition(symbol);
    }
  }
  parts.events.EndCommand();
  state.suspended = SuspendedWork::kAll;
}

bool NeedsTimedWork(std::uint8_t status) {
  return status == sbe::TradingStatus::TRADING || status == sbe::TradingStatus::POST_ONLY ||
         status == sbe::TradingStatus::AUCTION;
}

void ResumeTimedWork(EngineState& state) {
  if (state.suspended == SuspendedWork::kNone) {
    return;
  }
  bool is_any_open = false;
  bool has_contract = false;
  bool is_contract_open = false;
  for (const SymbolSlot slot : state.symbols.by_id()) {
    const Symbol& symbol = state.symbols[slot];
    // A large auction is CANCEL_ONLY while it trades.
    const bool is_open =
        NeedsTimedWork(symbol.record.status) ||
        (state.HasPendingWork() && state.pending->auctions.Find({symbol.record.id}) != nullptr);
    is_any_open = is_any_open || is_open;
    has_contract = has_contract || symbol.is_contract;
    is_contract_open = is_contract_open || (is_open && symbol.is_contract);
  }
  if (is_any_open) {
    state.suspended =
        has_contract && !is_contract_open ? SuspendedWork::kRiskCycle : SuspendedWork::kNone;
  }
}

}  // namespace lockstep
