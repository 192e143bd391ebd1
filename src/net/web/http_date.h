// Formats the Date header, at most once a second.
//
// Threads: single-threaded; each loop has its own instance.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep {

class HttpDate {
 public:
  // "Sun, 06 Nov 1994 08:49:37 GMT", as RFC 9110 §5.6.7 requires. Valid until the next call.
  [[nodiscard]] std::string_view At(std::int64_t wall_ns);

 private:
  std::int64_t second_ = -1;  // the second that text_ shows
  std::string text_;
};

}  // namespace lockstep
