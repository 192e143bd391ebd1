// One request of the WebSocket API: {"id":…,"method":"…","params":{…}}.
//
// Numbers and booleans keep the text that was sent, since the client has signed that text.
#pragma once

#include <string>
#include <string_view>

#include "gateway/api/parameters.h"

namespace lockstep {

struct WebSocketRequest {
  std::string id = "null";  // the JSON token as it was sent; the answer repeats it
  std::string method;
  Parameters parameters;
};

// Reads `text`, which is valid UTF-8, into an empty request. False: it is not JSON, or not a
// request. The id is set if it stands before the error.
[[nodiscard]] bool ReadWebSocketRequest(std::string_view text, WebSocketRequest& request);

}  // namespace lockstep
