// The rules that the log of a cluster follows (protocol/rules.h), as far as one node takes care of
// them: it activates them when all members know them, and keeps older programs away afterwards.
//
// While the log follows rules 0, a node writes nothing that a program of release 7efe502 cannot
// read, so any node can go back to that program. From the entry with ActivateRules on:
// - the log has the newest form of entries, at which such a program ends (entry_packing.h)
// - the data directory has a mark that such a program reports and then ends (release_mark.h)
//
// If the cluster began with these rules, its leader activates them as soon as all members are there.
// Otherwise an operator decides, because a node may have to go back to an older program.
//
// Threads: Step: the one that watches the process. The other functions: any.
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
#include "node/cluster/initial_rules.h"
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
    // Puts a command of the exchange itself into the ring of commands. False: the ring is full.
    std::function<bool(std::span<const std::byte> command)> submit;
  };
  // Call this before the node's log is created.
  explicit ClusterRules(Parts parts)
      : parts_(std::move(parts)), first_rules_(FirstRulesAtStart(parts_.data_directory)) {}

  // As in NodeStatus.
  [[nodiscard]] std::uint32_t first_rules() const { return first_rules_.load(); }

  // Call this a few times a second. `peers`: the recent status of the other members.
  void Step(std::span<const NodeStatus> peers, bool leads);

  // Requires that this node leads. kUnavailable: a member does not know these rules, or does not
  // answer; the text names it. kInvalidArgument: the log follows newer rules, or this program does
  // not know these.
  [[nodiscard]] Status Activate(std::int64_t rules, std::span<const NodeStatus> peers) const;

 private:
  void KeepOldProgramsAway();
  void LearnFirstRules(std::span<const NodeStatus> peers);
  [[nodiscard]] bool Submit(std::int64_t rules, std::uint32_t known_by_all) const;

  const Parts parts_;
  std::atomic<std::uint32_t> first_rules_;
  bool is_marked_ = false;
};

}  // namespace lockstep
