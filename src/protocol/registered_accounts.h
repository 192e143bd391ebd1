// How a gateway tells the engine that the Auth service has registered an account. The engine then
// needs no row for the account until it has something to store: docs/reference/matching.md,
// "Registered accounts".
#pragma once

#include <cstdint>

namespace lockstep {

// The first id that the Auth service issues.
inline constexpr std::uint64_t kFirstRegisteredAccount = 10'001;
// The last id, because CommandHeader.reserved must be able to name a sub-account's main account.
inline constexpr std::uint64_t kLastRegisteredAccount = UINT32_MAX;

// CommandHeader flag: the header's account is registered.
inline constexpr std::uint16_t kCommandSenderIsRegistered = 8;
// CommandHeader flag: the account that an operator's command names in its body is registered.
inline constexpr std::uint16_t kCommandTargetIsRegistered = 16;

}  // namespace lockstep
