// Turns events into rows and writes them to the store in batches. A batch holds whole log entries
// and the log position of the last one. HistoryWriter decides when to write.
//
// If a write fails, the batch stays as it is and WritePending can be called again.
//
// Threads: Load and OnArrival run before the history thread starts. stored_position, commands,
// rows_stored and first_gap run on any thread, all other methods on the history thread.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "history/api/funding_index.h"
#include "history/api/history.h"
#include "history/batch_reader.h"
#include "history/completeness.h"
#include "history/folds/contract_fold.h"
#include "history/folds/ledger_fold.h"
#include "history/folds/modification_fold.h"
#include "history/folds/order_fold.h"
#include "history/folds/session_fold.h"
#include "history/folds/trade_fold.h"
#include "history/store/open_order_index.h"
#include "history/store/retention.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "history/symbol_export.h"
#include "history/symbol_import.h"
#include "protocol/reference_data.h"

namespace lockstep {

class RowWriter {
 public:
  using WarningHandler = std::function<void(std::string_view)>;
  // Runs on the history thread when a symbol that migrated from another cluster opens here.
  using ArrivalHandler = std::function<void(SymbolId)>;

  // Returns the rules number that the log follows now.
  using RulesSource = std::function<std::uint32_t()>;

  // A batch waits this long for more rows, because more rows of one account pack better.
  static constexpr std::int64_t kMaxPendingNs = 250 * kNsPerMs;

  // `store` and `warn` must outlive the writer. Call Load first.
  RowWriter(HistoryStore& store, std::size_t rows_per_file, std::int64_t keep_seconds,
            RulesSource rules, const WarningHandler& warn);
  RowWriter(const RowWriter&) = delete;
  RowWriter& operator=(const RowWriter&) = delete;

  // Reads the stored log position, the open orders and the ledger's totals.
  [[nodiscard]] Status Load();
  void OnArrival(ArrivalHandler handler) { on_arrival_ = std::move(handler); }

  [[nodiscard]] Status OnEvent(std::span<const std::byte> event);
  [[nodiscard]] Status WritePending();

  // Reads the log position from the store. After a disk failure it may be below stored_position().
  [[nodiscard]] Result<std::int64_t> ReadLogPosition() const;
  // Drops the batch and reloads the open orders from a store that ends at `log_position`.
  [[nodiscard]] Status RollBackTo(std::int64_t log_position);
  // See SymbolExport::Next.
  [[nodiscard]] Result<HistoryPage> ExportRows(SymbolId symbol, const ExportCursor& after) {
    return exports_.Next(symbol, after, stored_position_.load());
  }

  // Returns null if the batch must be written before a query can see its rows. The result is valid
  // until the next event.
  [[nodiscard]] UnwrittenRows* ReadUnwritten();

  [[nodiscard]] bool HasPending() const { return folded_position_ > stored_position_.load(); }
  [[nodiscard]] bool FillsFile() const { return ExpectedRows() >= rows_per_file_; }
  // The age of the batch. Requires HasPending.
  [[nodiscard]] std::int64_t WaitedNs() const { return clock_.MonotonicNs() - pending_since_ns_; }
  [[nodiscard]] bool HasWaitedEnough() const;
  [[nodiscard]] bool HasMigration() const { return exports_.Any() || imports_.Any(); }
  // The log position of the newest entry in the batch, or in the store if there is no batch.
  [[nodiscard]] std::int64_t folded_position() const { return folded_position_; }
  [[nodiscard]] std::int64_t folded_ns() const { return folded_ns_; }
  [[nodiscard]] bool in_entry() const { return in_entry_; }
  [[nodiscard]] bool batch_finished() const { return batch_finished_; }
  [[nodiscard]] bool is_open_ahead() const { return is_open_ahead_; }
  [[nodiscard]] const OpenOrderIndex& open_orders() const { return open_; }
  [[nodiscard]] const FundingIndex& fundings() const { return contracts_.fundings(); }
  [[nodiscard]] const ReferenceData& reference() const { return ledger_.reference(); }

  [[nodiscard]] std::int64_t stored_position() const { return stored_position_.load(); }
  // The number of commands in the entries that were turned into rows.
  [[nodiscard]] std::uint64_t commands() const { return commands_.load(); }
  [[nodiscard]] std::uint64_t rows_stored() const { return rows_stored_.load(); }
  [[nodiscard]] std::optional<HistoryGap> first_gap() const { return completeness_.first_gap(); }

 private:
  // An order usually has two states, of which one is stored.
  [[nodiscard]] std::size_t ExpectedRows() const {
    return rows_.size() + orders_.states().size() / 2;
  }
  [[nodiscard]] Status OnReport(std::span<const std::byte> event);
  [[nodiscard]] Status OnMigrationReport(std::span<const std::byte> event);
  void OnDefinition(std::span<const std::byte> event);
  void OnBatchEnd(std::span<const std::byte> event);
  void RecordGap();
  void FinishOrders();
  void FinishBatch();

  HistoryStore& store_;
  const std::size_t rows_per_file_;
  const RulesSource rules_;
  const WarningHandler& warn_;
  const SystemClock clock_;
  Completeness completeness_;
  OpenOrderIndex open_;
  OrderFold orders_;
  TradeFold trades_;
  ContractFold contracts_;
  ModificationFold modifications_;
  LedgerFold ledger_;
  SessionFold sessions_;
  Retention retention_;
  SymbolImport imports_;
  SymbolExport exports_;
  ArrivalHandler on_arrival_;

  std::atomic<std::int64_t> stored_position_{0};
  std::atomic<std::uint64_t> rows_stored_{0};
  std::atomic<std::uint64_t> commands_{0};

  RowBatch rows_;
  BatchReader unwritten_{rows_, orders_, trades_, ledger_};
  std::size_t finished_rows_ = 0;   // size of the finished batch before packing
  std::size_t grouped_orders_ = 0;  // closed orders in the batch's groups
  bool batch_finished_ = false;     // the batch is complete, but the disk has not accepted it yet
  bool is_open_ahead_ = false;      // open_ already includes rows_, which are not in the store yet
  bool in_entry_ = false;
  std::int64_t folded_position_ = 0;  // log position of the newest processed entry
  std::int64_t folded_ns_ = 0;        // engine time of that entry
  std::int64_t image_position_ = 0;   // log position of the loaded snapshot; 0: none
  std::int64_t pending_since_ns_ = 0;
  std::int64_t grown_ns_ = 0;  // when an entry last added to the batch
};

}  // namespace lockstep
