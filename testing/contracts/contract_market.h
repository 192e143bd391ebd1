// A test engine with one perpetual contract, three feeds and funded futures wallets. The contract
// is BTCUSDT.P, with prices in 0.01 USDT and quantities in 0.001 BTC.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "protocol/commands.h"
#include "testing/support/commands.h"
#include "testing/support/recording_sink.h"

namespace lockstep::testing {

inline constexpr std::int64_t kUsdt = 100'000'000;
inline constexpr std::uint32_t kPerpetual = 1;
inline constexpr std::uint64_t kFund = 2'000;
inline constexpr std::uint64_t kFirstFeed = 1'001;
inline constexpr std::uint8_t kLeverage = 8;  // values of sbe::HoldingChange
inline constexpr std::uint8_t kMarginType = 9;
inline constexpr std::uint8_t kPositionMode = 10;
inline constexpr std::uint8_t kMargin = 11;
inline constexpr std::uint8_t kWallet = 12;
inline constexpr std::uint8_t kPayFund = 13;

class ContractMarket {
 public:
  using Events = std::vector<std::vector<std::byte>>;

  // Starts with a live index. Account ids run from 1 to `accounts`; each has `balance` in its
  // futures wallet.
  explicit ContractMarket(std::uint64_t accounts, std::int64_t balance = 100'000 * kUsdt,
                          std::int64_t price = 60'000 * kUsdt, std::uint32_t rules = kNewestRules)
      : engine(LimitsFor(accounts), sink) {
    Send(Bytes(ActivateRules{.rules = rules, .known_by_all = rules}));
    Apply({Bytes(CreateAsset{.asset = 1, .name = "BTC", .scale = 8}),
           Bytes(CreateAsset{.asset = 2, .name = "USDT", .scale = 8}),
           Bytes(CreateSymbol{.symbol = kPerpetual,
                              .name = "BTCUSDT.P",
                              .price_scale = 2,
                              .quantity_scale = 3,
                              .rules = {.maker_fee_ppm = 200, .taker_fee_ppm = 500}}),
           Bytes(SetContract{.symbol = kPerpetual, .first_mark = price, .fund = kFund})});
    for (std::uint64_t account = 1; account <= accounts; ++account) {
      Apply({Bytes(CreateAccount{.target = account}),
             Bytes(AdjustBalance{
                 .target = account, .asset = 2, .amount = balance, .number = account}),
             Bytes(ChangeHolding{.account = account, .change = kWallet, .value = balance})});
    }
    for (int second = 0; second < 5; ++second) {
      AdvanceSecond(price);
    }
  }

  static EngineLimits LimitsFor(std::uint64_t accounts) {
    EngineLimits limits = EngineLimits::ForTests();
    limits.max_accounts += static_cast<std::uint32_t>(accounts);
    limits.max_account_symbols += static_cast<std::uint32_t>(accounts);
    return limits;
  }

  Events Apply(const std::vector<Command>& commands) {
    ++log_position;
    log.emplace_back(now_ns, Entry(commands));
    engine.Apply(log_position, now_ns, log.back().second);
    return sink.Take();
  }
  Events Send(const Command& command) { return Apply(std::vector<Command>{command}); }

  // All feeds post this price, which takes effect in the next second.
  void Post(std::int64_t price) {
    ++posted;
    for (std::uint64_t feed = kFirstFeed; feed < kFirstFeed + 3; ++feed) {
      Send(Bytes(PostPrice{.feed = feed,
                           .symbol = kPerpetual,
                           .number = posted,
                           .feed_time_ns = now_ns,
                           .price = price}));
    }
  }
  // Returns the events of the new second.
  Events AdvanceSecond(std::int64_t price) {
    Post(price);
    now_ns += kNsPerSecond;
    return Send(Bytes(Tick{}));
  }

  RecordingSink sink;
  MatchingEngine engine;
  std::int64_t log_position = 0;
  std::int64_t now_ns = 1'699'977'600 * kNsPerSecond;  // 16:00 UTC, when a funding is due
  std::uint64_t posted = 0;
  std::vector<std::pair<std::int64_t, std::vector<std::byte>>>
      log;  // each entry with its timestamp
};

}  // namespace lockstep::testing
