#include <gtest/gtest.h>

#include <cstdint>
#include <optional>

#include "lockstep/decimal.h"

namespace lockstep::sdk {
namespace {

TEST(SdkDecimalTest, RoundTripsThroughText) {
  for (const char* text :
       {"0", "1", "-1.5", "50000.10", "0.00000001", "0.0000000012", "92233720368.54775807"}) {
    EXPECT_TRUE(Decimal(text).valid()) << text;
    EXPECT_EQ(Decimal(text).ToString(), text);
  }
  for (const char* text :
       {"", ".", "1e5", " 1", "+1", "0x1", "1.12345678901", "1.2.3", "99999999999999999999"}) {
    EXPECT_FALSE(Decimal(text).valid()) << text;
  }
  EXPECT_EQ(Decimal("x").ToString(), "invalid");
}

TEST(SdkDecimalTest, UnitsAreExactOrNone) {
  EXPECT_EQ(Decimal("1.50").UnitsAt(1), 15);
  EXPECT_EQ(Decimal("1.5").UnitsAt(8), 150'000'000);
  EXPECT_EQ(Decimal("1.55").UnitsAt(1), std::nullopt);
  EXPECT_EQ(Decimal("92233720368").UnitsAt(8), 9'223'372'036'800'000'000);
  EXPECT_EQ(Decimal(INT64_MAX, 0).UnitsAt(1), std::nullopt);
  EXPECT_EQ(Decimal("x").UnitsAt(0), std::nullopt);
  EXPECT_FALSE(Decimal(1, 11).valid());
  EXPECT_EQ(Decimal("92233720368.0000000000").UnitsAt(0), 92'233'720'368);
}

TEST(SdkDecimalTest, ComparesByValue) {
  EXPECT_EQ(Decimal("1.5"), Decimal("1.50"));
  EXPECT_LT(Decimal("-2"), Decimal("1.5"));
  EXPECT_GT(Decimal(INT64_MAX, 0), Decimal(INT64_MAX, 8));
  EXPECT_LT(Decimal("x"), Decimal("-5"));
}

}  // namespace
}  // namespace lockstep::sdk
