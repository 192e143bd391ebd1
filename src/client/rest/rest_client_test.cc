#include "client/rest/rest_client.h"

#include <gtest/gtest.h>
#include <sys/socket.h>

#include <array>
#include <cstddef>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "client/rest/rest_request.h"
#include "testing/support/local_listener.h"

namespace lockstep {
namespace {

std::string Http(const std::string& status, const std::string& body) {
  return "HTTP/1.1 " + status + "\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" +
         body;
}

// A server that accepts connections one at a time. On each it sends one scripted response per
// request, then closes the connection. For an empty response it waits until the client closes.
class ScriptedServer {
 public:
  using Responses = std::vector<std::string>;

  explicit ScriptedServer(std::vector<Responses> connections)
      : thread_([this, script = std::move(connections)] {
          for (const Responses& responses : script) {
            Serve(listener_.Accept().get(), responses);
          }
        }) {}
  ~ScriptedServer() {
    if (thread_.joinable()) {
      thread_.join();
    }
  }
  ScriptedServer(const ScriptedServer&) = delete;
  ScriptedServer& operator=(const ScriptedServer&) = delete;

  [[nodiscard]] std::string address() const { return listener_.address(); }
  // Waits for the end of the script, and returns the heads of all requests.
  [[nodiscard]] std::vector<std::string> Requests() {
    thread_.join();
    return requests_;
  }

 private:
  void Serve(int connection, const Responses& responses) {
    for (const std::string& response : responses) {
      std::string request;
      while (!request.contains("\r\n\r\n")) {
        std::array<char, 1'024> buffer{};
        const ssize_t count = recv(connection, buffer.data(), buffer.size(), 0);
        if (count <= 0) {
          return;
        }
        request.append(buffer.data(), static_cast<std::size_t>(count));
      }
      requests_.push_back(request);
      if (response.empty()) {
        std::array<char, 16> buffer{};
        EXPECT_LE(recv(connection, buffer.data(), buffer.size(), 0), 0);
        return;
      }
      EXPECT_EQ(send(connection, response.data(), response.size(), MSG_NOSIGNAL),
                static_cast<ssize_t>(response.size()));
    }
  }

