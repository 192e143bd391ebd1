#include "base/threads/event_ring.h"

#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <fstream>
#include <string>
#include <thread>

#include "base/assert.h"
#include "base/clock.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

// How often a waiting writer looks at the threads that it waits for.
constexpr std::int64_t kStallSampleNs = 10 * kNsPerMs;
// After yielding for this long, the writer sleeps, because the reader may need its core.
constexpr std::int64_t kWriterYieldNs = kNsPerMs;
constexpr std::chrono::microseconds kWriterSleep{100};

// Whether a thread of this process runs, or waits for a core or a disk.
bool IsThreadBusy(int thread_id) {
  std::ifstream file("/proc/self/task/" + std::to_string(thread_id) + "/stat");
  if (!file) {
    return errno != ENOENT;  // a lack of descriptors is a sign of load
  }
  std::string line;
  std::getline(file, line);
  return line.contains(") R ") || line.contains(") D ");
}

}  // namespace

void EventRing::Reader::RecordThread() {
  // The release archive's glibc 2.28 has no gettid().
  thread_id_.store(static_cast<int>(syscall(SYS_gettid)), std::memory_order_relaxed);
}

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

std::optional<std::size_t> EventRing::FindLaggingPosition(std::size_t max_lag_bytes) const {
  const std::size_t quarter = (mask_ + 1) / 4;
  const std::size_t end = published();
  std::optional<std::size_t> lowest;
  for (const auto& reader : std::span(readers_).first(reader_count_)) {
    const bool is_awaited =
        !reader->is_background_ && !reader->dozes_.load(std::memory_order_relaxed);
    const std::size_t position = reader->position();
    if (position + (is_awaited ? std::min(max_lag_bytes, quarter) : quarter) < end) {
      lowest = std::min(lowest.value_or(position), position);
    }
  }
  return lowest;
}

bool EventRing::AreSlowestReadersBusy() const {
  return std::ranges::all_of(std::span(readers_).first(reader_count_), [this](const auto& reader) {
    return reader->position() != slowest_cached_ ||
           IsThreadBusy(reader->thread_id_.load(std::memory_order_relaxed));
  });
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
  const std::int64_t started_ns = SystemClock().MonotonicNs();
  std::int64_t sampled_ns = started_ns;
  // Counts samples, so that a pause of the whole process adds only one.
  std::int64_t stalled_ns = 0;
  bool reported = false;
  while (end - slowest_cached_ > mask_ + 1) {
    if (writing_reader_ != nullptr) {
      (*writing_reader_)();
    }
    const std::int64_t now_ns = SystemClock().MonotonicNs();
    if (now_ns - started_ns < kWriterYieldNs) {
      sched_yield();
    } else {
      std::this_thread::sleep_for(kWriterSleep);
    }
    const std::size_t before = std::exchange(slowest_cached_, SlowestReader());
    if (slowest_cached_ != before || is_starting_.load()) {
      stalled_ns = 0;
      continue;
    }
    if (now_ns - sampled_ns >= kStallSampleNs) {
      sampled_ns = now_ns;
      stalled_ns += AreSlowestReadersBusy() ? kStallSampleNs / kBusyStallFactor : kStallSampleNs;
    }
    if (stalled_ns >= stall_limit_ns_ && !std::exchange(reported, true)) {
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
