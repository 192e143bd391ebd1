#include "services/edge/stream_balances.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/time_units.h"
#include "gateway/api/crossings.h"
#include "net/io_thread.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

std::string Rows(int free, int locked, const std::string& decimals = "") {
  return R"("B":[{"a":"USDT","f":")" + std::to_string(free) + decimals + R"(","l":")" +
         std::to_string(locked) + decimals + R"("}])";
}
std::string Sum(int free, int locked) {
  return R"({"subscriptionId":0,"event":{"e":"outboundAccountPosition","E":2,"u":1,)" +
         Rows(free, locked, ".00000000") + "}}";
}
ClusterResponse Holds(const char* cluster, int free, int locked, std::uint64_t sequence) {
  return {cluster, 200, R"({"subscriptionId":0,)" + Rows(free, locked) + "}",
          ToJson(Crossings{.sequence = sequence})};
}

class StreamBalancesTest : public ::testing::Test {
 protected:
  void Event(const char* cluster, int free, int locked, int sequence,
             const std::string& more = "") {
    clock_.AdvanceNs(kNsPerSecond);
    const std::string text =
        R"({"subscriptionId":0,"event":{"crossings":{"account":7,"sequence":)" +
        std::to_string(sequence) + more + R"(},"e":"outboundAccountPosition","E":2,"u":1,)" +
        Rows(free, locked) + "}}";
    balances_->OnEvent(ReadBalanceEvent(cluster, text).value_or(BalanceEvent()));
  }
  void EndRead(const std::vector<ClusterResponse>& responses) {
    ASSERT_NE(reading_, nullptr);
    std::exchange(reading_, nullptr)(responses);
  }

  IoThread loop_;
  SimulatedClock clock_{0};
  KnownMigrations known_;
  StreamBalances::Done reading_;
  std::vector<std::string> sent_;
  const std::shared_ptr<StreamBalances> balances_ = std::make_shared<StreamBalances>(
      StreamBalances::Parts{loop_, clock_, known_, false,
                            [this](StreamBalances::Done done) { reading_ = std::move(done); },
                            [this](std::string text) { sent_.push_back(std::move(text)); }});
};

TEST_F(StreamBalancesTest, OneReadServesTheEventsThatFollow) {
  Event("B", 5, 5, 1);
  Event("B", 4, 6, 2);  // the read overtakes this one
  Event("B", 2, 8, 4);
  EXPECT_THAT(sent_, IsEmpty());
  EndRead({Holds("A", 90, 0, 1), Holds("B", 3, 7, 3)});
  Event("A", 80, 10, 2);
  EXPECT_THAT(sent_, ElementsAre(Sum(93, 7), Sum(93, 7), Sum(92, 8), Sum(82, 18)));
  EXPECT_EQ(reading_, nullptr);
}

TEST_F(StreamBalancesTest, ATransferOrAMigrationNeedsAnotherRead) {
  Event("A", 100, 0, 1);
  EndRead({Holds("A", 100, 0, 1), Holds("B", 0, 0, 0)});
  Event("B", 30, 0, 1, R"(,"needsRead":true)");
  EndRead({Holds("A", 70, 0, 2), Holds("B", 30, 0, 1)});
  Event("B", 30, 50, 2, R"(,"migrations":10)");
  EXPECT_NE(reading_, nullptr);
  EXPECT_THAT(sent_, ElementsAre(Sum(100, 0), Sum(100, 0)));
}

TEST_F(StreamBalancesTest, NoSumLeavesAClusterOut) {
  Event("A", 100, 0, 1);
  EndRead({Holds("A", 100, 0, 1), {"B", 200, "null"}});
  Event("A", 90, 10, 2);
  EXPECT_THAT(sent_, IsEmpty());
  EndRead({Holds("A", 90, 10, 2), Holds("B", 5, 0, 1)});
  EXPECT_THAT(sent_, ElementsAre(Sum(95, 10)));
}

TEST(BalanceEvent, OtherMessagesAreNone) {
  for (const char* const text :
       {"", "{}", R"({"subscriptionId":0,"event":{"e":"outboundAccountPosition"}})",
        R"({"a":{"crossings":)"}) {
    EXPECT_FALSE(ReadBalanceEvent("A", text)) << text;
  }
}

}  // namespace
}  // namespace lockstep
