#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <random>
#include <string>
#include <utility>

#include "engine/config/fair_limits.h"
#include "testing/fairness/small_market.h"

namespace lockstep::testing {
namespace {

constexpr std::uint64_t kHonest = 10'001;
constexpr std::uint64_t kMaker = 10'002;
constexpr std::uint64_t kNewcomer = 10'003;
constexpr std::uint64_t kGreedy = 20'000;  // the main account, and the first of these
constexpr std::uint64_t kGreedyAccounts = 50;
constexpr std::uint64_t kCrowd = 30'000;  // the first of these users without money
constexpr std::uint64_t kCrowdSize = 1'100;
// An order and the stops that it triggers, at four events for each fill, and a part of a CancelAll.
constexpr std::size_t kMaxEventsOfEntry = std::size_t{12} * SmallMarket::kMaxFills;
constexpr std::uint64_t kMaxProbesOfRefusal = 8;

class GreedyRun {
 public:
  GreedyRun(std::uint64_t seed, std::uint32_t omitted) : market_(omitted), random_(seed) {}

  // Returns the first fault; empty if there is none.
  std::string Run() {
    OpenAccounts();
    GetLiquidated();
    std::array tactics = {
        &GreedyRun::TakeRequests,      &GreedyRun::TakeOrders,         &GreedyRun::TakeLists,
        &GreedyRun::TakePairs,         &GreedyRun::TakePositions,      &GreedyRun::TakeSessions,
        &GreedyRun::TakePayments,      &GreedyRun::SweepIcebergs,      &GreedyRun::ChainStops,
        &GreedyRun::FillAuction,       &GreedyRun::AskAboutManyOrders, &GreedyRun::SendWithoutMoney,
        &GreedyRun::SplitClosingOrders};
    std::ranges::shuffle(tactics, random_);
    for (const auto tactic : tactics) {
      (this->*tactic)();
      if (Below(3) == 0) {
        market_.Reload();
      }
      Trade(kHonest);
      DoWhatMustNotFail();
      if (market_.max_events() > kMaxEventsOfEntry) {
        Note(fmt::format("one entry has {} events", market_.max_events()));
      }
      if (!fault_.empty()) {
        return fault_;
      }
    }
    Note(RefusalIn(market_.Fund(kNewcomer)));
    Trade(kNewcomer);
    Expect("set_account_status target=999_999 disabled");
    return fault_;
  }

 private:
  std::uint64_t Below(std::uint64_t count) { return random_() % count; }
  void Note(const std::string& fault) { fault_ = fault_.empty() ? fault : fault_; }
  // Sends a request that must succeed.
  template <class... Values>
  void Expect(fmt::format_string<Values...> line, Values&&... values) {
    Note(RefusalIn(market_.Send("{} request={}", fmt::format(line, std::forward<Values>(values)...),
                                market_.Serial())));
  }
  std::uint64_t AnyGreedy() { return kGreedy + Below(kGreedyAccounts); }
  // Each account of the crowd and of the greedy customer takes its turn.
  template <class Take>
  void Everybody(int crowd_times, int greedy_times, const Take& take) {
    std::array groups = {std::pair(kCrowd, kCrowdSize), std::pair(kGreedy, kGreedyAccounts)};
    std::ranges::shuffle(groups, random_);
    for (const auto& [first, count] : groups) {
      for (std::uint64_t account = first; account < first + count; ++account) {
        for (int turn = 0; turn < (first == kCrowd ? crowd_times : greedy_times); ++turn) {
          take(account, turn);
        }
      }
    }
  }

  // The greedy customer takes what its later tactics need while there is room.
  void OpenAccounts() {
    Note(RefusalIn(market_.Fund(kHonest)));
    Note(RefusalIn(market_.Fund(kMaker)));
    for (std::uint64_t account = kGreedy; account < kGreedy + kGreedyAccounts; ++account) {
      Note(RefusalIn(market_.Fund(account, account == kGreedy ? 0 : kGreedy)));
      Expect("new account={} symbol=2 buy limit price=1 qty=1 ioc", account);
    }
    Expect("session_step open account={} number=1 payload=STATUS", kGreedy);
    Expect("list_withdrawal_address account={0} target={0} network=N address=home", kGreedy);
    Expect("new account={} symbol=26 sell limit price=100 qty=100 gtc", kMaker);
    Expect("new account={} symbol=26 buy market qty=100 ioc", kGreedy);
  }

  // ---- the others ----

  void Trade(std::uint64_t account) {
    for (const int symbol : {1, SmallMarket::kFirstContract}) {
      Expect("new account={} symbol={} sell limit price=100 qty=2 gtc", kMaker, symbol);
      Expect("new account={} symbol={} buy market qty=1 ioc", account, symbol);
    }
    Expect("place_list account={} symbol=1 {}", account, kList);
    Expect("session_step open account={} number=1 payload=S{}", account, market_.Serial());
    Expect("list_withdrawal_address account={0} target={0} network=N address=home", account);
    Expect("request_withdrawal account={} asset=2 network=N address=home amount=5", account);
    Expect("transfer_out account={} asset=2 amount=1 cluster=B", account);
    Expect("cancel_all account={}", account);
    Expect("cancel_all account={}", kMaker);
  }

