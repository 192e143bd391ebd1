// The WebSocket API in front of two clusters whose nodes fail and recover, over real sockets.
#include "services/edge/api_relay.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "gateway/api/websocket_request.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "testing/launch/local_port.h"
#include "testing/support/fake_channel.h"
#include "testing/support/two_web_nodes.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing_support::FakeChannel;
using testing_support::FakeRequest;
using testing_support::TwoWebNodes;
using testing_support::WebNode;

constexpr const char* kSubscribe =
    R"({"id":1,"method":"userDataStream.subscribe.signature","params":{"apiKey":"k"}})";
constexpr const char* kPlaceOnB =
    R"({"id":"x","method":"order.place","params":{"symbol":"ETHUSDT"}})";

class ApiRelayTest : public ::testing::Test {
 protected:
  ApiRelayTest() { upstream_.Start(); }
  ~ApiRelayTest() override {
    if (session_ != nullptr) {
      session_->OnClosed();
    }
    upstream_.Stop();
  }

  // Starts a node that responds to each request with its id and `result`. An order closes the
  // socket.
  static std::unique_ptr<WebNode> StartNode(const std::string& result, std::uint16_t port = 0) {
    return std::make_unique<WebNode>([](const HttpRequest&) { return HttpReply(); },
                                     [result](std::string_view text) {
                                       WebSocketRequest request;
                                       EXPECT_TRUE(ReadWebSocketRequest(text, request)) << text;
                                       return std::optional(request.method == "order.place"
                                                                ? std::string(WebNode::kEnd)
                                                                : R"({"id":)" + request.id +
                                                                      R"(,"status":200,"result":)" +
                                                                      result + "}");
                                     },
                                     port);
  }

  void Open(const char* target = "/ws-api/v3") {
    session_ = relay_.Open(FakeRequest(target), channel_);
  }
  std::string Request(std::string_view text) {
    session_->OnText(text, 1);
    while (channel_.sent.empty()) {
      loop_.Turn(true);
    }
    return channel_.Take();
  }

  // Chosen here, so that B has the same port after a restart.
  const std::uint16_t port_of_b_ = ChooseLocalPorts(1).value().front();
  std::unique_ptr<WebNode> a_ = StartNode(R"([{"symbol":"A"}])");
  std::unique_ptr<WebNode> b_ = StartNode(R"([{"symbol":"B"}])", port_of_b_);
  std::shared_ptr<const PartitionState> state_ = TwoWebNodes(a_->port(), b_->port());
  SystemClock clock_;
  IoThread loop_;
  IoThread upstream_;
  Connector connector_{upstream_};
  ApiRelay relay_{loop_, connector_, clock_, [this] { return state_; }, true};
  FakeChannel channel_;
  std::unique_ptr<WebSocketSession> session_;
};

TEST_F(ApiRelayTest, OrderSentToANodeThatDisconnectsHasAnUnknownOutcome) {
  Open();
  const std::string response = Request(kPlaceOnB);
  EXPECT_THAT(response, HasSubstr(R"({"id":"x","status":503,"error":{"code":-1007,)"));
  // No other request was in flight, and the client has no subscription, so its socket stays open.
  EXPECT_EQ(channel_.closed_with, 0);
  EXPECT_EQ(Request(R"({"id":2,"method":"ticker.price","params":{"symbol":"ETHUSDT"}})"),
            R"({"id":2,"status":200,"result":[{"symbol":"B"}]})");
}

TEST_F(ApiRelayTest, SubscriberIsClosedAfterAllItsRequestsGetResponses) {
  Open();
  Request(kSubscribe);
  EXPECT_THAT(Request(kPlaceOnB), HasSubstr(R"("code":-1007,)"));
  EXPECT_EQ(channel_.closed_with, 1012);
}

