// Tests the CORS policy: which web pages may use the server, and what they may read.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <memory>
#include <string>
#include <string_view>

#include "net/web/allowed_origins.h"
#include "net/web/web_fixture_for_test.h"
#include "net/web_handler.h"

namespace lockstep {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

constexpr std::string_view kPage = "Origin: https://trade.example\r\n";
constexpr std::string_view kUpgrade =
    "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

class WebOriginsTest : public WebTest {
 protected:
  ~WebOriginsTest() override { Stop(); }

  void StartWith(std::string_view list) {
    origins_ = AllowedOrigins::Parse(list).value();
    Start({}, {{.path = "/api", .http = &orders_}, {.path = "/ws", .websocket = &echo_}});
  }
  std::string Send(std::string_view method, std::string_view target, std::string_view fields) {
    Connection connection(port());
    connection.Send(std::string(method) + " " + std::string(target) +
                    " HTTP/1.1\r\nHost: exchange.example:8080\r\nContent-Length: 0\r\n" +
                    std::string(fields) + "\r\n");
    return connection.ReadResponse();
  }
  std::string SendFrom(std::string_view origin) {
    return Send("POST", "/api/v3/order", "Origin: " + std::string(origin) + "\r\n");
  }

  std::atomic<int> handled_{0};
  FunctionHandler orders_{[this](const HttpRequest&, const std::shared_ptr<HttpResponder>& to) {
    ++handled_;
    to->Send({.status = 400, .body = "{}"});
  }};
  EchoHandler echo_;
};

TEST_F(WebOriginsTest, AllowsEveryOriginByDefault) {
  StartWith("*");
  const auto readable = AllOf(HasSubstr("\r\nAccess-Control-Allow-Origin: *\r\n"),
                              HasSubstr("\r\nAccess-Control-Expose-Headers: *\r\n"));
  EXPECT_THAT(
      Send("OPTIONS", "/api/v3/order", kPage),
      AllOf(StartsWith("HTTP/1.1 204 "), readable,
            HasSubstr("\r\nAccess-Control-Allow-Methods: GET, HEAD, POST, PUT, DELETE\r\n")));
  for (const char* method : {"GET", "POST", "PUT", "DELETE"}) {
    EXPECT_THAT(Send(method, "/api/v3/order", kPage), AllOf(StartsWith("HTTP/1.1 400 "), readable))
        << method;
  }
  EXPECT_EQ(handled_, 4);
  EXPECT_THAT(Send("POST", "/nothing", kPage), AllOf(StartsWith("HTTP/1.1 404 "), readable));
  EXPECT_THAT(Send("GET", "/metrics", kPage), Not(HasSubstr("Access-Control")));
  EXPECT_THAT(Send("GET", "/ws", std::string(kPage) + std::string(kUpgrade)),
              StartsWith("HTTP/1.1 101 "));
}

TEST_F(WebOriginsTest, UnlistedOriginMayOnlyReadPublicData) {
  StartWith("https://other.example");
  EXPECT_THAT(Send("OPTIONS", "/api/v3/order", kPage),
              AllOf(StartsWith("HTTP/1.1 403 "), Not(HasSubstr("Access-Control"))));
  for (const char* method : {"POST", "PUT", "DELETE"}) {
    EXPECT_THAT(Send(method, "/api/v3/order", kPage),
                AllOf(StartsWith("HTTP/1.1 403 "), HasSubstr(R"({"code":-1002,"msg":"Nothing was)"),
                      HasSubstr("\r\nAccess-Control-Allow-Origin: *\r\n")))
        << method;
  }
  EXPECT_THAT(Send("GET", "/ws", std::string(kPage) + std::string(kUpgrade)),
              StartsWith("HTTP/1.1 403 "));
  EXPECT_THAT(Send("GET", "/api/v3/account?timestamp=1&signature=0", kPage),
              StartsWith("HTTP/1.1 403 "));
  EXPECT_THAT(Send("GET", "/api/v3/account", std::string(kPage) + "X-MBX-APIKEY: k\r\n"),
              StartsWith("HTTP/1.1 403 "));
  EXPECT_EQ(handled_, 0);
  EXPECT_THAT(
      Send("GET", "/api/v3/depth?symbol=BTCUSDT", kPage),
      AllOf(StartsWith("HTTP/1.1 400 "), HasSubstr("\r\nAccess-Control-Allow-Origin: *\r\n")));
  EXPECT_EQ(handled_, 1);
}

TEST_F(WebOriginsTest, ListAcceptsCommonNotations) {
  StartWith(" https://Trade.example:443/, http://127.0.0.1:3000,http://[::1]:80");
  for (const char* allowed : {"https://trade.example", "http://127.0.0.1:3000", "http://[::1]",
                              "http://exchange.example:8080", "https://Exchange.example:8080"}) {
    EXPECT_THAT(SendFrom(allowed), StartsWith("HTTP/1.1 400 ")) << allowed;
  }
  for (const char* other :
       {"http://trade.example", "https://trade.example:444", "https://trade.example.evil",
        "http://127.0.0.1:30000", "http://exchange.example", "null", "trade.example:443"}) {
    EXPECT_THAT(SendFrom(other), StartsWith("HTTP/1.1 403 ")) << other;
  }
  EXPECT_THAT(Send("POST", "/api/v3/order", ""), StartsWith("HTTP/1.1 400 ")) << "not a browser";
}

// After a redirect from another node, a browser sends "null" as the Origin.
TEST_F(WebOriginsTest, UsesTheRefererAfterARedirect) {
  StartWith("https://trade.example");
  const auto send = [this](std::string_view method, std::string_view referer) {
    return Send(method, "/api/v3/order",
                "Origin: null\r\nReferer: " + std::string(referer) + "\r\n");
  };
  for (const char* allowed : {"https://trade.example/", "https://trade.example",
                              "https://trade.example/orders?of=https://other.example/"}) {
    EXPECT_THAT(send("OPTIONS", allowed), StartsWith("HTTP/1.1 204 ")) << allowed;
    EXPECT_THAT(send("POST", allowed), StartsWith("HTTP/1.1 400 ")) << allowed;
  }
  for (const char* other : {"", "null", "https://other.example/", "https://trade.example.evil/",
                            "https://other.example/https://trade.example/",
                            "https://trade.example@other.example/", "about:blank"}) {
    EXPECT_THAT(send("POST", other), StartsWith("HTTP/1.1 403 ")) << other;
  }
}

TEST_F(WebOriginsTest, EmptyListAllowsOnlyTheSameOrigin) {
  StartWith("");
  EXPECT_THAT(SendFrom("https://trade.example"), StartsWith("HTTP/1.1 403 "));
  EXPECT_THAT(SendFrom("http://exchange.example:8080"), StartsWith("HTTP/1.1 400 "));
}

TEST(AllowedOriginsTest, ErrorNamesTheInvalidEntry) {
  for (const std::string invalid :
       {"trade.example", "localhost:3000", "https://trade.example/app", "https://*.example",
        "https://", "ftp://trade.example", "wss://trade.example", "*", "null"}) {
    const auto parsed = AllowedOrigins::Parse("https://good.example," + invalid);
    ASSERT_FALSE(parsed.has_value()) << invalid;
    EXPECT_THAT(parsed.error().message(), HasSubstr("'" + invalid + "' is not an origin"));
  }
}

}  // namespace
}  // namespace lockstep
