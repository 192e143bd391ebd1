// Definitions that the log, gateways and Coordinators share for transferring funds between
// clusters: docs/reference/matching.md, "Transfers between clusters".
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace lockstep {

// CommandHeader flag in a NewOrder: if the free balance is insufficient, the sender may transfer
// funds from the account's other clusters and resend the same request.
inline constexpr std::uint16_t kCommandMayTransfer = 2;
// CommandHeader flags since rules 9, for a request whose stored result is FUNDS_MISSING. Both
// replay the result without executing. kCommandGivesUp first changes it to INSUFFICIENT_BALANCE.
inline constexpr std::uint16_t kCommandReplaysShortfall = 32;
inline constexpr std::uint16_t kCommandGivesUp = 64;
// CommandHeader flag since rules 9: the command has waited for funds, and the engine cannot tell
// that from its request id. requestIdHigh holds the CommandPlace of the shortfall, and is 0 in
// events. The engine does not remember the request.
inline constexpr std::uint16_t kCommandHasWaited = 128;

// Orders the commands of a log, and the due work that precedes an entry's commands. Places wrap
// around, so compare their difference. A command's place is not 0.
constexpr std::uint64_t CommandPlace(std::int64_t log_position, std::uint16_t command_index) {
  return static_cast<std::uint64_t>(log_position) << 16U |
         static_cast<std::uint16_t>(command_index + 1);
}

// TransferOut's mayBeLess since rules 9: also send half of the free balance that would remain.
inline constexpr std::uint8_t kTransferSplitsRest = 2;

// TransferOut's reserved8: who has started the transfer. A gateway clears it for a customer.
enum class TransferStarter : std::uint8_t {
  kCustomer,
  kOperator,     // since rules 9
  kCoordinator,  // since rules 10: for a command that waits for the funds
};

inline constexpr std::size_t kMaxClusterNameBytes = 32;

// 1 to 32 characters of A-Z a-z 0-9 _ - .
constexpr bool IsClusterName(std::string_view name) {
  constexpr std::string_view kAllowed =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-.";
  return !name.empty() && name.size() <= kMaxClusterNameBytes &&
         name.find_first_not_of(kAllowed) == std::string_view::npos;
}

}  // namespace lockstep
