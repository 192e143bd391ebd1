// Funded orders when clusters respond in ways that real ones do only by unlucky timing. ETHUSDT is
// on B, and A holds the other wallet. testing/clients has the tests with real clusters.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "client/routing/partition_state.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/websocket_request.h"
#include "net/client/connector.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/edge/api_relay.h"
#include "services/edge/edge_handler.h"
#include "services/edge/order_funding.h"
#include "services/relay/cluster_calls.h"
#include "testing/support/fake_channel.h"
#include "testing/support/two_web_nodes.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

using testing::AllOf;
using testing::Each;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::SizeIs;
using testing::StartsWith;
using testing_support::FakeChannel;
using testing_support::FakeRequest;
using testing_support::TwoWebNodes;
using testing_support::WebNode;

constexpr const char* kLacksTen =
    R"({"id":1,"status":500,"error":{"code":-2010,"data":{"missing":{"asset":"USDT","units":10}}}})";
constexpr const char* kPlaced = R"({"id":1,"status":200,"result":{"orderId":7}})";
constexpr const char* kOrder = R"({"id":1,"method":"order.place","params":{"symbol":"ETHUSDT"}})";

class PostWithToken final : public HttpRequest {
 public:
  PostWithToken(std::string_view path, std::string_view body) : path_(path), body_(body) {}
  [[nodiscard]] HttpMethod method() const override { return HttpMethod::kPost; }
  [[nodiscard]] std::string_view path() const override { return path_; }
  [[nodiscard]] std::string_view query() const override { return {}; }
  [[nodiscard]] std::string_view body() const override { return body_; }
  [[nodiscard]] std::string_view Header(std::string_view name) const override {
    return name == "Authorization" ? "Bearer token" : "";
  }
  [[nodiscard]] std::string_view peer_address() const override { return "127.0.0.1"; }
  [[nodiscard]] std::int64_t received_ns() const override { return 1; }

 private:
  std::string_view path_;
  std::string_view body_;
};

// Time stands still, so that no deadline passes on a busy machine.
class FundedRequestsTest : public ::testing::Test {
 protected:
  class Responder final : public HttpResponder {
   public:
    explicit Responder(std::optional<HttpReply>& reply) : reply_(reply) {}
    void Send(HttpReply reply) override { reply_ = std::move(reply); }

   private:
    std::optional<HttpReply>& reply_;
  };

  FundedRequestsTest() { upstream_.Start(); }
  ~FundedRequestsTest() override {
    session_->OnClosed();
    upstream_.Stop();
  }

  // B gives these responses in turn, on either transport. An empty body on a socket is no response.
  void Script(std::vector<HttpReply> responses) {
    const auto next = [responses = std::move(responses), count = std::make_shared<std::size_t>(0)] {
      return responses.at((*count)++);
    };
    b_ = std::make_unique<WebNode>([next](const HttpRequest&) { return next(); },
                                   [next](std::string_view) {
                                     const std::string text = next().body;
                                     return text.empty() ? std::nullopt : std::optional(text);
                                   });
    state_ = TwoWebNodes(a_.port(), b_->port());
  }

  HttpReply Post(std::string_view path, std::string_view body = "symbol=ETHUSDT") {
    std::optional<HttpReply> reply;
    rest_.Handle(PostWithToken(path, body), std::make_shared<Responder>(reply));
    while (!reply) {
      loop_.Turn(true);
    }
    return std::move(*reply);
  }

  std::string Receive() {
    while (channel_.sent.empty()) {
      loop_.Turn(true);
    }
    return channel_.Take();
  }

