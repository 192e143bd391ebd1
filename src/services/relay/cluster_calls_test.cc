// What a client learns about its order when nodes fail at each step. Uses real sockets.
#include "services/relay/cluster_calls.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "base/clock.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "testing/support/two_web_nodes.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

using std::chrono::milliseconds;
using testing::HasSubstr;
using testing_support::TwoWebNodes;
using testing_support::WebNode;

constexpr const char* kNothingDone = R"({"code":-1001,"msg":"Nothing was done: no leader"})";
constexpr std::chrono::seconds kDeadline{60};

// The deadline follows a simulated clock. Only an attempt's timeout is in real time.
class ClusterCallsTest : public ::testing::Test {
 protected:
  void SetUp() override { LimitAttemptsTo(kDeadline); }

  void LimitAttemptsTo(milliseconds attempt) {
    calls_ = std::make_unique<ClusterCalls>(
        loop_, client_, clock_, [this] { return state_; },
        ClusterCalls::Limits{.deadline = kDeadline, .attempt = attempt});
  }

  // By default, the deadline passes with the third such reply.
  HttpReply NothingDone(std::chrono::nanoseconds takes = kDeadline / 3) {
    clock_.AdvanceNs(takes.count());
    return {.status = 503, .body = kNothingDone};
  }

  // Sends an order, lets `time` pass, and runs the loop until the response arrives.
  HttpResult PlaceOrder(const std::string& cluster, std::chrono::nanoseconds time = {}) {
    std::optional<HttpResult> response;
    calls_->Send(
        cluster, ClusterCalls::Recipient::kLeader,
        std::make_shared<const RelayedRequest>(RelayedRequest{
            .method = HttpMethod::kPost, .target = "/api/v3/order", .headers = {}, .body = {}}),
        [&](HttpResult result) { response = std::move(result); });
    clock_.AdvanceNs(time.count());
    while (!response) {
      loop_.Turn(true);
    }
    return std::move(*response);
  }

  SimulatedClock clock_{0};
  IoThread loop_;
  HttpClient client_{loop_};
  std::shared_ptr<const PartitionState> state_;
  std::unique_ptr<ClusterCalls> calls_;
};

TEST_F(ClusterCallsTest, RetriesTheSameRequestUntilItIsServed) {
  int attempts = 0;
  WebNode node([&](const HttpRequest&) {
    return ++attempts < 3 ? NothingDone() : HttpReply{.body = "done"};
  });
  state_ = TwoWebNodes(node.port(), 1);
  const HttpResult response = PlaceOrder("A");
  EXPECT_EQ(response.status, 200U);
  EXPECT_EQ(response.body, "done");
  EXPECT_EQ(node.received().size(), 3U);
}

TEST_F(ClusterCallsTest, ReportsNotExecutedOnlyWhenThatIsCertain) {
  WebNode node([&](const HttpRequest&) { return NothingDone(); });
  state_ = TwoWebNodes(node.port(), 1);
  EXPECT_EQ(PlaceOrder("A").body, kNothingDone);
  EXPECT_FALSE(calls_->IsSilent("A"));
  EXPECT_THAT(PlaceOrder("B", kDeadline).body,
              HasSubstr("Cluster B is not responding: nothing was done"));
  EXPECT_TRUE(calls_->IsSilent("B"));
}

TEST_F(ClusterCallsTest, DoesNotRetryIfNoResponseCouldArriveInTime) {
  WebNode node([&](const HttpRequest&) { return NothingDone(kDeadline - milliseconds(15)); });
  state_ = TwoWebNodes(node.port(), 1);
  EXPECT_EQ(PlaceOrder("A").body, kNothingDone);
  EXPECT_EQ(node.received().size(), 1U);
}

TEST_F(ClusterCallsTest, NodeThatTimesOutMayHaveExecutedTheRequest) {
  LimitAttemptsTo(milliseconds(60));
  int attempts = 0;
  WebNode node([&](const HttpRequest&) {
    return ++attempts == 1 ? std::nullopt : std::optional(NothingDone());
  });
  state_ = TwoWebNodes(node.port(), 1);
  const HttpResult response = PlaceOrder("A");
  EXPECT_EQ(response.status, 503U);
  EXPECT_THAT(response.body, HasSubstr(R"({"code":-1007,)"));
  EXPECT_GT(node.received().size(), 1U);
}

TEST_F(ClusterCallsTest, NodeThatReportsUnknownMayHaveExecutedTheRequest) {
  int attempts = 0;
  WebNode node([&](const HttpRequest&) {
    return ++attempts == 1 ? HttpReply{.status = 503, .body = R"({"code":-1007,"msg":"unknown"})"}
                           : NothingDone();
  });
  state_ = TwoWebNodes(node.port(), 1);
  EXPECT_THAT(PlaceOrder("A").body, HasSubstr(R"({"code":-1007,)"));
  EXPECT_GT(node.received().size(), 1U);
}

TEST_F(ClusterCallsTest, OnlyTheLogRefusesARequestThatMayHaveExecuted) {
  const auto after_unknown = [&](unsigned status, const char* is_decided) {
    int attempts = 0;
    WebNode node([&](const HttpRequest&) {
      return ++attempts == 1 ? HttpReply{.status = 503, .body = R"({"msg":"unknown","code":-1007})"}
                             : HttpReply{.status = status,
                                         .body = "second",
                                         .headers = {{"X-Lockstep-Decided", is_decided}}};
    });
    state_ = TwoWebNodes(node.port(), 1);
    return PlaceOrder("A").body;
  };
  EXPECT_EQ(after_unknown(400, "true"), "second");
  EXPECT_EQ(after_unknown(200, ""), "second");
  EXPECT_THAT(after_unknown(400, ""), HasSubstr("-1007"));
  EXPECT_THAT(after_unknown(429, "false"), HasSubstr("-1007"));
  EXPECT_THAT(after_unknown(200, "false"), HasSubstr("-1007"));  // a batch with such a refusal
}

TEST_F(ClusterCallsTest, FollowsRedirectsOnlyToNodesInTheMap) {
  WebNode leader([](const HttpRequest&) { return HttpReply{.body = "done"}; });
  WebNode stranger([](const HttpRequest&) { return HttpReply{.body = "stolen"}; });
  int attempts = 0;
  WebNode follower([&](const HttpRequest& request) {
    const std::uint16_t port = ++attempts == 1 ? stranger.port() : leader.port();
    return HttpReply{
        .status = 307,
        .body = {},
        .headers = {{"Location", "http://127.0.0.1:" + std::to_string(port) + TargetOf(request)}}};
  });
  state_ = TwoWebNodes(follower.port(), leader.port());
  EXPECT_EQ(PlaceOrder("A").body, "done");
  EXPECT_TRUE(stranger.received().empty());
}

}  // namespace
}  // namespace lockstep
