#include "testing/continuity/node_program.h"

#include <array>
#include <chrono>
#include <cstdlib>
#include <functional>
#include <iterator>
#include <span>

#include "admin/admin_gateway.h"
#include "admin/timeline_keeper.h"
#include "auth/audit/audit_log.h"
#include "auth/feed/account_reservations.h"
#include "auth/feed/key_feed.h"
#include "auth/feed/remote_key_source.h"
#include "auth/key_hold.h"
#include "auth/key_store.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/event_sink.h"
#include "base/leadership.h"
#include "base/limits.h"
#include "base/logging.h"
#include "base/state_machine.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "client/routing/partition_follower.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_view.h"
#include "engine/matching_engine.h"
#include "gateway/binance/binance_gateway.h"
#include "gateway/cluster_membership.h"
#include "gateway/offsite_position.h"
#include "gateway/offsite_rule.h"
#include "history/api/history.h"
#include "history/api/history_page.h"
#include "lockstep_sbe/ActivateRules.h"
#include "lockstep_sbe/Tick.h"
#include "market_data/feed.h"
#include "market_data/stream_feed.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "sequencer/members/node_status.h"
#include "sequencer/state_machine_driver.h"
#include "services/coordinator/map/node_map.h"
#include "services/store/record_handler.h"
#include "services/store/record_messages.h"
#include "testing/continuity/http_network.h"
#include "testing/continuity/scheduler.h"
#include "testing/continuity/service_programs.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep::continuity {
namespace {

constexpr std::size_t kRingBytes = 65'536;
constexpr std::uint16_t kOwnNode = 1;

EngineLimits SmallPools() {
  EngineLimits pools = EngineLimits::ForTests();
  pools.max_orders = 1'024;
  return pools;
}

void ReplayLog(
    const EntryLog& log, StateMachine& state, const std::function<void()>& after_each = [] {}) {
  std::size_t first = 0;
  for (std::size_t i = 0; i < log.size(); ++i) {
    first = log[i]->is_seed ? i : first;
  }
  for (std::size_t i = first; i < log.size(); ++i) {
    if (log[i]->is_seed) {
      testing_support::MemorySnapshot snapshot(log[i]->bytes);
      const Status loaded = state.LoadSnapshot(snapshot);
      Sim().Trace("SEED " + loaded.message());
      LOCKSTEP_ASSERT(loaded.ok());
    } else {
      state.Apply(static_cast<std::int64_t>(i) + 1, log[i]->time_ns, log[i]->bytes);
    }
    after_each();
  }
}

// A request that needs history or market data times out.
class NoHistory final : public StreamFeed, public History {
 public:
  void SubscribeStream(SubscriberId, StreamSink&, std::string) override {}
  void UnsubscribeStream(SubscriberId, StreamSink&, std::string) override {}
  void ForgetStreams(SubscriberId, StreamSink&) override {}
  void Ask(MarketQuery, std::function<void(std::string)>) override {}
  void Ask(std::int64_t, std::function<void(const HistoryView&)>) override {}
};

std::unique_ptr<RemoteKeySource> AuthSource() {
  return std::make_unique<RemoteKeySource>("auth1:80,auth2:80", SharedSecret());
}

class Leader final : public HttpHandler {
 public:
  Leader(Host& host, SiteState& site) : host_(host), site_(site) {
    Leadership::MakeSole(leadership_, 0);
    engine_.SetTimelineListener(timeline_);
    timeline_.SetLoss(site.loss);
    if (site.waits_for_copy) {
      membership_.offsite().Require([this] { return position(); }, [this] { Sim().Notify(this); });
    }
  }

