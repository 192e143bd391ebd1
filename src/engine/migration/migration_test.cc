// Migrations of symbols between two engines, step by step. testing/simulation tests them under load
// and with faults.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"
#include "protocol/symbol_parts.h"
#include "testing/support/memory_snapshot.h"
#include "testing/support/migration_engine.h"

namespace lockstep::testing_migration {
namespace {

using testing_support::MemorySnapshot;

class MigrationTest : public testing::Test {
 protected:
  MigrationTest() {
    a_.OpenMarket();
    for (const std::uint64_t account : {1U, 2U, 3U}) {
      a_.AddTrader(account);
    }
  }

  // Everything up to the point of no return.
  static void Copy(Cluster& from, Cluster& to, std::uint64_t number) {
    for (const QueryKind kind : {QueryKind::kSymbolParts, QueryKind::kSymbolRest}) {
      for (const std::vector<char>& part : from.Read(kind)) {
        const Report report = to.Import(number, part);
        ASSERT_EQ(report.role, Role::COMING);
        ASSERT_EQ(report.reason, Reason::NONE);
      }
    }
    for (const std::vector<char>& request : from.Read(QueryKind::kSymbolRequests)) {
      ASSERT_EQ(to.ImportRequest(request).reason, Reason::NONE);
    }
  }
  static void MigrateAll(Cluster& from, Cluster& to, std::uint64_t number) {
    const Report frozen = from.Migrate(Step::EXPORT_SYMBOL, number);
    ASSERT_EQ(frozen.role, Role::FROZEN);
    Copy(from, to, number);
    ASSERT_EQ(to.Migrate(Step::OPEN_IMPORTED, number, frozen).role, Role::OPEN);
    ASSERT_EQ(from.Migrate(Step::EXPORT_DONE, number).parts, frozen.parts - 2);
    ASSERT_EQ(from.Migrate(Step::EXPORT_DONE, number).parts, 0U);  // the orders are removed
  }

  Cluster a_;
  Cluster b_;
};

TEST_F(MigrationTest, OrdersKeepIdsLocksAndTheirPlaceInTheQueue) {
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10, "first");
  a_.Order(2, {1, 2}, sbe::Side::SELL, 100, 10, "second");
  a_.Order(1, {1, 3}, sbe::Side::SELL, 99, 10);
  a_.Order(2, {1, 4}, sbe::Side::BUY, 90, 10);
  // Order 1 loses its priority, so order 2 is now first at that price.
  a_.Send<sbe::ReplaceOrder>([](auto& c) {
    c.header().account(1).requestIdHigh(1).requestIdLow(5);
    c.symbol(kSymbol).orderId(1).newQuantity(11).putOrigClientOrderId("", 0);
  });
  MigrateAll(a_, b_, 1);

  b_.AddTrader(3);
  b_.Order(3, {1, 6}, sbe::Side::BUY, 100, 15);
  std::vector<std::uint64_t> makers;
  for (std::vector<std::byte>& event : b_.sink().events) {
    if (ReadMessageHeader(event).template_id == sbe::Trade::sbeTemplateId()) {
      makers.push_back(Decode<sbe::Trade>(event).makerOrderId());
    }
  }
  EXPECT_EQ(makers, (std::vector<std::uint64_t>{3, 2}));
  EXPECT_EQ(b_.sink().First<sbe::ExecutionReport>()->orderId(), 5U);

