// The limits that rules 9 put on what one customer can take from the others: "Shares" in
// docs/reference/matching.md.
//
// A log has all limits or none. The code tests each one by name, so that the greedy customer in
// testing/fairness can take a single limit out and show that it is needed.
#pragma once

#include <algorithm>
#include <cstdint>

namespace lockstep {

enum class FairLimit : std::uint8_t {
  // A customer's share of one pool.
  kRequests,
  kOrders,
  kLists,
  kPairs,
  kAccounts,
  kPositions,
  kSessions,
  kAllowlists,
  kDepositAddresses,
  kWithdrawals,
  kTransfers,
  // Rules for all pools.
  kSubAccounts,  // a customer's accounts count together
  kUnfunded,     // accounts without money get less
  kReserves,     // what must not fail has room beyond a share
  // The work of one entry.
  kFills,
  kStopFills,
  kAuctionFills,
  kCancels,
  kStatusReports,
  kStops,           // a customer's conditional orders on one symbol, which one trade may trigger
  kContractOrders,  // an account's orders on contracts, which a liquidation cancels
  kReducingOrders,  // an account's reducing orders on one contract, which its fills check
  kLiquidations,
  kEarlyRefusal,  // a walk of the book ends where the account's funds end
};

[[nodiscard]] constexpr std::uint32_t BitOf(FairLimit limit) {
  return 1U << static_cast<unsigned>(limit);
}

// Any customer may hold this many slots of a pool, and a pool of this size has no reserve.
inline constexpr std::uint64_t kMinShare = 64;

// The part of a pool that is left if one slot in `one_in` is kept back.
[[nodiscard]] constexpr std::uint64_t AllBut(std::uint64_t one_in, std::uint64_t size) {
  return std::max(std::min(size, kMinShare), size - size / one_in);
}
// How far accounts with and without money may fill a pool.
[[nodiscard]] constexpr std::uint64_t FundedPart(std::uint64_t size) { return AllBut(32, size); }
[[nodiscard]] constexpr std::uint64_t UnfundedPart(std::uint64_t size) { return AllBut(8, size); }

// Whether a customer may hold `held` slots while `used` slots of a part are taken. Both counts
// include the new slots. A lone customer gets half. The share falls with the square of the free
// slots, so n greedy customers leave about 1/(2n) of the part; a linear share would leave 1/2^n.
[[nodiscard]] constexpr bool IsWithinShare(std::uint64_t held, std::uint64_t used,
                                           std::uint64_t part) {
  return used <= part && (held <= kMinShare || held * part <= 2 * (part - used) * (part - used));
}

}  // namespace lockstep
