#include "services/feeder/utc_time.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>

namespace lockstep {
namespace {

constexpr std::int64_t kNoon = 1'777'636'800'000'000'000;  // 2026-05-01 12:00 UTC

TEST(UtcTime, ParsesRfc3339Variants) {
  EXPECT_EQ(ParseUtcTime("1970-01-01T00:00:00Z"), 0);
  EXPECT_EQ(ParseUtcTime("2026-05-01T12:00:00Z"), kNoon);
  EXPECT_EQ(ParseUtcTime("2026-05-01 12:00:00"), kNoon);
  EXPECT_EQ(ParseUtcTime("2026-05-01t12:00:00.5z"), kNoon + 500'000'000);
  EXPECT_EQ(ParseUtcTime("2026-05-01T12:00:00.123456789Z"), kNoon + 123'456'789);
  EXPECT_EQ(ParseUtcTime("2026-05-01T14:00:00+02:00"), kNoon);
  EXPECT_EQ(ParseUtcTime("2026-05-01T06:30:00-05:30"), kNoon);
  EXPECT_EQ(ParseUtcTime("2024-02-29T00:00:00Z"), 1'709'164'800'000'000'000);
  EXPECT_EQ(ParseUtcTime("2261-12-31T23:59:59.999999999Z"), 9'214'646'399'999'999'999);
}

TEST(UtcTime, RejectsInvalidTimestamps) {
  for (const char* const text : {"",
                                 "2026",
                                 "2026-05-01",
                                 "2026-05-01T12:00Z",
                                 "2026-05-01T12:00:00ZZ",
                                 "2026-05-01T12:00:00.Z",
                                 "2026-05-01T12:00:00.1234567891Z",
                                 "2026-5-01T12:00:00Z",
                                 "2026-02-29T00:00:00Z",
                                 "2026-13-01T00:00:00Z",
                                 "2026-00-01T00:00:00Z",
                                 "2026-05-01T24:00:00Z",
                                 "2026-05-01T12:60:00Z",
                                 "2026-05-01T12:00:60Z",
                                 "2026-05-01T12:00:00+0200",
                                 "2026-05-01T12:00:00+24:00",
                                 "1969-12-31T23:59:59Z",
                                 "1970-01-01T00:00:00+01:00",
                                 "2262-01-01T00:00:00Z",
                                 "01/05/2026 12:00:00",
                                 "-026-05-01T12:00:00Z"}) {
    EXPECT_EQ(ParseUtcTime(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace lockstep
