#include "gateway/streams/stream_payload.h"

#include <algorithm>
#include <cstddef>

namespace lockstep {

std::vector<std::string_view> SplitTickerArray(std::string_view array) {
  std::vector<std::string_view> elements;
  for (std::size_t at = array.find('{'); at != std::string_view::npos; at = array.find('{', at)) {
    const std::size_t end = std::min(array.find('}', at), array.size() - 1) + 1;
    elements.push_back(array.substr(at, end - at));
    at = end;
  }
  return elements;
}

std::string WithMicroseconds(std::string_view payload) {
  // In a candle, t is the open time and T its last instant. Elsewhere, t is a trade id.
  const bool is_candle = payload.contains(R"("k":{)");
  const std::string_view time_keys = is_candle ? "ETt" : "ETOC";
  std::string converted;
  std::size_t copied = 0;
  for (std::size_t at = payload.find("\":", 2); at != std::string_view::npos;
       at = payload.find("\":", at + 2)) {
    const char key = payload[at - 1];
    const std::size_t end =
        std::min(payload.find_first_not_of("0123456789", at + 2), payload.size());
    if (payload[at - 2] == '"' && time_keys.contains(key) && end > at + 2 &&
        payload[at + 2] != '0') {
      converted.append(payload.substr(copied, end - copied));
      converted.append(is_candle && key == 'T' ? "999" : "000");
      copied = end;
    }
  }
  return converted.append(payload.substr(copied));
}

}  // namespace lockstep