  // The client order ids have migrated, and an owner's orders are sorted by id.
  b_.Order(1, {1, 7}, sbe::Side::SELL, 120, 1, "first");
  EXPECT_EQ(b_.Rejected(), Reason::DUPLICATE_CLIENT_ORDER_ID);
  b_.Send<sbe::CancelAll>([](auto& c) {
    c.header().account(1).requestIdHigh(1).requestIdLow(8);
    c.symbol(kSymbol);
  });
  EXPECT_EQ(b_.sink().First<sbe::ExecutionReport>()->orderId(), 1U);
}

TEST_F(MigrationTest, AFreezeDuringAMigrationCancelsTheOrdersOnEitherSide) {
  for (Cluster* const cluster : {&a_, &b_}) {
    cluster->Send<sbe::ActivateRules>(
        [](auto& c) { c.rules(kRulesOfFrozenCustomers).knownByAll(kRulesOfFrozenCustomers); });
  }
  const auto freeze = [](Cluster& cluster, std::uint64_t account) {
    cluster.Send<sbe::SetAccountStatus>(
        [&](auto& c) { c.targetAccount(account).status(sbe::AccountStatus::DISABLED); });
  };
  const auto cancelled = [](Cluster& cluster) {
    auto report = cluster.sink().First<sbe::ExecutionReport>();
    return report && report->orderStatus() == sbe::OrderStatus::CANCELED ? report->orderId() : 0;
  };
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  a_.Order(2, {1, 2}, sbe::Side::SELL, 100, 10);
  a_.Migrate(Step::EXPORT_SYMBOL, 1);
  freeze(a_, 1);
  a_.Migrate(Step::EXPORT_BACK, 1);
  EXPECT_EQ(cancelled(a_), 1U);

  const Report frozen = a_.Migrate(Step::EXPORT_SYMBOL, 2);
  Copy(a_, b_, 2);
  freeze(b_, 2);
  b_.Migrate(Step::OPEN_IMPORTED, 2, frozen);
  EXPECT_EQ(cancelled(b_), 2U);
}

void ActivateListingChanges(Cluster& cluster) {
  cluster.Send<sbe::ActivateRules>(
      [](auto& c) { c.rules(kRulesOfListingChanges).knownByAll(kRulesOfListingChanges); });
}

TEST_F(MigrationTest, AFrozenSymbolAcceptsNoCancelAndNoDelisting) {
  ActivateListingChanges(a_);
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  a_.Migrate(Step::EXPORT_SYMBOL, 1);
  a_.Send<sbe::CancelAll>([](auto& c) { c.header().account(1); });
  EXPECT_FALSE(a_.sink().First<sbe::ExecutionReport>());
  a_.Send<sbe::DelistSymbol>([](auto& c) { c.symbol(kSymbol); });
  EXPECT_EQ(a_.Rejected(), Reason::SYMBOL_MOVES);
}

TEST_F(MigrationTest, OlderRulesImportADelistingAsOlderProgramsDoAndNeverOpenTheSymbol) {
  ActivateListingChanges(a_);
  a_.Send<sbe::DelistSymbol>([](auto& c) { c.symbol(kSymbol).delistNs(kNsPerSecond); });
  const Report frozen = a_.Migrate(Step::EXPORT_SYMBOL, 1);
  EXPECT_EQ(b_.Import(1, a_.Read(QueryKind::kSymbolParts).front()).reason, Reason::NONE);
  EXPECT_NE(b_.Migrate(Step::OPEN_IMPORTED, 1, frozen).role, Role::OPEN);
}

TEST_F(MigrationTest, ADelistingThatFallsIntoAMigrationHappensOnTheTarget) {
  ActivateListingChanges(a_);
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  a_.Send<sbe::DelistSymbol>([](auto& c) { c.symbol(kSymbol).delistNs(kNsPerSecond); });
  const Report frozen = a_.Migrate(Step::EXPORT_SYMBOL, 1);
  ActivateListingChanges(b_);
  Copy(a_, b_, 1);
  for (Cluster* const cluster : {&a_, &b_}) {
    cluster->PassSecond();
    EXPECT_FALSE(cluster->sink().First<sbe::ExecutionReport>());
  }
  ASSERT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 1, frozen).role, Role::OPEN);
  b_.AddTrader(3);
  b_.Order(3, {1, 2}, sbe::Side::BUY, 100, 10);
  EXPECT_EQ(b_.Rejected(), Reason::MARKET_CLOSED);
  b_.PassSecond();
  const auto cancel = b_.sink().First<sbe::ExecutionReport>();
  ASSERT_TRUE(cancel);
  EXPECT_EQ(cancel->endReason(), sbe::EndReason::DELISTED);
}

TEST_F(MigrationTest, ASymbolFreezesOnlyAfterItsDelistingHasCancelledAllOrders) {
  EngineLimits limits = EngineLimits::ForTests();
  limits.cancels_in_entry = 1;
  Cluster slow(limits);
  ActivateListingChanges(slow);
  slow.OpenMarket();
  slow.AddTrader(1);
  for (std::uint64_t i = 1; i <= 3; ++i) {
    slow.Order(1, {1, i}, sbe::Side::SELL, 100, 10);
  }
  slow.Send<sbe::DelistSymbol>([](auto& c) { c.symbol(kSymbol); });
  EXPECT_EQ(slow.Migrate(Step::EXPORT_SYMBOL, 1).role, Role::LEAVING);
  const Report frozen = slow.Migrate(Step::EXPORT_SYMBOL, 1);
  EXPECT_EQ(frozen.role, Role::FROZEN);
  EXPECT_EQ(frozen.parts, 2U);  // the definition and the filters
}

