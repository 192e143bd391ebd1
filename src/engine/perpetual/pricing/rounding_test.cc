// The 64-bit shortcuts must give the results of plain 128-bit arithmetic, on both sides of the limit.
#include "engine/perpetual/pricing/rounding.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "base/int128.h"
#include "base/limits.h"

namespace lockstep {
namespace {

// Numbers of both signs around each size at which a shortcut ends.
std::vector<Int128> EdgeNumbers() {
  std::vector<Int128> numbers;
  for (const int bits : {1, 20, 31, 32, 62, 63, 64, 100}) {
    for (int offset = -2; offset <= 2; ++offset) {
      numbers.push_back((Int128{1} << bits) + offset);
      numbers.push_back(-numbers.back());
    }
  }
  return numbers;
}

TEST(RoundingTest, DivisionsRoundTheSameWayAtEverySize) {
  for (const Int128 amount : EdgeNumbers()) {
    for (const Int128 divisor : EdgeNumbers()) {
      if (divisor <= 0) {
        continue;
      }
      const Int128 down = DivideDown(amount, divisor);
      const Int128 up = DivideUp(amount, divisor);
      ASSERT_TRUE(down * divisor <= amount && amount < (down + 1) * divisor);
      ASSERT_TRUE((up - 1) * divisor < amount && amount <= up * divisor);
      ASSERT_TRUE(Divide(amount, divisor) == (amount < 0 ? up : down));
    }
  }
}

TEST(RoundingTest, AShareIsExactEvenIfItsProductOverflows) {
  EXPECT_EQ(ShareOf(10, 2, 3), 6);
  EXPECT_EQ(ShareOf(-10, 2, 3), -6);
  EXPECT_EQ(ShareOf(4'000'000'000'000'000'000, 5, 6), 3'333'333'333'333'333'333);
  EXPECT_EQ(ShareOf(-4'000'000'000'000'000'000, 5, 6), -3'333'333'333'333'333'333);
}

TEST(RoundingTest, AnAmountIsClampedToTheBookableRange) {
  for (const Int128 amount : EdgeNumbers()) {
    ASSERT_TRUE(ToAmount(amount) ==
                std::clamp<Int128>(amount, -limits::kMaxAmount, limits::kMaxAmount));
  }
}

}  // namespace
}  // namespace lockstep
