// What a cluster knows of the funds and orders that are on their way between clusters, at the moment
// of a read. An edge compares the crossings of all clusters, so that it counts each unit and each
// order once (services/edge/merged_read.h).
//
// Threads: pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {

struct Crossings {
  // What the account's orders lock in a frozen symbol.
  struct Lock {
    std::string symbol;
    std::string asset;
    std::int64_t scale = 0;
    std::int64_t units = 0;
  };

  // Changes with each step of a migration on this cluster, and never repeats. 0: there was none.
  std::uint64_t migrations = 0;
  std::vector<std::string> frozen = {};    // symbols that their target may have opened already
  std::vector<std::string> imported = {};  // symbols that their source may still show

  // The members below are set only for a read of balances.
  std::uint64_t sequence = 0;  // of the account's latest event
  std::vector<Lock> locks = {};
  TransferList transfers = {};  // the account's transfers, and each cluster pair's counters
};

[[nodiscard]] std::string ToJson(const Crossings& crossings);
// kCorruption: a member is missing.
[[nodiscard]] Result<Crossings> ParseCrossings(std::string_view json);

}  // namespace lockstep
