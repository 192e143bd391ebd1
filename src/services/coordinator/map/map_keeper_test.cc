// The rules for map changes, and two map keepers that share a store.
#include "services/coordinator/map/map_keeper.h"

#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <vector>

#include "base/clock.h"
#include "services/coordinator/map/map_changes.h"
#include "services/store/log_store.h"
#include "services/store/record_node_for_test.h"
#include "services/store/record_store.h"
#include "services/store/sqlite_store.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

PartitionCluster Cluster(const std::string& name, const std::string& port = "8080") {
  return {.name = name,
          .nodes = {{.node = 0,
                     .rest = "http://127.0.0.1:" + port,
                     .web_socket = "ws://127.0.0.1:" + port,
                     .sbe = "127.0.0.1:9001"}}};
}

PlacedSymbol Symbol(const std::string& name, std::uint32_t id, const std::string& cluster) {
  return {.symbol = name, .market = "SPOT", .id = id, .cluster = cluster};
}

TEST(MapChanges, SymbolHasOneOwner) {
  PartitionMap map;
  ASSERT_TRUE(SetCluster(map, Cluster("A")).ok());
  ASSERT_TRUE(SetCluster(map, Cluster("B", "8090")).ok());
  ASSERT_TRUE(PlaceSymbol(map, Symbol("BTCUSDT", 1, "A")).ok());
  const PartitionMap before = map;
  EXPECT_TRUE(PlaceSymbol(map, Symbol("BTCUSDT", 1, "A")).ok());  // repeated
  EXPECT_EQ(PlaceSymbol(map, Symbol("BTCUSDT", 1, "B")).message(),
            "cluster A owns BTCUSDT with symbolId 1");
  EXPECT_EQ(PlaceSymbol(map, Symbol("ETHUSDT", 1, "B")).message(),
            "symbolId 1 of ETHUSDT must be above 0 and not used by another symbol");
  EXPECT_EQ(PlaceSymbol(map, Symbol("ETHUSDT", 2, "C")).message(),
            "symbol ETHUSDT: there is no cluster C");
  EXPECT_EQ(RemoveCluster(map, "A").message(), "cluster A still owns BTCUSDT");
  EXPECT_EQ(RemoveCluster(map, "C").code(), StatusCode::kNotFound);
  EXPECT_EQ(RemoveSymbol(map, "ETHUSDT").code(), StatusCode::kNotFound);
  EXPECT_EQ(map, before);
  EXPECT_TRUE(RemoveSymbol(map, "BTCUSDT").ok());
  EXPECT_TRUE(RemoveCluster(map, "A").ok());
}

TEST(MapChanges, AMigrationKeepsItsClustersInTheMapUntilItIsSettled) {
  PartitionMap map{.clusters = {Cluster("A"), Cluster("B", "8090")},
                   .symbols = {Symbol("BTCUSDT", 1, "A")}};
  ASSERT_TRUE(BeginMigration(map, "BTCUSDT", "B").ok());
  ASSERT_TRUE(SetOwner(map, "BTCUSDT", "A", 0).ok());  // no log has begun it, so it goes on
  EXPECT_FALSE(RemoveCluster(map, "B").ok());
  EXPECT_FALSE(SetOwner(map, "BTCUSDT", "C", 4).ok());
  ASSERT_TRUE(SetOwner(map, "BTCUSDT", "A", 4).ok());
  EXPECT_EQ(map.migrations.front().number, 4U);
  EXPECT_TRUE(RemoveCluster(map, "B").ok());
}

TEST(MapChanges, TheMapOfAJoiningClustersFormerCoordinatorIsForeign) {
  const PartitionMap ours{
      .epoch = 2, .clusters = {Cluster("A")}, .symbols = {Symbol("BTCUSDT", 1, "A")}};
  PartitionMap theirs{.epoch = 9, .clusters = {Cluster("B", "8090")}, .symbols = {}};
  EXPECT_FALSE(MayDescendFrom(theirs, ours, "B"));
  theirs.clusters.push_back(Cluster("A"));
  EXPECT_TRUE(MayDescendFrom(theirs, ours, "B"));
  EXPECT_FALSE(MayDescendFrom(theirs, ours, "C"));
}

