// Carries commands from the gateway threads to the sequencer thread: many writers, one reader,
// bounded, read in place.
//
// Shape: one block of `capacity` bytes (a power of two). Each record is an int32 length (0: not yet
// written; negative: padding up to the end of the block), 4 reserved bytes and the message, padded
// to 8 bytes. The reader zeroes what it has read, so that it never sees a length before its
// message. Forked children do not inherit the block.
// A writer with several messages writes them quietly and notifies the reader once, so that the
// reader can batch them.
//
// Threads: any thread may call TryWrite, TryWriteQuietly and NotifyReader. Only the thread that
// sleeps on the waker may call Read and ConsumeNotification.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

#include "base/assert.h"
#include "base/os/large_buffer.h"
#include "base/threads/waker.h"

namespace lockstep {

class IngressRing {
 public:
  explicit IngressRing(std::size_t capacity_bytes);

  // Copies one message in and wakes the reader. Returns false and writes nothing if the ring is
  // full; the caller then responds with BACK_PRESSURED.
  [[nodiscard]] bool TryWrite(std::span<const std::byte> message);
  // Like TryWrite, but does not wake the reader. Call NotifyReader after the last message.
  [[nodiscard]] bool TryWriteQuietly(std::span<const std::byte> message);
  void NotifyReader() {
    notified_.store(true, std::memory_order_release);
    waker_.Notify();
  }

  // Whether a notification is pending. The ring may hold messages even if none is.
  [[nodiscard]] bool IsNotified() const { return notified_.load(std::memory_order_acquire); }
  // Like IsNotified, but also clears the flag. Call it before draining the ring.
  [[nodiscard]] bool ConsumeNotification() {
    return IsNotified() && notified_.exchange(false, std::memory_order_acq_rel);
  }

  // Passes up to `limit` messages, oldest first, to `handler(std::span<const std::byte>) -> bool`.
  // The handler returns false to stop; that message then stays in the ring. Returns the number of
  // messages consumed.
  template <class Handler>
  std::size_t Read(Handler&& handler, std::size_t limit);

  [[nodiscard]] bool Empty() const {
    return head_.load(std::memory_order_acquire) == tail_.load(std::memory_order_acquire);
  }
  [[nodiscard]] std::size_t capacity() const { return mask_ + 1; }
  [[nodiscard]] std::size_t UsedBytes() const {
    return tail_.load(std::memory_order_acquire) - head_.load(std::memory_order_acquire);
  }
  [[nodiscard]] Waker& waker() { return waker_; }

 private:
  static constexpr std::size_t kHeaderBytes = 8;

  [[nodiscard]] std::int32_t LoadLength(std::size_t offset) const {
    return __atomic_load_n(reinterpret_cast<const std::int32_t*>(&buffer_[offset]),
                           __ATOMIC_ACQUIRE);
  }
  void StoreLength(std::size_t offset, std::int32_t length) {
    __atomic_store_n(reinterpret_cast<std::int32_t*>(&buffer_[offset]), length, __ATOMIC_RELEASE);
  }

  std::size_t mask_;
  LargeBuffer buffer_;
  alignas(64) std::atomic<std::size_t> tail_{0};
  alignas(64) std::atomic<std::size_t> head_{0};
  alignas(64) std::atomic<bool> notified_{false};
  alignas(64) Waker waker_;
};

template <class Handler>
std::size_t IngressRing::Read(Handler&& handler, std::size_t limit) {
  std::size_t head = head_.load(std::memory_order_relaxed);
  std::size_t consumed = 0;
  while (consumed < limit) {
    const std::size_t offset = head & mask_;
    const std::int32_t length = LoadLength(offset);
    if (length == 0) {
      break;
    }
    std::size_t bytes = 0;
    if (length < 0) {
      bytes = static_cast<std::size_t>(-length);
    } else {
      const auto size = static_cast<std::size_t>(length);
      if (!handler(std::span<const std::byte>(&buffer_[offset + kHeaderBytes], size))) {
        break;
      }
      bytes = (kHeaderBytes + size + 7) & ~std::size_t{7};
      ++consumed;
    }
    std::memset(&buffer_[offset], 0, bytes);
    head += bytes;
    head_.store(head, std::memory_order_release);
  }
  return consumed;
}

}  // namespace lockstep
