#include "gateway/binance/futures/futures_order_parameters.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "gateway/binance/common/order_request.h"
#include "protocol/contract_mark.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

constexpr ContractMark kMarkOf60000{.mark = 6'000'000'000'000};

// Returns the limit in ticks that a reduce-only MARKET order gets; 0: it is refused.
std::int64_t ClosingLimit(sbe::Side::Value side, std::int64_t tick_multiple,
                          const ContractMark& mark) {
  SymbolInfo contract;
  contract.price_scale = 2;
  contract.filters.tick_multiple = tick_multiple;
  PlaceRequest request;
  request.symbol = &contract;
  request.side = side;
  request.type = sbe::OrderType::MARKET;
  request.time_in_force = sbe::TimeInForce::IOC;
  request.attributes.reduce_only = 1;
  return ConfineToClosing(request, mark) ? request.price : 0;
}

TEST(ConfineToClosingTest, TheLimitIsOnATickWithinAThousandthOfTheMark) {
  EXPECT_EQ(ClosingLimit(sbe::Side::BUY, 0, kMarkOf60000), 6'006'000);
  EXPECT_EQ(ClosingLimit(sbe::Side::SELL, 0, kMarkOf60000), 5'994'000);
  EXPECT_EQ(ClosingLimit(sbe::Side::BUY, 2'500, kMarkOf60000), 6'005'000);
  EXPECT_EQ(ClosingLimit(sbe::Side::SELL, 2'500, kMarkOf60000), 5'995'000);
}

TEST(ConfineToClosingTest, NothingClosesWithoutACurrentMark) {
  EXPECT_EQ(ClosingLimit(sbe::Side::SELL, 0, {}), 0);
  EXPECT_EQ(ClosingLimit(sbe::Side::SELL, 0, {.mark = kMarkOf60000.mark, .is_stale = true}), 0);
}

}  // namespace
}  // namespace lockstep
