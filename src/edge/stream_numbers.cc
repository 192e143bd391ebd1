#include "edge/stream_numbers.h"

#include <charconv>
#include <cstddef>

namespace lockstep {

std::string_view SequenceKeyOf(std::string_view stream) {
  if (stream.starts_with('!')) {
    return {};
  }
  const std::string_view kind = stream.substr(stream.find('@') + 1);
  if (kind == "trade") {
    return "\"t\":";
  }
  if (kind == "aggTrade") {
    return "\"a\":";
  }
  return kind == "depth" || kind.starts_with("depth@") ? kLastUpdateKey : std::string_view();
}

std::int64_t NumberIn(std::string_view payload, std::string_view key) {
  const std::size_t at = payload.find(key);
  std::int64_t number = 0;
  if (at != std::string_view::npos) {
    std::from_chars(payload.data() + at + key.size(), payload.data() + payload.size(), number);
  }
  return number;
}

void BeginAfter(std::int64_t last, std::string& payload) {
  constexpr std::string_view kPreviousKey = "\"pu\":";  // perpetual contracts only
  const std::int64_t first = NumberIn(payload, kFirstUpdateKey);
  if (first == 0 || first > last) {
    return;
  }
  payload.replace(payload.find(kFirstUpdateKey) + kFirstUpdateKey.size(),
                  std::to_string(first).size(), std::to_string(last + 1));
  if (const std::size_t at = payload.find(kPreviousKey); at != std::string::npos) {
    payload.replace(at + kPreviousKey.size(), std::to_string(first - 1).size(),
                    std::to_string(last));
  }
}

}  // namespace lockstep
