// Remembers the Logons that a port without TLS has accepted, so that an eavesdropper cannot send
// one again while its SendingTime is valid. FIX has no challenge that would prevent this.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <string_view>
#include <unordered_set>

namespace lockstep::fix {

class RecentLogons {
 public:
  explicit RecentLogons(std::int64_t keep_ns) : keep_ns_(keep_ns) {}

  // `identity` must determine the signature. Returns false for a repeat.
  [[nodiscard]] bool Admit(std::string_view identity, std::int64_t monotonic_ns) {
    const std::size_t hash = std::hash<std::string_view>()(identity);
    const std::lock_guard lock(mutex_);
    for (; !by_age_.empty() && by_age_.front().until_ns < monotonic_ns; by_age_.pop_front()) {
      hashes_.erase(by_age_.front().hash);
    }
    if (!hashes_.insert(hash).second) {
      return false;
    }
    by_age_.push_back({.hash = hash, .until_ns = monotonic_ns + keep_ns_});
    return true;
  }

 private:
  struct Seen {
    std::size_t hash;
    std::int64_t until_ns;
  };

  const std::int64_t keep_ns_;
  std::mutex mutex_;
  std::unordered_set<std::size_t> hashes_;
  std::deque<Seen> by_age_;
};

}  // namespace lockstep::fix
