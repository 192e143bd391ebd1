#include "gateway/audit_lines.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <iterator>
#include <string>

#include "base/strong_id.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

TEST(RejectionLinesTest, LongAttemptsGetADailyNumberOfBytes) {
  const std::string parameters = R"({"note":")" + std::string(4'000, 'x') + R"("})";
  const AuditAttempt attempt{.by = "HTTP",
                             .action = "CREATE_ASSET",
                             .parameters = parameters,
                             .api_key = "key",
                             .account = AccountId(7),
                             .peer = "127.0.0.1"};
  RejectionLines lines;
  std::int64_t bytes = 0;
  std::string last;
  for (std::int64_t now_ns = 0; now_ns < 2 * kNsPerDay; now_ns += 5 * kNsPerSecond) {
    if (const auto line = lines.Members(attempt, -2015, "no role", now_ns)) {
      bytes += std::ssize(*line);
      last = *line;
    }
  }
  // The first day's bytes are there from the start.
  EXPECT_NEAR(static_cast<double>(bytes), 3.0 * RejectionLines::kBytesPerDay, 10'000);
  EXPECT_TRUE(last.contains("notWritten"));
}

}  // namespace
}  // namespace lockstep