  const testing_support::LocalListener listener_{8};
  std::vector<std::string> requests_;
  std::thread thread_;
};

RestRequest SomeOrder() {
  RestParameters parameters;
  parameters.Add("symbol", "BTCUSDT").AddAmount("quantity", 150'000);
  return MakeSignedRequest(RestMethod::kPost, "/api/v3/order", parameters, {"key", "secret"},
                           1'700'000'000'000'000, 5'000);
}

// The example from the API documentation.
TEST(RestRequest, MatchesTheDocumentedSignature) {
  EXPECT_EQ(SignatureOf("symbol=LTCBTC&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=0.1&"
                        "recvWindow=5000&timestamp=1499827319559",
                        "NhqPtmdSJYdKjVHjA7PZj4Mge3R5YNiP1e3UZjInClVN65XAbvqqM6A7H5fATj0j"),
            "c8db56825ae71d6d79447849e617115f4a920fa2acdcab2b053c4b2838bd6b71");
}

TEST(RestRequest, SignsWhatItSends) {
  const RestRequest request = SomeOrder();
  const std::string signed_text =
      "symbol=BTCUSDT&quantity=0.00150000&recvWindow=5000&timestamp=1700000000000000";
  EXPECT_EQ(request.target,
            "/api/v3/order?" + signed_text + "&signature=" + SignatureOf(signed_text, "secret"));
  EXPECT_EQ(request.api_key, "key");
}

TEST(RestRequest, PercentEncodesReservedCharacters) {
  RestParameters parameters;
  parameters.Add("symbols", R"(["A","B"])").Add("id", "a-b_c.d~e/f:g \xC3\xA9");
  EXPECT_EQ(parameters.text(), "symbols=%5B%22A%22%2C%22B%22%5D&id=a-b_c.d~e%2Ff%3Ag%20%C3%A9");
}

TEST(RestClient, KeepsItsConnection) {
  ScriptedServer server({{Http("200 OK", "{}"), Http("429 Too Many Requests", "no")}});
  RestClient client(server.address());
  const auto first = client.Send(SomeOrder());
  const auto second = client.Send(MakePublicRequest("/api/v3/ping"));
  ASSERT_TRUE(first && second);
  EXPECT_EQ(first->status, 200U);
  EXPECT_EQ(first->body, "{}");
  EXPECT_EQ(second->status, 429U);
  EXPECT_TRUE(second->IsDefinite());
  const auto requests = server.Requests();
  ASSERT_EQ(requests.size(), 2U);
  EXPECT_TRUE(requests[0].starts_with("POST " + SomeOrder().target + " HTTP/1.1\r\n"));
  EXPECT_TRUE(requests[0].contains("X-MBX-APIKEY: key\r\n")) << requests[0];
  EXPECT_TRUE(requests[1].starts_with("GET /api/v3/ping HTTP/1.1\r\n"));
  EXPECT_FALSE(requests[1].contains("X-MBX-APIKEY")) << requests[1];
}

TEST(RestClient, ResendsOnANewConnectionIfTheOldOneIsClosed) {
  ScriptedServer server({{Http("200 OK", "1")}, {Http("200 OK", "2")}});
  RestClient client(server.address());
  ASSERT_TRUE(client.Send(SomeOrder()));
  const auto second = client.Send(SomeOrder());
  ASSERT_TRUE(second) << second.error().message();
  EXPECT_EQ(second->body, "2");
}

TEST(RestClient, ResendsTheSameBytesUntilTheResponseIsDefinite) {
  ScriptedServer server(
      {{Http("503 Service Unavailable", "unknown"), "HTTP/1.1 200"}, {Http("200 OK", "done")}});
  RestClient client(server.address());
  const auto response = client.SendWithRetries(SomeOrder());
  ASSERT_TRUE(response) << response.error().message();
  EXPECT_EQ(response->body, "done");
  const auto requests = server.Requests();
  ASSERT_EQ(requests.size(), 3U);
  EXPECT_EQ(requests[0], requests[1]);
  EXPECT_EQ(requests[0], requests[2]);
}

TEST(RestClient, SendTimesOut) {
  ScriptedServer server({{""}});
  RestClient client(server.address());
  const auto response = client.Send(SomeOrder(), 50);
  ASSERT_FALSE(response);
  EXPECT_EQ(response.error().code(), StatusCode::kUnavailable) << response.error().message();
}

TEST(RestClient, RetriesTimeOut) {
  ScriptedServer server({{Http("503 Service Unavailable", "unknown"), ""}});
  RestClient client(server.address());
  const auto response = client.SendWithRetries(SomeOrder(), 200);
  ASSERT_FALSE(response);
  EXPECT_EQ(response.error().code(), StatusCode::kUnavailable) << response.error().message();
}

// The server rejects a request based on its headers, and closes the connection with the body
// unread.
TEST(RestClient, ReadsAResponseThatArrivesBeforeTheRequestIsFullySent) {
  ScriptedServer server({{Http("413 Payload Too Large", "too large")}});
  RestClient client(server.address());
  const auto response = client.Send({.method = RestMethod::kPost,
                                     .target = "/api/v3/order",
                                     .api_key = {},
                                     .body = std::string(std::size_t{16} << 20U, 'x')});
  ASSERT_TRUE(response) << response.error().message();
  EXPECT_EQ(response->status, 413U);
  EXPECT_EQ(response->body, "too large");
}

TEST(RestClient, ReportsANonHttpResponseAsCorruption) {
  ScriptedServer server({{"SSH-2.0-OpenSSH\r\n\r\n"}});
  RestClient client(server.address());
  const auto response = client.Send(SomeOrder());
  ASSERT_FALSE(response);
  EXPECT_EQ(response.error().code(), StatusCode::kCorruption) << response.error().message();
}

TEST(RestClient, NeedsAnAddressAndAServer) {
  EXPECT_EQ(RestClient("nowhere").Send(SomeOrder()).error().code(), StatusCode::kInvalidArgument);
  std::string closed;
  {
    ScriptedServer server({});
    closed = server.address();
  }
  EXPECT_EQ(RestClient(closed).Send(SomeOrder()).error().code(), StatusCode::kIoError);
}

}  // namespace
}  // namespace lockstep
