#include "node/standby/standby_node.h"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "base/clock.h"
#include "base/leadership.h"
#include "base/program_version.h"
#include "base/time_units.h"
#include "history/history_recorder.h"
#include "net/web/metrics.h"
#include "net/web_handler.h"
#include "node/cluster/cluster_survey.h"
#include "node/standby/standby_feed.h"
#include "node/standby/standby_replay.h"
#include "node/standby/standby_sequencer.h"
#include "protocol/rules.h"
#include "protocol/text/json_writer.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

// Longer than an election or a change of source takes.
constexpr std::int64_t kMaxHealthyLagNs = 5 * kNsPerSecond;

}  // namespace

void StandbyNode::Watch() {
  std::int32_t leader = Leadership::kNoLeader;
  std::int64_t term = parts_.leadership.term();
  for (const NodeStatus& member : feed_.Members()) {
    if (member.takes_commands && member.term >= term) {
      leader = member.member;
      term = member.term;
    }
  }
  parts_.leadership.SetLeader(leader, term);
}

std::optional<std::string> StandbyNode::Trouble() const {
  if (parts_.sequencer.progress().mismatches != 0) {
    return "standby: the digest differs from a member's";
  }
  const std::int64_t lag_ns = parts_.sequencer.LagNs();
  if (lag_ns <= kMaxHealthyLagNs) {
    return std::nullopt;
  }
  const std::string why = feed_.state().trouble;
  return fmt::format("standby: {} s behind{}{}", lag_ns / kNsPerSecond, why.empty() ? "" : ": ",
                     why);
}

void StandbyNode::AddMetrics(Metrics& metrics) const {
  metrics.AddGauge("lockstep_standby_lag_seconds",
                   "Age of the standby's last applied entry; it grows while the standby is cut off",
                   {},
                   [this] { return static_cast<double>(parts_.sequencer.LagNs()) / kNsPerSecond; });
}

void StandbyNode::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  if (request.method() != HttpMethod::kGet || request.path() != "/cluster/v1/status") {
    return responder->Send({.status = 404, .body = {}});
  }
  responder->Send({.status = 200, .body = StatusJson()});
}

std::string StandbyNode::StatusJson() const {
  const StandbyProgress progress = parts_.sequencer.progress();
  NodeStatus status;
  status.phase = NodePhase::kServing;
  status.role = ClusterRole::kStandby;
  status.term = parts_.leadership.term();
  status.leader = parts_.leadership.leader();
  status.committed = std::max(progress.committed, progress.position);
  status.applied = progress.position;
  status.digest = progress.digest;
  status.snapshot = parts_.sequencer.snapshot_position();
  status.wall_ns = SystemClock().WallNs();
  status.version = kProgramVersion;
  status.rules = parts_.driver.rules();
  status.newest_rules = kNewestRules;
  status.digests = parts_.driver.digest_trail().Recent();
  status.members = MembersOf(parts_.config, true);
  status.knows_recovery = true;
  status.cluster_id = fmt::format("{:016x}", progress.cluster_id);
  const HistoryRecorder& history = parts_.history;
  status.history_fault = history.first_gap() ? "history has a gap" : history.Damage().message();
  status.history_sums = history.trail().Recent();
  const StandbyFeed::State feed = feed_.state();
  const std::string standby = JsonObject([&](JsonWriter& json) {
    json.Field("timeNs", progress.time_ns);
    json.Field("lagMs", parts_.sequencer.LagNs() / kNsPerMs);
    json.Field("verifiedPosition", progress.verified_position);
    json.Field("source", feed.source);
    json.Field("trouble", feed.trouble);
  });
  std::string text = ToJson(status);
  text.insert(text.rfind('}'), R"(,"standby":)" + standby);
  return text;
}

}  // namespace lockstep
