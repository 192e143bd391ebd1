// A migration of a symbol that rounds: each order keeps its lock and its carry.
#include <gtest/gtest.h>

#include <cstdint>
#include <cstring>
#include <span>
#include <vector>

#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/commands.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "protocol/symbol_parts.h"
#include "testing/support/migration_engine.h"

namespace lockstep::testing_migration {
namespace {

class RoundingMigrationTest : public testing::Test {
 protected:
  // A lot at one tick costs 0.01 units. Order 1 is older than rules 9, and order 2 has a carry.
  RoundingMigrationTest() {
    source_.Send<sbe::CreateSymbol>([&](auto& c) {
      char name[16] = "A1A2";
      c.symbol(kSymbol).baseAsset(1).quoteAsset(2).priceScale(2).quantityScale(8);
      c.status(sbe::TradingStatus::TRADING).putName(name);
    });
    source_.AddTrader(1);
    source_.AddTrader(2);
    source_.Order(1, {1, 1}, sbe::Side::BUY, 10, 100);
    Upgrade(source_);
    source_.Order(1, {1, 2}, sbe::Side::BUY, 30, 100);
    source_.Order(1, {1, 3}, sbe::Side::BUY, 20, 100);
    source_.Order(2, {1, 4}, sbe::Side::SELL, 30, 1);
  }

  static void Upgrade(Cluster& cluster) {
    cluster.Send<sbe::ActivateRules>(
        [](auto& c) { c.rules(kRulesOfExactLocks).knownByAll(kRulesOfExactLocks); });
  }

  // Copies the orders as history knows them, and then the frozen symbol's corrections.
  Role::Value Migrate() {
    const Report frozen = source_.Migrate(Step::EXPORT_SYMBOL, 1);
    for (std::vector<char> part : source_.Read(QueryKind::kSymbolParts)) {
      if (const auto bytes = std::as_bytes(std::span(part));
          KindOfPart(bytes) == MigratedOrder::kKind) {
        auto order = PartAs<MigratedOrder>(bytes);
        order.rounds_once = 1;
        order.extreme_or_carry = 0;
        std::memcpy(part.data(), &order, sizeof(order));
      }
      target_.Import(1, part);
    }
    const auto corrections = source_.Read(QueryKind::kSymbolRest);
    EXPECT_EQ(corrections.size(), 4U);  // the definition, the filters, and orders 1 and 2
    for (const std::vector<char>& part : corrections) {
      target_.Import(1, part);
    }
    return target_.Migrate(Step::OPEN_IMPORTED, 1, frozen).role;
  }

  Cluster source_;
  Cluster target_;
};

TEST_F(RoundingMigrationTest, OrdersKeepTheirLocksAndCarries) {
  Upgrade(target_);
  ASSERT_EQ(Migrate(), Role::OPEN);
  const auto locked_after_cancel = [&](std::uint64_t order) {
    target_.Send<sbe::CancelOrder>([&](auto& c) {
      c.header().account(1);
      c.symbol(kSymbol).orderId(order).putOrigClientOrderId("", 0).putClientOrderId("", 0);
    });
    return target_.sink().First<sbe::ExecutionReport>()->quoteLocked();
  };
  EXPECT_EQ(locked_after_cancel(3), 100 + 29);
  EXPECT_EQ(locked_after_cancel(2), 100);
  EXPECT_EQ(locked_after_cancel(1), 0);
}

TEST_F(RoundingMigrationTest, ATargetWithOlderRulesRefusesTheSymbol) {
  EXPECT_EQ(Migrate(), Role::COMING);
}

}  // namespace
}  // namespace lockstep::testing_migration
