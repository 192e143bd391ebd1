// Sessions in a multi-cluster deployment: messages for another cluster's symbols.
#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>

#include "client/routing/partition_view.h"
#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Heartbeat.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/SessionReject.h"
#include "lockstep_sbe/Subscribe.h"
#include "market_data/feed.h"
#include "testing/support/two_clusters.h"

namespace lockstep {
namespace {

// Builds an order for a symbol that cluster B trades.
Bytes OrderElsewhere(std::uint64_t request) {
  Bytes bytes = NewOrderMessage(request);
  sbe::NewOrder order;
  order.wrapForDecode(reinterpret_cast<char*>(bytes.data()), kMessageHeaderBytes,
                      sbe::NewOrder::sbeBlockLength(), sbe::NewOrder::sbeSchemaVersion(),
                      bytes.size());
  order.symbol(2);
  return bytes;
}

TEST(SbeOtherClusters, OrderForAnotherClusterIsRedirectedWithItsLeaderAndNodes) {
  PartitionView view("A");
  GatewayFixture fixture({}, nullptr, std::size_t{1} << 16U, nullptr, &view);
  WireClient client = fixture.LoggedOn(fixture.trader);
  client.SendMessage(NewOrderMessage(1));
  const Bytes rejection = client.Receive();
  auto early = Decode<sbe::SessionReject>(rejection);
  EXPECT_EQ(early.sessionError(), sbe::SessionError::BACK_PRESSURED);
  EXPECT_GT(early.retryAfterMs(), 0U);

  view.Set(testing_support::TwoClusters());
  client.SendMessage(OrderElsewhere(2));
  const Bytes response = client.Receive();
  ASSERT_EQ(TemplateOf(response), sbe::Redirect::sbeTemplateId());
  auto redirect = Decode<sbe::Redirect>(response);
  EXPECT_EQ(redirect.requestIdLow(), 2U);
  EXPECT_EQ(redirect.leader(), 1);
  EXPECT_EQ(redirect.sbePort(), 9001);
  EXPECT_EQ(redirect.restPort(), 8080);
  EXPECT_EQ(redirect.epoch(), 7U);
  EXPECT_EQ(redirect.getHostAsString(), "b-1");
  EXPECT_EQ(redirect.getClusterAsString(), "B");
  EXPECT_EQ(redirect.getNodesAsString(), "b-0:9001 b-1:9001");

  // The scheme in the node list indicates that the nodes use TLS.
  PartitionState::Parts parts = testing_support::TwoClusters()->parts();
  for (PartitionNode& node : parts.map.clusters[1].nodes) {
    node.sbe.insert(0, "tls://");
  }
  view.Set(std::make_shared<const PartitionState>(std::move(parts)));
  client.SendMessage(OrderElsewhere(4));
  const Bytes secure_response = client.Receive();
  auto secure = Decode<sbe::Redirect>(secure_response);
  EXPECT_EQ(secure.sbePort(), 9001);
  EXPECT_EQ(secure.getHostAsString(), "b-1");
  EXPECT_EQ(secure.getClusterAsString(), "B");
  EXPECT_EQ(secure.getNodesAsString(), "tls://b-0:9001 tls://b-1:9001");

  client.SendMessage(NewOrderMessage(3));
  EXPECT_EQ(TemplateOf(client.Receive()), sbe::ExecutionReport::sbeTemplateId());
  EXPECT_EQ(fixture.engine->AwaitCommands(1).size(), 1U) << "the others never reached the ring";
}

// Sends no data, and records subscribe and unsubscribe calls.
class SilentFeed final : public MarketDataFeed {
 public:
  void Subscribe(SubscriberId, MarketDataSink&, SymbolId, FeedKind, RequestId) override {
    ++subscribed;
  }
  void Unsubscribe(SubscriberId, MarketDataSink&, SymbolId symbol, FeedKind, RequestId) override {
    unsubscribed = symbol.value();
  }
  void Disconnected(SubscriberId) override {}

  std::atomic<int> subscribed{0};
  std::atomic<std::uint32_t> unsubscribed{0};
};

TEST(SbeOtherClusters, SubscriptionToAMigratedSymbolEndsWithARedirect) {
  PartitionView view("B");
  view.Set(testing_support::TwoClusters(2));  // B owns both symbols
  SilentFeed feed;
  GatewayFixture fixture({}, &feed, std::size_t{1} << 16U, nullptr, &view);
  WireClient client = fixture.LoggedOn(fixture.trader);
  client.SendMessage(SubscribeMessage(1, 1));
  client.SendMessage(SubscribeMessage(2, 1));
  client.SendMessage(HeartbeatMessage(true));
  static_cast<void>(client.ReceiveTemplate(sbe::Heartbeat::sbeTemplateId()));
  EXPECT_EQ(feed.subscribed, 2);
  view.Set(testing_support::TwoClusters());
  const Bytes end = client.ReceiveTemplate(sbe::Redirect::sbeTemplateId());
  ASSERT_FALSE(end.empty());
  auto redirect = Decode<sbe::Redirect>(end);
  EXPECT_EQ(redirect.requestIdLow(), 1U) << "the subscription's request id";
  EXPECT_EQ(redirect.templateId(), sbe::Subscribe::sbeTemplateId());
  EXPECT_EQ(redirect.getHostAsString(), "a-0");
  EXPECT_EQ(redirect.getClusterAsString(), "A");
  EXPECT_EQ(feed.unsubscribed, 1U);
}

}  // namespace
}  // namespace lockstep
