// Signed requests at a node that may not serve them now. The gate sends them to the leader, or
// holds them until the leader is known or this node may serve them.
//
//   the leader is known       307 at once
//   no leader is known        held for up to `hold_ns`; then 503 with Retry-After
//   the command was in        a new request, held no longer than its result would have been
//   flight and never happened (commands_in_flight.h)
//
// On a node that is alone, all of this is two comparisons with null.
// Threads: the trading loop alone.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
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
  // Commands need a node that takes them; questions need one that holds its lease too.
  enum class Need : std::uint8_t { kCommands, kLease };
  using Serve = std::function<void()>;

  // `cluster` null: the node is alone.
  LeaderRouter(ClusterMembership* cluster, const LeaderRouterLimits& limits, const Clock& clock,
               IoThread& trading, const CommandsInFlight& in_flight, ClusterCounters& counters)
      : cluster_(cluster),
        limits_(limits),
        clock_(clock),
        trading_(trading),
        in_flight_(in_flight),
        counters_(counters) {}
  LeaderRouter(const LeaderRouter&) = delete;
  LeaderRouter& operator=(const LeaderRouter&) = delete;

  [[nodiscard]] bool is_clustered() const { return cluster_ != nullptr; }
  [[nodiscard]] ClusterMembership* cluster() const { return cluster_; }
  // Whether a request that needs this may be served here and now.
  [[nodiscard]] bool Admits(Need need) const;

  // Answers `call` with the leader's address. False: no other leader is known.
  [[nodiscard]] bool Redirect(const ApiCall& call);
  // Answers `call` with the leader's address or 503, unless Admits(need) comes first: then calls
  // `serve`, which answers it. Null: the request cannot be served here any more, and gets 503.
  void Hold(const ApiCall& call, Need need, Serve serve, std::int64_t until_ns = INT64_MAX);
  // Redirect, or Hold.
  void Divert(const ApiCall& call, Need need, Serve serve, std::int64_t until_ns = INT64_MAX);

  // An entry has been applied, which may have extended the lease: reviews what is held, soon.
  void OnApplied();
  // Serves, redirects or refuses what is held, as things stand now. To be called when the leader
  // changes, and a few times a second.
  void Review();

 private:
  struct Held {
    ApiCall call;
    Need need;
    Serve serve;
    std::int64_t until_ns;
  };

  void RefuseWithoutLeader(const ApiCall& call);

  ClusterMembership* const cluster_;
  const LeaderRouterLimits limits_;
  const Clock& clock_;
  IoThread& trading_;
  const CommandsInFlight& in_flight_;
  ClusterCounters& counters_;
  RedirectCache redirected_;
  std::vector<Held> held_;  // oldest first
  bool review_is_due_ = false;
};

}  // namespace lockstep