  std::atomic<std::int64_t> fetched_ = 0;  // over REST
  WebNode a_{[this](const HttpRequest& request) {
               const std::int64_t units = ParseFundsFetch(request.Header(kFetchHeader))->units;
               fetched_ += units;
               return HttpReply{.body = R"({"units":)" + std::to_string(units) + "}"};
             },
             [](std::string_view text) {
               WebSocketRequest request;
               EXPECT_TRUE(ReadWebSocketRequest(text, request)) << text;
               return R"({"id":)" + request.id + R"(,"status":200,"result":{"units":10}})";
             }};
  std::unique_ptr<WebNode> b_;
  std::shared_ptr<const PartitionState> state_;
  const ClusterCalls::State get_state_ = [this] { return state_; };
  SimulatedClock clock_{0};
  IoThread loop_;
  IoThread upstream_;
  HttpClient client_{loop_};
  Connector connector_{upstream_};
  ClusterCalls calls_{loop_, client_, clock_, get_state_, {}};
  OrderFunding funding_{loop_, clock_, get_state_};
  EdgeHandler rest_{calls_, get_state_, &funding_};
  ApiRelay relay_{loop_, connector_, clock_, get_state_, funding_};
  FakeChannel channel_;
  std::unique_ptr<WebSocketSession> session_ = relay_.Open(FakeRequest("/ws-api/v3"), channel_);
};

TEST_F(FundedRequestsTest, EveryEndpointThatPlacesSpotOrdersIsFunded) {
  for (const Endpoint& endpoint : Endpoints()) {
    if (!IsFutures(endpoint) && endpoint.name.contains(".place")) {
      EXPECT_TRUE(PlacesSpotOrders(endpoint)) << endpoint.name;
    }
  }
}

TEST_F(FundedRequestsTest, RetryOfAnUnsignedCommandHasTheSameNonce) {
  Script({{.status = 503, .body = R"({"code":-1007,"msg":""})"}, {}, {}, {}, {}});
  for (const char* body : {"symbol=ETHUSDT", "symbol=ETHUSDT", "symbol=ETHUSDT&nonce=own",
                           "symbol=ETHUSDT&timestamp=1"}) {
    EXPECT_EQ(Post("/api/v3/order", body).status, 200U);
  }
  const std::vector<std::string> targets = b_->received();
  const auto has_nonce = StartsWith("/api/v3/order?nonce=");
  EXPECT_THAT(targets, ElementsAre(has_nonce, targets[0], AllOf(has_nonce, Not(targets[0])),
                                   "/api/v3/order", "/api/v3/order"));
}

TEST_F(FundedRequestsTest, BatchReportsItsPlacedOrdersIfTheRetryIsRejected) {
  const std::string lacks = R"({"code":-2010,"missing":{"asset":"USDT","units":10}})";
  Script({{.body = R"([{"orderId":7},)" + lacks + "," + lacks + "]"},
          {.status = 400, .body = R"({"code":-1021})"}});
  const HttpReply reply = Post("/api/v3/batchOrders");
  EXPECT_EQ(reply.status, 200U);
  EXPECT_EQ(reply.body, R"([{"orderId":7},{"code":-2010},{"code":-2010}])");
  EXPECT_EQ(fetched_, 20);
  EXPECT_THAT(b_->received(), AllOf(SizeIs(2), Each(b_->received().front())));
}

TEST_F(FundedRequestsTest, SocketOrderWaitsForOneTransfer) {
  Script({{.body = kLacksTen}, {.body = kLacksTen}, {.body = kPlaced}});
  session_->OnText(kOrder, 1);
  EXPECT_EQ(Receive(), kPlaced);
  EXPECT_THAT(a_.received(), ElementsAre(HasSubstr(R"("method":"order.test","fetch":"B USDT 10",)"
                                                   R"("params":{"symbol":"ETHUSDT"}})")));
  EXPECT_THAT(b_->received(), AllOf(SizeIs(3), Each(StartsWith(R"({"mayTransfer":true,"id":1,)"))));
}

