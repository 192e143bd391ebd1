// What a message asks of its customer's share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace lockstep {

// Each lane has its own budget, so that neither orders nor reads use up the room for cancels.
enum class Lane : std::uint8_t {
  kOrdinary,  // orders, and everything that is in no other lane
  kUrgent,    // cancels, closing orders, index prices and logons
  kRead,      // queries, subscriptions and resends
};
inline constexpr std::size_t kLaneCount = 3;

struct Demand {
  Lane lane = Lane::kOrdinary;
  std::uint32_t overhead = 1;
};

inline constexpr Demand kLogonDemand = {Lane::kUrgent, 4};
inline constexpr Demand kSubscriptionDemand = {Lane::kRead, 2};
// A short request with a long response: a resend, a whole book, or the list of all symbols.
inline constexpr Demand kBulkReadDemand = {Lane::kRead, 32};

// The functions below require a command that has passed the shape check.
// Returns the command inside a SessionStep, or an empty span. Other commands are returned as is.
[[nodiscard]] std::span<const std::byte> CommandIn(std::span<const std::byte> message);
[[nodiscard]] Lane LaneOfCommand(std::span<const std::byte> command);
// Whether the order can only reduce a position, if its symbol is a contract.
[[nodiscard]] bool ClaimsToClose(std::span<const std::byte> command);
// Whether the command moves money into an isolated position or the futures wallet.
[[nodiscard]] bool AddsMargin(std::span<const std::byte> command);
[[nodiscard]] std::uint32_t NewOrdersIn(std::span<const std::byte> command);
// How many orders, changes or payments the command may add to history. A cancel adds none.
[[nodiscard]] std::uint32_t RowsStoredBy(std::span<const std::byte> command);

}  // namespace lockstep
