#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <random>
#include <span>
#include <stdexcept>
#include <string_view>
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
    ASSERT_TRUE(LoadSavedState(engine_.Save(), copy).ok());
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
