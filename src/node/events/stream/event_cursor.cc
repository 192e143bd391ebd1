#include "node/events/stream/event_cursor.h"

#include <fmt/format.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strings.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

std::string EventCursor::Text() const {
  const std::string text = fmt::format("{}-{}-{:08x}", entry.position, entry.time_ns, cluster);
  return IsComplete() ? text : fmt::format("{}-{}-{}", text, state_part, events);
}

std::optional<EventCursor> EventCursor::Parse(std::string_view text) {
  const std::vector<std::string_view> parts = SplitAt(text, '-');
  EventCursor cursor;
  const bool is_valid =
      (parts.size() == 3 || parts.size() == 5) && ParseExact(parts[0], cursor.entry.position) &&
      ParseExact(parts[1], cursor.entry.time_ns) && ParseExact(parts[2], cursor.cluster, 16) &&
      (parts.size() == 3 ||
       (ParseExact(parts[3], cursor.state_part) && ParseExact(parts[4], cursor.events)));
  return is_valid && cursor.Passed().position >= 0 ? std::optional(cursor) : std::nullopt;
}

std::uint32_t ClusterTag(std::string_view cluster_name) {
  return static_cast<std::uint32_t>(PeerKey(cluster_name));
}

}  // namespace lockstep
