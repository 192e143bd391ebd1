#include "gateway/streams/stream_sessions.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "base/leadership.h"
#include "client/routing/partition_view.h"
#include "gateway/cluster_membership.h"
#include "testing/support/fake_channel.h"
#include "testing/support/raw_connection.h"
#include "testing/support/test_port.h"
#include "testing/support/two_clusters.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing_support::ClientText;
using testing_support::FakeChannel;
using testing_support::FakeRequest;
using testing_support::RawConnection;
using testing_support::TestPort;

// Records subscriptions, and delivers messages when the test publishes them.
class FakeFeed final : public StreamFeed {
 public:
  void SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) override {
    const std::lock_guard lock(mutex_);
    sink_ = &sink;
    subscribers_[std::move(name)].insert(subscriber);
  }
  void UnsubscribeStream(SubscriberId subscriber, StreamSink&, std::string name) override {
    const std::lock_guard lock(mutex_);
    subscribers_[name].erase(subscriber);
  }
  void ForgetStreams(SubscriberId subscriber, StreamSink&) override {
    const std::lock_guard lock(mutex_);
    for (auto& [name, subscribers] : subscribers_) {
      subscribers.erase(subscriber);
    }
  }
  void Ask(MarketQuery, std::function<void(std::string)> response) override { response("{}"); }
  [[nodiscard]] Progress RequestProgress() const override { return progress; }

  void Publish(const std::string& name, const std::string& payload, StreamRange range = {}) {
    const std::lock_guard lock(mutex_);
    const std::vector<SubscriberId> subscribers(subscribers_[name].begin(),
                                                subscribers_[name].end());
    sink_->DeliverStream(subscribers, std::make_shared<const StreamMessage>(name, payload, range));
  }
  [[nodiscard]] std::size_t subscribers(const std::string& name) {
    const std::lock_guard lock(mutex_);
    return subscribers_[name].size();
  }

  Progress progress;

 private:
  std::mutex mutex_;
  StreamSink* sink_ = nullptr;
  std::map<std::string, std::set<SubscriberId>> subscribers_;
};

// Sessions without sockets; the test runs the loop.
class StreamSessionsTest : public testing::Test {
 protected:
  struct Client {
    FakeChannel channel;
    std::unique_ptr<WebSocketSession> session;

    std::string Request(std::string_view text) {
      session->OnText(text, 1);
      return channel.Take();
    }
  };

  ~StreamSessionsTest() override {
    for (const auto& client : clients_) {
      if (client->session) {
        client->session->OnClosed();
      }
    }
  }

  Client& Open(std::string_view target) {
    clients_.push_back(std::make_unique<Client>());
    Client& client = *clients_.back();
    client.session = sessions_->Open(FakeRequest(target), client.channel);
    return client;
  }
  void RunLoop() {
    while (loop_.Turn() != 0) {
    }
  }

  IoThread loop_;
  FakeFeed feed_;
  std::unique_ptr<StreamSessions> sessions_ = std::make_unique<StreamSessions>(loop_, &feed_);
  std::vector<std::unique_ptr<Client>> clients_;
};

TEST_F(StreamSessionsTest, RawAndWrappedMessages) {
  Client& raw = Open("/ws/btcusdt@trade");
  Client& wrapped = Open("/stream?streams=btcusdt@trade/ethusdt@trade");
  Client& alias = Open("/stream/ws/btcusdt@trade");
  Client& other = Open("/ws/0");
  feed_.Publish("btcusdt@trade", R"({"e":"trade"})");
  RunLoop();
  EXPECT_THAT(raw.channel.sent, ElementsAre(R"({"e":"trade"})"));
  EXPECT_THAT(wrapped.channel.sent,
              ElementsAre(R"({"stream":"btcusdt@trade","data":{"e":"trade"}})"));
  EXPECT_THAT(alias.channel.sent, ElementsAre(R"({"e":"trade"})"));
  EXPECT_THAT(other.channel.sent, IsEmpty());
}

