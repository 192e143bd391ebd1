#include "bench/contract_bench.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "base/time_units.h"
#include "bench/standalone_engine.h"
#include "lockstep_sbe/ActivateRules.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/ChangeHolding.h"
#include "lockstep_sbe/CreateAccount.h"
#include "lockstep_sbe/CreateAsset.h"
#include "lockstep_sbe/CreateSymbol.h"
#include "lockstep_sbe/Deposit.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/PostPrice.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/contracts.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// BTCUSDT.P with prices in USDT and quantities in 0.001 BTC. Each trader holds 0.1 BTC, long or
// short, at 4x to 50x leverage.
class CrowdedContract final : public StandaloneEngine {
 public:
  static constexpr std::int64_t kFirstPrice = 60'000;

  explicit CrowdedContract(std::uint32_t traders)
      : StandaloneEngine({.max_accounts = traders + 16,
                          .max_orders = 1'024,
                          .max_account_symbols = traders + 16,
                          .max_requests = 1'024,
                          .prefault = true}),
        maker_(traders + 1),
        liquidated_(traders + 2) {
    OpenContract();
    OpenAccount(maker_, 1'000'000'000);
    for (int second = 0; second < 5; ++second) {
      Post(kFirstPrice);
      Wait(kNsPerSecond);
    }
    for (std::uint32_t account = 1; account <= traders; ++account) {
      OpenAccount(account, kFirstPrice / 10 / (4 + account / 2 % 47) + 1);
      Place(account, account % 2 == 0 ? sbe::Side::BUY : sbe::Side::SELL, kFirstPrice, 100);
      if (account % 10'000 == 0) {
        Post(kFirstPrice);
      }
    }
    FinishSecond();
  }

  void Post(std::int64_t price) {
    ++posted_;
    for (std::uint32_t feed = kFirstFeed; feed < kFirstFeed + 3; ++feed) {
      Send<sbe::PostPrice>([&](auto& command) {
        command.header().account(feed);
        command.symbol(1).number(posted_).feedTimeNs(time_ns()).price(price * kUnit);
      });
    }
  }
  void Quote(std::int64_t price, std::int64_t lots) {
    Send<sbe::CancelAll>([&](auto& command) { command.symbol(1).header().account(maker_); });
    Place(maker_, sbe::Side::BUY, price - 1, lots);
    Place(maker_, sbe::Side::SELL, price + 1, lots);
  }

  // Advances one second, and runs all margin checks for the margin groups that changed.
  void FinishSecond() {
    Post(kFirstPrice);
    Wait(kNsPerSecond);
    do {
      Tick();
    } while (HasNext());
  }
  // Places two orders that match each other. Each reduces a position.
  void Trade(std::uint32_t long_account, std::uint32_t short_account) {
    Place(long_account, sbe::Side::SELL, kFirstPrice, 1);
    Place(short_account, sbe::Side::BUY, kFirstPrice, 1);
  }

  [[nodiscard]] std::int64_t Liquidated() const { return std::ranges::count(liquidated_, true); }
  [[nodiscard]] bool IsSound() const { return rejects_ == 0 && engine().Audit().ok(); }

 private:
  static constexpr std::int64_t kUnit = 100'000'000;
  static constexpr std::uint32_t kFirstFeed = 100'000'001;

  void OpenContract() {
    Send<sbe::ActivateRules>(
        [](auto& command) { command.rules(kNewestRules).knownByAll(kNewestRules); });
    for (const std::uint32_t asset : {1U, 2U}) {
      constexpr char kNames[2][16] = {"BTC", "USDT"};
      Send<sbe::CreateAsset>(
          [&](auto& command) { command.asset(asset).scale(8).putName(kNames[asset - 1]); });
    }
    Send<sbe::CreateSymbol>([](auto& command) {
      constexpr char kName[16] = "BTCUSDT.P";
      command.symbol(1).baseAsset(1).quoteAsset(2).priceScale(0).quantityScale(3).putName(kName);
      command.status(sbe::TradingStatus::TRADING).filters().tickMultiple(1).lotMultiple(1);
    });
    Send<sbe::SetContract>([](auto& command) {
      const TierRows tiers = {{{.floor = 0, .max_leverage = 100, .maintenance_ppm = 5'000}}};
      FeedRows feeds{};
      for (std::uint32_t i = 0; i < 3; ++i) {
        feeds[i] = {.account = kFirstFeed + i, .weight = 1, .is_own_market = 0};
      }
      command.symbol(1).firstMark(kFirstPrice * kUnit).fundAccount(kFirstFeed - 1);
      command.fundingInterest(10'000).fundingCap(300'000).fundingHours(8).liquidationFeePpm(5'000);
      command.putTiers(reinterpret_cast<const char*>(tiers.data()));
      command.putFeeds(reinterpret_cast<const char*>(feeds.data()));
    });
  }

  void OpenAccount(std::uint32_t account, std::int64_t funds) {
    Send<sbe::CreateAccount>([&](auto& command) { command.newAccount(account); });
    Send<sbe::Deposit>([&](auto& command) {
      command.targetAccount(account).asset(2).amount(funds * kUnit).source(1).number(++deposits_);
    });
    for (const auto change : {sbe::HoldingChange::WALLET, sbe::HoldingChange::LEVERAGE}) {
      Send<sbe::ChangeHolding>([&](auto& command) {
        command.symbol(1).change(change).header().account(account);
        command.value(change == sbe::HoldingChange::WALLET ? funds * kUnit : 100);
      });
    }
  }

  void Place(std::uint32_t account, sbe::Side::Value side, std::int64_t price, std::int64_t lots) {
    Send<sbe::NewOrder>([&](auto& command) {
      command.symbol(1).side(side).price(price).quantity(lots).header().account(account);
      command.orderType(sbe::OrderType::LIMIT).timeInForce(sbe::TimeInForce::GTC);
      command.putClientOrderId("", 0);
    });
  }

  void OnEvent(std::span<const std::byte> event) override {
    const std::uint16_t kind = ReadMessageHeader(event).template_id;
    rejects_ += kind == sbe::Reject::sbeTemplateId() ? 1 : 0;
    if (kind == sbe::HoldingUpdate::sbeTemplateId()) {
      auto update = Decode<sbe::HoldingUpdate>(event);
      if (update.change() == sbe::HoldingChange::TAKEOVER ||
          update.change() == sbe::HoldingChange::LIQUIDATION_FEE) {
        liquidated_[update.header().account()] = true;
      }
    }
  }

  const std::uint32_t maker_;
  std::vector<bool> liquidated_;  // by account: whether it was liquidated
  std::uint64_t posted_ = 0;
  std::uint64_t deposits_ = 0;
  int rejects_ = 0;
};

double TimeTickNs(CrowdedContract& contract) {
  const auto begin = std::chrono::steady_clock::now();
  contract.Tick();
  return std::chrono::duration<double, std::nano>(std::chrono::steady_clock::now() - begin).count();
}

// The first entry of each second updates the index and mark price, and runs the margin checks.
bool MeasureQuietSeconds(std::uint32_t positions) {
  CrowdedContract contract(positions);
  std::vector<double> ns;
  for (int second = 0; second < 10'000; ++second) {
    contract.Post(CrowdedContract::kFirstPrice + second % 200 - 100);
    contract.Wait(kNsPerSecond);
    ns.push_back(TimeTickNs(contract));
  }
  std::ranges::sort(ns);
  fmt::print(
      "a mark price update with {} positions: median {:.0f} ns, p99 {:.0f} ns; {} liquidated\n",
      positions, ns[ns.size() / 2], ns[ns.size() * 99 / 100], contract.Liquidated());
  return contract.IsSound();
}

// Includes the margin checks that follow in the next second.
bool MeasureTrades(std::uint32_t traders) {
  constexpr std::uint32_t kSeconds = 20;
  constexpr std::uint32_t kStride = 7'919;  // scatters consecutive accesses across memory
  const std::uint32_t pairs = traders / 2;
  CrowdedContract contract(traders);
  std::vector<double> ns;
  for (std::uint32_t second = 0; second < kSeconds; ++second) {
    const auto begin = std::chrono::steady_clock::now();
    for (std::uint64_t i = 0; i < pairs; ++i) {
      contract.Trade(static_cast<std::uint32_t>(2 + 2 * (i * kStride % pairs)),
                     static_cast<std::uint32_t>(1 + 2 * ((i + second) * kStride % pairs)));
    }
    contract.FinishSecond();
    ns.push_back(
        std::chrono::duration<double, std::nano>(std::chrono::steady_clock::now() - begin).count() /
        (2 * pairs));
  }
  std::ranges::sort(ns);
  fmt::print("an order that trades, among {} accounts: median {:.0f} ns\n", traders,
             ns[ns.size() / 2]);
  return contract.IsSound();
}

// `bid_lots`: what the book absorbs per second. The rest goes to the insurance fund and to ADL.
bool MeasureCrash(std::uint32_t traders, std::int64_t bid_lots) {
  CrowdedContract contract(traders);
  std::vector<double> ns;
  for (std::int64_t second = 1; second <= 70; ++second) {
    const std::int64_t price =
        CrowdedContract::kFirstPrice - 300 * std::min<std::int64_t>(second, 60);
    contract.Post(price);
    contract.Quote(price, bid_lots);
    contract.Wait(kNsPerSecond);
    do {
      ns.push_back(TimeTickNs(contract));
    } while (contract.HasNext());
  }
  std::ranges::sort(ns);
  fmt::print(
      "a 30 % drop in a minute, bids for {} BTC a second: {} of {} liquidated in {} entries, "
      "p99 {:.2f} ms, max {:.2f} ms\n",
      bid_lots / 1'000, contract.Liquidated(), traders, ns.size(), ns[ns.size() * 99 / 100] / 1e6,
      ns.back() / 1e6);
  return contract.IsSound();
}

}  // namespace

void AddContractBench(CLI::App& bench, int& exit_code) {
  struct Arguments {
    std::uint32_t positions = 1'000'000;
    std::uint32_t traders = 100'000;
  };
  auto arguments = std::make_shared<Arguments>();
  CLI::App& command = *bench.add_subcommand(
      "contracts", "Mark prices, trades and liquidations in a perpetual contract");
  command
      .add_option("--holdings", arguments->positions,
                  "Open positions in the run without liquidations")
      ->check(CLI::Range(2U, 2'000'000U));
  command.add_option("--traders", arguments->traders, "Accounts in the trading and crash runs")
      ->check(CLI::Range(2U, 1'000'000U));
  command.callback([arguments, &exit_code] {
    const bool is_sound =
        MeasureQuietSeconds(arguments->positions) && MeasureTrades(arguments->traders) &&
        MeasureCrash(arguments->traders, 10'000'000) && MeasureCrash(arguments->traders, 1'000);
    if (!is_sound) {
      fmt::print("a command was rejected, or the audit failed\n");
    }
    exit_code = is_sound ? 0 : 1;
  });
}

}  // namespace lockstep
