// Requests from single-address clients, forwarded to two clusters over real sockets.
#include "services/edge/edge_handler.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "gateway/api/parameters.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/relay/cluster_calls.h"
#include "testing/support/fake_channel.h"
#include "testing/support/two_web_nodes.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Pair;
using testing::SizeIs;
using testing::UnorderedElementsAre;
using testing_support::FakeRequest;
using testing_support::TwoWebNodes;
using testing_support::WebNode;

constexpr std::chrono::seconds kPatience{60};

// Returns a parameter's value as a node would parse it.
std::string ParameterValue(const std::string& target, std::string_view name) {
  Parameters parameters;
  EXPECT_FALSE(parameters.AddUrlEncoded(target.substr(target.find('?') + 1)).has_value());
  const Parameter* const found = parameters.Find(name);
  return found == nullptr ? "(none)" : std::string(found->value);
}

class EdgeHandlerTest : public ::testing::Test {
 protected:
  class Responder final : public HttpResponder {
   public:
    explicit Responder(std::optional<HttpReply>& reply) : reply_(reply) {}
    void Send(HttpReply reply) override { reply_ = std::move(reply); }

   private:
    std::optional<HttpReply>& reply_;
  };

  HttpReply Request(std::string_view target, HttpMethod method = HttpMethod::kGet) {
    std::optional<HttpReply> reply;
    edge_.Handle(FakeRequest(target, method), std::make_shared<Responder>(reply));
    while (!reply) {
      // A failed attempt is then the last one, however quick the machine is.
      clock_.AdvanceNs(std::chrono::nanoseconds(kPatience).count());
      loop_.Turn(true);
    }
    return std::move(*reply);
  }

  // Each cluster's response contains its name.
  WebNode a_{[](const HttpRequest&) { return HttpReply{.body = R"([{"symbol":"A"}])"}; }};
  std::unique_ptr<WebNode> b_ = std::make_unique<WebNode>(
      [](const HttpRequest&) { return HttpReply{.body = R"([{"symbol":"B"}])"}; });
  SimulatedClock clock_{0};
  IoThread loop_;
  HttpClient client_{loop_};
  std::shared_ptr<const PartitionState> state_ = TwoWebNodes(a_.port(), b_->port());
  ClusterCalls calls_{loop_,
                      client_,
                      clock_,
                      [this] { return state_; },
                      {.deadline = kPatience, .down_deadline = kPatience, .attempt = kPatience}};
  EdgeHandler edge_{loop_, calls_, [this] { return state_; }, false};
};

TEST_F(EdgeHandlerTest, RequestGoesToTheOwnerOfItsSymbol) {
  EXPECT_EQ(Request("/api/v3/depth?symbol=ETHUSDT").body, R"([{"symbol":"B"}])");
  EXPECT_EQ(Request("/api/v3/order?symbol=BTCUSDT", HttpMethod::kPost).body, R"([{"symbol":"A"}])");
  EXPECT_EQ(Request(R"(/api/v3/ticker/price?symbols=["ETHUSDT"])").body, R"([{"symbol":"B"}])");
  EXPECT_THAT(a_.received(), ElementsAre("/api/v3/order?symbol=BTCUSDT"));
}

TEST_F(EdgeHandlerTest, FetchesFewListsAtATimeAndAnswersAll) {
  constexpr std::size_t kLists = 16;
  auto parts = state_->parts();
  parts.map.symbols.resize(EdgeHandler::kMaxSymbolsInFlight / kLists);
  state_ = std::make_shared<const PartitionState>(std::move(parts));
  std::vector<std::optional<HttpReply>> replies(3 * kLists);
  for (auto& reply : replies) {
    edge_.Handle(FakeRequest("/api/v3/exchangeInfo"), std::make_shared<Responder>(reply));
  }
  for (const auto& reply : replies) {
    while (!reply) {
      ASSERT_LE(client_.in_flight(), kLists);
      loop_.Turn(true);
    }
    EXPECT_EQ(reply->status, 200U);
  }
}

TEST_F(EdgeHandlerTest, WaitingListsAreLimited) {
  constexpr std::size_t kLists = 16;
  auto parts = state_->parts();
  parts.map.symbols.resize(EdgeHandler::kMaxSymbolsInFlight / kLists);
  state_ = std::make_shared<const PartitionState>(std::move(parts));
  std::optional<HttpReply> reply;
  for (std::size_t i = 0; i <= kLists + EdgeHandler::kMaxWaitingLists; ++i) {
    ASSERT_FALSE(reply);
    edge_.Handle(FakeRequest("/api/v3/exchangeInfo"), std::make_shared<Responder>(reply));
  }
  EXPECT_EQ(reply.value_or(HttpReply()).status, 503U);
}