TEST_F(MigrationTest, ARepeatedRequestGetsItsFirstResultOnTheNewCluster) {
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  a_.Order(1, {2, 1, 1}, sbe::Side::SELL, 100, 10);  // a sequenced request
  a_.Order(1, {2, 2, 1}, sbe::Side::SELL, 0, 10);    // rejected
  MigrateAll(a_, b_, 1);
  for (const Cluster::Id id : {Cluster::Id{1, 1}, {2, 1, 1}, {2, 2, 1}}) {
    b_.Order(1, id, sbe::Side::SELL, 100, 10);
    EXPECT_TRUE(b_.sink().First<sbe::RequestReplayed>()) << id.high << ":" << id.low;
  }
}

TEST_F(MigrationTest, ARejectBecauseOfTheMigrationIsNotRemembered) {
  a_.Migrate(Step::EXPORT_SYMBOL, 1);
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  EXPECT_EQ(a_.Rejected(), Reason::SYMBOL_MOVES);
  EXPECT_EQ(b_.Migrate(Step::IMPORT_BACK, 1).role, Role::AWAY);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_BACK, 1).role, Role::OPEN);
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  EXPECT_EQ(a_.Rejected(), Reason::NONE);

  // Rejected here, executed there: the other cluster's result wins when the symbol returns.
  a_.Migrate(Step::EXPORT_SYMBOL, 2);
  a_.Order(1, {1, 2}, sbe::Side::SELL, 100, 10);
  a_.Order(1, {2, 1, 1}, sbe::Side::SELL, 100, 10);
  const Report frozen = a_.Migrate(Step::EXPORT_SYMBOL, 2);
  Copy(a_, b_, 2);
  ASSERT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 2, frozen).role, Role::OPEN);
  ASSERT_EQ(a_.Migrate(Step::EXPORT_DONE, 2).role, Role::AWAY);
  ASSERT_EQ(a_.Migrate(Step::EXPORT_DONE, 2).parts, 0U);
  b_.Send<sbe::Deposit>(
      [](auto& c) { c.targetAccount(1).amount(1'000'000'000'000).source(1).number(100).asset(1); });
  b_.Order(1, {1, 2}, sbe::Side::SELL, 100, 10);
  EXPECT_EQ(b_.Rejected(), Reason::NONE);
  b_.Order(1, {2, 1, 1}, sbe::Side::SELL, 100, 10);
  EXPECT_EQ(b_.Rejected(), Reason::NONE);
  MigrateAll(b_, a_, 3);
  a_.Order(1, {1, 2}, sbe::Side::SELL, 100, 10);
  EXPECT_TRUE(a_.sink().First<sbe::RequestReplayed>());
  a_.Order(1, {2, 1, 1}, sbe::Side::SELL, 100, 10);
  EXPECT_TRUE(a_.sink().First<sbe::RequestReplayed>());
}

TEST_F(MigrationTest, OnlyOneClusterHasTheSymbolWhateverArrivesLate) {
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  const Report frozen = a_.Migrate(Step::EXPORT_SYMBOL, 1);
  const auto parts = a_.Read(QueryKind::kSymbolParts);
  ASSERT_EQ(parts.size(), 3U);
  EXPECT_EQ(frozen.parts, 3U);

  // Aborted before the target has seen anything: late parts are ignored.
  EXPECT_EQ(b_.Migrate(Step::IMPORT_BACK, 1).number, 1U);
  EXPECT_EQ(b_.Import(1, parts[0]).role, Role::AWAY);
  EXPECT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 1, frozen).role, Role::AWAY);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_BACK, 1).role, Role::OPEN);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_SYMBOL, 1).role, Role::OPEN);

  // All parts are needed.
  const Report again = a_.Migrate(Step::EXPORT_SYMBOL, 2);
  EXPECT_EQ(b_.Import(2, parts[2]).role, Role::AWAY);
  EXPECT_EQ(b_.Import(2, parts[0]).role, Role::COMING);
  EXPECT_EQ(b_.Import(2, parts[1]).reason, Reason::NONE);
  EXPECT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 2, again).role, Role::COMING);
  EXPECT_EQ(b_.Import(2, parts[2]).reason, Reason::NONE);
  EXPECT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 1, again).role, Role::COMING);
  EXPECT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 2, again).role, Role::OPEN);

  // Once the target has opened the symbol, an abort is too late.
  EXPECT_EQ(b_.Migrate(Step::IMPORT_BACK, 2).role, Role::OPEN);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_DONE, 2).role, Role::AWAY);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_BACK, 2).role, Role::AWAY);
  a_.Order(1, {1, 2}, sbe::Side::SELL, 100, 10);
  EXPECT_EQ(a_.Rejected(), Reason::SYMBOL_MOVES);
}

