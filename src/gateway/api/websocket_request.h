// One WebSocket API request: {"id":…,"method":"…","params":{…}}.
//
// Numbers and booleans keep their original text, because the client signed that text.
#pragma once

#include <string>
#include <string_view>

#include "gateway/api/parameters.h"

namespace lockstep {

struct WebSocketRequest {
  std::string id = "null";  // the original JSON token, which the response echoes
  std::string method;
  Parameters parameters;
  // Only an edge sends these two members (cluster_routing.h).
  bool wants_crossings = false;
  std::string fetch;
};

// Parses `text`, which must be valid UTF-8, into an empty request. Returns false if it is not a
// valid JSON request. The id is still set if it precedes the error.
[[nodiscard]] bool ReadWebSocketRequest(std::string_view text, WebSocketRequest& request);

}  // namespace lockstep
