#include "apps/demo/launch/failover_drill.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "client/rest/spot_responses.h"

namespace lockstep {
namespace {

SpotOrder Recorded(const std::string& client_order_id, std::uint64_t order_id) {
  SpotOrder order;
  order.client_order_id = client_order_id;
  order.order_id = order_id;
  return order;
}

DrillResult Judge(const std::vector<SpotOrder>& recorded) {
  const std::vector<DrillAcknowledgement> acknowledged = {
      {"a", 1, 0}, {"b", 2, 500}, {"c", 3, 590}, {"d", 5, 600}};
  return JudgeDrill(acknowledged, 510, recorded);
}

TEST(FailoverDrillTest, ThePauseIsTheLongestGapThatEndsAfterTheKill) {
  const DrillResult result = Judge(
      {Recorded("a", 1), Recorded("b", 2), Recorded("c", 3), Recorded("bot", 4), Recorded("d", 5)});
  EXPECT_EQ(result.pause_ns, 90);
  EXPECT_EQ(result.survived, 4U);
  EXPECT_TRUE(result.IsClean());
}

TEST(FailoverDrillTest, FindsALostOrderAndAReusedId) {
  const DrillResult result = Judge({Recorded("a", 1), Recorded("c", 2), Recorded("d", 5)});
  EXPECT_EQ(result.survived, 2U);
  EXPECT_FALSE(result.IsClean());
}

TEST(FailoverDrillTest, FindsAnOrderThatExecutedTwice) {
  const DrillResult result = Judge(
      {Recorded("a", 1), Recorded("b", 2), Recorded("c", 3), Recorded("c", 4), Recorded("d", 5)});
  EXPECT_EQ(result.duplicated, 1U);
  EXPECT_FALSE(result.IsClean());
}

}  // namespace
}  // namespace lockstep
