#include "apps/capacity/capacity_model.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "apps/capacity/figures_for_test.h"

namespace lockstep {
namespace {

const PlannedPart* Find(const CapacityPlan& plan, const std::string& name) {
  for (const PlannedPart& part : plan.parts) {
    if (part.name == name) {
      return &part;
    }
  }
  return nullptr;
}

MachineFigures LargeMachine() {
  MachineFigures figures = RoundFigures();
  figures.cores = 128;
  figures.memory_bytes = std::int64_t{256} << 30U;
  return figures;
}

// History is the slowest thread at 5 µs per order: 0.7 s / 5 µs.
TEST(CapacityModel, TheBusiestThreadLimitsACluster) {
  EXPECT_NEAR(MaxOrdersPerCluster(RoundFigures(), {}), 140'000, 1);
  MachineFigures slow_engine = RoundFigures();
  slow_engine.rest.engine_ns = slow_engine.sbe.engine_ns = 7'000;
  EXPECT_NEAR(MaxOrdersPerCluster(slow_engine, {.failures = 0}), 100'000, 1);
  // Several loops share the binary gateway's work, although a lone one would be the slowest thread.
  MachineFigures slow_gateway = RoundFigures();
  slow_gateway.sbe.gateway_ns = 10'000;
  EXPECT_NEAR(MaxOrdersPerCluster(slow_gateway, {.rest_percent = 0}), 140'000, 1);
}

TEST(CapacityModel, ASmallMarketNeedsOneClusterWithoutEdges) {
  const CapacityPlan plan = MakeCapacityPlan(RoundFigures(), {});
  EXPECT_EQ(plan.clusters, 1);
  EXPECT_EQ(plan.members, 3);
  ASSERT_EQ(plan.parts.size(), 1);
  EXPECT_EQ(plan.parts.front().name, "node");
  EXPECT_EQ(plan.parts.front().count, 3);
  EXPECT_GT(plan.limits.front().growth, 1) << plan.limits.front().what;
}

TEST(CapacityModel, ContractsGetADedicatedCluster) {
  const CapacityPlan few = MakeCapacityPlan(RoundFigures(), {.contracts = 10});
  EXPECT_EQ(few.clusters, 2);
  ASSERT_NE(Find(few, "futures node"), nullptr);
  EXPECT_EQ(Find(few, "futures node")->count, 3);
  EXPECT_NE(Find(few, "Coordinator"), nullptr);
  const CapacityPlan many =
      MakeCapacityPlan(RoundFigures(), {.accounts = 5e6, .contracts = 10, .positions = 30e6});
  EXPECT_EQ(many.clusters, 2);
  EXPECT_GE(SizeOf(many.contract_pools.value(), Pool::kAccountSymbols), 30'000'000U);
  // A contract account alone takes 192 bytes.
  EXPECT_GT(Find(many, "futures node")->memory_bytes - Find(many, "node")->memory_bytes,
            30e6 * 192);
}

// 5,000 orders and 250,000 liquidations a second, against the 140,000 that history can store.
TEST(CapacityModel, AMarketCrashLimitsTheNumberOfPositions) {
  const CapacityPlan plan = MakeCapacityPlan(RoundFigures(), {.contracts = 10, .positions = 30e6});
  const auto crash = std::ranges::find_if(
      plan.limits, [](const PlannedLimit& limit) { return limit.what.contains("in a crash"); });
  ASSERT_NE(crash, plan.limits.end());
  EXPECT_NEAR(crash->growth, 140.0 / 255, 0.001);
}

TEST(CapacityModel, OneMachineIsEnoughIfNoneMayFail) {
  const CapacityPlan plan =
      MakeCapacityPlan(RoundFigures(), {.orders_per_second = 1'000, .failures = 0});
  EXPECT_EQ(plan.parts.front().name, "exchange");
  EXPECT_EQ(plan.parts.front().count, 1);
}

TEST(CapacityModel, MoreOrdersNeedMoreClustersAndACoordinator) {
  const CapacityPlan plan = MakeCapacityPlan(RoundFigures(), {.orders_per_second = 1'000'000});
  EXPECT_EQ(plan.clusters, 8);  // 1,000,000 / 140,000
  ASSERT_NE(Find(plan, "edge"), nullptr);
  ASSERT_NE(Find(plan, "Coordinator"), nullptr);
  EXPECT_EQ(Find(plan, "node")->count, 24);
}

TEST(CapacityModel, TheFirstLimitIsNamedWithARemedy) {
  const CapacityPlan accounts =
      MakeCapacityPlan(LargeMachine(), {.accounts = 100e6, .popular_percent = 50});
  EXPECT_LT(accounts.limits.front().growth, 1);
  EXPECT_EQ(accounts.limits.front().what, "the accounts that trade the most popular symbol");
  const CapacityPlan market = MakeCapacityPlan(
      RoundFigures(), {.accounts = 1'000, .orders_per_second = 500'000, .busiest_percent = 100});
  EXPECT_THAT(market.limits.front().what, testing::AnyOf("the market with the most orders",
                                                         "the cores of a machine like this one"));
  for (const PlannedLimit& limit : market.limits) {
    EXPECT_FALSE(limit.remedy.empty());
    EXPECT_GE(limit.growth, market.limits.front().growth);
  }
}

// Five rows for each account. A cluster has room for 11.7 million, of which 1 million are everywhere.
TEST(CapacityModel, AHundredMillionAccountsFitIntoOneExchange) {
  const CapacityPlan plan = MakeCapacityPlan(
      LargeMachine(),
      {.accounts = 100e6, .orders_per_second = 1e6, .symbols = 10'000, .subscribers = 10e6});
  EXPECT_EQ(plan.clusters, 47);
  EXPECT_GE(plan.limits.front().growth, 1) << plan.limits.front().what;
  EXPECT_GE(SizeOf(plan.pools, Pool::kAccounts) * 0.7, 500e6 / 47 + 1e6);
  EXPECT_EQ(Find(plan, "edge")->count, 144);  // 10,000,000 / 70,000, and a spare
  EXPECT_EQ(Find(plan, "edge")->cores, 5);    // 2.8 s of sending a second, and a core for requests
}

TEST(CapacityModel, FewSymbolsCannotSpreadManyAccounts) {
  const CapacityPlan plan =
      MakeCapacityPlan(LargeMachine(), {.accounts = 100e6, .symbols = 8, .popular_percent = 1});
  EXPECT_EQ(plan.limits.front().what, "the accounts that trade the most popular symbol");
  EXPECT_NEAR(plan.limits.front().growth, 16.777 / 51, 0.001);
}

TEST(CapacityModel, AllFuturesAccountsMustFitIntoOneCluster) {
  const CapacityPlan plan = MakeCapacityPlan(
      LargeMachine(),
      {.accounts = 100e6, .contracts = 1, .positions = 1e6, .contract_user_percent = 40});
  EXPECT_EQ(plan.limits.front().what, "the accounts of the futures cluster");
  EXPECT_NEAR(plan.limits.front().growth, 16.777 / 41, 0.001);
}

TEST(CapacityModel, EveryNodeHoldsEveryKey) {
  const auto node = [](double keys) {
    return MakeCapacityPlan(RoundFigures(), {.accounts = 100e6, .keys = keys}).parts.front();
  };
  EXPECT_NEAR(node(11e6).memory_bytes - node(1e6).memory_bytes, 10e6 * 2 * 250, 1e3);
  EXPECT_NEAR(node(11e6).disk_bytes - node(1e6).disk_bytes, 10e6 * 3 * 160 / 0.7, 1e3);
}

// The log writes at most one entry per 1 ms sync.
TEST(CapacityModel, OrdersThatArriveTogetherShareALogEntry) {
  EXPECT_NEAR(LogBytesPerSecond(RoundFigures(), 100), 100 * 150, 1);
  EXPECT_NEAR(LogBytesPerSecond(RoundFigures(), 10'000), 10'000 * 100 + 1'000 * 50, 1);
}

TEST(CapacityModel, MemoryGrowsWithOpenOrdersAsMeasured) {
  const TargetLoad few = {.open_orders = 1e6};
  TargetLoad many = few;
  many.open_orders = 2e6;
  const double more = MakeCapacityPlan(RoundFigures(), many).parts.front().memory_bytes -
                      MakeCapacityPlan(RoundFigures(), few).parts.front().memory_bytes;
  EXPECT_NEAR(more, 1e6 * 300 * 1.25, 1e6);
}

TEST(MachineFigures, RoundTripThroughJson) {
  const std::string text = ToJson(RoundFigures());
  const auto read = ParseMachineFigures(text);
  ASSERT_TRUE(read) << read.error().message();
  EXPECT_EQ(ToJson(*read), text);
  const auto bad = ParseMachineFigures(R"({"cores":2})");
  ASSERT_FALSE(bad);
  EXPECT_THAT(bad.error().message(), testing::HasSubstr("memoryBytes"));
}

}  // namespace
}  // namespace lockstep
