// The schema versions that clients of the binary protocol speak.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

#include "protocol/entry.h"

namespace lockstep {

// The log has version 1.
enum class WireVersion : std::uint16_t { kOne = 1, kTwo = 2 };

// Returns the known version that is nearest to the one in the message's header.
inline WireVersion WireVersionOf(std::span<const std::byte> message) {
  return ReadMessageHeader(message).version >= 2 ? WireVersion::kTwo : WireVersion::kOne;
}

inline void SetWireVersion(std::span<std::byte> message, WireVersion version) {
  std::memcpy(&message[offsetof(MessageHeaderView, version)], &version, sizeof(version));
}

}  // namespace lockstep