class MapKeeperTest : public ::testing::Test {
 protected:
  // The parts of one Coordinator: a connection to the store and a loop.
  struct Keeper {
    explicit Keeper(const std::string& path) : Keeper(std::move(*SqliteStore::Open(path))) {}
    explicit Keeper(std::unique_ptr<RecordStore> opened)
        : store(std::move(opened)), keeper(*store, loop, clock, [this] {
            if (keeper.map().epoch >= wanted && wanted != 0) {
              wanted = 0;
              seen.set_value();
            }
          }) {
      EXPECT_TRUE(keeper.Start().ok());
    }
    ~Keeper() {
      keeper.Stop();
      loop.Stop();
    }
    Result<std::uint64_t> Apply(const PartitionCluster& cluster) {
      return Change([cluster](PartitionMap& map) { return SetCluster(map, cluster); });
    }
    Result<std::uint64_t> Change(const MapKeeper::Change& change) {
      std::promise<Result<std::uint64_t>> done;
      loop.Post([&] {
        keeper.Apply(change, [&](const Result<std::uint64_t>& epoch) { done.set_value(epoch); });
      });
      return done.get_future().get();
    }

    std::unique_ptr<RecordStore> store;
    SystemClock clock;
    IoThread loop;
    std::uint64_t wanted = 0;
    std::promise<void> seen;
    MapKeeper keeper;
  };

  TemporaryDirectory directory_;
  const std::string path_ = directory_.path() + "/coordinator.db";
};

TEST_F(MapKeeperTest, EachChangeGetsAnEpochAndSurvivesARestart) {
  {
    Keeper one(path_);
    one.loop.Start();
    EXPECT_EQ(one.Apply(Cluster("A")).value_or(0), 1U);
    EXPECT_EQ(one.Apply(Cluster("A")).value_or(0), 1U);  // changes nothing
    EXPECT_EQ(one.Apply(Cluster("A", "8090")).value_or(0), 2U);
    EXPECT_FALSE(one.Apply(Cluster("A", "no port")));
  }
  Keeper again(path_);
  EXPECT_EQ(again.keeper.map().epoch, 2U);
  EXPECT_EQ(again.keeper.map().clusters, std::vector{Cluster("A", "8090")});
}

TEST_F(MapKeeperTest, AStoreThatGoesBackLosesNothingAndTheEpochJumps) {
  Keeper one(path_);
  one.loop.Start();
  ASSERT_EQ(one.Apply(Cluster("A")).value_or(0), 1U);
  const auto old = one.store->Read("partition-map");
  ASSERT_TRUE(old && *old);
  ASSERT_EQ(one.Apply(Cluster("B", "8090")).value_or(0), 2U);
  const auto newest = one.store->Read("partition-map");
  ASSERT_TRUE(newest && *newest);
  const RecordWrite back{
      .name = "partition-map", .value = (*old)->value, .expected_version = (*newest)->version};
  ASSERT_TRUE(one.store->Commit(std::span(&back, 1)).ok());
  EXPECT_GT(one.Apply(Cluster("C", "8070")).value_or(0), 1'000'000U);
  one.loop.Stop();
  EXPECT_EQ(one.keeper.map().clusters,
            (std::vector{Cluster("A"), Cluster("B", "8090"), Cluster("C", "8070")}));
}

TEST_F(MapKeeperTest, ANodesNewerMapIsAdoptedOrMergedWithTheChangesSince) {
  Keeper one(path_);
  one.loop.Start();
  PartitionMap cached{.epoch = 7, .clusters = {Cluster("A")}, .symbols = {}};
  one.keeper.Offer(cached);
  EXPECT_EQ(one.Apply(Cluster("A")).value_or(0), 7U);
  cached.epoch = one.Apply(Cluster("B", "8090")).value_or(0);
  cached.symbols = {Symbol("BTCUSDT", 1, "A")};
  one.keeper.Offer(cached);
  EXPECT_GT(one.Apply(Cluster("A")).value_or(0), cached.epoch);
  one.loop.Stop();
  EXPECT_EQ(one.keeper.map().clusters.size(), 2U);
  EXPECT_EQ(one.keeper.map().symbols, cached.symbols);
}