// The source trades while its orders are copied, so the target learns of changes in any order.
TEST_F(MigrationTest, OrdersAreCopiedBeforeTheSymbolIsFrozen) {
  const auto replace = [&](std::uint64_t request, std::uint64_t order, std::int64_t quantity) {
    a_.Send<sbe::ReplaceOrder>([&](auto& c) {
      c.header().account(1 + (order + 1) % 2).requestIdHigh(2).requestIdLow(request);
      c.symbol(kSymbol).orderId(order).newQuantity(quantity).putOrigClientOrderId("", 0);
    });
    EXPECT_EQ(a_.Rejected(), Reason::NONE);
  };
  for (std::uint64_t i = 1; i <= 12; ++i) {
    a_.Order(1 + (i + 1) % 2, {1, i}, i <= 6 ? sbe::Side::SELL : sbe::Side::BUY, i <= 6 ? 100 : 90,
             10, i % 3 == 0 ? "name" + std::to_string(i) : "");
  }
  a_.Migrate(Step::EXPORT_SYMBOL, 1);
  const auto early = a_.Read(QueryKind::kSymbolParts);
  a_.Migrate(Step::EXPORT_BACK, 1);
  ASSERT_EQ(a_.Migrate(Step::EXPORT_AHEAD, 2).role, Role::LEAVING);
  for (const std::vector<char>& part : early) {
    ASSERT_EQ(b_.Import(2, part).reason, Reason::NONE);
  }

  a_.Order(3, {1, 20}, sbe::Side::BUY, 100, 15);  // fills order 1 and half of order 2
  ASSERT_EQ(a_.Rejected(), Reason::NONE);
  replace(1, 3, 11);  // behind all others
  replace(2, 4, 5);   // keeps its priority
  replace(3, 8, 20);
  a_.Order(1, {1, 21}, sbe::Side::SELL, 100, 10, "new");
  a_.Order(2, {1, 22}, sbe::Side::BUY, 89, 10);

  const Report frozen = a_.Migrate(Step::EXPORT_SYMBOL, 2);
  ASSERT_EQ(frozen.role, Role::FROZEN);
  auto late = a_.Read(QueryKind::kSymbolParts);
  EXPECT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 2, frozen).role, Role::COMING);
  MigratedOrder ended = PartAs<MigratedOrder>(std::as_bytes(std::span(early[8])));
  ASSERT_EQ(ended.id, 1U);
  ended.leaves_lots = 0;
  const auto* const bytes = reinterpret_cast<const char*>(&ended);
  late.emplace_back(bytes, bytes + sizeof(ended));
  for (std::size_t i = late.size(); i-- != 0;) {
    ASSERT_EQ(b_.Import(2, late[i]).reason, Reason::NONE);
  }
  EXPECT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 2, frozen).role, Role::COMING);
  for (const std::vector<char>& part : a_.Read(QueryKind::kSymbolRest)) {
    ASSERT_EQ(b_.Import(2, part).reason, Reason::NONE);
  }
  EXPECT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 2, frozen).role, Role::OPEN);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_DONE, 2).role, Role::AWAY);
  EXPECT_EQ(b_.Migrate(Step::EXPORT_AHEAD, 3).role, Role::LEAVING);
  EXPECT_EQ(a_.Import(3, early[0]).role, Role::AWAY);  // the last migration is unfinished
  EXPECT_EQ(b_.Migrate(Step::EXPORT_BACK, 3).role, Role::OPEN);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_DONE, 2).parts, 0U);
  MigrateAll(b_, a_, 4);
}

