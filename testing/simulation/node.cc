#include "testing/simulation/node.h"

#include <algorithm>
#include <span>

#include "base/assert.h"
#include "base/limits.h"
#include "base/time_units.h"

namespace lockstep::simulation {
namespace {

// The engine waits while a reader lags by this much. The rest of the ring covers one duty cycle: an
// auction among icebergs can end with a thousand trades in one entry.
constexpr std::size_t kMaxLagBytes = std::size_t{1} << 19U;
constexpr std::size_t kEventRingBytes = std::size_t{1} << 22U;
constexpr std::size_t kIngressRingBytes = std::size_t{1} << 16U;

EngineLimits LimitsWithSeed(std::uint64_t seed) {
  EngineLimits limits = EngineLimits::ForTests();
  limits.max_requests = 16'384;
  limits.hash_seed = seed;
  limits.writes_postings = true;
  return limits;
}

NodeId IdOf(std::int32_t member) { return NodeId(static_cast<std::uint16_t>(member + 1)); }

}  // namespace

class SimulatedNode::Witness final : public StateMachine {
 public:
  explicit Witness(SimulatedNode& node) : node_(node) {}

  [[nodiscard]] Status LoadSnapshot(SnapshotReader& reader) override {
    return node_.driver_.LoadSnapshot(reader);
  }
  void Apply(std::int64_t position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry) override {
    // Skip query responses and leadership events: they are not part of the log.
    node_.witness_reader_.Poll([](std::span<const std::byte> /*event*/) {}, SIZE_MAX);
    node_.driver_.Apply(position, timestamp_ns, entry);
    node_.log_checker_.OnEntry(node_.cursor_, position, timestamp_ns, entry, node_.driver_.digest(),
                               node_.witness_reader_);
  }
  void OnLeadership(std::int64_t term, std::int32_t leader) override {
    node_.driver_.OnLeadership(term, leader);
  }
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& writer) const override {
    return node_.driver_.WriteSnapshot(writer);
  }
  [[nodiscard]] std::uint64_t Digest() const override { return node_.driver_.Digest(); }
  [[nodiscard]] std::int64_t NextDeadlineNs() const override {
    return node_.driver_.NextDeadlineNs();
  }

 private:
  SimulatedNode& node_;
};

