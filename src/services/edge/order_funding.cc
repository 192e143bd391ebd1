#include "services/edge/order_funding.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/counter.h"
#include "base/time_units.h"
#include "client/routing/partition_map.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kPause{20};
// Some clients give up after 5 s.
constexpr std::int64_t kTimeoutNs = 3 * kNsPerSecond;
// Most transfers arrive within this time.
constexpr std::int64_t kTransferNs = 200 * kNsPerMs;

// The progress of fetching one asset for one request.
class AssetNeed {
 public:
  explicit AssetNeed(std::vector<std::string> sources) : sources_(std::move(sources)) {}

  // Records the newest shortfall, and returns the units to fetch now. `funded_count`: see
  // FundedCounts.
  //
  // No cluster says that a transfer has arrived; only a smaller shortfall shows it. But another
  // order may have taken the funds. So fetch again if the wallet is in use and the shortfall
  // persists. An idle wallet means a stalled transfer, which more transfers would not help.
  std::int64_t Update(std::int64_t missing, std::uint64_t funded_count, std::int64_t now_ns) {
    is_in_use_ = is_in_use_ || missing != missing_ || funded_count != funded_count_;
    in_transit_ -= std::clamp<std::int64_t>(missing_ - missing, 0, in_transit_);
    missing_ = missing;
    funded_count_ = funded_count;
    if (sources_.empty()) {
      return 0;
    }
    return is_in_use_ && now_ns - fetched_ns_ >= kTransferNs ? missing : missing - in_transit_;
  }

  // A source that sends less than `wanted` has no more.
  void OnFetched(std::int64_t wanted, std::int64_t sent, std::int64_t now_ns) {
    in_transit_ += sent;
    fetched_ns_ = now_ns;
    is_in_use_ = false;
    if (sent < wanted) {
      sources_.pop_back();
    }
  }

  void AskAgain(std::vector<std::string> sources) { sources_ = std::move(sources); }

  // The cluster to ask next; null if none has funds left.
  [[nodiscard]] const std::string* source() const {
    return sources_.empty() ? nullptr : &sources_.back();
  }
  [[nodiscard]] std::int64_t in_transit() const { return in_transit_; }

 private:
  std::vector<std::string> sources_;
  std::int64_t missing_ = 0;
  std::int64_t in_transit_ = 0;  // an estimate
  std::int64_t fetched_ns_ = 0;
  std::uint64_t funded_count_ = 0;
  bool is_in_use_ = false;  // the wallet has changed since the last fetch
};

}  // namespace

bool PlacesSpotOrders(const Endpoint& endpoint) {
  switch (endpoint.id) {
    case EndpointId::kPlaceOrder:
    case EndpointId::kCancelReplace:
    case EndpointId::kPlaceBatch:
    case EndpointId::kPlaceOldOco:
    case EndpointId::kPlaceOco:
    case EndpointId::kPlaceOto:
    case EndpointId::kPlaceOtoco:
    case EndpointId::kPlaceOpo:
    case EndpointId::kPlaceOpoco:
      return true;
    default:
      return false;
  }
}

struct OrderFunding::Order {
  Placement placement;
  std::shared_ptr<FundedRequest> request;
  std::int64_t until_ns = 0;
  std::string owner;             // the cluster that gets the funds
  bool has_stray_funds = false;  // some were on their way to an earlier owner
  std::vector<std::string> sources;
  std::map<std::string, AssetNeed> needs;                // by asset
  std::set<std::pair<std::string, std::int64_t>> asked;  // the source and units of each fetch
  std::shared_ptr<Counter> funded_count;                 // null before the first shortfall
};

void OrderFunding::Place(Placement placement, std::shared_ptr<FundedRequest> request) {
  auto order = std::make_shared<Order>();
  order->placement = std::move(placement);
  order->request = std::move(request);
  order->until_ns = clock_.MonotonicNs() + kTimeoutNs;
  Aim(*order);
  if (order->sources.empty()) {
    return order->request->Finish();
  }
  Attempt(order);
}

// Starts to collect funds for the cluster that has the symbol now.
void OrderFunding::Aim(Order& order) const {
  order.owner = order.request->owner();
  for (const auto& [asset, need] : std::exchange(order.needs, {})) {
    order.has_stray_funds = order.has_stray_funds || need.in_transit() > 0;
  }
  order.funded_count = nullptr;
  order.sources.clear();
  if (const auto state = state_()) {
    for (const PartitionCluster& cluster : state->map().clusters) {
      if (cluster.name != order.owner && !state->IsDown(cluster.name)) {
        order.sources.push_back(cluster.name);
      }
    }
  }
}

void OrderFunding::Attempt(const std::shared_ptr<Order>& order) {
  order->request->Attempt([this, order](const Shortfalls& shortfalls) {
    if (!shortfalls.empty()) {
      OnShortfalls(order, shortfalls);
    } else if (order->funded_count != nullptr) {
      Count(*order->funded_count);
    }
  });
}

void OrderFunding::OnShortfalls(const std::shared_ptr<Order>& order, const Shortfalls& shortfalls) {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (now_ns >= order->until_ns) {
    return order->request->Finish();
  }
  if (order->request->owner() != order->owner) {
    Aim(*order);
  }
  if (order->funded_count == nullptr) {
    order->funded_count = funded_counts_->Of(order->owner, order->placement.client);
  }
  bool expects_funds = false;
  for (const auto& [asset, missing] : shortfalls) {
    AssetNeed& need = order->needs.try_emplace(asset, order->sources).first->second;
    if (const std::int64_t units = need.Update(missing, *order->funded_count, now_ns); units > 0) {
      return Fetch(order, asset, units);
    }
    expects_funds = expects_funds || need.in_transit() >= (order->placement.is_batch ? 1 : missing);
  }
  if (expects_funds) {
    return loop_.After(kPause, [this, order] { Attempt(order); });
  }
  if (!order->has_stray_funds) {
    return order->request->Finish();  // the wallets together do not hold enough
  }
  // The earlier owner can send those funds on only after they have arrived there.
  for (auto& [asset, need] : order->needs) {
    need.AskAgain(order->sources);
  }
  loop_.After(std::chrono::milliseconds(kTransferNs / kNsPerMs), [this, order] { Attempt(order); });
}

void OrderFunding::Fetch(const std::shared_ptr<Order>& order, const std::string& asset,
                         std::int64_t units) {
  const std::string source = *order->needs.at(asset).source();
  FundsFetch fetch{.to = order->owner, .asset = asset, .units = units};
  // A cluster takes a second fetch of the same amount for a retry, and would send nothing.
  while (!order->asked.emplace(source, fetch.units).second) {
    ++fetch.units;
  }
  order->request->Fetch(source, fetch, [this, order, asset, units](std::int64_t sent) {
    AssetNeed& need = order->needs.at(asset);
    need.OnFetched(units, sent, clock_.MonotonicNs());
    if (sent < units && need.source() != nullptr) {
      return Fetch(order, asset, units - sent);
    }
    Attempt(order);
  });
}

std::shared_ptr<Counter> FundedCounts::Of(const std::string& owner, const std::string& client) {
  const std::pair key(owner, client);
  const std::lock_guard lock(mutex_);
  auto count = counts_[key].lock();
  if (count == nullptr) {
    std::erase_if(counts_, [](const auto& entry) { return entry.second.expired(); });
    count = std::make_shared<Counter>(0);
    counts_[key] = count;
  }
  return count;
}

}  // namespace lockstep
