// The cluster as the gateways of one node see it: whether this node takes commands, whether it may
// answer questions, and where a client is sent if not.
//
// Lifetime: outlives the gateways and the sequencer's thread.
// Threads: any.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "base/leadership.h"
#include "gateway/cluster_addresses.h"

namespace lockstep {

// The leader, for a client that has come to another node.
struct LeaderHint {
  std::int32_t leader = Leadership::kNoLeader;
  const MemberAddress* address = nullptr;  // null: there is no node to send the client to
  std::int64_t term = 0;                   // the newest term that this node knows; 0: none
};

class ClusterMembership {
 public:
  // `self`: this node's member id.
  ClusterMembership(Leadership& leadership, ClusterAddresses addresses, std::int32_t self)
      : leadership_(leadership), addresses_(std::move(addresses)), self_(self) {}
  ClusterMembership(const ClusterMembership&) = delete;
  ClusterMembership& operator=(const ClusterMembership&) = delete;

  [[nodiscard]] Leadership& leadership() { return leadership_; }
  [[nodiscard]] const Leadership& leadership() const { return leadership_; }
  [[nodiscard]] std::int32_t self() const { return self_; }
  [[nodiscard]] const ClusterAddresses& addresses() const { return addresses_; }

  [[nodiscard]] bool TakesCommands() const {
    return leadership_.ingress_epoch() != Leadership::kNoIngressEpoch;
  }
  // `now_ns`: monotonic clock.
  [[nodiscard]] bool MayResponseQueries(std::int64_t now_ns) const {
    return leadership_.HoldsLease(now_ns);
  }

  // The leader, if it is another node. Without an address while no leader is known or this node
  // itself is named.
  [[nodiscard]] LeaderHint Hint() const;
  // The same for any member, this node included.
  [[nodiscard]] LeaderHint HintOf(std::int32_t member) const;

  // Why /leaderz is not 200 here. Nothing: this node takes commands and holds its lease.
  [[nodiscard]] std::optional<std::string> WhyNotLeading(std::int64_t now_ns) const;

  // A term has begun in the log. Gateways call this when the event ring tells them.
  void NoteTerm(std::int64_t term);
  // The sequencer knows a new leader before its term has come through the event ring.
  [[nodiscard]] std::int64_t term() const {
    return std::max(term_.load(std::memory_order_relaxed), leadership_.term());
  }

 private:
  Leadership& leadership_;
  const ClusterAddresses addresses_;
  const std::int32_t self_;
  std::atomic<std::int64_t> term_{0};
};

// The members of a JSON object that name the leader, without braces:
// "leader":2,"term":7,"rest":"http://b:8080","sbe":"b:9090". Without an address, rest and sbe are
// null.
[[nodiscard]] std::string LeaderJsonMembers(const LeaderHint& hint);

}  // namespace lockstep
