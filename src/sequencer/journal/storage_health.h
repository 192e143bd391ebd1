// Whether the log can still be written, and if not, the reason.
//
// "Failed" is permanent: after a failed write or sync, the contents of the disk are unknown.
// "Blocked" may clear: only the next segment could not be created, and no data is half written.
// Threads: any.
#pragma once

#include <atomic>
#include <mutex>
#include <string>

#include "base/status.h"

namespace lockstep {

class StorageHealth {
 public:
  void Fail(const Status& why) {
    const std::lock_guard lock(mutex_);
    if (!failed_.load()) {
      message_ = why.message();
      failed_.store(true);
    }
  }
  void SetBlocked(const Status& why) {
    const std::lock_guard lock(mutex_);
    if (!failed_.load()) {
      message_ = "disk full or failing, no room to extend the log: " + why.message();
      blocked_.store(true);
    }
  }
  void ClearBlocked() {
    const std::lock_guard lock(mutex_);
    if (!failed_.load() && blocked_.load()) {
      message_.clear();
    }
    blocked_.store(false);
  }

  [[nodiscard]] bool failed() const { return failed_.load(std::memory_order_acquire); }
  [[nodiscard]] bool accepts() const {
    return !failed() && !blocked_.load(std::memory_order_acquire);
  }
  [[nodiscard]] std::string Message() const {
    const std::lock_guard lock(mutex_);
    return message_;
  }

 private:
  mutable std::mutex mutex_;
  std::string message_;
  std::atomic<bool> failed_{false};
  std::atomic<bool> blocked_{false};
};

}  // namespace lockstep
