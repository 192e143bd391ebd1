// The multi-step worked examples of accounts and positions: 1 to 6, 12, 20 to 26 and 28.
#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/power_of_ten.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/liquidation/liquidation.h"
#include "engine/perpetual/risk/accounts.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "testing/support/futures_data.h"
#include "testing/support/futures_examples.h"
#include "testing/support/futures_market.h"

namespace lockstep {
namespace {

using testing_futures::Decimal;
using testing_futures::Fields;
using testing_futures::FieldsOf;
using testing_futures::FuturesMarket;
using testing_futures::Json;
using testing_futures::Money;
using testing_futures::ParseContractSpec;
using testing_futures::Units;

PositionSide SideNamed(std::string_view name) {
  if (name == "BOTH") {
    return PositionSide::kBoth;
  }
  return name == "LONG" ? PositionSide::kLong : PositionSide::kShort;
}
std::string NameOf(PositionSide side) {
  return side == PositionSide::kBoth ? "BOTH" : side == PositionSide::kLong ? "LONG" : "SHORT";
}

// Runs the steps of one example.
class Example {
 public:
  Example(const Json& contracts, const Json& example)
      : market_({.accounts = 40, .contracts = 2, .contract_accounts = 100}) {
    for (const auto& mark : example["marks"].GetObject()) {
      ContractSpec spec = ParseContractSpec(contracts[mark.name.GetString()]);
      if (example.HasMember("takerFee")) {
        spec.taker_ppm = example["takerFee"].GetInt();
      }
      names_.emplace_back(mark.name.GetString());
      market_.Open(ContractNamed(names_.back()), spec, Units(mark.value.GetString()));
    }
  }

  void Run(const Json& step) {
    const std::string_view what = step["do"].GetString();
    const Json& args = step["args"];
    const Json* result = step.HasMember("result") ? &step["result"] : nullptr;
    market_.reports.clear();
    if (what == "deposit" || what == "insure") {
      const std::string name = args[0].GetString();
      const std::uint32_t account =
          what == "insure" ? FuturesState::FundOf(ContractNamed(name)) : AccountNamed(name);
      Deposit(state_, account, Units(args[1].GetString()));
    } else if (what == "leverage") {
      EXPECT_EQ(SetLeverage(state_, AccountNamed(args[0].GetString()),
                            ContractNamed(args[1].GetString()), args[2].GetInt()),
                FuturesRejection::kNone);
    } else if (what == "isolated") {
      EXPECT_EQ(SetMarginType(state_, AccountNamed(args[0].GetString()),
                              ContractNamed(args[1].GetString()), true),
                FuturesRejection::kNone);
    } else if (what == "mark") {
      SetMark(state_, ContractNamed(args[0].GetString()), Units(args[1].GetString()));
      if (result != nullptr) {
        EXPECT_EQ(Money(Withdrawable(state_, 1)), (*result)["maxWithdrawAmount"].GetString());
      }
    } else if (what == "trade") {
      Trade(step);
    } else if (what == "funding") {
      Fund(args, *result);
    } else if (what == "liquidate") {
      Liquidate(args, *result);
    } else if (what == "fund step") {
      RunFundStep(args, *result);
    } else if (what == "settle") {
      Settle(args, *result);
    } else {
      ADD_FAILURE() << "unknown step " << what;
    }
    EXPECT_TRUE(state_.Imbalance() == 0);
    for (std::uint32_t contract = 1; contract <= names_.size(); ++contract) {
      EXPECT_EQ(state_.Contract(contract).net_lots, 0);
    }
  }

  void CompareState(const Json& wanted) {
    for (const auto& member : wanted.GetObject()) {
      const std::string name = member.name.GetString();
      const bool is_fund = std::find(names_.begin(), names_.end(), name) != names_.end();
      const std::uint32_t account =
          is_fund ? FuturesState::FundOf(ContractNamed(name)) : AccountNamed(name);
      std::int64_t collateral = state_.Account(account).wallet;
      std::map<std::string, Fields> positions;
      for (std::uint32_t contract = 1; contract <= names_.size(); ++contract) {
        for (const PositionSide side : {PositionSide::kBoth, PositionSide::kShort}) {
          const std::uint32_t slot = state_.FindPosition(account, contract, side);
          if (slot != 0 && state_.PositionAt(slot).lots != 0) {
            collateral += state_.PositionAt(slot).isolated;
            Fields shown = Show(slot);
            positions[shown["symbol"] + shown["positionSide"]] = shown;
          }
        }
      }
      EXPECT_EQ(Money(collateral), member.value["walletBalance"].GetString()) << name;
      EXPECT_EQ(Money(state_.Account(account).wallet),
                member.value["crossWalletBalance"].GetString())
          << name;
      std::map<std::string, Fields> wanted_positions;
      for (const Json& position : member.value["positions"].GetArray()) {
        Fields fields = FieldsOf(position);
        wanted_positions[fields["symbol"] + fields["positionSide"]] = fields;
      }
      EXPECT_EQ(positions, wanted_positions) << name;
    }
  }

