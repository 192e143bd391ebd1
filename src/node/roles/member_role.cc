// A member of a cluster: Aeron replicates its log, and it accepts commands while it leads.
#include <ctime>

#include "admin/cluster_handler.h"
#include "auth/feed/listen_key_sync.h"
#include "base/logging.h"
#include "base/time_units.h"
#include "node/config/network_path.h"
#include "node/promotion/promotion_record.h"
#include "node/recovery/lost_parts.h"
#include "node/recovery/node_heal.h"
#include "node/roles/cluster_node.h"
#include "node/roles/offsite_handler.h"
#include "node/roles/offsite_keeper.h"
#include "node/roles/replica_role.h"
#include "protocol/rules.h"
#include "sequencer/aeron/aeron_sequencer.h"

namespace lockstep {
namespace {

class MemberRole final : public ReplicaRole {
 public:
  explicit MemberRole(ExchangeConfig config) : ReplicaRole(std::move(config)) {}

  Status PrepareData() override {
    LOCKSTEP_RETURN_IF_ERROR(RefuseStandbyData());
    LOCKSTEP_RETURN_IF_ERROR(PrepareNode(config_));
    config_.aeron.mtu = ChooseMtu(config_);
    return FinishReseed(config_.data_directory);
  }

  [[nodiscard]] RoleOptions options() const override {
    RoleOptions own = ReplicaRole::options();
    own.node = static_cast<std::uint16_t>(config_.member + 1);
    own.sequencer_thread = {.kind = ThreadKind::kUrgent, .idle_ns = config_.aeron.idle_ns};
    return own;
  }

  std::unique_ptr<Sequencer> MakeSequencer(const LogParts& log) override {
    AeronOptions aeron = HealingAeronOptions(config_, log.clock);
    aeron.caller_holds_lock = true;
    aeron.snapshot_gate = log.snapshot_gate;
    aeron.await_admission = [this](std::int64_t end) { return AwaitAdmission(end); };
    aeron.may_take_part = [this](std::int64_t end) { return node_->MayCanvass(end); };
    auto sequencer = std::make_unique<AeronSequencer>(
        std::move(aeron), log.leadership, [&driver = log.driver] { driver.OnIngressClosed(); },
        &log.ingress_gate);
    sequencer->SetSequencerWaker(log.commands.waker());
    sequencer_ = sequencer.get();
    return sequencer;
  }

  [[nodiscard]] const SnapshotCounters& snapshot_counters(
      const EngineThread& /*engine*/) const override {
    return sequencer_->snapshot_counters();
  }

  Status AddServices(Metrics& metrics, std::vector<WebRoute>& routes) override {
    node_ = std::make_unique<ClusterNode>(ClusterNode::Parts{.pool_sizes = parts().pools.wanted(),
                                                             .config = config_,
                                                             .clock = parts().clock,
                                                             .leadership = parts().leadership,
                                                             .driver = parts().driver,
                                                             .sequencer = *sequencer_,
                                                             .ingress_gate = parts().ingress_gate,
                                                             .history = parts().history,
                                                             .timeline = parts().timeline,
                                                             .submit = parts().submit});
    handler_ =
        std::make_unique<ClusterHandler>(ClusterHandler::Dependencies{.clock = parts().clock,
                                                                      .keys = parts().keys.store(),
                                                                      .audit = parts().audit,
                                                                      .trading = parts().loop,
                                                                      .control = *node_});
    node_->AddMetrics(metrics);
    // Served during startup too, so that the other nodes can see this one.
    routes.push_back({.path = "/cluster", .http = handler_.get(), .always_serves = true});
    routes.push_back(
        {.path = kListenKeySyncPath, .http = &parts().listen_key_sync, .always_serves = true});
    AddOffsiteWait(metrics, routes);
    return ReplicaRole::AddServices(metrics, routes);
  }

  void StartServices() override { node_->Start(); }

  Status OnEngineStarted() override {
    node_->SetPhase(NodePhase::kServing);
    return Status::Ok();
  }

  void WhileReplaying() override { node_->LearnLoss(); }
  void AwaitCatchUp(std::int64_t give_up_ns) override { node_->AwaitCatchUp(give_up_ns); }
  void OnServing() override { RecordParts(config_); }

  void Watch() override {
    node_->Watch();
    SubmitDevMarketOnce();
    if (parts().leadership.ingress_epoch() != Leadership::kNoIngressEpoch) {
      parts().pools.Step(node_->PoolSizesOfAll(), parts().submit);
    }
  }