TEST_F(MapKeeperTest, AMapThatWasChangedAtBothSitesKeepsAllListingsAndRemovals) {
  for (const bool is_old_site_ahead : {false, true}) {
    RecordNode old_site;
    RecordNode new_site;
    new_site.BeginTimeline();
    std::atomic<RecordNode*> site = &old_site;
    const auto link = [&](const std::string& request, std::int64_t) {
      return site.load()->Send(request).body;
    };
    const SystemClock clock;
    Keeper stayer(
        std::make_unique<LogStore>(LogLocation{.own_node = link}, RecordNode::Secret(), clock));
    Keeper mover(new_site.Open());
    const auto list = [](Keeper& keeper, const char* name, std::uint32_t id) {
      EXPECT_TRUE(keeper.Change(
          [=](PartitionMap& map) { return PlaceSymbol(map, Symbol(name, id, "A")); }));
    };
    for (Keeper* const keeper : {&stayer, &mover}) {
      keeper->loop.Start();
      ASSERT_TRUE(keeper->Apply(Cluster("A")));
      list(*keeper, "GONE", 1);
    }
    ASSERT_TRUE(stayer.Change([&](PartitionMap& map) { return RemoveSymbol(map, "GONE"); }));
    list(stayer, "OLD", 2);
    if (is_old_site_ahead) {
      stayer.keeper.Offer(
          {.epoch = INT64_MAX / 2, .clusters = {Cluster("A")}, .symbols = {Symbol("OLD", 2, "A")}});
      ASSERT_TRUE(stayer.Apply(Cluster("A")));
    }
    list(mover, "NEW", 3);
    mover.keeper.Stop();
    site = &new_site;
    ASSERT_TRUE(stayer.Apply(Cluster("B", "8090")));
    stayer.loop.Stop();
    EXPECT_NE(stayer.keeper.map().FindSymbol("OLD"), nullptr);
    EXPECT_NE(stayer.keeper.map().FindSymbol("NEW"), nullptr);
    EXPECT_TRUE(!is_old_site_ahead || stayer.keeper.map().FindSymbol("GONE") == nullptr);
  }
}

TEST_F(MapKeeperTest, AKeeperThatMissedATimelineBringsNothingBack) {
  RecordNode node;
  std::mutex network;
  const auto link = [&](const std::string& request, std::int64_t) {
    const std::scoped_lock lock(network);
    return node.Send(request).body;
  };
  const SystemClock clock;
  Keeper absent(
      std::make_unique<LogStore>(LogLocation{.own_node = link}, RecordNode::Secret(), clock));
  absent.loop.Start();
  ASSERT_TRUE(absent.Apply(Cluster("GONE")));
  ASSERT_TRUE(absent.Apply(Cluster("GONE")));
  {
    const std::scoped_lock cut(network);
    node.BeginTimeline();
    Keeper other(node.Open());
    other.loop.Start();
    ASSERT_TRUE(other.Change([](PartitionMap& map) { return RemoveCluster(map, "GONE"); }));
  }
  ASSERT_TRUE(absent.Apply(Cluster("A")));
  absent.loop.Stop();
  EXPECT_EQ(absent.keeper.map().clusters, std::vector{Cluster("A")});
}

TEST_F(MapKeeperTest, TwoKeepersOnOneStoreSeeAllOfEachOthersChanges) {
  constexpr std::uint64_t kEach = 20;
  Keeper left(path_);
  Keeper right(path_);
  left.wanted = right.wanted = 2 * kEach;
  left.loop.Start();
  right.loop.Start();
  const auto add = [](Keeper& keeper, const std::string& prefix) {
    for (std::uint64_t i = 0; i < kEach; ++i) {
      EXPECT_TRUE(keeper.Apply(Cluster(prefix + std::to_string(i))));
    }
  };
  auto other = std::async(std::launch::async, [&] { add(right, "R"); });
  add(left, "L");
  other.get();
  left.seen.get_future().get();
  right.seen.get_future().get();
  left.loop.Stop();
  right.loop.Stop();
  EXPECT_EQ(left.keeper.map(), right.keeper.map());
  EXPECT_EQ(left.keeper.map().clusters.size(), 2 * kEach);
}

}  // namespace
}  // namespace lockstep
