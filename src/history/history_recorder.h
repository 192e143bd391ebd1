// History in RocksDB: follows the event ring, stores orders, fills, trades and candles, and serves
// queries about them.
//
//   EventRing ─► EventTail ─► Backlog (memory, then a spool file) ─► HistoryWriter ─► RocksDB
//
// - It never delays the engine: EventTail's thread only copies, and a slow disk fills the spool.
// - It stores each entry exactly once: the log position of the last entry is stored with its rows,
//   and replayed entries up to it are skipped. On the first start with an older data directory,
//   history lacks everything before the start of the log, and reports that gap.
// - The log keeps everything that history does not yet have on disk: a snapshot is valid only once
//   MakeDurable returns true.
//
// Half-failures: see HistoryWriter. If the spool is full, or history is ahead of the log (it
// belongs to another log), recording stops with a reason and the exchange continues. The next start
// recovers the missing part from the log.
// Lifetime: from Open until the destructor, which calls Stop.
// Threads: EventTail and HistoryWriter each run a thread. The owner calls Start, Recovered and
// Stop; any thread may call the other methods.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/threads/event_ring.h"
#include "history/api/history.h"
#include "history/api/session_messages.h"
#include "history/backlog.h"
#include "history/event_tail.h"
#include "history/history_writer.h"
#include "history/row_writer.h"
#include "history/store/store.h"
#include "history/store/stored_market.h"

namespace lockstep {

struct HistoryOptions {
  std::string directory;        // the database's directory; created if it does not exist
  std::string spool_directory;  // empty: `directory`
  BacklogOptions backlog;
  // Under heavy load, one write has this many rows, which take about 40 MB of memory.
  std::size_t rows_per_file = 250'000;
  // Retention of closed orders, fills and trades; 0: forever.
  std::int64_t keep_seconds = 0;
  // Rows are packed into blocks only under rules that exclude a downgrade; never if this is empty.
  // Runs on the history thread.
  RowWriter::RulesSource rules;
  // How long Stop may spend storing the backlog. The remainder is still in the log.
  std::int64_t stop_limit_ns = 10'000'000'000;
  // Reports missing data, or why nothing is being stored. Runs on any thread. The default prints
  // one line to stderr.
  HistoryWriter::WarningHandler warn;
};

class HistoryRecorder final : public History, public SessionHistory {
 public:
  // The recorder's state for metrics. The fields are not read atomically as a group.
  struct Summary {
    std::int64_t seen_position = 0;    // newest log entry read from the ring
    std::int64_t stored_position = 0;  // newest log entry stored
    // The newest log entry that is known to survive a power loss.
    std::int64_t durable_position = 0;
    std::size_t ring_lag_bytes = 0;   // published on the ring and not yet read
    std::size_t backlog_bytes = 0;    // in memory, not yet stored
    std::int64_t spool_bytes = 0;     // on disk, not yet stored
    std::uint64_t spooled_bytes = 0;  // total that went through the spool
    std::uint64_t rows = 0;           // stored
    std::uint64_t write_errors = 0;
    std::size_t pending_queries = 0;
  };

  // Errors: kIoError, kCorruption, kUnimplemented (rows of a newer build), kAlreadyExists (another
  // process uses the directory). `reader` must outlive the recorder, its only poller.
  [[nodiscard]] static Result<std::unique_ptr<HistoryRecorder>> Open(const HistoryOptions& options,
                                                                     EventRing::Reader& reader);
  ~HistoryRecorder() override { Stop(); }
  HistoryRecorder(const HistoryRecorder&) = delete;
  HistoryRecorder& operator=(const HistoryRecorder&) = delete;

  // The markets at stored_position(). Call before Start.
  [[nodiscard]] Result<std::vector<StoredMarket>> LoadMarkets() const {
    return LoadStoredMarkets(*store_);
  }

  void Start();
  // Call after Start, once the log has been replayed up to `log_position`, but before the engine
  // continues.
  void Recovered(std::int64_t log_position) { tail_.Recovered(log_position); }
  // Stores the events on the ring, makes them durable and runs the pending queries. The ring's
  // writer must have stopped. Idempotent.
  void Stop();