TEST_F(MigrationTest, ConditionalOrdersMigrate) {
  constexpr std::uint64_t kInEntry = 64;
  constexpr std::uint64_t kLeft = 6;
  const auto trade = [](Cluster& cluster, std::uint64_t request, std::int64_t price) {
    cluster.Order(3, {1, request}, sbe::Side::SELL, price, 1);
    cluster.Order(2, {1, request + 1}, sbe::Side::BUY, price, 1);
    EXPECT_EQ(cluster.Rejected(), Reason::NONE);
  };
  trade(a_, 1, 100);
  for (std::uint64_t i = 0; i < 2 * kInEntry + kLeft; ++i) {
    a_.StopOrder(1, {2, i}, sbe::OrderType::STOP_LOSS_LIMIT, 95, 90);
  }
  a_.StopOrder(1, {3, 1}, sbe::OrderType::TAKE_PROFIT, 110, 0);
  a_.StopOrder(2, {3, 2}, sbe::OrderType::STOP_LOSS, 80, 0);
  trade(a_, 10, 95);      // triggers all stops at 95, of which 64 enter the book
  MigrateAll(a_, b_, 1);  // 64 more enter before the symbol is frozen

  const auto started = [&] {
    return std::ranges::count_if(b_.sink().events, [](std::vector<std::byte>& event) {
      return ReadMessageHeader(event).template_id == sbe::ExecutionReport::sbeTemplateId() &&
             Decode<sbe::ExecutionReport>(event).execType() == sbe::ExecType::NEW &&
             AttributesOf(event, 2).working_ns != 0;
    });
  };
  b_.Send<sbe::Tick>([](auto&) {});
  EXPECT_EQ(started(), std::ptrdiff_t{kLeft});

  b_.AddTrader(2);
  b_.AddTrader(3);
  b_.Order(2, {1, 20}, sbe::Side::BUY, 90, 2 * kInEntry + kLeft);
  EXPECT_EQ(started(), 0);
  trade(b_, 21, 110);
  EXPECT_EQ(started(), 1);
  MigrateAll(b_, a_, 2);  // one stop is still untriggered
  a_.Send<sbe::CancelAll>([](auto& c) {
    c.header().account(2).requestIdHigh(1).requestIdLow(30);
    c.symbol(kSymbol);
  });
  EXPECT_EQ(a_.sink().First<sbe::ExecutionReport>()->execType(), sbe::ExecType::CANCELED);
}

TEST_F(MigrationTest, OrderListsMigrate) {
  using Status = sbe::OrderStatus::Value;
  const auto reported = [](Cluster& cluster, std::uint64_t order) {
    Status last = Status::NULL_VALUE;
    for (std::vector<std::byte>& event : cluster.sink().events) {
      if (ReadMessageHeader(event).template_id == sbe::ExecutionReport::sbeTemplateId()) {
        const auto report = Decode<sbe::ExecutionReport>(event);
        last = report.orderId() == order ? report.orderStatus() : last;
      }
    }
    return last;
  };
  a_.Order(3, {1, 1}, sbe::Side::SELL, 100, 1);
  a_.Order(2, {1, 2}, sbe::Side::BUY, 100, 1);
  a_.Bracket(1, {1, 3}, "pair", false);  // orders 3 and 4
  a_.Bracket(1, {1, 4}, "entry", true);  // 5, 6 and 7
  a_.Order(2, {1, 5}, sbe::Side::SELL, 95, 4);
  MigrateAll(a_, b_, 1);
  b_.AddTrader(1);  // the fee was taken from what the entry has bought
  b_.AddTrader(2);

  b_.Order(2, {1, 6}, sbe::Side::SELL, 95, 6);  // the rest of the entry
  EXPECT_EQ(reported(b_, 5), sbe::OrderStatus::FILLED);
  EXPECT_EQ(reported(b_, 6), sbe::OrderStatus::NEW);
  b_.Order(2, {1, 7}, sbe::Side::BUY, 110, 3);
  EXPECT_EQ(reported(b_, 4), sbe::OrderStatus::PARTIALLY_FILLED);
  EXPECT_EQ(reported(b_, 3), sbe::OrderStatus::EXPIRED);
  MigrateAll(b_, a_, 2);

  a_.Send<sbe::CancelOrderList>([](auto& c) {
    c.header().account(1).requestIdHigh(1).requestIdLow(8);
    c.symbol(kSymbol).putOrigListClientOrderId("entry", 5).putClientOrderId("", 0);
  });
  EXPECT_EQ(reported(a_, 6), sbe::OrderStatus::CANCELED);
  EXPECT_EQ(reported(a_, 7), sbe::OrderStatus::CANCELED);
  a_.Order(2, {1, 9}, sbe::Side::BUY, 110, 7);
  EXPECT_EQ(reported(a_, 4), sbe::OrderStatus::FILLED);
}

