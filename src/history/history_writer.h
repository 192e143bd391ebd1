// Stores the backlog and runs queries, both on the history thread. A query therefore sees a stable
// state and needs no lock.
//
// One database write covers many log entries, and happens when the batch is old or large enough.
// Queries read the batch until then. A write holds whole entries and the log position of the last
// one, so that each entry is stored exactly once.
// Loading a snapshot that is newer than the stored log position leaves a gap. The writer reports
// the gap, records it in the store and skips it.
//
// Half-failures:
// - A write fails: the writer reopens the store and retries at most once a second (a slow attempt
//   is followed by a longer pause). Meanwhile queries see the current state, with an error status.
// - Events were lost (RecordLoss): the writer stores what is in the backlog and nothing after it.
//   The next start recovers the remainder from the log.
// - The reopened store has lost rows: the same, except that the backlog is dropped too, because it
//   would follow a gap.
//
// Threads: runs its own thread. The owner calls Start and Stop; any thread may call the other
// methods.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/waker.h"
#include "history/api/history.h"
#include "history/api/session_messages.h"
#include "history/backlog.h"
#include "history/completeness.h"
#include "history/history_trail.h"
#include "history/pending_queries.h"
#include "history/row_writer.h"
#include "history/running_scans.h"
#include "history/store/store.h"
#include "history/symbol_export.h"

namespace lockstep {

class HistoryWriter {
 public:
  using WarningHandler = RowWriter::WarningHandler;
  using ArrivalHandler = RowWriter::ArrivalHandler;

  // `store` and `backlog` must outlive the writer. Call rows().Load first.
  HistoryWriter(HistoryStore& store, Backlog& backlog, std::size_t rows_per_file,
                std::int64_t keep_seconds, RowWriter::RulesSource rules, WarningHandler warn);
  ~HistoryWriter() { Stop(0); }
  HistoryWriter(const HistoryWriter&) = delete;
  HistoryWriter& operator=(const HistoryWriter&) = delete;

  // RowWriter says which of its methods other threads may call.
  [[nodiscard]] RowWriter& rows() { return row_writer_; }
  void Start();
  // Stores the backlog for at most `limit_ns`, makes it durable, runs all pending queries and stops
  // the thread. Nothing may be pushed to the backlog from now on. Idempotent.
  void Stop(std::int64_t limit_ns);

  // See History::Ask. After Stop, the query runs immediately on the caller's thread.
  void Ask(std::int64_t log_position, PendingQueries::Callback query);
  // Like Ask, but first writes everything up to `log_position`.
  void AskStored(std::int64_t log_position, PendingQueries::Callback query);
  // See History::ReadOpen.
  void ReadOpen(std::int64_t log_position, const OpenQuery& query,
                std::function<void(OpenPiece)> on_piece);
  // Reads a page of a migrating symbol's rows: see SymbolExport::Next. `done` runs on the history
  // thread, or on the caller's thread after Stop.
  void QueryRows(std::int64_t log_position, SymbolId symbol, ExportCursor after,
                 std::function<void(Result<HistoryPage>)> done);
  // See SessionHistory::ReadSessionWindow.
  void ReadSessionWindow(std::int64_t log_position, const SessionWindowQuery& query,
                         SessionHistory::WindowHandler done);
  void NotifyPushed();
  // Records that this process has lost the events that follow the backlog.
  void RecordLoss(const Status& status);
  // Returns true if everything up to `log_position` survives a power loss, and false if the caller
  // must try again. An error means that this process will never get there.
  [[nodiscard]] Result<bool> MakeDurable(std::int64_t log_position);

  [[nodiscard]] std::int64_t stored_position() const { return row_writer_.stored_position(); }
  [[nodiscard]] std::int64_t durable_position() const { return durable_position_.load(); }
  [[nodiscard]] std::uint64_t write_errors() const { return write_errors_.load(); }
  [[nodiscard]] std::size_t pending_queries() const {
    return queries_.size() + stored_queries_.size();
  }
  // Ok while everything is being stored, otherwise the reason why not.
  [[nodiscard]] Status Problem() const;
  // See HistoryRecorder::NeedsRestart.
  [[nodiscard]] bool NeedsRestart() const;
  [[nodiscard]] bool HasProblem() const { return lost_.load() || has_write_failure_.load(); }
  [[nodiscard]] std::optional<HistoryGap> first_gap() const { return row_writer_.first_gap(); }
  [[nodiscard]] const HistoryTrail& trail() const { return trail_; }
  void RejectQueriesAfterGap(bool rejects) { rejects_after_gap_.store(rejects); }

 private:
  // Runs one duty cycle. Returns true if there was work.
  bool DoWork();
  bool ProcessEvents();
  [[nodiscard]] bool NextBlock();
  [[nodiscard]] bool IsWriteDue() const;
  // Runs due queries on the unwritten batch or, if that is impossible, passes them to AskStored.
  bool RunQueries();
  // The log position up to which RunQueries has work now.
  [[nodiscard]] std::int64_t QueryLimit() const;
  bool RunStoredQueries();
  void RunQuery(const PendingQueries::Waiting& waiting);
  // `took_ns`: duration of the failed attempt.
  void OnWriteFailure(const Status& status, std::int64_t took_ns = 0);
  void OnWriteSuccess();
  // Reopens the store if it no longer accepts writes.
  void Retry();
  [[nodiscard]] Status Reopen();
  [[nodiscard]] Status RollBackTo(std::int64_t log_position);
  void Sleep();
  void ChoosePriority();
  void Finish();
  [[nodiscard]] bool IsRetrying() const { return retry_ns_ != 0; }
  [[nodiscard]] bool MustSync() const;
  // Whether nothing more will ever be stored.
  [[nodiscard]] bool HasStoppedRecording() const;

  HistoryStore& store_;
  Backlog& backlog_;
  const WarningHandler warn_;
  const SystemClock clock_;
  HistoryTrail trail_;
  RowWriter row_writer_;
  PendingQueries queries_;
  PendingQueries stored_queries_;
  // The newest unwritten entry that a query has seen. No later query may see less.
  std::atomic<std::int64_t> shown_position_{0};
  Waker waker_;
  std::thread thread_;
  std::atomic<bool> stopping_{false};
  std::atomic<std::int64_t> stop_deadline_ns_{0};
  std::atomic<bool> wake_on_push_{false};
  std::atomic<bool> lost_{false};
  std::atomic<bool> rejects_after_gap_{false};
  std::atomic<bool> has_write_failure_{false};  // write_failure_ is an error

  std::atomic<std::int64_t> durable_position_{0};
  std::atomic<std::int64_t> wanted_durable_{0};
  std::atomic<std::uint64_t> write_errors_{0};
  mutable std::mutex problem_mutex_;
  Status write_failure_;  // result of the last write attempt
  Status loss_;

  // Used only by the history thread:
  RunningScans scans_;
  std::vector<std::byte> block_;
  std::size_t block_offset_ = 0;
  std::int64_t retry_ns_ = 0;  // time of the next attempt; 0: the last write succeeded
  bool is_boosted_ = false;
  std::int64_t boosted_until_ns_ = 0;
  bool saw_events_ = false;  // since the last sleep
  // The store was reopened, and its log position has not been verified yet.
  bool is_unchecked_ = false;
  bool has_hole_ = false;  // stored rows were lost, so nothing more is stored
};

}  // namespace lockstep
