// Counts how often this node has recently redirected each request to a leader. This breaks redirect
// loops between nodes that each believe the other is the leader.
//
// The request cannot carry a hop count: a Location header has only an address and the signed query,
// and plain HTTP clients add nothing when they follow it. But a looping request returns byte for
// byte, with the same request id, so the node can count it. After kMaxTimes redirects the request
// is held as if there were no leader, until the leader changes or the hold ends with 503.
//
// Shape: a table keyed by account and request id. Entries expire after kTtlNs, and the oldest is
// evicted beyond kMaxRequests.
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
  // Two, so that a client that could not reach the leader can retry once.
  static constexpr int kMaxTimes = 2;
  // A redirect loop takes milliseconds, so a later request is a deliberate retry.
  static constexpr std::int64_t kTtlNs = 2'000'000'000;
  static constexpr std::size_t kMaxRequests = 16'384;

  // Counts a redirect of this request to this leader. Returns false if the limit is reached.
  [[nodiscard]] bool Count(AccountId account, const RequestId& id, std::int32_t leader,
                           std::int64_t now_ns) {
    Evict(now_ns);
    const Key key{account.value(), id};
    const auto [entry, is_new] = entries_.try_emplace(key);
    if (is_new) {
      oldest_first_.push_back({.key = key, .until_ns = now_ns + kTtlNs});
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
  // Request ids come from a MAC, so they need no further hashing.
  struct KeyHash {
    std::size_t operator()(const Key& key) const { return key.id.high ^ key.account; }
  };
  struct Sent {
    std::int32_t leader = -1;
    int times = 0;
  };
  struct Expiry {
    Key key;
    std::int64_t until_ns;
  };

  void Evict(std::int64_t now_ns) {
    while (!oldest_first_.empty() &&
           (oldest_first_.front().until_ns <= now_ns || oldest_first_.size() >= kMaxRequests)) {
      entries_.erase(oldest_first_.front().key);
      oldest_first_.pop_front();
    }
  }

  std::unordered_map<Key, Sent, KeyHash> entries_;
  std::deque<Expiry> oldest_first_;
};

}  // namespace lockstep
