#include "apps/demo/launch/failover_drill.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "client/rest/spot_api.h"

namespace lockstep {
namespace {

constexpr std::size_t kOrdersOnEachSide = 100;  // before the kill, and after it
constexpr std::chrono::milliseconds kDrillOrderGap{5};
// Half of the simulated price, so that an order never trades.
constexpr std::int64_t kDrillPriceE8 = 30'000'00'000'000;
constexpr std::int64_t kDrillQuantityE8 = 100'000;

Result<std::vector<SpotOrder>> FetchOrdersFrom(SpotApi& api, std::uint64_t order_id) {
  std::vector<SpotOrder> orders;
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page, api.AllOrders(kDrillSymbol, order_id));
    orders.insert(orders.end(), page.begin(), page.end());
    // The bots keep adding orders, but far fewer than a page between two requests.
    if (page.size() < 1'000) {
      return orders;
    }
    order_id = page.back().order_id + 1;
  }
}

}  // namespace

Result<DrillResult> RunFailoverDrill(const std::string& http_address, const Credentials& key,
                                     const std::function<void()>& kill_leader) {
  const SystemClock clock;
  const std::int64_t drill_id = clock.WallNs();
  SpotApi api(http_address, key);
  std::vector<DrillAcknowledgement> acknowledgements;
  std::atomic<std::size_t> count = 0;
  std::atomic<std::size_t> wanted = SIZE_MAX;
  std::atomic<bool> has_failed = false;
  Status failure;
  std::thread trader([&] {
    while (count < wanted) {
      const std::string id = fmt::format("drill-{}-{}", drill_id, count.load());
      const auto order = api.PlaceOrder({.symbol = kDrillSymbol,
                                         .side = "BUY",
                                         .type = "LIMIT",
                                         .time_in_force = "IOC",
                                         .price_e8 = kDrillPriceE8,
                                         .quantity_e8 = kDrillQuantityE8,
                                         .client_order_id = id});
      if (!order) {
        failure = order.error();
        has_failed = true;
        return;
      }
      acknowledgements.push_back({id, order->order_id, clock.MonotonicNs()});
      ++count;
      std::this_thread::sleep_for(kDrillOrderGap);
    }
  });
  while (count < kOrdersOnEachSide && !has_failed) {
    std::this_thread::sleep_for(kDrillOrderGap);
  }
  const std::int64_t killed_ns = clock.MonotonicNs();
  if (!has_failed) {
    kill_leader();
  }
  wanted = count + kOrdersOnEachSide;
  trader.join();
  LOCKSTEP_RETURN_IF_ERROR(failure);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto recorded,
                            FetchOrdersFrom(api, acknowledgements.front().order_id));
  return JudgeDrill(acknowledgements, killed_ns, recorded);
}

DrillResult JudgeDrill(std::span<const DrillAcknowledgement> acknowledgements,
                       std::int64_t killed_ns, std::span<const SpotOrder> recorded) {
  DrillResult result{.acknowledged = acknowledgements.size()};
  std::int64_t previous_ns = killed_ns;
  for (const DrillAcknowledgement& acknowledged : acknowledgements) {
    if (acknowledged.received_ns > killed_ns) {
      result.pause_ns = std::max(result.pause_ns, acknowledged.received_ns - previous_ns);
    }
    previous_ns = acknowledged.received_ns;
    std::size_t copies = 0;
    for (const SpotOrder& order : recorded) {
      if (order.client_order_id == acknowledged.client_order_id) {
        ++copies;
        result.survived += order.order_id == acknowledged.order_id ? 1U : 0U;
      }
    }
    result.duplicated += copies > 1 ? 1U : 0U;
  }
  return result;
}

}  // namespace lockstep
