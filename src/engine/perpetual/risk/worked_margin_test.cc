// The worked examples of single formulas: 7 to 11 and 27.
#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "engine/perpetual/risk/accounts.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/risk_thresholds.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "testing/support/futures_data.h"
#include "testing/support/futures_examples.h"
#include "testing/support/futures_market.h"

namespace lockstep {
namespace {

using testing_futures::FuturesMarket;
using testing_futures::Json;
using testing_futures::Money;
using testing_futures::ParseContractSpec;
using testing_futures::Units;

void CheckFormula(const Json& contracts, const Json& example) {
  const std::string_view what = example["function"].GetString();
  const Json& given = example["given"];
  const Json& expect = example["expect"];
  const ContractSpec spec = ParseContractSpec(contracts["BTCUSDT"]);
  if (what == "initial margin") {
    const std::int64_t value = Units(given["value"].GetString());
    const std::int32_t leverage = given["leverage"].GetInt();
    const std::int64_t position_margin = InitialMargin(value, 0, 0, leverage);
    const std::int64_t all = InitialMargin(value, Units(given["buys"].GetString()),
                                           Units(given["sells"].GetString()), leverage);
    EXPECT_EQ(Money(position_margin), expect["positionInitialMargin"].GetString());
    EXPECT_EQ(Money(all - position_margin), expect["openOrderInitialMargin"].GetString());
  } else if (what == "order cost") {
    // An account with exactly the order's cost may place it; with 1e-8 less, it may not.
    const std::int64_t cost = Units(expect["cost"].GetString());
    for (const std::int64_t collateral : {cost, cost - 1}) {
      FuturesMarket market({.accounts = 1, .contracts = 1, .contract_accounts = 1});
      market.Open(1, spec, Units(given["mark"].GetString()));
      Deposit(market.state, 1, collateral);
      ASSERT_EQ(SetLeverage(market.state, 1, 1, given["leverage"].GetInt()),
                FuturesRejection::kNone);
      const FuturesVerdict verdict =
          CheckOrder(market.state, {.account = 1,
                                    .contract = 1,
                                    .side = PositionSide::kBoth,
                                    .is_buy = std::string_view(given["side"].GetString()) == "buy",
                                    .is_reduce_only = false,
                                    .lots = spec.LotsPerUnit(),
                                    .notional = Units(given["price"].GetString())});
      EXPECT_EQ(verdict.rejection,
                collateral == cost ? FuturesRejection::kNone : FuturesRejection::kNotEnoughMargin);
    }
  } else if (what == "maintenance") {
    const std::int64_t lots =
        Units(given["quantity"].GetString()) * spec.LotsPerUnit() / testing_futures::kUsdt;
    EXPECT_EQ(Money(spec.Maintenance(spec.Value(lots, Units(given["mark"].GetString())))),
              expect["maintMargin"].GetString());
  } else if (what == "alarms") {
    FuturesMarket market({.accounts = 2, .contracts = 2, .contract_accounts = 4});
    Deposit(market.state, 1, Units(given["state"]["crossWalletBalance"].GetString()));
    std::map<std::uint32_t, std::string> names;
    for (const Json& position : given["state"]["positions"].GetArray()) {
      const std::string name = position["symbol"].GetString();
      const auto contract = static_cast<std::uint32_t>(names.size() + 1);
      names[contract] = name;
      market.Open(contract, ParseContractSpec(contracts[name.c_str()]),
                  Units(given["marks"][name.c_str()].GetString()));
      for (const std::uint32_t account : {1U, 2U}) {
        const std::int64_t lots = Units(position["positionAmt"].GetString()) / 100'000;
        BookFill(market.state, {.account = account,
                                .contract = contract,
                                .side = PositionSide::kBoth,
                                .lots = account == 1 ? lots : -lots,
                                .notional = Units(position["cost"].GetString()),
                                .fee = 0,
                                .keeps_margin = false});
      }
    }
    const MarginGroup group{.account = 1, .contract = 0, .side = PositionSide::kBoth};
    for (const auto& [contract, name] : names) {
      const RiskThresholds thresholds = RiskThresholdsOf(
          market.state, group, HealthOf(market.state, group),
          market.state.FindPosition(1, contract, PositionSide::kBoth), Watch::kLiquidation);
      EXPECT_EQ(Money(thresholds.low), expect["low"][name.c_str()].GetString());
    }
  } else {
    ADD_FAILURE() << "unknown function " << what;
  }
}

TEST(WorkedMargin, MatchesTheExamples) {
  const int count = testing_futures::ForEachExample([](const Json& contracts, const Json& example) {
    if (example.HasMember("function")) {
      CheckFormula(contracts, example);
    }
  });
  if (count == 0) {
    GTEST_SKIP() << "the worked examples are not there: put them at ../shared/data/futures";
  }
}

}  // namespace
}  // namespace lockstep