TEST_F(StreamSessionsTest, GapClosesTheConnectionUnlessTheClientIsAnEdge) {
  Client& bot = Open("/ws/btcusdt@depth");
  Client& edge = Open("/ws/btcusdt@depth?cluster=any");
  feed_.Publish("btcusdt@depth", "a", {.first = 5, .last = 9});
  feed_.Publish("btcusdt@depth", "b", {.first = 10, .last = 10});
  feed_.Publish("btcusdt@depth", "c", {.first = 12, .last = 14});
  RunLoop();
  EXPECT_THAT(bot.channel.sent, ElementsAre("a", "b"));
  EXPECT_EQ(bot.channel.closed_with, kCloseServiceRestart);
  EXPECT_THAT(edge.channel.sent, ElementsAre("a", "b", "c"));
  EXPECT_EQ(edge.channel.closed_with, 0);
}

TEST_F(StreamSessionsTest, ResponsesMatchBinance) {
  Client& client = Open("/ws");
  EXPECT_EQ(client.Request(R"({"method":"SUBSCRIBE","params":["a@trade","b@trade"],"id":1})"),
            R"({"result":null,"id":1})");
  EXPECT_EQ(client.Request(R"({"method":"LIST_SUBSCRIPTIONS","id":"x"})"),
            R"({"result":["a@trade","b@trade"],"id":"x"})");
  EXPECT_EQ(client.Request(R"({"method":"GET_PROPERTY","params":["combined"],"id":2})"),
            R"({"result":false,"id":2})");
  EXPECT_EQ(client.Request(R"({"method":"SET_PROPERTY","params":["combined",true],"id":3})"),
            R"({"result":null,"id":3})");
  feed_.Publish("a@trade", "1");
  RunLoop();
  EXPECT_EQ(client.channel.Take(), R"({"stream":"a@trade","data":1})");
  EXPECT_EQ(client.Request(R"({"method":"UNSUBSCRIBE","params":["a@trade","never"],"id":null})"),
            R"({"result":null,"id":null})");
  EXPECT_EQ(feed_.subscribers("a@trade"), 0U);
  EXPECT_EQ(client.Request("{"), R"({"error":{"code":3,"msg":"Invalid JSON: Missing a name for )"
                                 R"(object member. At byte 1."},"id":null})");
  EXPECT_EQ(client.Request(R"({"method":"SUBSCRIBE","params":["c@trade",5],"id":4})"),
            R"({"error":{"code":2,"msg":"Invalid request: a stream name must be a string"},)"
            R"("id":4})");
  EXPECT_EQ(feed_.subscribers("c@trade"), 0U) << "an error changes nothing";
}

TEST_F(StreamSessionsTest, InFlightMessagesAreDroppedAfterUnsubscribe) {
  Client& client = Open("/ws/a@trade");
  feed_.Publish("a@trade", "1");
  client.Request(R"({"method":"UNSUBSCRIBE","params":["a@trade"],"id":1})");
  RunLoop();
  EXPECT_THAT(client.channel.sent, IsEmpty());
}

TEST_F(StreamSessionsTest, TopicsKeepTheirNames) {
  Client& client = Open("/stream");
  client.Request(R"({"method":"SUBSCRIBE","params":["/topic/market/trade/BTCUSDT"],"id":1})");
  feed_.Publish("btcusdt@trade", "1");
  RunLoop();
  EXPECT_EQ(client.channel.Take(), R"({"stream":"/topic/market/trade/BTCUSDT","data":1})");
  EXPECT_EQ(client.Request(R"({"method":"LIST_SUBSCRIPTIONS","id":1})"),
            R"({"result":["/topic/market/trade/BTCUSDT"],"id":1})");
}

