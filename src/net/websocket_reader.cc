#include "net/websocket_reader.h"

#include "base/os/text_encoding.h"

namespace lockstep {
namespace {

constexpr unsigned kLength16 = 126;
constexpr unsigned kLength64 = 127;
constexpr std::size_t kMaxControlBytes = 125;

WebSocketReader::Result Fail(WebSocketCode code, std::string_view reason) {
  return {.kind = WebSocketReader::Kind::kError, .code = code, .reason = reason};
}

std::uint64_t ReadBigEndian(std::span<const char> bytes) {
  std::uint64_t value = 0;
  for (const char byte : bytes) {
    value = value << 8U | static_cast<unsigned char>(byte);
  }
  return value;
}

bool IsUtf8(std::string_view text) { return FindInvalidUtf8(text) == std::string_view::npos; }

}  // namespace

bool IsValidCloseCode(std::uint16_t code) {
  return (code >= 1000 && code <= 1014 && code != 1004 && code != 1005 && code != 1006) ||
         (code >= 3000 && code <= 4999);
}

WebSocketReader::Result WebSocketReader::Next(std::span<char> bytes) {
  if (was_delivered_) {
    message_.clear();
  }
  if (bytes.size() < 2) {
    return {};
  }
  const auto first = static_cast<unsigned char>(bytes[0]);
  const auto second = static_cast<unsigned char>(bytes[1]);
  const auto opcode = static_cast<WebSocketOpcode>(first & 0xFU);
  const bool is_final = (first & kWebSocketFinal) != 0;
  const bool is_control = opcode >= WebSocketOpcode::kClose;
  const bool is_known =
      opcode <= WebSocketOpcode::kBinary || (is_control && opcode <= WebSocketOpcode::kPong);
  if ((first & kWebSocketReserved) != 0 || !is_known) {
    return Fail(WebSocketCode::kProtocolError, "unknown opcode or reserved bit set");
  }
  const bool is_masked = (second & kWebSocketMasked) != 0;
  if (is_masked != (sender_ == Sender::kClient)) {
    return Fail(WebSocketCode::kProtocolError,
                is_masked ? "server frames must not be masked" : "client frames must be masked");
  }
  const unsigned short_length = second & 0x7FU;
  if (is_control && (!is_final || short_length > kMaxControlBytes)) {
    return Fail(WebSocketCode::kProtocolError, "control frame is too long or fragmented");
  }
  if (opcode == (is_binary_ ? WebSocketOpcode::kText : WebSocketOpcode::kBinary)) {
    return Fail(WebSocketCode::kUnsupported,
                is_binary_ ? "binary messages only" : "text messages only");
  }
  const bool is_first = opcode != WebSocketOpcode::kContinuation;
  if (!is_control && is_first == in_message_) {
    return Fail(WebSocketCode::kProtocolError, "fragments out of order");
  }
  const std::size_t length_bytes = short_length == kLength64   ? 8
                                   : short_length == kLength16 ? 2
                                                               : 0;
  const std::size_t header_bytes = 2 + length_bytes + (is_masked ? kWebSocketMaskBytes : 0);
  if (bytes.size() < 2 + length_bytes) {
    return {};
  }
  const std::uint64_t length =
      length_bytes == 0 ? short_length : ReadBigEndian(bytes.subspan(2, length_bytes));
  const std::size_t in_message = in_message_ && !is_control ? message_.size() : 0;
  if (length > max_message_bytes_ - in_message) {
    return Fail(WebSocketCode::kTooBig, "the message is too large");
  }
  if (bytes.size() < header_bytes + length) {
    return {};
  }
  const std::span<char> payload = bytes.subspan(header_bytes, length);
  if (is_masked) {
    ApplyWebSocketMask(payload, bytes.subspan(2 + length_bytes).first<kWebSocketMaskBytes>());
  }
  const std::string_view text(payload.data(), payload.size());
  Result result;
  switch (opcode) {
    case WebSocketOpcode::kPing:
      result = {.kind = Kind::kPing, .payload = text};
      break;
    case WebSocketOpcode::kPong:
      result = {.kind = Kind::kPong, .payload = text};
      break;
    case WebSocketOpcode::kClose:
      result = ParseClose(text);
      break;
    default:
      result = HandleData(is_first, is_final, text);
  }
  result.used = header_bytes + length;
  return result;
}

WebSocketReader::Result WebSocketReader::HandleData(bool is_first, bool is_last,
                                                    std::string_view payload) {
  in_message_ = !is_last;
  std::string_view whole = payload;
  if (!is_first || !is_last) {
    message_ += payload;
    was_delivered_ = is_last;
    if (!is_last) {
      return {.kind = Kind::kFragment};
    }
    whole = message_;
  }
  if (!is_binary_ && !IsUtf8(whole)) {
    return Fail(WebSocketCode::kBadPayload, "not UTF-8");
  }
  return {.kind = Kind::kMessage, .payload = whole};
}

WebSocketReader::Result WebSocketReader::ParseClose(std::string_view payload) {
  if (payload.empty()) {
    return {.kind = Kind::kClose, .code = WebSocketCode::kNoStatus};
  }
  if (payload.size() < 2) {
    return Fail(WebSocketCode::kProtocolError, "truncated close code");
  }
  const auto code = static_cast<std::uint16_t>(ReadBigEndian({payload.data(), 2}));
  if (!IsValidCloseCode(code)) {
    return Fail(WebSocketCode::kProtocolError, "invalid close code");
  }
  if (!IsUtf8(payload.substr(2))) {
    return Fail(WebSocketCode::kBadPayload, "not UTF-8");
  }
  // Codes from 3000 up are application-defined and have no enumerator.
  const auto named = static_cast<WebSocketCode>(code);
  return {.kind = Kind::kClose, .code = named, .reason = payload.substr(2)};
}

}  // namespace lockstep
