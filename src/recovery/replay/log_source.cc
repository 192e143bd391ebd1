#include "recovery/replay/log_source.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <ctime>

#include "base/time_units.h"

namespace lockstep {

std::string MomentText(const LogMoment& moment) {
  if (moment.time_ns == 0) {
    return fmt::format("position {} (before the first entry)", moment.position);
  }
  const std::time_t seconds = moment.time_ns / kNsPerSecond;
  return fmt::format("position {} ({:%Y-%m-%dT%H:%M:%S}.{:09}Z)", moment.position,
                     fmt::gmtime(seconds), moment.time_ns % kNsPerSecond);
}

Result<std::int64_t> ChunkSource::Read(std::int64_t from, const LogMoment& until,
                                       const Visitor& visit) const {
  bool is_beyond = false;
  LOCKSTEP_RETURN_IF_ERROR(chunk_.Visit([&](const LogEntry& entry) {
    const LogMoment moment{.position = entry.position, .time_ns = entry.time_ns};
    is_beyond = is_beyond || !until.Includes(moment);
    if (!is_beyond && entry.position > from) {
      visit(moment, entry.bytes);
    }
  }));
  return is_beyond ? INT64_MAX : chunk_.header().to;
}

std::optional<std::uint64_t> ChunkSource::DigestAfter(std::int64_t position) const {
  const LogChunkHeader& header = chunk_.header();
  return position == header.digest_position ? std::optional(header.digest) : std::nullopt;
}

}  // namespace lockstep