TEST_F(StreamSessionsTest, StreamsAreBounded) {
  sessions_ = std::make_unique<StreamSessions>(
      loop_, &feed_, StreamLimits{.max_streams_per_connection = 3, .max_total_streams = 4});
  Client& first = Open("/ws/a@trade/b@trade");
  EXPECT_THAT(first.Request(R"({"method":"SUBSCRIBE","params":["c@trade","d@trade"],"id":1})"),
              testing::HasSubstr("too many streams on this connection"));
  EXPECT_EQ(feed_.subscribers("c@trade"), 0U);
  EXPECT_EQ(
      first.Request(R"({"method":"SUBSCRIBE","params":["c@trade","b@trade","a@trade"],"id":1})"),
      R"({"result":null,"id":1})");
  Client& second = Open("/ws/a@trade/b@trade");
  EXPECT_THAT(second.channel.Take(), testing::HasSubstr(R"({"error":{"code":2,)"));
  first.session->OnClosed();
  first.session.reset();
  EXPECT_EQ(feed_.subscribers("a@trade"), 0U);
  EXPECT_EQ(second.Request(R"({"method":"SUBSCRIBE","params":["a@trade","b@trade"],"id":1})"),
            R"({"result":null,"id":1})");
  EXPECT_THAT(second.Request(R"({"method":"SUBSCRIBE","params":[")" + std::string(65, '@') +
                             R"("],"id":1})"),
              testing::HasSubstr("invalid stream name length"));
  for (const char* address : {"/ws/%FF", "/ws/a@x%22", "/ws/a%20b", "/ws/a%5C"}) {
    EXPECT_THAT(Open(address).channel.Take(), testing::HasSubstr("invalid characters"));
  }
  EXPECT_THAT(Open("/ws/a@kline_1h@+08:00").channel.sent, IsEmpty());
}

TEST_F(StreamSessionsTest, ABacklogOfSubscriptionsKeepsNewConnectionsOut) {
  feed_.progress.made = StreamLimits().max_waiting_requests + 1;
  EXPECT_EQ(sessions_->Refuse(FakeRequest("/ws/a@trade")).value_or(HttpReply()).status, 503U);
  feed_.progress.handled = 1;
  EXPECT_FALSE(sessions_->Refuse(FakeRequest("/ws/a@trade")));
}

TEST_F(StreamSessionsTest, OneAddressMayHoldAllStreamsByDefault) {
  sessions_ = std::make_unique<StreamSessions>(
      loop_, &feed_, StreamLimits{.max_streams_per_connection = 2, .max_total_streams = 8});
  for (int i = 0; i < 4; ++i) {
    EXPECT_THAT(Open("/ws/a@trade/b@trade").channel.sent, IsEmpty());
  }
}

TEST_F(StreamSessionsTest, OneAddressLeavesHalfOfTheStreams) {
  sessions_ = std::make_unique<StreamSessions>(
      loop_, &feed_,
      StreamLimits{
          .max_streams_per_connection = 2, .max_total_streams = 8, .shares_streams = true});
  Client& first = Open("/ws/a@trade/b@trade");
  EXPECT_THAT(Open("/ws/a@trade/b@trade").channel.sent, IsEmpty());
  EXPECT_THAT(Open("/ws/a@trade").channel.Take(), testing::HasSubstr("from this address"));
  first.session->OnClosed();
  first.session.reset();
  EXPECT_THAT(Open("/ws/a@trade").channel.sent, IsEmpty());
}

TEST_F(StreamSessionsTest, AnUnservedNameDoesNotCostTheOtherStreams) {
  constexpr std::string_view kSubscribe =
      R"({"method":"SUBSCRIBE","params":["!contractInfo","a@trade"],"id":1})";
  EXPECT_FALSE(sessions_->Refuse(FakeRequest("/ws/placeholder")));
  EXPECT_EQ(Open("/ws").Request(kSubscribe), R"({"result":null,"id":1})");
  EXPECT_THAT(Open("/ws/!contractInfo/a@trade").channel.sent, IsEmpty());
  EXPECT_EQ(feed_.subscribers("a@trade"), 2U);
}

