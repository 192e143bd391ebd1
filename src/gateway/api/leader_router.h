// Routes signed requests that this node cannot serve now. The router redirects them to the leader,
// or holds them until a leader is known or this node can serve them.
//
//   the leader is known       307 immediately
//   no leader is known        held for up to `hold_ns`, then 503 with Retry-After
//   the command was in        treated as a new request, but held no longer than the original
//   flight and never logged   would have been (commands_in_flight.h)
//   a query on the leader     held until its read index is applied (base/leadership.h)
//
// On a standalone node, routing costs two null checks.
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "gateway/api/api_call.h"
#include "gateway/api/redirect_cache.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/commands_in_flight.h"
#include "net/io_thread.h"

namespace lockstep {

struct LeaderRouterLimits {
  // Some clients give up after 1 s.
  std::int64_t hold_ns = 800'000'000;
  std::size_t max_held = 16'384;
};

class LeaderRouter {
 public:
  // Commands need a node that accepts commands; queries also need it to hold the leader's lease,
  // and to have applied their read index.
  enum class Need : std::uint8_t { kCommands, kLease };
  using Serve = std::function<void()>;

  // `cluster` is null on a standalone node. `on_hold` keeps the loop awake for a held request.
  LeaderRouter(ClusterMembership* cluster, const LeaderRouterLimits& limits, const Clock& clock,
               IoThread& trading, const CommandsInFlight& in_flight, ClusterCounters& counters,
               std::function<void()> on_hold)
      : cluster_(cluster),
        limits_(limits),
        clock_(clock),
        trading_(trading),
        in_flight_(in_flight),
        counters_(counters),
        on_hold_(std::move(on_hold)) {}
  LeaderRouter(const LeaderRouter&) = delete;
  LeaderRouter& operator=(const LeaderRouter&) = delete;

  [[nodiscard]] bool is_clustered() const { return cluster_ != nullptr; }
  [[nodiscard]] ClusterMembership* cluster() const { return cluster_; }
  // Returns whether this node can serve a request that arrives now with this need.
  [[nodiscard]] bool Admits(Need need) const;

  // Redirects `call` to the leader. Returns false if no other leader is known.
  [[nodiscard]] bool Redirect(const ApiCall& call);
  // Holds `call` until its need is met, then calls `serve`. Redirects it instead if a leader appears
  // first, or responds 503 on timeout. If `serve` is null, the request is never served here.
  void Hold(const ApiCall& call, Need need, Serve serve, std::int64_t until_ns = INT64_MAX);
  // Redirects `call` if possible, and otherwise holds it.
  void Divert(const ApiCall& call, Need need, Serve serve, std::int64_t until_ns = INT64_MAX);

  // Schedules a Review, because an applied entry may be what a held query waits for.
  void OnApplied();
  // Serves, redirects or rejects the held requests. Call it when the leader changes, and a few
  // times a second.
  void Review();

 private:
  struct Held {
    ApiCall call;
    Need need;
    Serve serve;
    std::int64_t until_ns;
    std::uint64_t read_index;
    bool waits_for_leader;  // false: only for its read index, which is routine and not counted
  };

  [[nodiscard]] bool Leads(Need need) const;
  [[nodiscard]] bool Admits(Need need, std::uint64_t read_index) const;
  void RejectWithoutLeader(const ApiCall& call);

  ClusterMembership* const cluster_;
  const LeaderRouterLimits limits_;
  const Clock& clock_;
  IoThread& trading_;
  const CommandsInFlight& in_flight_;
  ClusterCounters& counters_;
  const std::function<void()> on_hold_;
  RedirectCache redirected_;
  std::vector<Held> held_;  // oldest first
  bool review_is_due_ = false;
};

}  // namespace lockstep
