// Encodes a migrating symbol's parts for the target cluster: packed as records with an alignment of
// 4 (protocol/packing.h), then in base64url. The text is under a third as long as hexadecimal.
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
// Returns nullopt unless `text` holds exactly `count` parts, and `count` is 1 to kMaxPackedParts.
[[nodiscard]] std::optional<std::vector<SymbolPartBytes>> UnpackParts(std::string_view text,
                                                                      std::size_t count);

}  // namespace lockstep
