#include "history/history_writer.h"

#include <sys/resource.h>

#include <algorithm>
#include <string>

#include "base/assert.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "history/store/store_view.h"
#include "history/stored_books.h"
#include "history/stored_sessions.h"

namespace lockstep {
namespace {

// How many events are processed before the thread checks its other tasks.
constexpr std::size_t kWriterEventsPerCycle = 2'000;
// While history is behind, AskStored lets the batch grow for this long. Otherwise a steady stream of
// such queries would keep the batches too small to pack, and history would fall further behind.
constexpr std::int64_t kQueryBatchingNs = 20 * kNsPerMs;
// The thread gets a higher priority before the backlog overflows into the spool, which only adds
// work. It keeps that priority until the backlog has been small for kBoostNs, because one large
// write at the low priority could take long enough to fill the memory.
constexpr std::uint64_t kBoostBacklogCommands = 25'000;
constexpr std::uint64_t kSmallBacklogCommands = 5'000;
constexpr std::int64_t kBoostNs = 1'000 * kNsPerMs;
// Three times the share of a trading thread. History needs more time for an order than any of them,
// so with an equal share of busy cores it would still fall behind.
constexpr int kBoostNice = -5;
constexpr std::int64_t kPollIntervalNs = 10 * kNsPerMs;
constexpr std::int64_t kRetryNs = 1'000 * kNsPerMs;
// Reopening the store replays its WAL, which may take at most a tenth of the time.
constexpr std::int64_t kPauseShare = 9;
constexpr std::int64_t kMaxSleepNs = 1'000 * kNsPerMs;
// How long the thread runs queries before it returns to events.
constexpr std::int64_t kQuerySliceNs = 5 * kNsPerMs;

}  // namespace

HistoryWriter::HistoryWriter(HistoryStore& store, Backlog& backlog, std::size_t rows_per_file,
                             std::int64_t keep_seconds, RowWriter::RulesSource rules,
                             WarningHandler warn)
    : store_(store),
      backlog_(backlog),
      warn_(std::move(warn)),
      row_writer_(store, rows_per_file, keep_seconds, std::move(rules), warn_) {}

void HistoryWriter::Start() {
  LOCKSTEP_ASSERT(!thread_.joinable() && !stopping_);
  thread_ = std::thread([this] {
    ConfigureThread("history", ThreadKind::kBackground);
    while (!stopping_.load()) {
      if (!DoWork()) {
        Sleep();
      }
    }
    Finish();
  });
}

void HistoryWriter::Stop(std::int64_t limit_ns) {
  if (thread_.joinable()) {
    stop_deadline_ns_ = clock_.MonotonicNs() + limit_ns;
    stopping_ = true;
    waker_.Notify();
    thread_.join();
  }
}

void HistoryWriter::AskStored(std::int64_t log_position, PendingQueries::Callback query) {
  log_position = std::max(log_position, shown_position_.load());
  if (stored_queries_.Add(log_position, query)) {
    waker_.Notify();
  } else {
    RunQuery({log_position, std::move(query)});
  }
}

void HistoryWriter::Ask(std::int64_t log_position, PendingQueries::Callback query) {
  if (queries_.Add(log_position, query)) {
    waker_.Notify();
  } else {
    AskStored(log_position, std::move(query));
  }
}

void HistoryWriter::ReadOpen(std::int64_t log_position, const OpenQuery& query,
                             std::function<void(OpenPiece)> on_piece) {
  Ask(log_position, [this, query, on_piece = std::move(on_piece)](const HistoryView& view) mutable {
    if (!view.status().ok()) {
      on_piece({.status = view.status()});
      return;
    }
    RunningScans at_once;  // after Stop, this runs on the caller's thread
    RunningScans& scans = stopping_.load() ? at_once : scans_;
    scans.Start(OpenOrderScan(store_, row_writer_.open_orders(), query), std::move(on_piece));
    at_once.Finish();
  });
}

void HistoryWriter::QueryRows(std::int64_t log_position, SymbolId symbol, ExportCursor after,
                              std::function<void(Result<HistoryPage>)> done) {
  AskStored(log_position, [this, symbol, after = std::move(after),
                           done = std::move(done)](const HistoryView& view) {
    done(view.status().ok() ? row_writer_.ExportRows(symbol, after)
                            : std::unexpected(view.status()));
  });
}

void HistoryWriter::ReadSessionWindow(std::int64_t log_position, const SessionWindowQuery& query,
                                      SessionHistory::WindowHandler done) {
  Ask(log_position, [this, query, done = std::move(done)](const HistoryView& view) {
    done(view.status().ok() ? ReadStoredWindow(store_, query, row_writer_.folded_ns())
                            : std::unexpected(view.status()));
  });
}

void HistoryWriter::NotifyPushed() {
  if (wake_on_push_.load()) {
    waker_.Notify();
  }
}

void HistoryWriter::RecordLoss(const Status& status) {
  {
    const std::lock_guard lock(problem_mutex_);
    loss_ = status;
  }
  lost_ = true;
  warn_("recording stops; the next start recovers the rest from the log: " + status.message());
  waker_.Notify();
}

Result<bool> HistoryWriter::MakeDurable(std::int64_t log_position) {
  if (durable_position_.load() >= log_position) {
    return true;
  }
  if (lost_.load() && stored_position() < log_position && backlog_.Empty()) {
    return std::unexpected(Problem());
  }
  std::int64_t wanted = wanted_durable_.load();
  while (wanted < log_position && !wanted_durable_.compare_exchange_weak(wanted, log_position)) {
  }
  waker_.Notify();
  return false;
}

Status HistoryWriter::Problem() const {
  const std::lock_guard lock(problem_mutex_);
  // A restart mends a loss, but not a damaged store.
  return loss_.ok() || write_failure_.code() == StatusCode::kCorruption ? write_failure_ : loss_;
}

bool HistoryWriter::NeedsRestart() const {
  const std::lock_guard lock(problem_mutex_);
  return loss_.code() == StatusCode::kIoError && write_failure_.ok();
}

bool HistoryWriter::HasStoppedRecording() const {
  return lost_.load() && backlog_.Empty() && block_offset_ == block_.size() &&
         (row_writer_.in_entry() || !row_writer_.HasPending());
}

// ---- the history thread ----

// On a busy machine, a low-priority thread would never catch up. During a migration, the symbol's
// clients wait for history.
void HistoryWriter::ChoosePriority() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  const std::uint64_t allowed = is_boosted_ ? kSmallBacklogCommands : kBoostBacklogCommands;
  if (backlog_.commands() > row_writer_.commands() + allowed) {
    boosted_until_ns_ = now_ns + kBoostNs;
  }
  const bool needs_boost = now_ns < boosted_until_ns_ || row_writer_.HasMigration();
  if (needs_boost == is_boosted_) {
    return;
  }
  is_boosted_ = needs_boost;
  ConfigureThread("history", needs_boost ? ThreadKind::kLowLatency : ThreadKind::kBackground);
  if (now_ns < boosted_until_ns_) {
    // On Linux, this changes only the calling thread. It fails without CAP_SYS_NICE.
    setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + kBoostNice);
  }
}

