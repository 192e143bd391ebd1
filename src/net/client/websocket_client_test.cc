#include "net/client/websocket_client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <random>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "net/websocket_frame.h"
#include "net/websocket_reader.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using Messages = WebSocketClient::Messages;

// Builds a server frame. `first`: 0x81 text, 0x01 first fragment, 0x88 close, 0x89 ping.
std::string ServerFrame(unsigned first, std::string_view payload) {
  const WebSocketHeader header = MakeWebSocketHeader(WebSocketOpcode::kText, payload.size());
  std::string frame(header.text());
  frame[0] = static_cast<char>(first);
  return frame.append(payload);
}

// Returns the client's pending output and marks it as sent.
std::string TakeUnsent(WebSocketClient& client) {
  std::string unsent(client.unsent());
  client.Sent(unsent.size());
  return unsent;
}

// Builds the server's response to the client's handshake.
std::string Accept(WebSocketClient& client) {
  const std::string request = TakeUnsent(client);
  constexpr std::string_view kKey = "Sec-WebSocket-Key: ";
  const std::size_t key = request.find(kKey) + kKey.size();
  return "HTTP/1.1 101 Switching Protocols\r\nUpgrade: WebSocket\r\nConnection: upgrade\r\n"
         "Sec-WebSocket-Accept: " +
         WebSocketAcceptValue(request.substr(key, request.find('\r', key) - key)) + "\r\n\r\n";
}

// Returns a trace of how a client handles `bytes`, delivered in pieces that end at `cuts`.
std::vector<std::string> Trace(std::string_view bytes, const std::vector<std::size_t>& cuts = {}) {
  WebSocketClient client("h:1", "/ws", Messages::kText);
  const std::string response = Accept(client);
  const std::string all = response + std::string(bytes);
  std::vector<std::string> trace;
  WebSocketReader server(1'000);
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= cuts.size(); ++i) {
    const std::size_t end = i == cuts.size() ? all.size() : std::min(cuts[i], all.size());
    client.Receive(std::string_view(all).substr(begin, end - begin));
    begin = end;
    while (const auto message = client.Next()) {
      trace.push_back("message " + std::string(*message));
    }
  }
  std::string sent = TakeUnsent(client);
  for (std::span<char> rest = sent; !rest.empty();) {
    const auto frame = server.Next(rest);
    EXPECT_NE(frame.kind, WebSocketReader::Kind::kNeedsMore);
    EXPECT_NE(frame.kind, WebSocketReader::Kind::kError) << frame.reason;
    trace.push_back("sent " + std::to_string(static_cast<int>(frame.kind)) + " " +
                    std::string(frame.payload) + std::to_string(static_cast<int>(frame.code)));
    if (frame.used == 0) {
      break;
    }
    rest = rest.subspan(frame.used);
  }
  trace.push_back("end " + client.end().message());
  return trace;
}

