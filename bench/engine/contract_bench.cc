#include "bench/engine/contract_bench.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "base/assert.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "bench/engine/flow_entries.h"
#include "bench/engine/standalone_engine.h"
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
#include "protocol/entry.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

constexpr std::int64_t kUnit = 100'000'000;
constexpr std::int64_t kFirstPrice = 60'000;

void FillOrder(sbe::NewOrder& command, std::uint32_t account, sbe::Side::Value side,
               std::int64_t price, std::int64_t lots) {
  command.symbol(1).side(side).price(price).quantity(lots).header().account(account);
  command.orderType(sbe::OrderType::LIMIT).timeInForce(sbe::TimeInForce::GTC);
  command.putClientOrderId("", 0);
}

// One symbol with prices in USDT and quantities in 0.001 BTC.
class CrowdedMarket : public StandaloneEngine {
 public:
  [[nodiscard]] bool IsSound() const { return rejects_ == 0 && engine().Audit().ok(); }

 protected:
  static constexpr std::uint32_t kBtc = 1;
  static constexpr std::uint32_t kUsdt = 2;

  // Customers cannot use the reserve of a pool.
  CrowdedMarket(std::uint32_t traders, std::string_view name)
      : StandaloneEngine({.max_accounts = traders * 5 / 4 + 16,
                          .max_orders = 1'024,
                          .max_account_symbols = traders * 5 / 4 + 16,
                          .max_requests = 1'024,
                          .prefault = true}) {
    Send<sbe::ActivateRules>(
        [](auto& command) { command.rules(kNewestRules).knownByAll(kNewestRules); });
    for (const std::uint32_t asset : {kBtc, kUsdt}) {
      constexpr char kNames[2][16] = {"BTC", "USDT"};
      Send<sbe::CreateAsset>(
          [&](auto& command) { command.asset(asset).scale(8).putName(kNames[asset - 1]); });
    }
    Send<sbe::CreateSymbol>([&](auto& command) {
      command.symbol(1).baseAsset(kBtc).quoteAsset(kUsdt).priceScale(0).quantityScale(3);
      command.status(sbe::TradingStatus::TRADING).filters().tickMultiple(1).lotMultiple(1);
      command.putName(name);
    });
  }

  void Deposit(std::uint32_t account, std::uint32_t asset, std::int64_t units) {
    Send<sbe::Deposit>([&](auto& command) {
      command.targetAccount(account).asset(asset).amount(units * kUnit);
      command.source(1).number(++deposits_);
    });
  }
  void Place(std::uint32_t account, sbe::Side::Value side, std::int64_t price, std::int64_t lots) {
    Send<sbe::NewOrder>([&](auto& command) { FillOrder(command, account, side, price, lots); });
  }
  // Even accounts buy 0.1 BTC from odd ones.
  void PlaceFirstOrder(std::uint32_t account) {
    Place(account, account % 2 == 0 ? sbe::Side::BUY : sbe::Side::SELL, kFirstPrice, 100);
  }

  void OnEvent(std::span<const std::byte> event) override {
    rejects_ += ReadMessageHeader(event).template_id == sbe::Reject::sbeTemplateId() ? 1 : 0;
  }

 private:
  std::uint64_t deposits_ = 0;
  int rejects_ = 0;
};

// The spot market that a contract's orders are compared with.
class CrowdedSpot final : public CrowdedMarket {
 public:
  explicit CrowdedSpot(std::uint32_t traders) : CrowdedMarket(traders, "BTCUSDT") {
    for (std::uint32_t account = 1; account <= traders; ++account) {
      Send<sbe::CreateAccount>([&](auto& command) { command.newAccount(account); });
      Deposit(account, kBtc, 1);
      Deposit(account, kUsdt, kFirstPrice / 10);
      PlaceFirstOrder(account);
    }
  }
};

