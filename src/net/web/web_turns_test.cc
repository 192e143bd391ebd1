// Tests that one client's requests and responses leave time and memory for the others.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "net/web/web_fixture_for_test.h"

namespace lockstep {
namespace {

class WebTurnsTest : public WebTest, public WebSocketHandler {
 protected:
  static constexpr int kFlood = 20;
  static constexpr std::string_view kRequest = "GET /api HTTP/1.1\r\nHost: x\r\n\r\n";

  class SlowSession final : public WebSocketSession {
   public:
    SlowSession(WebTurnsTest& test, WebSocketChannel& channel) : test_(test), channel_(channel) {}
    void OnText(std::string_view text, std::int64_t /*received_ns*/) override {
      test_.ServeSlowly();
      channel_.SendText(std::string(text));
    }
    [[nodiscard]] bool IsBackPressured() const override { return test_.holds_.fetch_sub(1) > 0; }
    void OnClosed() override {}

   private:
    WebTurnsTest& test_;
    WebSocketChannel& channel_;
  };

  ~WebTurnsTest() override { Stop(); }

  std::unique_ptr<WebSocketSession> Open(const HttpRequest& /*request*/,
                                         WebSocketChannel& channel) override {
    return std::make_unique<SlowSession>(*this, channel);
  }
  // Outlasts a turn, and checks that the loop does other work in between.
  void ServeSlowly() {
    EXPECT_LE(holds_.load(), 0);
    EXPECT_LE(++requests_in_a_row_, 2);
    trading_.Post([this] { requests_in_a_row_ = 0; });
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  // Returns once the server has begun a response to each of these clients, which do not read.
  std::vector<std::unique_ptr<Connection>> RequestFromMany() {
    std::vector<std::unique_ptr<Connection>> clients;
    while (clients.size() < kFlood) {
      clients.emplace_back(std::make_unique<Connection>(port()))->Send(kRequest);
    }
    while (counters().responses_2xx.load() < kFlood) {
      std::this_thread::yield();
    }
    return clients;
  }

  int requests_in_a_row_ = 0;
  std::atomic<int> holds_{0};
  std::function<void(HttpResponder&)> respond_;
  FunctionHandler handler_{
      [this](const HttpRequest&, const std::shared_ptr<HttpResponder>& responder) {
        respond_(*responder);
      }};
};

TEST_F(WebTurnsTest, PipelinedRequestsTakeTurns) {
  respond_ = [this](HttpResponder& responder) {
    ServeSlowly();
    responder.Send({.body = "served"});
  };
  Start({}, {{.path = "/api", .http = &handler_}});
  std::string flood;
  for (int i = 0; i < kFlood; ++i) {
    flood += kRequest;
  }
  Connection connection(port());
  connection.Send(flood);
  for (int i = 0; i < kFlood; ++i) {
    EXPECT_THAT(connection.ReadResponse(), testing::EndsWith("served"));
  }
}

TEST_F(WebTurnsTest, WebSocketMessagesWaitForTheSessionAndTakeTurns) {
  holds_ = 3;
  Start({}, {{.path = "/ws", .websocket = this}});
  std::string flood;
  for (int i = 0; i < kFlood; ++i) {
    flood += testing_support::ClientText(std::to_string(i));
  }
  Connection connection(port());
  connection.Upgrade("/ws");
  connection.Send(flood);
  for (int i = 0; i < kFlood; ++i) {
    EXPECT_EQ(connection.ReadText(), std::to_string(i));
  }
}

TEST_F(WebTurnsTest, UnreadPongsAreLimited) {
  Start({.max_outbound_bytes = 1U << 20U, .max_frames_per_second = 0},
        {{.path = "/ws", .websocket = this}});
  Connection connection(port());
  connection.Upgrade("/ws");
  const std::string ping = testing_support::ClientFrame(0x89, std::string(125, 'x'));
  for (int i = 0; i < 1'000'000 && counters().slow_consumers.load() == 0; ++i) {
    connection.Send(ping);
  }
  EXPECT_EQ(counters().slow_consumers.load(), 1U);
}

TEST_F(WebTurnsTest, UnreadResponsesAreLimited) {
  respond_ = [](HttpResponder& responder) {
    responder.Send({.body = std::string(16U << 20U, 'x')});
  };
  Start({.max_total_outbound_bytes = 1U << 20U}, {{.path = "/api", .http = &handler_}});
  const auto clients = RequestFromMany();
  // Each loop keeps its largest response, and may not have counted the last one yet.
  EXPECT_GE(counters().slow_consumers.load() + 2 * testing_support::TestLoops(), clients.size());
}

TEST_F(WebTurnsTest, ASharedTailCountsOnce) {
  const auto tail = std::make_shared<const std::string>(std::string(8U << 20U, 'x') + "end");
  respond_ = [tail](HttpResponder& responder) { responder.SendWithTail({.body = "begin"}, tail); };
  Start({.write_timeout_ns = INT64_MAX / 2, .max_total_outbound_bytes = 16U << 20U},
        {{.path = "/api", .http = &handler_, .on_each_loop = true}});
  const auto clients = RequestFromMany();
  EXPECT_TRUE(clients.front()->ReadResponse().ends_with("\r\n\r\nbegin" + *tail));
  EXPECT_EQ(counters().slow_consumers.load(), 0U);
}

}  // namespace
}  // namespace lockstep
