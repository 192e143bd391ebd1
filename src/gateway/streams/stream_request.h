// One request of a market stream client: {"method":…,"params":[…],"id":…}.
//
// If a field occurs twice, the last one wins. Unknown fields are ignored.
// Limits: the transport limits the text's size; the parser limits nesting and the id's length.
//
// Threads: pure.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

enum class StreamMethod : std::uint8_t {
  kSubscribe,
  kUnsubscribe,
  kListSubscriptions,
  kSetProperty,
  kGetProperty,
};

struct StreamRequest {
  StreamMethod method = StreamMethod::kListSubscriptions;
  std::string id = "null";         // a JSON value, echoed in the response
  std::vector<std::string> names;  // kSubscribe, kUnsubscribe: as given
  bool combined = false;           // kSetProperty
};

// The response {"error":{"code":…,"msg":…},"id":…}. Codes: 0 unknown property, 1 not a Boolean, 2
// invalid request, 3 invalid JSON.
struct StreamRequestError {
  int code = 2;
  std::string text;
  std::string id = "null";
};

// The close code for a listenKey that is not valid, or no longer.
inline constexpr std::uint16_t kCloseInvalidListenKey = 1008;

[[nodiscard]] std::string StreamResultText(std::string_view result_json, std::string_view id);
[[nodiscard]] std::string StreamErrorText(const StreamRequestError& error);

[[nodiscard]] std::expected<StreamRequest, StreamRequestError> ParseStreamRequest(
    std::string_view text);

}  // namespace lockstep
