// Turns a message in the log's form into the form that a client's generated decoder reads.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "protocol/wire/wire_version.h"

namespace lockstep {

// The most bytes that a translation adds to a frame.
inline constexpr std::size_t kMaxFrameGrowthBytes = 128;

// Appends one well-formed frame to `to`. Version 1 only gains the length byte of an omitted
// trailing record.
void AppendForClient(WireVersion version, std::span<const std::byte> frame,
                     std::vector<std::byte>& to);

// Returns a SymbolDefinition that both versions read in full: it has the block of version 2, and
// the trailing record of version 1. Neither message has a frame header.
[[nodiscard]] std::vector<std::byte> DefinitionForBothVersions(std::span<const std::byte> message);

}  // namespace lockstep
