// What a client learns about its order when nodes fail at each step. Uses real sockets.
#include "relay/cluster_calls.h"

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

HttpReply NothingDone() { return {.status = 503, .body = kNothingDone}; }

class ClusterCallsTest : public ::testing::Test {
 protected:
  // Sends an order, and runs the loop until the response arrives.
  HttpResult PlaceOrder(const std::string& cluster) {
    std::optional<HttpResult> response;
    calls_.Send(
        cluster, ClusterCalls::Recipient::kLeader,
        std::make_shared<const RelayedRequest>(RelayedRequest{
            .method = HttpMethod::kPost, .target = "/api/v3/order", .headers = {}, .body = {}}),
        [&](HttpResult result) { response = std::move(result); });
    while (!response) {
      loop_.Turn(true);
    }
    return std::move(*response);
  }

  SystemClock clock_;
  IoThread loop_;
  HttpClient client_{loop_};
  std::shared_ptr<const PartitionState> state_;
  ClusterCalls calls_{loop_,
                      client_,
                      clock_,
                      [this] { return state_; },
                      {.deadline = milliseconds(500),
                       .down_deadline = milliseconds(200),
                       .attempt = milliseconds(60)}};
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
  WebNode node([](const HttpRequest&) { return NothingDone(); });
  state_ = TwoWebNodes(node.port(), 1);
  EXPECT_EQ(PlaceOrder("A").body, kNothingDone);
  EXPECT_FALSE(calls_.IsSilent("A"));
  EXPECT_THAT(PlaceOrder("B").body, HasSubstr("Cluster B is not responding: nothing was done"));
  EXPECT_TRUE(calls_.IsSilent("B"));
}

TEST_F(ClusterCallsTest, NodeThatTimesOutMayHaveExecutedTheRequest) {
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