TEST_F(MigrationTest, TheReserveOfPendingLegsMigrates) {
  for (Cluster* const cluster : {&a_, &b_}) {
    cluster->Send<sbe::ActivateRules>(
        [](auto& c) { c.rules(kRulesOfLegReserves).knownByAll(kRulesOfLegReserves); });
  }
  a_.Bracket(1, {1, 1}, "entry", true);
  MigrateAll(a_, b_, 1);
  b_.AddTrader(2);

  // The fee comes out of what the entry buys, and its owner has no free balance on this cluster.
  b_.Order(2, {1, 2}, sbe::Side::SELL, 95, 10);
  b_.Order(2, {1, 3}, sbe::Side::BUY, 110, 10);
  EXPECT_TRUE(b_.sink().First<sbe::Trade>().has_value());
}

TEST_F(MigrationTest, IcebergsAndAnAuctionMigrate) {
  struct Traded {
    std::int64_t price;
    std::int64_t quantity;
    std::uint64_t maker;
    bool operator==(const Traded&) const = default;
  };
  const auto trades = [](Cluster& cluster) {
    std::vector<Traded> found;
    for (std::vector<std::byte>& event : cluster.sink().events) {
      if (ReadMessageHeader(event).template_id == sbe::Trade::sbeTemplateId()) {
        const auto trade = Decode<sbe::Trade>(event);
        found.push_back({trade.price(), trade.quantity(), trade.makerOrderId()});
      }
    }
    return found;
  };
  a_.Iceberg(1, {1, 1}, 100, 10);
  a_.Order(3, {1, 2}, sbe::Side::SELL, 100, 2);
  a_.Order(2, {1, 3}, sbe::Side::BUY, 100, 4);  // the iceberg's next slice queues behind order 2
  EXPECT_EQ(trades(a_), (std::vector<Traded>{{100, 3, 1}, {100, 1, 2}}));
  MigrateAll(a_, b_, 1);
  b_.AddTrader(2);
  b_.AddTrader(3);
  b_.Order(2, {1, 4}, sbe::Side::BUY, 100, 3);
  EXPECT_EQ(trades(b_), (std::vector<Traded>{{100, 1, 2}, {100, 2, 1}}));

  b_.SetStatus(sbe::TradingStatus::AUCTION);
  b_.Order(2, {1, 5}, sbe::Side::BUY, 102, 4);  // order 5
  EXPECT_TRUE(trades(b_).empty());
  MigrateAll(b_, a_, 2);
  a_.Order(2, {1, 6}, sbe::Side::BUY, 101, 1);
  EXPECT_EQ(a_.Rejected(), Reason::NONE);
  EXPECT_TRUE(trades(a_).empty());
  a_.SetStatus(sbe::TradingStatus::TRADING);
  // Five lots are offered, one of them visible. Both buy orders fill.
  EXPECT_EQ(trades(a_), (std::vector<Traded>{{100, 1, 1}, {100, 3, 1}, {100, 1, 1}}));
}

TEST_F(MigrationTest, PerAccountLimitsMigrate) {
  for (Cluster* const cluster : {&a_, &b_}) {
    cluster->Send<sbe::ActivateRules>(
        [](auto& c) { c.rules(kRulesOfLimits).knownByAll(kRulesOfLimits); });
  }
  constexpr std::int64_t kHeldLots = 1'000'000'000;  // by each trader
  a_.Send<sbe::SetSymbolRules>([](auto& c) {
    c.symbol(kSymbol);
    PutLimits(c, {.max_position = kHeldLots + 10,
                  .max_trigger_orders = 0,
                  .max_icebergs = 0,
                  .max_order_lists = 0,
                  .reserved = 0});
  });
  a_.Order(2, {1, 1}, sbe::Side::BUY, 100, 6);
  MigrateAll(a_, b_, 1);
  b_.AddTrader(2);
  b_.Order(2, {1, 2}, sbe::Side::BUY, 100, 5);
  EXPECT_EQ(b_.Rejected(), Reason::POSITION_TOO_LARGE);
  b_.Order(2, {1, 3}, sbe::Side::BUY, 100, 4);
  EXPECT_EQ(b_.Rejected(), Reason::NONE);
}

