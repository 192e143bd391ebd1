#include "bench/engine/trigger_bench.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>

#include "bench/engine/flow_entries.h"
#include "bench/engine/standalone_engine.h"
#include "lockstep_sbe/NewOrder.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

using SteadyClock = std::chrono::steady_clock;

constexpr std::int64_t kPrice = 10'000'000;
constexpr std::uint32_t kAccounts = 1'000;

struct TriggerArguments {
  std::uint32_t untriggered = 1'000'000;
  std::uint32_t triggered = 100'000;
  std::uint32_t trades = 500'000;
};

struct OrderToPlace {
  std::uint32_t account;
  sbe::Side::Value side;
  std::int64_t price;
  std::int64_t quantity;
  std::int64_t trigger = 0;
  std::uint32_t trailing_delta = 0;
};

class Market final : public StandaloneEngine {
 public:
  Market() : StandaloneEngine({.max_requests = 1U << 16U, .prefault = true}) {
    const EncodedEntries market = EncodeMarket(kAccounts, kRulesOfTrails);
    for (std::size_t i = 0; i < market.size(); ++i) {
      Apply(market[i]);
    }
  }

  void Place(const OrderToPlace& order) {
    Send<sbe::NewOrder>([&](sbe::NewOrder& command) {
      command.header().account(order.account);
      command.symbol(1).side(order.side).price(order.price).quantity(order.quantity);
      command.timeInForce(sbe::TimeInForce::GTC).putClientOrderId("", 0);
      const bool is_conditional = order.trigger != 0 || order.trailing_delta != 0;
      command.orderType(is_conditional ? sbe::OrderType::STOP_LOSS_LIMIT : sbe::OrderType::LIMIT);
      if (is_conditional) {
        OrderAttributes attributes{};
        attributes.stop_price = order.trigger;
        attributes.trailing_delta = order.trailing_delta;
        command.putTerms(reinterpret_cast<const char*>(&attributes), attributes.BytesInCommand());
      }
    });
  }
  void TradeAt(std::int64_t price) {
    Place({.account = 1, .side = sbe::Side::SELL, .price = price, .quantity = 1});
    Place({.account = 2, .side = sbe::Side::BUY, .price = price, .quantity = 1});
  }
};

// With `trails`, half of the conditional orders are trailing stops.
void PlaceUntriggered(Market& market, std::uint32_t untriggered, bool trails) {
  market.TradeAt(kPrice);
  for (std::uint32_t i = 0; i < untriggered; ++i) {
    // Scattered triggers, half of them above the price.
    const std::int64_t distance = 1'000 + std::int64_t{i} * 7'919 % 1'000'003;
    const bool buys = i % 2 == 0;
    const std::int64_t trigger = buys ? kPrice + distance : kPrice - distance;
    market.Place({.account = 3 + i % (kAccounts - 2),
                  .side = buys ? sbe::Side::BUY : sbe::Side::SELL,
                  .price = trigger,
                  .quantity = 1,
                  .trigger = trails && i % 4 < 2 ? 0 : trigger,
                  .trailing_delta = trails && i % 4 < 2 ? 10 + i % 1'990 : 0});
  }
}

// The markets take turns, so that drift in the machine's speed affects them all. Prints medians.
void MeasureTrades(std::uint32_t untriggered, std::uint32_t trades) {
  constexpr std::uint32_t kRounds = 51;
  std::array<Market, 3> markets;
  for (std::size_t i = 0; i < markets.size(); ++i) {
    PlaceUntriggered(markets[i], i == 0 ? 0 : untriggered, i == 2);
  }
  std::array<std::array<double, kRounds>, 3> ns{};
  const std::uint32_t per_round = trades / kRounds;
  for (std::uint32_t round = 0; round < kRounds; ++round) {
    for (std::size_t i = 0; i < markets.size(); ++i) {
      const auto begin = SteadyClock::now();
      for (std::uint32_t trade = 0; trade < per_round; ++trade) {
        markets[i].TradeAt(kPrice + trade % 100);
      }
      ns[i][round] =
          std::chrono::duration<double, std::nano>(SteadyClock::now() - begin).count() / per_round;
    }
  }
  std::ranges::for_each(ns, std::ranges::sort);
  fmt::print(
      "a trade (two orders): {:.0f} ns, with {} conditional orders {:.0f} ns, if half of them "
      "trail the price {:.0f} ns\n",
      ns[0][kRounds / 2], untriggered, ns[1][kRounds / 2], ns[2][kRounds / 2]);
}

void MeasureCascade(std::uint32_t triggered) {
  Market market;
  market.TradeAt(kPrice);
  for (std::uint32_t i = 0; i < triggered; ++i) {
    market.Place({.account = 3 + i % (kAccounts - 2),
                  .side = sbe::Side::SELL,
                  .price = kPrice / 2,
                  .quantity = 1,
                  .trigger = kPrice - 1 - i % 1'000});
  }
  market.Place(
      {.account = 2, .side = sbe::Side::BUY, .price = kPrice - 2'000, .quantity = triggered});
  const auto begin = SteadyClock::now();
  std::chrono::duration<double, std::micro> longest{};
  std::uint32_t entries = 0;
  const auto time = [&](auto&& apply) {
    const auto before = SteadyClock::now();
    apply();
    longest = std::max<decltype(longest)>(longest, SteadyClock::now() - before);
    ++entries;
  };
  time([&] { market.TradeAt(kPrice - 1'000); });
  while (market.HasNext()) {
    time([&] { market.Tick(); });
  }
  const std::chrono::duration<double, std::milli> all = SteadyClock::now() - begin;
  fmt::print(
      "{} orders triggered by one trade: {} entries, the longest {:.0f} µs, {:.1f} ms in all\n",
      triggered, entries, longest.count(), all.count());
}

}  // namespace

void AddTriggerBench(CLI::App& bench, int& exit_code) {
  auto arguments = std::make_shared<TriggerArguments>();
  CLI::App& command = *bench.add_subcommand("triggers", "Cost of conditional (stop) orders");
  command.add_option("--waiting", arguments->untriggered, "Conditional orders that never trigger")
      ->check(CLI::Range(1U, 2'000'000U));
  command
      .add_option("--reached", arguments->triggered,
                  "Conditional orders that a single trade triggers")
      ->check(CLI::Range(1U, 2'000'000U));
  command.add_option("--trades", arguments->trades, "Trades to measure")
      ->check(CLI::Range(1'000U, 100'000'000U));
  command.callback([arguments, &exit_code] {
    MeasureTrades(arguments->untriggered, arguments->trades);
    MeasureCascade(arguments->triggered);
    exit_code = 0;
  });
}

}  // namespace lockstep
