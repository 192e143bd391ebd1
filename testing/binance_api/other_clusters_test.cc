// A node of one of several clusters, and requests about symbols of the other clusters.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>

#include "client/routing/partition_view.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/two_clusters.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

using enum HttpMethod;
constexpr std::string_view kRoutedOrder = "/api/v3/order";
constexpr char kNodesOfB[] =
    R"("cluster":"B","epoch":7,"nodes":[{"node":0,"rest":"http://b-0:8080","webSocket":"ws://b-0:8080","sbe":"b-0:9001"},)"
    R"({"node":1,"rest":"http://b-1:8080","webSocket":"ws://b-1:8080","sbe":"b-1:9001"}])";

std::string Bid(const std::string& symbol) {
  return "symbol=" + symbol + "&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100";
}

class OtherClusters : public ::testing::Test {
 protected:
  PartitionView view_{"A"};
  BinanceFixture fixture_{{}, {}, nullptr, &view_};
};

TEST_F(OtherClusters, AnOrderIsRedirectedToTheOwnersLeaderWithTheMapEpoch) {
  view_.Set(testing_support::TwoClusters());
  const std::string text = fixture_.Sign(Bid("ETHUSDT"), fixture_.maker);
  const TestResponse response =
      fixture_.Send(kPost, kRoutedOrder, "", text, fixture_.maker.api_key);
  EXPECT_EQ(response.status, 307U);
  EXPECT_EQ(response.Header("Location"), "http://b-1:8080/api/v3/order");
  EXPECT_EQ(response.body,
            std::string(R"({"code":-1008,"msg":"Nothing was done: ETHUSDT trades on another )") +
                R"(cluster. Send the request to http://b-1:8080.",)" + kNodesOfB + "}");
  const TestResponse own = fixture_.Signed(kPost, kRoutedOrder, Bid("BTCUSDT"), fixture_.maker);
  EXPECT_EQ(own.status, 200U) << own.body;
  EXPECT_EQ(own.Header("X-Lockstep-Cluster"), "A");
}

TEST_F(OtherClusters, SignedAndPublicQueriesAreRedirected) {
  view_.Set(testing_support::TwoClusters());
  EXPECT_EQ(fixture_.Send(kGet, "/api/v3/depth", "symbol=ETHUSDT&limit=5").Header("Location"),
            "http://b-1:8080/api/v3/depth?symbol=ETHUSDT&limit=5");
  EXPECT_EQ(fixture_.Signed(kGet, "/api/v3/openOrders", "symbol=ETHUSDT", fixture_.maker).status,
            307U);
  EXPECT_EQ(fixture_.Signed(kGet, "/api/v3/openOrders", "", fixture_.maker).status, 200U);
  EXPECT_THAT(fixture_.Send(kGet, "/api/v3/depth", "symbol=XRPUSDT").body, HasSubstr("-1121"));
}

TEST_F(OtherClusters, ASymbolListMustBelongToOneCluster) {
  view_.Set(testing_support::TwoClusters());
  const auto send = [this](const std::string& symbols) {
    return fixture_.Send(kGet, "/api/v3/ticker/price", "symbols=" + symbols);
  };
  EXPECT_EQ(send("%5B%22BTCUSDT%22%5D").status, 200U);
  const TestResponse other = send("%5B%22ETHUSDT%22%5D");
  EXPECT_EQ(other.status, 307U);
  EXPECT_EQ(other.Header("Location"),
            "http://b-1:8080/api/v3/ticker/price?symbols=%5B%22ETHUSDT%22%5D");
  const TestResponse both = send("%5B%22ETHUSDT%22,%22BTCUSDT%22%5D");
  EXPECT_EQ(both.status, 400U);
  EXPECT_EQ(both.body,
            R"({"code":-1128,"msg":"BTCUSDT and ETHUSDT are traded on different clusters: request )"
            R"(each one separately, or use an edge for both."})");
  EXPECT_THAT(send("%5B%22XRPUSDT%22%5D").body, HasSubstr("-1121"));
}

