// Creates the log's next segment in the background, so that a commit never waits until a file has
// been filled with zeros.
//
// If the disk is full, it retries every second; after a success, appends are accepted again.
// Threads: the sequencer thread calls Request, Offer and Take. The allocator has its own thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/condition.h"
#include "sequencer/journal/segment.h"
#include "sequencer/journal/storage_health.h"

namespace lockstep {

class SegmentAllocator {
 public:
  SegmentAllocator(std::string directory, std::int64_t segment_bytes, const Clock& clock,
                   StorageHealth& health);
  ~SegmentAllocator() { Stop(); }
  SegmentAllocator(const SegmentAllocator&) = delete;
  SegmentAllocator& operator=(const SegmentAllocator&) = delete;

  void Start();
  void Stop();

  // Requests the segment at `base`; only one at a time.
  void Request(std::int64_t base);
  // Call this instead of Request if recovery found that the segment already exists.
  void Offer(Segment segment);

  // The requested segment; empty: not ready yet. `health` reports a full or failed disk.
  std::optional<Segment> Take();

 private:
  void Run();
  void CreateRequested(std::unique_lock<std::mutex>& lock);

  const std::string directory_;
  const std::int64_t segment_bytes_;
  const Clock& clock_;
  StorageHealth& health_;
  std::atomic<bool> stopping_{false};
  std::mutex mutex_;
  Condition changed_;
  std::int64_t requested_base_ = -1;  // -1: none
  std::optional<Segment> ready_;
  Status failure_;  // of the last attempt
  std::thread thread_;
};

}  // namespace lockstep