TEST(WebSocketClientTest, HandshakeFollowsTheRfc) {
  WebSocketClient client("host:8080", "/ws?a=b", Messages::kText, {{"X-Forwarded-For", "1.2.3.4"}});
  const std::string request(client.unsent());
  EXPECT_TRUE(request.starts_with("GET /ws?a=b HTTP/1.1\r\nHost: host:8080\r\n")) << request;
  for (const char* header : {"Upgrade: websocket", "Connection: Upgrade",
                             "X-Forwarded-For: 1.2.3.4", "Sec-WebSocket-Version: 13"}) {
    EXPECT_THAT(request, HasSubstr(std::string("\r\n") + header + "\r\n"));
  }
  EXPECT_NE(WebSocketClient("host:8080", "/", Messages::kText).unsent(),
            WebSocketClient("host:8080", "/", Messages::kText).unsent())
      << "each client has its own key";
  client.Send("early");
  EXPECT_EQ(client.unsent(), request) << "nothing is sent before the server has accepted";
  client.Receive(Accept(client));
  EXPECT_TRUE(client.is_open());
  EXPECT_EQ(client.unsent().size(), 2U + 4U + 5U);
  // The example of RFC 6455 §1.3.
  EXPECT_EQ(WebSocketAcceptValue("dGhlIHNhbXBsZSBub25jZQ=="), "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
}

TEST(WebSocketClientTest, RejectsInvalidHandshakeResponses) {
  const auto end_after = [](const std::string& from, const std::string& to) {
    WebSocketClient client("h:1", "/", Messages::kText);
    std::string response = Accept(client);
    response.replace(response.find(from), from.size(), to);
    client.Receive(response);
    EXPECT_FALSE(client.is_open()) << response;
    return client.end().code();
  };
  EXPECT_EQ(end_after("101 Switching Protocols", "503 Busy"), StatusCode::kInvalidArgument);
  EXPECT_EQ(end_after("Accept: ", "Accept: x"), StatusCode::kIoError);
  EXPECT_EQ(end_after("Upgrade: WebSocket\r\n", ""), StatusCode::kIoError);
  EXPECT_EQ(end_after("Connection: upgrade", "Connection: close"), StatusCode::kIoError);
  EXPECT_EQ(end_after("\r\n\r\n", "\r\nSec-WebSocket-Extensions: permessage-deflate\r\n\r\n"),
            StatusCode::kIoError);
  EXPECT_EQ(end_after("HTTP/1.1", "SSH-2.0"), StatusCode::kIoError);
  EXPECT_EQ(WebSocketClient("h:1", "/ a", Messages::kText).end().code(),
            StatusCode::kInvalidArgument);
}

TEST(WebSocketClientTest, RepliesToPingAndClose) {
  EXPECT_THAT(Trace(ServerFrame(0x01, "one \xC3") + ServerFrame(0x89, "p") + ServerFrame(0x8A, "") +
                    ServerFrame(0x80, "\xA4") + ServerFrame(0x88, "\x03\xE8why") +
                    ServerFrame(0x81, "too late")),
              ElementsAre("message one \xC3\xA4", "sent 4 p0", "sent 5 1000",
                          "end the server closed the connection: why"));
}

TEST(WebSocketClientTest, ClosesOnProtocolViolations) {
  for (const std::string& bytes : std::vector<std::string>{
           ServerFrame(0x82, "binary"),
           ServerFrame(0x81, "\xFF"),
           ServerFrame(0xC1, "compressed"),
           ServerFrame(0x80, "continues nothing"),
           std::string("\x81\x81 masked"),
           std::string("\x81\x7F\x00\x00\x00\x00\x01\x00\x00\x01", 10),  // 16 MiB and a byte
       }) {
    EXPECT_THAT(Trace(bytes).back(), HasSubstr("violated the WebSocket protocol")) << bytes;
  }
  EXPECT_THAT(Trace(std::string("\x81\x7F\x00\x00\x00\x00\x01\x00\x00\x00", 10)).back(), "end ");
}

// The server sends pings but never reads.
TEST(WebSocketClientTest, PongBacklogIsBounded) {
  WebSocketClient client("h:1", "/", Messages::kText);
  client.Receive(Accept(client));
  const std::string ping = ServerFrame(0x89, std::string(125, 'x'));
  for (int i = 0; i < 20'000; ++i) {
    client.Receive(ping);
    EXPECT_FALSE(client.Next());
  }
  EXPECT_LT(client.unsent().size(), std::size_t{2} << 20U);
}

TEST(WebSocketClientTest, InputMayBeSplitAnywhere) {
  std::mt19937_64 random(12);
  const auto below = [&](std::size_t bound) { return static_cast<std::size_t>(random() % bound); };
  for (int round = 0; round < 5'000; ++round) {
    std::string bytes;
    for (std::size_t frames = 1 + below(6); frames > 0; --frames) {
      constexpr unsigned kFirst[] = {0x81, 0x81, 0x01, 0x00, 0x80, 0x89, 0x8A, 0x88, 0x82};
      const std::string payload(below(3) == 0 ? 126 + below(40) : below(20), 'x');
      bytes += ServerFrame(kFirst[below(std::size(kFirst))], payload);
    }
    if (below(4) == 0) {
      bytes[below(bytes.size())] = static_cast<char>(random());
    }
    std::vector<std::size_t> cuts(below(8));
    std::ranges::generate(cuts, [&] { return below(140 + bytes.size()); });
    std::ranges::sort(cuts);
    ASSERT_EQ(Trace(bytes), Trace(bytes, cuts));
  }
}

}  // namespace
}  // namespace lockstep