TEST_F(StreamSessionsTest, OnlyUnservedNamesAreRejectedUnlessTheClientIsAnEdge) {
  constexpr std::string_view kSubscribe =
      R"({"method":"SUBSCRIBE","params":["a@markPrice"],"id":1})";
  EXPECT_EQ(
      Open("/ws").Request(kSubscribe),
      R"({"error":{"code":2,"msg":"Invalid request: there is no spot stream a@markPrice"},"id":1})");
  EXPECT_EQ(Open("/stream?cluster=any").Request(kSubscribe), R"({"result":null,"id":1})");
  EXPECT_THAT(Open("/ws").Request(R"({"method":"SUBSCRIBE","params":["A@trade"],"id":1})"),
              testing::HasSubstr("lower case"));
  EXPECT_EQ(sessions_->Refuse(FakeRequest("/fstream/a@trade")).value_or(HttpReply()).status, 404U);
}

TEST_F(StreamSessionsTest, AllBookTickersArriveOneByOne) {
  Client& client = Open("/public/stream?streams=!bookTicker");
  feed_.Publish("!bookTicker.p@arr", R"([{"s":"A"},{"s":"B"}])");
  RunLoop();
  EXPECT_THAT(client.channel.sent, ElementsAre(R"({"stream":"!bookTicker","data":{"s":"A"}})",
                                               R"({"stream":"!bookTicker","data":{"s":"B"}})"));
}

TEST_F(StreamSessionsTest, TimeUnitConvertsTimesButNotIds) {
  Client& micro = Open("/ws/a@trade/a@kline_1s?timeUnit=MICROSECOND");
  Client& milli = Open("/ws/a@trade");
  feed_.Publish("a@trade", R"({"E":12,"t":7,"T":11})");
  feed_.Publish("a@kline_1s", R"({"E":2100,"k":{"t":1000,"T":1999,"L":7}})");
  RunLoop();
  EXPECT_THAT(micro.channel.sent,
              ElementsAre(R"({"E":12000,"t":7,"T":11000})",
                          R"({"E":2100000,"k":{"t":1000000,"T":1999999,"L":7}})"));
  EXPECT_THAT(milli.channel.sent, ElementsAre(R"({"E":12,"t":7,"T":11})"));
}

TEST_F(StreamSessionsTest, LeaderTopicReportsEachChangeAndTheCurrentLeaderOnSubscribe) {
  Leadership leadership;
  auto members = ClusterAddresses::Make(
      {{.member = 1, .host = "node-a", .rest_port = 8081, .sbe_port = 9091},
       {.member = 2, .host = "node-b", .rest_port = 8082, .sbe_port = 9092}});
  ASSERT_TRUE(members) << members.error().message();
  ClusterMembership cluster(leadership, *members, 1);
  const SimulatedClock clock(1'700'000'000'000'000'000);
  sessions_->FollowLeader(cluster, clock);
  constexpr std::string_view kSubscribe =
      R"({"method":"SUBSCRIBE","params":["/topic/cluster/leader"],"id":1})";
  Client& first = Open("/ws");
  Client& other = Open("/ws/btcusdt@trade");
  EXPECT_EQ(first.Request(kSubscribe), R"({"result":null,"id":1})");
  EXPECT_THAT(first.channel.sent, IsEmpty()) << "there is no leader yet";
  cluster.RecordTerm(4);
  leadership.SetLeader(2, 5);  // the start of its term has not been applied yet
  RunLoop();
  const std::string second_leads =
      R"({"e":"leader","E":1700000000000,"leader":2,"term":5,"rest":"http://node-b:8082",)"
      R"("sbe":"node-b:9092"})";
  EXPECT_THAT(first.channel.sent, ElementsAre(second_leads));
  Client& late = Open("/stream");
  EXPECT_EQ(late.Request(kSubscribe), R"({"result":null,"id":1})");
  EXPECT_EQ(late.channel.Take(),
            R"({"stream":"/topic/cluster/leader","data":)" + second_leads + "}");
  first.channel.sent.clear();
  leadership.SetLeader(Leadership::kNoLeader);
  RunLoop();
  EXPECT_THAT(first.channel.sent, IsEmpty());
  sessions_->AnnounceLeader(Leadership::kNoLeader);
  RunLoop();
  EXPECT_EQ(first.channel.Take(), R"({"e":"leader","E":1700000000000,"leader":-1,"term":5,)"
                                  R"("rest":null,"sbe":null})");
  sessions_->AnnounceLeader(1);
  leadership.SetLeader(1);  // the subscribers already know this
  RunLoop();
  EXPECT_EQ(first.channel.sent.size(), 1U);
  EXPECT_THAT(other.channel.sent, IsEmpty());
}

