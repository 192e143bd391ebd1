// How a gateway tells the engine that the Auth service has registered an account. The engine then
// needs no row for the account until it has something to store: docs/matching.md, "Registered
// accounts".
#pragma once

#include <cstdint>

namespace lockstep {

// CommandHeader flag: the header's account is registered.
inline constexpr std::uint16_t kCommandSenderIsRegistered = 8;
// CommandHeader flag: the account that an operator's command names in its body is registered.
inline constexpr std::uint16_t kCommandTargetIsRegistered = 16;

}  // namespace lockstep
