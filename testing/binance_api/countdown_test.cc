// POST countdownCancelAll: a client's dead man's switch.
#include <gtest/gtest.h>

#include <string>

#include "base/time_units.h"
#include "protocol/rules.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

using enum HttpMethod;

class BinanceCountdown : public ::testing::Test {
 protected:
  std::string Set(const std::string& countdown) {
    return fixture_.Signed(kPost, "/api/v3/countdownCancelAll", countdown, fixture_.maker).body;
  }
  std::string OpenOrders() {
    return fixture_.Signed(kGet, "/api/v3/openOrders", "", fixture_.maker).body;
  }
  void Pass(std::int64_t ns) {
    fixture_.clock.AdvanceNs(ns);
    fixture_.Apply(testing::Bytes(testing::Tick{}));
  }

  BinanceFixture fixture_;
};

TEST_F(BinanceCountdown, CancelsTheOrdersOfASilentClient) {
  EXPECT_EQ(Set("countdownTime=5000"),
            R"({"code":-1020,"msg":"This operation is not supported."})");
  fixture_.Apply(
      testing::Bytes(testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  fixture_.Signed(kPost, "/api/v3/order", LimitParameters("BUY", "1", "90"), fixture_.maker);
  EXPECT_EQ(Set("countdownTime=5000"), R"({"countdownTime":"5000"})");
  Pass(4 * kNsPerSecond);
  EXPECT_EQ(Set("countdownTime=5000"), R"({"countdownTime":"5000"})");
  Pass(4 * kNsPerSecond);
  EXPECT_NE(OpenOrders(), "[]");
  Pass(kNsPerSecond);
  EXPECT_EQ(OpenOrders(), "[]");
}

TEST_F(BinanceCountdown, RejectsAnInvalidCountdown) {
  fixture_.Apply(
      testing::Bytes(testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  EXPECT_TRUE(Set("").contains("-1102"));
  EXPECT_TRUE(Set("countdownTime=-1").contains("-1100"));
  EXPECT_TRUE(Set("countdownTime=4294967296").contains("-1130"));
  EXPECT_TRUE(Set("countdownTime=5000&symbol=BTCUSDT").contains("-1104"));
  EXPECT_EQ(Set("countdownTime=0"), R"({"countdownTime":"0"})");
}

}  // namespace
}  // namespace lockstep
