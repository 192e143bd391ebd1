// Plans the operator's next step in a rolling upgrade of a cluster.
//
// Threads: any; the function has no state.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sequencer/members/node_status.h"

namespace lockstep {

enum class UpgradeStep : std::uint8_t {
  kAwaitMember,  // `member` does not respond, or has not caught up
  kAwaitLeader,  // no node accepts commands
  kReplace,      // `member` is a follower that runs a different program
  kStepDown,     // `member` is the leader, and the last to run a different program
  kActivate,     // all members run the new program, but older rules are still active
  kDone,
};

struct UpgradePlan {
  UpgradeStep step = UpgradeStep::kDone;
  std::int32_t member = -1;
  std::uint32_t replaced = 0;  // members that run the new program
};

// The program that all members should run.
struct NewProgram {
  std::string_view version;
  std::uint32_t newest_rules = 0;
};

struct UpgradingMember {
  std::int32_t id = -1;
  const NodeStatus* status = nullptr;  // null: the member does not respond
};

[[nodiscard]] bool HasProgram(const NodeStatus& status, const NewProgram& program);
[[nodiscard]] UpgradePlan PlanUpgrade(std::span<const UpgradingMember> members,
                                      const NewProgram& program);

}  // namespace lockstep
