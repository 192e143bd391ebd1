// Several trading loops, each with its own thread and connections, as clients see them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/raw_connection.h"

namespace lockstep {
namespace {

using ::testing::StartsWith;
using testing_support::RawConnection;

constexpr std::size_t kLoops = 3;
constexpr int kOrders = 60;  // per client

class LoopsTest : public ::testing::Test {
 protected:
  LoopsTest() {
    const std::vector<IoThread*> trading = fixture_.StartLoops();
    auto started = WebServer::Start(
        {.port = 0},
        {.clock = fixture_.clock,
         .trading = *trading.front(),
         .stream = stream_,
         .metrics = metrics_,
         .trouble = [] { return std::optional<std::string>(); },
         .refuse = [this](const HttpRequest& request) { return fixture_.gateway->Refuse(request); },
         .more_trading = {trading.begin() + 1, trading.end()}},
        {{.path = "/api", .http = &fixture_.gateway->rest(), .on_each_loop = true}});
    EXPECT_TRUE(started.has_value());
    server_ = std::move(*started);
    server_->SetServing(true);
    stream_.Start();
    loops_ = trading;
  }
  ~LoopsTest() override {
    for (IoThread* const loop : loops_) {
      loop->Stop();
    }
    stream_.Stop();
    server_.reset();
  }

  std::string Order(const TestKey& key, int number) const {
    const std::string body = fixture_.Sign(
        "symbol=BTCUSDT&side=BUY&type=LIMIT_MAKER&quantity=1&price=90&newClientOrderId=" +
            std::to_string(number),
        key);
    return "POST /api/v3/order HTTP/1.1\r\nHost: x\r\nX-MBX-APIKEY: " + key.api_key +
           "\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
  }
  // Runs the engine until all clients have finished.
  void RunEngineFor(std::vector<std::thread> clients) {
    while (running_ != 0) {
      fixture_.Run();
      std::this_thread::yield();
    }
    for (std::thread& client : clients) {
      client.join();
    }
  }

  BinanceFixture fixture_{{}, {}, nullptr, nullptr, kLoops};
  Metrics metrics_;
  IoThread stream_;
  std::unique_ptr<WebServer> server_;
  std::vector<IoThread*> loops_;
  std::atomic<int> running_{0};
};

std::string BodyOf(const std::string& response) {
  return response.substr(response.find("\r\n\r\n"));
}

// Returns the order count in the response's headers.
int CountIn(const std::string& response) {
  constexpr std::string_view kField = "X-MBX-ORDER-COUNT-10S: ";
  const std::size_t at = response.find(kField);
  return at == std::string::npos ? -1 : std::stoi(response.substr(at + kField.size()));
}

// Each client has a connection on every loop and sends each order on all of them.
TEST_F(LoopsTest, DuplicatesAcrossLoopsCountOnceAndShareOneResponse) {
  std::vector<std::thread> clients;
  for (const TestKey* const key : {&fixture_.maker, &fixture_.taker}) {
    ++running_;
    clients.emplace_back([this, key] {
      std::vector<std::unique_ptr<RawConnection>> connections;
      connections.reserve(2 * kLoops);
      for (std::size_t i = 0; i < 2 * kLoops; ++i) {
        connections.push_back(std::make_unique<RawConnection>(server_->port()));
      }
      std::set<int> counts;
      for (int number = 0; number < kOrders; ++number) {
        const std::string order = Order(*key, number);
        for (const auto& connection : connections) {
          connection->Send(order);
        }
        std::set<std::string> responses;
        for (const auto& connection : connections) {
          const std::string response = connection->ReadResponse();
          EXPECT_THAT(response, StartsWith("HTTP/1.1 200 "));
          responses.insert(BodyOf(response));
          counts.insert(CountIn(response));
        }
        EXPECT_EQ(responses.size(), 1U) << "one order, one response";
      }
      EXPECT_EQ(counts.size(), static_cast<std::size_t>(kOrders));
      EXPECT_EQ(*counts.rbegin(), kOrders);
      --running_;
    });
  }
  RunEngineFor(std::move(clients));
  EXPECT_EQ(fixture_.gateway->counters().commands_accepted.load(), 2U * kOrders);
}

}  // namespace
}  // namespace lockstep
