// The state that all FIX sessions of one loop share. Knows nothing of sockets or threads: the owner
// calls egress.Poll and in_flight.OnTick, and runs posted work.
//
// Lifetime: outlives the sessions.
// Threads: the loop thread; any thread may call `post`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>

#include "auth/key_store.h"
#include "base/clock.h"
#include "base/os/smooth_clock.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "gateway/authenticator.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/gateway_limits.h"
#include "gateway/ingress_adapter.h"
#include "gateway/shares/customer_share.h"
#include "market_data/feed.h"
#include "protocol/reference_data.h"

namespace lockstep {
class History;
class PartitionView;
class SessionHistory;
}  // namespace lockstep

namespace lockstep::fix {

// What the loops borrow from their node. Everything must outlive them.
struct NodeParts {
  const Clock& clock;
  const KeyStore& keys;
  IngressRing& commands;
  IngressRing& queries;
  NodeId node = NodeId(1);
  GatewayLimits limits = {};
  bool accepts_passwords = false;  // a Logon over TLS may carry the secret instead of a signature
  History* history = nullptr;      // these three are null only in tests
  SessionHistory* session_history = nullptr;
  MarketDataFeed* market_data = nullptr;
  ClusterMembership* cluster = nullptr;  // null: the node is standalone
  PartitionView* partition = nullptr;    // null: all symbols belong to this cluster
  // The engine's log position, which may be ahead of the loop's. Null if it never is.
  std::function<std::int64_t()> engine_position = nullptr;
  CustomerShares* shares = nullptr;  // null: customers have no limits
};

struct Services final : NodeParts, EventObserver {
  using Post = std::function<void(std::function<void()>)>;

  Services(const NodeParts& parts, EventRing::Reader& reader, Counters& fix_counters,
           ClusterCounters& cluster_counters, Post post_to_loop);

  void OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) override;

  // Writes and counts a command. False: the ring is full, or the node accepts no commands.
  [[nodiscard]] bool Submit(std::span<std::byte> command, const Origin& origin,
                            std::int64_t received_ns);
  [[nodiscard]] bool Submit(std::span<std::byte> command, const Origin& origin) {
    return Submit(command, origin, wall_ns);
  }
  // Counts a command that the ring has taken or refused, and returns `is_written`.
  bool CountWrite(bool is_written);
  // Whether the customer has used up its share of a low disk, or its free commands. If so, refuse
  // the command: it could wait for a day, and hold up the session's cancels.
  [[nodiscard]] bool LacksDiskRoom(AccountId account, std::span<const std::byte> command) const;

  // The log position that history must reach before a read includes all that a client has seen.
  [[nodiscard]] std::int64_t PositionToRead() const;

  // The owner calls this before it hands input, events, posted work or a tick to the sessions.
  void ReadClock() {
    wall_ns = clock.WallNs();
    machine_ns = following_clock == nullptr ? wall_ns : following_clock->MachineNs();
    monotonic_ns = clock.MonotonicNs();
  }

  // Whether a client's SendingTime is current by either clock.
  [[nodiscard]] bool IsCurrent(std::int64_t sent_ns, std::int64_t max_age_ns,
                               std::int64_t max_lead_ns) const {
    const auto fits = [&](std::int64_t now_ns) {
      return sent_ns >= now_ns - max_age_ns && sent_ns <= now_ns + max_lead_ns;
    };
    return fits(machine_ns) || fits(wall_ns);
  }

  const FollowingClock* const following_clock = dynamic_cast<const FollowingClock*>(&clock);
  Counters& counters;
  // Runs work on the loop later. The session that has posted it may be gone by then.
  const Post post;
  const Authenticator authenticator;
  CommandsInFlight in_flight;
  IngressAdapter ingress;
  EgressPublisher egress;
  ReferenceData reference;        // also has the active rules
  std::int64_t log_position = 0;  // the newest entry whose events have all arrived
  // As of ReadClock, so that a message costs no clock call.
  std::int64_t wall_ns = 0;     // log time, which follows a step of the system clock only slowly
  std::int64_t machine_ns = 0;  // for SendingTime, which clients compare with their own clocks
  std::int64_t monotonic_ns = 0;
};

}  // namespace lockstep::fix
