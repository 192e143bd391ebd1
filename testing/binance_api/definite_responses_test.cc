// Commands that are in flight when their node loses leadership. The response is the real result,
// "never executed" or "unknown", and is always truthful.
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
  std::shared_ptr<TestResponse> LostOrder() {
    Lead();
    auto order = InFlight("100");
    Lose();
    fixture.DropCommands();
    fixture.BeginTerm(2, leadership.LastClosed(), Leadership::kNoLeader);
    return order;
  }
  // Starts an admin action whose command stays in the ring.
  std::shared_ptr<TestResponse> ActionInFlight(const std::string& parameters) {
    const auto& accepted = fixture.admin_gateway->counters().commands_accepted;
    const std::uint64_t before = accepted;
    fixture.HoldCommands(true);
    auto action = Begin(kPost, "/admin/v1/account", parameters, fixture.admin);
    for (int i = 0; i < 1'000 && accepted == before; ++i) {
      fixture.WaitForTimer();
      fixture.Run();
    }
    return action;
  }
};

constexpr std::string_view kUnknown =
    R"({"code":-1007,"msg":"Timeout waiting for response from backend server. Send status )"
    R"(unknown; execution status unknown."})";

TEST_F(DefiniteResponses, ALoggedCommandGetsItsResult) {
  Lead();
  const auto order = InFlight("100");
  Lose(2);
  EXPECT_EQ(order->status, 0U) << "it may have been logged";
  fixture.HoldCommands(false);  // it was logged
  fixture.Run();
  EXPECT_EQ(order->status, 200U);
  fixture.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(counters().never_happened.load(), 0U);
}

TEST_F(DefiniteResponses, AResultJustBeforeTheNewTermIsDelivered) {
  Lead();
  const auto order = InFlight("100");
  leadership.Close();
  leadership.SetLeader(2);
  // Both are in the ring before the loop reads it.
  fixture.ApplyWithoutRunning();
  fixture.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(order->status, 200U);
}

TEST_F(DefiniteResponses, ALostCommandIsRedirectedAndNotCached) {
  Lead();
  const std::string body = fixture.Sign(Limit("100"), fixture.maker);
  fixture.HoldCommands(true);
  const auto first = fixture.Start(kPost, kOrder, {}, body, fixture.maker.api_key);
  const auto second = fixture.Start(kPost, kOrder, {}, body, fixture.maker.api_key);
  Lose(2);
  EXPECT_EQ(fixture.DropCommands(), 1U);
  EXPECT_EQ(first->status, 0U);
  fixture.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(first->status, 307U);
  EXPECT_EQ(second->status, 307U);
  EXPECT_EQ(first->Header("Location"), "http://node-b:8082/api/v3/order");
  EXPECT_EQ(counters().never_happened.load(), 1U);
  fixture.HoldCommands(false);
  Lead(3);
  const TestResponse again = fixture.Send(kPost, kOrder, {}, body, fixture.maker.api_key);
  EXPECT_EQ(again.status, 200U);
  EXPECT_TRUE(again.body.contains(R"("orderId":1)")) << again.body;
}

TEST_F(DefiniteResponses, ATermThatEndsAnotherEpochResolvesNothing) {
  Lead();
  Lose(2);
  Lead(3);
  const auto order = InFlight("100");
  fixture.BeginTerm(3, 1, 1);
  EXPECT_EQ(order->status, 0U);
  fixture.HoldCommands(false);
  fixture.Run();
  EXPECT_EQ(order->status, 200U);
}

TEST_F(DefiniteResponses, ALostCommandWaitsForTheNextLeader) {
  const auto order = LostOrder();
  EXPECT_EQ(order->status, 0U);
  EXPECT_EQ(counters().held_now.load(), 1U);
  leadership.SetLeader(3);
  fixture.Run();
  EXPECT_EQ(order->status, 307U);
}

TEST_F(DefiniteResponses, ALostCommandIsServedWhenThisNodeLeadsAgain) {
  const auto order = LostOrder();
  fixture.HoldCommands(false);
  Lead(3);
  EXPECT_EQ(order->status, 200U) << order->body;
  EXPECT_EQ(counters().served_late.load(), 1U);
}

TEST_F(DefiniteResponses, ALostCommandKeepsItsOriginalDeadline) {
  Lead();
  const auto order = InFlight("100");
  Lose();
  fixture.DropCommands();
  fixture.clock.AdvanceNs(700 * kNsPerMs);
  fixture.BeginTerm(2, leadership.LastClosed(), Leadership::kNoLeader);
  EXPECT_EQ(order->status, 0U);
  fixture.clock.AdvanceNs(201 * kNsPerMs);
  fixture.RunUntilResponse(*order);
  EXPECT_EQ(order->status, 503U);
  EXPECT_TRUE(order->body.contains(R"("code":-1001)")) << order->body;
}

TEST_F(DefiniteResponses, WithoutAnyEventTheOutcomeIsUnknown) {
  Lead();
  fixture.HoldCommands(true);
  const std::string body = fixture.Sign(Limit("100"), fixture.maker);
  const auto order = fixture.Start(kPost, kOrder, {}, body, fixture.maker.api_key);
  Lose(2);
  fixture.clock.AdvanceNs(899 * kNsPerMs);
  fixture.WaitForTimer();
  fixture.Run();
  EXPECT_EQ(order->status, 0U);
  fixture.clock.AdvanceNs(2 * kNsPerMs);
  fixture.RunUntilResponse(*order);
  EXPECT_EQ(order->status, 503U);
  EXPECT_EQ(order->body, kUnknown);
  EXPECT_EQ(counters().unknown.load(), 1U);
  // The order executed after all. When the client resends the request, this node knows the result.
  fixture.HoldCommands(false);
  fixture.Run();
  Lead(3);
  const TestResponse again = fixture.Send(kPost, kOrder, {}, body, fixture.maker.api_key);
  EXPECT_EQ(again.status, 200U);
  EXPECT_TRUE(again.body.contains(R"("orderId":1)")) << again.body;
}

