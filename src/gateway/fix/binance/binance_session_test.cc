// The cases that a real node cannot be made to reach on demand. testing/clients has the others.
#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <string_view>

#include "gateway/commands_in_flight.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/session/fix_session.h"
#include "testing/support/binance_fix_session.h"

namespace lockstep::fix {
namespace {

class BinanceSessionTest : public ::testing::Test {
 public:
  Intake Order(std::string_view id) { return rig.Request(MsgType::kNewOrderSingle, id); }

  void EndTenure() {
    rig.leadership.Close();
    rig.services.in_flight.OnLeadership();
    rig.session->End(EndCause::kTenureEnded);
  }

  // Returns the type, ClOrdID and error code of each new message, such as "8a-1001 5 ".
  std::string Sent() {
    rig.session->FlushEvents();
    std::string text;
    while (!rig.sent.empty()) {
      const std::size_t size = FrameMessage(rig.sent.Front()).size;
      EXPECT_TRUE(rig.message.Parse(rig.sent.Front().substr(0, size)));
      for (const Tag field : {tag::kMsgType, tag::kClOrdId, tag::kErrorCode}) {
        text += rig.message.Text(field);
      }
      text += ' ';
      rig.sent.Consume(size);
    }
    return text;
  }

  BinanceSessionRig rig;
};

TEST_F(BinanceSessionTest, TheNextTermRefusesOnlyTheCommandsWithoutEvents) {
  Order("a");
  rig.Request(MsgType::kCancelAndNewOrder, "b");
  EndTenure();
  EXPECT_EQ(Sent(), "");
  rig.Report("a");
  rig.services.in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(Sent(), "8a 9b-1001 8b-1001 5 ");
}

TEST_F(BinanceSessionTest, WithoutANextTermTheOutcomeIsUnknown) {
  Order("a");
  rig.Request(MsgType::kOrderCancelRequest, "b");
  EndTenure();
  rig.clock.AdvanceNs(CommandsInFlight::kHoldNs);
  rig.services.in_flight.OnTick();
  EXPECT_EQ(Sent(), "8a-1007 9b-1007 5 ");
}

TEST_F(BinanceSessionTest, WritesNoCommandInALaterTenure) {
  rig.leadership.Close();
  rig.leadership.Open(2);
  Order("a");
  EXPECT_EQ(Sent(), "8a-1001 ");
  EXPECT_TRUE(rig.commands.Empty());
  EXPECT_TRUE(rig.session->IsSettled());
}

TEST_F(BinanceSessionTest, AFullRingDelaysARequestAndRefusesNothing) {
  while (Order("a") == Intake::kTaken) {
    ASSERT_EQ(Sent(), "");
  }
  while (!rig.commands.Empty()) {
    rig.Report("a");
    ASSERT_EQ(Sent(), "8a ");
  }
  EXPECT_TRUE(rig.session->IsSettled());
  EXPECT_EQ(Order("a"), Intake::kTaken);
  EXPECT_FALSE(rig.commands.Empty());
}

TEST_F(BinanceSessionTest, TheLimitOfCommandsInFlightDelaysARequest) {
  rig.services.limits.max_in_flight = 1;
  Order("a");
  EXPECT_EQ(Order("b"), Intake::kNotNow);
  rig.Report("a");
  EXPECT_EQ(Sent(), "8a ");
  EXPECT_EQ(Order("b"), Intake::kTaken);
}

TEST_F(BinanceSessionTest, ARestrictedCancelReadsTheStatusAfterTheBatchesThatPrecededIt) {
  const auto cancel = [&] { return rig.Request(MsgType::kOrderCancelRequest, "a", true); };
  rig.leadership.OnOwnBatchAppended(1);
  EXPECT_EQ(cancel(), Intake::kNotNow);
  EXPECT_TRUE(rig.queries.Empty());

  rig.leadership.OnOwnBatchAppended(2);
  rig.leadership.OnOwnBatchApplied(1);
  EXPECT_EQ(cancel(), Intake::kNotNow);
  EXPECT_EQ(cancel(), Intake::kNotNow);
  EXPECT_EQ(rig.counters.queries_accepted.load(), 1U);
}

TEST_F(BinanceSessionTest, UnderOlderRulesTheQueriedStatusDecidesARestrictedCancel) {
  const auto cancel_in = [&](sbe::OrderStatus::Value status) {
    EXPECT_EQ(rig.Request(MsgType::kOrderCancelRequest, "a", true), Intake::kNotNow);
    rig.AnswerQuery(status);
    EXPECT_EQ(rig.Request(MsgType::kOrderCancelRequest, "a", true), Intake::kTaken);
  };
  cancel_in(sbe::OrderStatus::PARTIALLY_FILLED);
  EXPECT_EQ(Sent(), "9a-2011 ");
  EXPECT_TRUE(rig.commands.Empty());
  cancel_in(sbe::OrderStatus::NEW);
  EXPECT_EQ(Sent(), "");
  EXPECT_FALSE(rig.commands.Empty());
}

TEST_F(BinanceSessionTest, ReportsOnlySpotOrders) {
  rig.Report("spot", 1);
  rig.Report("contract", 2);
  EXPECT_EQ(Sent(), "8spot ");
}

}  // namespace
}  // namespace lockstep::fix
