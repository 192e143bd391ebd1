// A dead client's orders end, whenever it dies: in a failover, or at any step of a migration.
#include <gtest/gtest.h>

#include <cstdint>
#include <utility>
#include <vector>

#include "base/pool_fill.h"
#include "engine/config/engine_limits.h"
#include "engine/config/pool_sizes.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/commands.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"
#include "testing/support/memory_snapshot.h"
#include "testing/support/migration_engine.h"

namespace lockstep::testing_migration {
namespace {

class OrderGuardsTest : public testing::Test {
 protected:
  static EngineLimits FourCancelsInEntry() {
    EngineLimits sizes = EngineLimits::ForTests();
    sizes.cancels_in_entry = 4;
    return sizes;
  }

  OrderGuardsTest() {
    for (Cluster* const cluster : {&a_, &b_}) {
      cluster->Send<sbe::ActivateRules>(
          [](auto& c) { c.rules(kRulesOfOrderGuards).knownByAll(kRulesOfOrderGuards); });
      cluster->AddTrader(1);
      cluster->AddTrader(2);
    }
    a_.OpenMarket();
  }

  void Quote(std::uint16_t flags = 0, std::int64_t price = 100) {
    a_.Order(1, {0, 0, flags}, sbe::Side::SELL, price, 10);
    ASSERT_EQ(a_.Rejected(), Reason::NONE);
  }
  void Disconnect(std::uint16_t flag) {
    a_.Send<sbe::CancelAll>(
        [&](auto& c) { c.header().account(1).flags(flag | kCommandEndsConnection); });
  }
  static void Countdown(Cluster& cluster, std::uint32_t ms) {
    cluster.Send<sbe::CancelAllAfter>([&](auto& c) { c.countdownMs(ms).header().account(1); });
  }
  static std::uint32_t Orders(Cluster& cluster) {
    PoolFills pools;
    cluster.engine().ReadPools(pools);
    return pools[std::to_underlying(Pool::kOrders)].used;
  }
  static sbe::EndReason::Value FirstEnd(Cluster& cluster) {
    auto report = cluster.sink().First<sbe::ExecutionReport>();
    return report ? report->endReason() : sbe::EndReason::NONE;
  }
  static void Reload(Cluster& cluster) {
    testing_support::MemorySnapshot snapshot;
    ASSERT_TRUE(cluster.engine().WriteSnapshot(snapshot));
    ASSERT_TRUE(cluster.engine().LoadSnapshot(snapshot).ok());
  }
  void PassSecond() {
    for (Cluster* const cluster : {&a_, &b_}) {
      Reload(*cluster);
      cluster->PassSecond();
    }
  }

  void Freeze(Cluster& from) {
    frozen_ = from.Migrate(Step::EXPORT_SYMBOL, ++number_);
    ASSERT_EQ(frozen_.role, Role::FROZEN);
  }
  void Copy(Cluster& from, Cluster& to) const {
    for (const std::vector<char>& part : from.Read(QueryKind::kSymbolParts)) {
      ASSERT_EQ(to.Import(number_, part).reason, Reason::NONE);
    }
  }
  void Finish(Cluster& from, Cluster& to) const {
    ASSERT_EQ(to.Migrate(Step::OPEN_IMPORTED, number_, frozen_).role, Role::OPEN);
    from.Migrate(Step::EXPORT_DONE, number_);
    ASSERT_EQ(from.Migrate(Step::EXPORT_DONE, number_).parts, 0U);
  }
  void Migrate(Cluster& from, Cluster& to) {
    Freeze(from);
    Copy(from, to);
    Finish(from, to);
  }

