// The audit log's interface for event loops. A loop queues lines; a writer thread makes them
// durable in batches, with one fdatasync per batch, and reports the result.
//
// There are three kinds of lines:
// - An intent precedes an admin action. If it cannot be made durable, it is not in the log, and the
//   action must not run.
// - An outcome records the action's result. It is never dropped: on a full disk it stays pending
//   and is written before any other line. Its disk space is reserved with the intent, so a full
//   disk blocks the action, not the outcome.
// - A note is not tied to an action.
//
// Limits: once kMaxQueuedBytes are queued, all lines except outcomes are rejected immediately.
// Threads: any. `done` runs on the writer thread and must not block.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "auth/audit/audit_file.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/threads/condition.h"

namespace lockstep {

class AuditLog {
 public:
  enum class Kind : std::uint8_t { kIntent, kOutcome, kNote };
  // Receives the number of the line, or the reason why it was not written.
  using Done = std::function<void(const Result<std::uint64_t>&)>;
  using DoneReading = std::function<void(const Result<std::vector<std::string>>&)>;

  static constexpr std::size_t kMaxQueuedBytes = std::size_t{8} << 20U;
  // Bounds the start-up time, because Open verifies the whole current file.
  static constexpr std::int64_t kArchiveBytes = std::int64_t{64} << 20U;

  // Opens or creates the file and starts the thread. Errors: see AuditFile::Open.
  static Result<std::unique_ptr<AuditLog>> Open(const std::string& path, const Clock& clock);
  ~AuditLog();
  AuditLog(const AuditLog&) = delete;
  AuditLog& operator=(const AuditLog&) = delete;

  // Flushes the queued lines if the disk allows it, and stops the thread; `done` is not called
  // afterwards. Idempotent. Call it from one thread, after all threads have stopped appending.
  void Stop();

  // `members` holds the line's JSON members without braces (audit_chain.h). `done` may be null.
  // Fails immediately with kInvalidArgument (line too long) or kUnavailable (queue full).
  void Append(Kind kind, std::string members, Done done);

  // Reads up to `limit` lines, starting at line number `from`, or the newest lines if `from` is 0.
  // Sees all lines appended before the call.
  void Read(std::uint64_t from, std::size_t limit, DoneReading done);

  // Archives the file whenever it reaches this size. Earlier releases cannot open the next file.
  void ArchiveAt(std::int64_t bytes) { archive_bytes_ = bytes; }

  struct Summary {
    std::uint64_t lines = 0;   // number of the last durable line
    std::uint64_t failed = 0;  // lines that could not be written
    std::uint64_t owed = 0;    // outcomes still pending because of disk errors
  };
  [[nodiscard]] Summary GetSummary() const;
  // Returns the error that currently prevents writing, or Ok.
  [[nodiscard]] Status Problem() const;
  // Describes the torn tail that a crash left in the file; empty if there was none.
  [[nodiscard]] const std::string& torn_tail() const { return torn_tail_; }

 private:
  struct QueueItem {
    Kind kind;
    std::string members;  // for a line; otherwise `read` is set
    Done done;
    std::function<void()> read;
  };

  AuditLog(AuditFile file, const Clock& clock);
  // Adds the line to the queue. Leaves `line` unchanged on error.
  [[nodiscard]] Status Enqueue(QueueItem& line);
  void Run();
  void Write(std::deque<QueueItem> batch);
  void WriteLines(std::vector<QueueItem>& lines);
  [[nodiscard]] Status TryAppend(const std::vector<QueueItem>& lines, std::uint64_t& first);
  void SetProblem(const Status& status);

  AuditFile file_;  // writer thread only
  const Clock& clock_;
  const std::string torn_tail_;
  std::vector<QueueItem> owed_;               // writer thread only: outcomes that await a retry
  std::int64_t intents_without_outcome_ = 0;  // writer thread only
  std::atomic<std::uint64_t> lines_;
  std::atomic<std::uint64_t> failed_{0};
  std::atomic<std::uint64_t> owed_count_{0};
  std::atomic<std::int64_t> archive_bytes_{INT64_MAX};

  mutable std::mutex mutex_;  // guards the members below
  Condition wake_;
  std::deque<QueueItem> queue_;
  std::size_t queued_bytes_ = 0;
  Status problem_;
  bool stop_ = false;

  std::thread thread_;
};

}  // namespace lockstep