SimulatedNode::SimulatedNode(const NodeSetup& setup, Timeline& timeline, Network& network,
                             LogChecker& log_checker, Verdict& verdict)
    : name_(setup.name),
      address_(setup.addresses.Find(setup.member)->SbeAddress()),
      skips_read_index_(setup.planted == Planted::kSkipsReadIndex),
      disk_(setup.disk),
      timeline_(timeline),
      network_(network),
      log_checker_(log_checker),
      clock_(setup.machine_clock),
      membership_(leadership_, setup.addresses, setup.member),
      // The readers run on the same thread, so waiting for them would deadlock.
      events_(
          kEventRingBytes, 0,
          [] { AssertionFailed("one duty cycle fits into the event ring", __FILE__, __LINE__); }),
      gateway_reader_(events_.Attach()),
      router_reader_(events_.Attach()),
      witness_reader_(events_.Attach()),
      commands_(kIngressRingBytes),
      queries_(kIngressRingBytes),
      engine_(LimitsWithSeed(timeline.Below(UINT64_MAX)), events_),
      planted_(MakeFaulty(setup.planted, setup.member, engine_)),
      driver_(planted_ != nullptr ? *planted_ : engine_, events_, clock_,
              {.node = IdOf(setup.member).value(),
               .boot_id = boot_id_,
               .leadership = &leadership_,
               .replayed_up_to = 0}),
      log_clock_(clock_, driver_),
      sequencer_(
          {.member = setup.member,
           .members = static_cast<std::int32_t>(setup.addresses.members().size()),
           .seed = timeline.Below(UINT64_MAX),
           .heartbeat_interval_ns = setup.pace.heartbeat_ns,
           .heartbeat_timeout_ns = setup.pace.heartbeat_timeout_ns,
           .waits_for_majority = setup.planted != Planted::kRespondsBeforeCommit,
           .clock = &log_clock_,
           .disk = &setup.disk,
           .send = setup.send,
           .on_lost_entry =
               [this, &verdict] {
                 verdict.Fail(name_ + " has executed an entry that its leader does not have");
               }},
          leadership_),
      batcher_({.origin_node = IdOf(setup.member).value(),
                .boot_id = boot_id_,
                .batch_limit_bytes = limits::kMinBatchBytes,
                .tick_interval_ns = setup.pace.tick_ns,
                .lease_ns = setup.pace.heartbeat_timeout_ns - 2 * setup.pace.heartbeat_ns,
                .leadership = &leadership_},
               commands_, sequencer_, driver_, log_clock_),
      sequencer_thread_({}, batcher_, sequencer_, commands_, clock_),
      witness_(std::make_unique<Witness>(*this)),
      engine_thread_(
          {.entries_per_cycle = 1 + timeline.Below(4)}, sequencer_, *witness_, queries_,
          [this](std::span<const std::byte> query) {
            engine_.Query(query);
            events_.Publish();
          },
          clock_),
      router_(router_reader_),
      partition_(setup.cluster),
      gateway_({.clock = log_clock_,
                .keys = setup.keys,
                .commands = commands_,
                .queries = queries_,
                .reader = gateway_reader_,
                .cluster = membership_,
                .market_data = router_,
                .partition = setup.map == nullptr ? nullptr : &partition_,
                .node = IdOf(setup.member)},
               [this] { Wake(); }),
      cursor_({.name = setup.name}),
      listens_from_(sequencer_.appended_position()) {
  next_run_ns_.fill(INT64_MAX);
  partition_.Set(setup.map);
  if (setup.fix_book != nullptr) {
    fix_gateway_ = std::make_unique<SimulatedFixGateway>(
        fix::NodeParts{.clock = log_clock_,
                       .keys = setup.keys,
                       .commands = commands_,
                       .queries = queries_,
                       .node = IdOf(setup.member),
                       .cluster = &membership_,
                       .partition = setup.map == nullptr ? nullptr : &partition_,
                       .engine_position = [this] { return sequencer_.applied_position(); }},
        events_.Attach(), *setup.fix_book, timeline, [this] { Wake(); });
  }
  if (const Status recovered = sequencer_.Recover(*witness_); !recovered.ok()) {
    verdict.Fail(name_ + " cannot load its snapshot: " + recovered.message());
  }
  log_checker_.OnSnapshot(cursor_, sequencer_.applied_position(), driver_.digest());
  Schedule(kSequencer, 0);
  Tick();
}

void SimulatedNode::Receive(const MemberMessage& message) {
  sequencer_.Receive(message);
  Wake();
}

void SimulatedNode::Submit(std::span<const std::byte> command) {
  static_cast<void>(commands_.TryWrite(command));
  Wake();
}

// ---- scheduling ----

void SimulatedNode::SetMap(std::shared_ptr<const PartitionState> map) {
  if (const auto known = partition_.state(); map->map().epoch > known->map().epoch) {
    partition_.Set(std::move(map));
  }
}

bool SimulatedNode::HasWork(Thread thread) const {
  switch (thread) {
    case kSequencer:
      return commands_.IsNotified() || sequencer_.HasWork();
    case kEngine:
      return sequencer_.applied_position() < sequencer_.committed_position() || !queries_.Empty();
    case kGateway:
      return gateway_.HasWork();
    case kRouter:
      return !router_reader_.Empty();
    case kFixGateway:
      return fix_gateway_ != nullptr && fix_gateway_->HasWork();
    case kThreads:
      break;
  }
  return false;
}

