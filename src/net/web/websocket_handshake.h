// The server side of the RFC 6455 opening handshake.
#pragma once

#include <string>
#include <string_view>

#include "base/status.h"
#include "net/web/request_parser.h"

namespace lockstep {

// True for any WebSocket upgrade request, even an invalid one. HTTP/1.0 has no upgrades.
[[nodiscard]] bool IsWebSocketUpgrade(const ParsedRequest& request);

// Builds the 101 response; `date` comes from HttpDate. kUnimplemented: a version other than 13.
// kInvalidArgument: the request violates the RFC.
[[nodiscard]] Result<std::string> AcceptWebSocket(const ParsedRequest& request,
                                                  std::string_view date);

}  // namespace lockstep
