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
#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/waker.h"
#include "history/api/history.h"
#include "history/backlog.h"
#include "history/completeness.h"
#include "history/folds/contract_fold.h"
#include "history/folds/order_fold.h"
#include "history/folds/trade_fold.h"
#include "history/history_trail.h"
#include "history/pending_queries.h"
#include "history/store/open_order_index.h"
#include "history/store/retention.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "history/symbol_export.h"
#include "history/symbol_import.h"

namespace lockstep {

class HistoryWriter {
 public:
  using WarningHandler = std::function<void(std::string_view)>;
  // A symbol has come from another cluster and trades here now. On the writer's thread.
  using ArrivalHandler = std::function<void(SymbolId)>;

  // All must outlive the writer. Call Load first.
  HistoryWriter(HistoryStore& store, Backlog& backlog, std::size_t rows_per_file,
                std::int64_t keep_seconds, WarningHandler warn);
  ~HistoryWriter() { Stop(0); }
  HistoryWriter(const HistoryWriter&) = delete;
  HistoryWriter& operator=(const HistoryWriter&) = delete;

  // Reads the stored position and the open orders.
  [[nodiscard]] Status Load();
  // Call it before Start.
  void OnArrival(ArrivalHandler handler) { on_arrival_ = std::move(handler); }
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

  [[nodiscard]] std::int64_t stored_position() const { return stored_position_.load(); }
  [[nodiscard]] std::int64_t durable_position() const { return durable_position_.load(); }
  [[nodiscard]] std::uint64_t write_errors() const { return write_errors_.load(); }
  // Commands of the entries that were turned into rows.
  [[nodiscard]] std::uint64_t commands() const { return commands_.load(); }
  [[nodiscard]] std::uint64_t rows_stored() const { return rows_stored_.load(); }
  [[nodiscard]] std::size_t questions_waiting() const { return questions_.size(); }
  // Ok: everything is being stored; otherwise the reason why not.
  [[nodiscard]] Status Problem() const;
  [[nodiscard]] bool HasProblem() const { return lost_.load() || is_troubled_.load(); }
  [[nodiscard]] std::optional<HistoryGap> first_gap() const { return completeness_.first_gap(); }
  [[nodiscard]] const HistoryTrail& trail() const { return trail_; }
  void RefuseQuestionsAfterGap(bool refuses) { refuses_after_gap_.store(refuses); }

 private:
  void Run();
  // One duty cycle. True: there was something to do.
  bool DoWork();
  bool TakeEvents();
  [[nodiscard]] bool NextBlock();
  [[nodiscard]] Status OnEvent(std::span<const std::byte> event);
  [[nodiscard]] Status OnMoveReport(std::span<const std::byte> event);
  void OnBatchEnd(std::span<const std::byte> event);
  void NoteGap();
  [[nodiscard]] bool IsWriteDue() const;
  [[nodiscard]] bool HasWaitedEnough() const;
  // Turns the collected orders and trades into rows.
  void Fold();
  void FinishBatch();
  [[nodiscard]] Status WritePending();
  [[nodiscard]] Status SyncIfAsked();
  bool AnswerQuestions();
  void Answer(const PendingQueries::Waiting& waiting);
  // `took_ns`: duration of the failed attempt.
  void Trouble(const Status& status, std::int64_t took_ns = 0);
  void EndTrouble();
  // Opens the store again if it accepts no more writes.
  void TryAgain();
  [[nodiscard]] Status Reopen();
  [[nodiscard]] Result<std::int64_t> ReadPosition() const;
  [[nodiscard]] Status GoBackTo(std::int64_t position);
  void Sleep();
  void ChoosePriority();
  void Finish();
  [[nodiscard]] bool HasPending() const { return folded_position_ > stored_position_.load(); }
  [[nodiscard]] bool IsTroubled() const { return retry_ns_ != 0; }
  [[nodiscard]] std::size_t UnfoldedRows() const {
    return orders_.changed() + rows_.size() - folded_rows_;
  }
  [[nodiscard]] bool MustSync() const;
  // Nothing more will be stored.
  [[nodiscard]] bool IsAtItsEnd() const;

  HistoryStore& store_;
  Backlog& backlog_;
  const std::size_t rows_per_file_;
  const WarningHandler warn_;
  const SystemClock clock_;
  Completeness completeness_;
  HistoryTrail trail_;
  OpenOrderIndex open_;
  OrderFold orders_;
  TradeFold trades_;
  ContractFold contracts_;
  Retention retention_;
  SymbolImport arriving_;
  SymbolExport leaving_;
  ArrivalHandler on_arrival_;
  PendingQueries questions_;
  Waker waker_;
  std::thread thread_;
  std::atomic<bool> stopping_{false};
  std::atomic<std::int64_t> stop_deadline_ns_{0};
  std::atomic<bool> wake_on_push_{false};
  std::atomic<bool> lost_{false};
  std::atomic<bool> refuses_after_gap_{false};
  std::atomic<bool> is_troubled_{false};  // trouble_ is an error

  std::atomic<std::int64_t> stored_position_{0};
  std::atomic<std::int64_t> durable_position_{0};
  std::atomic<std::int64_t> wanted_durable_{0};
  std::atomic<std::uint64_t> write_errors_{0};
  std::atomic<std::uint64_t> rows_stored_{0};
  std::atomic<std::uint64_t> commands_{0};
  mutable std::mutex problem_mutex_;
  Status trouble_;  // of the last attempt to store
  Status loss_;

  // Used only by the writer's thread:
  std::vector<std::byte> block_;
  std::size_t block_offset_ = 0;
  RowBatch rows_;
  std::size_t folded_rows_ = 0;  // number of rows_ after the last Fold
  bool batch_finished_ = false;  // complete, but not yet accepted by the disk
  bool is_open_ahead_ = false;   // open_ already includes rows_, which are not in the store yet
  bool in_entry_ = false;
  std::int64_t folded_position_ = 0;  // of the newest processed entry
  std::int64_t folded_ns_ = 0;        // its engine time
  std::int64_t image_position_ = 0;   // of the loaded snapshot; 0: none
  std::int64_t pending_since_ns_ = 0;
  std::int64_t retry_ns_ = 0;  // time of the next attempt; 0: the last write succeeded
  bool is_hurried_ = false;
  // The store was opened again, and its position has not been compared yet.
  bool is_unchecked_ = false;
  bool has_hole_ = false;  // rows that had been stored are missing: nothing more is stored
};

}  // namespace lockstep
