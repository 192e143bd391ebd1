// Detects periods in which a core failed to run a ready thread. One thread is pinned to each of the
// process's cores; it repeatedly sleeps for a millisecond and records any very late wake-up.
//
// Threads: runs its own threads. Any thread may call Between.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <thread>
#include <vector>

namespace lockstep {

class StallProbe {
 public:
  struct Stall {
    std::size_t core = 0;
    std::int64_t from_ns = 0;  // monotonic
    std::int64_t to_ns = 0;
  };

  explicit StallProbe(std::int64_t threshold_ns);
  ~StallProbe();
  StallProbe(const StallProbe&) = delete;
  StallProbe& operator=(const StallProbe&) = delete;

  // The stalls above the threshold that overlap this interval.
  [[nodiscard]] std::vector<Stall> Between(std::int64_t from_ns, std::int64_t to_ns) const;

 private:
  void Watch(std::size_t core);

  const std::int64_t threshold_ns_;
  mutable std::mutex mutex_;
  std::vector<Stall> stalls_;
  std::atomic<bool> stopping_{false};
  std::vector<std::thread> threads_;
};

}  // namespace lockstep