TEST_F(MigrationTest, PeggedOrdersAndMarketLegsMigrate) {
  for (Cluster* const cluster : {&a_, &b_}) {
    cluster->Send<sbe::ActivateRules>(
        [](auto& c) { c.rules(kRulesOfLabels).knownByAll(kRulesOfLabels); });
  }
  const auto last_report = [this](std::uint64_t order) {
    std::optional<sbe::ExecutionReport> last;
    for (std::vector<std::byte>& event : b_.sink().events) {
      if (ReadMessageHeader(event).template_id == sbe::ExecutionReport::sbeTemplateId() &&
          Decode<sbe::ExecutionReport>(event).orderId() == order) {
        last = Decode<sbe::ExecutionReport>(event);
      }
    }
    return last;
  };
  a_.Order(3, {1, 1}, sbe::Side::SELL, 100, 1);
  a_.Order(2, {1, 2}, sbe::Side::BUY, 100, 1);
  a_.Order(3, {1, 3}, sbe::Side::SELL, 101, 1);
  a_.Send<sbe::NewOrder>([](auto& c) {  // order 4
    c.header().account(1).requestIdHigh(1).requestIdLow(4);
    c.symbol(kSymbol).side(sbe::Side::SELL).orderType(sbe::OrderType::STOP_LOSS_LIMIT);
    c.timeInForce(sbe::TimeInForce::GTC).price(90).quantity(1).putClientOrderId("", 0);
    OrderAttributes attributes{};
    attributes.stop_price = 95;
    attributes.peg = Peg{}.Byte();
    attributes.strategy = {.id = 7, .type = 1'000'000};
    c.putTerms(reinterpret_cast<const char*>(&attributes), attributes.BytesInCommand());
  });
  a_.Send<sbe::PlaceOrderList>([](auto& c) {  // orders 5 and 6
    c.header().account(2).requestIdHigh(1).requestIdLow(5);
    c.symbol(kSymbol);
    c.working().side(sbe::Side::BUY).orderType(sbe::OrderType::LIMIT).quantity(5).price(96);
    c.working().timeInForce(sbe::TimeInForce::GTC);
    c.first().side(sbe::Side::SELL).orderType(sbe::OrderType::MARKET).quantity(5);
    c.first().timeInForce(sbe::TimeInForce::IOC);
    c.putListClientOrderId("", 0).putWorkingClientOrderId("", 0);
    c.putFirstClientOrderId("", 0).putSecondClientOrderId("", 0);
  });
  ASSERT_EQ(a_.Rejected(), Reason::NONE);
  MigrateAll(a_, b_, 1);
  b_.AddTrader(2);
  b_.AddTrader(3);
  b_.Order(3, {1, 6}, sbe::Side::SELL, 96, 5);
  EXPECT_EQ(last_report(6)->endReason(), sbe::EndReason::NO_LIQUIDITY);

  b_.Order(2, {1, 7}, sbe::Side::BUY, 95, 1);
  b_.Order(3, {1, 8}, sbe::Side::SELL, 95, 1);
  auto stop = last_report(4);
  ASSERT_TRUE(stop.has_value());
  EXPECT_EQ(stop->price(), 101);
  EXPECT_EQ(AttributesOf(*stop, 2).named_price, 90);
  EXPECT_EQ(AttributesOf(*stop, 2).strategy, (StrategyLabels{.id = 7, .type = 1'000'000}));
}

TEST_F(MigrationTest, OnlyTheLatestCopierMaySendParts) {
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  a_.Migrate(Step::EXPORT_SYMBOL, 1);
  const auto parts = a_.Read(QueryKind::kSymbolParts);
  EXPECT_EQ(b_.Import(1, parts[0], 7).reason, Reason::NONE);
  EXPECT_EQ(b_.Import(1, parts[2], 7).parts, 2U);
  EXPECT_EQ(b_.Import(1, parts[2], 8).reason, Reason::SYMBOL_MOVES);
  EXPECT_EQ(b_.Import(1, parts[0], 8).reason, Reason::NONE);
  EXPECT_EQ(b_.Import(1, parts[2], 7).reason, Reason::SYMBOL_MOVES);
  EXPECT_EQ(b_.Import(1, parts[2], 8).parts, 4U);
}