  Status Run() {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto audit,
                              AuditLog::Open(host_.directory().Path("audit.log"), clock_));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto follower,
                              PartitionFollower::Start(FollowerOptions(host_, view_), clock_));
    AccountReservations reservations(AuthSource());
    KeyFeed::Options options;
    options.copy_path = host_.directory().Path("keys.copy");
    options.log_line = [](LogLevel level, const auto& line) { WriteLog(level, "keys", line); };
    options.request_reservation = [&](AccountId account) { reservations.Request(account); };
    const KeyFeed feed(options, SharedSecret(), AuthSource(), clock_);
    KeyHold hold(feed.keys(), SharedSecret());
    hold.Begin([this] { return timeline_.MayLackRevocations(); });
    Serve(LayeredKeyStore(feed.keys(), OperatorKeys(), &hold), *audit);
    return Status::Ok();
  }

  // Serves the node's status.
  void Handle(const HttpRequest& /*request*/, std::shared_ptr<HttpResponder> responder) override {
    NodeStatus status;
    status.member = status.leader = 0;
    status.phase = NodePhase::kServing;
    status.role = ClusterRole::kLeader;
    status.takes_commands = true;
    status.applied = position();
    responder->Send({.body = ToPublicJson(status)});
  }

 private:
  [[nodiscard]] std::int64_t position() const { return std::ssize(site_.log); }

  void Serve(const KeyStore& keys, AuditLog& audit) {
    NoHistory no_history;
    BinanceGatewayConfig config;
    config.rate_limits.weight_per_minute = 1'000'000;
    config.orders.response_bytes = std::size_t{1} << 20U;
    BinanceGateway binance(
        config, {.clock = clock_,
                 .keys = keys,
                 .commands = commands_,
                 .queries = queries_,
                 .reader = events_.Attach(),
                 .feed = no_history,
                 .history = no_history,
                 .trading = loop_,
                 .cluster = &membership_,
                 .engine_position = [this] { return position(); },
                 .partition = &view_,
                 .is_witnessed = std::bind_front(&TimelineKeeper::IsWitnessed, &timeline_)});
    // Without history, a migration copies the open orders from the frozen book.
    const auto no_rows = [this](SymbolId, const ExportCursor&, const auto& done) {
      done(HistoryPage{{}, {position(), ExportCursor::Reads::kChanges, {}}});
    };
    AdminGateway admin({.clock = clock_,
                        .keys = keys,
                        .audit = audit,
                        .shared = binance.shared(),
                        .trading = loop_,
                        .history = no_rows,
                        .partition = &view_,
                        .timeline = &timeline_});
    RecordHandler records({.clock = clock_,
                           .loop = loop_,
                           .secret = RecordSecret(SharedSecret()),
                           .capacity_mib = 16,
                           .submit = [this](auto command) { return commands_.TryWrite(command); },
                           .leads = [] { return true; },
                           .with_engine =
                               [this](const auto& read) {
                                 read(engine_);
                                 return true;
                               }});
    NodeMapHandler map(view_,
                       {.members = {NodeAt(0, host_.name() + ":80", host_.name() + ":90", false)},
                        .standby = "http://" + site_.second_site + ":80"});
    if (Sim().process().is_alive) {
      Lead();
    }
    for (const AccountId account : engine_.Accounts()) {
      static_cast<void>(keys.Reserve(account));
    }
    const auto shipper = Sim().Spawn(Sim().process(), [this] { ShipLog(); });
    Net().Serve({{.path = "", .http = &binance.rest()},
                 {.path = "/admin", .http = &admin.handler()},
                 {.path = "/cluster/v1/status", .http = this},
                 {.path = kNodeMapPath, .http = &map},
                 {.path = kRecordsPath, .http = &records}});
    Sim().Notify(this);
    Sim().Join(shipper);
    audit.Stop();
  }

  void Lead() {
    ReplayLog(site_.log, driver_, Sim().process().rings.front().drain);
    driver_.OnLeadership(1, 0);
    Append([this](EntryBuilder& entry) {
      timeline_.OpenEpoch(leadership_.ingress_epoch(), entry);
      if (site_.log.empty()) {
        std::array<std::byte, kMessageHeaderBytes + sbe::ActivateRules::sbeBlockLength()> bytes{};
        Encode<sbe::ActivateRules>(bytes.data(), bytes.size())
            .rules(kNewestRules)
            .knownByAll(kNewestRules);
        LOCKSTEP_ASSERT(entry.Add(bytes));
      }
    });
    const auto add_commands = [this](EntryBuilder& entry) {
      std::array<std::byte, kMessageHeaderBytes + sbe::Tick::sbeBlockLength()> tick{};
      Encode<sbe::Tick>(tick.data(), tick.size());
      LOCKSTEP_ASSERT(!IsTickDue() || entry.Add(tick));
      commands_.Read([&](auto command) { return entry.Add(command); }, 8);
    };
    const auto respond = [this](std::span<const std::byte> query) {
      engine_.Query(query);
      events_.Publish();
      return true;
    };
    loop_.Watch(
        commands_.waker(), [this, add_commands] { Append(add_commands); },
        [this] { return commands_.Empty() && !IsTickDue(); });
    loop_.Watch(
        queries_.waker(), [this, respond] { queries_.Read(respond, 1); },
        [this] { return queries_.Empty(); });
    loop_.Every(std::chrono::milliseconds(200), [this] {
      timeline_.Step(Sim().now_ns());
      timeline_.AskSecondSite(membership_.offsite());
    });
    loop_.Start();
  }

  [[nodiscard]] bool IsTickDue() const { return driver_.next_deadline_ns() <= Sim().wall_ns(); }

  void Append(const std::function<void(EntryBuilder&)>& fill) {
    static std::array<std::byte, limits::kMaxBatchBytes> buffer;
    EntryBuilder entry(buffer.data(), buffer.size());
    entry.Begin(kOwnNode, boot_id_, ++batches_, leadership_.ingress_epoch());
    fill(entry);
    const auto bytes = entry.Finish();
    site_.log.push_back(std::make_shared<LogEntry>(
        LogEntry{.time_ns = Sim().wall_ns(), .bytes = {bytes.begin(), bytes.end()}}));
    driver_.Apply(position(), Sim().wall_ns(), bytes);
  }

  // The second site takes only entries that continue its own, and reports its last one.
  void ShipLog() {
    OffsitePosition& offsite = membership_.offsite();
    OffsiteRule rule([this](const CopyEnd& end) {
      return site_.log[static_cast<std::size_t>(end.position) - 1]->time_ns == end.time_ns;
    });
    const auto travel = [this] {
      SleepMs(Sim().Between(1, 15));
      return Sim().process().is_alive && Net().Connects(host_.name(), site_.second_site);
    };
    for (EntryLog& copy = site_.copy; Sim().process().is_alive;) {
      if (offsite.Covers(offsite.wanted())) {
        Sim().Wait(this, 300 * kNsPerMs);
      }
      const std::int64_t sent = position();
      if (travel() && std::ssize(copy) < sent &&
          (copy.empty() || copy.back() == site_.log[copy.size() - 1])) {
        copy.insert(copy.end(), site_.log.begin() + std::ssize(copy), site_.log.begin() + sent);
      }
      if (travel() && !copy.empty()) {
        rule.OnReport(OffsiteCopy::kStandby, {std::ssize(copy), copy.back()->time_ns});
        offsite.Confirm(rule.Confirmed(position()).position);
        if (const CopyEnd lost = rule.LostEntry({position(), driver_.time_ns()});
            lost.position != 0) {
          timeline_.OnLostEntry(lost.time_ns);
        }
      }
      site_.is_waived = site_.is_waived && offsite.confirmed() < position();
      offsite.SetWaived(site_.is_waived);
    }
  }

  Host& host_;
  SiteState& site_;
  const SystemClock clock_;
  const std::uint64_t boot_id_ = Sim().Entropy();
  std::uint64_t batches_ = 0;
  IoThread loop_;
  Leadership leadership_;
  ClusterMembership membership_{leadership_, {}, 0};
  PartitionView view_{site_.cluster};
  EventRing events_{8 * kRingBytes, 0, std::abort};
  IngressRing commands_{kRingBytes};
  IngressRing queries_{kRingBytes};
  MatchingEngine engine_{SmallPools(), events_};
  StateMachineDriver driver_{engine_, events_, clock_, {.node = kOwnNode, .boot_id = boot_id_}};
  TimelineKeeper timeline_{
      {.progress =
           [this] {
             return TimelineKeeper::Progress{leadership_.ingress_epoch(), driver_.rules(),
                                             position(), driver_.time_ns()};
           },
       .submit = [this](auto command) { return commands_.TryWrite(command); },
       .random = [] { return Sim().Entropy(); },
       .closes_markets = site_.closes_markets,
       .started_ns = site_.is_failover ? 0 : Sim().wall_ns(),
       .witnesses = site_.waits_for_copy ? kTimelineWitnesses : kTimelineCoordinator,
       // A run may skip minutes, and its witnesses always return.
       .witness_wait_ns = site_.is_impatient ? 100 * kNsPerMs : kNsPerDay}};
};

}  // namespace

