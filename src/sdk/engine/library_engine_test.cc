#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <random>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "base/event_sink.h"
#include "engine/matching_engine.h"
#include "lockstep/engine.h"
#include "sdk/engine/saved_state.h"

namespace lockstep::engine {
namespace {

class EngineLibraryTest : public ::testing::Test, public Listener {
 protected:
  void SetUp() override {
    for (const Result result :
         {engine_.CreateAsset({1, "ACME", 0}), engine_.CreateAsset({2, "USD", 2}),
          engine_.CreateMarket({1, "ACMEUSD", 1, 2, 2, 0, 10'000, 20'000}),
          engine_.CreateAccount(7), engine_.CreateAccount(8), engine_.Deposit(7, 1, 100'000),
          engine_.Deposit(8, 2, 50'000'000)}) {
      ASSERT_EQ(result.error, "");
    }
  }
  void OnOrder(const OrderUpdate& update) override { updates_.push_back(update); }
  void OnTrade(const Trade& trade) override {
    trades_.push_back(trade);
    on_trade_();
  }
  OrderRef Sell(std::int64_t price, std::int64_t quantity) {
    return {7, 1, engine_.Place({7, 1, Side::kSell, price, quantity}).order_id};
  }
  Result Buy(std::int64_t quantity) {
    return engine_.Place({8, 1, Side::kBuy, 0, quantity, OrderType::kMarket});
  }
  // Checks every invariant of the state.
  void Audit() {
    DiscardingSink sink;
    MatchingEngine copy(EngineLimits::ForTests(), sink);
    ASSERT_TRUE(LoadSavedState(engine_.Save(), copy, false).ok());
    EXPECT_EQ(copy.Audit().message(), "");
  }

  std::vector<OrderUpdate> updates_;
  std::vector<Trade> trades_;
  std::function<void()> on_trade_ = [] {};
  Engine engine_{*this};
};

TEST_F(EngineLibraryTest, ATradeNamesBothSidesAndTheirFees) {
  ASSERT_TRUE(engine_.SetTime(5).ok());
  const OrderRef ask = Sell(1'000, 300);
  const Result bought = Buy(100);
  ASSERT_EQ(trades_.size(), 1U);
  const Trade& trade = trades_[0];
  EXPECT_EQ(trade.time_ns, 5);
  EXPECT_EQ(trade.buyer.order_id, bought.order_id);
  EXPECT_EQ(trade.seller.order_id, ask.order_id);
  EXPECT_EQ(trade.buyer.quote, 100'000);
  EXPECT_EQ(trade.buyer.fee, 2);
  EXPECT_EQ(trade.seller.fee, 1'000);
  EXPECT_EQ(updates_.back().status, OrderStatus::kFilled);
  EXPECT_EQ(engine_.ReadBalance(8, 1).free, 98);
  EXPECT_EQ(engine_.ReadBalance(7, 1).locked, 200);
  EXPECT_EQ(engine_.Withdraw(7, 2, 99'001).error, "INSUFFICIENT_BALANCE");
  EXPECT_TRUE(engine_.Withdraw(7, 2, 99'000).ok());
}

TEST_F(EngineLibraryTest, TheBookFollowsEachChange) {
  const OrderRef first = Sell(1'000, 5);
  const OrderRef second = Sell(1'000, 6);
  for (std::int64_t price = 1'001; price <= 1'500; ++price) {
    Sell(price, 1);
  }
  EXPECT_EQ(engine_.ReadBook(1, Side::kSell, SIZE_MAX).size(), 501U);
  EXPECT_TRUE(engine_.Reduce(first, 2).ok());
  EXPECT_EQ(engine_.ReadBook(1, Side::kSell, 1).at(0).quantity, 8);
  EXPECT_TRUE(engine_.Replace(second, 999).ok());
  EXPECT_EQ(engine_.ReadBook(1, Side::kSell, 2).at(0).price, 999);
  EXPECT_TRUE(engine_.Cancel(second).ok());
  EXPECT_EQ(engine_.Cancel(second).error, "UNKNOWN_ORDER");
  EXPECT_TRUE(Buy(502).ok());
  EXPECT_EQ(trades_.size(), 501U);
  EXPECT_TRUE(engine_.ReadBook(1, Side::kSell, 5).empty());
}

TEST_F(EngineLibraryTest, ALoadedEngineGoesOnAlike) {
  ASSERT_TRUE(engine_.SetCapacity({.markets = 300}).ok());
  for (int order = 0; order < 200; ++order) {
    Sell(1'000 + order, 2);
  }
  ASSERT_TRUE(engine_.SetTime(77).ok());
  const std::vector<std::byte> state = engine_.Save();
  const auto go_on = [&] {
    EXPECT_EQ(engine_.SetTime(76).error, "INVALID_TIME");
    EXPECT_TRUE(Buy(3).ok() && engine_.Deposit(8, 2, 1).ok());
    return engine_.Save();
  };
  const std::vector<std::byte> expected = go_on();
  for (std::size_t at = 0; at < state.size(); at += state.size() / 7) {
    std::vector<std::byte> damaged = state;
    damaged[at] ^= std::byte{1};
    EXPECT_EQ(engine_.Load(damaged).error, "DAMAGED_STATE");
    EXPECT_EQ(engine_.Load(std::span(state).first(at)).error, "DAMAGED_STATE");
  }
  EXPECT_EQ(engine_.Save(), expected);
  updates_.clear();
  ASSERT_TRUE(engine_.Load(state).ok());
  EXPECT_TRUE(updates_.empty());
  EXPECT_EQ(go_on(), expected);
}

TEST_F(EngineLibraryTest, AListenerMayReadOrThrowButNotChange) {
  const OrderRef ask = Sell(1'000, 5);
  on_trade_ = [&] {
    EXPECT_EQ(engine_.Cancel(ask).error, "CALLED_FROM_LISTENER");
    EXPECT_EQ(engine_.Load(engine_.Save()).error, "CALLED_FROM_LISTENER");
    EXPECT_EQ(engine_.ReadBook(1, Side::kSell, 1).at(0).quantity, 4);
    throw std::runtime_error("from the listener");
  };
  EXPECT_THROW(static_cast<void>(Buy(1)), std::runtime_error);
  EXPECT_TRUE(engine_.Cancel(ask).ok());
}

TEST_F(EngineLibraryTest, AListenerThatThrowsStillHearsOfEveryTrade) {
  for (int order = 0; order < 40; ++order) {
    Sell(1'000 + order, 1);
  }
  on_trade_ = [&] {
    EXPECT_EQ(engine_.ReadOrders(1).size(), trades_.size() <= 32 ? 8U : 0U);
    throw std::runtime_error(std::to_string(trades_.size()));
  };
  const std::vector<Command> commands(40, {.order = {8, 1, Side::kBuy, 2'000, 1}});
  std::vector<Result> results(40);
  EXPECT_EQ(engine_.ExecuteAll(commands, std::span(results).first(39)).error, "TOO_FEW_RESULTS");
  EXPECT_THAT([&] { static_cast<void>(engine_.ExecuteAll(commands, results)); },
              ::testing::ThrowsMessage<std::runtime_error>(::testing::StrEq("1")));
  EXPECT_EQ(trades_.size(), 40U);
  EXPECT_EQ(results.back().order_id, 80U);
}

TEST_F(EngineLibraryTest, ARebateIsInTheAssetThatTheMakerPays) {
  ASSERT_TRUE(engine_.CreateMarket({2, "REBATE", 1, 2, 2, 0, -100, 1'000}).ok());
  ASSERT_TRUE(engine_.Place({7, 2, Side::kSell, 100, 100'000}).ok());
  ASSERT_TRUE(engine_.Place({8, 2, Side::kBuy, 100, 100'000}).ok());
  const Trade& trade = trades_.at(0);
  EXPECT_EQ(std::tuple(trade.seller.fee, trade.seller_fee_asset), std::tuple(-10, 1U));
  EXPECT_EQ(std::tuple(trade.buyer.fee, trade.buyer_fee_asset), std::tuple(100, 1U));
  EXPECT_EQ(engine_.ReadBalance(7, 1).free, 10);
}

TEST_F(EngineLibraryTest, OpenOrdersKeepTheCallersIdsThroughALoad) {
  ASSERT_TRUE(engine_.SetTime(5).ok());
  const Order iceberg{.account = 7,
                      .market = 1,
                      .side = Side::kSell,
                      .price = 1'000,
                      .quantity = 30,
                      .client_id = UINT64_MAX,
                      .display_quantity = 10};
  ASSERT_TRUE(engine_.Place(iceberg).ok());
  EXPECT_EQ(engine_.Place(iceberg).error, "DUPLICATE_CLIENT_ORDER_ID");
  EXPECT_EQ(engine_.ReadBook(1, Side::kSell, 1).at(0).quantity, 10);
  ASSERT_TRUE(engine_
                  .Place({.account = 8,
                          .market = 1,
                          .type = OrderType::kMarket,
                          .client_id = 2,
                          .quote_amount = 12'500})
                  .ok());
  EXPECT_EQ(
      std::tuple(trades_.at(1).quantity, trades_[1].buyer_client_id, trades_[1].seller_client_id),
      std::tuple(2, 2U, UINT64_MAX));
  Order stop{.account = 8,
             .market = 1,
             .price = 1'100,
             .quantity = 1,
             .client_id = 3,
             .stop_price = 1'050};
  EXPECT_EQ(engine_.Place(stop).error, "INVALID_ORDER_TYPE");
  stop.type = OrderType::kStopLossLimit;
  ASSERT_TRUE(engine_.Place(stop).ok());
  ASSERT_TRUE(engine_
                  .Execute({Action::kReduce,
                            {.account = 7, .market = 1, .quantity = 25, .client_id = UINT64_MAX}})
                  .ok());

  ASSERT_TRUE(engine_.Load(engine_.Save()).ok());
  const std::vector<OrderUpdate> open = engine_.ReadOrders(1);
  ASSERT_EQ(open.size(), 2U);
  EXPECT_EQ(std::tuple(open[0].client_id, open[0].open_quantity, open[0].display_quantity),
            std::tuple(UINT64_MAX, 13, 10));
  EXPECT_EQ(std::tuple(open[1].client_id, open[1].stop_price, open[1].triggered_ns),
            std::tuple(3U, 1'050, 0));
  EXPECT_EQ(engine_.ReadOrders(1, 8).size(), 1U);
  EXPECT_TRUE(engine_.ReadOrders(1, 9).empty() && engine_.ReadOrders(2, 8).empty());

  ASSERT_TRUE(engine_
                  .Execute({Action::kReplace,
                            {.account = 7, .market = 1, .price = 1'050, .client_id = UINT64_MAX}})
                  .ok());
  ASSERT_TRUE(Buy(1).ok());
  EXPECT_EQ(std::tuple(trades_.back().buyer_client_id, updates_.back().triggered_ns),
            std::tuple(3U, 5));
  ASSERT_TRUE(
      engine_.Execute({Action::kCancel, {.account = 7, .market = 1, .client_id = UINT64_MAX}})
          .ok());
  EXPECT_EQ(std::tuple(updates_.back().client_id, updates_.back().status),
            std::tuple(UINT64_MAX, OrderStatus::kCanceled));
  EXPECT_EQ(engine_.Execute({Action{9}}).error, "INVALID_DEFINITION");
}

TEST_F(EngineLibraryTest, ACallActivatesAllStopsThatItTriggers) {
  constexpr int kStops = 9'000;
  ASSERT_TRUE(Sell(1'000, 1).order_id != 0 && Buy(1).ok() && Sell(1'001, 100).order_id != 0);
  Sell(1'002, 90'000);
  for (int stop = 0; stop < kStops; ++stop) {
    ASSERT_TRUE(engine_
                    .Place({.account = 8,
                            .market = 1,
                            .quantity = 1,
                            .type = OrderType::kStopLoss,
                            .stop_price = 1'001})
                    .ok());
  }
  ASSERT_TRUE(Buy(1).ok());
  EXPECT_EQ(trades_.size(), kStops + 2U);
  Audit();
}

struct TradeList final : Listener {
  void OnTrade(const Trade& trade) override {
    rows.emplace_back(trade.price, trade.quantity, trade.buyer_client_id, trade.seller_client_id,
                      trade.buyer.fee, trade.seller.fee, trade.seller.quote);
  }
  std::vector<std::tuple<std::int64_t, std::int64_t, std::uint64_t, std::uint64_t, std::int64_t,
                         std::int64_t, std::int64_t>>
      rows;
};

Command RandomCommand(std::mt19937& random, std::uint64_t number) {
  const auto up_to = [&](unsigned max) { return static_cast<std::int64_t>(1 + random() % max); };
  const auto action = static_cast<Action>(random() % 3 != 0 ? 0 : up_to(3));
  const std::uint64_t id = action == Action::kPlace ? number : number - random() % 50;
  const auto type = static_cast<OrderType>(random() % 2 == 0 ? 1 : up_to(7));
  const bool has_price =
      type != OrderType::kMarket && type != OrderType::kStopLoss && type != OrderType::kTakeProfit;
  const bool has_amount = type == OrderType::kMarket && random() % 2 == 0;
  const auto side = static_cast<Side>(up_to(2));
  return {action,
          {.account = 1 + id % 50,
           .market = 1,
           .side = side,
           .price = has_price ? (side == Side::kBuy ? 900 : 990) + up_to(110) : 0,
           .quantity = has_amount ? 0 : up_to(100),
           .type = type,
           .self_trade_prevention = static_cast<SelfTradePrevention>(random() % 5),
           .client_id = id,
           .stop_price = type >= OrderType::kStopLoss ? 980 + up_to(40) : 0,
           .display_quantity = has_price && random() % 8 == 0 ? up_to(20) : 0,
           .quote_amount = has_amount ? up_to(50'000) : 0}};
}

TEST(EngineLibrary, BatchesWithoutBalancesTradeLikeSingleCallsOfRichAccounts) {
  TradeList of_rich;
  TradeList of_free;
  Engine rich(of_rich);
  Engine free(of_free, Wallets::kOutside);
  for (Engine* engine : {&rich, &free}) {
    ASSERT_TRUE(engine->CreateAsset({1, "ACME", 4}).ok() &&
                engine->CreateAsset({2, "USD", 2}).ok());
    ASSERT_TRUE(engine->CreateMarket({1, "ACMEUSD", 1, 2, 2, 1, -100, 2'000}).ok());
  }
  for (std::uint64_t account = 1; account <= 50; ++account) {
    ASSERT_TRUE(rich.CreateAccount(account).ok() && rich.Deposit(account, 1, 1LL << 50).ok() &&
                rich.Deposit(account, 2, 1LL << 50).ok());
  }
  std::mt19937 random(1);
  for (std::uint64_t number = 100; number < 30'000;) {
    std::vector<Command> commands(random() % 100);
    std::vector<Result> results(commands.size());
    std::ranges::generate(commands, [&] { return RandomCommand(random, ++number); });
    ASSERT_TRUE(free.ExecuteAll(commands, results).ok());
    for (std::size_t at = 0; at < commands.size(); ++at) {
      const Result single = rich.Execute(commands[at]);
      ASSERT_EQ(std::tuple(single.error, single.order_id),
                std::tuple(results[at].error, results[at].order_id));
    }
    ASSERT_TRUE(random() % 20 != 0 || free.Load(free.Save()).ok());
  }
  EXPECT_GT(of_rich.rows.size(), 3'000U);
  EXPECT_EQ(of_rich.rows, of_free.rows);
  EXPECT_GT(free.ReadOrders(1).size(), 4'096U);
  EXPECT_EQ(free.Deposit(1, 1, 1).error, "NO_BALANCES");
  EXPECT_EQ(free.ReadBalance(1, 1).free, 0);
  EXPECT_EQ(free.Load(rich.Save()).error, "OTHER_WALLETS");
  EXPECT_EQ(rich.Load(free.Save()).error, "OTHER_WALLETS");
}

TEST(EngineLibrary, TheLargestNumberOfMarketsTradesAndLoads) {
  constexpr std::uint32_t kMarkets = 16'384;
  TradeList trades;
  Engine engine(trades, Wallets::kOutside);
  EXPECT_FALSE(engine.SetCapacity({.markets = kMarkets + 1}).ok());
  ASSERT_TRUE(engine.SetCapacity({.markets = kMarkets}).ok());
  ASSERT_TRUE(engine.CreateAsset({1, "ACME", 0}).ok() && engine.CreateAsset({2, "USD", 0}).ok());
  for (std::uint32_t id = 1; id <= kMarkets; ++id) {
    ASSERT_TRUE(engine.CreateMarket({id, "M" + std::to_string(id), 1, 2}).ok());
    ASSERT_TRUE(id % 16 != 0 || engine.Place({7, id, Side::kSell, id, 1}).ok());
  }
  ASSERT_TRUE(engine.Load(engine.Save()).ok());
  ASSERT_TRUE(engine.Place({8, kMarkets, Side::kBuy, 20'000, 1}).ok());
  EXPECT_EQ(std::get<0>(trades.rows.at(0)), kMarkets);
}

TEST_F(EngineLibraryTest, BadInputGetsAnError) {
  for (const std::string_view name :
       {std::string_view(""), std::string_view("lower case"), std::string_view("SEVENTEENLETTERSX"),
        std::string_view("A\0B", 3)}) {
    EXPECT_EQ(engine_.CreateAsset({3, name, 2}).error, "INVALID_DEFINITION");
  }
  for (const int decimals : {-1, 9, 258}) {
    EXPECT_EQ(engine_.CreateAsset({3, "EUR", decimals}).error, "INVALID_DEFINITION");
  }
  EXPECT_EQ(engine_.SetCapacity({.orders = UINT32_MAX}).error, "INVALID_DEFINITION");
  EXPECT_EQ(engine_.SetTime(INT64_MAX).error, "INVALID_TIME");
  EXPECT_EQ(engine_.Place({7, 1, Side{9}, 1, 1}).error, "INVALID_SIDE");
  EXPECT_EQ(engine_.Place({7, 2, Side::kSell, 1, 1}).error, "UNKNOWN_SYMBOL");
  EXPECT_EQ(engine_.Deposit(7, 1, -1).error, "INVALID_AMOUNT");

  const std::vector<std::int64_t> values = {0, 1, 1,   1,     2,  2,         3,
                                            7, 8, 255, 1'000, -1, INT64_MAX, INT64_MIN};
  std::mt19937 random(1);
  const auto any = [&]<class Value>(Value /*type*/) {
    return static_cast<Value>(values[random() % values.size()]);
  };
  int accepted = 0;
  for (int round = 0; round < 100'000; ++round) {
    const OrderRef order{round % 9 == 0 ? any(0UL) : 7 + random() % 2, any(0U), random() % 300};
    for (const Result result :
         {engine_.Place({order.account, order.market, any(Side()), any(0L), any(0L),
                         any(OrderType()), any(TimeInForce()), any(SelfTradePrevention())}),
          engine_.Execute({any(Action()),
                           {order.account,
                            order.market,
                            any(Side()),
                            any(0L),
                            any(0L),
                            any(OrderType()),
                            any(TimeInForce()),
                            {},
                            any(0UL),
                            any(0L),
                            any(0L),
                            any(0L)}}),
          engine_.Replace(order, any(0L), any(0L)), engine_.Reduce(order, any(0L)),
          engine_.Deposit(order.account, any(0U), any(0L)),
          engine_.CreateMarket({any(0U), "OTHER", any(0U), any(0U), any(0), any(0), any(0), any(0),
                                any(0L), any(0L)})}) {
      accepted += result.ok() ? 1 : 0;
    }
    ASSERT_LE(engine_.ReadBook(order.market, any(Side()), 2).size(), 2U);
    ASSERT_GE(engine_.ReadBalance(order.account, any(0U)).free, 0);
  }
  EXPECT_GT(accepted, 1'000);
  EXPECT_FALSE(trades_.empty());
  Audit();
}

}  // namespace
}  // namespace lockstep::engine
