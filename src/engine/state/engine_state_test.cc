// Uses an EngineState on its own, without commands or events.
#include "engine/state/engine_state.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/arena.h"
#include "engine/state/new_order.h"
#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/TradingStatus.h"

namespace lockstep {
namespace {

class EngineStateTest : public ::testing::Test {
 protected:
  EngineStateTest() {
    SymbolRecord record{};
    record.id = 7;
    record.base_asset = state_.assets.Add({.name = "BTC", .id = 1, .scale = 2, .reserved = {}});
    record.quote_asset = state_.assets.Add({.name = "USD", .id = 2, .scale = 2, .reserved = {}});
    record.status = sbe::TradingStatus::TRADING;
    parties_.symbol = state_.AddSymbol(record);
    parties_.account = state_.accounts.Add(42, sbe::AccountStatus::ACTIVE);
    state_.ledger.AddDeposit(record.quote_asset, 1'000'000);
    state_.ledger.AddFree(parties_.account, record.quote_asset, 1'000'000);
  }

  Symbol& symbol() { return state_.symbols[parties_.symbol]; }
  OrderSlot RestBid(std::int64_t price_ticks, std::int64_t lots) {
    const OrderSlot slot = state_.CreateOrder(symbol(), parties_,
                                              {.price_ticks = price_ticks,
                                               .quantity_lots = lots,
                                               .quote_quantity = 0,
                                               .side = kBuy,
                                               .type = kLimit,
                                               .time_in_force = kGoodTillCancel,
                                               .self_trade_prevention = 0,
                                               .client_id = "bid"});
    state_.ResizeLock(symbol(), slot, 0, lots);
    state_.orders.AttachPlain(slot, state_.orders[slot].ClientId());
    state_.orders.Rest(symbol(), slot);
    return slot;
  }

  const EngineLimits limits_ = EngineLimits::ForTests();
  Arena arena_{EngineState::ArenaBytes(limits_), false};
  EngineState state_{arena_, limits_};
  OrderParties parties_;
};

TEST_F(EngineStateTest, RunningDigestEqualsRecomputedDigestThroughAnOrdersLife) {
  EXPECT_EQ(state_.FindStaleDigest(), "");
  const std::uint64_t before = state_.Digest();

  const OrderSlot slot = RestBid(100, 5);
  EXPECT_EQ(state_.orders.Find(parties_.symbol, 1), slot);
  EXPECT_EQ(state_.orders.FindByClientId(parties_.pair, "bid"), slot);
  EXPECT_NE(state_.Digest(), before);
  EXPECT_EQ(state_.FindStaleDigest(), "");

  EXPECT_FALSE(state_.orders.Execute(symbol(), slot, 2, 20'000));
  EXPECT_EQ(state_.FindStaleDigest(), "");

  EXPECT_EQ(state_.orders.Withdraw(symbol(), slot), 3);
  state_.orders.Erase(slot);
  EXPECT_EQ(state_.orders.digest(), 0U);
  EXPECT_EQ(state_.FindStaleDigest(), "");
}

TEST_F(EngineStateTest, FindsThePartiesOfAccountsThatShareARoute) {
  constexpr std::uint64_t kNeighbour = 42 + (1ULL << 32U);
  ASSERT_EQ(&state_.routes.PlaceOf(42, 7), &state_.routes.PlaceOf(kNeighbour, 7));
  EXPECT_EQ(state_.routes.Find(42, 7).pair, 0U);
  RestBid(100, 5);
  EXPECT_EQ(state_.routes.Find(42, 7).pair, parties_.pair);
  EXPECT_EQ(state_.routes.Find(kNeighbour, 7).account, kNoAccount);

  const AccountSlot neighbour = state_.accounts.Add(kNeighbour, sbe::AccountStatus::ACTIVE);
  EXPECT_EQ(state_.routes.Find(kNeighbour, 7).account, neighbour);
  EXPECT_EQ(state_.routes.Find(kNeighbour, 7).pair, 0U);
  EXPECT_EQ(state_.routes.Find(42, 7).account, parties_.account);
  EXPECT_EQ(state_.routes.Find(42, 7 + (1U << 20U)).symbol, kNoSymbol);
}

TEST_F(EngineStateTest, DetectsAChangeThatBypassesItsTable) {
  state_.orders.MutableTaker(RestBid(100, 5)).quantity_lots = 6;
  EXPECT_EQ(state_.FindStaleDigest(), "orders");
}

}  // namespace
}  // namespace lockstep
