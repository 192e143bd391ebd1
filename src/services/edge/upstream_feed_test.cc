// Several subscribers to one stream, in front of a two-node cluster, over real sockets.
#include "services/edge/upstream_feed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "client/routing/partition_state.h"
#include "market_data/stream_feed.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing_support::WebNode;

constexpr SubscriberId kAlice{1};
constexpr SubscriberId kBob{2};

class Sink final : public StreamSink {
 public:
  void DeliverStream(std::span<const SubscriberId> subscribers,
                     std::shared_ptr<const StreamMessage> message) override {
    for (const SubscriberId subscriber : subscribers) {
      received[subscriber].push_back(message->payload);
    }
  }
  std::map<SubscriberId, std::vector<std::string>> received;
};

class UpstreamFeedTest : public ::testing::Test {
 protected:
  // Starts a node that sends the ticker on each SUBSCRIBE, with a new event time each time.
  std::unique_ptr<WebNode> StartNode() {
    return std::make_unique<WebNode>(
        [](const HttpRequest&) { return HttpReply(); },
        [this](std::string_view text) -> std::optional<std::string> {
          if (!text.contains(R"("SUBSCRIBE")")) {
            return std::nullopt;
          }
          return R"({"stream":"btcusdt@ticker","data":{"e":"24hrTicker","E":)" +
                 std::to_string(++time_) + R"(,"s":"BTCUSDT","c":")" + std::to_string(price_) +
                 R"("}})";
        });
  }
  void RunUntilReceived(SubscriberId subscriber, std::size_t messages) {
    while (sink_.received[subscriber].size() < messages) {
      upstream_.Turn(true);
    }
  }

  std::atomic<int> time_ = 0;
  std::atomic<int> price_ = 7;
  std::unique_ptr<WebNode> nodes_[2] = {StartNode(), StartNode()};
  std::shared_ptr<const PartitionState> state_ =
      std::make_shared<const PartitionState>(PartitionState::Parts{
          .map = {.epoch = 1,
                  .clusters = {{.name = "A",
                                .nodes = {nodes_[0]->AsNode(0), nodes_[1]->AsNode(1)}}},
                  .symbols = {{.symbol = "BTCUSDT", .market = "SPOT", .id = 1, .cluster = "A"}}},
          .nodes = {},
          .info = {}});
  SystemClock clock_;
  IoThread upstream_;  // never started: the test runs it
  Connector connector_{upstream_};
  Sink sink_;
  UpstreamFeed feed_{connector_, [this] { return state_; }, clock_};
};

TEST_F(UpstreamFeedTest, NewSubscriberGetsTheCurrentValueWithoutDuplicates) {
  feed_.SubscribeStream(kAlice, sink_, "btcusdt@ticker");
  RunUntilReceived(kAlice, 1);
  feed_.SubscribeStream(kBob, sink_, "btcusdt@ticker");
  RunUntilReceived(kBob, 1);
  price_ = 8;
  feed_.SubscribeStream(kAlice, sink_, "btcusdt@depth");  // makes the nodes send the ticker again
  RunUntilReceived(kAlice, 2);
  RunUntilReceived(kBob, 2);
  const auto both = ElementsAre(HasSubstr(R"("c":"7")"), HasSubstr(R"("c":"8")"));
  EXPECT_THAT(sink_.received[kAlice], both);
  EXPECT_THAT(sink_.received[kBob], both);
}

TEST_F(UpstreamFeedTest, EachSinkHasItsOwnSubscriberIds) {
  Sink other;
  feed_.SubscribeStream(kAlice, other, "btcusdt@ticker");
  feed_.SubscribeStream(kBob, other, "btcusdt@ticker");
  feed_.SubscribeStream(kAlice, sink_, "btcusdt@ticker");
  feed_.SubscribeStream(kBob, sink_, "btcusdt@ticker");
  while (other.received.size() < 2 || sink_.received.size() < 2) {
    upstream_.Turn(true);
  }
  feed_.ForgetStreams(kAlice, other);
  price_ = 8;
  feed_.SubscribeStream(kAlice, sink_, "btcusdt@depth");  // makes the nodes send the ticker again
  while (!sink_.received[kAlice].back().contains(R"("c":"8")")) {
    upstream_.Turn(true);
  }
  EXPECT_THAT(sink_.received[kBob].back(), HasSubstr(R"("c":"8")"));
  EXPECT_THAT(other.received[kBob].back(), HasSubstr(R"("c":"8")"));
  EXPECT_THAT(other.received[kAlice].back(), HasSubstr(R"("c":"7")"));
}

// A client resubscribes to the stream before the node learns of the unsubscribe.
TEST_F(UpstreamFeedTest, ReloadedPageGetsTheValueAgain) {
  feed_.SubscribeStream(kAlice, sink_, "btcusdt@ticker");
  RunUntilReceived(kAlice, 1);
  feed_.ForgetStreams(kAlice, sink_);
  feed_.SubscribeStream(kBob, sink_, "btcusdt@ticker");
  RunUntilReceived(kBob, 1);
  EXPECT_THAT(sink_.received[kAlice], ElementsAre(HasSubstr(R"("c":"7")")));
}

}  // namespace
}  // namespace lockstep