Status RunNode(Host& host, SiteState& site) {
  Sim().Wait(&site, Sim().Between(1, 5'000) * kNsPerUs);  // no two hosts start at the same instant
  return Leader(host, site).Run();
}

std::shared_ptr<LogEntry> MakeSeed(const EntryLog& log, const EntryLog& backup) {
  DiscardingSink sink;
  MatchingEngine engine(SmallPools(), sink);
  ReplayLog(log, engine);
  if (backup.size() > log.size()) {
    MatchingEngine later(SmallPools(), sink);
    ReplayLog(backup, later);
    engine.TakeRecordsFrom(later);
  }
  engine.GuardLostTail();
  testing_support::MemorySnapshot snapshot;
  LOCKSTEP_ASSERT(engine.WriteSnapshot(snapshot));
  return std::make_shared<LogEntry>(
      LogEntry{.time_ns = Sim().wall_ns(), .bytes = snapshot.bytes(), .is_seed = true});
}

Result<BalanceSheet> AuditedBooks(const EntryLog& log) {
  DiscardingSink sink;
  MatchingEngine engine(SmallPools(), sink);
  ReplayLog(log, engine);
  LOCKSTEP_RETURN_IF_ERROR(engine.Audit());
  return engine.ReadBalanceSheet();
}

}  // namespace lockstep::continuity
