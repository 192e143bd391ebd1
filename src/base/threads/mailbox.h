// Carries objects from other threads to an event loop, with one notification per batch.
#pragma once

#include <mutex>
#include <utility>
#include <vector>

namespace lockstep {

template <class T>
class Mailbox {
 public:
  // Returns true if the mailbox was empty; the caller must then notify the loop. Any thread.
  [[nodiscard]] bool Put(T object) {
    const std::lock_guard lock(mutex_);
    objects_.push_back(std::move(object));
    return objects_.size() == 1;
  }
  // Swaps the contents with `taken`, which must be empty.
  void Take(std::vector<T>& taken) {
    const std::lock_guard lock(mutex_);
    taken.swap(objects_);
  }

 private:
  std::mutex mutex_;
  std::vector<T> objects_;
};

}  // namespace lockstep