TEST_F(MigrationTest, AnAccountThatIsDisabledAtTheSourceIsDisabledAtTheTarget) {
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  a_.Order(2, {1, 2}, sbe::Side::SELL, 100, 10);
  b_.AddTrader(2);
  for (const std::uint64_t account : {1U, 2U}) {
    a_.Send<sbe::SetAccountStatus>(
        [&](auto& c) { c.targetAccount(account).status(sbe::AccountStatus::DISABLED); });
  }
  MigrateAll(a_, b_, 1);
  b_.Order(1, {1, 3}, sbe::Side::SELL, 100, 10);
  EXPECT_EQ(b_.Rejected(), Reason::ACCOUNT_DISABLED);
  b_.Order(2, {1, 4}, sbe::Side::SELL, 100, 10);  // it has funds here, so it stays active
  EXPECT_EQ(b_.Rejected(), Reason::NONE);
}

TEST_F(MigrationTest, AnAbortedImportLeavesNothing) {
  for (std::uint64_t i = 1; i <= 5; ++i) {
    a_.Order(1 + i % 2, {1, i}, sbe::Side::BUY, 90 + static_cast<std::int64_t>(i % 3), 10);
  }
  a_.Migrate(Step::EXPORT_SYMBOL, 1);
  Copy(a_, b_, 1);
  EXPECT_EQ(b_.Migrate(Step::IMPORT_BACK, 1).role, Role::AWAY);
  EXPECT_TRUE(b_.Read(QueryKind::kSymbolParts).empty());
  EXPECT_EQ(a_.Migrate(Step::EXPORT_BACK, 1).role, Role::OPEN);
  a_.Send<sbe::CancelAll>([](auto& c) {
    c.header().account(1).requestIdHigh(1).requestIdLow(9);
    c.symbol(kSymbol);
  });
  EXPECT_EQ(a_.Rejected(), Reason::NONE);
  MigrateAll(a_, b_, 2);
  MigrateAll(b_, a_, 3);
}

TEST_F(MigrationTest, ASymbolCreatedAfterTheFirstAttemptMigrates) {
  Cluster late;
  EXPECT_EQ(late.Migrate(Step::EXPORT_AHEAD, 1).role, Role::AWAY);
  late.OpenMarket();
  late.AddTrader(1);
  EXPECT_EQ(late.Migrate(Step::EXPORT_BACK, 1).role, Role::OPEN);
  late.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  EXPECT_EQ(late.Rejected(), Reason::NONE);
  MigrateAll(late, b_, 2);
}

TEST_F(MigrationTest, TheTargetRejectsWhatItCannotHold) {
  EngineLimits small = EngineLimits::ForTests();
  small.max_orders = 1;
  Cluster b(small);
  a_.Order(1, {1, 1}, sbe::Side::SELL, 100, 10);
  a_.Order(1, {1, 2}, sbe::Side::SELL, 100, 10);
  a_.Migrate(Step::EXPORT_SYMBOL, 1);
  const auto parts = a_.Read(QueryKind::kSymbolParts);
  for (std::uint32_t i = 0; i < 3; ++i) {
    EXPECT_EQ(b.Import(1, parts[i]).reason, Reason::NONE);
  }
  EXPECT_EQ(b.Import(1, parts[3]).reason, Reason::EXCHANGE_FULL);
  EXPECT_EQ(b.Migrate(Step::IMPORT_BACK, 1).role, Role::AWAY);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_BACK, 1).role, Role::OPEN);
}

TEST_F(MigrationTest, ASnapshotHasTheStateOfAMigration) {
  for (std::uint64_t i = 1; i <= 20; ++i) {
    a_.Order(1 + i % 2, {1, i}, sbe::Side::BUY, 90 - static_cast<std::int64_t>(i * 7 % 5), 10);
  }
  const Report frozen = a_.Migrate(Step::EXPORT_SYMBOL, 1);
  Copy(a_, b_, 1);
  for (Cluster* cluster : {&a_, &b_}) {
    MemorySnapshot snapshot;
    ASSERT_TRUE(cluster->engine().WriteSnapshot(snapshot));
    const std::uint64_t digest = cluster->engine().Digest();
    const Status loaded = cluster->engine().LoadSnapshot(snapshot);
    ASSERT_TRUE(loaded.ok()) << loaded.message();
    EXPECT_EQ(cluster->engine().Digest(), digest);
    MemorySnapshot again;
    ASSERT_TRUE(cluster->engine().WriteSnapshot(again));
    EXPECT_EQ(again.bytes(), snapshot.bytes());
  }
  EXPECT_EQ(b_.Migrate(Step::OPEN_IMPORTED, 1, frozen).role, Role::OPEN);
  EXPECT_EQ(a_.Migrate(Step::EXPORT_DONE, 1).role, Role::AWAY);
}

}  // namespace
}  // namespace lockstep::testing_migration
