// What makes an exchange process a standalone exchange, a cluster member or a standby.
//
// Shape: the process calls the methods in the order of their declaration. If a start fails, it
// skips ahead to BeginStop.
// Lifetime: the sequencer and all parts outlive the role.
// Threads: any thread may call WaitsFor and Trouble; the main thread calls the other methods.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "auth/audit/audit_log.h"
#include "auth/listen_keys.h"
#include "base/limits.h"
#include "base/status.h"
#include "gateway/cluster_membership.h"
#include "history/history_recorder.h"
#include "net/web/web_server.h"
#include "node/config/exchange_config.h"
#include "node/dev/dev_setup.h"
#include "node/recovery/node_timeline.h"
#include "node/services/exchange_pools.h"
#include "node/services/node_keys.h"
#include "sequencer/aeron/ingress_gate.h"
#include "sequencer/log_clock.h"
#include "sequencer/sequencer_thread.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

struct RoleOptions {
  std::uint16_t node = 1;  // the id in commands and responses; 0 means none
  std::size_t batch_limit_bytes = limits::kMaxBatchBytes;
  std::int64_t replayed_up_to = -1;  // see state_machine_driver.h
  SequencerThreadOptions sequencer_thread{};
  // For how many further commands the engine's memory is pre-faulted.
  std::uint64_t prefault_commands = INT64_MAX;
  bool watches_before_ready = false;
  // The process must exit after its stop without destroying the role, which may block.
  bool skips_destruction = false;
};

class NodeRole {
 public:
  // The parts of the process that exist before its sequencer.
  struct LogParts {
    const LogClock& clock;
    Leadership& leadership;
    StateMachineDriver& driver;
    IngressRing& commands;
    IngressGate& ingress_gate;
    DurabilityGate snapshot_gate;
  };
  struct Parts {
    LogClock& clock;
    Leadership& leadership;
    StateMachineDriver& driver;
    IngressGate& ingress_gate;
    ExchangePools::Submit submit;
    ExchangePools& pools;
    HistoryRecorder& history;
    NodeTimeline& timeline;
    NodeKeys& keys;
    AuditLog& audit;
    DevSetup& dev_setup;
    ListenKeys& listen_keys;
    HttpHandler& listen_key_sync;
    IoThread& loop;                           // serves the role's routes
    ClusterMembership* membership = nullptr;  // the result of MakeMembership
  };
  struct Clients {
    WebServer* web = nullptr;  // null: the port was never opened
    bool were_served = false;
    std::function<bool()> are_held;  // whether requests wait here for the next leader
  };

  virtual ~NodeRole() = default;
  NodeRole(const NodeRole&) = delete;
  NodeRole& operator=(const NodeRole&) = delete;

  // ---- starting ----

  // Refuses another role's data, and replaces lost data if it may. Can wait for other nodes.
  [[nodiscard]] virtual Status PrepareData() = 0;
  // The settings, as this role has adjusted them.
  [[nodiscard]] const ExchangeConfig& config() const { return config_; }
  [[nodiscard]] virtual RoleOptions options() const = 0;
  // Null: the gateways have no other node to send clients to.
  [[nodiscard]] virtual std::unique_ptr<ClusterMembership> MakeMembership(
      Leadership& /*leadership*/) const {
    return nullptr;
  }
  // The process holds the data directory's lock, so the sequencer must not take it.
  [[nodiscard]] virtual std::unique_ptr<Sequencer> MakeSequencer(const LogParts& log) = 0;
  [[nodiscard]] virtual const SnapshotCounters& snapshot_counters(
      const EngineThread& engine) const {
    return engine.snapshot_counters();
  }
  void Attach(Parts parts) { parts_ = std::make_unique<const Parts>(std::move(parts)); }
  [[nodiscard]] virtual Status AddServices(Metrics& metrics, std::vector<WebRoute>& routes) = 0;
  virtual void StartServices() {}
  // Loads the newest snapshot, and replays the log or begins to.
  [[nodiscard]] virtual Status Recover() = 0;
  [[nodiscard]] virtual Status OnEngineStarted() { return Status::Ok(); }
  // Called repeatedly until the old entries are replayed, which may need an election first.
  virtual void WhileReplaying() {}
  // Waits for the entries that other nodes have. `give_up_ns` is a monotonic time.
  virtual void AwaitCatchUp(std::int64_t /*give_up_ns*/) {}
  virtual void OnCaughtUp() {}
  [[nodiscard]] virtual Status OnPortsOpen() { return Status::Ok(); }
  virtual void OnServing() {}

  // ---- running ----

  // Called a few times a second. May exit or restart the process.
  virtual void Watch() = 0;
  // Whether this node may log the commands that open accounts for the Auth service's users.
  [[nodiscard]] virtual bool MayOpenAccounts() const { return true; }
  [[nodiscard]] virtual bool WantsRestart() const { return false; }
  // For /healthz: what delays the start, and what is wrong after it. Empty: nothing.
  [[nodiscard]] virtual std::string WaitsFor() const { return {}; }
  [[nodiscard]] virtual std::optional<std::string> Trouble() const { return std::nullopt; }

  // ---- stopping ----

  // Called before the gateways drain.
  virtual void BeginStop() {}
  // Called after the sequencer thread has stopped, while the gateways still run.
  virtual void Stop(const Clients& /*clients*/) {}

 protected:
  explicit NodeRole(ExchangeConfig config) : config_(std::move(config)) {}

  [[nodiscard]] const Parts& parts() const { return *parts_; }
  [[nodiscard]] Status RefuseStandbyData() const;
  // Recovers without publishing the events that history already has. Those of the last
  // `republish_bytes` of the log are still published, because gateways need them for resends.
  [[nodiscard]] Status RecoverLog(Sequencer& sequencer, std::int64_t republish_bytes) const;

  ExchangeConfig config_;

 private:
  std::unique_ptr<const Parts> parts_;
};

[[nodiscard]] std::unique_ptr<NodeRole> MakeStandaloneRole(ExchangeConfig config);
[[nodiscard]] std::unique_ptr<NodeRole> MakeMemberRole(ExchangeConfig config);
[[nodiscard]] std::unique_ptr<NodeRole> MakeStandbyRole(ExchangeConfig config);

enum class ServerCommand : std::uint8_t { kExchange, kNode };

// The role that the settings describe; a promoted standby is a member. Changes nothing on disk.
// Fails if the settings do not suit the command, or if a promotion is unfinished.
[[nodiscard]] Result<std::unique_ptr<NodeRole>> ChooseRole(ServerCommand command,
                                                           ExchangeConfig config);

}  // namespace lockstep
