// The parts of RFC 6455 that client and server share: opcodes, close codes, frame headers, masking
// and the handshake's accept value.
//
// Threads: any.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace lockstep {

enum class WebSocketOpcode : std::uint8_t {
  kContinuation = 0x0,
  kText = 0x1,
  kBinary = 0x2,
  kClose = 0x8,
  kPing = 0x9,
  kPong = 0xA,
};

// RFC 6455 §7.4.1.
enum class WebSocketCode : std::uint16_t {
  kNone = 0,
  kNormal = 1000,
  kGoingAway = 1001,
  kProtocolError = 1002,
  kUnsupported = 1003,
  kNoStatus = 1005,  // never on the wire
  kBadPayload = 1007,
  kPolicy = 1008,
  kTooBig = 1009,
  kInternal = 1011,
};

// Bits of a frame's first two bytes.
inline constexpr unsigned kWebSocketFinal = 0x80;
inline constexpr unsigned kWebSocketReserved = 0x70;
inline constexpr unsigned kWebSocketMasked = 0x80;

inline constexpr std::size_t kWebSocketMaskBytes = 4;
using WebSocketMask = std::array<char, kWebSocketMaskBytes>;

// The header of an unfragmented, unmasked frame.
struct WebSocketHeader {
  std::array<char, 10> bytes;
  std::uint8_t size;

  [[nodiscard]] std::string_view text() const { return {bytes.data(), size}; }
};
[[nodiscard]] WebSocketHeader MakeWebSocketHeader(WebSocketOpcode opcode,
                                                  std::size_t payload_bytes);

// Masks or unmasks `payload` in place.
void ApplyWebSocketMask(std::span<char> payload, std::span<const char, kWebSocketMaskBytes> mask);

// Builds a close frame's payload: the code and as much of `reason` as fits. Empty for kNoStatus.
[[nodiscard]] std::string WebSocketClosePayload(WebSocketCode code, std::string_view reason);

// Computes Sec-WebSocket-Accept from a Sec-WebSocket-Key.
[[nodiscard]] std::string WebSocketAcceptValue(std::string_view key);

}  // namespace lockstep
