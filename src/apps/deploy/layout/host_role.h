// When a host may take another role, and what then becomes of its data.
//
// A role changes only when its cluster moves to the standby. The standby keeps its data as member 0.
// Any other node is left behind with the old log, and starts empty if it gets a role again.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep::setup {

struct HostRole {
  std::string identity;  // such as "member 1 of B of cluster ID"
  std::int64_t moves = 0;
};

// kInvalidArgument: refused. With `before_promotion`, the standby need not have been promoted yet.
[[nodiscard]] Status CheckRole(const HostRole& installed, const HostRole& wanted,
                               const std::string& data_directory, bool before_promotion);

[[nodiscard]] bool IsLeftBehind(const HostRole& installed, const HostRole& wanted);

// Moves a stopped node's files to DATA/former-MOVES, because they may hold orders that a promotion
// has lost. A repeat completes an interrupted call. kIoError.
[[nodiscard]] Status SetFormerDataAside(const std::string& data_directory, std::int64_t moves);

}  // namespace lockstep::setup
