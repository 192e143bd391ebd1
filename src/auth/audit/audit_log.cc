#include "auth/audit/audit_log.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include "base/logging.h"
#include "base/threads/stop_thread.h"

namespace lockstep {
namespace {

// The interval between attempts to write a pending outcome.
constexpr auto kRetryEvery = std::chrono::seconds(1);
// Enough for any outcome, which holds only numbers and a reason.
constexpr std::int64_t kOutcomeBytes = 1'024;
constexpr std::size_t kLineOverheadBytes = 256;

}  // namespace

Result<std::unique_ptr<AuditLog>> AuditLog::Open(const std::string& path, const Clock& clock) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto file, AuditFile::Open(path));
  return std::unique_ptr<AuditLog>(new AuditLog(std::move(file), clock));
}

AuditLog::AuditLog(AuditFile file, const Clock& clock)
    : file_(std::move(file)),
      clock_(clock),
      torn_tail_(file_.torn_tail()),
      lines_(file_.last().number),
      thread_([this] { Run(); }) {}

AuditLog::~AuditLog() { Stop(); }

void AuditLog::Stop() { StopThread(thread_, mutex_, stop_, wake_); }

void AuditLog::Append(Kind kind, std::string members, Done done) {
  QueueItem line{
      .kind = kind, .members = std::move(members), .done = std::move(done), .read = nullptr};
  const Status status = Enqueue(line);
  if (status.ok()) {
    wake_.NotifyOne();
    return;
  }
  failed_.fetch_add(1, std::memory_order_relaxed);
  if (line.done) {
    line.done(std::unexpected(status));
  }
}

Status AuditLog::Enqueue(QueueItem& line) {
  const std::size_t bytes = line.members.size() + kLineOverheadBytes;
  if (bytes > kMaxAuditLineBytes) {
    return {StatusCode::kInvalidArgument, "the line would be too long"};
  }
  const std::scoped_lock lock(mutex_);
  if (line.kind != Kind::kOutcome && queued_bytes_ + bytes > kMaxQueuedBytes) {
    return {StatusCode::kUnavailable, "too many lines are waiting to be written"};
  }
  queued_bytes_ += bytes;
  queue_.push_back(std::move(line));
  return Status::Ok();
}

void AuditLog::Read(std::uint64_t from, std::size_t limit, DoneReading done) {
  {
    const std::scoped_lock lock(mutex_);
    queue_.push_back({.kind = Kind::kNote,
                      .members = {},
                      .done = nullptr,
                      .read = [this, from, limit, done = std::move(done)] {
                        const std::uint64_t last = file_.last().number;
                        const std::uint64_t newest = last < limit ? 1 : last - limit + 1;
                        done(file_.Read(from == 0 ? newest : from, limit));
                      }});
  }
  wake_.NotifyOne();
}

AuditLog::Summary AuditLog::GetSummary() const {
  return {.lines = lines_.load(std::memory_order_relaxed),
          .failed = failed_.load(std::memory_order_relaxed),
          .owed = owed_count_.load(std::memory_order_relaxed)};
}

Status AuditLog::Problem() const {
  const std::scoped_lock lock(mutex_);
  return problem_;
}

void AuditLog::SetProblem(const Status& status) {
  const std::scoped_lock lock(mutex_);
  problem_ = status;
}

void AuditLog::Run() {
  std::unique_lock lock(mutex_);
  for (;;) {
    const auto has_work = [this] { return stop_ || !queue_.empty(); };
    if (owed_.empty()) {
      wake_.Wait(lock, has_work);
    } else {
      wake_.WaitFor(lock, kRetryEvery, has_work);
    }
    const bool last_round = stop_;
    std::deque<QueueItem> batch = std::exchange(queue_, {});
    queued_bytes_ = 0;
    lock.unlock();
    Write(std::move(batch));
    lock.lock();
    if (last_round && queue_.empty()) {
      return;
    }
  }
}

// Writes all the lines between two reads as one batch.
void AuditLog::Write(std::deque<QueueItem> batch) {
  std::vector<QueueItem> lines;
  for (QueueItem& item : batch) {
    if (!item.read) {
      lines.push_back(std::move(item));
      continue;
    }
    WriteLines(lines);
    item.read();
  }
  WriteLines(lines);
}

// Consumes `lines`. On return, each line is durable, pending a retry, or rejected.
void AuditLog::WriteLines(std::vector<QueueItem>& lines) {
  std::vector<QueueItem> batch = std::exchange(owed_, {});
  batch.insert(batch.end(), std::make_move_iterator(lines.begin()),
               std::make_move_iterator(lines.end()));
  lines.clear();
  if (batch.empty()) {
    return;
  }
  if (file_.bytes() >= archive_bytes_) {
    const std::int64_t reserve =
        std::max<std::int64_t>(intents_without_outcome_, 0) * kOutcomeBytes;
    if (const Status archived = file_.Archive(clock_.WallNs(), reserve); !archived.ok()) {
      LogWarning("audit", "the log is not archived: {}", archived.message());
    }
  }
  std::uint64_t first = 0;
  Status status = TryAppend(batch, first);
  std::vector<QueueItem> rejected;
  if (!status.ok()) {
    // Try the outcomes alone: they may fit without the other lines.
    for (QueueItem& item : batch) {
      (item.kind == Kind::kOutcome ? owed_ : rejected).push_back(std::move(item));
    }
    batch.clear();
    if (!owed_.empty() && !rejected.empty() && TryAppend(owed_, first).ok()) {
      batch = std::exchange(owed_, {});
    }
  }
  SetProblem(status);
  failed_.fetch_add(rejected.size(), std::memory_order_relaxed);
  owed_count_.store(owed_.size(), std::memory_order_relaxed);
  lines_.store(file_.last().number, std::memory_order_relaxed);
  for (const QueueItem& item : batch) {
    if (item.done) {
      item.done(first);
    }
    ++first;
  }
  for (const QueueItem& item : rejected) {
    if (item.done) {
      item.done(std::unexpected(status));
    }
  }
}

Status AuditLog::TryAppend(const std::vector<QueueItem>& lines, std::uint64_t& first) {
  std::string text;
  AuditLink link = file_.last();
  first = link.number + 1;
  std::int64_t without_outcome = intents_without_outcome_;
  for (const QueueItem& item : lines) {
    link = AppendAuditLine(text, link, clock_.WallNs(), item.members);
    without_outcome += item.kind == Kind::kIntent ? 1 : 0;
    without_outcome -= item.kind == Kind::kOutcome ? 1 : 0;
  }
  Status status =
      file_.Append(text, link, std::max<std::int64_t>(without_outcome, 0) * kOutcomeBytes);
  if (status.ok()) {
    intents_without_outcome_ = without_outcome;
  }
  return status;
}

}  // namespace lockstep
