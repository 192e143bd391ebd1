// Finds where a message begins and ends in the bytes of a connection.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace lockstep::fix {

inline constexpr std::size_t kMaxIncomingBytes = 8192;
inline constexpr std::string_view kUsualStart = "8=FIX.4.4\0019=";
// The end of the last field of a body, and the start of the CheckSum.
inline constexpr std::string_view kTrailerStart = "\00110=";
inline constexpr std::size_t kTrailerBytes = 7;  // "10=", three digits, SOH

enum class Framing : std::uint8_t {
  kMessage,     // `size` bytes are a message with the right BodyLength and CheckSum
  kIncomplete,  // read more; the input is shorter than `max_bytes`
  kGarbled,     // skip `size` bytes (at least one), and try again
  kTooLarge,    // close the connection
};

struct Framed {
  Framing result = Framing::kIncomplete;
  std::size_t size = 0;
};

// Looks at the start of `input`. Any BeginString that starts with "FIX" is framed, so that the
// session can refuse it. A message with a wrong BodyLength ends at the first CheckSum after that
// length, so a length that is too large also garbles the next message.
[[nodiscard]] Framed FrameMessage(std::string_view input,
                                  std::size_t max_bytes = kMaxIncomingBytes);

// The sum of the bytes, modulo 256.
[[nodiscard]] std::uint8_t CheckSumOf(std::string_view bytes);

}  // namespace lockstep::fix
