// Remembers which requests this node has lately sent to which leader. This ends a loop of nodes
// that name each other as the leader.
//
// The request itself cannot carry a counter: a Location has only an address and the signed query,
// and plain HTTP clients add nothing when they follow it. But a request in a loop comes back byte
// for byte, with the same request id, so the node can count it. After kMaxTimes the request is
// held like one without a leader, until the leader changes or the hold ends with 503.
//
// Shape: a table by account and request id. Entries are forgotten after kMemoryNs, and above
// kMaxRequests the oldest first.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <unordered_map>

#include "base/strong_id.h"

namespace lockstep {

class RedirectCache {
 public:
  // Twice, so that a client that could not reach the leader may ask once more.
  static constexpr int kMaxTimes = 2;
  // A loop of redirects takes milliseconds. A client that asks again later has a reason.
  static constexpr std::int64_t kMemoryNs = 2'000'000'000;
  static constexpr std::size_t kMaxRequests = 16'384;

  // Counts one more redirect of this request to this leader. False: it must not be redirected
  // again.
  [[nodiscard]] bool Count(AccountId account, const RequestId& id, std::int32_t leader,
                           std::int64_t now_ns) {
    Forget(now_ns);
    const Key key{account.value(), id};
    const auto [entry, is_new] = entries_.try_emplace(key);
    if (is_new) {
      oldest_first_.push_back({.key = key, .until_ns = now_ns + kMemoryNs});
    }
    Sent& sent = entry->second;
    if (sent.leader != leader) {
      sent = {.leader = leader, .times = 0};
    }
    if (sent.times == kMaxTimes) {
      return false;
    }
    ++sent.times;
    return true;
  }

  [[nodiscard]] std::size_t size() const { return entries_.size(); }

 private:
  struct Key {
    std::uint64_t account;
    RequestId id;
    friend bool operator==(const Key&, const Key&) = default;
  };
  // Request ids are parts of a MAC, so their bits are as good as a hash.
  struct KeyHash {
    std::size_t operator()(const Key& key) const { return key.id.high ^ key.account; }
  };
  struct Sent {
    std::int32_t leader = -1;
    int times = 0;
  };
  struct Remembered {
    Key key;
    std::int64_t until_ns;
  };

  void Forget(std::int64_t now_ns) {
    while (!oldest_first_.empty() &&
           (oldest_first_.front().until_ns <= now_ns || oldest_first_.size() >= kMaxRequests)) {
      entries_.erase(oldest_first_.front().key);
      oldest_first_.pop_front();
    }
  }

  std::unordered_map<Key, Sent, KeyHash> entries_;
  std::deque<Remembered> oldest_first_;
};

}  // namespace lockstep
