// One node's part in managing the rules of a cluster's log (protocol/rules.h). The node activates
// new rules once all members support them, and locks out older builds afterwards.
//
// Under rules 0, a node writes nothing that release 7efe502 cannot read, so any node can roll back
// to that release. From the ActivateRules entry on:
// - the log uses the newest entry format, at which that release exits (entry_packing.h)
// - the data directory has a marker, which that release reports before it exits (release_mark.h)
//
// If the cluster was created with these rules, its leader activates them once all members are up.
// Otherwise an operator decides, because a node may still have to roll back.
//
// Threads: Step runs on the main thread, all other methods on any thread.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "recovery/replay/initial_rules.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/members/node_status.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class ClusterRules {
 public:
  struct Parts {
    std::string data_directory;
    std::vector<MemberAddresses> others;  // all members but this one
    const StateMachineDriver& driver;
    AeronSequencer& sequencer;
    // Submits an internal command to the ingress ring. Returns false if the ring is full.
    std::function<bool(std::span<const std::byte> command)> submit;
  };
  // Call before the node's log is created.
  explicit ClusterRules(Parts parts)
      : parts_(std::move(parts)), first_rules_(FirstRulesAtStart(parts_.data_directory)) {}

  // See NodeStatus::first_rules.
  [[nodiscard]] std::uint32_t first_rules() const { return first_rules_.load(); }

  // Call a few times a second. `peers` is the recent status of the other members.
  void Step(std::span<const NodeStatus> peers, bool leads);

  // Requires that this node is the leader. Returns kUnavailable, naming the member, if a member
  // does not support these rules or does not respond. Returns kInvalidArgument if newer rules are
  // active or this build does not support these.
  [[nodiscard]] Status Activate(std::int64_t rules, std::span<const NodeStatus> peers) const;

 private:
  void LockOutOldBuilds();
  void LearnFirstRules(std::span<const NodeStatus> peers);
  [[nodiscard]] bool Submit(std::int64_t rules, std::uint32_t known_by_all) const;

  const Parts parts_;
  std::atomic<std::uint32_t> first_rules_;
  bool is_marked_ = false;
};

}  // namespace lockstep
