// The settings of [customers]. A customer is a main account with its sub-accounts, and each limit
// counts all ports of a node together. 0: no limit.
//
// The limits that are on by default only delay messages. Limits that refuse are off by default.
#pragma once

#include <cstdint>
#include <vector>

namespace lockstep {

struct CustomerLimits {
  std::uint64_t orders_per_10_seconds = 0;
  std::uint64_t orders_per_day = 0;
  // Commands that add a row to history. Fills that pay a fee refill this daily allowance.
  std::uint64_t free_commands_per_day = 0;
  // These two apply to each Lane. Overhead is a message that changes no order and no balance.
  std::uint64_t messages_per_second = 0;
  std::uint64_t overhead_per_second = 2'000;
  // Customers take turns while an ingress ring is fuller than this. The default leaves the
  // sequencer about 5,000 orders to batch.
  std::uint64_t ring_percent = 12;
  std::uint64_t sessions = 0;    // of each SessionKind
  std::uint64_t unread_mib = 0;  // output that waits for binary and FIX clients

  std::vector<std::uint64_t> market_makers = {};  // main accounts
  std::uint64_t market_maker_factor = 10;  // multiplies the limits above, but not ring_percent

  std::uint64_t disk_reserve_mib = 0;       // see DiskBudget
  std::uint64_t auth_changes_per_hour = 0;  // in an embedded Auth service
  bool shares_market_streams = false;       // an address may hold at most half of all streams
  // Whether an exchange of several clusters accepts maxPosition, which counts only one cluster.
  bool allows_max_position_per_cluster = true;
};

}  // namespace lockstep
