// One process of a simulated cluster: the production rings, sequencer thread, engine and gateway,
// wired together as in node/exchange_process.h. Threads are simulated: a thread with work usually
// runs its next duty cycle soon, and occasionally much later.
//
// Destroying this object simulates a crash; the machine's clock and disk survive.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include "auth/key_store.h"
#include "base/leadership.h"
#include "base/os/smooth_clock.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "client/routing/partition_view.h"
#include "engine/matching_engine.h"
#include "gateway/cluster_membership.h"
#include "market_data/events_router.h"
#include "sequencer/batcher.h"
#include "sequencer/engine_thread.h"
#include "sequencer/log_clock.h"
#include "sequencer/sequencer_thread.h"
#include "sequencer/state_machine_driver.h"
#include "testing/simulation/fix_gateway.h"
#include "testing/simulation/gateway.h"
#include "testing/simulation/log_checker.h"
#include "testing/simulation/pace.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/simulated_sequencer.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

// The environment in which a process starts.
struct NodeSetup {
  std::int32_t member = 0;
  std::string name;            // for messages
  ClusterAddresses addresses;  // of all members
  const KeyStore& keys;
  const Clock& machine_clock;
  SimulatedDisk& disk;
  std::function<void(std::int32_t to, const MemberMessage& message)> send;
  Planted planted = Planted::kNothing;
  std::string cluster;                        // the cluster's name
  std::shared_ptr<const PartitionState> map;  // null: all symbols belong to this cluster
  Pace pace = {};
  FixBook* fix_book = nullptr;  // null: the node has no FIX port
};

class SimulatedNode {
 public:
  // Loads the newest snapshot. Starts listening once the log on its disk has been applied, as
  // ExchangeProcess::AwaitMarket does.
  SimulatedNode(const NodeSetup& setup, Timeline& timeline, Network& network,
                LogChecker& log_checker, Verdict& verdict);
  SimulatedNode(const SimulatedNode&) = delete;
  SimulatedNode& operator=(const SimulatedNode&) = delete;

  // A message from another member has arrived.
  void Receive(const MemberMessage& message);
  // Stalls all threads for this long, as on a machine without a free core.
  void Pause(std::int64_t pause_ns) { paused_until_ns_ = timeline_.now_ns() + pause_ns; }
  // Submits a command that bypasses the gateway. The command may be lost.
  void Submit(std::span<const std::byte> command);
  // Maps may arrive out of order.
  void SetMap(std::shared_ptr<const PartitionState> map);
  void RequestSnapshot() { engine_thread_.RequestSnapshot(); }

  [[nodiscard]] SimulatedSequencer& sequencer() { return sequencer_; }
  [[nodiscard]] bool AcceptsCommands() const { return membership_.AcceptsCommands(); }
  // The number of log entries that this replica has applied.
  [[nodiscard]] std::size_t applied() const { return cursor_.next; }
  [[nodiscard]] const MatchingEngine& engine() const { return engine_; }
  [[nodiscard]] const EventsRouter& router() const { return router_; }

 private:
  // Sits between the engine thread and the driver, and reports each entry to the log checker.
  class Witness;
  static constexpr std::int64_t kListens = -1;
  static constexpr std::int64_t kAfterDoubt = -2;
  enum Thread : std::size_t { kSequencer, kEngine, kGateway, kRouter, kFixGateway, kThreads };

  [[nodiscard]] bool HasWork(Thread thread) const;
  // Schedules each thread that has work.
  void Wake();
  void Schedule(Thread thread, std::int64_t delay_ns);
  // Runs one duty cycle. Returns the delay until the thread wakes by itself.
  std::int64_t RunOnce(Thread thread);
  void Tick();
  void ListenIfComplete();

  const std::string name_;
  const std::string address_;
  const bool skips_read_index_;
  const SimulatedDisk& disk_;
  Timeline& timeline_;
  Network& network_;
  LogChecker& log_checker_;
  const SmoothClock clock_;
  const std::uint64_t boot_id_ = static_cast<std::uint64_t>(clock_.WallNs());
  Leadership leadership_;
  ClusterMembership membership_;
  EventRing events_;
  EventRing::Reader& gateway_reader_;
  EventRing::Reader& router_reader_;
  EventRing::Reader& witness_reader_;
  IngressRing commands_;
  IngressRing queries_;
  MatchingEngine engine_;
  std::unique_ptr<StateMachine> planted_;  // null: no fault is planted in the engine
  StateMachineDriver driver_;
  LogClock log_clock_;
  SimulatedSequencer sequencer_;
  Batcher batcher_;
  SequencerThread sequencer_thread_;
  std::unique_ptr<StateMachine> witness_;
  EngineThread engine_thread_;
  EventsRouter router_;
  PartitionView partition_;
  SimulatedGateway gateway_;
  std::unique_ptr<SimulatedFixGateway> fix_gateway_;  // may be null
  LogChecker::Cursor cursor_;
  std::int64_t listens_from_;  // a log position; kListens: listening; kAfterDoubt: not yet known
  std::int64_t paused_until_ns_ = 0;
  std::array<std::int64_t, kThreads> preempted_until_ns_{};
  std::array<std::int64_t, kThreads> next_run_ns_;  // INT64_MAX: not scheduled
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
};

}  // namespace lockstep::simulation
