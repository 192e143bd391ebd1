// Commands in flight when their node loses the leadership. The answer is the real result, "never
// happened" or "unknown", and each only if it is true.
#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "base/time_units.h"
#include "testing/binance_api/cluster_fixture.h"

namespace lockstep {
namespace {

class DefiniteResponses : public ClusterTest {
 protected:
  // The next term begins without this order, and without a known leader.
  std::shared_ptr<Answer> OrderThatNeverHappened() {
    Lead();
    auto order = InFlight("100");
    Lose();
    world.DropCommands();
    world.BeginTerm(2, leadership.LastClosed(), Leadership::kNoLeader);
    return order;
  }
  // An operator's request whose command waits in the ring.
  std::shared_ptr<Answer> ActionInFlight(const std::string& parameters) {
    const auto& accepted = world.admin_gateway->counters().commands_accepted;
    const std::uint64_t before = accepted;
    world.HoldCommands(true);
    auto action = Begin(kPost, "/admin/v1/account", parameters, world.admin);
    for (int i = 0; i < 1'000 && accepted == before; ++i) {
      world.WaitForTimer();
      world.Run();
    }
    return action;
  }
};

constexpr std::string_view kUnknown =
    R"({"code":-1007,"msg":"Timeout waiting for response from backend server. Send status )"
    R"(unknown; execution status unknown."})";

TEST_F(DefiniteResponses, AResultThatComesIsTheAnswer) {
  Lead();
  const auto order = InFlight("100");
  Lose(2);
  EXPECT_EQ(order->status, 0U) << "it may have been logged";
  world.HoldCommands(false);  // it was logged
  world.Run();
  EXPECT_EQ(order->status, 200U);
  world.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(counters().never_happened.load(), 0U);
}

TEST_F(DefiniteResponses, AResultBeforeTheTermInOneTurnOfTheLoopIsTheAnswer) {
  Lead();
  const auto order = InFlight("100");
  leadership.Close();
  leadership.SetLeader(2);
  // Both are in the ring before the loop reads it.
  world.ApplyWithoutRunning();
  world.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(order->status, 200U);
}

TEST_F(DefiniteResponses, WhatNeverHappenedIsSentToTheLeaderAndNotRemembered) {
  Lead();
  const std::string body = world.Sign(Limit("100"), world.maker);
  world.HoldCommands(true);
  const auto first = world.Start(kPost, kOrder, {}, body, world.maker.api_key);
  const auto second = world.Start(kPost, kOrder, {}, body, world.maker.api_key);
  Lose(2);
  EXPECT_EQ(world.DropCommands(), 1U);
  EXPECT_EQ(first->status, 0U);
  world.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(first->status, 307U);
  EXPECT_EQ(second->status, 307U);
  EXPECT_EQ(first->Header("Location"), "http://node-b:8082/api/v3/order");
  EXPECT_EQ(counters().never_happened.load(), 1U);
  world.HoldCommands(false);
  Lead(3);
  const Answer again = world.Send(kPost, kOrder, {}, body, world.maker.api_key);
  EXPECT_EQ(again.status, 200U);
  EXPECT_TRUE(again.body.contains(R"("orderId":1)")) << again.body;
}

TEST_F(DefiniteResponses, ATermThatEndsOtherTenuresTellsNothing) {
  Lead();
  Lose(2);
  Lead(3);
  const auto order = InFlight("100");
  world.BeginTerm(3, 1, 1);
  EXPECT_EQ(order->status, 0U);
  world.HoldCommands(false);
  world.Run();
  EXPECT_EQ(order->status, 200U);
}

TEST_F(DefiniteResponses, WhatNeverHappenedWaitsForALeaderThatIsKnownLate) {
  const auto order = OrderThatNeverHappened();
  EXPECT_EQ(order->status, 0U);
  EXPECT_EQ(counters().held_now.load(), 1U);
  leadership.SetLeader(3);
  world.Run();
  EXPECT_EQ(order->status, 307U);
}

TEST_F(DefiniteResponses, WhatNeverHappenedIsServedHereWhenThisNodeLeadsAgain) {
  const auto order = OrderThatNeverHappened();
  world.HoldCommands(false);
  Lead(3);
  EXPECT_EQ(order->status, 200U) << order->body;
  EXPECT_EQ(counters().served_late.load(), 1U);
}

TEST_F(DefiniteResponses, WhatNeverHappenedIsHeldNoLongerThanItsResultWouldBe) {
  Lead();
  const auto order = InFlight("100");
  Lose();
  world.DropCommands();
  world.clock.AdvanceNs(700 * kNsPerMs);
  world.BeginTerm(2, leadership.LastClosed(), Leadership::kNoLeader);
  EXPECT_EQ(order->status, 0U);
  world.clock.AdvanceNs(201 * kNsPerMs);
  world.RunUntilAnswered(*order);
  EXPECT_EQ(order->status, 503U);
  EXPECT_TRUE(order->body.contains(R"("code":-1001)")) << order->body;
}

TEST_F(DefiniteResponses, WithoutAWordOfItTheOutcomeIsUnknown) {
  Lead();
  world.HoldCommands(true);
  const std::string body = world.Sign(Limit("100"), world.maker);
  const auto order = world.Start(kPost, kOrder, {}, body, world.maker.api_key);
  Lose(2);
  world.clock.AdvanceNs(899 * kNsPerMs);
  world.WaitForTimer();
  world.Run();
  EXPECT_EQ(order->status, 0U);
  world.clock.AdvanceNs(2 * kNsPerMs);
  world.RunUntilAnswered(*order);
  EXPECT_EQ(order->status, 503U);
  EXPECT_EQ(order->body, kUnknown);
  EXPECT_EQ(counters().unknown.load(), 1U);
  // It was executed after all. When the client sends the same bytes again, this node knows the
  // result.
  world.HoldCommands(false);
  world.Run();
  Lead(3);
  const Answer again = world.Send(kPost, kOrder, {}, body, world.maker.api_key);
  EXPECT_EQ(again.status, 200U);
  EXPECT_TRUE(again.body.contains(R"("orderId":1)")) << again.body;
}

