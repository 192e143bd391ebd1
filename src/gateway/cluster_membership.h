// The cluster as one node's gateways see it: whether this node accepts commands, whether it may
// serve queries, and where to redirect clients otherwise.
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
#include "gateway/offsite_position.h"

namespace lockstep {

// Identifies the leader to a client that reached another node.
struct LeaderHint {
  std::int32_t leader = Leadership::kNoLeader;
  const MemberAddress* address = nullptr;  // null: no node to redirect the client to
  std::int64_t term = 0;                   // the latest term that this node knows; 0: none
};

class ClusterMembership {
 public:
  ClusterMembership(Leadership& leadership, ClusterAddresses addresses, std::int32_t self)
      : leadership_(leadership), addresses_(std::move(addresses)), self_(self) {}
  ClusterMembership(const ClusterMembership&) = delete;
  ClusterMembership& operator=(const ClusterMembership&) = delete;

  [[nodiscard]] Leadership& leadership() { return leadership_; }
  [[nodiscard]] const Leadership& leadership() const { return leadership_; }
  [[nodiscard]] OffsitePosition& offsite() { return offsite_; }
  [[nodiscard]] std::int32_t self() const { return self_; }
  [[nodiscard]] const ClusterAddresses& addresses() const { return addresses_; }

  [[nodiscard]] bool AcceptsCommands() const {
    return leadership_.ingress_epoch() != Leadership::kNoIngressEpoch;
  }
  // `now_ns`: monotonic clock.
  [[nodiscard]] bool MayServeQueries(std::int64_t now_ns) const {
    return leadership_.HoldsLease(now_ns);
  }

  // Returns the leader if it is another node. The hint has no address while the leader is unknown
  // or is this node.
  [[nodiscard]] LeaderHint Hint() const;
  // Returns the hint for any member, including this node.
  [[nodiscard]] LeaderHint HintFor(std::int32_t member) const;

  // The reason why /leaderz is not 200; nullopt if this node accepts commands and holds its lease.
  [[nodiscard]] std::optional<std::string> WhyNotLeading(std::int64_t now_ns) const;

  // Gateways call this when the event ring reports the start of a term.
  void RecordTerm(std::int64_t term);
  // The sequencer learns of a new leader before the term arrives through the event ring.
  [[nodiscard]] std::int64_t term() const {
    return std::max(term_.load(std::memory_order_relaxed), leadership_.term());
  }

 private:
  Leadership& leadership_;
  const ClusterAddresses addresses_;
  const std::int32_t self_;
  std::atomic<std::int64_t> term_{0};
  OffsitePosition offsite_;
};

// Returns the JSON members that identify the leader, without braces:
// "leader":2,"term":7,"rest":"http://b:8080","sbe":"b:9090". If the hint has no address, rest and
// sbe are null.
[[nodiscard]] std::string LeaderJsonMembers(const LeaderHint& hint);

}  // namespace lockstep
