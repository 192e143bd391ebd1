// Stops the consensus module in the canvass phase of an election until the node has asked the other
// nodes for their state.
//
// Why: in this phase a node sends the end of its log to all members. Aeron's leaders treat this as
// an acknowledgement of their own entries, even if the log belongs to another term. But a former
// leader may have entries at the end of its log that no other node has. And a node that receives no
// answers continues to send. So two kinds of nodes ask first: a node that has lost its own
// leadership, and a node that has received no answer for a while. This protects a cluster that is
// being upgraded: leaders with RaftRules.java count correctly.
//
// Threads: the sequencer's.
#pragma once

#include <cstdint>

#include "sequencer/aeron/jvm/aeron_natives.h"

namespace lockstep {

class CanvassHold {
 public:
  // If other members answer, the phase ends much sooner.
  static constexpr std::int64_t kPatienceNs = 1'000'000'000;

  // Call this after each turn of the consensus module.
  void OnTurn(const AeronBlock& block, std::int64_t now_ns);
  // The module gets no further turn until the other nodes have permitted this node to take part.
  [[nodiscard]] bool must_ask() const { return must_ask_; }
  // This node may take part. If the phase still lasts after a while, it must ask again.
  void Release(std::int64_t now_ns);

 private:
  static constexpr std::int64_t kNot = -1;

  bool led_ = false;  // until this election
  bool must_ask_ = false;
  std::int64_t canvasses_since_ns_ = kNot;
};

}  // namespace lockstep
