#include "history/history_writer.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/assert.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "history/store/store_view.h"

namespace lockstep {
namespace {

// How many rows are processed before the thread checks its other tasks.
constexpr std::size_t kRowsPerTurn = 1'000;
// More than history stores in two seconds.
constexpr std::uint64_t kManyCommands = 500'000;
constexpr std::int64_t kNapNs = 10 * kNsPerMs;
constexpr std::int64_t kRetryNs = 1'000 * kNsPerMs;
// Opening the store again reads its WAL. At most a tenth of the time is spent on this.
constexpr std::int64_t kPauseShare = 9;
constexpr std::int64_t kLongestSleepNs = 1'000 * kNsPerMs;
// How long questions are answered before events are processed again.
constexpr std::int64_t kAnsweringNs = 5 * kNsPerMs;

}  // namespace

HistoryWriter::HistoryWriter(HistoryStore& store, Backlog& backlog, std::size_t rows_per_file,
                             std::int64_t keep_seconds, WarningHandler warn)
    : store_(store),
      backlog_(backlog),
      warn_(std::move(warn)),
      row_writer_(store, rows_per_file, keep_seconds, warn_) {}

void HistoryWriter::Start() {
  LOCKSTEP_ASSERT(!thread_.joinable() && !stopping_);
  thread_ = std::thread([this] {
    DescribeThread("history", ThreadKind::kPatient);
    Run();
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

void HistoryWriter::Ask(std::int64_t position, PendingQueries::Question question) {
  if (questions_.Add(position, question)) {
    waker_.Notify();
  } else {
    Answer({position, std::move(question)});
  }
}

void HistoryWriter::AskRows(std::int64_t position, SymbolId symbol, RowsPlace after,
                            std::function<void(Result<HistoryPage>)> done) {
  Ask(position,
      [this, symbol, after = std::move(after), done = std::move(done)](const HistoryView& view) {
        done(view.status().ok() ? row_writer_.ExportRows(symbol, after)
                                : std::unexpected(view.status()));
      });
}

void HistoryWriter::NotifyPushed() {
  if (wake_on_push_.load()) {
    waker_.Notify();
  }
}

void HistoryWriter::NoteLoss(const Status& status) {
  {
    const std::lock_guard lock(problem_mutex_);
    loss_ = status;
  }
  lost_ = true;
  warn_("recording stops; the next start takes the rest from the log: " + status.message());
  waker_.Notify();
}

Result<bool> HistoryWriter::MakeDurable(std::int64_t position) {
  if (durable_position_.load() >= position) {
    return true;
  }
  if (lost_.load() && stored_position() < position && backlog_.Empty()) {
    return std::unexpected(Problem());
  }
  std::int64_t wanted = wanted_durable_.load();
  while (wanted < position && !wanted_durable_.compare_exchange_weak(wanted, position)) {
  }
  waker_.Notify();
  return false;
}

Status HistoryWriter::Problem() const {
  const std::lock_guard lock(problem_mutex_);
  return loss_.ok() ? trouble_ : loss_;
}

bool HistoryWriter::IsAtItsEnd() const {
  return lost_.load() && backlog_.Empty() && block_offset_ == block_.size() &&
         (row_writer_.in_entry() || !row_writer_.HasPending());
}

// ---- the writer's thread ----

void HistoryWriter::Run() {
  while (!stopping_.load()) {
    if (!DoWork()) {
      Sleep();
    }
  }
  Finish();
}

// On a busy machine, a patient thread gets so little time that it would never catch up. While a symbol
// moves, its clients wait for history.
void HistoryWriter::ChoosePriority() {
  const bool must_hurry =
      backlog_.commands() > commands() + kManyCommands || row_writer_.HasMigration();
  if (must_hurry != is_hurried_) {
    DescribeThread("history", must_hurry ? ThreadKind::kPrompt : ThreadKind::kPatient);
    is_hurried_ = must_hurry;
  }
}

bool HistoryWriter::DoWork() {
  ChoosePriority();
  if (IsTroubled() && clock_.MonotonicNs() >= retry_ns_) {
    TryAgain();
  }
  bool worked = false;
  if (!IsTroubled()) {
    worked = TakeEvents();
  }
  if (!IsTroubled()) {
    Status status = store_.Problem();  // check it even if there is nothing to write
    if (status.ok() && IsWriteDue()) {
      status = row_writer_.WritePending();
      worked = true;
    }
    if (status.ok()) {
      status = SyncIfAsked();
    }
    if (status.ok()) {
      EndTrouble();
    } else {
      Trouble(status);
    }
  }
  return AnswerQuestions() || worked;
}

void HistoryWriter::TryAgain() {
  retry_ns_ = 0;
  if (store_.Problem().ok() && !is_unchecked_) {
    return;  // the next write shows whether the problem is over
  }
  const std::int64_t began_ns = clock_.MonotonicNs();
  if (Status reopened = Reopen(); !reopened.ok()) {
    Trouble(reopened, clock_.MonotonicNs() - began_ns);
  }
}

// It is unknown whether the rows of the failed write were stored, so they are written again.
Status HistoryWriter::Reopen() {
  if (!store_.Problem().ok()) {
    if (Status reopened = store_.Reopen(); !reopened.ok()) {
      return reopened;
    }
    is_unchecked_ = true;
  }
  const auto position = row_writer_.ReadPosition();
  if (!position) {
    return position.error();
  }
  Status checked = *position < stored_position() ? GoBackTo(*position) : Status::Ok();
  is_unchecked_ = !checked.ok();
  return checked;
}

Status HistoryWriter::GoBackTo(std::int64_t position) {
  const std::int64_t before = stored_position();
  if (Status loaded = row_writer_.GoBackTo(position); !loaded.ok()) {
    return loaded;
  }
  has_hole_ = true;
  durable_position_ = std::min(durable_position_.load(), position);
  if (!lost_.load()) {
    NoteLoss({StatusCode::kIoError, "the disk has lost rows that were stored after position " +
                                        std::to_string(position) + " up to " +
                                        std::to_string(before)});
  }
  return Status::Ok();
}

bool HistoryWriter::NextBlock() {
  block_.clear();
  block_offset_ = 0;
  const auto popped = backlog_.Pop(block_);
  if (!popped && !lost_.load()) {
    NoteLoss(popped.error());
  }
  return popped && *popped;
}

bool HistoryWriter::TakeEvents() {
  if (has_hole_) {
    while (NextBlock()) {
    }
    return false;
  }
  bool worked = false;
  while (!row_writer_.batch_finished() && (block_offset_ < block_.size() || NextBlock())) {
    std::size_t next = block_offset_;
    const auto event = NextInBlock(block_, next);
    if (Status status = row_writer_.OnEvent(event); !status.ok()) {
      Trouble(status);
      break;
    }
    trail_.Add(event);
    block_offset_ = next;
    worked = true;
    if (!row_writer_.in_entry() && row_writer_.UnfoldedRows() >= kRowsPerTurn) {
      row_writer_.Fold();
      break;
    }
  }
  return worked;
}

bool HistoryWriter::IsWriteDue() const {
  if (row_writer_.in_entry() || !row_writer_.HasPending()) {
    return false;
  }
  const std::int64_t stored = stored_position();
  return row_writer_.batch_finished() || row_writer_.FillsFile() || row_writer_.HasWaitedEnough() ||
         lost_.load() || wanted_durable_.load() > stored || questions_.HasAbove(stored) ||
         (row_writer_.is_open_ahead() && questions_.size() != 0);
}

bool HistoryWriter::MustSync() const {
  return wanted_durable_.load() > durable_position_.load() &&
         stored_position() > durable_position_.load();
}

Status HistoryWriter::SyncIfAsked() {
  if (!MustSync()) {
    return Status::Ok();
  }
  Status synced = store_.Sync();
  if (synced.ok()) {
    durable_position_ = stored_position();
  }
  return synced;
}

bool HistoryWriter::AnswerQuestions() {
  const std::int64_t until_ns = clock_.MonotonicNs() + kAnsweringNs;
  const bool cannot_wait = IsTroubled() || IsAtItsEnd();
  if (row_writer_.is_open_ahead() && !cannot_wait) {
    return false;  // the open orders already include rows that are not stored: write them first
  }
  bool worked = false;
  do {
    const auto waiting = questions_.Take(cannot_wait ? INT64_MAX : stored_position());
    if (!waiting) {
      return worked;
    }
    Answer(*waiting);
    worked = true;
  } while (clock_.MonotonicNs() < until_ns);
  return worked;
}

void HistoryWriter::Answer(const PendingQueries::Waiting& waiting) {
  Status status;
  if (waiting.position > stored_position()) {
    const Status problem = Problem();
    status = {StatusCode::kUnavailable, "history has not reached position " +
                                            std::to_string(waiting.position) + ": " +
                                            (problem.ok() ? "it is stopping" : problem.message())};
  } else if (refuses_after_gap_.load() && first_gap()) {
    status = {StatusCode::kUnavailable, "history has a gap on this node; ask another node"};
  }
  waiting.question(StoreView(store_, row_writer_.open_orders(), std::move(status)));
}

void HistoryWriter::Trouble(const Status& status, std::int64_t took_ns) {
  ++write_errors_;
  retry_ns_ = clock_.MonotonicNs() + std::max(kRetryNs, kPauseShare * took_ns);
  bool is_new = false;
  {
    const std::lock_guard lock(problem_mutex_);
    is_new = trouble_.ok();
    trouble_ = status;
    is_troubled_ = true;
  }
  if (is_new) {
    warn_("cannot store at present, and tries again: " + status.message());
  }
}

void HistoryWriter::EndTrouble() {
  {
    const std::lock_guard lock(problem_mutex_);
    if (trouble_.ok()) {
      return;
    }
    trouble_ = Status::Ok();
    is_troubled_ = false;
  }
  if (!has_hole_) {
    warn_("stores again");
  }
}

void HistoryWriter::Sleep() {
  std::int64_t limit_ns = kLongestSleepNs;
  bool wake_on_push = true;
  if (IsTroubled()) {
    limit_ns = std::max(retry_ns_ - clock_.MonotonicNs(), kNsPerMs);
    wake_on_push = false;
  } else if (row_writer_.HasPending() && questions_.size() == 0) {
    // No question waits, so events that arrive meanwhile can be part of the same write.
    limit_ns = kNapNs;
    wake_on_push = false;
  }
  wake_on_push_ = wake_on_push;
  waker_.Arm();
  const bool cannot_wait = IsTroubled() || IsAtItsEnd();
  const bool has_work = (wake_on_push && !backlog_.Empty()) ||
                        questions_.HasUpTo(cannot_wait ? INT64_MAX : stored_position()) ||
                        (!IsTroubled() && MustSync());
  if (!has_work && !stopping_.load()) {
    waker_.Wait(limit_ns);
  }
  waker_.Disarm();
  wake_on_push_ = false;
}

void HistoryWriter::Finish() {
  Status status;
  do {
    const bool worked = TakeEvents();
    if (row_writer_.in_entry() || (!worked && !row_writer_.HasPending())) {
      break;  // everything is stored, or the rest is not a whole entry
    }
    status = row_writer_.HasPending() ? row_writer_.WritePending() : Status::Ok();
  } while (status.ok() && !IsTroubled() && clock_.MonotonicNs() < stop_deadline_ns_.load());
  if (!backlog_.Empty() || row_writer_.HasPending()) {
    warn_("stops before all is stored; the next start takes the rest from the log");
  }
  if (status.ok()) {
    status = store_.Sync();
  }
  if (status.ok()) {
    durable_position_ = stored_position();
  } else {
    Trouble(status);
  }
  while (!questions_.CloseIfEmpty()) {
    while (const auto waiting = questions_.Take(INT64_MAX)) {
      Answer(*waiting);
    }
  }
}

}  // namespace lockstep
