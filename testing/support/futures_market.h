// A market of perpetual futures for tests. In place of order books, each contract has a list of
// resting orders, the best one first.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <vector>

#include "engine/memory/arena.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/perpetual/risk/trade_settlement.h"

namespace lockstep::testing_futures {

inline constexpr std::int64_t kUsdt = 100'000'000;

struct RestingOrder {
  std::int64_t price_ticks;
  std::int64_t lots;
  std::uint32_t maker;
};

class FuturesMarket final : public FuturesHost {
 public:
  explicit FuturesMarket(const FuturesSizes& sizes)
      : arena_(FuturesState::ArenaBytes(sizes), false), state(arena_, sizes) {}

  // Orders that may open a holding. They count for the margin and never trade.
  void Rest(const FuturesOrder& order) {
    ChangeOpenOrders(state, order, order.notional);
    opening.push_back(order);
  }

  void CancelOrders(const MarginGroup& scope) override {
    std::erase_if(opening, [&](const FuturesOrder& order) {
      const std::uint32_t holding = state.FindPosition(order.account, order.contract, order.side);
      const bool is_in_scope =
          order.account == scope.account && state.MarginGroupOf(holding) == scope;
      if (is_in_scope) {
        ChangeOpenOrders(state, order, -order.notional);
      }
      return is_in_scope;
    });
  }

  void Trade(const ForcedOrder& order, ForcedTrades& trades) override {
    std::vector<RestingOrder>& book = books[order.contract];
    std::int64_t left = order.lots;
    while (left != 0 && !book.empty() &&
           (order.is_buy ? book.front().price_ticks <= order.limit_ticks
                         : book.front().price_ticks >= order.limit_ticks)) {
      RestingOrder& best = book.front();
      const std::int64_t lots = std::min(left, best.lots);
      trades.Book({.account = best.maker, .side = HoldingSide::kBoth}, lots, best.price_ticks);
      left -= lots;
      best.lots -= lots;
      if (best.lots == 0) {
        book.erase(book.begin());
      }
    }
  }

  void CancelExcessOrders(std::uint32_t /*account*/) override {}  // the tests have rules 7
  void CallMargin(const MarginGroup& scope) override { called.push_back(scope); }
  void Report(const PositionReport& report) override { reports.push_back(report); }

  // Makes the state empty, as before a snapshot is loaded.
  void Clear() {
    arena_.Clear();
    state.Reset();
  }

  // With an index that is not stale.
  void Open(std::uint32_t contract, const ContractSpec& terms, std::int64_t mark) {
    OpenContract(state, contract, terms, mark);
    SetStale(state, contract, false);
  }

 private:
  Arena arena_;

 public:
  FuturesState state;
  std::map<std::uint32_t, std::vector<RestingOrder>> books;
  std::vector<FuturesOrder> opening;
  std::vector<PositionReport> reports;
  std::vector<MarginGroup> called;
};

// Terms like those of the worked examples: prices in 0.01 USDT, quantities in 0.001.
inline ContractSpec SmallTerms() {
  ContractSpec terms{.price_scale = 2,
                     .quantity_scale = 3,
                     .maker_ppm = 200,
                     .taker_ppm = 500,
                     .liquidation_ppm = 5000,
                     .tier_count = 0,
                     .smallest_notional = 5 * kUsdt,
                     .tiers = {}};
  const auto tier = [](std::int64_t floor, std::int32_t leverage, std::int32_t rate_ppm) {
    return MarginTier{floor * kUsdt, 0, leverage, rate_ppm};
  };
  const MarginTier tiers[] = {tier(0, 125, 4'000), tier(50'000, 100, 5'000),
                              tier(250'000, 50, 10'000), tier(1'000'000, 20, 25'000),
                              tier(10'000'000, 10, 50'000)};
  terms.SetTiers(tiers);
  return terms;
}

}  // namespace lockstep::testing_futures
