// The parts of a migrating symbol as a Coordinator sends them to the target: packed as records with
// an alignment of 4 (protocol/packing.h), in base64url. That takes under a third of their hex digits.
//
// Threads: any.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/symbol_parts.h"

namespace lockstep {

using SymbolPartBytes = std::array<std::byte, kSymbolPartBytes>;

// Keeps one action from filling the command ring.
inline constexpr std::size_t kMaxPackedParts = 1'000;

[[nodiscard]] std::string PackParts(std::span<const SymbolPartBytes> parts);
// Returns nullopt unless `text` holds exactly `count` parts, and those are 1 to kMaxPackedParts.
[[nodiscard]] std::optional<std::vector<SymbolPartBytes>> UnpackParts(std::string_view text,
                                                                      std::size_t count);

}  // namespace lockstep