 private:
  std::uint32_t ContractNamed(std::string_view name) const {
    return static_cast<std::uint32_t>(std::find(names_.begin(), names_.end(), name) -
                                      names_.begin() + 1);
  }
  std::uint32_t AccountNamed(const std::string& name) {
    return accounts_.try_emplace(name, static_cast<std::uint32_t>(accounts_.size() + 1))
        .first->second;
  }
  std::string NameOfAccount(std::uint32_t account) const {
    for (const auto& [name, known] : accounts_) {
      if (known == account) {
        return name;
      }
    }
    return "fund " + names_[(account & 0xff) - 1];
  }
  std::int64_t Lots(std::uint32_t contract, std::string_view quantity) const {
    return Units(quantity) * state_.Contract(contract).spec.LotsPerUnit() / testing_futures::kUsdt;
  }
  std::int64_t Ticks(std::uint32_t contract, std::string_view price) const {
    return Units(price) / PowerOfTen(8 - state_.Contract(contract).spec.price_scale);
  }
  std::string Quantity(std::uint32_t contract, std::int64_t lots) const {
    return Decimal(lots, state_.Contract(contract).spec.quantity_scale);
  }
  void SetBook(std::uint32_t contract, const Json& orders) {
    std::vector<testing_futures::RestingOrder>& book = market_.books[contract];
    book.clear();
    for (const Json& order : orders.GetArray()) {
      book.push_back({.price_ticks = Ticks(contract, order[0].GetString()),
                      .lots = Lots(contract, order[1].GetString()),
                      .maker = AccountNamed(order[2].GetString())});
    }
  }

  void Trade(const Json& step) {
    const Json& args = step["args"];
    const std::uint32_t contract = ContractNamed(args[0].GetString());
    const auto side = [&](rapidjson::SizeType i) {
      return step.HasMember("sides") ? SideNamed(step["sides"][i].GetString())
                                     : PositionSide::kBoth;
    };
    const FuturesParty buyer{AccountNamed(args[1].GetString()), side(0)};
    const FuturesParty seller{AccountNamed(args[2].GetString()), side(1)};
    const std::int64_t lots = Lots(contract, args[3].GetString());
    const std::int64_t ticks = Ticks(contract, args[4].GetString());
    for (const bool is_buy : {true, false}) {
      const FuturesParty& party = is_buy ? buyer : seller;
      if (party.side != PositionSide::kBoth && !state_.Account(party.account).is_hedged) {
        EXPECT_EQ(SetPositionMode(state_, party.account, true), FuturesRejection::kNone);
      }
      const FuturesVerdict verdict =
          CheckOrder(state_, {.account = party.account,
                              .contract = contract,
                              .side = party.side,
                              .is_buy = is_buy,
                              .is_reduce_only = false,
                              .lots = lots,
                              .notional = state_.Contract(contract).spec.Notional(lots, ticks)});
      EXPECT_EQ(verdict.rejection, FuturesRejection::kNone);
    }
    const bool is_taker_buying =
        !step.HasMember("taker") || std::string_view(step["taker"].GetString()) == "buyer";
    const TradeResult done = BookTrade(state_, {.contract = contract,
                                                .maker = is_taker_buying ? seller : buyer,
                                                .taker = is_taker_buying ? buyer : seller,
                                                .is_taker_buying = is_taker_buying,
                                                .lots = lots,
                                                .price_ticks = ticks});
    const auto expect = [&](const Json& name, const FillResult& fill) {
      const Json& wanted = step["result"][name.GetString()];
      EXPECT_EQ(Money(fill.profit), wanted["realizedProfit"].GetString());
      EXPECT_EQ(Money(fill.fee), wanted["fee"].GetString());
    };
    expect(args[1], is_taker_buying ? done.taker : done.maker);
    expect(args[2], is_taker_buying ? done.maker : done.taker);
  }

  // The amount of each account in the reports of one kind; 0 if there was no report.
  void CompareReports(PositionChangeReason change, const Json& wanted, bool is_profit) {
    Fields reported;
    for (const auto& member : wanted.GetObject()) {
      reported[member.name.GetString()] = Money(0);
    }
    for (const PositionReport& report : market_.reports) {
      if (report.change == change) {
        const std::string side =
            report.side == PositionSide::kBoth ? "" : " " + NameOf(report.side);
        reported[NameOfAccount(report.account) + side] =
            Money(is_profit ? report.profit : -report.amount);
      }
    }
    EXPECT_EQ(reported, FieldsOf(wanted));
  }
  std::string RemainderToFund() const {
    for (const PositionReport& report : market_.reports) {
      if (report.change == PositionChangeReason::kRemainder) {
        return Money(report.amount);
      }
    }
    return Money(0);
  }

  void Fund(const Json& args, const Json& result) {
    const std::uint32_t contract = ContractNamed(args[0].GetString());
    BeginFunding(state_, contract, args[1].GetInt64());
    while (!ContinueFunding(state_, market_, contract, 1)) {
    }
    CompareReports(PositionChangeReason::kFunding, result["paid"], false);
    EXPECT_EQ(RemainderToFund(), result["toFund"].GetString());
  }

