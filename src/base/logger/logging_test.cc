#include "base/logging.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <random>
#include <string>
#include <string_view>

#include "base/logger/repeat_limit.h"

namespace lockstep {
namespace {

std::string LoggedAs(LogFormat format, std::string_view message) {
  constexpr std::int64_t kLeapDayNs = 1'709'251'199'007'999'999;
  return std::string(LogLine(format, kLeapDayNs, LogLevel::kWarning, "fix", {message}).text());
}

TEST(LogLineTest, HasTimeLevelComponentAndMessage) {
  EXPECT_EQ(LoggedAs(LogFormat::kText, "\"订单\" \\"),
            "2024-02-29T23:59:59.007Z WARN fix: \"订单\" \\\n");
  EXPECT_EQ(LoggedAs(LogFormat::kJson, "\"订单\" \\"),
            "{\"time\":\"2024-02-29T23:59:59.007Z\",\"level\":\"WARN\",\"component\":\"fix\","
            "\"message\":\"\\\"订单\\\" \\\\\"}\n");
}

TEST(LogLineTest, UsersTextCannotBeginALineOrSteerATerminal) {
  EXPECT_THAT(
      LoggedAs(LogFormat::kText, "x\nready\r\x1b[2K\xc2\x85\xe2\x80\xa8\xff\xe2\x80"),
      ::testing::EndsWith("fix: x\\nready\\u000d\\u001b[2K\\u0085\\u2028\\ufffd\\ufffd\\ufffd\n"));
}

TEST(LogLineTest, AnyBytesOfAnyLengthGiveOneLineOfValidJson) {
  std::mt19937 random(66);
  for (std::size_t length = 0; length < 3000; length += 3) {
    std::string message(length, ' ');
    std::ranges::generate(message, [&] { return static_cast<char>(random()); });
    const std::string line = LoggedAs(LogFormat::kJson, message);
    ASSERT_EQ(line.find('\n'), line.size() - 1);
    rapidjson::Document json;
    ASSERT_FALSE(json.Parse<rapidjson::kParseValidateEncodingFlag>(line.c_str()).HasParseError())
        << line;
    ASSERT_EQ(json.MemberCount(), 4U);
  }
  EXPECT_THAT(LoggedAs(LogFormat::kText, std::string(5000, 'x')), ::testing::EndsWith("x…\n"));
}

TEST(RepeatLimitTest, CountsWhatItSuppressesAndStartsAgain) {
  RepeatLimit limit;
  EXPECT_TRUE(limit.Advance(0).empty());
  for (std::uint64_t count = 1; count <= 25; ++count) {
    EXPECT_EQ(limit.Admit(LogLevel::kWarning, "fix", "logon", std::to_string(count)), count <= 20);
  }
  EXPECT_TRUE(limit.Admit(LogLevel::kWarning, "fix", "port", "another kind"));
  EXPECT_TRUE(limit.Advance(RepeatLimit::kPeriodNs - 1).empty());
  const auto summaries = limit.Advance(RepeatLimit::kPeriodNs);
  ASSERT_EQ(summaries.size(), 1U);
  EXPECT_EQ(summaries[0].message, "suppressed 5 more like this: 25");
  EXPECT_TRUE(limit.Admit(LogLevel::kWarning, "fix", "logon", "26"));
}

TEST(RepeatLimitTest, AFloodOfKindsIsBoundedAndHidesNoOtherComponent) {
  RepeatLimit limit;
  std::size_t admitted = 0;
  for (int kind = 0; kind < 5000; ++kind) {
    admitted += limit.Admit(LogLevel::kWarning, "fix", std::to_string(kind), "") ? 1U : 0U;
  }
  EXPECT_EQ(admitted, RepeatLimit::kMaxKinds + RepeatLimit::kMaxRepeats);
  EXPECT_TRUE(limit.Admit(LogLevel::kWarning, "storage", "full", ""));
}

TEST(LoggingTest, ChangingAnArgumentDoesNotEscapeTheLimit) {
  ::testing::internal::CaptureStderr();
  for (int client = 0; client < 100; ++client) {
    LogWarning("test", "refused {}", client);
  }
  const std::string output = ::testing::internal::GetCapturedStderr();
  EXPECT_THAT(output, ::testing::HasSubstr("Z WARN test: refused 19\n"));
  EXPECT_LE(std::ranges::count(output, '\n'), 41);  // a period may end during the loop
}

}  // namespace
}  // namespace lockstep