TEST_F(StreamSessionsTest, StreamOfAnotherClusterIsRedirectedOrRejected) {
  PartitionView view("A");
  sessions_->FollowMap(view);
  const std::string other = "/stream?streams=ethusdt@trade/ethusdt@depth";
  EXPECT_FALSE(sessions_->Refuse(FakeRequest(other)));  // no cluster owns it
  view.Set(testing_support::TwoClusters());
  const auto elsewhere = sessions_->Refuse(FakeRequest(other));
  ASSERT_TRUE(elsewhere);
  EXPECT_EQ(elsewhere->status, 307U);
  ASSERT_EQ(elsewhere->headers.size(), 1U);
  EXPECT_EQ(elsewhere->headers[0].second, "http://b-1:8080" + other);
  for (const char* here : {"/stream", "/ws/btcusdt@trade", "/ws/!ticker@arr", "/ws/x@trade",
                           "/stream?streams=ethusdt@trade/btcusdt@trade"}) {
    EXPECT_FALSE(sessions_->Refuse(FakeRequest(here))) << here;
  }
  constexpr const char* kWhere =
      R"(ethusdt@trade is served by cluster B, at ws://b-0:8080 ws://b-1:8080)";
  EXPECT_THAT(Open("/ws/btcusdt@trade/ethusdt@trade").channel.Take(), testing::HasSubstr(kWhere));
  Client& client = Open("/ws/btcusdt@trade");
  EXPECT_EQ(
      client.Request(R"({"method":"SUBSCRIBE","params":["ethusdt@trade"],"id":1})"),
      R"({"error":{"code":2,"msg":"Invalid request: )" + std::string(kWhere) + R"("},"id":1})");
  EXPECT_EQ(feed_.subscribers("ethusdt@trade"), 0U);
  EXPECT_EQ(client.Request(R"({"method":"SUBSCRIBE","params":["/topic/cluster/leader"],"id":2})"),
            R"({"result":null,"id":2})");
  EXPECT_EQ(Open("/stream?cluster=any")
                .Request(R"({"method":"SUBSCRIBE","params":["ethusdt@trade"],"id":3})"),
            R"({"result":null,"id":3})");
  EXPECT_EQ(feed_.subscribers("ethusdt@trade"), 1U);
}

// Records the order in which the clients receive a message.
class OrderedChannel final : public WebSocketChannel {
 public:
  OrderedChannel(std::size_t number, std::vector<std::size_t>& order)
      : number_(number), order_(order) {}
  void Send(WebSocketText) override { order_.push_back(number_); }
  void Close(std::uint16_t, std::string_view) override {}
  [[nodiscard]] std::size_t queued_bytes() const override { return 0; }
  [[nodiscard]] std::string_view peer_address() const override { return "127.0.0.1"; }

 private:
  const std::size_t number_;
  std::vector<std::size_t>& order_;
};

TEST_F(StreamSessionsTest, NoSubscriberIsAlwaysLast) {
  constexpr std::size_t kClients = 7;
  constexpr int kRounds = 20;
  std::vector<std::size_t> order;
  std::vector<std::unique_ptr<OrderedChannel>> channels;
  std::vector<std::unique_ptr<WebSocketSession>> sessions;
  for (std::size_t i = 0; i < kClients; ++i) {
    channels.push_back(std::make_unique<OrderedChannel>(i, order));
    sessions.push_back(sessions_->Open(FakeRequest("/ws/a@trade"), *channels.back()));
  }
  std::array<int, kClients> last{};
  for (std::size_t i = 0; i < kClients * kRounds; ++i) {
    order.clear();
    feed_.Publish("a@trade", "1");
    RunLoop();
    ASSERT_EQ(std::set(order.begin(), order.end()).size(), kClients);
    ++last[order.back()];
  }
  for (const int times : last) {
    EXPECT_NEAR(times, kRounds, 2);
  }
  for (const auto& session : sessions) {
    session->OnClosed();
  }
}

