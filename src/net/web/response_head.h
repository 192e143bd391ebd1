// Serializes a response's status line and headers.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "net/web_handler.h"

namespace lockstep {

struct ResponseFraming {
  bool is_http_1_1 = true;
  bool keep_alive = true;
  bool any_origin = false;     // a page of any origin may read this response
  std::string_view date;       // from HttpDate
  std::size_t tail_bytes = 0;  // the part of the body that is not in the reply
};

// Whether a response with this status may have a body.
[[nodiscard]] bool HasContent(unsigned status);

// Appends the status line and headers of `reply` to `head`, including the final blank line. Omits
// any header whose value contains a line break, to prevent header injection.
void AppendResponseHead(std::string& head, const HttpReply& reply, const ResponseFraming& framing);

inline constexpr int kCodeUnknown = -1000;  // Binance's UNKNOWN

// Builds an error response from the server itself, in Binance's error format.
[[nodiscard]] HttpReply MakeErrorReply(unsigned status, int code, std::string_view text);

}  // namespace lockstep
