#include "node/roles/cluster_node.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <ctime>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/shell_command.h"
#include "base/os/smooth_clock.h"
#include "base/program_version.h"
#include "base/threads/pending_stop.h"
#include "base/time_units.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/network_path.h"
#include "node/recovery/restart.h"
#include "protocol/rules.h"
#include "protocol/text/json_writer.h"
#include "recovery/backup/heal_record.h"
#include "sequencer/aeron/jvm/socket_buffers.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/members/clock_rule.h"
#include "sequencer/members/identity_rule.h"
#include "sequencer/members/pool_rule.h"
#include "sequencer/members/spare_rule.h"

namespace lockstep {
namespace {

// A status older than this is stale.
constexpr std::int64_t kFreshNs = kNsPerSecond;
constexpr std::int64_t kReportIntervalNs = 5 * kNsPerSecond;
constexpr std::int64_t kWatchIntervalNs = 100 * kNsPerMs;
// Longer than an election takes, even if its first round fails.
constexpr std::int64_t kLeaderlessNs = 5 * kNsPerSecond;

[[noreturn]] void ExitForReseed() {
  const std::string command = ProgramCommand() + " cluster reseed --replace" +
                              SameOption("--config") + SameOption("--data");
  LogError("cluster",
           "run `{}` with an operator's key in LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET, then "
           "start this node",
           command);
  std::_Exit(kExitNeedsReseed);
}

ClusterRole ClusterRoleOf(Role role) {
  switch (role) {
    case Role::kLeader:
      return ClusterRole::kLeader;
    case Role::kFollower:
      return ClusterRole::kFollower;
    case Role::kCandidate:
      break;
  }
  return ClusterRole::kCandidate;
}

}  // namespace

ClusterNode::ClusterNode(const Parts& parts)
    : parts_(parts),
      links_(InspectMemberLinks(parts.config)),
      peers_(MembersOf(parts.config, false), parts.clock),
      backup_({.data_directory = parts.config.data_directory,
               .origin = fmt::format("member {} of a cluster", parts.config.member),
               .clock = parts.clock,
               .sequencer = parts.sequencer,
               .history = parts.history}),
      rules_({.data_directory = parts.config.data_directory,
              .others = MembersOf(parts.config, false),
              .driver = parts.driver,
              .sequencer = parts.sequencer,
              .submit = parts.submit}),
      recovery_(parts.config, parts.sequencer, parts.ingress_gate, parts.history, parts.timeline),
      history_watch_(parts.config, parts.history),
      stall_rule_(parts.config.members.size()),
      member_keys_(parts.config),
      healed_(ReadHealRecord(parts.config.data_directory).value_or(HealRecord()).healed),
      led_ns_(parts.clock.MonotonicNs()),
      // The sequencer reports an unreadable file.
      log_base_(ReadLogBase(parts.config.data_directory).value_or(0)),
      log_feed_({.config = parts.config,
                 .clock = parts.clock,
                 .driver = parts.driver,
                 .sequencer = parts.sequencer,
                 .log_base = log_base_,
                 .cluster_id = [this] { return recovery_.cluster_id(); },
                 .is_serving_follower =
                     [this] {
                       return phase_.load() == NodePhase::kServing &&
                              parts_.sequencer.role() == Role::kFollower;
                     }}) {}

void ClusterNode::Start() {
  if (const Status enough = CheckSocketBuffers(); !enough.ok()) {
    LogWarning("cluster", "{}", enough.message());
  }
  peers_.Start([this](std::int32_t member) { parts_.sequencer.ReportExit(member); });
  backup_.Start();
}

void ClusterNode::BeginStop() {
  SetPhase(NodePhase::kStopping);
  backup_.Stop();
  log_feed_.Stop();
  peers_.PollFaster();
}

void ClusterNode::Stop() {
  backup_.Stop();
  log_feed_.Stop();
  peers_.Stop();
}

std::optional<NodeStatus> ClusterNode::OtherLeader() const {
  for (NodeStatus& peer : Peers()) {
    // A fenced leader takes no commands.
    if (peer.takes_commands || (peer.role == ClusterRole::kLeader && peer.leader == peer.member)) {
      return std::move(peer);
    }
  }
  return std::nullopt;
}

std::vector<PoolSize> ClusterNode::OwnPools() const {
  std::vector<PoolSize> pools;
  pools.reserve(kPools);
  for (std::size_t pool = 0; pool < kPools; ++pool) {
    pools.push_back({.name = kPoolNames[pool], .size = parts_.pool_sizes[pool]});
  }
  return pools;
}

std::optional<PoolSizes> ClusterNode::PoolSizesOfAll() const {
  if (parts_.driver.rules() == 0) {
    return std::nullopt;
  }
  const auto least = MinPools(OwnPools(), Peers(), parts_.config.members.size());
  if (!least) {
    return std::nullopt;
  }
  PoolSizes sizes{};
  std::ranges::transform(*least, sizes.begin(), [](const PoolSize& pool) {
    return static_cast<std::uint32_t>(pool.size);
  });
  return sizes;
}

Newcomer ClusterNode::AsNewcomer() const {
  return {.member = parts_.config.member,
          .recorded = std::max(recorded_at_start_, parts_.driver.applied_position()),
          .log_base = log_base_};
}

JoinResponse ClusterNode::MayTakePart(std::int64_t recorded_position) {
  const std::vector<NodeStatus> others = Peers();
  recovery_.LearnLoss(others);
  JoinResponse response = MayJoin(
      {.member = parts_.config.member, .recorded = recorded_position, .log_base = log_base_},
      others, parts_.config.members.size());
  if (response.may_join) {
    response.why_not = skip_gate_.Admit(others);
    if (response.why_not.empty()) {
      response.why_not = recovery_.Admit(others);
    }
    response.may_join = response.why_not.empty();
  }
  const std::scoped_lock lock(mutex_);
  waits_for_ = response.why_not;
  return response;
}

// The members' HTTP ports may be blocked while their datagrams pass.
bool ClusterNode::MayCanvass(std::int64_t recorded_position) {
  return MayTakePart(recorded_position).may_join ||
         (Peers().size() + 1 <= parts_.config.members.size() / 2 && !recovery_.is_in_doubt() &&
          parts_.driver.rules() >= kRulesOfUncheckedCanvass);
}

std::string ClusterNode::WaitsFor() const {
  const std::scoped_lock lock(mutex_);
  return waits_for_;
}

std::optional<std::string> ClusterNode::Trouble() const {
  const std::int64_t since_ns = parts_.clock.MonotonicNs() - led_ns_.load();
  if (parts_.leadership.leader() >= 0 || since_ns < kLeaderlessNs) {
    return std::nullopt;
  }
  const std::string why = WaitsFor();
  return fmt::format("no leader for {} s: {}", since_ns / kNsPerSecond,
                     why.empty() ? "elections are failing" : why);
}

Admission ClusterNode::AwaitAdmission(std::int64_t recorded_position) {
  recorded_at_start_ = recorded_position;
  skip_gate_.Vote(recorded_position, recovery_.is_in_doubt());
  std::int64_t reported_ns = parts_.clock.MonotonicNs();
  while (!IsStopSignalPending()) {
    ExitIfForeign();
    parts_.sequencer.SetRoundTrip(peers_.LongestRoundTripNs(kFreshNs));
    const JoinResponse response = MayTakePart(recorded_position);
    if (response.may_join) {
      return response.is_led ? Admission::kBehindLeader : Admission::kAtStart;
    }
    recovery_.AdvanceAcceptedLoss(Peers());
    if (response.needs_reseed && !recovery_.is_rejoining()) {
      HealOrExit(response.why_not, Peers());
    }
    if (parts_.clock.MonotonicNs() - reported_ns > kReportIntervalNs) {
      LogInfo("cluster", "waiting to join: {}", response.why_not);
      reported_ns = parts_.clock.MonotonicNs();
    }
    const timespec pause = {0, 20 * kNsPerMs};
    nanosleep(&pause, nullptr);
  }
  return Admission::kNever;
}

void ClusterNode::AwaitCatchUp(std::int64_t give_up_ns) {
  std::optional<NodeStatus> leader;
  std::int64_t watched_ns = parts_.clock.MonotonicNs();
  while (parts_.clock.MonotonicNs() < give_up_ns && !IsStopSignalPending()) {
    if (!leader) {
      leader = OtherLeader();
    }
    const bool has_caught_up =
        parts_.driver.applied_position() >= (leader ? leader->applied : recorded_at_start_) ||
        parts_.leadership.leader() == parts_.config.member;
    if (has_caught_up && !recovery_.is_in_doubt()) {
      // Persist that the log is no longer in doubt before the node reports ready.
      return recovery_.Step(Peers(), RequireLeader().ok());
    }
    if (parts_.clock.MonotonicNs() - watched_ns > kWatchIntervalNs) {
      Watch();  // it may turn out that this node can never catch up
      watched_ns = parts_.clock.MonotonicNs();
    }
    const timespec pause = {0, 2 * kNsPerMs};
    nanosleep(&pause, nullptr);
  }
}

void ClusterNode::HealOrExit(const std::string& why, std::span<const NodeStatus> others) const {
  LogError("cluster", "this node needs a reseed: {}", why);
  // If this log has a different base from the other nodes' logs, it is not merely stale: one side
  // is wrong, and an operator must decide which.
  const auto has_same_base = [this](const NodeStatus& node) { return node.log_base == log_base_; };
  if (AsNewcomer().recorded <= log_base_ || std::ranges::all_of(others, has_same_base)) {
    HealByRestart(parts_.config, why, {});
  }
  ExitForReseed();
}

std::vector<NodeStatus> ClusterNode::Peers() const {
  return FilterSameCluster(recovery_.cluster_id(), peers_.Fresh(kFreshNs),
                           parts_.config.members.size());
}

// A node from another cluster does not heal, because it may hold the only copy of some orders.
void ClusterNode::ExitIfForeign() const {
  if (const std::string why = recovery_.WhyForeign(peers_.Fresh(kFreshNs)); !why.empty()) {
    LogError("cluster", "this node needs a reseed: {}", why);
    ExitForReseed();
  }
}

std::string ClusterNode::ClusterViewJson() const {
  return JsonObject([&](JsonWriter& json) {
    json.RawField("here", StatusJson());
    json.BeginArray("others");
    for (const NodeStatus& peer : Peers()) {
      json.Raw(ToJson(peer));
    }
    json.EndArray();
  });
}

std::string ClusterNode::StatusJson() const { return ToJson(OwnStatus()); }

NodeStatus ClusterNode::OwnStatus() const {
  NodeStatus status;
  status.member = parts_.config.member;
  status.phase = phase_.load();
  const bool starting = status.phase == NodePhase::kStarting;
  status.role = starting ? ClusterRole::kCandidate : ClusterRoleOf(parts_.sequencer.role());
  status.term = parts_.sequencer.term();
  status.leader = parts_.leadership.leader();
  status.takes_commands = parts_.leadership.ingress_epoch() != Leadership::kNoIngressEpoch;
  status.waits_for = WaitsFor();
  status.is_held = !status.waits_for.empty();
  status.committed = parts_.sequencer.committed_position();
  status.applied = parts_.driver.applied_position();
  status.applied_ns = parts_.driver.time_ns();
  status.snapshot = parts_.sequencer.snapshot_position();
  status.older_snapshot = parts_.sequencer.older_snapshot_position();
  status.log_start = parts_.sequencer.log_start();
  status.log_base = log_base_;
  status.digest = parts_.driver.digest();
  status.wall_ns = MachineNsOf(parts_.clock);
  status.entry_form = kNewestEntryForm;
  status.version = kProgramVersion;
  status.rules = parts_.driver.rules();
  status.newest_rules = kNewestRules;
  status.first_rules = rules_.first_rules();
  status.digests = parts_.driver.digest_trail().Recent();
  status.members = MemberAddressesOf(parts_.config);
  status.pools = OwnPools();
  status.knows_recovery = true;
  // Read the doubt before the log state, because the doubt clears only after the log is complete.
  const bool is_examined = parts_.sequencer.log_state().has_value();
  status.log_doubt = is_examined ? Describe(parts_.sequencer.log_doubt()) : "";
  status.log = is_examined ? parts_.sequencer.log_state() : std::nullopt;
  status.cluster_id = recovery_.cluster_id();
  status.history_fault = history_watch_.Describe();
  status.cannot_heal = history_watch_.cannot_heal();
  status.history_sums = parts_.history.trail().Recent();
  status.round_trip_ns = peers_.LongestRoundTripNs(kFreshNs);
  status.is_direct = IsReachedDirectly(parts_.config);
  status.links = links_;
  status.skips = skip_gate_.votes();
  parts_.timeline.AddTo(status);
  return status;
}

void ClusterNode::Watch() {
  ExitIfForeign();
  CheckDigests();
  CheckClock();
  const std::vector<NodeStatus> others = Peers();
  if (const std::string why = ReseedReason(AsNewcomer(), others); !why.empty()) {
    HealOrExit(why, others);
  }
  if (parts_.leadership.leader() >= 0) {
    led_ns_.store(parts_.clock.MonotonicNs());
    const std::scoped_lock lock(mutex_);
    waits_for_.clear();
  }
  parts_.sequencer.SetRoundTrip(peers_.LongestRoundTripNs(kFreshNs));
  RestartIfStalled(others);
  recovery_.LearnLoss(others);
  recovery_.Step(others, RequireLeader().ok());
  history_watch_.Step(AsNewcomer(), others);
  rules_.Step(others, RequireLeader().ok());
  purger_.Step(parts_.driver.rules());
  backup_.RemoveIfAbandoned();
}

// Restarts without a clean shutdown, because the sequencer thread may be the one that hangs.
void ClusterNode::RestartIfStalled(std::span<const NodeStatus> others) {
  const ElectionProgress own = {.names_leader = parts_.leadership.leader() >= 0,
                                .is_held = !WaitsFor().empty(),
                                .log_end = parts_.sequencer.log_state().value_or(LogState()).end,
                                .applied = parts_.driver.applied_position()};
  if (stall_rule_.HasStalled(own, parts_.sequencer.last_cycle_ns(), others,
                             parts_.clock.MonotonicNs())) {
    LogError("cluster",
             "the election has made no progress here for 30 s, so this node is restarting (Aeron's "
             "election state: {})",
             parts_.sequencer.election_state());
    RestartProcess();
  }
}

void ClusterNode::CheckDigests() {
  std::vector<std::vector<DigestAt>> trails;
  for (NodeStatus& peer : Peers()) {
    trails.push_back(std::move(peer.digests));
  }
  const auto own = parts_.driver.digest_trail().Recent();
  const DivergenceFinding finding = CompareDigests(own, trails, parts_.config.members.size());
  const bool must_stop =
      finding.verdict == Verdict::kMinority || finding.verdict == Verdict::kNoMajority;
  if (finding.verdict != last_verdict_ && finding.verdict != Verdict::kAgrees) {
    const std::string alarm =
        fmt::format("divergence at position {}: digest {:016x} here, {:016x} on {}; {}",
                    finding.position, finding.own, finding.other,
                    finding.verdict == Verdict::kMinority ? "a majority" : "another node",
                    Describe(finding.log));
    LogError("cluster", "ALARM: {}; this node {}", alarm, must_stop ? "stops" : "continues");
    if (finding.verdict == Verdict::kMinority) {
      HealByRestart(parts_.config, alarm, ClusterViewJson());
    }
  }
  last_verdict_ = finding.verdict;
  if (must_stop) {
    std::_Exit(kExitDiverged);
  }
}

// Stepping down costs an election, but a leader with a wrong clock would reject orders and give
// entries wrong timestamps.
void ClusterNode::CheckClock() {
  const std::int64_t offset_ns =
      ClockOffsetNs(peers_.ClockOffsetsNs(kFreshNs), parts_.config.members.size());
  clock_offset_ns_.store(offset_ns);
  if (MayLeadByClock(offset_ns)) {
    is_clock_reported_ = false;
    return;
  }
  const bool leads = RequireLeader().ok();
  if (leads || !std::exchange(is_clock_reported_, true)) {
    LogWarning("cluster", "this node's clock is {:.3f} s {} the majority's: {}. Correct it (NTP)",
               std::abs(static_cast<double>(offset_ns)) / static_cast<double>(kNsPerSecond),
               offset_ns > 0 ? "ahead of" : "behind",
               leads ? "it is stepping down" : "it may not be the leader");
  }
  if (leads) {
    wants_restart_.store(true);
  }
}

void ClusterNode::AddMetrics(Metrics& metrics) const {
  metrics.AddGauge("lockstep_healing", "1: this node is replacing its data with another node's", {},
                   [] { return 0.0; });
  metrics.AddCounter("lockstep_heals_total",
                     "Times this node has automatically replaced its data with another node's", {},
                     [this] { return static_cast<double>(healed_); });
  metrics.AddGauge("lockstep_cluster_log_in_doubt",
                   "1: this node's log may lack entries that it has acknowledged", {},
                   [this] { return recovery_.is_in_doubt() ? 1.0 : 0.0; });
  // A single node never has a spare, and must not raise an alert for ever.
  if (parts_.config.members.size() > 1) {
    metrics.AddGauge(
        "lockstep_cluster_spare_members",
        "How many more members may fail before trading stops, as this node sees them", {}, [this] {
          std::vector<NodeStatus> all = Peers();
          all.push_back(OwnStatus());
          return static_cast<double>(CountSpareMembers(all, parts_.config.members.size()).count);
        });
  }
  metrics.AddGauge(
      "lockstep_cluster_socket_buffer_bytes",
      "Buffer size that the kernel gives each socket between members; it should be 2 MiB", {},
      [given = GrantedSocketBytes(kRequestedSocketBytes)] { return given; });
  metrics.AddGauge(
      "lockstep_clock_offset_seconds",
      "This node's clock minus the majority's; beyond 1 s it cannot be the leader", {}, [this] {
        return static_cast<double>(clock_offset_ns_.load()) / static_cast<double>(kNsPerSecond);
      });
}

Status ClusterNode::RequireLeader() const {
  if (parts_.leadership.ingress_epoch() != Leadership::kNoIngressEpoch) {
    return Status::Ok();
  }
  const std::int32_t leader = parts_.leadership.leader();
  return {StatusCode::kUnavailable,
          leader < 0 ? std::string("there is no leader at the moment")
                     : fmt::format("this node is not the leader; member {} is", leader)};
}

Status ClusterNode::RequestSnapshot() {
  Status leads = RequireLeader();
  if (leads.ok()) {
    parts_.sequencer.RequestSnapshot();
  }
  return leads;
}

Status ClusterNode::RequestStepDown() {
  Status leads = RequireLeader();
  if (leads.ok() && parts_.config.members.size() == 1) {
    return {StatusCode::kUnavailable, "this node is alone: no other node could take over"};
  }
  if (leads.ok()) {
    wants_restart_.store(true);
  }
  return leads;
}

Status ClusterNode::Crash() {
  if (!parts_.config.dev) {
    return {StatusCode::kUnavailable, "only a node that runs with --dev may be crashed on request"};
  }
  RestartProcess();
  return {StatusCode::kIoError, "the node could not restart"};
}

Status ClusterNode::GiveUpMembers(std::vector<std::int32_t> members,
                                  const std::string& cluster_id) {
  return recovery_.GiveUp(std::move(members), cluster_id, peers_.Fresh(kFreshNs));
}

Status ClusterNode::RequestRules(std::int64_t rules) {
  const Status leads = RequireLeader();
  return leads.ok() ? rules_.Activate(rules, Peers()) : leads;
}

const KeyStore& ClusterNode::TrustedKeys(const KeyStore& operators) {
  keys_ = std::make_unique<const LayeredKeyStore>(member_keys_, operators);
  return *keys_;
}

Status ClusterNode::BeginBackup() {
  if (phase_.load() != NodePhase::kServing) {
    return {StatusCode::kUnavailable, "this node is not serving yet"};
  }
  return backup_.Begin();
}

Status ClusterNode::EndBackup() {
  backup_.End();
  return Status::Ok();
}

}  // namespace lockstep
