#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <random>
#include <set>
#include <utility>

#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "testing/fairness/small_market.h"

namespace lockstep::testing {
namespace {

class PendingWorkTest : public ::testing::Test {
 protected:
  PendingWorkTest() {
    market_.Fund(1);
    market_.Fund(2);
  }
  void Bid(int count, int symbol = 1, int account = 1) {
    for (int i = 0; i < count; ++i) {
      ASSERT_EQ(RefusalIn(market_.Send("new account={} symbol={} buy limit price=99 qty=1 gtc",
                                       account, symbol)),
                "");
    }
  }
  void EndLargeAuction() {
    market_.Send("set_symbol_status symbol=1 auction");
    Bid(100);
    market_.Send("new account=2 symbol=1 sell limit price=99 qty=100 gtc");
    EXPECT_EQ(Count(market_.Send("set_symbol_status symbol=1 trading"), "symbol cancel_only"), 1U);
  }

  SmallMarket market_;
};

TEST_F(PendingWorkTest, ACancelAllRespondsAtItsEndAndSparesLaterOrders) {
  Bid(50);
  Bid(50, SmallMarket::kFirstContract);
  const auto first = market_.Apply({"cancel_all account=1 request=7:1 flags=1 session=3",
                                    "new account=1 symbol=1 buy limit price=99 qty=1 gtc"});
  EXPECT_EQ(Count(first, "report exec=canceled"), SmallMarket::kMaxCancels);
  EXPECT_EQ(Count(first, "canceled_all"), 0U);
  market_.Reload();
  const auto rest = market_.Drain();
  EXPECT_EQ(Count(rest, "report exec=canceled request=7:1 session=3"), 80U);
  EXPECT_EQ(Count({rest.back()}, "canceled_all count=100 request=7:1 session=3"), 1U);
  EXPECT_EQ(Count(market_.Send("cancel_all account=1 request=7:1 flags=1"), "replayed cum=100"),
            1U);
  EXPECT_EQ(market_.state().orders.count(), 1U);
}

// A reload empties the cache that chooses between the fast path and the general one.
TEST_F(PendingWorkTest, NoReplicaRepricesAnOrderThatAwaitsItsCancel) {
  Bid(199);
  market_.Send("new account=1 symbol=1 buy limit price=99 qty=1 gtc id=last");
  market_.Send("cancel_all account=1");
  EXPECT_EQ(Count(market_.Send("replace account=1 symbol=1 order=200 price=98 request=1"),
                  "reject unknown_order"),
            1U);
  EXPECT_EQ(Count(market_.Send("replace account=1 symbol=1 orig=last price=98 request=2"),
                  "reject unknown_order"),
            1U);
  market_.Reload();
  EXPECT_EQ(Count(market_.Send("replace account=1 symbol=1 order=200 price=97 request=3"),
                  "reject unknown_order"),
            1U);
  EXPECT_EQ(Count(market_.Drain(), "report exec=canceled order=200"), 1U);
}

TEST_F(PendingWorkTest, ARepeatTakesOverTheResponse) {
  Bid(100);
  market_.Send("cancel_all account=1 request=7 session=3");
  EXPECT_EQ(Count(market_.Send("cancel_all account=1 request=7 session=4"), "replayed"), 0U);
  EXPECT_EQ(Count(market_.Drain(), "canceled_all count=100 session=4"), 1U);
  EXPECT_EQ(Count(market_.Send("cancel_all account=1 request=7"), "replayed cum=100"), 1U);
}

TEST_F(PendingWorkTest, ADurableSessionGetsItsNumberedResponseAtTheEnd) {
  Bid(100);
  market_.Send("session_step open account=1 number=1 payload=FIRM");
  EXPECT_EQ(Count(market_.Send(
                      "session_step execute account=1 connection=1 number=2 note=n > cancel_all"),
                  "session canceled_all"),
            0U);
  market_.Reload();
  EXPECT_EQ(Count(market_.Drain(), "session canceled_all count=100 note=n number=102"), 1U);
}

TEST_F(PendingWorkTest, ACountdownContinuesAndAccountsTakeTurns) {
  Bid(500);
  Bid(40, 1, 2);
  market_.Send("cancel_all_after account=1 after_ms=1");
  market_.NextSecond();
  market_.Send("cancel_all account=2");
  const auto next = market_.Send("tick");
  EXPECT_EQ(Count(next, "canceled_all") + Count(market_.Send("tick"), "canceled_all"), 1U);
  EXPECT_EQ(Count(market_.Drain(), "report end=disconnect"), 440U);
  EXPECT_EQ(market_.state().orders.count(), 0U);
}

TEST_F(PendingWorkTest, AStopThatIsDueToBeCancelledLeavesNoNewOrder) {
  market_.Send("new account=2 symbol=25 sell limit price=100 qty=1 gtc");
  market_.Send("new account=1 symbol=25 buy market qty=1 ioc");
  Bid(1, 25, 2);
  Bid(100, 25);
  ASSERT_EQ(RefusalIn(market_.Send(
                "new account=1 symbol=25 sell stop_loss_limit trigger=99 price=104 qty=1 gtc")),
            "");
  market_.Send("cancel_all account=1");
  EXPECT_EQ(Count(market_.Send("new account=2 symbol=25 sell market qty=1 ioc"), "trade"), 1U);
  market_.Drain();
  EXPECT_EQ(market_.state().orders.count(), 0U);
}

TEST_F(PendingWorkTest, AnOrderThatIsDueToBeCancelledNeverTrades) {
  for (const int symbol : {1, SmallMarket::kFirstContract}) {
    Bid(50, symbol);
    Bid(1, symbol, 2);
    const auto events = market_.Apply(
        {"cancel_all account=1",
         fmt::format("new account=2 symbol={} sell limit price=99 qty=2 fok", symbol),
         fmt::format("new account=2 symbol={} sell limit price=99 qty=1 fok", symbol)});
    EXPECT_EQ(Count(events, "report end=fill_or_kill qty=2"), 1U);
    EXPECT_EQ(Count(events, "trade"), 1U);
    EXPECT_EQ(Count(events, "report account=1 exec=canceled"), 50U);
    EXPECT_EQ(Count(market_.Drain(), "canceled_all"), 1U);
  }
}

TEST_F(PendingWorkTest, ASymbolFreezesOnlyOnceItsPendingWorkIsDone) {
  const auto expect_late_freeze = [&](int symbol) {
    const auto role_after_step = [&] {
      market_.Send("move_symbol export_symbol symbol={} number=1 cluster=B", symbol);
      return market_.state().migrations[static_cast<std::uint32_t>(symbol)].role;
    };
    EXPECT_EQ(role_after_step(), sbe::SymbolRole::LEAVING);
    market_.Drain();
    EXPECT_EQ(role_after_step(), sbe::SymbolRole::FROZEN);
    EXPECT_EQ(market_.state().orders.count(), 0U);
  };
  EndLargeAuction();
  expect_late_freeze(1);
  Bid(200, 2);
  market_.Send("cancel_all account=1 symbol=2");
  expect_late_freeze(2);
  Bid(200, 3);
  market_.Send("session_step open account=1 number=1 payload=FIRM");
  expect_late_freeze(3);
  EXPECT_LT(market_.max_events(), 200U);
}

TEST_F(PendingWorkTest, AReopenedSymbolCancelsAFrozenAccountsOrdersInParts) {
  Bid(100);
  market_.Send("set_symbol_status symbol=1 closed");
  market_.Send("set_account_status target=1 disabled");
  EXPECT_EQ(Count(market_.Send("set_symbol_status symbol=1 trading"), "report exec=canceled"),
            SmallMarket::kMaxCancels);
  EXPECT_EQ(Count(market_.Send("new account=2 symbol=1 sell market qty=1 ioc"), "trade"), 0U);
  market_.Drain();
  EXPECT_EQ(market_.state().orders.count(), 0U);
}

TEST_F(PendingWorkTest, AOneSidedCancelAllDoesNotVisitTheOtherSide) {
  Bid(100);
  market_.Send("new account=1 symbol=1 sell limit price=101 qty=1 gtc");
  Bid(100);
  EXPECT_EQ(Count(market_.Send("cancel_all account=1 side=sell"), "canceled_all count=1"), 1U);
}

TEST_F(PendingWorkTest, FillsDoNotEachVisitTheReducingOrders) {
  market_.Send("new account=2 symbol=25 sell limit price=100 qty=20 gtc");
  market_.Send("new account=1 symbol=25 buy market qty=20 ioc");
  for (int i = 0; i < 20; ++i) {
    market_.Send("new account=1 symbol=25 sell limit price=104 qty=1 gtc reduce_only=1");
  }
  Bid(40, 25);
  const std::uint64_t before = market_.state().probed_orders;
  EXPECT_EQ(Count(market_.Send("new account=2 symbol=25 sell market qty=40 ioc"), "trade"), 40U);
  EXPECT_EQ(market_.state().probed_orders - before, 20U);
}

TEST_F(PendingWorkTest, BalancesLeaveOutTheLocksThatHaveMigrated) {
  Bid(10);
  Bid(1, 2);
  market_.Send("move_symbol export_symbol symbol=1 number=1 cluster=B");
  for (const bool reloads : {true, false}) {
    market_.Send("move_symbol export_done symbol=1 number=1 cluster=B");
    EXPECT_EQ(Count(market_.Query("kind=3 account=1"), "balance_row locked=99_00000000"), 1U);
    if (reloads) {
      market_.Reload();
      EXPECT_EQ(Count(market_.Query("kind=3 account=1"), "balance_row locked=99_00000000"), 1U);
    }
  }
}

TEST_F(PendingWorkTest, ALargeAuctionTradesAtOnePriceAndThenOpens) {
  EndLargeAuction();
  EXPECT_EQ(Count(market_.Send("tick"), "trade price=99"), SmallMarket::kMaxCancels);
  market_.Reload();
  const auto rest = market_.Drain();
  EXPECT_EQ(Count(rest, "trade price=99"), 80U);
  EXPECT_EQ(Count(rest, "auction done price=99 qty=100"), 1U);
  EXPECT_EQ(Count(rest, "symbol trading"), 1U);
}

// The promise: when the response comes, every order that the request named has ended; and no other
// order is ever cancelled.
TEST_F(PendingWorkTest, OverlappingRequestsCancelExactlyWhatTheyName) {
  using OrderKey = std::pair<std::uint64_t, std::uint64_t>;  // symbol, id
  std::mt19937_64 random(1);
  std::map<OrderKey, std::pair<std::uint64_t, std::uint64_t>> open;  // account, side
  std::map<std::uint64_t, std::set<OrderKey>> waiting;
  std::set<OrderKey> named;
  const auto follow = [&](const SmallMarket::Events& events) {
    for (const auto& event : events) {
      const std::uint16_t kind = ReadMessageHeader(event).template_id;
      if (kind == sbe::ExecutionReport::sbeTemplateId()) {
        auto report = Decode<sbe::ExecutionReport>(event);
        const OrderKey key(report.header().symbol(), report.orderId());
        if (report.execType() == sbe::ExecType::NEW) {
          open[key] = {report.header().account(), report.sideRaw()};
        } else {
          ASSERT_TRUE(report.endReason() == sbe::EndReason::CANCEL || named.contains(key));
          open.erase(key);
        }
      } else if (kind == sbe::CancelAllReport::sbeTemplateId()) {
        const std::uint64_t request = Decode<sbe::CancelAllReport>(event).reply().requestIdLow();
        for (const OrderKey& key : waiting.at(request)) {
          ASSERT_FALSE(open.contains(key));
        }
        waiting.erase(request);
      }
    }
  };
  int busy_steps = 0;
  for (std::uint64_t step = 1; step <= 20'000 && !HasFailure(); ++step) {
    const std::uint64_t account = 1 + random() % 2;
    const std::uint64_t symbol = random() % 4;
    const std::uint64_t side = random() % 3;
    if (random() % (market_.HasWork() ? 4 : 300) == 0) {
      std::set<OrderKey>& orders = waiting[step];
      for (const auto& [key, order] : open) {
        if (order.first == account && (symbol == 0 || key.first == symbol) &&
            (side == 0 || order.second == side)) {
          orders.insert(key);
          named.insert(key);
        }
      }
      follow(market_.Send("cancel_all account={} symbol={} side={} request={}", account, symbol,
                          side, step));
    } else if (symbol == 0 && !open.empty()) {
      const auto [key, order] = *open.begin();
      follow(
          market_.Send("cancel account={} symbol={} order={}", order.first, key.first, key.second));
    } else {
      follow(market_.Send("new account={} symbol={} {} limit qty=1 gtc", account, symbol,
                          side == 1 ? "buy price=99" : "sell price=101"));
    }
    if (market_.HasWork() && ++busy_steps % 10 == 0) {
      market_.Reload();
    }
  }
  follow(market_.Drain());
  EXPECT_TRUE(waiting.empty());
  EXPECT_GT(busy_steps, 200);
}

}  // namespace
}  // namespace lockstep::testing
