// What clients receive, and when, as a leader steps down.

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "client/rest/stream_client.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/NewLeaderEvent.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kWaitMs = 10'000;

class ClusterStepDownTest : public OperationsTest {
 protected:
  std::unique_ptr<SbeClient> LogOn(int member) {
    auto client = SbeClient::Connect(cluster().sbe_address(member));
    EXPECT_TRUE(client && (*client)->Logon(keys().maker));
    return client ? std::move(*client) : nullptr;
  }

  // Subscribes to the leader topic and checks that it reports `leader`.
  std::unique_ptr<StreamClient> Subscribe(int member, int leader) {
    auto client = StreamClient::Open(cluster().http_address(member), "/ws");
    EXPECT_TRUE(client);
    EXPECT_TRUE((*client)
                    ->Send(R"({"method":"SUBSCRIBE","params":["/topic/cluster/leader"],"id":1})")
                    .ok());
    EXPECT_EQ(NextLeader(**client), leader);
    return std::move(*client);
  }

  // The leader in the next NewLeaderEvent, or nullopt if the connection closes or times out first.
  static std::optional<int> NextLeader(SbeClient& client) {
    for (;;) {
      const auto message = client.Receive(kWaitMs);
      if (!message) {
        return std::nullopt;
      }
      if (auto event = As<sbe::NewLeaderEvent, 1>(*message)) {
        return event->leader();
      }
    }
  }
  static std::optional<int> NextLeader(StreamClient& client) {
    constexpr std::string_view kLeader = R"("leader":)";
    for (;;) {
      const auto message = client.Receive(kWaitMs);
      if (!message) {
        return std::nullopt;
      }
      if (const auto at = message->find(kLeader); at != std::string_view::npos) {
        return std::stoi(std::string(message->substr(at + kLeader.size())));
      }
    }
  }
};

TEST_F(ClusterStepDownTest, NextLeaderIsAnnouncedWithItsOwnTerm) {
  ASSERT_TRUE(cluster().AwaitAgreement().ok());
  const int leader = AwaitLeader();
  const auto term = MetricOf(leader, "lockstep_cluster_term");
  const std::array topics = {Subscribe(leader, leader), Subscribe(Follower(leader), leader),
                             Subscribe(Follower(leader, 2), leader)};
  ASSERT_TRUE(term && !HasFailure());
  ASSERT_EQ(Cluster("step-down", leader), 0);
  ASSERT_EQ(NextLeader(*topics[0]), -1);
  for (const auto& topic : topics) {
    constexpr std::string_view kTerm = R"("term":)";
    std::string message;
    while (!message.contains(kTerm)) {
      const auto received = topic->Receive(kWaitMs);
      ASSERT_TRUE(received);
      message = *received;
    }
    EXPECT_GT(std::stod(message.substr(message.find(kTerm) + kTerm.size())), *term) << message;
  }
}

// A node notices within 100 ms that it must step down and restart. The signal arrives before that.
TEST_F(ClusterStepDownTest, StopSignalPreventsTheRestart) {
  ASSERT_TRUE(cluster().AwaitAgreement().ok());
  const int leader = AwaitLeader();
  ASSERT_EQ(SendToLeader(keys().admin, RestMethod::kPost, "/cluster/v1/step-down", {}).status, 200);
  ASSERT_TRUE(cluster().Terminate(leader)) << cluster().Tail();
}

TEST_F(ClusterStepDownTest, AllClientsAreNotifiedBeforeTheConnectionCloses) {
  StartTraders();
  AwaitLeader();
  ASSERT_TRUE(cluster().AwaitAgreement().ok());
  const int leader = AwaitLeader();
  const int follower = Follower(leader);
  const auto at_leader = LogOn(leader);
  const auto at_follower = LogOn(follower);
  const auto topic_at_leader = Subscribe(leader, leader);
  const auto topic_at_follower = Subscribe(follower, leader);
  ASSERT_FALSE(HasFailure());
  ASSERT_EQ(Cluster("step-down", follower), 0);
  EXPECT_EQ(NextLeader(*at_leader), -1) << "the leader must announce the step-down first";
  EXPECT_EQ(NextLeader(*topic_at_leader), -1);
  const auto next = cluster().AwaitLeader(60'000, leader);
  ASSERT_TRUE(next) << next.error().message();
  EXPECT_EQ(NextLeader(*at_follower), *next);
  EXPECT_EQ(NextLeader(*topic_at_follower), *next);
  EXPECT_EQ(NextLeader(*topic_at_leader), *next) << "the old leader must announce its successor";
  // Then the old leader closes its connections, because it restarts.
  EXPECT_EQ(NextLeader(*at_leader), std::nullopt);
  EXPECT_EQ(NextLeader(*topic_at_leader), std::nullopt);
  AwaitAcknowledged(100);
  AwaitCaughtUp(leader);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
