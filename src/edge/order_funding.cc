#include "edge/order_funding.h"

#include <algorithm>
#include <chrono>
#include <string_view>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "gateway/api/cluster_routing.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kPause{20};
// Some clients give up after 5 s.
constexpr std::int64_t kTimeoutNs = 3 * kNsPerSecond;
// The HTTP status of the gateway's kFundsElsewhere error.
constexpr unsigned kFundsElsewhere = 500;

struct Shortfall {
  std::string asset;
  std::int64_t units = 0;
};

// Returns 0 units if the response reports no shortfall.
Shortfall ParseShortfall(const HttpResult& response) {
  if (response.status != kFundsElsewhere) {
    return {};
  }
  const auto read =
      ReadJson<Shortfall>(response.body, "the response", [](JsonReader& from, Shortfall& to) {
        if (const auto* const missing = from.Find("missing")) {
          const JsonReader reader(*missing);
          reader.Take("asset", to.asset);
          reader.Take("units", to.units);
        }
        return Status::Ok();
      });
  return read ? *read : Shortfall();
}

std::int64_t ParseUnitsSent(const HttpResult& response) {
  struct Sent {
    std::int64_t units = 0;
  };
  if (response.status != kHttpOk) {
    return 0;
  }
  const auto read = ReadJson<Sent>(response.body, "the response", [](JsonReader& from, Sent& to) {
    to.units = from.Number("units");
    return Status::Ok();
  });
  return read ? read->units : 0;
}

std::shared_ptr<const RelayedRequest> WithHeader(const RelayedRequest& order,
                                                 std::string_view header, std::string value) {
  auto request = std::make_shared<RelayedRequest>(order);
  request->headers.emplace_back(header, std::move(value));
  return request;
}

}  // namespace

struct OrderFunding::Order {
  std::string owner;
  std::shared_ptr<const RelayedRequest> request;
  ClusterCalls::Done done;
  std::int64_t until_ns = 0;
  std::string asset;
  std::vector<std::string> sources;  // clusters not yet tried
  std::int64_t first_shortfall = 0;
  std::int64_t fetched = 0;
};

void OrderFunding::Place(const std::string& owner,
                         const std::shared_ptr<const RelayedRequest>& order,
                         ClusterCalls::Done done) {
  auto placed = std::make_shared<Order>();
  placed->owner = owner;
  placed->request = order;
  placed->done = std::move(done);
  placed->until_ns = clock_.MonotonicNs() + kTimeoutNs;
  if (const auto state = state_()) {
    for (const PartitionCluster& cluster : state->map().clusters) {
      if (cluster.name != owner && !state->IsDown(cluster.name)) {
        placed->sources.push_back(cluster.name);
      }
    }
  }
  if (placed->sources.empty()) {
    return Finish(placed);
  }
  Attempt(placed);
}

void OrderFunding::Attempt(const std::shared_ptr<Order>& order) {
  calls_.Send(order->owner, ClusterCalls::Recipient::kLeader,
              WithHeader(*order->request, kMayTransferHeader, "1"),
              [this, order](HttpResult response) {
                const Shortfall missing = ParseShortfall(response);
                if (missing.units == 0) {
                  return order->done(std::move(response));
                }
                order->asset = missing.asset;
                OnShortfall(order, missing.units);
              });
}

void OrderFunding::OnShortfall(const std::shared_ptr<Order>& order, std::int64_t missing) {
  if (order->first_shortfall == 0) {
    order->first_shortfall = missing;
  }
  // The rest of the fetched funds is still in transit.
  const std::int64_t arrived = std::max<std::int64_t>(0, order->first_shortfall - missing);
  const std::int64_t in_transit = order->fetched - std::min(order->fetched, arrived);
  if (missing > in_transit) {
    return Fetch(order, missing - in_transit);
  }
  if (clock_.MonotonicNs() >= order->until_ns) {
    return Finish(order);
  }
  loop_.After(kPause, [this, order] { Attempt(order); });
}

void OrderFunding::Fetch(const std::shared_ptr<Order>& order, std::int64_t units) {
  if (order->sources.empty()) {
    return Finish(order);  // the wallets together do not hold enough
  }
  const std::string source = order->sources.back();
  order->sources.pop_back();
  const FundsFetch fetch{.to = order->owner, .asset = order->asset, .units = units};
  calls_.Send(source, ClusterCalls::Recipient::kLeader,
              WithHeader(*order->request, kFetchHeader, ToText(fetch)),
              [this, order, units](const HttpResult& response) {
                const std::int64_t sent = std::min(ParseUnitsSent(response), units);
                order->fetched += sent;
                if (sent < units) {
                  return Fetch(order, units - sent);
                }
                Attempt(order);
              });
}

// Without kMayTransferHeader, the response is final.
void OrderFunding::Finish(const std::shared_ptr<Order>& order) {
  calls_.Send(order->owner, ClusterCalls::Recipient::kLeader, order->request, order->done);
}

}  // namespace lockstep