bool HistoryWriter::DoWork() {
  ChoosePriority();
  if (IsRetrying() && clock_.MonotonicNs() >= retry_ns_) {
    Retry();
  }
  bool worked = false;
  if (!IsRetrying()) {
    worked = ProcessEvents();
  }
  worked = RunQueries() || worked;
  if (!IsRetrying()) {
    Status status = store_.Problem();  // check it even if there is nothing to write
    if (status.ok() && IsWriteDue()) {
      status = row_writer_.WritePending();
      worked = true;
    }
    if (status.ok() && MustSync()) {
      status = store_.Sync();
      if (status.ok()) {
        durable_position_ = stored_position();
      }
    }
    if (status.ok()) {
      OnWriteSuccess();
    } else {
      OnWriteFailure(status);
    }
  }
  worked = scans_.Continue() || worked;
  return RunStoredQueries() || worked;
}

void HistoryWriter::Retry() {
  retry_ns_ = 0;
  if (store_.Problem().ok() && !is_unchecked_) {
    return;  // the next write shows whether the problem is over
  }
  const std::int64_t start_ns = clock_.MonotonicNs();
  if (Status reopened = Reopen(); !reopened.ok()) {
    OnWriteFailure(reopened, clock_.MonotonicNs() - start_ns);
  }
}