  // Stop runs all pending queries, with status kUnavailable if their log position was not reached.
  // Queries after Stop run the same way, on the caller's thread.
  void Ask(std::int64_t log_position, std::function<void(const HistoryView&)> query) override;
  // Like Ask, but first writes everything up to `log_position`.
  void AskStored(std::int64_t log_position, std::function<void(const HistoryView&)> query);
  void ReadOpen(std::int64_t log_position, const OpenQuery& query,
                std::function<void(OpenPiece)> on_piece) override;
  void ReadSessionWindow(std::int64_t log_position, const SessionWindowQuery& query,
                         WindowHandler done) override;
  void WasClientIdUsed(std::int64_t log_position, AccountId account, SymbolId symbol,
                       std::string_view client_order_id,
                       std::function<void(Result<bool>)> done) override;

  // Exports the rows of a migrating symbol: see HistoryWriter::QueryRows.
  void QueryRows(std::int64_t log_position, SymbolId symbol, ExportCursor after,
                 std::function<void(Result<HistoryPage>)> done) {
    tail_.Hurry(log_position);
    writer_.QueryRows(log_position, symbol, std::move(after), std::move(done));
  }
  // Like LoadMarkets, for one symbol, once `log_position` is stored. `done` also receives the log
  // position of the result. Fails if the symbol has no rows or they are unreadable.
  void QueryMarket(std::int64_t log_position, SymbolId symbol,
                   std::function<void(Result<StoredMarket>, std::int64_t log_position)> done);
  // `handler` runs on the history thread when a symbol has migrated here. Call before Start.
  void OnArrival(HistoryWriter::ArrivalHandler handler) {
    writer_.rows().OnArrival(std::move(handler));
  }

  // Returns true if everything up to `log_position` survives a power loss, and false if the caller
  // must try again. An error means that this process will never get there.
  [[nodiscard]] Result<bool> MakeDurable(std::int64_t log_position) {
    return writer_.MakeDurable(log_position);
  }

  // First waits up to two seconds for the unwritten batch.
  // Copies everything stored by then, with its log position, to `directory`, which must not exist.
  // Blocks on the disk, but blocks no other thread.
  [[nodiscard]] Status CopyTo(const std::string& directory) const;

  // How many commands history has seen and processed in this run. The counts are equal while
  // history has a problem, so that it applies no back pressure.
  [[nodiscard]] std::uint64_t commands_seen() const {
    return writer_.HasProblem() ? writer_.rows().commands() : backlog_->commands();
  }
  [[nodiscard]] std::uint64_t commands_processed() const { return writer_.rows().commands(); }
  [[nodiscard]] std::int64_t stored_position() const { return writer_.stored_position(); }
  [[nodiscard]] std::int64_t durable_position() const { return writer_.durable_position(); }
  // Ok while everything is being stored, otherwise the reason why not.
  [[nodiscard]] Status Problem() const { return writer_.Problem(); }
  // Whether a disk error has stopped the recording, and the disk works again.
  [[nodiscard]] bool NeedsRestart() const { return writer_.NeedsRestart(); }
  // Returns kCorruption if stored rows were unreadable or history belongs to another log.
  [[nodiscard]] Status Damage() const;
  // Empty if history has every entry since the start of the log.
  [[nodiscard]] std::optional<HistoryGap> first_gap() const { return writer_.first_gap(); }
  [[nodiscard]] const HistoryTrail& trail() const { return writer_.trail(); }
  // If set, queries get the status kUnavailable while history has a gap.
  void RejectQueriesAfterGap(bool rejects) { writer_.RejectQueriesAfterGap(rejects); }
  [[nodiscard]] Summary GetSummary() const;

 private:
  HistoryRecorder(const HistoryOptions& options, std::unique_ptr<HistoryStore> store,
                  std::unique_ptr<Backlog> backlog, std::unique_ptr<HistoryWriter> writer,
                  EventRing::Reader& reader);

  const std::int64_t stop_limit_ns_;
  std::unique_ptr<HistoryStore> store_;
  std::unique_ptr<Backlog> backlog_;
  std::unique_ptr<HistoryWriter> writer_owner_;
  HistoryWriter& writer_;
  EventTail tail_;
};

}  // namespace lockstep
