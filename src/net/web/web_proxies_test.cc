// Tests client identification through trusted and untrusted proxies.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "net/web/trusted_proxies.h"
#include "net/web/web_fixture_for_test.h"
#include "net/web/web_limits.h"
#include "net/web_handler.h"

namespace lockstep {
namespace {

using testing::EndsWith;
using testing::StartsWith;

class WebProxiesTest : public WebTest {
 protected:
  ~WebProxiesTest() override { Stop(); }

  void StartTrusting(std::string_view list, const WebLimits& limits = {}) {
    proxies_ = TrustedProxies::Parse(list).value();
    Start(limits, {{.path = "/who", .http = &who_}, {.path = "/ws", .websocket = &echo_}});
  }
  static std::string GetWho(Connection& connection, std::string_view fields) {
    connection.Send("GET /who HTTP/1.1\r\nHost: x\r\n" + std::string(fields) + "\r\n");
    return connection.ReadResponse();
  }

  FunctionHandler who_{[](const HttpRequest& request, const std::shared_ptr<HttpResponder>& to) {
    to->Send({.body = std::string(request.peer_address())});
  }};
  EchoHandler echo_;
};

TEST_F(WebProxiesTest, OneProxyConnectionCarriesManyClients) {
  StartTrusting("127.0.0.1");
  Connection connection(port());
  EXPECT_THAT(GetWho(connection, "X-Forwarded-For: 192.0.2.1\r\n"), EndsWith("\r\n\r\n192.0.2.1"));
  EXPECT_THAT(GetWho(connection, "x-forwarded-for: 2001:db8::1\r\n"),
              EndsWith("\r\n\r\n2001:db8::1"));
  // A proxy may add its own line after the client's.
  EXPECT_THAT(GetWho(connection, "X-Forwarded-For: 203.0.113.9\r\nX-Forwarded-For: 192.0.2.2\r\n"),
              EndsWith("\r\n\r\n192.0.2.2"));
  EXPECT_THAT(GetWho(connection, ""), EndsWith("\r\n\r\n127.0.0.1"));
}

TEST_F(WebProxiesTest, IgnoresTheHeaderFromUntrustedPeers) {
  StartTrusting("127.0.0.2,192.0.2.0/24");
  Connection connection(port());
  EXPECT_THAT(GetWho(connection, "X-Forwarded-For: 192.0.2.1\r\n"), EndsWith("\r\n\r\n127.0.0.1"));
  Connection socket(port());
  EXPECT_THAT(socket.Upgrade("/ws", "X-Forwarded-For: 192.0.2.1\r\n"), StartsWith("HTTP/1.1 101 "));
  EXPECT_EQ(socket.ReadText(), "at /ws");
  socket.Send(testing_support::ClientText("who"));
  EXPECT_EQ(socket.ReadText(), "127.0.0.1");
}

TEST_F(WebProxiesTest, WebSocketReportsTheForwardedAddress) {
  StartTrusting("127.0.0.1");
  Connection socket(port());
  EXPECT_THAT(socket.Upgrade("/ws", "X-Forwarded-For: 192.0.2.1\r\n"), StartsWith("HTTP/1.1 101 "));
  EXPECT_EQ(socket.ReadText(), "at /ws");
  socket.Send(testing_support::ClientText("who"));
  EXPECT_EQ(socket.ReadText(), "192.0.2.1");
}

TEST_F(WebProxiesTest, PerAddressLimitAppliesToTheClientNotTheProxy) {
  StartTrusting("127.0.0.1", {.max_connections_per_address = 1});
  std::vector<std::unique_ptr<Connection>> requests;
  for (int i = 0; i < 5; ++i) {
    requests.push_back(std::make_unique<Connection>(port()));
    EXPECT_THAT(GetWho(*requests.back(), "X-Forwarded-For: 192.0.2.1\r\n"),
                EndsWith("\r\n\r\n192.0.2.1"));
  }
  auto first = std::make_unique<Connection>(port());
  EXPECT_THAT(first->Upgrade("/ws", "X-Forwarded-For: 192.0.2.1\r\n"), StartsWith("HTTP/1.1 101 "));
  Connection second(port());
  EXPECT_THAT(second.Upgrade("/ws", "X-Forwarded-For: 192.0.2.1\r\n"), StartsWith("HTTP/1.1 503 "));
  Connection other(port());
  EXPECT_THAT(other.Upgrade("/ws", "X-Forwarded-For: 192.0.2.2\r\n"), StartsWith("HTTP/1.1 101 "));
  // The slot is free again once the connection has closed.
  first.reset();
  std::string response;
  while (!response.starts_with("HTTP/1.1 101 ")) {
    Connection again(port());
    response = again.Upgrade("/ws", "X-Forwarded-For: 192.0.2.1\r\n");
    ASSERT_TRUE(response.starts_with("HTTP/1.1 101 ") || response.starts_with("HTTP/1.1 503 "));
  }
}

}  // namespace
}  // namespace lockstep
