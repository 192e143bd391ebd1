// Tests the limits on slow, silent, oversized, malformed and excess connections.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/os/posix_file.h"
#include "base/time_units.h"
#include "net/web/web_fixture_for_test.h"
#include "net/web_handler.h"
#include "testing/support/loopback.h"

namespace lockstep {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

constexpr std::string_view kHealth = "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n";

class WebBoundsTest : public WebTest {};

TEST_F(WebBoundsTest, OversizedHeadersAndBodiesAreRejected) {
  Start({.max_header_bytes = 1'024, .max_body_bytes = 100});
  EXPECT_THAT(Exchange("GET /healthz HTTP/1.1\r\nX: " + std::string(5'000, 'a')),
              StartsWith("HTTP/1.1 431 "));
  EXPECT_THAT(Exchange("GET /" + std::string(200'000, 'a')), StartsWith("HTTP/1.1 414 "));
  EXPECT_THAT(Exchange("POST /healthz HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\n"),
              StartsWith("HTTP/1.1 413 "));
  EXPECT_THAT(Exchange("POST /healthz HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"
                       "FFFFFF\r\n" +
                       std::string(200, 'b')),
              StartsWith("HTTP/1.1 413 "));
}

TEST_F(WebBoundsTest, EndlessChunkExtensionsAndTrailersAreCutOff) {
  Start();
  const std::string head =
      "POST /healthz HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n";
  for (const std::string& start : {head + "1;", head + "0\r\nX: "}) {
    Connection connection(port());
    std::string sent = start;
    // Far beyond any limit, so the server rejects the request before it ends.
    for (int i = 0; i < 400 && connection.Send(sent); ++i) {
      sent.assign(16'384, 'e');
    }
    connection.EndSending();
    EXPECT_THAT(connection.ReadToEnd(), testing::AnyOf("", StartsWith("HTTP/1.1 4")));
    EXPECT_TRUE(connection.closed());
  }
}

TEST_F(WebBoundsTest, MalformedRequestsAreRejected) {
  Start();
  EXPECT_THAT(Exchange(std::string("\0\1\2\3\r\n\r\n", 8)), StartsWith("HTTP/1.1 400 "));
  EXPECT_THAT(Exchange("GET /healthz\r\n\r\n"), StartsWith("HTTP/1.1 4"));
  EXPECT_THAT(Exchange("GET /healthz HTTP/7.3\r\n\r\n"), StartsWith("HTTP/1.1 505 "));
  EXPECT_THAT(Exchange("GET /healthz HTTP/1.1\r\nContent-Length: -5\r\n\r\n"),
              StartsWith("HTTP/1.1 400 "));
  // Two conflicting lengths would allow request smuggling.
  EXPECT_THAT(Exchange("POST /healthz HTTP/1.1\r\nContent-Length: 5\r\n"
                       "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n"),
              StartsWith("HTTP/1.1 400 "));
  EXPECT_THAT(Exchange("POST /healthz HTTP/1.1\r\nTransfer-Encoding: gzip\r\n\r\n"),
              StartsWith("HTTP/1.1 400 "));
}

TEST_F(WebBoundsTest, PipelinedJunkIsRejectedAfterValidResponses) {
  Start();
  const std::string response = Exchange(std::string(kHealth) + "\x16\x03\x01 junk\r\n\r\n");
  EXPECT_THAT(response, StartsWith("HTTP/1.1 200 "));
  EXPECT_THAT(response, HasSubstr("HTTP/1.1 400 "));
}

TEST_F(WebBoundsTest, SlowRequestTimesOut) {
  Start({.request_timeout_ns = 300 * kNsPerMs, .tick_ns = 20 * kNsPerMs});
  Connection connection(port());
  // Trickling bytes does not extend the deadline.
  connection.Send("GET /healthz HTTP/1.1\r\nHost: a-slow-one\r\nX: ");
  for (int bytes = 0; counters().timeouts.load() == 0; ++bytes) {
    ASSERT_LT(bytes, 2'000);
    connection.Send("x");
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  EXPECT_EQ(connection.ReadToEnd(), "");
  EXPECT_TRUE(connection.closed());
}

TEST_F(WebBoundsTest, AConnectionThatStaysSilentIsDropped) {
  Start({.request_timeout_ns = 100 * kNsPerMs,
         .idle_timeout_ns = 100 * kNsPerMs,
         .tick_ns = 20 * kNsPerMs});
  Connection silent(port());
  EXPECT_EQ(silent.ReadToEnd(), "");
  Connection idle(port());
  idle.Send(kHealth);
  EXPECT_THAT(idle.ReadToEnd(), HasSubstr("\r\n\r\nok\n"));
  EXPECT_EQ(counters().timeouts.load(), 2U);
}

TEST_F(WebBoundsTest, ClientThatNeverReadsIsDropped) {
  FunctionHandler handler([](const HttpRequest&, std::shared_ptr<HttpResponder> responder) {
    responder->Send({.body = std::string(32U << 20U, 'x')});
  });
  Start({.write_timeout_ns = 100 * kNsPerMs, .tick_ns = 20 * kNsPerMs},
        {{.path = "/api", .http = &handler}});
  Connection connection(port());
  connection.Send("GET /api HTTP/1.1\r\nHost: x\r\n\r\n");
  while (counters().timeouts.load() == 0) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  EXPECT_LT(connection.ReadToEnd().size(), 32U << 20U);
}

TEST_F(WebBoundsTest, OnlyProbesAreServedOverTheConnectionLimit) {
  FunctionHandler handler([](const HttpRequest&, std::shared_ptr<HttpResponder> responder) {
    responder->Send({.body = "served"});
  });
  Start({.max_connections = 2, .reserved_connections = 2}, {{.path = "/api", .http = &handler}});
  const std::string_view request = "GET /api HTTP/1.1\r\nHost: x\r\n\r\n";
  Connection first(port());
  auto second = std::make_unique<Connection>(port());
  for (Connection* connection : {&first, second.get()}) {
    connection->Send(request);
    EXPECT_THAT(connection->ReadResponse(), HasSubstr("served"));
  }
  EXPECT_THAT(Exchange(request), StartsWith("HTTP/1.1 503 "));
  // Silent connections cannot block a health check.
  std::vector<std::unique_ptr<Connection>> flood;
  flood.reserve(20);
  for (int i = 0; i < 20; ++i) {
    flood.push_back(std::make_unique<Connection>(port()));
  }
  EXPECT_THAT(Exchange(kHealth), HasSubstr("\r\n\r\nok\n"));
  EXPECT_LE(counters().connections_open.load(), 5U);
  second.reset();
  // The slot is free once the server has seen the second connection close.
  std::string response;
  for (int attempt = 0; attempt < 1'000 && response.find("served") == std::string::npos;
       ++attempt) {
    Connection fourth(port());
    fourth.Send(request);
    response = fourth.ReadResponse();
  }
  EXPECT_THAT(response, HasSubstr("served"));
}

TEST_F(WebBoundsTest, EnforcesThePerAddressLimit) {
  Start({.max_connections_per_address = 1});
  Connection first(port());
  first.Send(kHealth);
  EXPECT_THAT(first.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
  EXPECT_THAT(Exchange("GET /api HTTP/1.1\r\nHost: x\r\n\r\n"), StartsWith("HTTP/1.1 503 "));
}

TEST_F(WebBoundsTest, LimitsTotalMemoryForPartialRequests) {
  Start({.max_held_bytes = 256U << 10U});
  const std::string part =
      "POST /api HTTP/1.1\r\nHost: x\r\nContent-Length: 60000\r\n\r\n" + std::string(50'000, 'b');
  std::vector<std::unique_ptr<Connection>> slow;
  for (int i = 0; i < 20; ++i) {
    slow.push_back(std::make_unique<Connection>(port()));
    slow.back()->Send(part);
  }
  while (counters().held_over_bound.load() == 0) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  // A client that sends whole requests is not affected.
  Connection good(port());
  good.Send(kHealth);
  EXPECT_THAT(good.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
}

// AddressSanitizer needs file descriptors of its own to inspect objects.
#if !defined(LOCKSTEP_SANITIZE_ADDRESS)
TEST_F(WebBoundsTest, AcceptResumesAfterDescriptorExhaustion) {
  Start();
  rlimit original{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &original), 0);
  const int next = dup(STDERR_FILENO);
  close(next);
  // Enough for the client's half of a connection, not for the server's.
  const rlimit scarce = {.rlim_cur = static_cast<rlim_t>(next) + 1, .rlim_max = original.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &scarce), 0);
  Connection connection(port());
  connection.Send(kHealth);
  while (counters().accept_pauses.load() == 0) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &original), 0);
  EXPECT_THAT(connection.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
}

// The retry interval does not depend on the number of waiting clients.
TEST_F(WebBoundsTest, AcceptBacksOffWhileDescriptorsAreExhausted) {
  Start();
  std::vector<FileDescriptor> clients;
  constexpr int kClients = 50;
  clients.reserve(kClients);
  for (int i = 0; i < kClients; ++i) {
    clients.emplace_back(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  }
  rlimit original{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &original), 0);
  const int next = dup(STDERR_FILENO);
  close(next);
  const rlimit scarce = {.rlim_cur = static_cast<rlim_t>(next), .rlim_max = original.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &scarce), 0);
  for (const FileDescriptor& client : clients) {
    EXPECT_TRUE(ConnectToLoopback(client.get(), port()));
  }
  const auto begin = std::chrono::steady_clock::now();
  const std::uint64_t before = counters().accept_pauses.load();
  while (counters().accept_pauses.load() < before + 10) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  EXPECT_GE(std::chrono::steady_clock::now() - begin, std::chrono::milliseconds(800));
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &original), 0);
  while (counters().connections_accepted.load() < clients.size()) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}
#endif

TEST_F(WebBoundsTest, StopsWithConnectionsOpen) {
  Start();
  Connection connection(port());
  connection.Send("GET /heal");
  while (counters().connections_open.load() == 0) {
    std::this_thread::yield();
  }
  Stop();
  EXPECT_EQ(connection.ReadToEnd(), "");
}

}  // namespace
}  // namespace lockstep
