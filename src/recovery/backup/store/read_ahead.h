// Fetches a list of objects over several connections, ahead of a reader that takes them in order.
//
// Cost: `connections` threads, and as many objects in memory.
// Lifetime: the destructor waits for the requests in progress.
// Threads: one reader.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <map>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "base/status.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {

class ReadAhead {
 public:
  ReadAhead(ObjectStore& store, std::vector<std::string> keys, std::size_t connections);

  // Like ObjectStore::Get. Fetches a key itself unless it is the next one in the list.
  [[nodiscard]] Result<std::string> Get(const std::string& key);

 private:
  void Fetch(ObjectStore& store, const std::stop_token& stop);

  ObjectStore& store_;
  const std::vector<std::string> keys_;
  const std::size_t connections_;
  std::mutex mutex_;  // guards the three members after changed_
  std::condition_variable_any changed_;
  std::size_t taken_ = 0;
  std::size_t begun_ = 0;
  std::map<std::size_t, Result<std::string>> fetched_;  // by index
  std::vector<std::jthread> threads_;
};

}  // namespace lockstep