// The failed write may or may not have been stored, so its rows are written again.
Status HistoryWriter::Reopen() {
  if (!store_.Problem().ok()) {
    scans_.Finish();
    LOCKSTEP_RETURN_IF_ERROR(store_.Reopen());
    is_unchecked_ = true;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto log_position, row_writer_.ReadLogPosition());
  Status checked = log_position < stored_position() ? RollBackTo(log_position) : Status::Ok();
  is_unchecked_ = !checked.ok();
  return checked;
}

Status HistoryWriter::RollBackTo(std::int64_t log_position) {
  const std::int64_t before = stored_position();
  LOCKSTEP_RETURN_IF_ERROR(row_writer_.RollBackTo(log_position));
  has_hole_ = true;
  durable_position_ = std::min(durable_position_.load(), log_position);
  if (!lost_.load()) {
    RecordLoss({StatusCode::kIoError, "the disk has lost rows that were stored after position " +
                                          std::to_string(log_position) + " up to " +
                                          std::to_string(before)});
  }
  return Status::Ok();
}

bool HistoryWriter::NextBlock() {
  block_.clear();
  block_offset_ = 0;
  const auto popped = backlog_.Pop(block_);
  if (!popped && !lost_.load()) {
    RecordLoss(popped.error());
  }
  return popped && *popped;
}

bool HistoryWriter::ProcessEvents() {
  if (has_hole_) {
    while (NextBlock()) {
    }
    return false;
  }
  std::size_t events = 0;
  while (!row_writer_.batch_finished() && (block_offset_ < block_.size() || NextBlock())) {
    std::size_t next = block_offset_;
    const auto event = NextInBlock(block_, next);
    if (Status status = row_writer_.OnEvent(event); !status.ok()) {
      OnWriteFailure(status);
      break;
    }
    trail_.Add(event);
    block_offset_ = next;
    if (++events >= kWriterEventsPerCycle && !row_writer_.in_entry()) {
      break;
    }
  }
  saw_events_ = saw_events_ || events > 1;  // a lone event ends an idle cluster's Tick
  return events != 0;
}

bool HistoryWriter::IsWriteDue() const {
  if (row_writer_.in_entry() || !row_writer_.HasPending()) {
    return false;
  }
  const std::int64_t stored = stored_position();
  const std::int64_t folded = row_writer_.folded_position();
  const std::int64_t wanted = wanted_durable_.load();
  const bool is_behind = block_offset_ < block_.size() || !backlog_.Empty();
  const bool is_queried = stored_queries_.HasBetween(stored, folded) &&
                          (!is_behind || row_writer_.WaitedNs() >= kQueryBatchingNs);
  return row_writer_.batch_finished() || row_writer_.FillsFile() || row_writer_.HasWaitedEnough() ||
         lost_.load() || (wanted > stored && wanted <= folded) || is_queried ||
         (row_writer_.is_open_ahead() && stored_queries_.size() != 0);
}

bool HistoryWriter::MustSync() const {
  return wanted_durable_.load() > durable_position_.load() &&
         stored_position() > durable_position_.load();
}

std::int64_t HistoryWriter::QueryLimit() const {
  if (IsRetrying() || HasStoppedRecording()) {
    return INT64_MAX;
  }
  return row_writer_.in_entry() ? stored_position() : row_writer_.folded_position();
}

bool HistoryWriter::RunQueries() {
  const std::int64_t until_ns = clock_.MonotonicNs() + kQuerySliceNs;
  bool worked = false;
  while (auto waiting = queries_.Take(QueryLimit())) {
    worked = true;
    UnwrittenRows* const unwritten = HasProblem() ? nullptr : row_writer_.ReadUnwritten();
    if (unwritten == nullptr) {
      AskStored(waiting->log_position, std::move(waiting->query));
      continue;
    }
    shown_position_ = row_writer_.folded_position();
    store_.Show(unwritten);
    RunQuery(*waiting);
    store_.Show(nullptr);
    if (clock_.MonotonicNs() >= until_ns) {
      break;
    }
  }
  return worked;
}

bool HistoryWriter::RunStoredQueries() {
  const std::int64_t until_ns = clock_.MonotonicNs() + kQuerySliceNs;
  const bool cannot_wait = IsRetrying() || HasStoppedRecording();
  if (row_writer_.is_open_ahead() && !cannot_wait) {
    return false;  // the open order index is ahead of the store: write the rows first
  }
  bool worked = false;
  do {
    const auto waiting = stored_queries_.Take(cannot_wait ? INT64_MAX : stored_position());
    if (!waiting) {
      return worked;
    }
    RunQuery(*waiting);
    worked = true;
  } while (clock_.MonotonicNs() < until_ns);
  return worked;
}

