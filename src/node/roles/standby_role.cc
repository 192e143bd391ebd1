// A standby: it downloads a cluster's committed log, and sends every order to that cluster.
#include <fmt/format.h>

#include <algorithm>

#include "base/program_version.h"
#include "base/time_units.h"
#include "node/cluster/cluster_survey.h"
#include "node/recovery/node_heal.h"
#include "node/roles/replica_role.h"
#include "node/roles/status_route.h"
#include "node/standby/base_copy.h"
#include "node/standby/standby_feed.h"
#include "node/standby/standby_sequencer.h"
#include "protocol/rules.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

class StandbyRole final : public ReplicaRole {
 public:
  explicit StandbyRole(ExchangeConfig config) : ReplicaRole(std::move(config)) {
    config_.dev = false;  // a standby creates no keys or markets
    config_.engine_thread.snapshot_log_bytes =
        AeronOptionsOf(config_, SystemClock()).snapshot_log_bytes;
  }

  Status PrepareData() override {
    LOCKSTEP_RETURN_IF_ERROR(PrepareStandby(config_));
    return FinishReseed(config_.data_directory);
  }

  [[nodiscard]] RoleOptions options() const override {
    RoleOptions own = ReplicaRole::options();
    own.node = static_cast<std::uint16_t>(config_.members.size() + 1);
    own.skips_destruction = true;  // a promotion must not wait for a download from a lost site
    return own;
  }

  std::unique_ptr<Sequencer> MakeSequencer(const LogParts& log) override {
    auto sequencer = std::make_unique<StandbySequencer>(
        config_.data_directory, log.leadership, log.snapshot_gate, config_.event_keep_bytes);
    sequencer_ = sequencer.get();
    return sequencer;
  }

  Status AddServices(Metrics& metrics, std::vector<WebRoute>& routes) override {
    feed_ = std::make_unique<StandbyFeed>(config_, *sequencer_, parts().history);
    metrics.AddGauge(
        "lockstep_standby_lag_seconds",
        "Age of the standby's last applied entry; it grows while the standby is cut off", {},
        [this] { return static_cast<double>(sequencer_->LagNs()) / kNsPerSecond; });
    routes.push_back({.path = "/cluster", .http = &status_route_});
    LOCKSTEP_RETURN_IF_ERROR(ReplicaRole::AddServices(metrics, routes));
    fence().SetCopy([this](std::int64_t wanted) {
      feed_->Hurry(wanted);
      // An entry is synced before it is applied. Only the digest shows that the log has no fork.
      const StandbyProgress progress = sequencer_->progress();
      return progress.verified_position == progress.position
                 ? CopyEnd{.position = progress.position, .time_ns = progress.time_ns}
                 : CopyEnd();
    });
    return Status::Ok();
  }

  Status OnPortsOpen() override { return feed_->Start(); }

  // Tells the gateways which member leads.
  void Watch() override {
    std::int32_t leader = Leadership::kNoLeader;
    std::int64_t term = parts().leadership.term();
    for (const NodeStatus& member : feed_->Members()) {
      if (member.takes_commands && member.term >= term) {
        leader = member.member;
        term = member.term;
      }
    }
    parts().leadership.SetLeader(leader, term);
  }

  [[nodiscard]] std::optional<std::string> Trouble() const override {
    if (auto fenced = ReplicaRole::Trouble()) {
      return fenced;
    }
    if (sequencer_->progress().mismatches != 0) {
      return "standby: the digest differs from a member's";
    }
    const std::int64_t lag_ns = sequencer_->LagNs();
    if (lag_ns <= kMaxHealthyLagNs) {
      return std::nullopt;
    }
    const std::string why = feed_->state().trouble;
    return fmt::format("standby: {} s behind{}{}", lag_ns / kNsPerSecond, why.empty() ? "" : ": ",
                       why);
  }

  void BeginStop() override {
    if (feed_ != nullptr) {
      feed_->BeginStop();
    }
  }

 private:
  // Longer than an election or a change of source takes.
  static constexpr std::int64_t kMaxHealthyLagNs = 5 * kNsPerSecond;

  Result<std::int64_t> RecoverOwnLog() override {
    LOCKSTEP_RETURN_IF_ERROR(RecoverLog(*sequencer_, kRepublishBytes));
    parts().driver.EndSilence();  // history may belong to a longer log
    return sequencer_->applied_position();
  }

  [[nodiscard]] std::string StatusJson() const {
    const StandbyProgress progress = sequencer_->progress();
    NodeStatus status;
    status.phase = NodePhase::kServing;
    status.role = ClusterRole::kStandby;
    status.term = parts().leadership.term();
    status.leader = parts().leadership.leader();
    status.committed = std::max(progress.committed, progress.position);
    status.applied = progress.position;
    status.digest = progress.digest;
    status.snapshot = sequencer_->snapshot_position();
    status.wall_ns = SystemClock().WallNs();
    status.version = kProgramVersion;
    status.rules = parts().driver.rules();
    status.newest_rules = kNewestRules;
    status.digests = parts().driver.digest_trail().Recent();
    status.members = MemberAddressesOf(config_);
    status.knows_recovery = true;
    status.cluster_id = fmt::format("{:016x}", progress.cluster_id);
    const HistoryRecorder& history = parts().history;
    status.history_fault = history.first_gap() ? "history has a gap" : history.Damage().message();
    status.history_sums = history.trail().Recent();
    const StandbyFeed::State feed = feed_->state();
    const std::string standby = JsonObject([&](JsonWriter& json) {
      json.Field("timeNs", progress.time_ns);
      json.Field("lagMs", sequencer_->LagNs() / kNsPerMs);
      json.Field("verifiedPosition", progress.verified_position);
      json.Field("source", feed.source);
      json.Field("trouble", feed.trouble);
    });
    std::string text = ToJson(status);
    text.insert(text.rfind('}'), R"(,"standby":)" + standby);
    return text;
  }

  StandbySequencer* sequencer_ = nullptr;
  std::unique_ptr<StandbyFeed> feed_;
  StatusRoute status_route_{[this] { return StatusJson(); }};
};

}  // namespace

std::unique_ptr<NodeRole> MakeStandbyRole(ExchangeConfig config) {
  return std::make_unique<StandbyRole>(std::move(config));
}

}  // namespace lockstep
