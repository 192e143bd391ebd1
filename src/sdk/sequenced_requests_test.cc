// The public client sends sequenced requests, so that the exchange can deduplicate them with little
// memory.
#include <gtest/gtest.h>

#include <cstdint>

#include "base/strong_id.h"
#include "lockstep/sdk.h"
#include "sdk/scripted_client_for_test.h"
#include "sdk/scripted_node_for_test.h"

namespace lockstep {
namespace {

class SdkSequencedRequestsTest : public ScriptedClientTest {};

TEST_F(SdkSequencedRequestsTest, ASeriesContinuesUntilAnOutcomeIsUnknown) {
  OpenWithStoppedClock(milliseconds(500));
  const RequestId first = IdOf(Place());
  EXPECT_EQ(first.low, 1U);
  for (std::uint64_t number = 2; number <= 300; ++number) {
    ASSERT_EQ(IdOf(Place()), (RequestId{first.high, number}));
  }
  a_.SetScript(Ignore);
  b_.SetScript(Ignore);
  auto placing = BeginPlacing();
  ASSERT_TRUE(Await([this] { return a_.received().size() == 301; }));
  host_.Advance(milliseconds(501));
  const sdk::OrderResponse lost = placing.get();
  EXPECT_EQ(lost.outcome, sdk::Outcome::kUnknown);
  EXPECT_EQ(IdOf(lost), (RequestId{first.high, 301}));
  // The program may resend the lost order, so no later number may push it out of its series.
  a_.SetScript(Accept);
  b_.SetScript(Accept);
  const RequestId next = IdOf(Place());
  EXPECT_NE(next.high, first.high);
  EXPECT_EQ(next.low, 1U);
}

}  // namespace
}  // namespace lockstep
