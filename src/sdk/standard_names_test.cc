// Tests that the SDK's standard names stand for the right types, values and requests.
#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <type_traits>
#include <vector>

#include "client/wire.h"
#include "lockstep/sdk.h"
#include "lockstep_sbe/ChangeHolding.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "sdk/scripted_client_for_test.h"

namespace lockstep {
namespace {

static_assert(std::is_same_v<sdk::Position, sdk::Holding>);
static_assert(std::is_same_v<sdk::PositionEvent, sdk::HoldingEvent>);
static_assert(std::is_same_v<sdk::PositionEventType, sdk::HoldingEventType>);
static_assert(std::is_same_v<sdk::PositionSide, sdk::Client::PositionSide>);
static_assert(std::is_same_v<sdk::OrderResponse, sdk::Client::OrderResponse>);
static_assert(std::is_same_v<sdk::OrdersResponse, sdk::Client::OrdersResponse>);
static_assert(std::is_same_v<sdk::BalancesResponse, sdk::Client::BalancesResponse>);
static_assert(std::is_same_v<sdk::PositionsResponse, sdk::Client::PositionsResponse>);
static_assert(sdk::PegPrice::kPrimaryPeg == sdk::PegPrice::kOwnSide);
static_assert(sdk::PegPrice::kMarketPeg == sdk::PegPrice::kOtherSide);

constexpr char kContract[] = "BTCUSDT.P";

class SdkStandardNamesTest : public ScriptedClientTest {
 protected:
  void SetUp() override {
    a_.ListContract(kContract);
    b_.ListContract(kContract);
    Open();
  }
};

TEST_F(SdkStandardNamesTest, ReplaceOrderSendsTheNewPriceAndQuantity) {
  const sdk::OrderRef order{.order_id = 5, .client_order_id = ""};
  ASSERT_TRUE(client_->ReplaceOrder(kContract, order, "1.25", "0.002").ok());
  const std::vector<std::byte> blocking = a_.last_command();
  auto replace = As<sbe::ReplaceOrder>(blocking);
  ASSERT_TRUE(replace);
  EXPECT_EQ(replace->orderId(), 5U);
  EXPECT_EQ(replace->newPrice(), 125);
  EXPECT_EQ(replace->newQuantity(), 200);

  std::atomic<bool> done{false};
  client_->ReplaceOrder(kContract, order, "1.50", "0.003",
                        [&](const sdk::OrderResponse& response) { done.store(response.ok()); });
  ASSERT_TRUE(Await([&] { return done.load(); }));
  const std::vector<std::byte> asynchronous = a_.last_command();
  auto again = As<sbe::ReplaceOrder>(asynchronous);
  ASSERT_TRUE(again);
  EXPECT_EQ(again->newPrice(), 150);
  EXPECT_EQ(again->newQuantity(), 300);
}

TEST_F(SdkStandardNamesTest, TransferToFuturesWalletSendsTheAmount) {
  ASSERT_TRUE(client_->TransferToFuturesWallet("2").ok());
  const std::vector<std::byte> command = a_.last_command();
  const auto change = As<sbe::ChangeHolding>(command);
  ASSERT_TRUE(change);
  EXPECT_EQ(change->change(), sbe::HoldingChange::WALLET);
  EXPECT_EQ(change->value(), 200'000'000);
}

TEST_F(SdkStandardNamesTest, AdjustIsolatedMarginSendsTheSideAndTheAmount) {
  ASSERT_TRUE(client_->AdjustIsolatedMargin(kContract, sdk::PositionSide::kShort, "-1.5").ok());
  const std::vector<std::byte> command = a_.last_command();
  const auto change = As<sbe::ChangeHolding>(command);
  ASSERT_TRUE(change);
  EXPECT_EQ(change->change(), sbe::HoldingChange::MARGIN);
  EXPECT_EQ(change->side(), sbe::HoldingSide::SHORT);
  EXPECT_EQ(change->value(), -150'000'000);
}

TEST_F(SdkStandardNamesTest, PositionsReturnsTheAccountsPositions) {
  const sdk::PositionsResponse response = client_->Positions();
  ASSERT_TRUE(response.ok()) << response.reason;
  ASSERT_EQ(response.holdings.size(), 1U);
  const sdk::Position& position = response.holdings.front();
  EXPECT_EQ(position.symbol, kContract);
  EXPECT_EQ(position.side, sdk::PositionSide::kLong);
  EXPECT_EQ(position.quantity, "0.001");
}

}  // namespace
}  // namespace lockstep