  Cluster a_{FourCancelsInEntry()};
  Cluster b_;
  Report frozen_{};
  std::uint64_t number_ = 0;
};

TEST_F(OrderGuardsTest, EachNewWriterCancelsBeforeAnythingTrades) {
  Quote(0, 200);
  for (const std::uint16_t flag : {kCommandGuardsOwnOrders, kCommandGuardsAccount}) {
    Quote(flag);
    Reload(a_);
    a_.ChangeWriter();
    a_.Order(2, {0, 0}, sbe::Side::BUY, 100, 1);
    EXPECT_EQ(FirstEnd(a_), sbe::EndReason::DISCONNECT);
    EXPECT_FALSE(a_.sink().First<sbe::Trade>());
    a_.Send<sbe::CancelAll>([](auto& c) { c.header().account(2); });
    EXPECT_EQ(Orders(a_), flag == kCommandGuardsAccount ? 0U : 1U);
  }
}

TEST_F(OrderGuardsTest, ManyOrdersEndOverSeveralEntriesAndNeverTrade) {
  for (int i = 0; i < 20; ++i) {
    Quote(kCommandGuardsOwnOrders, 150 - i);
    Quote(0, 200);
  }
  a_.ChangeWriter();
  Quote(kCommandGuardsOwnOrders, 300);  // the same connection, in the next ingress epoch
  EXPECT_GE(Orders(a_), 35U);
  Reload(a_);
  a_.Order(2, {0, 0}, sbe::Side::BUY, 132, 1);
  EXPECT_FALSE(a_.sink().First<sbe::Trade>());
  for (int i = 0; i < 10; ++i) {
    PassSecond();
  }
  EXPECT_EQ(Orders(a_), 22U);
  Disconnect(kCommandGuardsOwnOrders);
  for (int i = 0; i < 10; ++i) {
    PassSecond();
  }
  EXPECT_EQ(Orders(a_), 21U);
}

TEST_F(OrderGuardsTest, OnlyUnprotectedOrdersMigrate) {
  Quote();
  Quote(kCommandGuardsOwnOrders);
  Freeze(a_);
  EXPECT_EQ(FirstEnd(a_), sbe::EndReason::MIGRATION);
  Copy(a_, b_);
  Finish(a_, b_);
  EXPECT_EQ(Orders(b_), 1U);

  b_.Send<sbe::Tick>([](auto& c) { c.header().account(1).flags(kCommandGuardsAccount); });
  Migrate(b_, a_);
  EXPECT_EQ(Orders(a_), 0U);
}

TEST_F(OrderGuardsTest, AnAbortedMigrationRemembersADisconnectDuringTheFreeze) {
  Quote();
  Freeze(a_);
  Disconnect(kCommandGuardsAccount);
  EXPECT_EQ(Orders(a_), 1U);
  a_.Migrate(Step::EXPORT_BACK, number_);
  EXPECT_EQ(Orders(a_), 0U);
}

TEST_F(OrderGuardsTest, ACountdownFollowsItsOrdersThroughSeveralMigrations) {
  Quote();
  Countdown(a_, 1'500);
  Countdown(b_, 60'000);
  Migrate(a_, b_);
  Countdown(a_, 0);
  Migrate(b_, a_);
  PassSecond();
  EXPECT_EQ(Orders(a_), 1U);
  PassSecond();
  EXPECT_EQ(FirstEnd(a_), sbe::EndReason::DISCONNECT);
}

TEST_F(OrderGuardsTest, ACountdownThatEndsDuringTheFreezeCancelsWhereTheSymbolOpens) {
  for (const bool is_aborted : {true, false}) {
    Quote();
    Countdown(a_, 500);
    Freeze(a_);
    Copy(a_, b_);
    PassSecond();
    Cluster& owner = is_aborted ? a_ : b_;
    Countdown(owner, 60'000);  // too late
    if (is_aborted) {
      b_.Migrate(Step::IMPORT_BACK, number_);
      a_.Migrate(Step::EXPORT_BACK, number_);
    } else {
      Finish(a_, b_);
    }
    EXPECT_EQ(FirstEnd(owner), sbe::EndReason::DISCONNECT);
  }
}

TEST_F(OrderGuardsTest, ACountdownThatBeginsAndEndsDuringTheFreezeCancelsToo) {
  Quote();
  Freeze(a_);
  Copy(a_, b_);
  Countdown(a_, 500);
  Countdown(b_, 500);
  PassSecond();
  Finish(a_, b_);
  EXPECT_EQ(Orders(b_), 0U);
}

TEST_F(OrderGuardsTest, AClientThatRenewsOnAllClustersKeepsItsOrdersThroughALongFreeze) {
  const auto renew = [&] {
    for (int i = 0; i < 3; ++i) {
      Countdown(a_, 1'500);
      Countdown(b_, 1'500);
      PassSecond();
    }
  };
  Quote();
  renew();
  Freeze(a_);
  renew();
  Copy(a_, b_);
  renew();
  Finish(a_, b_);
  renew();
  EXPECT_EQ(Orders(b_), 1U);
  PassSecond();
  EXPECT_EQ(Orders(b_), 0U);
}

// The source has been read, but the target has not got the countdown yet.
class CountdownOnItsWayTest : public OrderGuardsTest {
 protected:
  CountdownOnItsWayTest() {
    Quote();
    Countdown(a_, 1'500);
    Freeze(a_);
    parts_ = a_.Read(QueryKind::kSymbolParts);
    EXPECT_EQ(b_.Import(number_, parts_.front()).role, Role::COMING);
  }
  void Arrive() {
    for (const std::vector<char>& part : parts_) {
      ASSERT_EQ(b_.Import(number_, part).reason, Reason::NONE);
    }
    Finish(a_, b_);
  }

  std::vector<std::vector<char>> parts_;
};

TEST_F(CountdownOnItsWayTest, RenewalsCount) {
  for (int i = 0; i < 3; ++i) {
    PassSecond();
    Countdown(b_, 1'500);
  }
  Arrive();
  PassSecond();
  EXPECT_EQ(Orders(b_), 1U);
  PassSecond();
  EXPECT_EQ(Orders(b_), 0U);
}

TEST_F(CountdownOnItsWayTest, AShorterCountdownCounts) {
  Countdown(b_, 500);
  PassSecond();
  Arrive();
  EXPECT_EQ(Orders(b_), 0U);
}

TEST_F(CountdownOnItsWayTest, AStopCounts) {
  Countdown(b_, 0);
  Arrive();
  PassSecond();
  PassSecond();
  EXPECT_EQ(Orders(b_), 1U);
}

TEST_F(CountdownOnItsWayTest, ALateRenewalSavesNoOrder) {
  Countdown(b_, 1'500);
  PassSecond();
  PassSecond();
  Countdown(b_, 60'000);
  Arrive();
  EXPECT_EQ(Orders(b_), 0U);
}

TEST_F(CountdownOnItsWayTest, TheSourcesLaterRenewalWins) {
  Countdown(b_, 0);
  PassSecond();
  Countdown(a_, 500);
  parts_ = a_.Read(QueryKind::kSymbolParts);
  Arrive();
  PassSecond();
  EXPECT_EQ(Orders(b_), 0U);
}

TEST_F(CountdownOnItsWayTest, NoRenewalUndoesADisconnectAtTheSource) {
  Countdown(b_, 60'000);
  PassSecond();
  Disconnect(kCommandGuardsAccount);
  parts_ = a_.Read(QueryKind::kSymbolParts);
  Arrive();
  PassSecond();
  EXPECT_EQ(Orders(b_), 0U);
}

TEST_F(OrderGuardsTest, ATargetUnderOlderRulesRefusesACountdown) {
  Quote();
  Countdown(a_, 500);
  Freeze(a_);
  Cluster older;
  const auto parts = a_.Read(QueryKind::kSymbolParts);
  for (const std::vector<char>& part : parts) {
    EXPECT_EQ(older.Import(number_, part).reason,
              &part == &parts.back() ? Reason::INVALID_DEFINITION : Reason::NONE);
  }
}

}  // namespace
}  // namespace lockstep::testing_migration
