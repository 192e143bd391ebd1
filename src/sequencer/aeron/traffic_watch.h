// Detects when entries arrive so quickly that the threads that process them should spin instead of
// sleeping. A wake-up then takes longer than the gap between entries, and each entry would wake
// several threads.
//
// Threads: any.
#pragma once

#include <atomic>
#include <cstdint>

namespace lockstep {

class TrafficWatch {
 public:
  // Appends and applies are timed separately, because one entry that is applied soon after its
  // append is no sign of traffic. `now_ns` is monotonic.
  void OnAppended(std::int64_t now_ns) { OnEntry(last_appended_ns_, now_ns); }
  void OnApplied(std::int64_t now_ns) { OnEntry(last_applied_ns_, now_ns); }

  // True: the thread polls for work instead of sleeping.
  [[nodiscard]] bool StaysAwake(std::int64_t now_ns) const {
    return now_ns - last_close_ns_.load(std::memory_order_relaxed) < kAwakeNs;
  }
  // Like StaysAwake, but stays true for longer. During this time all these threads need the same
  // priority: a spinning thread shares its core only with threads of equal priority.
  [[nodiscard]] bool IsDense(std::int64_t now_ns) const {
    return now_ns - last_close_ns_.load(std::memory_order_relaxed) < kDenseNs;
  }

 private:
  static constexpr std::int64_t kCloseNs = 300'000;
  static constexpr std::int64_t kAwakeNs = 200'000;
  static constexpr std::int64_t kDenseNs = 100'000'000;

  void OnEntry(std::atomic<std::int64_t>& last_ns, std::int64_t now_ns) {
    if (now_ns - last_ns.exchange(now_ns, std::memory_order_relaxed) < kCloseNs) {
      last_close_ns_.store(now_ns, std::memory_order_relaxed);
    }
  }

  std::atomic<std::int64_t> last_appended_ns_{INT64_MIN / 2};
  std::atomic<std::int64_t> last_applied_ns_{INT64_MIN / 2};
  std::atomic<std::int64_t> last_close_ns_{INT64_MIN / 2};
};

}  // namespace lockstep
