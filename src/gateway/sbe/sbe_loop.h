// One loop of the binary gateway: a thread with its connections and sessions, an event ring reader
// and timers.
//
// Every loop reads every event and stores the private events of all accounts, so any loop can serve
// any client's resend request.
//
// Threads: the constructing thread calls Start and Stop; any thread may call the other methods.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "base/threads/mailbox.h"
#include "client/routing/partition_view.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/gateway_counters.h"
#include "gateway/order_latencies.h"
#include "gateway/sbe/audited_commands.h"
#include "gateway/sbe/connection.h"
#include "gateway/sbe/sbe_server.h"
#include "gateway/sbe/session_services.h"
#include "market_data/feed.h"
#include "net/accepted_socket.h"
#include "net/connection_table.h"
#include "net/io_thread.h"
#include "net/port_counters.h"

namespace lockstep {

// The services that all loops of a gateway share; see SbeServer's constructor. Outlives the loops.
struct SbeLoopServices {
  const SbeServerConfig& config;
  const Clock& clock;
  const KeyStore& keys;
  IngressRing& commands;
  IngressRing& queries;
  MarketDataFeed* market_data;
  AuditLog* audit;
  ClusterMembership* cluster;
  PartitionView* partition;
  GatewayCounters& counters;
  ClusterCounters& cluster_counters;
  PortCounters& port_counters;
};

class SbeLoop final : public MarketDataSink, public ConnectionOwner {
 public:
  // The ids of this loop's sessions: `first`, `first` + `step`, …
  struct SessionIds {
    std::uint64_t first;
    std::uint64_t step;
  };

  SbeLoop(const SbeLoopServices& shared, EventRing::Reader& reader, SessionIds ids);
  ~SbeLoop() override;
  SbeLoop(const SbeLoop&) = delete;
  SbeLoop& operator=(const SbeLoop&) = delete;

  void Start();
  void Serve(AcceptedSocket accepted);
  void SetRefusal(GatewayRefusal refusal, const std::string& text);
  void AnnounceLeader(std::int32_t member);
  // Rejects new commands. The future is ready once every command has its response, cancel on
  // disconnect has run, and all connections are closed.
  [[nodiscard]] std::future<void> Drain();
  // Closes all connections and stops the thread. Idempotent.
  void Stop();
  void Deliver(std::span<const SubscriberId> subscribers,
               std::shared_ptr<const std::vector<std::byte>> framed_messages) override;

  [[nodiscard]] IoThread& thread() { return thread_; }
  [[nodiscard]] const OrderLatencies& latencies() const { return services_.egress.latencies(); }

 private:
  enum class DrainPhase : std::uint8_t { kNotDraining, kResponding, kCancelling, kClosing, kDone };
  struct Delivery {
    std::vector<SubscriberId> subscribers;
    std::shared_ptr<const std::vector<std::byte>> framed_messages;
  };

  void OnSessionEnded(Connection& connection) override;
  void OnClosed(Connection& connection) override;
  void AddConnection(AcceptedSocket accepted);
  void PumpEvents();
  void Doze();
  void DeliverPending();
  void OnTick();
  void OnAnnounced(SessionId session, const Result<std::uint64_t>& intent);
  void NotifyLeader(const LeaderHint& leader);
  void AdvanceDrain();
  [[nodiscard]] bool AnythingInFlight() const;
  [[nodiscard]] Connection* Find(std::uint64_t session) const;

  const Clock& clock_;
  std::unique_ptr<AuditedCommands> audited_;  // null: no audit log
  EventRing::Reader& reader_;
  SessionServices services_;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);

  // Declared after everything a connection uses: unexecuted work may hold its last reference.
  IoThread thread_{"sbe"};
  ConnectionTable table_;
  bool is_running_ = false;  // controlling thread only
  bool is_dozing_ = false;   // loop thread only, like all members below
  std::uint64_t next_session_;
  const std::uint64_t session_step_;
  std::unordered_map<std::uint64_t, std::shared_ptr<Connection>> connections_;  // by session
  DrainPhase drain_ = DrainPhase::kNotDraining;
  std::promise<void> drained_;

  Mailbox<Delivery> deliveries_;
  std::vector<Delivery> delivering_;  // loop thread only
};

}  // namespace lockstep