// Otherwise a simple client would wait for an unreachable host until its own timeout.
TEST_F(OtherClusters, AnUnreachableClusterGives503) {
  PartitionState::Parts parts = testing_support::TwoClusters()->parts();
  for (NodeReport& node : parts.nodes) {
    node.role = ReportedRole::kUnreachable;
  }
  view_.Set(std::make_shared<const PartitionState>(std::move(parts)));
  const TestResponse response =
      fixture_.Signed(kPost, kRoutedOrder, Bid("ETHUSDT"), fixture_.maker);
  EXPECT_EQ(response.status, 503U);
  EXPECT_EQ(response.Header("Retry-After"), "1");
  EXPECT_EQ(response.body, R"({"code":-1001,"msg":"Cluster B is not responding: nothing was done. )"
                           R"(Retry the same request."})");
  EXPECT_EQ(fixture_.Signed(kPost, kRoutedOrder, Bid("BTCUSDT"), fixture_.maker).status, 200U);
}

TEST_F(OtherClusters, AnUnsignedOrderIsRejectedWithoutARedirect) {
  view_.Set(testing_support::TwoClusters());
  EXPECT_EQ(fixture_.Send(kPost, kRoutedOrder, "", Bid("ETHUSDT"), fixture_.maker.api_key).status,
            400U);
}

TEST_F(OtherClusters, ARedirectLoopEndsWith503) {
  view_.Set(testing_support::TwoClusters());
  const std::string text = fixture_.Sign(Bid("ETHUSDT"), fixture_.maker);
  std::string statuses;
  for (int i = 0; i < 4; ++i) {
    statuses += std::to_string(
                    fixture_.Send(kPost, kRoutedOrder, "", text, fixture_.maker.api_key).status) +
                " ";
  }
  EXPECT_EQ(statuses, "307 307 503 503 ");
}

TEST_F(OtherClusters, OrdersAreRejectedUntilThereIsAMap) {
  const TestResponse early = fixture_.Signed(kPost, kRoutedOrder, Bid("BTCUSDT"), fixture_.maker);
  EXPECT_EQ(early.status, 503U);
  EXPECT_EQ(early.Header("Retry-After"), "1");
  view_.Set(testing_support::TwoClusters());
  EXPECT_EQ(fixture_.Signed(kPost, kRoutedOrder, Bid("BTCUSDT"), fixture_.maker).status, 200U);
}

TEST_F(OtherClusters, ASymbolThatIsNotPlacedHereIsNotServedEvenIfTheEngineHasIt) {
  auto parts = testing_support::TwoClusters()->parts();
  parts.map.symbols.erase(parts.map.symbols.begin());
  view_.Set(std::make_shared<const PartitionState>(parts));
  EXPECT_THAT(fixture_.Signed(kPost, kRoutedOrder, Bid("BTCUSDT"), fixture_.maker).body,
              HasSubstr("-1121"));
}

TEST_F(OtherClusters, ExchangeInfoListsTheSymbolsOfAllClusters) {
  view_.Set(testing_support::TwoClusters());
  const std::string all = fixture_.Send(kGet, "/api/v3/exchangeInfo", "").body;
  EXPECT_THAT(all, HasSubstr(R"({"symbol":"BTCUSDT","status":"TRADING","baseAsset":"BTC")"));
  EXPECT_THAT(all, HasSubstr(R"({"symbol":"ETHUSDT","status":"TRADING"}])"));
  EXPECT_THAT(fixture_.Send(kGet, "/api/v3/exchangeInfo", "symbolStatus=HALT").body,
              Not(HasSubstr("USDT\"")));
}

TEST_F(OtherClusters, AWebSocketErrorNamesTheOwnerInItsData) {
  view_.Set(testing_support::TwoClusters());
  const auto socket = fixture_.Connect("returnRateLimits=false");
  fixture_.SendText(*socket, R"({"id":1,"method":"depth","params":{"symbol":"ETHUSDT"}})");
  EXPECT_EQ(
      socket->Take(),
      std::string(R"({"id":1,"status":503,"error":{"code":-1008,"msg":"Nothing was done: )") +
          R"(ETHUSDT trades on another cluster. Send the request to http://b-1:8080.","data":{)" +
          kNodesOfB + "}}}");
}

}  // namespace
}  // namespace lockstep
