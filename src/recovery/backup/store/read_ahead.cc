#include "recovery/backup/store/read_ahead.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace lockstep {

ReadAhead::ReadAhead(ObjectStore& store, std::vector<std::string> keys, std::size_t connections)
    : store_(store), keys_(std::move(keys)), connections_(std::min(connections, keys_.size())) {
  for (std::size_t i = 0; i < connections_; ++i) {
    threads_.emplace_back(
        [this, own = store_.Clone()](const std::stop_token& stop) { Fetch(*own, stop); });
  }
}

void ReadAhead::Fetch(ObjectStore& store, const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (changed_.wait(lock, stop, [this] { return begun_ < taken_ + connections_; }) &&
         begun_ < keys_.size() && !stop.stop_requested()) {
    const std::size_t index = begun_++;
    lock.unlock();
    Result<std::string> object = store.Get(keys_[index]);
    lock.lock();
    fetched_.emplace(index, std::move(object));
    changed_.notify_all();
  }
}

Result<std::string> ReadAhead::Get(const std::string& key) {
  std::unique_lock lock(mutex_);
  if (taken_ == keys_.size() || keys_[taken_] != key) {
    lock.unlock();
    return store_.Get(key);
  }
  changed_.wait(lock, [this] { return fetched_.contains(taken_); });
  changed_.notify_all();
  return std::move(fetched_.extract(taken_++).mapped());
}

}  // namespace lockstep
