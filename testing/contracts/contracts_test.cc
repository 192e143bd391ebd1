// Perpetual contracts in the engine: orders, prices, time and snapshots. src/engine/perpetual tests
// the margin rules.
#include "protocol/contracts.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/position_totals.h"
#include "testing/contracts/contract_market.h"
#include "testing/support/commands.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep {
namespace {

using RejectReason = sbe::RejectReason::Value;

using testing::ChangeHolding;
using testing::ContractMarket;
using testing::kBuy;
using testing::kPerpetual;
using testing::kSell;
using testing::kUsdt;
using testing::NewOrder;
using testing::Query;
using Events = ContractMarket::Events;

// The last event of this kind. Fails the test if there is none.
template <class Codec>
std::vector<std::byte> LastOf(const Events& events) {
  std::vector<std::byte> found;
  for (const std::vector<std::byte>& event : events) {
    if (ReadMessageHeader(event).template_id == Codec::sbeTemplateId()) {
      found = event;
    }
  }
  EXPECT_FALSE(found.empty()) << "no such event";
  found.resize(std::max(found.size(), std::size_t{1'024}));
  return found;
}

RejectReason ReasonOf(const Events& events) {
  for (const std::vector<std::byte>& event : events) {
    if (ReadMessageHeader(event).template_id == sbe::Reject::sbeTemplateId()) {
      return Decode<sbe::Reject>(event).reason();
    }
  }
  return RejectReason::NONE;
}

void ExpectHealthy(const ContractMarket& market) {
  const Status audit = market.engine.Audit();
  EXPECT_TRUE(audit.ok()) << audit.message();
}

// Reloads the market from its own snapshot.
void Restore(ContractMarket& market) {
  testing_support::MemorySnapshot snapshot;
  ASSERT_TRUE(market.engine.WriteSnapshot(snapshot));
  const Status loaded = market.engine.LoadSnapshot(snapshot);
  ASSERT_TRUE(loaded.ok()) << loaded.message();
  static_cast<void>(market.sink.Take());
}

// Queries an account's position.
sbe::HoldingRow PositionOf(ContractMarket& market, std::uint64_t account,
                           std::vector<std::byte>& row) {
  market.engine.Query(testing::Bytes(Query{.account = account, .kind = 10}));
  row = LastOf<sbe::HoldingRow>(market.sink.Take());
  return Decode<sbe::HoldingRow>(row);
}
std::int64_t WalletOf(ContractMarket& market, std::uint64_t account) {
  market.engine.Query(testing::Bytes(Query{.account = account, .kind = 10}));
  const std::vector<std::byte> row = LastOf<sbe::FuturesWalletRow>(market.sink.Take());
  return Decode<sbe::FuturesWalletRow>(row).wallet();
}

NewOrder Order(std::uint64_t account, std::uint8_t side, std::int64_t usdt, std::int64_t lots) {
  return {.account = account,
          .symbol = kPerpetual,
          .side = side,
          .price = usdt * 100,
          .quantity = lots};
}

TEST(ContractsTest, ATradeOpensPositionsOnBothSides) {
  ContractMarket market(2);
  market.Send(Bytes(Order(1, kSell, 60'000, 500)));
  const Events events = market.Send(Bytes(Order(2, kBuy, 60'000, 500)));
  EXPECT_EQ(ReasonOf(events), RejectReason::NONE);
  std::vector<std::byte> row;
  const auto buyer = PositionOf(market, 2, row);
  EXPECT_EQ(buyer.quantity(), 500);
  EXPECT_EQ(buyer.averagePrice(), 60'000 * kUsdt);
  EXPECT_EQ(buyer.initialMargin(), 1'500 * kUsdt);  // 30,000 at a leverage of 20
  EXPECT_EQ(PositionOf(market, 1, row).quantity(), -500);
  EXPECT_EQ(WalletOf(market, 2), 99'985 * kUsdt);  // the taker's fee is 0.05 %
  EXPECT_EQ(WalletOf(market, 1), 99'994 * kUsdt);
  ExpectHealthy(market);
}

TEST(ContractsTest, OrdersNeedMarginAndNothingElse) {
  ContractMarket market(1, 1'000 * kUsdt);
  // 20 × 1,000 USDT exactly: the margin check does not reserve the fee.
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Order(1, kBuy, 50'000, 400)))), RejectReason::NONE);
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Order(1, kBuy, 50'000, 1)))),
            RejectReason::MARGIN_INSUFFICIENT);
  ExpectHealthy(market);
  market.Send(Bytes(testing::CancelAll{.symbol = kPerpetual}));
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Order(1, kBuy, 50'000, 400)))), RejectReason::NONE);
  ExpectHealthy(market);
}

TEST(ContractsTest, AReduceOnlyOrderIsCappedAndCancelledAsThePositionShrinks) {
  ContractMarket market(3);
  market.Send(Bytes(Order(1, kSell, 60'000, 500)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 500)));
  NewOrder profit = Order(2, kSell, 61'000, 9'000);
  profit.reduce_only = true;
  const std::vector<std::byte> report = LastOf<sbe::ExecutionReport>(market.Send(Bytes(profit)));
  EXPECT_EQ(Decode<sbe::ExecutionReport>(report).quantity(), 500);
  market.Send(Bytes(Order(3, kBuy, 60'000, 200)));
  const Events events = market.Send(Bytes(Order(2, kSell, 60'000, 200)));
  const std::vector<std::byte> end = LastOf<sbe::ExecutionReport>(events);
  EXPECT_EQ(Decode<sbe::ExecutionReport>(end).endReason(), sbe::EndReason::HOLDING_REDUCED);
  EXPECT_EQ(ReasonOf(market.Send(Bytes(NewOrder{.account = 3,
                                                .symbol = kPerpetual,
                                                .side = kBuy,
                                                .price = 5'000'000,
                                                .quantity = 1,
                                                .reduce_only = true}))),
            RejectReason::NOTHING_TO_REDUCE);
  ExpectHealthy(market);
}

TEST(ContractsTest, AnUndermarginedPositionIsLiquidated) {
  ContractMarket market(3, 10'000 * kUsdt);
  market.Send(Bytes(ChangeHolding{.account = 2, .change = testing::kLeverage, .value = 100}));
  market.Send(Bytes(Order(1, kSell, 60'000, 1'000)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 1'000)));
  // 9,970 USDT back 1 BTC at a maintenance rate of 0.5 %, so liquidation starts below 50,281.41.
  // The bid that absorbs the position must be above the bankruptcy price.
  market.Send(Bytes(Order(3, kBuy, 50'100, 1'000)));
  std::vector<std::byte> row;
  EXPECT_EQ(PositionOf(market, 2, row).quantity(), 1'000);
  market.AdvanceSecond(50'300 * kUsdt);
  EXPECT_EQ(PositionOf(market, 2, row).quantity(), 1'000);
  Events events = market.AdvanceSecond(50'250 * kUsdt);
  const std::vector<std::byte> mark = LastOf<sbe::MarkPrice>(events);
  EXPECT_EQ(Decode<sbe::MarkPrice>(mark).mark(), 50'250 * kUsdt);
  EXPECT_LT(PositionOf(market, 2, row).quantity(), 1'000);
  ExpectHealthy(market);
}

TEST(ContractsTest, LongsPayAPositiveFundingRate) {
  ContractMarket market(2);
  market.Send(Bytes(Order(1, kSell, 60'000, 500)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 500)));
  const std::int64_t before = WalletOf(market, 2);
  const std::vector<std::byte> mark = LastOf<sbe::MarkPrice>(market.AdvanceSecond(60'000 * kUsdt));
  const std::int64_t due_ns = Decode<sbe::MarkPrice>(mark).nextFundingNs();
  while (market.now_ns < due_ns) {
    market.AdvanceSecond(60'000 * kUsdt);
  }
  // The premium is 0, so the rate is the interest: 0.01 % of 30,000.
  EXPECT_EQ(WalletOf(market, 2), before - 3 * kUsdt);
  ExpectHealthy(market);
}

TEST(ContractsTest, ADelistedContractClosesAllPositions) {
  ContractMarket market(2);
  market.Send(Bytes(Order(1, kSell, 60'000, 500)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 500)));
  market.Send(Bytes(Order(1, kSell, 70'000, 500)));
  market.Send(Bytes(testing::DelistContract{.symbol = kPerpetual}));
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Order(2, kBuy, 60'000, 500)))), RejectReason::ONLY_REDUCING);
  for (int second = 0; second < 30 * 60 + 2; ++second) {
    market.AdvanceSecond(61'000 * kUsdt);
  }
  EXPECT_EQ(WalletOf(market, 2), (99'985 + 500) * kUsdt);
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Order(2, kBuy, 60'000, 500)))), RejectReason::MARKET_CLOSED);
  ExpectHealthy(market);
}

// ---- no trade leaves negative equity ----

sbe::EndReason::Value EndOf(const Events& events, std::uint64_t account) {
  sbe::EndReason::Value reason = sbe::EndReason::NONE;
  for (const std::vector<std::byte>& event : events) {
    if (ReadMessageHeader(event).template_id == sbe::ExecutionReport::sbeTemplateId() &&
        Decode<sbe::ExecutionReport>(event).header().account() == account) {
      reason = Decode<sbe::ExecutionReport>(event).endReason();
    }
  }
  return reason;
}

NewOrder Reducing(NewOrder order) {
  order.reduce_only = true;
  return order;
}

// Account 2 buys 0.3 BTC from account 1, which leaves it 991 USDT. Then both close at 1 USDT.
Events CloseForNothing(ContractMarket& market, std::uint64_t maker) {
  market.Send(Bytes(Order(1, kSell, 60'000, 300)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 300)));
  const NewOrder sell = Reducing(Order(2, kSell, 1, 300));
  const NewOrder buy = Reducing(Order(1, kBuy, 1, 300));
  market.Send(Bytes(maker == 2 ? sell : buy));
  return market.Send(Bytes(maker == 2 ? buy : sell));
}

TEST(ContractsTest, TwoAccountsCannotMakeMoneyByClosingFarFromTheMark) {
  for (const std::uint64_t maker : {1U, 2U}) {
    ContractMarket market(2, 1'000 * kUsdt);
    EXPECT_EQ(EndOf(CloseForNothing(market, maker), 2), sbe::EndReason::NO_EQUITY);
    EXPECT_EQ(WalletOf(market, 2), 991 * kUsdt);
    EXPECT_EQ(WalletOf(market, 1), 99'640'000'000);
    ExpectHealthy(market);
  }
}

TEST(ContractsTest, ALogWithRules6IsReplayedAsItWasWritten) {
  ContractMarket market(2, 1'000 * kUsdt, 60'000 * kUsdt, 6);
  CloseForNothing(market, 1);
  EXPECT_EQ(WalletOf(market, 2), -1'700'870'015'000);
}

// Account 1 trades with account 2. Returns the realised PnL in account 1's position update.
std::int64_t RealisedAfter(ContractMarket& market, std::uint8_t side, std::int64_t usdt,
                           std::int64_t lots) {
  market.Send(Bytes(Order(2, side == kBuy ? kSell : kBuy, usdt, lots)));
  const auto event = LastOf<sbe::HoldingUpdate>(market.Send(Bytes(Order(1, side, usdt, lots))));
  auto update = Decode<sbe::HoldingUpdate>(event);
  EXPECT_EQ(update.header().account(), 1U);
  return TotalsOf(update).realised;
}

TEST(ContractsTest, APositionAccumulatesRealisedPnlUntilItIsClosed) {
  ContractMarket market(2);
  EXPECT_EQ(RealisedAfter(market, kBuy, 60'000, 300), 0);
  EXPECT_EQ(RealisedAfter(market, kSell, 60'100, 100), 10 * kUsdt);
  EXPECT_EQ(RealisedAfter(market, kBuy, 60'000, 100), 10 * kUsdt);
  Restore(market);
  EXPECT_EQ(RealisedAfter(market, kSell, 59'900, 400), -20 * kUsdt);  // now short
  EXPECT_EQ(RealisedAfter(market, kBuy, 59'850, 100), -15 * kUsdt);
  EXPECT_EQ(RealisedAfter(market, kBuy, 60'000, 100), 0);

  ContractMarket older(2, 100'000 * kUsdt, 60'000 * kUsdt, 6);
  RealisedAfter(older, kBuy, 60'000, 300);
  EXPECT_EQ(RealisedAfter(older, kSell, 60'100, 100), 0);
  Restore(older);
  older.Send(Bytes(testing::ActivateRules{.rules = 7, .known_by_all = 7}));
  EXPECT_EQ(RealisedAfter(older, kSell, 60'200, 100), 20 * kUsdt);
  Restore(older);
}

TEST(ContractsTest, AnInsuranceFundAccountCannotBeEnabled) {
  const testing::SetAccountStatus enable{.target = testing::kFund};
  ContractMarket market(1);
  EXPECT_EQ(ReasonOf(market.Send(Bytes(enable))), RejectReason::INVALID_DEFINITION);
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Order(testing::kFund, kBuy, 60'000, 1)))),
            RejectReason::ACCOUNT_DISABLED);
  EXPECT_EQ(ReasonOf(market.Send(Bytes(testing::SetAccountStatus{.target = 1}))),
            RejectReason::NONE);
  ContractMarket older(1, 1'000 * kUsdt, 60'000 * kUsdt, 6);
  EXPECT_EQ(ReasonOf(older.Send(Bytes(enable))), RejectReason::NONE);
}

TEST(ContractsTest, APositionIsLiquidatedDespiteAHugeMinNotional) {
  ContractMarket market(2, 2'000 * kUsdt);
  market.Send(Bytes(Order(1, kSell, 60'000, 500)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 500)));
  const testing::SetSymbolRules rules{.symbol = kPerpetual, .rules = {.min_notional = INT64_MAX}};
  ASSERT_EQ(ReasonOf(market.Send(Bytes(rules))), RejectReason::NONE);
  for (int second = 0; second < 60; ++second) {
    market.AdvanceSecond(55'000 * kUsdt);
  }
  EXPECT_EQ(WalletOf(market, 2), 0);
  ExpectHealthy(market);
  Restore(market);
}

TEST(ContractsTest, AnIsolatedPositionCannotOpenWithALossAboveItsMargin) {
  ContractMarket market(2);
  market.Send(Bytes(ChangeHolding{.account = 2, .change = testing::kMarginType, .value = 1}));
  market.Send(Bytes(ChangeHolding{.account = 2, .change = testing::kLeverage, .value = 100}));
  // The wallet could cover the loss of 2,400 USDT, but the isolated margin is only 624. The
  // insurance fund would pay the rest.
  market.Send(Bytes(Order(1, kSell, 62'400, 1'000)));
  EXPECT_EQ(EndOf(market.Send(Bytes(Order(2, kBuy, 62'400, 1'000))), 2), sbe::EndReason::NO_EQUITY);
  EXPECT_EQ(WalletOf(market, 2), 100'000 * kUsdt);
}

TEST(ContractsTest, FillOrKillDoesNotCountOrdersThatItsOwnTradesCancel) {
  ContractMarket market(3);
  market.Send(Bytes(Order(1, kSell, 60'000, 500)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 500)));
  market.Send(Bytes(Reducing(Order(2, kSell, 60'001, 500))));
  market.Send(Bytes(Reducing(Order(2, kSell, 60'002, 500))));
  NewOrder all = Order(3, kBuy, 60'002, 1'000);
  all.time_in_force = testing::kFok;
  EXPECT_EQ(EndOf(market.Send(Bytes(all)), 3), sbe::EndReason::FILL_OR_KILL);
  std::vector<std::byte> row;
  EXPECT_EQ(PositionOf(market, 2, row).quantity(), 500);
}

// ---- margin calls ----

std::ptrdiff_t MarginCallsIn(const Events& events) {
  return std::ranges::count_if(events, [](const std::vector<std::byte>& event) {
    return ReadMessageHeader(event).template_id == sbe::MarginCall::sbeTemplateId();
  });
}

TEST(ContractsTest, AMarginCallIsNotRepeatedUntilThePositionRecovers) {
  ContractMarket market(2, 10'000 * kUsdt);
  market.Send(Bytes(Order(1, kSell, 60'000, 1'000)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 1'000)));
  // With this book, the mark equals the index.
  market.Send(Bytes(Order(1, kBuy, 1, 1)));
  // With 9,970 USDT and 1 BTC, equity is 5/4 of the 0.5 % maintenance margin at 50,344.65.
  EXPECT_EQ(MarginCallsIn(market.AdvanceSecond(50'345 * kUsdt)), 0);
  const std::vector<std::byte> call = LastOf<sbe::MarginCall>(market.AdvanceSecond(50'344 * kUsdt));
  EXPECT_EQ(Decode<sbe::MarginCall>(call).header().account(), 2U);
  EXPECT_EQ(Decode<sbe::MarginCall>(call).profit(), -9'656 * kUsdt);
  EXPECT_EQ(Decode<sbe::MarginCall>(call).maintenanceMargin(), 25'172'000'000);
  for (const std::int64_t usdt : {50'300, 50'400, 50'300, 51'000}) {
    EXPECT_EQ(MarginCallsIn(market.AdvanceSecond(usdt * kUsdt)), 0) << usdt;
  }
  EXPECT_EQ(MarginCallsIn(market.AdvanceSecond(50'300 * kUsdt)), 1);
}

// ---- rare states ----

TEST(ContractsTest, AMarginTypeChangeEndsTheLiquidationOfAClosedPosition) {
  ContractMarket market(2);
  const auto set = [&](std::uint8_t change, std::int64_t value) {
    return ReasonOf(
        market.Send(Bytes(ChangeHolding{.account = 2, .change = change, .value = value})));
  };
  set(testing::kMarginType, 1);
  set(testing::kLeverage, 100);
  market.Send(Bytes(Order(1, kSell, 60'000, 100)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 100)));
  market.AdvanceSecond(58'000 * kUsdt);  // the fund takes the position over
  EXPECT_EQ(set(testing::kMarginType, 0), RejectReason::NONE);
  EXPECT_EQ(set(testing::kMarginType, 1), RejectReason::NONE);
  market.AdvanceSecond(58'000 * kUsdt);
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Order(2, kBuy, 58'000, 1)))), RejectReason::NONE);
}

TEST(ContractsTest, ADelistingOverSeveralSecondsSettlesAtOneMark) {
  constexpr std::uint64_t kSellers = 2'500;
  ContractMarket market(kSellers + 1);
  market.Send(Bytes(Order(1, kBuy, 60'000, kSellers)));
  for (std::uint64_t account = 2; account <= kSellers + 1; ++account) {
    market.Send(Bytes(Order(account, kSell, 60'000, 1)));
  }
  market.Send(Bytes(testing::DelistContract{.symbol = kPerpetual}));
  const std::int64_t closes_ns = market.now_ns + 1'800 * kNsPerSecond;
  while (market.now_ns + kNsPerSecond < closes_ns) {
    market.AdvanceSecond(60'000 * kUsdt);
  }
  // One entry per second closes at most 1,000 positions. The new index must not change the mean.
  market.Post(30'000 * kUsdt);
  for (int second = 0; second < 12; ++second) {
    market.now_ns += kNsPerSecond;
    market.Send(Bytes(testing::Tick{}));
  }
  EXPECT_EQ(WalletOf(market, 2), WalletOf(market, kSellers + 1));
  ExpectHealthy(market);
}

TEST(ContractsTest, ARejectedContractLeavesNoStateBehind) {
  testing::RecordingSink sink;
  MatchingEngine engine(EngineLimits::ForTests(), sink);
  std::int64_t log_position = 0;
  for (const testing::Command& command :
       {Bytes(testing::ActivateRules{.rules = 7, .known_by_all = 7}),
        Bytes(testing::CreateAccount{}), Bytes(testing::SetContract{})}) {
    engine.Apply(++log_position, 1, testing::Entry({&command, 1}));
  }
  static_cast<void>(sink.Take());
  const testing::Command mode = Bytes(ChangeHolding{.change = testing::kPositionMode, .value = 1});
  engine.Apply(++log_position, 1, testing::Entry({&mode, 1}));
  EXPECT_EQ(ReasonOf(sink.Take()), RejectReason::UNKNOWN_SYMBOL);
}

TEST(ContractsTest, AHugeAskPriceDoesNotMoveThePremium) {
  ContractMarket market(2);
  market.Send(Bytes(Order(1, kSell, 60'000, 1)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 1)));
  // In units of 1e-8, this price is 10^19.
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Reducing(Order(2, kSell, 100'000'000'000, 1))))),
            RejectReason::NONE);
  for (int second = 0; second < 5; ++second) {
    const std::vector<std::byte> mark =
        LastOf<sbe::MarkPrice>(market.AdvanceSecond(60'000 * kUsdt));
    EXPECT_EQ(Decode<sbe::MarkPrice>(mark).premium(), 0);
  }
}

// ---- triggers ----

NewOrder Stop(std::uint64_t account, std::uint8_t side, std::int64_t usdt, std::int64_t lots) {
  NewOrder order = Order(account, side, 0, lots);
  order.type = testing::kStopLoss;
  order.trigger = usdt * 100;
  return order;
}

TEST(ContractsTest, AMarkPriceStopClosesTheWholePositionWhenItTriggers) {
  ContractMarket market(3);
  NewOrder stop = Stop(2, kSell, 59'000, kWholePosition);
  stop.reduce_only = true;
  stop.on_mark = true;
  EXPECT_EQ(ReasonOf(market.Send(Bytes(stop))), RejectReason::NONE);  // no position yet
  market.Send(Bytes(Order(1, kSell, 60'000, 700)));
  market.Send(Bytes(Order(2, kBuy, 60'000, 700)));
  // A trade below the trigger does not count.
  market.Send(Bytes(Order(3, kBuy, 58'900, 1'000)));
  market.Send(Bytes(Order(1, kSell, 58'900, 1)));
  std::vector<std::byte> row;
  market.AdvanceSecond(59'001 * kUsdt);
  EXPECT_EQ(PositionOf(market, 2, row).quantity(), 700);
  market.AdvanceSecond(58'950 * kUsdt);
  EXPECT_EQ(PositionOf(market, 3, row).quantity(), 701);
  EXPECT_EQ(ReasonOf(market.Send(Bytes(stop))), RejectReason::TRIGGER_REACHED);
  ExpectHealthy(market);
}

sbe::EndReason::Value EndReasonOf(const Events& events) {
  const std::vector<std::byte> report = LastOf<sbe::ExecutionReport>(events);
  return Decode<sbe::ExecutionReport>(report).endReason();
}

TEST(ContractsTest, AnOrderExpiresAtItsDate) {
  ContractMarket market(1);
  NewOrder order = Order(1, kBuy, 59'000, 1);
  order.expires_s = market.now_ns / kNsPerSecond;
  EXPECT_EQ(ReasonOf(market.Send(Bytes(order))), RejectReason::INVALID_TIME_IN_FORCE);
  order.expires_s += 2;
  EXPECT_EQ(ReasonOf(market.Send(Bytes(order))), RejectReason::NONE);
  market.AdvanceSecond(60'000 * kUsdt);
  Restore(market);
  EXPECT_EQ(EndReasonOf(market.AdvanceSecond(60'000 * kUsdt)), sbe::EndReason::GOOD_TILL_DATE);
}

TEST(ContractsTest, PriceProtectionEndsAStopThatTriggersFarFromTheMark) {
  for (const std::int64_t last : {57'000, 56'999}) {
    ContractMarket market(3);
    market.Send(Bytes(Order(1, kSell, 60'000, 1)));
    market.Send(Bytes(Order(3, kBuy, 60'000, 1)));
    NewOrder stop = Stop(2, kSell, 59'000, 1);
    stop.price_protect = true;
    market.Send(Bytes(stop));
    market.Send(Bytes(Order(3, kBuy, last, 1)));
    // At exactly 5 % the stop places its order, which finds no bid.
    EXPECT_EQ(EndReasonOf(market.Send(Bytes(Order(1, kSell, last, 1)))),
              last == 57'000 ? sbe::EndReason::NO_LIQUIDITY : sbe::EndReason::PRICE_PROTECTION);
  }
}

TEST(ContractsTest, AnAccountsHeartbeatDoesNotRenewItsCountdownForAContract) {
  ContractMarket market(1);
  market.Send(Bytes(Order(1, kBuy, 59'000, 1)));
  market.Send(Bytes(testing::CancelAllAfter{.countdown_ms = 1'000, .symbol = kPerpetual}));
  market.Send(Bytes(testing::CancelAllAfter{.countdown_ms = 60'000}));
  Restore(market);
  EXPECT_EQ(EndReasonOf(market.AdvanceSecond(60'000 * kUsdt)), sbe::EndReason::DISCONNECT);
}

TEST(ContractsTest, AStopNeedsMarginOnlyWhenItTriggers) {
  ContractMarket market(3, 1'000 * kUsdt);
  market.Send(Bytes(Order(1, kSell, 60'000, 1)));
  market.Send(Bytes(Order(3, kBuy, 60'000, 1)));
  EXPECT_EQ(ReasonOf(market.Send(Bytes(Stop(2, kBuy, 60'100, 5'000)))), RejectReason::NONE);
  market.Send(Bytes(ChangeHolding{.account = 1, .change = testing::kLeverage, .value = 100}));
  market.Send(Bytes(Order(1, kSell, 60'100, 500)));
  const std::vector<std::byte> end =
      LastOf<sbe::ExecutionReport>(market.Send(Bytes(Order(3, kBuy, 60'100, 1))));
  EXPECT_EQ(Decode<sbe::ExecutionReport>(end).endReason(), sbe::EndReason::REJECTED);
  std::vector<std::byte> row;
  EXPECT_EQ(PositionOf(market, 1, row).quantity(), -2);
  ExpectHealthy(market);
}

// One of two markets is repeatedly reloaded from its snapshot. Both must agree on every event.
TEST(ContractsTest, ARestoredMarketBehavesLikeTheOriginal) {
  ContractMarket market(20, 20'000 * kUsdt);
  ContractMarket copy(20, 20'000 * kUsdt);
  std::uint64_t random = 1;
  const auto draw = [&](std::uint64_t below) {
    random = random * 6'364'136'223'846'793'005ULL + 1'442'695'040'888'963'407ULL;
    return (random >> 33U) % below;
  };
  std::int64_t price = 60'000;
  int rejected = 0;
  for (int step = 0; step < 20'000; ++step) {
    const std::uint64_t account = 1 + draw(20);
    std::vector<testing::Command> commands;
    const std::uint64_t what = draw(100);
    if (what < 70) {
      NewOrder order = Order(account, draw(2) == 0 ? kBuy : kSell,
                             price - 500 + static_cast<std::int64_t>(draw(1'000)),
                             1 + static_cast<std::int64_t>(draw(3'000)));
      order.type = draw(6) == 0 ? testing::kMarket : testing::kLimit;
      order.time_in_force = order.type == testing::kMarket ? testing::kIoc : testing::kGtc;
      order.price = order.type == testing::kMarket ? 0 : order.price;
      order.reduce_only = draw(5) == 0;
      order.stp = static_cast<std::uint8_t>(draw(5));
      if (draw(4) == 0) {
        const bool has_limit = order.type == testing::kLimit;
        order.type = draw(2) == 0 ? (has_limit ? testing::kStopLossLimit : testing::kStopLoss)
                                  : (has_limit ? testing::kTakeProfitLimit : testing::kTakeProfit);
        order.time_in_force = testing::kGtc;
        order.trigger = (price - 600 + static_cast<std::int64_t>(draw(1'200))) * 100;
        order.on_mark = draw(2) == 0;
      }
      commands = {Bytes(order)};
    } else if (what < 80) {
      commands = {Bytes(testing::CancelAll{
          .account = account, .symbol = kPerpetual, .group = static_cast<std::uint16_t>(draw(3))})};
    } else if (what < 84) {
      commands = {Bytes(ChangeHolding{.account = account,
                                      .change = testing::kLeverage,
                                      .value = 1 + static_cast<std::int64_t>(draw(100))})};
    } else if (what < 87) {
      commands = {Bytes(ChangeHolding{.account = account,
                                      .change = testing::kMarginType,
                                      .value = static_cast<std::int64_t>(draw(2))})};
    } else {
      price += static_cast<std::int64_t>(draw(801)) - 400;
      price = std::max<std::int64_t>(price, 1'000);
      ASSERT_EQ(market.AdvanceSecond(price * kUsdt), copy.AdvanceSecond(price * kUsdt)) << step;
      continue;
    }
    const Events events = market.Apply(commands);
    rejected += ReasonOf(events) == RejectReason::NONE ? 0 : 1;
    ASSERT_EQ(events, copy.Apply(commands)) << step;
    ASSERT_EQ(market.engine.Digest(), copy.engine.Digest()) << step;
    if (step % 500 == 0) {
      const Status audit = market.engine.Audit();
      ASSERT_TRUE(audit.ok()) << step << ": " << audit.message();
      testing_support::MemorySnapshot snapshot;
      ASSERT_TRUE(copy.engine.WriteSnapshot(snapshot));
      const Status loaded = copy.engine.LoadSnapshot(snapshot);
      ASSERT_TRUE(loaded.ok()) << step << ": " << loaded.message();
      EXPECT_TRUE(snapshot.AtEnd());
      [[maybe_unused]] const Events image = copy.sink.Take();
    }
  }
  EXPECT_LT(rejected, 12'000);
}

}  // namespace
}  // namespace lockstep
