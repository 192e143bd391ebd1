// Several clients of one stream before a cluster of two nodes, over real sockets.
#include "edge/upstream_feed.h"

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
#include "market_data/stream_feed.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "routing/partition_state.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing_support::WebNode;

constexpr SubscriberId kAnna{1};
constexpr SubscriberId kBert{2};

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
  // A node that sends the ticker at each SUBSCRIBE, each time with another event time.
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
  void RunUntilHeard(SubscriberId subscriber, std::size_t messages) {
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

TEST_F(UpstreamFeedTest, WhoJoinsAStreamGetsItsValueAndNobodyGetsItTwice) {
  feed_.SubscribeStream(kAnna, sink_, "btcusdt@ticker");
  RunUntilHeard(kAnna, 1);
  feed_.SubscribeStream(kBert, sink_, "btcusdt@ticker");
  RunUntilHeard(kBert, 1);
  price_ = 8;
  feed_.SubscribeStream(kAnna, sink_, "btcusdt@depth");  // makes the nodes send the ticker again
  RunUntilHeard(kAnna, 2);
  RunUntilHeard(kBert, 2);
  const auto both = ElementsAre(HasSubstr(R"("c":"7")"), HasSubstr(R"("c":"8")"));
  EXPECT_THAT(sink_.received[kAnna], both);
  EXPECT_THAT(sink_.received[kBert], both);
}

// The stream is subscribed to again before the node knows that it was given up.
TEST_F(UpstreamFeedTest, APageThatIsReloadedGetsTheValueAgain) {
  feed_.SubscribeStream(kAnna, sink_, "btcusdt@ticker");
  RunUntilHeard(kAnna, 1);
  feed_.ForgetStreams(kAnna, sink_);
  feed_.SubscribeStream(kBert, sink_, "btcusdt@ticker");
  RunUntilHeard(kBert, 1);
  EXPECT_THAT(sink_.received[kAnna], ElementsAre(HasSubstr(R"("c":"7")")));
}

}  // namespace
}  // namespace lockstep
