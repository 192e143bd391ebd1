// Checks invariants 1, 4 and 5 of docs/internals/simulation.md at each successful response of a
// cluster.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "net/client/http_client.h"
#include "testing/continuity/cluster_sites.h"
#include "testing/continuity/node_program.h"
#include "testing/continuity/world.h"

namespace lockstep::continuity {

class ResponseChecker {
 public:
  explicit ResponseChecker(World& world) : world_(world) {}

  // Call before the cluster starts again. No command tells a cluster of a silent loss.
  void OnLoss(ClusterSites& cluster, bool is_silent);
  void OnResponse(const std::string& server, const HttpCall& call, const HttpResult& result);
  // Whether no witness has shown the cluster its last silent loss yet.
  [[nodiscard]] bool IsUnheard(ClusterSites& cluster) {
    return losses_[cluster.host().name()].is_unheard;
  }

 private:
  struct Loss {
    std::int64_t wall_ns = 0;  // when it happened, or when the cluster heard of it
    std::int64_t position = 0;
    bool is_unheard = false;  // no part that knows better has reached the cluster yet
    bool stops_transfers = false;
    bool stops_withdrawals = false;
    bool stops_orders = false;
  };
  struct Meaning {
    std::string text;
    std::shared_ptr<const LogEntry> entry;
  };

  void FollowLoss(ClusterSites& cluster, std::string_view path, const HttpCall& call);
  void CheckRefusals(ClusterSites& cluster, std::string_view path, const HttpCall& call);
  void CheckIds(ClusterSites& cluster, std::string_view path, const HttpCall& call,
                const std::string& response);
  void CheckRepairs(std::string_view path, const HttpCall& call);
  // With an entry, the meaning holds only while that entry survives.
  void Define(const std::string& id, const Meaning& meaning);

  World& world_;
  std::map<std::string, Loss> losses_;  // by host
  std::map<std::string, Meaning> meanings_;
};

}  // namespace lockstep::continuity
