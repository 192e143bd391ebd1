// A mass cancel also ends the orders that wait for funds outside the engine.
#include "engine/matching/waiting_orders.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/arena.h"
#include "engine/state/engine_state.h"
#include "engine/state/guard_table.h"
#include "lockstep_sbe/FundsMissing.h"
#include "protocol/commands.h"
#include "protocol/registered_accounts.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"
#include "protocol/transfers.h"
#include "testing/support/memory_snapshot.h"
#include "testing/support/migration_engine.h"

namespace lockstep::testing_migration {
namespace {

constexpr std::uint64_t kWaiter = 5;

class WaitingOrdersTest : public testing::Test {
 protected:
  WaitingOrdersTest() {
    cluster_.Send<sbe::ActivateRules>(
        [](auto& c) { c.rules(kRulesOfOrderGuards).knownByAll(kRulesOfOrderGuards); });
    cluster_.OpenMarket();
  }

  // The account has no row until its funds arrive.
  Reason::Value Bid(Cluster::Id id) {
    id.flags |= kCommandMayTransfer | kCommandSenderIsRegistered;
    cluster_.Order(kWaiter, id, sbe::Side::BUY, 100, 10);
    return cluster_.Rejected();
  }
  void CancelAll(std::uint64_t account, std::uint32_t symbol, sbe::Side::Value side) {
    cluster_.Send<sbe::CancelAll>([&](auto& c) {
      c.symbol(symbol).side(side).header().account(account).flags(kCommandSenderIsRegistered);
    });
    ASSERT_EQ(cluster_.Rejected(), Reason::NONE);
  }
  void Fund() {
    testing_support::MemorySnapshot snapshot;
    ASSERT_TRUE(cluster_.engine().WriteSnapshot(snapshot));
    ASSERT_TRUE(cluster_.engine().LoadSnapshot(snapshot).ok());
    cluster_.AddTrader(kWaiter);
  }

  Cluster cluster_;
};

TEST_F(WaitingOrdersTest, AMassCancelEndsTheOrdersThatLackedFundsBeforeIt) {
  ASSERT_EQ(Bid({1, 1}), Reason::FUNDS_MISSING);
  ASSERT_EQ(Bid({1, 2}), Reason::FUNDS_MISSING);
  CancelAll(kWaiter, kSymbol, sbe::Side::BUY);
  EXPECT_EQ(Bid({1, 2}), Reason::INSUFFICIENT_BALANCE);  // it must not begin another wait
  ASSERT_EQ(Bid({1, 3}), Reason::FUNDS_MISSING);
  Fund();
  EXPECT_EQ(Bid({1, 1}), Reason::INSUFFICIENT_BALANCE);
  EXPECT_EQ(Bid({1, 3}), Reason::NONE);
}

TEST_F(WaitingOrdersTest, OtherAccountsAndTheOtherSideDoNotCount) {
  ASSERT_EQ(Bid({1, 1}), Reason::FUNDS_MISSING);
  CancelAll(kWaiter + 1, 0, sbe::Side::NONE);
  CancelAll(kWaiter, 0, sbe::Side::SELL);
  Fund();
  EXPECT_EQ(Bid({1, 1}), Reason::NONE);
}

TEST_F(WaitingOrdersTest, ACommandWithoutARequestIdNamesItsShortfall) {
  ASSERT_EQ(Bid({0, 0}), Reason::FUNDS_MISSING);
  const std::uint64_t place =
      CommandPlace(cluster_.sink().First<sbe::FundsMissing>().value().header().position(), 0);
  Fund();
  EXPECT_EQ(Bid({place, 0, kCommandHasWaited}), Reason::NONE);
  cluster_.Send<sbe::CancelAll>([](auto& c) {
    c.header().account(kWaiter).flags(kCommandGuardsAccount | kCommandEndsConnection);
  });
  EXPECT_EQ(Bid({place, 0, kCommandHasWaited}), Reason::INSUFFICIENT_BALANCE);
  EXPECT_EQ(cluster_.sink().First<sbe::Reject>().value().reply().requestIdHigh(), 0U);
}

TEST_F(WaitingOrdersTest, ACountdownEndsThemToo) {
  ASSERT_EQ(Bid({1, 1}), Reason::FUNDS_MISSING);
  Fund();
  cluster_.Send<sbe::CancelAllAfter>([](auto& c) { c.countdownMs(500).header().account(kWaiter); });
  cluster_.PassSecond();
  EXPECT_EQ(Bid({1, 1}), Reason::INSUFFICIENT_BALANCE);
}

TEST(RecentCancelsTest, AFullTableEndsEveryWaitUntilItsRowsAreStale) {
  Arena arena(EngineState::ArenaBytes(EngineLimits::ForTests()), false);
  EngineState state(arena, EngineLimits::ForTests());
  state.clock.Advance(1, WaitingOrders::kMemoryNs);
  GuardTable& table = OpenGuards(state);
  WaitingOrders waiting(state);
  const auto cancel = [&](std::uint64_t accounts, std::int64_t time_ns) {
    for (std::uint64_t i = 0; i < 2 * std::uint64_t{GuardTable::kMaxRecentCancels}; ++i) {
      state.clock.Advance(state.clock.log_position + 1, time_ns);
      table.last_shortfall_ns = time_ns;
      waiting.OnMassCancel(1 + i % accounts, kNoSymbol, 0, 0);
    }
  };
  cancel(UINT32_MAX, WaitingOrders::kMemoryNs);
  EXPECT_EQ(table.recent_cancels.rows().size(), GuardTable::kMaxRecentCancels);
  EXPECT_TRUE(waiting.IsCancelledSince(1, UINT64_MAX, kNoSymbol, 1));
  cancel(1, 2 * WaitingOrders::kMemoryNs);
  EXPECT_FALSE(waiting.IsCancelledSince(1, UINT64_MAX, kNoSymbol, 1));
  EXPECT_EQ(table.recent_cancels.rows().size(), 1U);
}

}  // namespace
}  // namespace lockstep::testing_migration
