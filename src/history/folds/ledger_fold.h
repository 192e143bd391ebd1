// Turns spot fills, position updates and postings into the ledger's chunks and totals.
// docs/operate/ledger.md lists the rows that each event gives.
//
// The ledger opens with rules 8. The engine posts the opening balances as of the end of the log entry
// that activates them, so only the fills of later entries are booked.
// Cost: a batch gets one database row per account, and another for every 64 ledger entries.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_set>
#include <vector>

#include "base/status.h"
#include "history/api/books.h"
#include "history/blocks/ledger_chunk.h"
#include "history/folds/book_totals.h"
#include "history/store/flat_index.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "lockstep_sbe/EventHeader.h"
#include "protocol/reference_data.h"

namespace lockstep {

// The key of the chunk that ends with this row.
[[nodiscard]] HistoryKey LedgerChunkKey(const LedgerRowId& id);
// The key of the log position at which the ledger opened. Absent if history missed that log entry.
[[nodiscard]] inline HistoryKey LedgerOpeningKey() { return HistoryKey::OfMeta("ledger"); }

class LedgerFold {
 public:
  [[nodiscard]] Status Load(const HistoryStore& store) { return totals_.Load(store); }

  // These two need all events of their kinds since startup, even from log entries that are stored.
  void OnDefinition(std::span<const std::byte> event);
  void OnRulesActivated(std::span<const std::byte> event, std::int64_t folded_position,
                        RowBatch& rows);

  // Accepts any ExecutionReport of a spot symbol.
  void OnSpotReport(std::span<const std::byte> event, RowBatch& rows);
  void OnPositionUpdate(std::span<const std::byte> event, RowBatch& rows);
  void OnPosting(std::span<const std::byte> event, RowBatch& rows);
  // Adds the unfinished chunks and the totals. Call between two log entries.
  void Finish(RowBatch& rows);

  [[nodiscard]] const ReferenceData& reference() const { return reference_; }

 private:
  // Null if the ledger is not open at the event's log position.
  [[nodiscard]] const SymbolInfo* BookedSymbol(const sbe::EventHeader& header);
  void BookTrade(RowBatch& rows);
  // Expects the balances after the whole entry, and changes them to the balance after each leg.
  // Returns the id of the last row, if the entry has one.
  LedgerRowId Book(LedgerEntry& entry, RowBatch& rows);

  ReferenceData reference_;
  const SymbolInfo* last_symbol_ = nullptr;
  std::unordered_set<std::uint64_t> fund_accounts_;
  std::int64_t opened_position_ = INT64_MAX;

  // The maker's side of a trade comes first, and waits for the taker's side.
  bool awaits_taker_ = false;
  LedgerEntry maker_;
  LedgerEntry taker_;
  std::int64_t rounding_ = 0;  // the buyer's cost less the seller's proceeds

  BookTotals totals_;
  FlatIndex chunk_of_account_;
  std::vector<LedgerChunkBuilder> chunks_;  // the first chunk_of_account_.size() are in use
};

}  // namespace lockstep
