// Carries events from the engine's thread to gateway, market data and history: one writer and
// several readers. Every reader sees every event, in order and without a copy.
//
// Shape: one block of `capacity` bytes (a power of two) with records as in event_sink.h. Their events
// are SBE messages with their message headers. The length kPadding means: skip to the end of the
// block.
// The writer fills a record through EventSink. Publish makes the records visible, once for each log
// entry.
// When a reader is a whole ring behind, Claim publishes the committed events and waits. After
// `stall_limit_ns` it calls the stall handler once: a failover is better than a market that shows
// wrong data.
//
// Threads: Claim, Commit, Publish: the engine's. Each Reader: one thread. Attach: before the writer
// starts.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <utility>

#include "base/event_sink.h"
#include "base/limits.h"
#include "base/os/large_buffer.h"
#include "base/threads/waker.h"

namespace lockstep {

class EventRing final : public EventSink {
 public:
  // Market data, history, and each loop of the gateways.
  static constexpr std::size_t kMaxReaders = 36;

  class Reader {
   public:
    // Passes up to `limit` published events to `handler(std::span<const std::byte>)`, then frees
    // their space. The span is valid only during the call. Returns the number of events.
    template <class Handler>
    std::size_t Poll(Handler&& handler, std::size_t limit);

    [[nodiscard]] bool Empty() const {
      return position_.load(std::memory_order_relaxed) ==
             ring_->published_.load(std::memory_order_acquire);
    }
    // The thread that polls sleeps on this waker.
    [[nodiscard]] Waker& waker() { return waker_; }
    // While this is true, Publish does not wake the reader's thread; the thread must poll again by
    // itself after a short time. Use this when nobody waits for the reader's output: a wake-up is
    // expensive, and the writer pays for it. After Doze(false), check the ring before sleeping, as
    // after Arm.
    void Doze(bool dozes) { dozes_.store(dozes, std::memory_order_relaxed); }
    // Bytes published and not yet read. Any thread.
    [[nodiscard]] std::size_t LagBytes() const {
      return ring_->published_.load(std::memory_order_acquire) -
             position_.load(std::memory_order_acquire);
    }

   private:
    friend class EventRing;
    EventRing* ring_ = nullptr;
    alignas(64) std::atomic<std::size_t> position_{0};
    alignas(64) Waker waker_;
    std::atomic<bool> dozes_{false};
  };

  EventRing(std::size_t capacity_bytes, std::int64_t stall_limit_ns,
            std::function<void()> on_stall);

  // A new reader; its first event is the next one that is published. At most kMaxReaders. Owned by
  // the ring.
  Reader& Attach();

  // Makes all committed events visible and wakes the readers that do not doze.
  void Publish();

  // While silent, Commit and Publish do nothing: no reader sees these events or is woken. Returns
  // the previous value. Only the writer's thread may call this.
  bool SetSilent(bool is_silent);

  // Reserves the next pages of the ring before they are needed (large_buffer.h). May run on one
  // other thread while the ring is in use.
  bool TakeMemoryAhead() {
    return lockstep::TakeMemoryAhead({buffer_.get(), mask_ + 1}, taken_ahead_);
  }

 private:
  static constexpr std::uint32_t kPadding = 0xffff'ffffU;

  // All positions count the bytes since the ring was created.
  [[nodiscard]] std::size_t Tail() const {
    return end_position_ - static_cast<std::size_t>(end_ - next_);
  }
  // Makes the memory from `tail` to `end` free for records. It must not pass the end of the block.
  void SetFree(std::size_t tail, std::size_t end);
  std::byte* ClaimSlowly(std::size_t length) override;
  void CommitSlowly(std::size_t length) override;
  [[nodiscard]] std::size_t SlowestReader() const;
  void WaitForSpace(std::size_t end);

  std::size_t mask_;
  LargeBuffer buffer_;
  std::size_t taken_ahead_ = 0;
  std::int64_t stall_limit_ns_;
  std::function<void()> on_stall_;
  // The writer's thread only:
  std::size_t end_position_ = 0;    // of the free memory
  std::size_t slowest_cached_ = 0;  // no reader's position is before this
  bool is_silent_ = false;          // then there is no free memory
  alignas(8) std::array<std::byte, limits::kMaxEventBytes> silent_event_{};
  std::array<std::unique_ptr<Reader>, kMaxReaders> readers_;
  std::size_t reader_count_ = 0;
  alignas(64) std::atomic<std::size_t> published_{0};
};

template <class Handler>
std::size_t EventRing::Reader::Poll(Handler&& handler, std::size_t limit) {
  const std::size_t end = ring_->published_.load(std::memory_order_acquire);
  std::size_t at = position_.load(std::memory_order_relaxed);
  std::size_t count = 0;
  while (at != end && count < limit) {
    const std::byte* record = &ring_->buffer_[at & ring_->mask_];
    const std::uint32_t length = *reinterpret_cast<const std::uint32_t*>(record);
    if (length == kPadding) {
      at += ring_->mask_ + 1 - (at & ring_->mask_);
      continue;
    }
    handler(std::span<const std::byte>(record + kPrefixBytes, length));
    at += RecordBytes(length);
    ++count;
  }
  position_.store(at, std::memory_order_release);
  return count;
}

}  // namespace lockstep