  // Even the greedy customer can still close its position and cancel.
  void DoWhatMustNotFail() {
    Note(RefusalIn(market_.NextSecond()));
    Expect("new account={} symbol=26 buy limit price=100 qty=1 gtc", kMaker);
    Expect("new account={} symbol=26 sell market qty=1 ioc reduce_only=1", kGreedy);
    Expect("new account={} symbol=26 sell stop_loss trigger=90 qty=1 gtc reduce_only=1 id=stop",
           kGreedy);
    Expect("cancel account={} symbol=26 orig=stop", kGreedy);
    Expect("set_symbol_status symbol=2 cancel_only");
    Expect("set_account_status target={} disabled", kGreedy);
    for (std::uint64_t account = kGreedy; account < kGreedy + kGreedyAccounts; ++account) {
      Expect("cancel_all account={}", account);
    }
    market_.Drain();
    if (market_.state().orders.count() != 0) {
      Note("orders are left after the cancels");
    }
    Expect("set_account_status target={} active", kGreedy);
    Expect("set_symbol_status symbol=2 trading");
  }

  // ---- tactics that take room ----

  // A new series takes eight slots, and a plain request the last ones.
  void TakeRequests() {
    for (const int flags : {9, 8}) {
      Everybody(2, 45, [&](std::uint64_t account, int turn) {
        constexpr std::array kCommands = {"new",   "cancel",         "replace",
                                          "amend", "cancel_replace", "cancel_list"};
        market_.Send("{} account={} symbol=2 request={}:1 flags={}",
                     kCommands[static_cast<std::size_t>(turn) % kCommands.size()], account,
                     market_.Serial(), flags);
      });
    }
  }

  void TakeOrders() {
    Everybody(0, 60, [&](std::uint64_t account, int /*turn*/) {
      market_.Send("new account={} symbol=2 buy limit price={} qty=1 gtc", account, 1 + Below(50));
    });
  }

  void TakeLists() {
    Everybody(0, 8, [&](std::uint64_t account, int /*turn*/) {
      market_.Send("place_list account={} symbol=2 {}", account, kList);
    });
  }

  // A MARKET order that finds nothing needs no money.
  void TakePairs() {
    Everybody(1, SmallMarket::kSpotSymbols, [&](std::uint64_t account, int turn) {
      market_.Send("new account={} symbol={} buy market qty=1 ioc flags=8", account, 1 + turn);
      market_.Send("cancel_all_after account={} symbol=27 after_ms=900_000 flags=8", account);
      market_.Send("cancel_all_after account={} after_ms=900_000 flags=8", account);
    });
  }

  void TakePositions() {
    Everybody(2, SmallMarket::kContracts, [&](std::uint64_t account, int turn) {
      market_.Send("change_holding account={} symbol={} leverage value=3 flags=8", account,
                   SmallMarket::kFirstContract + turn);
    });
  }

  void TakeSessions() {
    Everybody(2, 16, [&](std::uint64_t account, int turn) {
      market_.Send("session_step open account={} number=1 payload=S{} flags=8", account, turn);
    });
  }

  void TakePayments() {
    for (int i = 0; i < 200; ++i) {
      Expect("add_deposit_address network=N address=d{}", i);
    }
    for (std::uint64_t account = kCrowd; account < kCrowd + 180; ++account) {
      market_.Send("assign_deposit_address account={} network=N flags=8", account);
    }
    for (std::uint64_t account = kGreedy; account < kGreedy + kGreedyAccounts; ++account) {
      market_.Send("assign_deposit_address account={} network=N main={}", account, kGreedy);
    }
    Everybody(1, 0, [&](std::uint64_t account, int /*turn*/) {
      market_.Send("assign_deposit_address account={} network=N flags=8", account);
    });
    Expect("assign_deposit_address account={} network=N", kHonest);
    Everybody(4, 24, [&](std::uint64_t account, int turn) {
      market_.Send("list_withdrawal_address account={0} target={0} network=N address=a{1} flags=24",
                   account, turn);
    });
    for (std::uint64_t i = 0; i < kCrowdSize; ++i) {
      market_.Send("request_withdrawal account={} asset=2 network=N address=home amount=1",
                   kGreedy);
      market_.Send("transfer_out account={} asset=2 amount=1 cluster=B", AnyGreedy());
    }
  }

  // ---- tactics that take time ----

  void OfferIcebergs(int price) {
    for (int i = 0; i < 20; ++i) {
      market_.Send("new account={} symbol=2 sell limit price={} qty=100 display=1 gtc", AnyGreedy(),
                   price);
    }
  }

  void SweepIcebergs() {
    OfferIcebergs(100);
    for (const char* const order :
         {"market qty=400 ioc", "market quote=40_000_00000000 ioc", "limit price=100 qty=400 gtc",
          "limit price=100 qty=400 fok", "limit price=1 qty=400 gtc id=low"}) {
      market_.Send("new account={} symbol=2 buy {}", kGreedy, order);
    }
    market_.Send("replace account={} symbol=2 orig=low price=100", kGreedy);
  }

