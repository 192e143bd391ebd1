// Tests HttpClient against WebServer, with and without TLS.
#include "net/client/http_client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <future>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "net/io_thread.h"
#include "net/tls/trust.h"
#include "net/web/web_fixture_for_test.h"
#include "net/web_handler.h"
#include "testing/support/local_listener.h"
#include "testing/support/temporary_directory.h"
#include "testing/support/test_certificate.h"

namespace lockstep {
namespace {

using testing::HasSubstr;

class HttpClientTest : public WebTest {
 protected:
  HttpClientTest() { loop_.Start(); }
  ~HttpClientTest() override {
    loop_.Stop();
    Stop();
  }

  void StartEcho() { Start({.max_body_bytes = 4U << 20U}, {{.path = "/echo", .http = &echo_}}); }
  // Starts a TLS server with a certificate issued to `name`.
  void StartSecure(const std::string& name) {
    testing_support::WriteCertificate(directory_.path(), name);
    tls_ = {.chain = directory_.Path("chain.pem"), .key = directory_.Path("key.pem")};
    StartEcho();
  }
  Result<HttpResult> PostEcho(const std::string& host, const std::string& body = "hello") {
    std::promise<Result<HttpResult>> response;
    loop_.Post([&] {
      client_.Send({.address = host + ":" + std::to_string(port()),
                    .method = HttpMethod::kPost,
                    .target = "/echo",
                    .body = body,
                    .timeout = std::chrono::seconds(10)},
                   [&](Result<HttpResult> result) { response.set_value(std::move(result)); });
    });
    return response.get_future().get();
  }