  // A cluster that joins others runs on rules 0 until all its members are up. It must not fill its
  // pool with the accounts of all users meanwhile.
  [[nodiscard]] bool MayOpenAccounts() const override {
    return config_.coordinator.service.empty() || node_->first_rules() < kRulesOfRegisteredAccounts;
  }

  [[nodiscard]] bool WantsRestart() const override { return node_->wants_restart(); }
  [[nodiscard]] std::string WaitsFor() const override { return node_->WaitsFor(); }

  [[nodiscard]] std::optional<std::string> Trouble() const override {
    const auto fenced = ReplicaRole::Trouble();
    return fenced ? fenced : node_->Trouble();
  }

  void BeginStop() override {
    if (node_ != nullptr) {
      node_->BeginStop();
    }
  }

  void Stop(const Clients& clients) override {
    sequencer_->Leave();
    if (clients.were_served && config_.members.size() > 1) {
      HandOver(clients);
    }
    if (clients.web != nullptr) {
      clients.web->StopAccepting();
    }
    sequencer_->Stop();
    if (node_ != nullptr) {
      node_->Stop();
    }
  }

 private:
  // Longer than any request is held for the next leader.
  static constexpr std::int64_t kHandOverNs = kNsPerSecond;

  Result<std::int64_t> RecoverOwnLog() override {
    LOCKSTEP_RETURN_IF_ERROR(RecoverLog(*sequencer_, kRepublishBytes));
    return sequencer_->applied_position();
  }

  Admission AwaitAdmission(std::int64_t recorded_position) {
    const Admission admission = node_->AwaitAdmission(recorded_position);
    if (const Status noted = admission == Admission::kNever ? Status::Ok() : NoteGrowth(config_);
        !noted.ok()) {
      LogWarning("cluster", "{}", noted.message());
    }
    return admission;
  }

  void AddOffsiteWait(Metrics& metrics, std::vector<WebRoute>& routes) {
    offsite_ =
        std::make_unique<OffsiteKeeper>(config_, parts().clock, parts().driver,
                                        parts().membership->offsite(), parts().timeline.keeper());
    offsite_handler_ =
        std::make_unique<OffsiteHandler>(OffsiteHandler::Parts{.config = config_,
                                                               .clock = parts().clock,
                                                               .keys = parts().keys.store(),
                                                               .audit = parts().audit,
                                                               .loop = parts().loop,
                                                               .keeper = *offsite_});
    offsite_->AddMetrics(metrics);
    offsite_->Start([&loop = parts().loop, &handler = *offsite_handler_](std::int64_t position) {
      loop.Post([&handler, position] { handler.AskStore(position); });
    });
    routes.push_back(
        {.path = OffsiteHandler::kRoute, .http = offsite_handler_.get(), .always_serves = true});
  }

  // A leader submits the market once in each ingress epoch, because an election may have lost the
  // commands. They are the same each time.
  void SubmitDevMarketOnce() {
    DevSetup& setup = parts().dev_setup;
    if (const Status status = setup.Step(); !status.ok()) {
      LogWarning("dev", "no keys are created: {}", status.message());
    }
    const auto epoch = parts().leadership.ingress_epoch();
    const bool is_due = epoch != Leadership::kNoIngressEpoch && epoch != market_epoch_;
    if (config_.dev && is_due && setup.is_settled() && setup.SubmitMarket(parts().submit)) {
      market_epoch_ = epoch;
    }
  }

  // Redirects the requests held here to the next leader, so that none is lost at the exit.
  // This node has left the cluster, so it polls for the next leader like any client.
  void HandOver(const Clients& clients) {
    const std::int64_t give_up_ns = parts().clock.MonotonicNs() + kHandOverNs;
    for (;;) {
      if (const std::optional<NodeStatus> successor = node_->OtherLeader()) {
        parts().leadership.SetLeader(successor->member, successor->term);
      }
      const bool is_known = parts().leadership.leader() != Leadership::kNoLeader;
      if ((is_known && !clients.are_held()) || parts().clock.MonotonicNs() > give_up_ns) {
        return;
      }
      const timespec pause = {0, kNsPerMs};
      nanosleep(&pause, nullptr);
    }
  }

  AeronSequencer* sequencer_ = nullptr;
  std::unique_ptr<ClusterNode> node_;
  std::unique_ptr<ClusterHandler> handler_;
  std::unique_ptr<OffsiteKeeper> offsite_;
  std::unique_ptr<OffsiteHandler> offsite_handler_;
  std::uint64_t market_epoch_ = Leadership::kNoIngressEpoch;
};

}  // namespace

std::unique_ptr<NodeRole> MakeMemberRole(ExchangeConfig config) {
  return std::make_unique<MemberRole>(std::move(config));
}

}  // namespace lockstep
