// The state that all sessions of one binary gateway loop share: ingress, egress, in-flight commands
// and the view of the cluster. Knows nothing of sockets.
//
// Lifetime: outlives the sessions.
// Threads: the loop thread.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "auth/key_store.h"
#include "base/clock.h"
#include "base/leadership.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "client/routing/partition_view.h"
#include "gateway/authenticator.h"
#include "gateway/cancel_on_disconnect.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/gateway_limits.h"
#include "gateway/held_responses.h"
#include "gateway/ingress_adapter.h"
#include "gateway/outcome_meter.h"
#include "gateway/private_event_store.h"
#include "gateway/sbe/audited_commands.h"
#include "gateway/sbe/held_queries.h"
#include "gateway/shares/customer_share.h"
#include "lockstep_sbe/SessionError.h"
#include "market_data/feed.h"
#include "market_data/packet_store.h"

namespace lockstep {

class Session;

// Why the gateway currently rejects new commands; error NONE means it accepts them.
struct CommandStop {
  sbe::SessionError::Value error = sbe::SessionError::NONE;
  std::string text;
};

struct SessionServices final : EventObserver {
  // All parts must outlive the services.
  struct Parts {
    const GatewayLimits& limits;
    const Clock& clock;
    const KeyStore& keys;
    IngressRing& commands;
    IngressRing& queries;
    EventRing::Reader& reader;
    NodeId node;
    MarketDataFeed* market_data;  // null: this gateway has no market data
    MarketDataSink* market_data_sink;
    GatewayCounters& counters;
    ClusterCounters& cluster_counters;
    ClusterMembership* cluster = nullptr;       // null: the node is standalone
    AuditedCommands* audited = nullptr;         // null: admin commands are not audited here
    PartitionView* partition = nullptr;         // null: all symbols belong to this node
    const PacketStore* feed_packets = nullptr;  // null: this node has no UDP feed
    CustomerShares* shares = nullptr;           // null: customers have no limits
    bool meters_disk = false;                   // true on one loop of a node
    HeldResponses::After after = nullptr;       // needed if the cluster has a second site
  };
  explicit SessionServices(const Parts& parts);

  // Forwards the events that are not specific to a session.
  void OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) override;

  // Handles a leadership change. Returns the leader if the sessions have not been notified yet.
  [[nodiscard]] std::optional<LeaderHint> OnLeadership();
  // Records `member` as the announced leader, and returns the hint to send to all sessions.
  [[nodiscard]] LeaderHint Announce(std::int32_t member);

  // Cancels the account's orders if the session requested cancel on disconnect.
  void OnSessionEnded(Session& session);

  const GatewayLimits& limits;
  const Clock& clock;
  GatewayCounters& counters;
  ClusterCounters& cluster_counters;
  CommandsInFlight in_flight;
  HeldQueries held_queries;
  HeldResponses held_responses;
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
  const PacketStore* const feed_packets;
  CustomerShares* const shares;
  const bool meters_disk;
  FreeCommandMeter free_commands;
  std::set<std::uint32_t> contracts;  // the symbols on which an order can close a position
  std::uint32_t rules = 0;            // the active rules (protocol/rules.h)
  std::int32_t announced_leader = Leadership::kNoLeader;  // last sent to the sessions
};

}  // namespace lockstep