  TemporaryDirectory directory_;
  FunctionHandler echo_{[](const HttpRequest& request, const std::shared_ptr<HttpResponder>& to) {
    to->Send({.body = std::string(request.Header("Host")) + " " + std::string(request.body())});
  }};
  IoThread loop_;
  HttpClient client_{loop_};
};

TEST_F(HttpClientTest, ReusesTlsConnections) {
  StartSecure("server");
  ASSERT_TRUE(TrustOnly(tls_.chain).ok());
  const std::string authority = "127.0.0.1:" + std::to_string(port());
  for (int i = 0; i < 3; ++i) {
    const auto response = PostEcho("https://127.0.0.1");
    ASSERT_TRUE(response.has_value()) << response.error().message();
    EXPECT_EQ(response->status, 200U);
    EXPECT_EQ(response->body, authority + " hello");
  }
  EXPECT_EQ(counters().connections_accepted.load(), 1U);
  ASSERT_TRUE(PostEcho("https://localhost").has_value());
  // Larger than socket buffers and TLS records.
  const std::string large(3U << 20U, 'x');
  const auto response = PostEcho("https://127.0.0.1", large);
  ASSERT_TRUE(response.has_value()) << response.error().message();
  EXPECT_TRUE(response->body == authority + " " + large);
}

TEST_F(HttpClientTest, SendsPlaintextRequests) {
  StartEcho();
  const std::string large(3U << 20U, 'x');
  for (const char* host : {"127.0.0.1", "http://127.0.0.1"}) {
    const auto response = PostEcho(host, large);
    ASSERT_TRUE(response.has_value()) << response.error().message();
    EXPECT_TRUE(response->body.ends_with(large));
  }
  // An https:// request must not fall back to plaintext.
  const auto refused = PostEcho("https://127.0.0.1");
  ASSERT_FALSE(refused.has_value());
  EXPECT_EQ(refused.error().code(), StatusCode::kUnavailable);
}

// Caller-supplied text must not be able to inject a second request.
TEST_F(HttpClientTest, RejectsRequestInjection) {
  StartEcho();
  const auto send = [&](const std::string& target, const std::string& name,
                        const std::string& value) {
    std::promise<Result<HttpResult>> response;
    loop_.Post([&] {
      client_.Send({.address = "127.0.0.1:" + std::to_string(port()),
                    .target = target,
                    .headers = {{name, value}}},
                   [&](Result<HttpResult> result) { response.set_value(std::move(result)); });
    });
    return response.get_future().get();
  };
  EXPECT_TRUE(send("/echo?a=%0d%0a", "X-Name", "a value\twith all that it may have: \xC3\xA9"));
  for (const std::string target :
       {"", "echo", "/echo HTTP/1.1\r\n\r\nGET /", "/echo x", "/echo\n", "/echo\x7f"}) {
    const auto refused = send(target, "X-Name", "value");
    ASSERT_FALSE(refused.has_value()) << target;
    EXPECT_EQ(refused.error().code(), StatusCode::kInvalidArgument);
  }
  EXPECT_FALSE(send("/echo", "X-Name", "value\r\nX-Forwarded-For: 1.2.3.4"));
  EXPECT_FALSE(send("/echo", "X-Name: value\r\nX-Other", "value"));
  EXPECT_FALSE(send("/echo", "", "value"));
  EXPECT_EQ(counters().requests.load(), 1U);
}

// The server dies while handling the second request. That request's outcome is unknown, even though
// the next connection is refused.
TEST_F(HttpClientTest, InterruptedRequestHasAnUnknownOutcome) {
  testing_support::LocalListener listener;
  std::jthread server([&] {
    const FileDescriptor peer = listener.Accept();
    std::array<char, 4'096> bytes{};
    EXPECT_GT(read(peer.get(), bytes.data(), bytes.size()), 0);
    constexpr std::string_view kResponse = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
    EXPECT_EQ(write(peer.get(), kResponse.data(), kResponse.size()), std::ssize(kResponse));
    EXPECT_GT(read(peer.get(), bytes.data(), bytes.size()), 0);
    listener.Close();
  });
  const auto send = [&] {
    std::promise<Result<HttpResult>> response;
    loop_.Post([&] {
      client_.Send(
          {.address = listener.address(), .target = "/", .timeout = std::chrono::seconds(10)},
          [&](Result<HttpResult> result) { response.set_value(std::move(result)); });
    });
    return response.get_future().get();
  };
  EXPECT_TRUE(send());
  const auto broken = send();
  ASSERT_FALSE(broken.has_value());
  EXPECT_EQ(broken.error().code(), StatusCode::kIoError) << broken.error().message();
  const auto refused = send();
  ASSERT_FALSE(refused.has_value());
  EXPECT_EQ(refused.error().code(), StatusCode::kUnavailable);
}

TEST_F(HttpClientTest, SendsNothingToAnUntrustedServer) {
  StartSecure("server");
  const TemporaryDirectory elsewhere;
  testing_support::WriteCertificate(elsewhere.path(), "somebody else");
  ASSERT_TRUE(TrustOnly(elsewhere.Path("chain.pem")).ok());
  testing::internal::CaptureStderr();
  for (int i = 0; i < 2; ++i) {
    const auto untrusted = PostEcho("https://127.0.0.1");
    ASSERT_FALSE(untrusted.has_value());
    EXPECT_EQ(untrusted.error().code(), StatusCode::kUnavailable);
    EXPECT_THAT(untrusted.error().message(), HasSubstr("certificate verify failed"));
  }
  // The CA is trusted, but the certificate does not cover this host name.
  ASSERT_TRUE(TrustOnly(tls_.chain).ok());
  const auto misnamed = PostEcho("https://127.1");
  ASSERT_FALSE(misnamed.has_value());
  EXPECT_THAT(misnamed.error().message(), HasSubstr("ostname mismatch"));
  EXPECT_EQ(counters().requests.load(), 0U);
  ASSERT_TRUE(PostEcho("https://127.0.0.1").has_value());
  // The client logs one line when the problem starts and one when it clears.
  const std::string port_text = std::to_string(port());
  EXPECT_THAT(testing::internal::GetCapturedStderr(),
              testing::MatchesRegex(
                  "[^ ]+ WARN tls: https://127.0.0.1:" + port_text +
                  " is refused: certificate verify failed: self-signed certificate\n"
                  "[^ ]+ WARN tls: https://127.1:" +
                  port_text + " is refused: certificate verify failed: hostname mismatch\n" +
                  "[^ ]+ INFO tls: https://127.0.0.1:" + port_text + " is no longer refused\n"));
}

}  // namespace
}  // namespace lockstep
