// Stores the contents of the backlog and answers questions, both on one thread. So a question sees
// a state that does not change, and needs no lock.
//
// One write to the database contains many log entries. It happens after 50 ms, when there are
// enough rows for a file of their own, or when a question waits for entries that are not stored
// yet. It contains whole entries and the position of the last one, so that each entry is stored
// exactly once.
// If a snapshot was loaded that is newer than the stored position, there is a gap. It is reported,
// recorded in the store and skipped.
//
// Half-failures:
// - A write fails: the store is opened again and the write repeated, once a second or less often (a
//   long attempt is followed by a longer pause). Meanwhile questions are answered from the present
//   state, with a status.
// - Events were lost (NoteLoss): the rest of the backlog is stored, and nothing after it. The
//   stored position stays there, and the next start takes the rest from the log.
// - The reopened store lacks rows that it had: the same, but the backlog is not stored either,
//   because rows would be missing before it.
//
// Threads: one of its own. Load, Start, Stop: the owner's. The rest: any.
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
#include "history/backlog.h"
#include "history/completeness.h"
#include "history/history_trail.h"
#include "history/pending_queries.h"
#include "history/row_writer.h"
#include "history/store/store.h"
#include "history/symbol_export.h"

namespace lockstep {

class HistoryWriter {
 public:
  using WarningHandler = RowWriter::WarningHandler;
  using ArrivalHandler = RowWriter::ArrivalHandler;

  // All must outlive the writer. Call Load first.
  HistoryWriter(HistoryStore& store, Backlog& backlog, std::size_t rows_per_file,
                std::int64_t keep_seconds, WarningHandler warn);
  ~HistoryWriter() { Stop(0); }
  HistoryWriter(const HistoryWriter&) = delete;
  HistoryWriter& operator=(const HistoryWriter&) = delete;

  // Reads the stored position and the open orders.
  [[nodiscard]] Status Load() { return row_writer_.Load(); }
  // Call it before Start.
  void OnArrival(ArrivalHandler handler) { row_writer_.OnArrival(std::move(handler)); }
  void Start();
  // Stores the backlog for at most `limit_ns`, makes it durable, answers all questions and ends the
  // thread. Nothing may be added to the backlog any more. Idempotent.
  void Stop(std::int64_t limit_ns);

  // See History::Ask. After Stop, the question runs at once on the caller's thread.
  void Ask(std::int64_t position, PendingQueries::Question question);
  // Rows of a symbol, for the cluster to which it moves: see SymbolExport::Next. `done` runs on the
  // writer's thread, or on the caller's after Stop.
  void AskRows(std::int64_t position, SymbolId symbol, RowsPlace after,
               std::function<void(Result<HistoryPage>)> done);
  // The backlog has more events.
  void NotifyPushed();
  // This process has lost the events that follow those in the backlog.
  void NoteLoss(const Status& status);
  // True: everything up to `position` survives a loss of power. False: not yet; ask again. An
  // error: this process will not achieve it.
  [[nodiscard]] Result<bool> MakeDurable(std::int64_t position);

  [[nodiscard]] std::int64_t stored_position() const { return row_writer_.stored_position(); }
  [[nodiscard]] std::int64_t durable_position() const { return durable_position_.load(); }
  [[nodiscard]] std::uint64_t write_errors() const { return write_errors_.load(); }
  // Commands of the entries that were turned into rows.
  [[nodiscard]] std::uint64_t commands() const { return row_writer_.commands(); }
  [[nodiscard]] std::uint64_t rows_stored() const { return row_writer_.rows_stored(); }
  [[nodiscard]] std::size_t questions_waiting() const { return questions_.size(); }
  // Ok: everything is being stored; otherwise the reason why not.
  [[nodiscard]] Status Problem() const;
  [[nodiscard]] bool HasProblem() const { return lost_.load() || is_troubled_.load(); }
  [[nodiscard]] std::optional<HistoryGap> first_gap() const { return row_writer_.first_gap(); }
  [[nodiscard]] const HistoryTrail& trail() const { return trail_; }
  void RefuseQuestionsAfterGap(bool refuses) { refuses_after_gap_.store(refuses); }

 private:
  void Run();
  // One duty cycle. True: there was something to do.
  bool DoWork();
  bool TakeEvents();
  [[nodiscard]] bool NextBlock();
  [[nodiscard]] bool IsWriteDue() const;
  [[nodiscard]] Status SyncIfAsked();
  bool AnswerQuestions();
  void Answer(const PendingQueries::Waiting& waiting);
  // `took_ns`: duration of the failed attempt.
  void Trouble(const Status& status, std::int64_t took_ns = 0);
  void EndTrouble();
  // Opens the store again if it accepts no more writes.
  void TryAgain();
  [[nodiscard]] Status Reopen();
  [[nodiscard]] Status GoBackTo(std::int64_t position);
  void Sleep();
  void ChoosePriority();
  void Finish();
  [[nodiscard]] bool IsTroubled() const { return retry_ns_ != 0; }
  [[nodiscard]] bool MustSync() const;
  // Nothing more will be stored.
  [[nodiscard]] bool IsAtItsEnd() const;

  HistoryStore& store_;
  Backlog& backlog_;
  const WarningHandler warn_;
  const SystemClock clock_;
  HistoryTrail trail_;
  RowWriter row_writer_;
  PendingQueries questions_;
  Waker waker_;
  std::thread thread_;
  std::atomic<bool> stopping_{false};
  std::atomic<std::int64_t> stop_deadline_ns_{0};
  std::atomic<bool> wake_on_push_{false};
  std::atomic<bool> lost_{false};
  std::atomic<bool> refuses_after_gap_{false};
  std::atomic<bool> is_troubled_{false};  // trouble_ is an error

  std::atomic<std::int64_t> durable_position_{0};
  std::atomic<std::int64_t> wanted_durable_{0};
  std::atomic<std::uint64_t> write_errors_{0};
  mutable std::mutex problem_mutex_;
  Status trouble_;  // of the last attempt to store
  Status loss_;

  // Used only by the writer's thread:
  std::vector<std::byte> block_;
  std::size_t block_offset_ = 0;
  std::int64_t retry_ns_ = 0;  // time of the next attempt; 0: the last write succeeded
  bool is_hurried_ = false;
  // The store was opened again, and its position has not been compared yet.
  bool is_unchecked_ = false;
  bool has_hole_ = false;  // rows that had been stored are missing: nothing more is stored
};

}  // namespace lockstep
