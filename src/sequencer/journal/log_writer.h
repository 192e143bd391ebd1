// Writes the log: Append puts frames into the memory ring, Commit writes them to disk as a group.
// The engine thread applies them from the same memory.
//
// Threads: call Open before the threads start. Append, Commit and Close run on the sequencer
// thread. Any thread may call the getters.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>

#include "base/latency_histogram.h"
#include "base/status.h"
#include "base/threads/work_queue.h"
#include "sequencer/journal/journal_options.h"
#include "sequencer/journal/log_frame.h"
#include "sequencer/journal/mirrored_buffer.h"
#include "sequencer/journal/segment.h"
#include "sequencer/journal/segment_allocator.h"
#include "sequencer/journal/storage_health.h"
#include "sequencer/sequencer.h"

namespace lockstep {

class LogWriter {
 public:
  // All references must outlive the writer.
  LogWriter(const JournalOptions& options, MirroredBuffer& ring, StorageHealth& health,
            SegmentAllocator& allocator);

  // Continues in `segment` at `position`; everything before it is durable. `unproven`: the log ends
  // with an entry, and only a later kCommitMark frame can prove that this entry is durable.
  void Open(Segment segment, std::int64_t position, std::int64_t entry_position, bool unproven);

  // `freed`: frames before this position have been applied, so their memory can be reused.
  std::expected<std::int64_t, AppendError> Append(std::span<const std::byte> entry,
                                                  std::int64_t freed);
  // Returns the number of entries that are now committed.
  std::size_t Commit();
  // Commits and syncs everything, regardless of the policy, and writes a final kCommitMark.
  void Close();

  // The duration of each sync to disk, and of each Commit that released entries (write and sync).
  // Any thread.
  [[nodiscard]] const LatencyHistogram& sync_latency() const { return sync_latency_; }
  [[nodiscard]] const LatencyHistogram& commit_latency() const { return commit_latency_; }

  // Frames before this are committed and may be applied from the ring.
  [[nodiscard]] std::int64_t released() const { return released_.load(std::memory_order_acquire); }
  // Everything before this position is durable.
  [[nodiscard]] std::int64_t durable() const { return durable_.load(std::memory_order_acquire); }
  [[nodiscard]] std::int64_t appended_position() const {
    return appended_position_.load(std::memory_order_acquire);
  }
  [[nodiscard]] std::int64_t committed_position() const {
    return committed_position_.load(std::memory_order_acquire);
  }

 private:
  void PutFrame(FrameKind kind, std::span<const std::byte> payload);
  [[nodiscard]] bool Roll();
  [[nodiscard]] bool Flush();
  void StartWriteback(std::int64_t from, std::int64_t to);
  [[nodiscard]] bool Sync();
  [[nodiscard]] bool SyncIsDue() const;
  void WorkWhenIdle();
  void MarkIfUseful();

  const JournalOptions& options_;
  MirroredBuffer& ring_;
  StorageHealth& health_;
  SegmentAllocator& allocator_;
  Segment segment_;
  std::int64_t next_ = 0;     // where the next frame goes
  std::int64_t flushed_ = 0;  // frames before this have been written to the file
  std::int64_t freed_ = 0;    // the last `freed`: the ring's memory before it can be reused
  bool unproven_ = false;     // the last frame is an entry
  std::size_t uncommitted_entries_ = 0;
  std::int64_t last_sync_ns_ = 0;       // monotonic
  std::optional<WorkQueue> writeback_;  // only with SyncPolicy::kNone
  LatencyHistogram sync_latency_;
  LatencyHistogram commit_latency_;
  std::atomic<std::int64_t> released_{0};
  std::atomic<std::int64_t> durable_{0};
  std::atomic<std::int64_t> appended_position_{0};
  std::atomic<std::int64_t> committed_position_{0};
};

}  // namespace lockstep