TEST_F(FundedRequestsTest, SocketOrderWithAnUnknownOutcomeIsNotResent) {
  Script({{.body = kLacksTen}, {.body = std::string(WebNode::kEnd)}});
  session_->OnText(kOrder, 1);
  EXPECT_THAT(Receive(), StartsWith(R"({"id":1,"status":503,"error":{"code":-1007,)"));
  EXPECT_THAT(b_->received(), SizeIs(2));
}

TEST_F(FundedRequestsTest, ShortfallFindsItsOrderAmongRequestsWithTheSameId) {
  const std::string ping = R"({"id":1,"method":"ping","params":{"symbol":"ETHUSDT"}})";
  // The shortfall arrives while an older request with the same id has no response.
  Script({{}, {.body = kLacksTen}, {.body = kPlaced}});
  session_->OnText(ping, 1);
  session_->OnText(kOrder, 1);
  EXPECT_EQ(Receive(), kPlaced);
  EXPECT_THAT(b_->received(),
              ElementsAre(ping, HasSubstr("order.place"), HasSubstr("order.place")));
}

TEST_F(FundedRequestsTest, UnsignedOrderIsNotResentAfterAnotherLogon) {
  Script({{.body = kLacksTen}, {}});
  session_->OnText(kOrder, 1);
  session_->OnText(R"({"id":2,"method":"session.logon","params":{"accessToken":"other"}})", 1);
  EXPECT_THAT(Receive(), StartsWith(R"({"id":1,"status":400,"error":{"code":-2010,)"));
  EXPECT_THAT(a_.received(), Each(HasSubstr("session.logon")));
}

// The edge's map still has ETHUSDT on B, which redirects to A. Only B has funds.
class MigratedSymbolTest : public FundedRequestsTest {
 protected:
  void SetUp() override {
    b_ = std::make_unique<WebNode>(
        [this](const HttpRequest& request) {
          const auto fetch = ParseFundsFetch(request.Header(kFetchHeader));
          if (!fetch) {
            return HttpReply{
                .status = 307, .body = {}, .headers = {{"Location", target_.AsNode(0).rest + "/"}}};
          }
          return HttpReply{.body = Send(*fetch)};
        },
        [this](std::string_view text) -> std::string {
          WebSocketRequest request;
          EXPECT_TRUE(ReadWebSocketRequest(text, request)) << text;
          const auto fetch = ParseFundsFetch(request.fetch);
          return R"({"id":)" + request.id +
                 (fetch ? R"(,"status":200,"result":)" + Send(*fetch) + "}"
                        : R"(,"status":503,"error":{"code":-1008,"data":{"cluster":"A"}}})");
        });
    state_ = TwoWebNodes(target_.port(), b_->port());
  }
  void TearDown() override { b_.reset(); }

  std::string Send(const FundsFetch& fetch) {
    is_funded_ = fetch.to == "A";
    return R"({"units":)" + std::to_string(fetch.units) + "}";
  }

  std::atomic<bool> is_funded_ = false;
  WebNode target_{[this](const HttpRequest&) {
                    return is_funded_
                               ? HttpReply{}
                               : HttpReply{.status = 400,
                                           .body = R"({"missing":{"asset":"USDT","units":10}})"};
                  },
                  [this](std::string_view) { return is_funded_ ? kPlaced : kLacksTen; }};
};

TEST_F(MigratedSymbolTest, RestOrderIsFundedOnTheNewOwner) {
  EXPECT_EQ(Post("/api/v3/order").status, 200U);
}

TEST_F(MigratedSymbolTest, SocketOrderIsFundedOnTheNewOwner) {
  session_->OnText(kOrder, 1);
  EXPECT_EQ(Receive(), kPlaced);
}

TEST_F(MigratedSymbolTest, SocketCancelFollowsTheRedirect) {
  is_funded_ = true;
  session_->OnText(R"({"id":1,"method":"order.cancel","params":{"symbol":"ETHUSDT"}})", 1);
  EXPECT_EQ(Receive(), kPlaced);
}

}  // namespace
}  // namespace lockstep