void SimulatedNode::Wake() {
  for (std::size_t thread = 0; thread < kThreads; ++thread) {
    if (HasWork(static_cast<Thread>(thread)) && timeline_.now_ns() >= preempted_until_ns_[thread]) {
      // Sometimes another process has the core.
      if (timeline_.OneIn(500)) {
        preempted_until_ns_[thread] =
            timeline_.now_ns() + timeline_.Between(kNsPerMs, 30 * kNsPerMs);
      }
      Schedule(static_cast<Thread>(thread), timeline_.Between(500, 20'000));
    }
  }
}

void SimulatedNode::Schedule(Thread thread, std::int64_t delay_ns) {
  const std::int64_t at_ns = timeline_.now_ns() + delay_ns;
  if (next_run_ns_[thread] <= at_ns) {
    return;
  }
  next_run_ns_[thread] = at_ns;
  timeline_.After(delay_ns, [this, thread, at_ns, alive = std::weak_ptr(alive_)] {
    if (alive.expired() || next_run_ns_[thread] != at_ns) {
      return;  // the process has exited, or the thread ran earlier
    }
    next_run_ns_[thread] = INT64_MAX;
    if (const std::int64_t until_ns = std::max(paused_until_ns_, preempted_until_ns_[thread]);
        timeline_.now_ns() < until_ns) {
      Schedule(thread, until_ns - timeline_.now_ns());
      return;
    }
    const std::int64_t sleep_ns = RunOnce(thread);
    Wake();
    if (sleep_ns != INT64_MAX) {
      Schedule(thread, sleep_ns);
    }
  });
}

std::int64_t SimulatedNode::RunOnce(Thread thread) {
  switch (thread) {
    case kSequencer:
      sequencer_thread_.DoWork();
      if (skips_read_index_) {
        leadership_.OnOwnBatchAppended(0);
      }
      return std::max<std::int64_t>(std::min(sequencer_.MaxSleepNs(), batcher_.TickDueInNs()),
                                    1'000);
    case kEngine:
      // In production, the engine blocks mid-entry until the ring has space.
      if (std::max(gateway_reader_.LagBytes(), router_reader_.LagBytes()) < kMaxLagBytes &&
          (fix_gateway_ == nullptr || fix_gateway_->LagBytes() < kMaxLagBytes)) {
        engine_thread_.DoWork();
      }
      break;
    case kGateway:
      gateway_.DoWork();
      // The gateway may have new subscriptions for the router.
      Schedule(kRouter, timeline_.Between(500, 20'000));
      break;
    case kRouter:
      router_.DoWork();
      break;
    case kFixGateway:
      fix_gateway_->DoWork();
      break;
    case kThreads:
      break;
  }
  return INT64_MAX;
}

void SimulatedNode::Tick() {
  timeline_.After(std::int64_t{kGatewayTick.count()} * kNsPerMs,
                  [this, alive = std::weak_ptr(alive_)] {
                    if (alive.expired()) {
                      return;
                    }
                    if (timeline_.now_ns() >= paused_until_ns_) {
                      ListenIfComplete();
                      gateway_.OnTick();
                      if (fix_gateway_ != nullptr) {
                        fix_gateway_->OnTick();
                      }
                      // The engine thread checks whether a snapshot is due.
                      Schedule(kEngine, 0);
                      Wake();
                    }
                    Tick();
                  });
}

void SimulatedNode::ListenIfComplete() {
  if (disk_.is_in_doubt) {
    listens_from_ = kAfterDoubt;
    return;
  }
  if (listens_from_ == kAfterDoubt) {
    listens_from_ = sequencer_.committed_position();
  }
  if (listens_from_ != kListens && sequencer_.applied_position() >= listens_from_ &&
      router_reader_.Empty() && gateway_reader_.Empty()) {
    listens_from_ = kListens;
    network_.Listen(address_, gateway_);
    if (fix_gateway_ != nullptr) {
      network_.Listen(FixAddress(address_), *fix_gateway_);
    }
  }
}

}  // namespace lockstep::simulation
