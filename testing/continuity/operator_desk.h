// The operator, who knows the manual and the custody's record. All methods block.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "net/http_request.h"
#include "recovery/reconcile/reconciler.h"
#include "testing/continuity/api_calls.h"
#include "testing/continuity/cluster_sites.h"
#include "testing/continuity/world.h"

namespace lockstep::continuity {

class OperatorDesk {
 public:
  explicit OperatorDesk(World& world) : world_(world) {}

  void OpenExchange();
  // One random act of a normal day, which may fail.
  void Act();
  void Migrate(const std::string& symbol, const std::string& to);
  void Freeze();
  void CancelEverywhere();
  // Posts prices, and skips the seconds until the contract accepts orders.
  void StartIndex();

  // Enters the cluster's current site into the map, and into the connector's settings.
  Reply Announce(ClusterSites& cluster);
  // `lockstep admin reconcile --apply`, killed after `max_requests`.
  Reply Reconcile(bool has_custody_record, std::int64_t max_requests = INT64_MAX);
  // Repeats those without a response, or all after a loss behind the off-site position.
  void RepeatAdjustments();

  // From the last complete reconciliation.
  [[nodiscard]] const std::vector<MoneyReport::Shortfall>& shortfalls() const {
    return shortfalls_;
  }

 private:
  Reply AskCoordinator(HttpMethod method, const std::string& target);
  Reply List(const std::string& symbol, ClusterSites& cluster);
  void Adjust(const std::string& cluster, std::int64_t coins);
  Reply PostPrice();
  [[nodiscard]] CustodyRecord ReadCustodyRecord() const;

  World& world_;
  std::int64_t steps_arrive_ns_ = 0;  // those of a reconciliation that got no response
  bool asks_second_coordinator_ = false;
  int symbols_ = 0;
  std::vector<MoneyReport::Shortfall> shortfalls_;
};

}  // namespace lockstep::continuity