TEST_F(DefiniteResponses, ANewEpochDoesNotDelayOlderRequests) {
  Lead();
  const auto old = InFlight("100");
  Lose();
  fixture.DropCommands();
  Lead(2);
  const auto fresh = InFlight("101");
  fixture.clock.AdvanceNs(901 * kNsPerMs);
  fixture.RunUntilResponse(*old);
  EXPECT_EQ(old->body, kUnknown);
  EXPECT_EQ(fresh->status, 0U);
  fixture.HoldCommands(false);
  fixture.Run();
  EXPECT_EQ(fresh->status, 200U);
}

// Ingress epochs close and open while commands are being written, even between the two reads of the
// epoch. An order that was reported as not executed must not be in the book, and an acknowledged
// order must be.
TEST_F(DefiniteResponses, NoResponseIsFalseWheneverTheEpochCloses) {
  constexpr int kRounds = 60;
  constexpr int kOrdersInRound = 40;
  constexpr int kChangesPerOrder = 500;
  struct SentOrder {
    std::string id;
    std::shared_ptr<TestResponse> response;
  };
  std::vector<SentOrder> sent;
  fixture.HoldCommands(true);
  int number = 0;
  for (int round = 0; round < kRounds; ++round) {
    const auto send = [&] {
      const std::string id = "o" + std::to_string(++number);
      const std::string query =
          "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.1&"
          "price=100&newClientOrderId=" +
          id;
      sent.push_back({id, Begin(kPost, kOrder, query, fixture.maker)});
      fixture.clock.AdvanceNs(kNsPerMs);
    };
    leadership.SetLeader(2);
    leadership.Open(round);
    send();  // at least one is always in flight
    std::atomic<bool> stop{false};
    // Each change posts work to every loop, and `send` runs the loops until none is left. Without a
    // limit, the changes could keep it from ever returning.
    std::atomic<int> changes_left{0};
    std::thread sequencer([&] {
      while (!stop.load()) {
        if (changes_left.load() == 0) {
          std::this_thread::yield();
          continue;
        }
        --changes_left;
        leadership.Close();
        leadership.Open(round);
        for (int i = 0; i < round * 20; ++i) {
          static_cast<void>(leadership.ingress_epoch());
        }
      }
    });
    for (int i = 1; i < kOrdersInRound; ++i) {
      changes_left.store(kChangesPerOrder);
      send();
    }
    stop.store(true);
    sequencer.join();
    // Close the epoch, then either log or drop the commands in the ring.
    leadership.Close();
    if (round % 2 == 0) {
      fixture.DropCommands();
    } else {
      fixture.HoldCommands(false);
      fixture.Run();
      fixture.HoldCommands(true);
    }
    fixture.BeginTerm(round, leadership.LastClosed(), 2);
    // Stay below the order rate limit.
    fixture.clock.AdvanceNs(10'000 * kNsPerMs);
  }
  for (const SentOrder& one : sent) {
    fixture.RunUntilResponse(*one.response);
  }
  fixture.HoldCommands(false);
  Lead(kRounds);
  const std::string open = fixture.Signed(kGet, "/api/v3/openOrders", "", fixture.maker).body;
  int done = 0;
  int not_done = 0;
  for (const SentOrder& one : sent) {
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

TEST_F(DefiniteResponses, ALostActionIsAuditedAsRefusedAndRedirected) {
  Lead();
  const auto action = ActionInFlight("accountId=77");
  Lose(2);
  EXPECT_EQ(action->status, 0U);
  EXPECT_EQ(fixture.DropCommands(), 1U);
  fixture.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(action->status, 307U);
  EXPECT_EQ(action->Header("Location"), "http://node-b:8082/admin/v1/account");
  const auto lines = fixture.AuditLines();
  ASSERT_EQ(lines.size(), 2U);
  EXPECT_TRUE(lines[1].contains("REFUSED")) << lines[1];
}

TEST_F(DefiniteResponses, ALoggedActionSucceedsAndAnUnresolvedOneIsUnknown) {
  Lead();
  const auto action = ActionInFlight("accountId=77");
  Lose(2);
  fixture.HoldCommands(false);
  fixture.Run();
  fixture.BeginTerm(2, leadership.LastClosed(), 2);
  EXPECT_EQ(action->status, 200U) << action->body;

  Lead(3);
  const auto unresolved = ActionInFlight("accountId=78");
  Lose(2);
  fixture.clock.AdvanceNs(901 * kNsPerMs);
  fixture.RunUntilResponse(*unresolved);
  EXPECT_EQ(unresolved->status, 503U);
  EXPECT_EQ(unresolved->body, kUnknown);
  EXPECT_TRUE(fixture.AuditLines().back().contains("UNKNOWN"));
}

TEST_F(DefiniteResponses, AnActionWhoseIntentBecomesDurableTooLateDoesNotStart) {
  Lead();
  const auto action = Begin(kPost, "/admin/v1/account", "accountId=77", fixture.admin);
  Lose(2);  // before the loop learns that the line is durable
  fixture.RunUntilResponse(*action);
  EXPECT_EQ(action->status, 307U) << action->body;
  EXPECT_EQ(fixture.DropCommands(), 0U);
  EXPECT_TRUE(fixture.AuditLines().back().contains("REFUSED"));
}

}  // namespace
}  // namespace lockstep