TEST_F(ApiRelayTest, SubscriptionSurvivesAClusterOutageThatNoCoordinatorReports) {
  b_.reset();
  Open("/ws-api/v3?partial=true");
  EXPECT_EQ(Request(kSubscribe), R"({"id":1,"status":200,"result":[{"symbol":"A"}]})");
  EXPECT_THAT(Request(kPlaceOnB), HasSubstr("Cluster B is not responding: nothing was done"));
  // No request waits for B any more, and the client's socket is still open.
  EXPECT_EQ(Request(R"({"id":2,"method":"ticker.price","params":{}})"),
            R"({"id":2,"status":200,"result":[{"symbol":"A"}]})");
  EXPECT_EQ(channel_.closed_with, 0);
  b_ = StartNode(R"([{"symbol":"B"}])", port_of_b_);
  while (channel_.closed_with == 0) {
    loop_.Turn(true);
  }
  EXPECT_EQ(channel_.closed_with, 1012);
}

TEST_F(ApiRelayTest, MergedResponseIsWholeOrAnError) {
  b_.reset();
  Open();
  EXPECT_EQ(Request(kSubscribe), R"({"id":1,"status":200,"result":[{"symbol":"A"}]})");
  EXPECT_THAT(Request(R"({"id":2,"method":"openOrders.status","params":{}})"),
              HasSubstr(R"({"id":2,"status":503,"error":{"code":-1001,"msg":"Cluster B is not)"));
  EXPECT_EQ(Request(R"({"id":3,"method":"openOrders.status","params":{"symbol":"BTCUSDT"}})"),
            R"({"id":3,"status":200,"result":[{"symbol":"A"}]})");
}

TEST_F(ApiRelayTest, UnansweredRequestsPauseTheClient) {
  Open();
  const std::string request = R"({"id":1,"method":"ticker.price","params":{"symbol":"ETHUSDT"})" +
                              std::string(32'000, ' ') + "}";
  for (int sent = 0; !session_->IsBackPressured(); ++sent) {
    ASSERT_LT(sent, 20);
    session_->OnText(request, 1);
  }
  while (session_->IsBackPressured()) {
    loop_.Turn(true);
  }
}

TEST_F(ApiRelayTest, TickerRequestIsSplitByCluster) {
  Open();
  EXPECT_EQ(Request(R"({"id":3,"method":"ticker.24hr","params":{"type":"MI\"NI",)"
                    R"("symbols":["ETHUSDT","BTCUSDT"]}})"),
            R"({"id":3,"status":200,"result":[{"symbol":"A"},{"symbol":"B"}]})");
  EXPECT_THAT(a_->received(),
              ElementsAre(R"({"id":3,"method":"ticker.24hr","params":{"symbols":["BTCUSDT"],)"
                          R"("type":"MI\"NI"}})"));
  EXPECT_THAT(b_->received(), SizeIs(1));
  const std::string one = R"({"id":4,"method":"ticker.24hr","params":{"symbols":["ETHUSDT"]}})";
  EXPECT_EQ(Request(one), R"({"id":4,"status":200,"result":[{"symbol":"B"}]})");
  EXPECT_THAT(a_->received(), SizeIs(1));
  EXPECT_EQ(b_->received().back(), one);
}

TEST_F(ApiRelayTest, EveryMergedQueryCoversAllClusters) {
  Open();
  for (const char* request :
       {R"("openOrderLists.status"})", R"("allOrderLists"})", R"("openOrders.status"})",
        R"("ticker","params":{"symbols":["BTCUSDT","ETHUSDT"]}})",
        R"("ticker.tradingDay","params":{"symbols":["BTCUSDT","ETHUSDT"]}})"}) {
    EXPECT_EQ(Request(std::string(R"({"id":1,"method":)") + request),
              R"({"id":1,"status":200,"result":[{"symbol":"A"},{"symbol":"B"}]})")
        << request;
  }
}

TEST_F(ApiRelayTest, RequestFailsWithoutAMap) {
  state_ = nullptr;
  Open();
  EXPECT_THAT(Request(kPlaceOnB), HasSubstr(R"("code":-1001,"msg":"Nothing was done)"));
}

}  // namespace
}  // namespace lockstep