TEST_F(EdgeHandlerTest, SplitRequestCannotSmuggleAnotherRequest) {
  const std::string smuggled = " HTTP/1.1\r\nHost: x\r\n\r\nGET /api/v3/forged HTTP/1.1\r\nX: ";
  const HttpReply reply = Request(
      "/api/v3/ticker/price?symbols=%5B%22BTCUSDT%22,%22ETHUSDT%22%5D&x=%20HTTP/1.1%0d%0aHost:%20x"
      "%0d%0a%0d%0aGET%20/api/v3/forged%20HTTP/1.1%0d%0aX:%20&a%26b%0d%0a=%26c");
  EXPECT_EQ(reply.status, 200U);
  EXPECT_EQ(reply.body, R"([{"symbol":"A"},{"symbol":"B"}])");
  ASSERT_THAT(a_.received(), SizeIs(1));
  ASSERT_THAT(b_->received(), SizeIs(1));
  EXPECT_EQ(ParameterValue(a_.received()[0], "symbols"), R"(["BTCUSDT"])");
  EXPECT_EQ(ParameterValue(b_->received()[0], "symbols"), R"(["ETHUSDT"])");
  EXPECT_EQ(ParameterValue(a_.received()[0], "x"), smuggled);
  EXPECT_EQ(ParameterValue(a_.received()[0], "a&b\r\n"), "&c");
}

TEST_F(EdgeHandlerTest, RequestForAnyClusterSkipsOneThatIsDown) {
  // The first cluster in the map is down, and no Coordinator has reported it.
  const std::uint16_t dead = b_->port();
  b_.reset();
  state_ = TwoWebNodes(dead, a_.port());
  for (int i = 0; i < 2; ++i) {
    EXPECT_EQ(Request("/api/v3/exchangeInfo").status, 200U);
    EXPECT_EQ(Request("/api/v3/depth?symbol=UNKNOWN").status, 200U);
  }
  const HttpReply merged = Request("/api/v3/ticker/price");
  EXPECT_EQ(merged.body, R"([{"symbol":"A"}])");
  EXPECT_THAT(merged.headers,
              ElementsAre(Pair("X-Lockstep-Clusters", "A,B"), Pair("X-Lockstep-Missing", "A")));
  EXPECT_THAT(Request("/api/v3/order?symbol=BTCUSDT", HttpMethod::kPost).body,
              HasSubstr("Cluster A is not responding: nothing was done"));
}

// Each header appears once, even if several clusters responded. The weight comes from the cluster
// that will rate-limit the client first.
TEST_F(EdgeHandlerTest, UsedWeightIsForwarded) {
  const auto node = [](std::string weight) {
    return std::make_unique<WebNode>([weight](const HttpRequest&) {
      return HttpReply{
          .body = "[]",
          .headers = {{"X-MBX-USED-WEIGHT", weight}, {"X-MBX-USED-WEIGHT-1M", weight}}};
    });
  };
  const auto a = node("12");
  const auto b = node("7");
  state_ = TwoWebNodes(a->port(), b->port());
  const auto headers = [](const std::string& weight) {
    return UnorderedElementsAre(Pair("X-MBX-USED-WEIGHT", weight),
                                Pair("X-MBX-USED-WEIGHT-1M", weight));
  };
  EXPECT_THAT(Request("/api/v3/depth?symbol=ETHUSDT").headers, headers("7"));
  EXPECT_THAT(
      Request("/api/v3/ticker/price").headers,
      UnorderedElementsAre(Pair("X-MBX-USED-WEIGHT", "12"), Pair("X-MBX-USED-WEIGHT-1M", "12"),
                           Pair("X-Lockstep-Clusters", "A,B")));
}

TEST_F(EdgeHandlerTest, EveryListOfSymbolsIsSplitByCluster) {
  for (const std::string path : {"/api/v3/ticker", "/api/v3/ticker/tradingDay"}) {
    EXPECT_EQ(Request(path + R"(?symbols=["BTCUSDT","ETHUSDT"])").body,
              R"([{"symbol":"A"},{"symbol":"B"}])");
  }
}

TEST_F(EdgeHandlerTest, NodeLearnsOfTheEdgeAndClientOfTheAllowedMethods) {
  const WebNode node([](const HttpRequest& request) {
    return HttpReply{
        .status = 405, .body = std::string(request.Header("Via")), .headers = {{"Allow", "GET"}}};
  });
  state_ = TwoWebNodes(node.port(), b_->port());
  const HttpReply reply = Request("/api/v3/depth?symbol=BTCUSDT", HttpMethod::kPost);
  EXPECT_EQ(reply.body, "1.1 lockstep");
  EXPECT_THAT(reply.headers, ElementsAre(Pair("Allow", "GET")));
}

TEST_F(EdgeHandlerTest, NothingIsSentWithoutAMap) {
  state_ = nullptr;
  EXPECT_EQ(Request("/api/v3/time").status, 503U);
  EXPECT_THAT(a_.received(), IsEmpty());
}

}  // namespace
}  // namespace lockstep
