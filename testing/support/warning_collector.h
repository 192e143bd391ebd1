// Collects a component's warnings for a test to read.
// Threads: any.
#pragma once

#include <mutex>
#include <string>
#include <string_view>

namespace lockstep::testing_support {

class WarningCollector {
 public:
  void Add(std::string_view warning) {
    const std::scoped_lock lock(mutex_);
    text_.append(warning).append("\n");
  }
  [[nodiscard]] std::string Text() const {
    const std::scoped_lock lock(mutex_);
    return text_;
  }
  void Forget() {
    const std::scoped_lock lock(mutex_);
    text_.clear();
  }

 private:
  mutable std::mutex mutex_;
  std::string text_;  // guarded by mutex_
};

}  // namespace lockstep::testing_support
