#include "sequencer/aeron/jvm/aeron_settings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

#include "base/os/data_directory.h"
#include "sequencer/aeron/jvm/driver_space.h"
#include "sequencer/aeron/jvm/socket_buffers.h"

namespace lockstep {
namespace {

constexpr int kFragments = 64;
constexpr int kLogPortOffset = 3;

std::string MembersText(const std::vector<AeronMember>& members) {
  std::string text;
  for (const AeronMember& member : members) {
    const auto at = [&member](int offset) {
      return member.host + ":" + std::to_string(member.base_port + offset);
    };
    text += fmt::format("{}{},{},{},{},{},{}", text.empty() ? "" : "|", member.id, at(1), at(2),
                        at(kLogPortOffset), at(4), at(0));
  }
  return text;
}

// Members send at most half of this size unacknowledged, so the kernel can always buffer the data
// for a slow reader.
int SocketBytesOf(const AeronOptions& options) {
  const int min_bytes = static_cast<int>(2 * options.mtu);
  return std::max(GrantedSocketBytes(kRequestedSocketBytes), min_bytes);
}

}  // namespace

std::string AeronSettingsText(const AeronOptions& options) {
  const AeronTimeouts& times = options.timeouts;
  const auto own = std::ranges::find(options.members, options.member, &AeronMember::id);
  std::vector<std::int32_t> ids;
  ids.reserve(options.members.size());
  for (const AeronMember& member : options.members) {
    ids.push_back(member.id);
  }
  std::string text;
  const auto add = [&text](std::string_view key, const auto& value) {
    text += fmt::format("{}={}\n", key, value);
  };
  add("member", options.member);
  add("members", MembersText(options.members));
  add("host", own->host);
  std::string hosts;
  for (const auto& member : options.members) {
    hosts += member.host + " ";
  }
  add("hosts", hosts);
  add("archive.endpoint", fmt::format("{}:{}", own->host, own->base_port));
  add("log.port", own->base_port + kLogPortOffset);
  add("aeron.dir", DriverDirectoryOf(options));
  add("archive.dir", data_part::kArchive.In(options.directory));
  add("cluster.dir", data_part::kCluster.In(options.directory));
  add("mtu", options.mtu);
  add("ipc.term.bytes", options.ipc_term_bytes);
  add("log.term.bytes", options.log_term_bytes);
  add("segment.bytes", options.segment_bytes);
  add("socket.bytes", SocketBytesOf(options));
  add("fragments", kFragments);
  add("file.sync", options.file_sync_level);
  add("heartbeat.timeout.ns", times.heartbeat_timeout_ns);
  add("heartbeat.interval.ns", times.heartbeat_interval_ns);
  add("election.timeout.ns", times.election_timeout_ns);
  add("election.status.ns", times.election_status_ns);
  add("canvass.timeout.ns", times.canvass_timeout_ns);
  add("session.timeout.ns", times.session_timeout_ns);
  add("driver.timer.ns", times.driver_timer_ns);
  add("driver.status.ns", times.driver_status_ns);
  add("driver.receiver.ns", times.driver_receiver_ns);
  add("member.ids", fmt::format("{}", fmt::join(ids, ",")));
  add("nomination.step.ns", times.nomination_step_ns);
  add("nomination.step.at.start.ns", times.nomination_step_at_start_ns);
  return text;
}

}  // namespace lockstep
