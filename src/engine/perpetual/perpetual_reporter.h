// Writes the events of perpetual contracts, and the response to the positions query.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/book/slots.h"
#include "engine/events/event_writer.h"
#include "engine/perpetual/perpetual_state.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/state/engine_state.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/LedgerReason.h"

namespace lockstep {

// The fields of a HoldingUpdate that are not in the state.
struct PositionChange {
  sbe::HoldingChange::Value what;
  std::int64_t profit = 0;
  std::int64_t amount = 0;
  std::int64_t funding = 0;
  std::int64_t closed_lots = 0;
  std::int64_t closed_notional = 0;
  std::uint64_t trade_id = 0;
  bool is_response = false;  // to the current command
  bool is_haircut = false;
};

// The fields of a MarkPrice that are not in the state.
struct MarkUpdate {
  std::int64_t next_funding_rate;
  std::optional<std::int64_t> premium;  // if this second took a sample
  bool is_funded;
  bool is_behind;  // the margin checks of the previous second have not finished
};

class PerpetualReporter {
 public:
  // The arguments must outlive the reporter.
  PerpetualReporter(const EngineState& engine, EventWriter& events, const PerpetualState& state)
      : engine_(engine), events_(events), state_(state) {}

  void WriteDefinition(SymbolSlot symbol) const;
  void WriteMarkPrice(SymbolSlot symbol, const MarkUpdate& update) const;
  // Responds to a PostPrice.
  void WritePricePosted(std::uint64_t symbol_sequence, std::uint64_t number) const;
  // `symbol`: kNoSymbol if the change concerns the whole account.
  void ReportPosition(AccountSlot account, SymbolSlot symbol, PositionSide side,
                      const PositionChange& change) const;
  // Writes a MarginCall for each position of the group.
  void ReportMarginCall(const MarginGroup& group) const;
  // Writes the account's futures wallet, then a row for each of its positions.
  [[nodiscard]] QuerySummary QueryPositions(AccountSlot account) const;

  // Write the Posting for a change of a futures wallet, or of a contract's insurance fund.
  void PostWallet(sbe::LedgerReason::Value reason, AccountSlot account, std::int64_t amount) const;
  // `unposted`: the part of the balance that a later posting explains.
  void PostFund(sbe::LedgerReason::Value reason, SymbolSlot symbol, std::int64_t amount,
                std::int64_t unposted = 0) const;

 private:
  void WriteWalletRow(AccountSlot account) const;
  void WritePositionRow(std::uint32_t position_slot) const;

  const EngineState& engine_;
  EventWriter& events_;
  const PerpetualState& state_;
};

}  // namespace lockstep
