// Thousands of malicious clients, random bytes, and JSON that no normal client sends.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <random>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/time_units.h"
#include "gateway/streams/stream_sessions.h"
#include "market_data/feed.h"
#include "market_data/stream_feed.h"
#include "net/web/route_table.h"
#include "net/web/web_counters.h"
#include "net/web/web_limits.h"
#include "net/web/web_server.h"
#include "net/web_handler.h"
#include "testing/support/crowd.h"
#include "testing/support/raw_connection.h"
#include "testing/support/test_port.h"

namespace lockstep {
namespace {

using testing::HasSubstr;
using testing::StartsWith;
using testing_support::ClientText;
using testing_support::Crowd;
using testing_support::RawConnection;
using testing_support::ResidentBytes;
using testing_support::TestPort;

constexpr int kCrowd = 10'000;
#if defined(LOCKSTEP_SANITIZE_ADDRESS)
constexpr bool kCanMeasureMemory = false;  // a sanitizer's memory would be counted too
#else
constexpr bool kCanMeasureMemory = true;
#endif

// Tracks all subscribers and broadcasts one message to them.
class CrowdFeed final : public StreamFeed {
 public:
  void SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string) override {
    const std::lock_guard lock(mutex_);
    sink_ = &sink;
    subscribers_.push_back(subscriber);
  }
  void UnsubscribeStream(SubscriberId, StreamSink&, std::string) override {}
  void ForgetStreams(SubscriberId, StreamSink&) override {}
  void Ask(MarketQuery, std::function<void(std::string)> response) override { response("{}"); }

  [[nodiscard]] std::size_t subscribers() {
    const std::lock_guard lock(mutex_);
    return subscribers_.size();
  }
  std::size_t Publish() {
    const std::lock_guard lock(mutex_);
    sink_->DeliverStream(subscribers_,
                         std::make_shared<const StreamMessage>("crowd@trade", R"({"e":"trade"})"));
    return subscribers_.size();
  }

 private:
  std::mutex mutex_;
  StreamSink* sink_ = nullptr;
  std::vector<SubscriberId> subscribers_;
};

class PingHandler final : public HttpHandler {
 public:
  void Handle(const HttpRequest&, std::shared_ptr<HttpResponder> responder) override {
    responder->Send({.body = "{}"});
  }
};

// Until destroyed, the probe repeats a request on one connection and requests /healthz on new
// connections.
class Probe {
 public:
  explicit Probe(std::uint16_t port) : thread_([this, port] { Run(port); }) {}
  ~Probe() {
    stop_ = true;
    thread_.join();
    EXPECT_GT(responses_, 0);
    // With two cores, ten thousand clients and perhaps a sanitizer, only a stall counts as failure.
    EXPECT_LT(slowest_, std::chrono::seconds(5));
  }
  Probe(const Probe&) = delete;
  Probe& operator=(const Probe&) = delete;