  void Settle(const Json& args, const Json& result) {
    const std::uint32_t contract = ContractNamed(args[0].GetString());
    SetMark(state_, contract, Units(args[1].GetString()));
    BeginClosing(state_, contract);
    while (!ContinueClosing(state_, market_, contract, 1)) {
    }
    CompareReports(PositionChangeReason::kDelisting, result["realizedProfit"], true);
    EXPECT_EQ(RemainderToFund(), result["toFund"].GetString());
  }

  void Liquidate(const Json& args, const Json& result) {
    const std::uint32_t account = AccountNamed(args[0].GetString());
    const MarginGroup group{.account = account,
                            .contract = args[1].IsNull() ? 0 : ContractNamed(args[1].GetString()),
                            .side = PositionSide::kBoth};
    market_.books.clear();
    for (const auto& book : args[2].GetObject()) {
      SetBook(ContractNamed(book.name.GetString()), book.value);
    }
    if (HealthOf(state_, group).IsHealthy()) {
      EXPECT_TRUE(result.HasMember("nothing"));
      return;
    }
    const LiquidationStep step = LiquidateMarginGroup(state_, market_, group);
    if (step.contract == 0) {
      ASSERT_TRUE(result.HasMember("takenOver"));
      CompareList(PositionChangeReason::kTakeover, result["takenOver"], "contract");
      return;
    }
    const Fields shown{
        {"contract", names_[step.contract - 1]},
        {"wanted", Quantity(step.contract, step.wanted)},
        {"limit", Decimal(step.limit_ticks, state_.Contract(step.contract).spec.price_scale)},
        {"filled", Quantity(step.contract, step.filled)},
        {"notional", Money(step.notional)},
        {"fee", Money(step.fee)}};
    EXPECT_EQ(shown, FieldsOf(result));
  }

  // The positions that were handed over, in order. `by` names the contract or the account.
  void CompareList(PositionChangeReason change, const Json& wanted, const std::string& by) {
    std::vector<Fields> given;
    for (const PositionReport& report : market_.reports) {
      if (report.change == change) {
        given.push_back(
            {{by, by == "contract" ? names_[report.contract - 1] : NameOfAccount(report.account)},
             {"quantity", Quantity(report.contract, report.lots)},
             {"amount", Money(report.amount)}});
      }
    }
    std::vector<Fields> wanted_fields;
    for (const Json& one : wanted.GetArray()) {
      wanted_fields.push_back(FieldsOf(one));
    }
    EXPECT_EQ(given, wanted_fields);
  }

  void RunFundStep(const Json& args, const Json& result) {
    const std::uint32_t contract = ContractNamed(args[0].GetString());
    SetBook(contract, args[1]);
    const FundStep step = RunFund(state_, market_, contract);
    if (result.HasMember("nothing")) {
      EXPECT_EQ(step.filled, 0);
      return;
    }
    EXPECT_EQ(Quantity(contract, step.filled), result["filled"].GetString());
    EXPECT_EQ(Money(step.notional), result["notional"].GetString());
    EXPECT_EQ(Quantity(contract, step.kept), result["kept"].GetString());
    CompareList(PositionChangeReason::kDeleveraging, result["deleveraged"], "account");
  }

  Fields Show(std::uint32_t slot) const {
    const ContractAccount& contract_account = state_.ContractAccountOf(slot);
    const Position& position = state_.PositionAt(slot);
    const FuturesContract& contract = state_.Contract(contract_account.contract);
    const std::int64_t value = contract.spec.Value(position.lots, contract.mark);
    const std::int64_t liquidation = LiquidationPrice(state_, slot);
    return {{"symbol", names_[contract_account.contract - 1]},
            {"positionSide", NameOf(state_.SideOf(slot))},
            {"positionAmt", Quantity(contract_account.contract, position.lots)},
            {"entryPrice", Money(EntryPrice(contract.spec, position))},
            {"cost", Money(position.cost)},
            {"notional", Money(value)},
            {"unRealizedProfit", Money(UnrealisedPnl(contract, position))},
            {"isolatedWallet", Money(position.isolated)},
            {"positionInitialMargin", Money(PositionMargin(state_, slot))},
            {"maintMargin", Money(contract.spec.Maintenance(value))},
            {"liquidationPrice", liquidation == 0 ? "0" : Money(liquidation)}};
  }

  FuturesMarket market_;
  FuturesState& state_ = market_.state;
  std::vector<std::string> names_;  // of the contracts
  std::map<std::string, std::uint32_t> accounts_;
};

TEST(WorkedFutures, MatchTheExamples) {
  const int count = testing_futures::ForEachExample([](const Json& contracts, const Json& example) {
    if (!example.HasMember("steps")) {
      return;  // worked_margin_test.cc
    }
    Example run(contracts, example);
    for (const Json& step : example["steps"].GetArray()) {
      run.Run(step);
    }
    run.CompareState(example["state"]);
  });
  if (count == 0) {
    GTEST_SKIP() << "the worked examples are not there: put them at ../shared/data/futures";
  }
  EXPECT_GE(count, 21);
}

}  // namespace
}  // namespace lockstep
