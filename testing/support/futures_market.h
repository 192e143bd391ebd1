// A perpetual futures market for tests. Instead of an order book, each contract has a list of
// resting orders, best price first.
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

  // Adds an order that may open a position. The order counts towards margin and never trades.
  void Rest(const FuturesOrder& order) {
    ChangeOpenOrders(state, order, order.notional);
    opening.push_back(order);
  }

  void CancelOrders(const MarginGroup& group) override {
    std::erase_if(opening, [&](const FuturesOrder& order) {
      const std::uint32_t position = state.FindPosition(order.account, order.contract, order.side);
      const bool is_in_group =
          order.account == group.account && state.MarginGroupOf(position) == group;
      if (is_in_group) {
        ChangeOpenOrders(state, order, -order.notional);
      }
      return is_in_group;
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
      trades.Book({.account = best.maker, .side = PositionSide::kBoth}, lots, best.price_ticks);
      left -= lots;
      best.lots -= lots;
      if (best.lots == 0) {
        book.erase(book.begin());
      }
    }
  }

  void CancelExcessOrders(std::uint32_t /*account*/) override {}  // the tests use rules 7
  void CallMargin(const MarginGroup& group) override { called.push_back(group); }
  void Report(const PositionReport& report) override { reports.push_back(report); }

  // Empties the state, as before loading a snapshot.
  void Clear() {
    arena_.Clear();
    state.Reset();
  }

  // Opens a contract with a fresh index price.
  void Open(std::uint32_t contract, const ContractSpec& spec, std::int64_t mark) {
    OpenContract(state, contract, spec, mark);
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

// A contract spec like those in the worked examples: tick size 0.01 USDT, lot size 0.001.
inline ContractSpec SmallContractSpec() {
  ContractSpec spec{.price_scale = 2,
                    .quantity_scale = 3,
                    .maker_ppm = 200,
                    .taker_ppm = 500,
                    .liquidation_ppm = 5000,
                    .tier_count = 0,
                    .min_notional = 5 * kUsdt,
                    .tiers = {}};
  const auto tier = [](std::int64_t floor, std::int32_t leverage, std::int32_t rate_ppm) {
    return MarginTier{floor * kUsdt, 0, leverage, rate_ppm};
  };
  const MarginTier tiers[] = {tier(0, 125, 4'000), tier(50'000, 100, 5'000),
                              tier(250'000, 50, 10'000), tier(1'000'000, 20, 25'000),
                              tier(10'000'000, 10, 50'000)};
  spec.SetTiers(tiers);
  return spec;
}

}  // namespace lockstep::testing_futures