// Each trader holds 0.1 BTC, long or short, at 4x to 50x leverage.
class CrowdedContract final : public CrowdedMarket {
 public:
  explicit CrowdedContract(std::uint32_t traders)
      : CrowdedMarket(traders, "BTCUSDT.P"), maker_(traders + 1), liquidated_(traders + 2) {
    OpenContract();
    OpenAccount(maker_, 1'000'000'000);
    for (int second = 0; second < 5; ++second) {
      Post(kFirstPrice);
      Wait(kNsPerSecond);
    }
    for (std::uint32_t account = 1; account <= traders; ++account) {
      OpenAccount(account, kFirstPrice / 10 / (4 + account / 2 % 47) + 1);
      PlaceFirstOrder(account);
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

  [[nodiscard]] std::int64_t Liquidated() const { return std::ranges::count(liquidated_, true); }

 private:
  static constexpr std::uint32_t kFirstFeed = 100'000'001;

  void OpenContract() {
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
    Deposit(account, kUsdt, funds);
    for (const auto change : {sbe::HoldingChange::WALLET, sbe::HoldingChange::LEVERAGE}) {
      Send<sbe::ChangeHolding>([&](auto& command) {
        command.symbol(1).change(change).header().account(account);
        command.value(change == sbe::HoldingChange::WALLET ? funds * kUnit : 100);
      });
    }
  }

  void OnEvent(std::span<const std::byte> event) override {
    CrowdedMarket::OnEvent(event);
    if (ReadMessageHeader(event).template_id == sbe::HoldingUpdate::sbeTemplateId()) {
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
};

template <class Work>
double TimeNs(Work&& work) {
  const auto begin = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double, std::nano>(std::chrono::steady_clock::now() - begin).count();
}

double TimeTickNs(CrowdedContract& contract) {
  return TimeNs([&] { contract.Tick(); });
}

double MedianOf(std::vector<double> values) {
  std::ranges::sort(values);
  return values[values.size() / 2];
}

// The first entry of each second updates the index and mark price, and runs the margin checks.
bool MeasureQuietSeconds(std::uint32_t positions) {
  CrowdedContract contract(positions);
  std::vector<double> ns;
  for (int second = 0; second < 10'000; ++second) {
    contract.Post(kFirstPrice + second % 200 - 100);
    contract.Wait(kNsPerSecond);
    ns.push_back(TimeTickNs(contract));
  }
  std::ranges::sort(ns);
  fmt::print(
      "a mark price update with {} positions: median {:.0f} ns, p99 {:.0f} ns; {} liquidated\n",
      positions, ns[ns.size() / 2], ns[ns.size() * 99 / 100], contract.Liquidated());
  return contract.IsSound();
}

// One order of each trader, `per_entry` to an entry. Each buy order fills the sell order before it,
// and both reduce what their accounts first traded.
EncodedEntries EncodeTrades(std::uint32_t pairs, std::uint32_t round, std::uint32_t per_entry) {
  constexpr std::uint64_t kStride = 7'919;  // scatters consecutive accesses across memory
  EncodedEntries entries;
  std::vector<std::byte> buffer(limits::kMaxBatchBytes);
  EntryBuilder entry(buffer.data(), buffer.size());
  for (std::uint32_t first = 0; first < 2 * pairs; first += per_entry) {
    entry.Begin(1, 1, first);
    for (std::uint32_t i = first; i < std::min(first + per_entry, 2 * pairs); ++i) {
      const bool buys = i % 2 == 1;
      const auto pair = static_cast<std::uint32_t>((i / 2 + (buys ? round : 0)) * kStride % pairs);
      std::byte message[limits::kMaxCommandBytes] = {};
      auto command = Encode<sbe::NewOrder>(message, sizeof(message));
      FillOrder(command, 2 * pair + (buys ? 1 : 2), buys ? sbe::Side::BUY : sbe::Side::SELL,
                kFirstPrice, 1);
      LOCKSTEP_ASSERT(entry.Add({message, kMessageHeaderBytes + command.encodedLength()}));
    }
    entries.Add(entry.Finish());
  }
  return entries;
}

// Not inlined, so that callgrind can count only these instructions.
[[gnu::noinline]] void ApplyTrades(StandaloneEngine& market, const EncodedEntries& entries) {
  for (std::size_t i = 0; i < entries.size(); ++i) {
    market.Apply(entries[i]);
  }
}

// The same orders go to a spot symbol and to a contract, in turn. An account whose position has
// changed gets one margin check in the next second. Here each account trades once a second, so
// each order pays for a whole check.
bool MeasureTrades(std::uint32_t traders) {
  constexpr std::uint32_t kRounds = 21;
  const std::uint32_t pairs = traders / 2;
  CrowdedSpot spot(traders);
  CrowdedContract contract(traders);
  for (const std::uint32_t per_entry : {1U, 32U}) {
    std::vector<double> spot_ns;
    std::vector<double> futures_ns;
    std::vector<double> check_ns;
    for (std::uint32_t round = 0; round < kRounds; ++round) {
      const EncodedEntries entries = EncodeTrades(pairs, round, per_entry);
      spot_ns.push_back(TimeNs([&] { ApplyTrades(spot, entries); }) / (2 * pairs));
      futures_ns.push_back(TimeNs([&] { ApplyTrades(contract, entries); }) / (2 * pairs));
      check_ns.push_back(TimeNs([&] { contract.FinishSecond(); }) / (2 * pairs));
    }
    const double of_spot = MedianOf(spot_ns);
    const double of_futures = MedianOf(futures_ns);
    const double of_check = MedianOf(check_ns);
    fmt::print(
        "an order that trades, among {} accounts, {} to an entry: spot {:.0f} ns, futures {:.0f} "
        "ns "
        "({:.2f} times), with its margin check {:.0f} ns ({:.2f} times)\n",
        traders, per_entry, of_spot, of_futures, of_futures / of_spot, of_futures + of_check,
        (of_futures + of_check) / of_spot);
  }
  return spot.IsSound() && contract.IsSound();
}

// `bid_lots`: what the book absorbs per second. The rest goes to the insurance fund and to ADL.
bool MeasureCrash(std::uint32_t traders, std::int64_t bid_lots) {
  CrowdedContract contract(traders);
  std::vector<double> ns;
  for (std::int64_t second = 1; second <= 70; ++second) {
    const std::int64_t price = kFirstPrice - 300 * std::min<std::int64_t>(second, 60);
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
