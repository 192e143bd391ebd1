#include <gtest/gtest.h>

#include "engine/state/engine_state.h"
#include "testing/fairness/small_market.h"

namespace lockstep::testing {
namespace {

class EmergencyHaltTest : public ::testing::Test {
 protected:
  EmergencyHaltTest() {
    market_.Fund(1);
    market_.Fund(2);
    for (int i = 0; i < 100; ++i) {
      market_.Send("new account=1 symbol=1 buy limit price=99 qty=1 gtc");
    }
  }
  void HaltAndExpectNoWork() {
    const auto orders = market_.state().orders.count();
    const auto events = market_.ApplyHaltingEntry();
    EXPECT_EQ(Count(events, "symbol halt"), 28U);
    EXPECT_EQ(events.size(), 28U);
    market_.Reload();
    market_.NextSecond();
    EXPECT_TRUE(market_.Send("tick").empty());
    EXPECT_FALSE(market_.HasWork());
    EXPECT_EQ(market_.state().orders.count(), orders);
  }
  void ReopenAndExpectNoBids() {
    const auto events = market_.Apply({"set_symbol_status symbol=1 trading",
                                       "new account=2 symbol=1 sell limit price=99 qty=1 ioc"});
    EXPECT_EQ(RefusalIn(events), "");
    EXPECT_EQ(Count(events, "trade"), 0U);
    market_.Drain();
    EXPECT_EQ(market_.state().orders.count(), 0U);
    market_.Reload();
  }

  SmallMarket market_;
};

TEST_F(EmergencyHaltTest, ACountdownWaitsAndItsOrdersNeverTrade) {
  market_.Send("cancel_all_after account=1 after_ms=1");
  market_.NextSecond();
  HaltAndExpectNoWork();
  ReopenAndExpectNoBids();
}

TEST_F(EmergencyHaltTest, ACancelAllWaitsAndItsOrdersNeverTrade) {
  market_.Send("cancel_all account=1");
  HaltAndExpectNoWork();
  ReopenAndExpectNoBids();
}

TEST_F(EmergencyHaltTest, AnAuctionTradesOnlyWhenItsOwnMarketReopens) {
  market_.Send("set_symbol_status symbol=1 auction");
  market_.Send("new account=2 symbol=1 sell limit price=99 qty=100 gtc");
  market_.Send("set_symbol_status symbol=1 trading");
  HaltAndExpectNoWork();
  market_.Send("set_symbol_status symbol=2 trading");
  EXPECT_EQ(Count(market_.Drain(), "trade"), 0U);
  HaltAndExpectNoWork();
  market_.Send("set_symbol_status symbol=1 trading");
  EXPECT_EQ(Count(market_.Drain(), "trade"), 100U);
  market_.Reload();
}

TEST_F(EmergencyHaltTest, TheRiskCycleWaitsUntilAContractReopens) {
  HaltAndExpectNoWork();
  market_.Send("set_symbol_status symbol=1 trading");
  market_.Reload();
  market_.NextSecond();
  EXPECT_TRUE(market_.Send("tick").empty());
  market_.Send("set_symbol_status symbol=25 trading");
  market_.NextSecond();
  EXPECT_FALSE(market_.Send("tick").empty());
  EXPECT_EQ(market_.state().suspended, SuspendedWork::kNone);
}

TEST_F(EmergencyHaltTest, DurableSessionsWaitUntilTheDeadConnectionsHaveClosed) {
  market_.Send("session_step open account=1 number=1 payload=FIRM");
  market_.ChangeWriter();
  HaltAndExpectNoWork();
  EXPECT_NE(RefusalIn(market_.Send("session_step open account=2 number=1 payload=FIRM")), "");
  EXPECT_EQ(Count(market_.Send("set_symbol_status symbol=1 trading"), "session closed"), 1U);
  EXPECT_EQ(RefusalIn(market_.Send("session_step open account=1 number=2 payload=FIRM")), "");
}

}  // namespace
}  // namespace lockstep::testing