 private:
  void Run(std::uint16_t port) {
    RawConnection kept(port);
    while (!stop_) {
      const auto started = std::chrono::steady_clock::now();
      kept.Send("GET /api/v3/ping HTTP/1.1\r\nHost: x\r\n\r\n");
      EXPECT_THAT(kept.ReadResponse(), StartsWith("HTTP/1.1 200 OK\r\n"));
      RawConnection fresh(port);
      fresh.Send("GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
      EXPECT_THAT(fresh.ReadToEnd(), HasSubstr("\r\n\r\nok\n"));
      slowest_ = std::max(slowest_, std::chrono::steady_clock::now() - started);
      ++responses_;
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
  }

  std::atomic<bool> stop_{false};
  int responses_ = 0;
  std::chrono::steady_clock::duration slowest_{};
  std::thread thread_;
};

class HostileTest : public testing::Test {
 protected:
  ~HostileTest() override { port_.Stop(); }

  void Start(WebLimits limits = {}) {
    // All clients have the same address.
    limits.max_connections_per_address = limits.max_connections;
    port_.Start({{.path = "/api", .http = &ping_},
                 {.path = "/ws",
                  .websocket = &sessions_,
                  .websocket_loop = WebLoopName::kStream,
                  .max_messages_per_second = 10'000}},
                {.port = 0, .limits = limits});
  }
  [[nodiscard]] std::uint16_t port() const { return port_.port(); }
  [[nodiscard]] const WebCounters& counters() { return port_.server().counters(); }

  TestPort port_;
  CrowdFeed feed_;
  StreamSessions sessions_{port_.stream(), &feed_};
  PingHandler ping_;
};

class HostileCrowdTest : public HostileTest, public testing::WithParamInterface<const char*> {};

TEST_P(HostileCrowdTest, TenThousandAreHeldAndThenDropped) {
  Start({.request_timeout_ns = 8 * kNsPerSecond});
  const std::int64_t before = ResidentBytes();
  const Probe probe(port());
  Crowd crowd(port(), kCrowd, GetParam());
  const std::int64_t grown = ResidentBytes() - before;
  RecordProperty("resident_bytes_grown", std::to_string(grown));
  if (kCanMeasureMemory) {
    EXPECT_LT(grown, kCrowd * std::int64_t{4'096}) << "per connection: " << grown / kCrowd;
  }
  const auto give_up = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  while (counters().timeouts.load() < kCrowd) {
    ASSERT_LT(std::chrono::steady_clock::now(), give_up);
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  // The last connections have been counted and will be closed soon.
  while (crowd.StillOpen() != 0) {
    ASSERT_LT(std::chrono::steady_clock::now(), give_up);
  }
}

INSTANTIATE_TEST_SUITE_P(Kinds, HostileCrowdTest, testing::Values("silent", "partial"));

TEST_F(HostileTest, TenThousandPartialBodiesStayWithinTheMemoryLimit) {
  Start({.request_timeout_ns = 60 * kNsPerSecond, .max_held_bytes = std::size_t{32} << 20U});
  const std::int64_t before = ResidentBytes();
  const Probe probe(port());
  // The bodies would take 300 MB if the server buffered them all.
  Crowd crowd(port(), kCrowd, "body");
  const std::int64_t grown = ResidentBytes() - before;
  if (kCanMeasureMemory) {
    EXPECT_LT(grown, std::int64_t{160} << 20U);
  }
  const int open = crowd.StillOpen();
  EXPECT_GT(open, 0);
  EXPECT_LT(open, kCrowd);
  EXPECT_GT(counters().held_over_bound.load(), 0U);
}

TEST_F(HostileTest, TenThousandSubscribersGetOneMessage) {
  Start({.pong_timeout_ns = kNsPerHour});  // the crowd sends no pongs
  const std::int64_t before = ResidentBytes();
  const Probe probe(port());
  Crowd crowd(port(), kCrowd, "websocket");
  EXPECT_EQ(counters().websockets_open.load(), static_cast<std::uint64_t>(kCrowd));
  // The last clients have their handshake response, but their loop has yet to subscribe them.
  const auto give_up = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (feed_.subscribers() < static_cast<std::size_t>(kCrowd)) {
    ASSERT_LT(std::chrono::steady_clock::now(), give_up);
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  EXPECT_EQ(feed_.Publish(), static_cast<std::size_t>(kCrowd));
  EXPECT_EQ(crowd.ReadOneEach(), kCrowd);
  const std::int64_t grown = ResidentBytes() - before;
  RecordProperty("resident_bytes_grown", std::to_string(grown));
  if (kCanMeasureMemory) {
    EXPECT_LT(grown, kCrowd * std::int64_t{8'192}) << "per WebSocket: " << grown / kCrowd;
  }
}

TEST_F(HostileTest, HealthCheckWorksAboveTheConnectionLimit) {
  Start({.max_connections = 1'000});
  Crowd crowd(port(), 3'000, "partial");
  // A connection above the limit counts until it is closed.
  const auto give_up = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (counters().connections_open.load() > 1'000U + WebLimits{}.reserved_connections) {
    ASSERT_LT(std::chrono::steady_clock::now(), give_up);
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  RawConnection probe(port());
  probe.Send("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n");
  EXPECT_THAT(probe.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
}

TEST_F(HostileTest, RandomBytesGetAResponseOrAClose) {
  Start({.request_timeout_ns = kNsPerSecond});
  const Probe probe(port());
  std::mt19937_64 random(7);
  const std::vector<std::string> starts = {
      "", "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n",
      "POST /api HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\n",
      "POST /api HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nA\r\n",
      "GET /ws HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
      "Sec-WebSocket-Version: 13\r\n"
      "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"};
  for (int round = 0; round < 500; ++round) {
    RawConnection connection(port());
    std::string noise = starts[random() % starts.size()];
    for (std::size_t i = random() % 5'000; i > 0; --i) {
      noise += static_cast<char>(random());
    }
    connection.Send(noise);
    connection.EndSending();
    static_cast<void>(connection.ReadToEnd());
    EXPECT_TRUE(connection.closed());
  }
}

TEST_F(HostileTest, MalformedJsonGetsAnErrorAndTheSessionContinues) {
  Start();
  RawConnection client(port());
  client.Upgrade("/ws");
  std::string many = R"({"method":"SUBSCRIBE","params":[)";
  for (int i = 0; i < 5'000; ++i) {
    many += (i == 0 ? "\"s" : ",\"s") + std::to_string(i) + "\"";
  }
  many += R"(],"id":1})";
  const std::vector<std::string> texts = {
      std::string(65'000, '['),
      std::string(65'000, '{'),
      "[" + std::string(60'000, ' ') + "]",
      R"({"method":"SUBSCRIBE","params":[)" + std::string(10'000, '[') + "]",
      many,
      R"({"method":"SUBSCRIBE","params":[")" + std::string(60'000, 'x') + R"("],"id":1})",
      R"({"method":"SUBSCRIBE","params":["\u0000"],"id":1})",
      R"({"id":)" + std::string(60'000, '9') + "}",
      R"({"id":-0.1e99999,"method":"LIST_SUBSCRIPTIONS"})",
      "nul",
      "",
      std::string(10, '\0'),
      R"({"method":{"method":"SUBSCRIBE"},"params":{"params":[]},"id":{"id":1}})",
  };
  for (const std::string& text : texts) {
    client.Send(ClientText(text));
    EXPECT_THAT(client.ReadText(), StartsWith(R"({"error":{"code":)")) << text.substr(0, 60);
  }
  client.Send(ClientText(R"({"method":"LIST_SUBSCRIPTIONS","id":9})"));
  EXPECT_EQ(client.ReadText(), R"({"result":[],"id":9})");
}

}  // namespace
}  // namespace lockstep
