// Which rules number a cluster needs before it may import a part of a symbol.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace lockstep {

// The lowest rules number that knows every feature that the part uses. Does not validate the part.
// Returns 0 for an order without leaves, which only removes an order, and for a symbol's
// definition, which IsValidSymbol checks. Requires kSymbolPartBytes bytes.
[[nodiscard]] std::uint32_t RequiredRules(std::span<const std::byte> part);

}  // namespace lockstep
