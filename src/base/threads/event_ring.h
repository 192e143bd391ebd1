// Carries events from the engine thread to the gateways, market data and history: one writer and
// several readers. Every reader sees every event, in order and without copying.
//
// Shape: one block of `capacity` bytes (a power of two) that holds records as in event_sink.h. Each
// event is an SBE message with its message header. A length of kPadding means "skip to the end of
// the block".
// The writer fills records through EventSink and calls Publish once per log entry to expose them.
// When a reader falls a whole ring behind, Claim publishes the committed events and waits. If that
// reader is stuck, Claim calls the stall handler once: a failover is better than wrong market data.
// A reader is stuck if it makes no progress for `stall_limit_ns` while its thread sleeps, or for
// kBusyStallFactor times as long while the thread runs or waits for a core or a disk.
//
// Threads: Claim, Commit and Publish run on the engine thread, or on a thread that stands in for it.
// Each Reader belongs to one thread. Call Attach before the writer starts.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <utility>

#include "base/event_sink.h"
#include "base/limits.h"
#include "base/os/fork_memory.h"
#include "base/os/large_buffer.h"
#include "base/threads/waker.h"

namespace lockstep {

class EventRing final : public EventSink {
 public:
  // Enough for market data, history and every gateway loop.
  static constexpr std::size_t kMaxReaders = 36;
  // Large enough that load never reaches it: only an endless loop or a dead disk does.
  static constexpr std::int64_t kBusyStallFactor = 60;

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
    // The polling thread sleeps on this waker.
    [[nodiscard]] Waker& waker() { return waker_; }
    // While a reader dozes, only a full ring wakes its thread, which must poll on a short timer
    // instead. Use this when nothing is waiting for the reader's output, because the writer pays
    // for every wake-up. After Doze(false), check the ring before sleeping, as after Arm.
    void Doze(bool dozes) { dozes_.store(dozes, std::memory_order_relaxed); }
    // Declares that no response to a command waits for this reader. Call before the writer starts.
    void SetBackground() { is_background_ = true; }
    // Bytes read since the ring was created. Any thread.
    [[nodiscard]] std::size_t position() const { return position_.load(std::memory_order_acquire); }
    // Bytes published and not yet read. Any thread.
    [[nodiscard]] std::size_t LagBytes() const {
      return ring_->published_.load(std::memory_order_acquire) -
             position_.load(std::memory_order_acquire);
    }

   private:
    friend class EventRing;
    void RecordThread();

    EventRing* ring_ = nullptr;
    std::atomic<int> thread_id_{0};  // 0: the reader has never polled
    bool is_background_ = false;
    alignas(64) std::atomic<std::size_t> position_{0};
    alignas(64) Waker waker_;
    std::atomic<bool> dozes_{false};
  };

  EventRing(std::size_t capacity_bytes, std::int64_t stall_limit_ns,
            std::function<void()> on_stall);

  // Adds a reader, up to kMaxReaders, that starts at the next published event. The ring owns it.
  Reader& Attach();

  // While the process starts, no reader counts as stuck. Any thread.
  void SetStarting(bool is_starting) { is_starting_.store(is_starting); }

  // Bytes published since the ring was created. Any thread.
  [[nodiscard]] std::size_t published() const { return published_.load(std::memory_order_acquire); }
  // Returns the lowest position among the readers that lag by more than `max_lag_bytes` or a quarter
  // of the ring. Only the quarter applies to background and dozing readers. Any thread.
  [[nodiscard]] std::optional<std::size_t> FindLaggingPosition(std::size_t max_lag_bytes) const;

  // Makes all committed events visible and wakes the readers that are not dozing.
  void Publish();

  // Set this while a reader's own thread writes, and reset it to null afterwards. When the ring is
  // full, the writer then calls `poll` to advance that reader. Publish wakes no reader meanwhile,
  // so that the thread can send its responses first; it must then call WakeReaders.
  void SetWritingReader(const std::function<void()>* poll) { writing_reader_ = poll; }
  // Wakes the readers that are not dozing. Any thread.
  void WakeReaders();

  // While silent, Commit and Publish do nothing: no reader sees these events or is woken. Returns
  // the previous value. Only the writer's thread may call this.
  bool SetSilent(bool is_silent);

  // Faults in the next pages of the ring in advance (large_buffer.h). May run on one other thread
  // while the ring is in use.
  bool PrefaultMemory() {
    return lockstep::PrefaultMemory({buffer_.get(), mask_ + 1}, prefaulted_);
  }
  // Spares the writer a fault on every page after each fork. A child must not touch the ring.
  void KeepOutOfForks() { lockstep::KeepOutOfForks({buffer_.get(), mask_ + 1}); }

 private:
  static constexpr std::uint32_t kPadding = 0xffff'ffffU;

  // All positions count the bytes since the ring was created.
  [[nodiscard]] std::size_t Tail() const {
    return end_position_ - static_cast<std::size_t>(end_ - next_);
  }
  // Sets the free range to [tail, end), which must not cross the end of the block.
  void SetFree(std::size_t tail, std::size_t end);
  std::byte* ClaimSlowly(std::size_t length) override;
  void CommitSlowly(std::size_t length) override;
  [[nodiscard]] std::size_t SlowestReader() const;
  [[nodiscard]] bool AreSlowestReadersBusy() const;
  void WaitForSpace(std::size_t end);

  std::size_t mask_;
  LargeBuffer buffer_;
  std::size_t prefaulted_ = 0;
  std::int64_t stall_limit_ns_;
  std::function<void()> on_stall_;
  std::atomic<bool> is_starting_{false};
  // Writer thread only:
  std::size_t end_position_ = 0;    // end of the free range
  std::size_t slowest_cached_ = 0;  // lower bound on all reader positions
  bool is_silent_ = false;          // if true, the free range is null
  const std::function<void()>* writing_reader_ = nullptr;
  alignas(8) std::array<std::byte, limits::kMaxEventBytes> silent_event_{};
  std::array<std::unique_ptr<Reader>, kMaxReaders> readers_;
  std::size_t reader_count_ = 0;
  alignas(64) std::atomic<std::size_t> published_{0};
};

template <class Handler>
std::size_t EventRing::Reader::Poll(Handler&& handler, std::size_t limit) {
  if (thread_id_.load(std::memory_order_relaxed) == 0) [[unlikely]] {
    RecordThread();
  }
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
