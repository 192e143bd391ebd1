#include "services/edge/stream_numbers.h"

#include <cstddef>

#include "base/strings.h"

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
  return kind == "depth" || kind.starts_with("depth@") || kind.starts_with("rpiDepth@")
             ? kLastUpdateKey
             : std::string_view();
}

std::int64_t NumberIn(std::string_view payload, std::string_view key) {
  const std::size_t at = payload.find(key);
  return at == std::string_view::npos
             ? 0
             : LeadingNumber<std::int64_t>(payload.substr(at + key.size()));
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
