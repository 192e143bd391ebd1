// Lets another thread use a thread's state while that thread sleeps. The owner cannot resume until
// the other thread has finished.
//
//   owner:   lock.BeginSleep(); sleep; lock.EndSleep();
//   others:  if (const auto held = lock.TryLock()) { use the owner's state }
//
// Threads: one owner; any thread may call TryLock.
#pragma once

#include <mutex>

namespace lockstep {

class SleepLock {
 public:
  void BeginSleep() {
    const std::lock_guard lock(mutex_);
    is_asleep_ = true;
  }
  // Blocks while another thread holds the lock.
  void EndSleep() {
    const std::lock_guard lock(mutex_);
    is_asleep_ = false;
  }

  // Never blocks. Fails if the owner is awake or not running, or if another thread holds the lock.
  [[nodiscard]] std::unique_lock<std::mutex> TryLock() {
    std::unique_lock lock(mutex_, std::try_to_lock);
    if (lock && !is_asleep_) {
      lock.unlock();
    }
    return lock;
  }

 private:
  std::mutex mutex_;
  bool is_asleep_ = false;
};

}  // namespace lockstep
