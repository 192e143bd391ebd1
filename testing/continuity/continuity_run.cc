#include "testing/continuity/continuity_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <deque>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "net/http_request.h"
#include "testing/continuity/api_calls.h"
#include "testing/continuity/cluster_sites.h"
#include "testing/continuity/customer.h"
#include "testing/continuity/final_checks.h"
#include "testing/continuity/host.h"
#include "testing/continuity/http_network.h"
#include "testing/continuity/operator_desk.h"
#include "testing/continuity/response_checker.h"
#include "testing/continuity/scheduler.h"
#include "testing/continuity/world.h"

namespace lockstep::continuity {
namespace {

// The worst that happens in a run.
enum class Severity : std::uint8_t { kHostLoss, kSiteLoss, kRollback };

// Arranges the first loss of a run so that it meets something which chance would rarely bring about.
enum class Focus : std::uint8_t {
  kNone,
  kMigration,
  kRevocation,
  kQueuedAction,
  kSilence,
  kNoWitness
};

struct Plan {
  Severity severity;
  Focus focus = Focus::kNone;
  bool waits_for_copies = true;
};

constexpr std::array<Plan, kPlanCount> kPlans = {{
    {Severity::kHostLoss},
    {Severity::kSiteLoss, Focus::kMigration},
    {Severity::kSiteLoss, Focus::kRevocation},
    {Severity::kSiteLoss, Focus::kQueuedAction},
    {Severity::kSiteLoss},
    {Severity::kSiteLoss},
    {Severity::kSiteLoss},
    {Severity::kRollback, Focus::kNoWitness},
    {Severity::kRollback, Focus::kNoWitness, false},
    {Severity::kRollback, Focus::kSilence, false},
    {Severity::kRollback, Focus::kMigration},
    {Severity::kRollback, Focus::kMigration, false},
    {Severity::kRollback, Focus::kRevocation},
    {Severity::kRollback, Focus::kNone, false},
    {Severity::kRollback},
    {Severity::kRollback},
}};

class ContinuityRun {
 public:
  ContinuityRun(RunReport& report, const Plan& plan)
      : severity_(plan.severity), focus_(plan.focus), world_(report, plan.waits_for_copies) {}

  void Run() {
    Net().SetTap(std::bind_front(&ResponseChecker::OnResponse, &checker_));
    Open();
    if (world_.report.violation.empty()) {
      StartPeople();
      severity_ == Severity::kHostLoss ? LoseHost() : InjectFaults();
      StopPeople();
      Recover();
      Customer(world_, "last").UseEverything();
      CheckIdentities(world_);
      CheckBooks(world_, desk_);
      CheckMarkets(world_, desk_);
    }
    Net().SetTap(nullptr);
  }

 private:
  void Open() {
    std::ranges::for_each(world_.Hosts(), &Host::Start);
    Sim().SetMaxLateness(Sim().Between(100, 600) * kNsPerMs);
    desk_.OpenExchange();
    for (int i = 0; i < 3; ++i) {
      static_cast<void>(customers_.emplace_back(world_, fmt::format("user{}", i)).Join());
    }
    for (Customer& customer : customers_) {
      world_.Insist("a first customer", [&] { return customer.Join(); });
    }
    std::ranges::for_each(world_.clusters, &ClusterSites::SnapshotDisk);
  }

  void Repeat(std::int64_t max_pause_ms, std::function<void()> act) {
    threads_.push_back(Sim().Spawn(Sim().process(), [this, max_pause_ms, act = std::move(act)] {
      while (is_busy_ && !Sim().Wait(&is_busy_, Sim().Between(1, max_pause_ms) * kNsPerMs)) {
        act();
      }
    }));
  }

  void StartPeople() {
    for (Customer& customer : customers_) {
      Repeat(200, [&customer] { customer.Act(); });
    }
    Repeat(500, [this] { desk_.Act(); });
  }

  void AddCustomer() {
    Customer& customer = customers_.emplace_back(world_, fmt::format("user{}", customers_.size()));
    Repeat(300, [&customer] { customer.Act(); });
  }

