// Holds the consensus module in the canvass phase of an election until the node has checked the
// status of the other nodes.
//
// Why: in this phase a node sends the end of its log to all members. An Aeron leader treats that as
// an acknowledgement of its own entries, even if the log belongs to another term. But a former
// leader's log may end with entries that no other node has, and a node that gets no response keeps
// sending. So a node that has lost its leadership, or has had no response for a while, checks
// first. Only older leaders need this, because RaftRules.java counts correctly. From
// kRulesOfUncheckedCanvass on, a node that cannot read a majority's status therefore continues.
//
// Threads: the sequencer thread.
#pragma once

#include <cstdint>

#include "sequencer/aeron/jvm/aeron_natives.h"

namespace lockstep {

class CanvassHold {
 public:
  // If other members respond, the phase ends much sooner.
  static constexpr std::int64_t kPatienceNs = 1'000'000'000;

  // Call this after each duty cycle of the consensus module.
  void OnDutyCycle(const AeronBlock& block, std::int64_t now_ns);
  // While true, the module must not run until the others' status allows this node to take part.
  [[nodiscard]] bool must_check() const { return must_check_; }
  // Lets this node take part. If the phase lasts another kPatienceNs, the node must check again.
  void Release(std::int64_t now_ns);

 private:
  static constexpr std::int64_t kNotCanvassing = -1;

  bool led_ = false;  // this node was the leader until this election
  bool must_check_ = false;
  std::int64_t canvasses_since_ns_ = kNotCanvassing;
};

}  // namespace lockstep