TEST_F(StreamSessionsTest, ClientsGetResponsesWithoutAFeed) {
  sessions_ = std::make_unique<StreamSessions>(loop_, nullptr);
  Client& client = Open("/ws/a@trade");
  EXPECT_EQ(client.Request(R"({"method":"SUBSCRIBE","params":["b@trade"],"id":1})"),
            R"({"result":null,"id":1})");
}

// Uses real sockets, and publishes from another thread.
class StreamSessionsOverSockets : public testing::Test {
 protected:
  StreamSessionsOverSockets() {
    port_.Start({{.path = "/ws", .websocket = &sessions_, .websocket_loop = WebLoopName::kStream}});
  }
  ~StreamSessionsOverSockets() override {
    while (feed_.subscribers("a@trade") != 0) {
      std::this_thread::yield();
    }
    port_.Stop();
  }

  void AwaitSubscriber() {
    while (feed_.subscribers("a@trade") == 0) {
      std::this_thread::yield();
    }
  }

  FakeFeed feed_;
  TestPort port_;
  StreamSessions sessions_{port_.stream(), &feed_};
};

TEST_F(StreamSessionsOverSockets, ResponseComesFirstAndNothingIsLost) {
  constexpr int kMessages = 20'000;
  RawConnection client(port_.port());
  client.Upgrade("/ws/1");
  client.Send(ClientText(R"({"method":"SUBSCRIBE","params":["a@trade"],"id":"s"})"));
  std::thread publisher([&] {
    AwaitSubscriber();
    for (int i = 0; i < kMessages; ++i) {
      feed_.Publish("a@trade", std::to_string(i));
    }
  });
  EXPECT_EQ(client.ReadText(), R"({"result":null,"id":"s"})");
  for (int i = 0; i < kMessages; ++i) {
    if (client.ReadText() != std::to_string(i)) {
      ADD_FAILURE() << "at " << i;
      break;
    }
  }
  publisher.join();
}

// Enough subscribers for the messages to wait, and for their writes to need two batches.
TEST_F(StreamSessionsOverSockets, BusyStreamReachesEverySubscriberInOrder) {
  constexpr std::size_t kClients = 100;
  constexpr int kMessages = 200;
  std::vector<std::unique_ptr<RawConnection>> clients;
  for (std::size_t i = 0; i < kClients; ++i) {
    clients.push_back(std::make_unique<RawConnection>(port_.port()));
    clients.back()->Upgrade("/ws/a@trade");
  }
  const auto message = [](int i) {
    return std::to_string(i) + std::string(static_cast<std::size_t>(i * i % 5'003), '.');
  };
  for (int i = 0; i < kMessages; ++i) {
    feed_.Publish("a@trade", message(i));
    if (i % 10 == 0) {
      clients.pop_back();
    }
    ASSERT_EQ(clients.front()->ReadText(), message(i));
  }
  for (std::size_t client = 1; client < clients.size(); ++client) {
    for (int i = 0; i < kMessages; ++i) {
      ASSERT_EQ(clients[client]->ReadText(), message(i));
    }
  }
}

// Sends more than the socket accepts: the rest of a message waits, and later ones queue behind it.
TEST_F(StreamSessionsOverSockets, LateReaderGetsEachMessageIntact) {
  constexpr char kLast = 'g';
  const auto message = [](char letter) { return std::string(std::size_t{1} << 20U, letter); };
  RawConnection client(port_.port());
  client.Upgrade("/ws/a@trade");
  AwaitSubscriber();
  for (char letter = 'a'; letter <= kLast; ++letter) {
    feed_.Publish("a@trade", message(letter));
  }
  for (char letter = 'a'; letter <= kLast; ++letter) {
    EXPECT_TRUE(client.ReadText() == message(letter)) << letter;
  }
}

}  // namespace
}  // namespace lockstep
