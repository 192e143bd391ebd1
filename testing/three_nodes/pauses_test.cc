// Nodes are paused under load.

#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <future>
#include <optional>
#include <span>
#include <thread>
#include <utility>

#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/rest/spot_responses.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "testing/three_nodes/cluster_fixture.h"
#include "testing/three_nodes/paused_thread.h"

namespace lockstep::testing_system {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

class ClusterPausesTest : public ClusterTest {
 protected:
  // Kills the leader while the engine of the last member in line is paused. That member votes for
  // the other, but cannot join its log. The engine resumes after the winner has closed the log.
  void ElectWithPausedEngine() {
    const int leader = AwaitLeader();
    {
      const PausedThread engine(cluster().pid(Follower(leader, 2)), "engine");
      if (!engine.is_paused()) {
        GTEST_SKIP() << "this machine does not allow ptrace";
      }
      cluster().Kill(leader);
      std::this_thread::sleep_for(milliseconds(3'000));
    }
    AwaitLeader(leader);
    ASSERT_TRUE(cluster().Start(leader).ok());
    AwaitCaughtUp(leader);
  }

  // Every query response from a node that was paused must be as of log position `position` or
  // later. Repeats the query for two seconds, or until the connection closes.
  static void ExpectNoStaleReads(SbeClient& client, std::int64_t position) {
    CommandBuilder commands;
    const auto until = steady_clock::now() + milliseconds(2'000);
    while (steady_clock::now() < until) {
      const auto message = client.Receive(10);
      if (!message) {
        if (message.error().code() != StatusCode::kUnavailable ||
            !client.Send(commands.Query(QueryKind::kBalances)).ok()) {
          return;  // the node may close the connection
        }
      } else if (auto end = As<sbe::QueryEnd>(*message)) {
        ASSERT_GE(end->header().position(), position) << "a stale read";
      }
    }
  }
};

TEST_F(ClusterPausesTest, ResumedLeaderServesNoStaleReads) {
  StartTraders();
  const int leader = AwaitLeader();
  auto client = SbeClient::Connect(cluster().sbe_address(leader));
  ASSERT_TRUE(client);
  ASSERT_TRUE((*client)->Logon(keys().maker));
  cluster().Pause(leader);
  cluster().Pause(leader);  // must not block: mixed faults can pause a node twice
  const auto paused_at = steady_clock::now();
  AwaitLeader(leader);
  AwaitAcknowledged(100);
  // By now the pause is longer than every timeout. The following queries wait in the socket.
  std::this_thread::sleep_until(paused_at + milliseconds(2'000));
  CommandBuilder commands;
  for (int i = 0; i < 10; ++i) {
    ASSERT_TRUE((*client)->Send(commands.Query(QueryKind::kBalances)).ok());
  }
  const auto now = StateOf(AwaitLeader());
  ASSERT_TRUE(now);
  cluster().Resume(leader);
  ExpectNoStaleReads(**client, now->position);
  AwaitAcknowledged(100);
  StopAndCompare();
}

TEST_F(ClusterPausesTest, QuerySeesAnOrderThatOnlyAFollowerHasReported) {
  ClusterClientOptions options;
  options.nodes = {cluster().sbe_address(0), cluster().sbe_address(1), cluster().sbe_address(2)};
  options.credentials = keys().maker;
  options.deadline_ms = 0;
  std::size_t placed = 0;
  ClusterClientHandlers handlers;
  handlers.on_outcome = [&](const RequestId&, Outcome, std::span<const std::byte> message) {
    const auto again = As<sbe::RequestReplayed>(message);
    placed += As<sbe::ExecutionReport, 2>(message) || (again && again->orderId() != 0) ? 1U : 0U;
  };
  ClusterClient client(options, handlers);
  CommandBuilder commands;
  const auto place = [&] {
    const auto order = commands.NewOrder(
        {.symbol = 1, .side = sbe::Side::BUY, .price_ticks = 5'000'000, .quantity_lots = 100});
    client.Submit(commands.last_request_id(), order);
    return Await([&] {
      client.Poll(5);
      return client.in_flight() == 0;
    });
  };
  // Orders are rejected until the leader has created the market and funded the account.
  ASSERT_TRUE(Await([&] { return place() && placed == 1; })) << cluster().Tail();

  std::optional<PausedThread> engine(std::in_place, cluster().pid(AwaitLeader()), "engine");
  if (!engine->is_paused()) {
    GTEST_SKIP() << "this machine does not allow ptrace";
  }
  ASSERT_TRUE(place()) << cluster().Tail();
  auto response = std::async(std::launch::async, [this] {
    return SendToLeader(keys().maker, RestMethod::kGet, "/api/v3/openOrders", {});
  });
  response.wait_for(milliseconds(200));
  engine.reset();
  const auto open = ParseOrders(response.get().body);
  ASSERT_TRUE(open);
  EXPECT_EQ(open->size(), 2U);
}

TEST_F(ClusterPausesTest, FollowerThatFellFarBehindCatchesUp) {
  StartTraders(200);
  const int follower = Follower(AwaitLeader());
  cluster().Pause(follower);
  std::this_thread::sleep_for(milliseconds(10'000));
  AwaitAcknowledged(100);
  cluster().Resume(follower);
  // A node may exit when it notices that it was absent for too long.
  AwaitCaughtUpWithRestarts(follower);
  StopAndCompare();
}

TEST_F(ClusterPausesTest, EngineDoesNotWaitForALogThatWasClosed) {
  // On a busy machine, the paused member may win, or the winner may keep its log open for longer.
  EXPECT_TRUE(Await([this] {
    ElectWithPausedEngine();
    return IsSkipped() || HasPrinted("the log was closed before the engine could join it");
  })) << cluster().Tail();
  EXPECT_FALSE(HasPrinted("the election has made no progress")) << cluster().Tail();
  StartTraders();
  AwaitAcknowledged(100);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