void HistoryWriter::RunQuery(const PendingQueries::Waiting& waiting) {
  const std::int64_t position =
      store_.unwritten() != nullptr ? row_writer_.folded_position() : stored_position();
  Status status;
  if (waiting.log_position > position) {
    const Status problem = Problem();
    status = {StatusCode::kUnavailable, "history has not reached position " +
                                            std::to_string(waiting.log_position) + ": " +
                                            (problem.ok() ? "it is stopping" : problem.message())};
  } else if (rejects_after_gap_.load() && first_gap()) {
    status = {StatusCode::kUnavailable, "history has a gap on this node; ask another node"};
  }
  const StoredBooks books(store_, row_writer_.reference(), position);
  waiting.query(StoreView(store_, row_writer_.open_orders(), std::move(status), &books,
                          &row_writer_.fundings()));
}

void HistoryWriter::OnWriteFailure(const Status& status, std::int64_t took_ns) {
  ++write_errors_;
  retry_ns_ = clock_.MonotonicNs() + std::max(kRetryNs, kPauseShare * took_ns);
  bool is_new = false;
  {
    const std::lock_guard lock(problem_mutex_);
    is_new = write_failure_.code() != status.code();
    write_failure_ = status;
    has_write_failure_ = true;
  }
  if (is_new) {
    warn_("cannot write, retrying: " + status.message());
  }
}

void HistoryWriter::OnWriteSuccess() {
  {
    const std::lock_guard lock(problem_mutex_);
    if (write_failure_.ok()) {
      return;
    }
    write_failure_ = Status::Ok();
    has_write_failure_ = false;
  }
  if (!has_hole_) {
    warn_("writes have resumed");
  }
}

void HistoryWriter::Sleep() {
  std::int64_t limit_ns = kMaxSleepNs;
  bool wake_on_push = true;
  if (IsRetrying()) {
    limit_ns = std::max(retry_ns_ - clock_.MonotonicNs(), kNsPerMs);
    wake_on_push = false;
  } else if (row_writer_.HasPending()) {
    // While events flow and no query waits for them, polling saves a wake-up for each.
    wake_on_push = !saw_events_ || pending_queries() != 0;
    limit_ns = wake_on_push ? RowWriter::kMaxPendingNs : kPollIntervalNs;
  }
  saw_events_ = false;
  wake_on_push_ = wake_on_push;
  waker_.Arm();
  const bool cannot_wait = IsRetrying() || HasStoppedRecording();
  const bool has_work = (wake_on_push && !backlog_.Empty()) ||
                        stored_queries_.HasUpTo(cannot_wait ? INT64_MAX : stored_position()) ||
                        queries_.HasUpTo(QueryLimit()) ||
                        (!IsRetrying() && (MustSync() || IsWriteDue()));
  if (!has_work && !stopping_.load()) {
    waker_.Wait(limit_ns);
  }
  waker_.Disarm();
  wake_on_push_ = false;
}

void HistoryWriter::Finish() {
  Status status;
  do {
    const bool worked = ProcessEvents();
    if (row_writer_.in_entry() || (!worked && !row_writer_.HasPending())) {
      break;  // everything is stored, or only a partial entry is left
    }
    status = row_writer_.HasPending() ? row_writer_.WritePending() : Status::Ok();
  } while (status.ok() && !IsRetrying() && clock_.MonotonicNs() < stop_deadline_ns_.load());
  if (!backlog_.Empty() || row_writer_.HasPending()) {
    warn_("stopping before everything is stored; the next start recovers the rest from the log");
  }
  if (status.ok()) {
    status = store_.Sync();
  }
  if (status.ok()) {
    durable_position_ = stored_position();
  } else {
    OnWriteFailure(status);
  }
  scans_.Finish();
  while (!queries_.CloseIfEmpty()) {
    while (auto waiting = queries_.Take(INT64_MAX)) {
      AskStored(waiting->log_position, std::move(waiting->query));
    }
  }
  while (!stored_queries_.CloseIfEmpty()) {
    while (const auto waiting = stored_queries_.Take(INT64_MAX)) {
      RunQuery(*waiting);
    }
  }
}

}  // namespace lockstep
