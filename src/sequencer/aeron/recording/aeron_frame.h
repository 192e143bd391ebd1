// The header of each frame in a recording, as in Aeron's DataHeaderFlyweight.java.
#pragma once

#include <cstdint>

namespace lockstep {

struct AeronFrame {
  static constexpr std::int64_t kAlignment = 32;
  static constexpr std::uint16_t kPadding = 0;  // types
  static constexpr std::uint16_t kData = 1;
  static constexpr std::uint8_t kFirstFragment = 0x80;  // flags
  static constexpr std::uint8_t kLastFragment = 0x40;
  static constexpr std::uint8_t kUnfragmented = kFirstFragment | kLastFragment;

  std::int32_t length;  // with this header; 0: nothing was written here
  std::uint8_t version;
  std::uint8_t flags;
  std::uint16_t type;
  std::int32_t term_offset;
  std::int32_t session;
  std::int32_t stream;
  std::int32_t term;
  std::int64_t reserved;

  [[nodiscard]] std::int64_t AlignedLength() const {
    return (length + kAlignment - 1) / kAlignment * kAlignment;
  }
};
static_assert(sizeof(AeronFrame) == 32);

// The template id of the message that carries a log entry.
inline constexpr std::uint16_t kAeronSessionMessage = 1;

}  // namespace lockstep
