#include "sdk/order_messages.h"

#include <gtest/gtest.h>

#include <string>

#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

TEST(OrderMessages, APeggedOrderNamesItsLevel) {
  SymbolInfo symbol;
  symbol.name = "BTCUSDT";
  symbol.price_scale = 2;
  sdk::NewOrder order{
      .symbol = "BTCUSDT", .quantity = "1", .peg = sdk::PegPrice::kOtherSide, .peg_offset = 2};
  std::string reason;
  const auto fields = ToFields(order, symbol, reason);
  ASSERT_TRUE(fields.has_value()) << reason;
  EXPECT_EQ(fields->price_ticks, 0);
  const Peg peg = Peg::From(fields->peg);
  EXPECT_TRUE(peg.is_opposite);
  EXPECT_EQ(peg.offset, 2);

  order.peg_offset = Peg::kMaxOffset + 1;
  EXPECT_FALSE(ToFields(order, symbol, reason).has_value());
  order.peg = sdk::PegPrice::kNone;
  order.peg_offset = 0;
  EXPECT_EQ(ToFields(order, symbol, reason)->peg, 0);
}

}  // namespace
}  // namespace lockstep
