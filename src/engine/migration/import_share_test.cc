// A long migration must not use up the request table of the cluster that it moves to.
#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "testing/support/migration_engine.h"

namespace lockstep::testing_migration {
namespace {

// Returns why a customer's order is rejected after more imports than the table has slots.
Reason::Value OrderAfterImports(std::uint32_t rules) {
  constexpr std::uint64_t kOperator = 9;
  EngineLimits limits = EngineLimits::ForTests();
  limits.max_requests = 1'024;
  Cluster source;
  source.OpenMarket();
  source.Migrate(Step::EXPORT_SYMBOL, 1);
  const std::vector<char> definition = source.Read(QueryKind::kSymbolParts).front();
  Cluster target(limits);
  target.Send<sbe::ActivateRules>([&](auto& c) { c.rules(rules).knownByAll(rules); });
  target.AddTrader(1);
  for (std::uint64_t id = 1; id <= 2 * limits.max_requests; ++id) {
    target.Send<sbe::ImportChunk>([&](auto& c) {
      c.header().account(kOperator).requestIdHigh(id).requestIdLow(id);
      c.number(1).symbol(kSymbol).putPart(definition.data());
    });
  }
  target.Order(1, {1, 1}, sbe::Side::BUY, 10, 100);
  return target.Rejected();
}

TEST(ImportShareTest, CustomersKeepTheirRoomInTheRequestTable) {
  EXPECT_EQ(OrderAfterImports(kRulesOfRepeatableImports - 1), Reason::REQUEST_TABLE_FULL);
  EXPECT_EQ(OrderAfterImports(kRulesOfRepeatableImports), Reason::SYMBOL_MOVES);
}

}  // namespace
}  // namespace lockstep::testing_migration