  void StopPeople() {
    is_busy_ = false;
    Sim().Notify(&is_busy_);
    Net().SetFaultRate(0);
    for (const Scheduler::ThreadId thread : threads_) {
      Sim().Join(thread);
    }
  }

  void CutAwhile(const std::string& host, const std::string& other = {}) {
    Sim().Trace("CUT " + host + " " + other);
    Net().Cut(host, other);
    threads_.push_back(Sim().Spawn(Sim().process(), [this, host, other] {
      Sim().Wait(&is_busy_, Sim().Between(200, 2'500) * kNsPerMs);
      Net().Heal(host, other);
    }));
  }

  // Another member takes over the log, and one instance of each service is lost permanently.
  void LoseHost() {
    SleepMs(Sim().Between(300, 1'500));
    world_.report.Count("lost host");
    world_.patience_ms = 5'000;
    const bool is_silent = Sim().OneIn(2);
    for (Host* const host : {&world_.coordinators[0], &world_.auth_services[0]}) {
      if (is_silent) {
        Net().Cut(host->name());
      }
      host->Kill();
    }
    ClusterSites& cluster = AnyOf(world_.clusters);
    cluster.host().Kill();
    cluster.state().is_failover = true;
    cluster.host().Start();
  }

  void InjectFaults() {
    Net().SetFaultRate(Sim().OneIn(2) ? 0 : Sim().Between(50, 400));
    SleepMs(Sim().Between(200, 800));
    for (std::int64_t left = Sim().OneIn(2) ? 1 : Sim().Between(2, 3); left > 0; --left) {
      const bool hits_home =
          (focus_ != Focus::kNone && focus_ != Focus::kMigration) || Sim().OneIn(2);
      ClusterSites& cluster = world_.clusters[hits_home ? 0 : Sim().OneIn(4) ? 2 : 1];
      cluster.SnapshotDisk();
      AddCustomer();
      while (focus_ == Focus::kNone && Sim().OneIn(2)) {
        const std::vector<Host*> hosts = world_.Hosts();
        Disturb(*AnyOf(hosts));
      }
      if (focus_ != Focus::kNoWitness) {
        LoseEntries(cluster);
      } else {
        Sim().OneIn(4) ? RollBackRevocation() : RollBackUnseen();
      }
      focus_ = Focus::kNone;
      SleepMs(Sim().Between(100, 1'000));
      RepairCarelessly(cluster);
    }
  }

  void Disturb(Host& host) {
    const bool has_log = std::ranges::any_of(
        world_.clusters, [&](ClusterSites& cluster) { return &cluster.host() == &host; });
    if (Sim().OneIn(2)) {
      world_.report.Count("cut");
      return CutAwhile(host.name());
    }
    const bool is_emptied =
        Sim().OneIn(has_log ? 4 : 2);  // a node gets its log back from its peers
    world_.report.Count(is_emptied ? "emptied host" : "kill");
    is_emptied ? host.ReplaceDisk({}) : host.Kill();
    SleepMs(Sim().Between(0, 300));
    host.Start();
  }

  void LoseEntries(ClusterSites& cluster) {
    const bool goes_behind = severity_ == Severity::kRollback && !Sim().OneIn(4);
    const std::string host = cluster.host().name();
    const std::string second_site = cluster.state().second_site;
    const bool is_waived = goes_behind && Sim().OneIn(6);
    world_.went_behind_offsite |= goes_behind || !cluster.state().waits_for_copy;
    if (focus_ == Focus::kQueuedAction) {
      Net().Cut("b1");
      desk_.CancelEverywhere();
      Net().Heal("b1");
    } else if (focus_ == Focus::kMigration) {
      desk_.Migrate("AAAUSDT", "B");
      SleepMs(Sim().Between(0, 400));
    }
    if (is_waived || (!goes_behind && (focus_ != Focus::kNone || !Sim().OneIn(3)))) {
      Net().Cut(host, second_site);
    }
    if (focus_ == Focus::kRevocation) {
      Customer(customers_.front()).RevokeKey();
    }
    SleepMs(Sim().Between(0, 400));
    if (is_waived) {
      world_.report.Count("waiver");
      cluster.state().is_waived = true;
    }
    SleepMs(Sim().Between(100, 800));
    Sim().Trace("LOSS of " + host);
    const bool is_silent =
        goes_behind && !is_waived && (focus_ == Focus::kSilence || Sim().OneIn(2));
    if (is_silent) {
      RollBack(cluster);
    } else if (goes_behind && !is_waived) {
      world_.report.Count("restore to an earlier time");
      cluster.Restore(true);
    } else if (Sim().OneIn(8)) {
      Rebuild();
    } else if (cluster.MayPromote() && !Sim().OneIn(4)) {
      world_.report.Count("promotion");
      // The manual forbids a promotion beside a site that pays without the wait.
      cluster.Promote(!is_waived && cluster.state().waits_for_copy && Sim().OneIn(3));
    } else {
      world_.report.Count("restore");
      cluster.Restore(false);
    }
    if (cluster.host().name() == host) {
      Net().Heal(host, second_site);
    }
    // A long outage outlasts the clusters' memory of requests.
    Sim().Skip(focus_ == Focus::kQueuedAction || Sim().OneIn(4) ? 300 * kNsPerSecond : 0);
    checker_.OnLoss(cluster, is_silent);
    // For a while, the connector is the only witness.
    if (focus_ == Focus::kSilence && is_silent && cluster.state().is_impatient) {
      std::ranges::for_each(world_.coordinators, &Host::Kill);
      std::ranges::for_each(world_.auth_services, &Host::Start);
      cluster.host().Start();
      SleepMs(2'000);
    }
    std::ranges::for_each(world_.Hosts(), &Host::Start);
    if (Sim().OneIn(2)) {
      AddCustomer();
    }
  }

  void RollBack(ClusterSites& cluster) {
    world_.report.Count("silent rollback");
    // The services often share the home cluster's machines, and then forget what they have seen.
    if (Sim().OneIn(2)) {
      std::ranges::for_each(world_.coordinators, &Host::Kill);
      std::ranges::for_each(world_.auth_services, &Host::Kill);
    }
    cluster.RollDiskBack(Sim().OneIn(2));
    cluster.state().is_impatient |= focus_ == Focus::kSilence && Sim().OneIn(2);
  }

  // The home cluster goes back a moment, with the Coordinators' store, and serves customers for a
  // while before any witness runs.
  void RollBackUnseen() {
    world_.report.Count("silent rollback");
    world_.went_behind_offsite = true;
    world_.connector.Kill();
    SleepMs(500);
    world_.home().SnapshotDisk();
    AddCustomer();
    if (world_.told.freezes.empty()) {
      desk_.Freeze();
    }
    SleepMs(Sim().Between(100, 500));
    std::ranges::for_each(world_.coordinators, &Host::Kill);
    world_.home().RollDiskBack(true);
    world_.home().state().is_impatient = Sim().OneIn(2);
    checker_.OnLoss(world_.home(), true);
    world_.home().host().Start();
    AddCustomer();
    SleepMs(Sim().Between(500, 1'500));
    // A node's own key is never on hold.
    world_.report.Require(
        world_.home().state().is_impatient ||
            !PlaceOrder(world_.home().host().name(), kOperatorKey, "AAAUSDT", true, 10).ok(),
        "5: A trades before any witness has called");
    std::ranges::for_each(world_.Hosts(), &Host::Start);
  }

  // The home cluster goes back with both services, and a thief tries a key that only a peer knows to
  // be revoked.
  void RollBackRevocation() {
    world_.report.Count("silent rollback");
    world_.went_behind_offsite = true;
    world_.connector.Kill();
    world_.home().SnapshotDisk();
    Customer(customers_.front()).RevokeKey();
    std::ranges::for_each(world_.coordinators, &Host::Kill);
    std::ranges::for_each(world_.auth_services, &Host::Kill);
    world_.home().RollDiskBack(true);
    checker_.OnLoss(world_.home(), true);
    world_.home().host().Start();
    std::ranges::for_each(world_.coordinators, &Host::Start);
    const auto revocations = world_.told.revocations;
    const std::int64_t late_round = Sim().Between(0, 8);
    for (std::int64_t round = 0; round < late_round + 16; ++round) {
      if (round == late_round) {
        std::ranges::for_each(world_.auth_services, &Host::Start);
      }
      SleepMs(200);
      for (const auto& [key, knowers] : revocations) {
        world_.report.Require(
            !knowers.AnySurvives() || !Signed("a1", HttpMethod::kGet, "/api/v3/account?", key).ok(),
            "2: a revoked key reads its account");
      }
    }
    world_.connector.Start();
  }

  // Only the backup stores, the secrets and the play chain survive.
  void Rebuild() {
    world_.report.Count("rebuild");
    for (Host* const host : world_.Hosts()) {
      host->ReplaceDisk({});
    }
    for (ClusterSites& cluster : world_.clusters) {
      cluster.FenceOldSite();
      cluster.Restore(false);
      checker_.OnLoss(cluster, false);
    }
  }

  // Each step of the manual may be forgotten until the end of the run.
  void RepairCarelessly(ClusterSites& cluster) {
    if (!Sim().OneIn(4)) {
      desk_.Announce(cluster);
    }
    if (Sim().OneIn(2)) {
      cluster.FenceOldSite();
    }
    if (Sim().OneIn(2) && cluster.HasForked()) {
      cluster.RenewSecondSite();
    }
    if (!Sim().OneIn(3)) {
      const bool has_record = !Sim().OneIn(4);
      desk_.Reconcile(has_record, Sim().OneIn(4) ? Sim().Between(5, 40) : 100);
      SleepMs(Sim().Between(0, 600));
    }
  }

  void Recover() {
    // Saves the 10 s for which the connector postpones a failed payment.
    world_.connector.Kill();
    if (severity_ != Severity::kHostLoss) {
      Sim().Trace("RECOVERY");
      for (ClusterSites& cluster : world_.clusters) {
        cluster.FenceOldSite();
        cluster.RenewSecondSite();
      }
      Reconcile();
    }
    const auto timeline = [] {
      return Signed("custody", HttpMethod::kGet, "/admin/v1/timeline?")["timeline"];
    };
    const std::string reconciled = checker_.IsUnheard(world_.home()) ? timeline() : "";
    world_.connector.Start();
    // The connector may be the only witness of a silent rollback. Its call raises the alert again.
    if (!reconciled.empty()) {
      SleepMs(200);
      if (timeline() != reconciled) {
        world_.connector.Kill();
        Reconcile();
        world_.connector.Start();
      }
    }
    desk_.RepeatAdjustments();
  }

  void Reconcile() {
    world_.Insist("the reconciliation", [this] {
      for (ClusterSites& cluster : world_.clusters) {
        desk_.Announce(cluster);
      }
      return desk_.Reconcile(true);
    });
  }

  const Severity severity_;
  Focus focus_;
  World world_;
  ResponseChecker checker_{world_};
  OperatorDesk desk_{world_};
  std::deque<Customer> customers_;
  std::vector<Scheduler::ThreadId> threads_;
  bool is_busy_ = true;
};

RunReport RunOnce(std::uint64_t seed, bool is_traced) {
  static std::FILE* const nowhere = std::fopen("/dev/null", "w");
  std::FILE* const output = std::exchange(stdout, nowhere);  // the connector prints its payments
  RunReport report;
  Scheduler scheduler(seed, is_traced);
  HttpNetwork network;

  scheduler.Run([&] { ContinuityRun(report, kPlans[seed % kPlanCount]).Run(); });
  report.duration_ns = scheduler.now_ns();
  stdout = output;
  return report;
}

}  // namespace

RunReport RunSeed(std::uint64_t seed, bool is_traced) {
  // The product draws some random numbers once per process, which would change the first run.
  [[maybe_unused]] static const RunReport first = RunOnce(0, is_traced && seed == 0);
  return RunOnce(seed, is_traced);
}

}  // namespace lockstep::continuity
