#include "services/feeder/wide_decimal.h"

#include <gtest/gtest.h>

#include <optional>
#include <string_view>

namespace lockstep {
namespace {

WideDecimal Wide(std::string_view text) { return WideDecimal::Parse(text).value_or(WideDecimal()); }

TEST(WideDecimal, ReadsNumbersAsVenuesQuoteThem) {
  EXPECT_EQ(Wide("61000.150").Text(), "61000.15");
  EXPECT_EQ(Wide("0.000012345678").Text(), "0.000012345678");
  EXPECT_EQ(Wide("1.2e-05").Text(), "0.000012");
  EXPECT_EQ(Wide("6.1E+4").Text(), "61000");
  EXPECT_EQ(Wide(".5").Text(), "0.5");
  EXPECT_EQ(Wide("123456789012345678999.9").Text(), "123456789012345678000");
  EXPECT_EQ(WideDecimal::Parse("0.000"), WideDecimal());
  for (const char* const text : {"", ".", "-1", "+1", "1,5", "1.2.3", "1e", "e5", "1e+-5", "1e61",
                                 "1e-99999", "NaN", " 1"}) {
    EXPECT_EQ(WideDecimal::Parse(text), std::nullopt) << text;
  }
}

TEST(WideDecimal, OrdersByValue) {
  EXPECT_LT(WideDecimal(), Wide("1e-60"));
  EXPECT_LT(Wide("9.99"), Wide("10"));
  EXPECT_EQ(Wide("10.00"), Wide("1e1"));
}

TEST(WideDecimal, RoundsOnlyAtTheEnd) {
  EXPECT_EQ(Wide("61000.149999999994").ToAmount(), 6'100'015'000'000);
  EXPECT_EQ(Wide("0.000012345678").Times(Wide("1000")).ToAmount(), 1'234'568);
  EXPECT_EQ(Wide("61000").DividedBy(Wide("0.9997")).ToAmount(), 6'101'830'549'165);
  EXPECT_EQ(Wide("9.99").MeanWith(Wide("10.02")).Text(), "10.005");
  EXPECT_EQ(Wide("1e-30").MeanWith(Wide("3")).Text(), "1.5");
  EXPECT_EQ(WideDecimal().Times(WideDecimal()).ToAmount(), 0);
  EXPECT_EQ(Wide("4.9e-9").ToAmount(), 0);
  EXPECT_EQ(Wide("5e-9").ToAmount(), 1);
  EXPECT_EQ(Wide("46116860184").ToAmount(), 4'611'686'018'400'000'000);
  EXPECT_EQ(Wide("46116860185").ToAmount(), std::nullopt);
  EXPECT_EQ(Wide("1e60").ToAmount(), std::nullopt);
}

}  // namespace
}  // namespace lockstep