TEST_F(DefiniteResponses, ANewTenureDoesNotMakeTheOldOnesRequestsWait) {
  Lead();
  const auto old = InFlight("100");
  Lose();
  world.DropCommands();
  Lead(2);
  const auto fresh = InFlight("101");
  world.clock.AdvanceNs(901 * kNsPerMs);
  world.RunUntilAnswered(*old);
  EXPECT_EQ(old->body, kUnknown);
  EXPECT_EQ(fresh->status, 0U);
  world.HoldCommands(false);
  world.Run();
  EXPECT_EQ(fresh->status, 200U);
}

// The tenure closes and opens while commands are being written, also between the two reads of it.
// An order that was reported as not executed must not be in the market, and one with a result must
// be.
TEST_F(DefiniteResponses, NoAnswerIsFalseHoweverTheTenureCloses) {
  constexpr int kRounds = 60;
  constexpr int kOrdersInRound = 40;
  struct Asked {
    std::string id;
    std::shared_ptr<Answer> response;
  };
  std::vector<Asked> asked;
  world.HoldCommands(true);
  int number = 0;
  for (int round = 0; round < kRounds; ++round) {
    const auto ask = [&] {
      const std::string id = "o" + std::to_string(++number);
      const std::string query =
          "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.1&"
          "price=100&newClientOrderId=" +
          id;
      asked.push_back({id, Begin(kPost, kOrder, query, world.maker)});
      world.clock.AdvanceNs(kNsPerMs);
    };
    leadership.SetLeader(2);
    leadership.Open(round);
    ask();  // at least one is always in flight
    std::atomic<bool> stop{false};
    std::thread sequencer([&] {
      while (!stop.load()) {
        leadership.Close();
        leadership.Open(round);
        for (int i = 0; i < round * 20; ++i) {
          static_cast<void>(leadership.ingress_epoch());
        }
      }
    });
    for (int i = 1; i < kOrdersInRound; ++i) {
      ask();
    }
    stop.store(true);
    sequencer.join();
    // Close the tenure, and then either log or drop the commands in the ring.
    leadership.Close();
    if (round % 2 == 0) {
      world.DropCommands();
    } else {
      world.HoldCommands(false);
      world.Run();
      world.HoldCommands(true);
    }
    world.BeginTerm(round, leadership.LastClosed(), 2);
    // The number of orders within ten seconds is limited.
    world.clock.AdvanceNs(10'000 * kNsPerMs);
  }
  for (const Asked& one : asked) {
    world.RunUntilAnswered(*one.response);
  }
  world.HoldCommands(false);
  Lead(kRounds);
  const std::string open = world.Signed(kGet, "/api/v3/openOrders", "", world.maker).body;
  int done = 0;
  int not_done = 0;
  for (const Asked& one : asked) {
    const bool is_open = open.contains("\"clientOrderId\":\"" + one.id + "\"");
    if (one.response->status == 200) {
      ++done;
      EXPECT_TRUE(is_open) << one.id;
    } else if (one.response->body.contains("-1008") ||
               one.response->body.contains("Nothing was done")) {  // no leader was known
      ++not_done;
      EXPECT_FALSE(is_open) << one.id;
    } else {
      EXPECT_EQ(one.response->body, kUnknown) << one.id;
    }
  }
  EXPECT_GT(done, 0);
  EXPECT_GT(not_done, 0);
}

TEST_F(DefiniteResponses, AnActThatNeverHappenedIsRefusedInTheAuditLogAndSentOn) {
  Lead();
  const auto action = ActionInFlight("accountId=77");
  Lose(2);
  EXPECT_EQ(action->status, 0U);
  EXPECT_EQ(world.DropCommands(), 1U);
  world.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(action->status, 307U);
  EXPECT_EQ(action->Header("Location"), "http://node-b:8082/admin/v1/account");
  const auto lines = world.AuditLines();
  ASSERT_EQ(lines.size(), 2U);
  EXPECT_TRUE(lines[1].contains("REFUSED")) << lines[1];
}

TEST_F(DefiniteResponses, AnActThatHappenedIsAnsweredAndOneUnheardOfIsUnknown) {
  Lead();
  const auto action = ActionInFlight("accountId=77");
  Lose(2);
  world.HoldCommands(false);
  world.Run();
  world.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(action->status, 200U) << action->body;

  Lead(3);
  const auto unheard_of = ActionInFlight("accountId=78");
  Lose(2);
  world.clock.AdvanceNs(901 * kNsPerMs);
  world.RunUntilAnswered(*unheard_of);
  EXPECT_EQ(unheard_of->status, 503U);
  EXPECT_EQ(unheard_of->body, kUnknown);
  EXPECT_TRUE(world.AuditLines().back().contains("UNKNOWN"));
}

TEST_F(DefiniteResponses, AnActWhoseIntentBecomesDurableTooLateIsNotBegun) {
  Lead();
  const auto action = Begin(kPost, "/admin/v1/account", "accountId=77", world.admin);
  Lose(2);  // before the loop learns that the line is durable
  world.RunUntilAnswered(*action);
  EXPECT_EQ(action->status, 307U) << action->body;
  EXPECT_EQ(world.DropCommands(), 0U);
  EXPECT_TRUE(world.AuditLines().back().contains("REFUSED"));
}

}  // namespace
}  // namespace lockstep
