#include "base/threads/event_ring.h"

#include <sched.h>

#include <algorithm>

#include "base/assert.h"
#include "base/clock.h"

namespace lockstep {

EventRing::EventRing(std::size_t capacity_bytes, std::int64_t stall_limit_ns,
                     std::function<void()> on_stall)
    : mask_(capacity_bytes - 1),
      buffer_(MakeLargeBuffer(capacity_bytes)),
      stall_limit_ns_(stall_limit_ns),
      on_stall_(std::move(on_stall)) {
  LOCKSTEP_ASSERT(capacity_bytes >= 16 * limits::kMaxEventBytes && (capacity_bytes & mask_) == 0);
}

EventRing::Reader& EventRing::Attach() {
  LOCKSTEP_ASSERT(reader_count_ < kMaxReaders);
  auto reader = std::make_unique<Reader>();
  reader->ring_ = this;
  reader->position_.store(published_.load());
  readers_[reader_count_] = std::move(reader);
  return *readers_[reader_count_++];
}

std::size_t EventRing::SlowestReader() const {
  const std::size_t tail = Tail();
  std::size_t slowest = tail;
  for (std::size_t i = 0; i < reader_count_; ++i) {
    const std::size_t position = readers_[i]->position_.load(std::memory_order_acquire);
    if (tail - position > tail - slowest) {
      slowest = position;
    }
  }
  return slowest;
}

void EventRing::WaitForSpace(std::size_t end) {
  slowest_cached_ = SlowestReader();
  if (end - slowest_cached_ <= mask_ + 1) {
    return;
  }
  Publish();
  for (std::size_t i = 0; i < reader_count_; ++i) {
    readers_[i]->waker_.Notify();
  }
  const std::int64_t started = SystemClock().MonotonicNs();
  bool reported = false;
  while (end - slowest_cached_ > mask_ + 1) {
    if (writing_reader_ != nullptr) {
      (*writing_reader_)();
    }
    // Only a reader thread can free space, so yield the core.
    sched_yield();
    slowest_cached_ = SlowestReader();
    if (!reported && SystemClock().MonotonicNs() - started > stall_limit_ns_) {
      reported = true;
      on_stall_();
    }
  }
}

void EventRing::SetFree(std::size_t tail, std::size_t end) {
  next_ = &buffer_[tail & mask_];
  end_ = next_ + (end - tail);
  end_position_ = end;
}

std::byte* EventRing::ClaimSlowly(std::size_t length) {
  LOCKSTEP_DEBUG_ASSERT(length <= limits::kMaxEventBytes);
  if (is_silent_) {
    return silent_event_.data();
  }
  const std::size_t bytes = RecordBytes(length);
  std::size_t tail = Tail();
  std::size_t block_end = (tail | mask_) + 1;
  if (block_end - tail < bytes) {
    if (block_end - slowest_cached_ > mask_ + 1) {
      WaitForSpace(block_end);
    }
    *reinterpret_cast<std::uint32_t*>(&buffer_[tail & mask_]) = kPadding;
    tail = block_end;
    block_end += mask_ + 1;
    SetFree(tail, tail);
  }
  if (tail + bytes - slowest_cached_ > mask_ + 1) {
    WaitForSpace(tail + bytes);
  }
  SetFree(tail, std::min(block_end, slowest_cached_ + mask_ + 1));
  return next_ + kPrefixBytes;
}

// Only events written while the ring is silent take this path.
void EventRing::CommitSlowly(std::size_t /*length*/) {}

bool EventRing::SetSilent(bool is_silent) {
  const std::size_t tail = Tail();
  next_ = nullptr;
  end_ = nullptr;
  end_position_ = tail;
  return std::exchange(is_silent_, is_silent);
}

void EventRing::Publish() {
  if (is_silent_) {
    return;
  }
  published_.store(Tail(), std::memory_order_release);
  if (writing_reader_ == nullptr) {
    WakeReaders();
  }
}

void EventRing::WakeReaders() {
  // A reader that appears to be dozing here will see the published events when it arms its waker.
  std::atomic_thread_fence(std::memory_order_seq_cst);
  for (std::size_t i = 0; i < reader_count_; ++i) {
    if (!readers_[i]->dozes_.load(std::memory_order_relaxed)) {
      readers_[i]->waker_.Notify();
    }
  }
}

}  // namespace lockstep