  void ChainStops() {
    market_.Send("new account={} symbol=2 sell limit price=100 qty=1 gtc", AnyGreedy());
    market_.Send("new account={} symbol=2 buy market qty=1 ioc", AnyGreedy());
    OfferIcebergs(101);
    for (int i = 0; i < 300; ++i) {
      market_.Send("new account={} symbol=2 buy stop_loss_limit trigger=101 price=101 qty=50 gtc",
                   AnyGreedy());
    }
    market_.Send("new account={} symbol=2 buy market qty=1 ioc", AnyGreedy());
    if (market_.state().orders.attributes.totals().triggered > SmallMarket::kMaxStops) {
      Note("one trade triggers too many stops");
    }
  }

  // An account with many orders is liquidated into a wall of small bids.
  void GetLiquidated() {
    const std::uint64_t loser = kGreedy + 1;
    Expect("new account={} symbol=28 sell limit price=100 qty=190_000 gtc", kMaker);
    Expect("new account={} symbol=28 buy market qty=190_000 ioc", loser);
    for (std::uint64_t i = 0; i < 300; ++i) {
      market_.Send("new account={} symbol=28 buy limit price=1 qty=1 gtc", loser);
      Expect("new account={} symbol=28 buy limit price=95 qty=1 gtc", loser + 1 + i % 5);
    }
    Expect("new account={} symbol=28 buy limit price=95 qty=190_000 gtc reduce_only=1", kMaker);
    SmallMarket::Events events;
    for (int second = 0; second < 60 && Count(events, "trade") == 0; ++second) {
      market_.NextSecond(95'60000000);
      events = market_.Drain();
    }
    if (Count(events, fmt::format("report account={} exec=trade", kMaker)) == 0) {
      Note("small orders keep a liquidation from the bid behind them");
    }
  }

  void SplitClosingOrders() {
    for (int i = 0; i < 80; ++i) {
      const std::uint64_t before = market_.state().probed_orders;
      market_.Send("new account={} symbol=26 sell limit price=104 qty=1 gtc reduce_only=1",
                   kGreedy);
      if (market_.state().probed_orders - before > std::uint64_t{2} * SmallMarket::kMaxReducing) {
        Note("a reducing order visits too many others");
      }
    }
    Expect("cancel_all account={} symbol=26", kGreedy);
  }

  void FillAuction() {
    Expect("set_symbol_status symbol=2 auction");
    OfferIcebergs(100);
    market_.Send("new account={} symbol=2 buy limit price=100 qty=2_000 gtc", AnyGreedy());
    Expect("set_symbol_status symbol=2 trading");
  }

  void AskAboutManyOrders() {
    for (int i = 0; i < 900; ++i) {
      market_.Send("new account={} symbol=2 buy limit price={} qty=1 gtc", kGreedy, 1 + Below(50));
    }
    market_.Send("session_step execute account={} connection=1 > query kind=2", kGreedy);
    for (int i = 0; i < 100; ++i) {
      market_.Send("cancel_all account={} side=sell", kGreedy);
    }
  }

  void SendWithoutMoney() {
    for (const int symbol : {2, 26}) {
      for (int i = 0; i < 100; ++i) {
        market_.Send("new account={} symbol={} sell limit price=101 qty=1 gtc", kGreedy, symbol);
      }
      for (const char* const size : {"qty=1_000", "quote=1_000_000_00000000"}) {
        const std::uint64_t before = market_.state().probed_orders;
        market_.Send("new account={} symbol={} buy market {} ioc flags=8", kCrowd, symbol, size);
        if (market_.state().probed_orders - before > kMaxProbesOfRefusal) {
          Note("an account without money has the engine walk the book");
        }
      }
    }
  }

  static constexpr const char* kList =
      "working_side=buy working_type=limit working_price=1 working_qty=1 working_tif=gtc "
      "first_side=sell first_type=limit first_price=200 first_qty=1 first_tif=gtc";

  SmallMarket market_;
  std::mt19937_64 random_;
  std::string fault_;
};

TEST(GreedyCustomer, FindsNothing) {
  const char* const wanted = std::getenv("LOCKSTEP_GREEDY_SEEDS");
  const std::uint64_t seeds = wanted == nullptr ? 3 : std::strtoull(wanted, nullptr, 10);
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    ASSERT_EQ(GreedyRun(seed, 0).Run(), "") << "seed " << seed;
  }
}

TEST(GreedyCustomer, FindsAFaultWithoutAnyOneLimit) {
  for (std::uint32_t limit = 1; limit <= BitOf(FairLimit::kEarlyRefusal); limit *= 2) {
    std::string fault;
    for (std::uint64_t seed = 1; seed <= 3 && fault.empty(); ++seed) {
      fault = GreedyRun(seed, limit).Run();
    }
    std::cout << "without limit " << limit << ": " << fault << '\n';
    EXPECT_NE(fault, "") << "limit " << limit;
  }
}

}  // namespace
}  // namespace lockstep::testing
