// What all sessions of one loop of the binary gateway share: the ways to the engine and back, the commands in
// flight, and what the sessions must know of the cluster. It knows no sockets.
//
// Lifetime: outlives the sessions.
// Threads: the loop's.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "auth/key_store.h"
#include "base/clock.h"
#include "base/leadership.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "gateway/authenticator.h"
#include "gateway/cancel_on_disconnect.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/gateway_limits.h"
#include "gateway/ingress_adapter.h"
#include "gateway/private_event_store.h"
#include "gateway/sbe/audited_commands.h"
#include "lockstep_sbe/SessionError.h"
#include "market_data/feed.h"
#include "routing/partition_view.h"

namespace lockstep {

class Session;

// Why the gateway accepts no new commands now; error NONE: it does.
struct CommandStop {
  sbe::SessionError::Value error = sbe::SessionError::NONE;
  std::string text;
};

struct SessionServices final : EventObserver {
  // All outlive the services.
  struct Parts {
    const GatewayLimits& limits;
    const Clock& clock;
    const KeyStore& keys;
    IngressRing& commands;
    IngressRing& queries;
    EventRing::Reader& reader;
    NodeId node;
    MarketDataFeed* market_data;  // null: no market data here
    MarketDataSink* market_data_sink;
    GatewayCounters& counters;
    ClusterCounters& cluster_counters;
    ClusterMembership* cluster = nullptr;  // null: the node is alone
    AuditedCommands* audited = nullptr;    // null: operators' commands are not audited here
    PartitionView* partition = nullptr;    // null: all symbols belong to this node
  };
  explicit SessionServices(const Parts& parts);

  // Passes the events on that concern no single session.
  void OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) override;

  // Leadership has changed. Returns the leader if the sessions do not know it yet.
  [[nodiscard]] std::optional<LeaderHint> OnLeadership();
  // For a notice to all sessions that this member leads now.
  [[nodiscard]] LeaderHint Announce(std::int32_t member);

  // Cancels the account's orders if the session has asked for it.
  void OnSessionEnded(Session& session);

  const GatewayLimits& limits;
  const Clock& clock;
  GatewayCounters& counters;
  ClusterCounters& cluster_counters;
  CommandsInFlight in_flight;
  const Authenticator authenticator;
  IngressAdapter ingress;
  PrivateEventStore events;
  EgressPublisher egress;
  CancelOnDisconnect cancels;
  CommandStop stop;
  MarketDataFeed* const market_data;
  MarketDataSink* const market_data_sink;
  AuditedCommands* const audited;
  PartitionView* const partition;
  std::uint32_t rules = 0;                           // the rules number in force (protocol/rules.h)
  std::int32_t told_leader = Leadership::kNoLeader;  // to the sessions
};

}  // namespace lockstep
