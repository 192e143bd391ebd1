// Decodes the peer's WebSocket bytes into messages and control frames: RFC 6455 without extensions.
// Does no I/O.
//
// Bounds: the size of a message, fragmented or not.
// Threads: not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "net/websocket_frame.h"

namespace lockstep {

class WebSocketReader {
 public:
  enum class Kind : std::uint8_t {
    kNeedsMore,  // the first frame is incomplete
    kFragment,   // a fragment was buffered
    kMessage,
    kPing,
    kPong,
    kClose,
    kError,  // close the connection with `code` and stop reading
  };
  struct Result {
    Kind kind = Kind::kNeedsMore;
    std::size_t used = 0;  // input bytes consumed
    // For kMessage, kPing and kPong. Valid until the next call or until the input changes.
    std::string_view payload = {};
    WebSocketCode code = WebSocketCode::kNone;  // for kClose and kError
    std::string_view reason = {};               // for kClose and kError
  };

  enum class Sender : std::uint8_t { kClient, kServer };

  // Accepts text messages only, or with `is_binary` binary messages only.
  explicit WebSocketReader(std::size_t max_message_bytes, bool is_binary = false,
                           Sender sender = Sender::kClient)
      : max_message_bytes_(max_message_bytes), is_binary_(is_binary), sender_(sender) {}

  // Reads the first frame of `bytes`, and removes a client's mask in place.
  [[nodiscard]] Result Next(std::span<char> bytes);

  // The memory held for a partially received message.
  [[nodiscard]] std::size_t held_bytes() const { return message_.capacity(); }

 private:
  [[nodiscard]] Result HandleData(bool is_first, bool is_last, std::string_view payload);
  [[nodiscard]] static Result ParseClose(std::string_view payload);

  const std::size_t max_message_bytes_;
  const bool is_binary_;
  const Sender sender_;
  std::string message_;
  bool in_message_ = false;
  bool was_delivered_ = true;  // message_ can be cleared
};

// Whether a peer may send this code in a close frame.
[[nodiscard]] bool IsValidCloseCode(std::uint16_t code);

}  // namespace lockstep
