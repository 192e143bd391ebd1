// Tests the server over TLS 1.3, with OpenSSL's client and with curl.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/time_units.h"
#include "net/web/route_table.h"
#include "net/web/web_fixture_for_test.h"
#include "net/web/web_limits.h"
#include "net/web_handler.h"
#include "testing/support/raw_connection.h"
#include "testing/support/temporary_directory.h"
#include "testing/support/test_certificate.h"
#include "testing/support/tls_connection.h"

namespace lockstep {
namespace {

using testing::HasSubstr;
using testing::StartsWith;
using testing_support::ClientFrame;
using testing_support::ClientText;
using testing_support::TlsConnection;

constexpr std::string_view kHealth = "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n";
constexpr std::size_t kBigBytes = std::size_t{24} << 20U;

// The text repeats after a prime number of bytes, so that no TLS record equals the next.
std::string Pattern(std::size_t size) {
  std::string text(size, '\0');
  for (std::size_t i = 0; i < size; ++i) {
    text[i] = static_cast<char>('A' + i % 251 % 50);
  }
  return text;
}

class WebTlsTest : public WebTest {
 protected:
  WebTlsTest() {
    std::signal(SIGPIPE, SIG_IGN);  // OpenSSL's client writes without MSG_NOSIGNAL
    testing_support::WriteCertificate(directory_.path(), "first");
    tls_ = {.chain = directory_.Path("chain.pem"), .key = directory_.Path("key.pem")};
  }
  ~WebTlsTest() override { Stop(); }

  void StartAll(const WebLimits& limits = {}) {
    Start(limits, {{.path = "/big", .http = &big_},
                   {.path = "/ws", .websocket = &echo_, .websocket_loop = WebLoopName::kStream},
                   {.path = "/ws-api", .websocket = &echo_}});
  }
  // Requests /healthz with curl. Returns the exit code and stores what curl printed in `output`.
  int Curl(const std::string& options, std::string& output) {
    const std::string to = directory_.Path("curl");
    const std::string command = "curl -sS " + options + " --cacert " + tls_.chain +
                                " https://localhost:" + std::to_string(port()) + "/healthz >" + to +
                                " 2>&1";
    const int status = std::system(command.c_str());
    std::ifstream file(to);
    output.assign(std::istreambuf_iterator<char>(file), {});
    return WEXITSTATUS(status);
  }

  TemporaryDirectory directory_;
  FunctionHandler big_{[](const HttpRequest&, const std::shared_ptr<HttpResponder>& responder) {
    responder->Send({.body = Pattern(kBigBytes)});
  }};
  EchoHandler echo_;
};

TEST_F(WebTlsTest, AcceptsOnlyTls13) {
  StartAll();
  std::string output;
  EXPECT_EQ(Curl("--tlsv1.3", output), 0) << output;
  EXPECT_EQ(output, "ok\n");
  constexpr int kNoCommonVersion = 35;
  EXPECT_EQ(Curl("--tls-max 1.2", output), kNoCommonVersion);
  EXPECT_THAT(output, HasSubstr("protocol version"));
  for (const int version : {TLS1_2_VERSION, TLS1_1_VERSION, TLS1_VERSION}) {
    EXPECT_FALSE(TlsConnection(port(), version).is_secure());
  }
  TlsConnection newest(port());
  newest.Send(kHealth);
  EXPECT_THAT(newest.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
  EXPECT_EQ(counters().tls_handshakes.load(), 2U);
}

TEST_F(WebTlsTest, ReloadedCertificateAppliesOnlyToNewConnections) {
  StartAll();
  TlsConnection old(port());
  EXPECT_EQ(old.ServerName(), "first");
  // The key belongs to another certificate, as if only one file had been copied.
  const std::string good_key = directory_.Path("good");
  std::filesystem::copy(tls_.key, good_key);
  testing_support::WriteCertificate(directory_.path(), "second");
  std::filesystem::copy(tls_.key, directory_.Path("second"));
  std::filesystem::copy(good_key, tls_.key, std::filesystem::copy_options::overwrite_existing);
  while (counters().tls_certificates_refused.load() == 0) {
    std::this_thread::yield();
  }
  EXPECT_EQ(TlsConnection(port()).ServerName(), "first");
  std::filesystem::rename(directory_.Path("second"), tls_.key);
  std::string name;
  for (const auto begun = std::chrono::steady_clock::now();
       name != "second" && std::chrono::steady_clock::now() - begun < std::chrono::seconds(10);) {
    name = TlsConnection(port()).ServerName();
  }
  EXPECT_EQ(name, "second");
  old.Send(kHealth);
  EXPECT_THAT(old.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
}

TEST_F(WebTlsTest, InvalidCertificateFilesAreNamedInTheError) {
  const auto why = [this] {
    const auto started = ServerCertificate::Load(tls_);
    return started ? "" : started.error().message();
  };
  EXPECT_EQ(why(), "");
  const CertificateFiles good = tls_;
  tls_.key = good.chain;
  EXPECT_EQ(why(), good.chain + ": no private key in PEM, or one with a password");
  tls_ = {.chain = good.key, .key = good.key};
  EXPECT_EQ(why(), good.key + ": no certificate in PEM");
  tls_ = {.chain = good.chain, .key = "/none"};
  EXPECT_EQ(why(), "/none: No such file or directory");
  tls_ = {.chain = good.chain, .key = ""};
  EXPECT_EQ(why(), "TLS needs both a certificate and its key");
  const TemporaryDirectory other;
  testing_support::WriteCertificate(other.path(), "other");
  tls_ = {.chain = good.chain, .key = other.Path("key.pem")};
  EXPECT_EQ(why(), tls_.key + ": is not the key of " + tls_.chain);
}

TEST_F(WebTlsTest, ASlowOrSilentHandshakeIsDropped) {
  StartAll({.request_timeout_ns = 200 * kNsPerMs, .tick_ns = 20 * kNsPerMs});
  Connection silent(port());
  Connection half(port());
  half.Send("\x16\x03\x01\x02");  // the beginning of a ClientHello
  EXPECT_EQ(silent.ReadToEnd(), "");
  EXPECT_EQ(half.ReadToEnd(), "");
  EXPECT_EQ(counters().timeouts.load(), 2U);
  // The request timeout still applies after the handshake.
  TlsConnection mute(port());
  EXPECT_EQ(mute.ReadToEnd(), "");
  EXPECT_TRUE(mute.closed());
}

TEST_F(WebTlsTest, PlaintextClientGetsAnExplanation) {
  StartAll();
  EXPECT_THAT(Exchange(kHealth), HasSubstr("This port speaks TLS: use https:// or wss://."));
  Connection junk(port());
  junk.Send("no hello at all, and no HTTP");
  junk.ReadToEnd();
  EXPECT_TRUE(junk.closed());
  EXPECT_EQ(counters().tls_handshakes_failed.load(), 2U);
}

TEST_F(WebTlsTest, LargeResponseArrivesIntact) {
  StartAll();
  TlsConnection connection(port());
  for (int i = 0; i < 2; ++i) {
    connection.Send("GET /big HTTP/1.1\r\nHost: x\r\n\r\n");
    const std::string response = connection.ReadResponse();
    EXPECT_THAT(response.substr(0, 100), StartsWith("HTTP/1.1 200 "));
    EXPECT_TRUE(response.ends_with(Pattern(kBigBytes)));
  }
  connection.RenewKeys();
  connection.Send(kHealth);
  EXPECT_THAT(connection.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
  // Several requests in one record, and one request in several records.
  connection.Send(std::string(kHealth) + std::string(kHealth));
  EXPECT_THAT(connection.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
  EXPECT_THAT(connection.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
  for (const char byte : kHealth) {
    connection.Send({&byte, 1});
  }
  EXPECT_THAT(connection.ReadResponse(), HasSubstr("\r\n\r\nok\n"));
}

TEST_F(WebTlsTest, AbruptDisconnectLeaksNothing) {
  StartAll();
  {
    TlsConnection leaves(port());
    leaves.Send("GET /big HTTP/1.1\r\nHost: x\r\n\r\n");
    EXPECT_THAT(leaves.ReadUntil("ABC"), StartsWith("HTTP/1.1 200 "));
  }
  {
    TlsConnection websocket(port());
    EXPECT_THAT(websocket.Upgrade("/ws"), StartsWith("HTTP/1.1 101 "));
  }
  while (counters().connections_open.load() != 0 || echo_.open() != 0) {
    std::this_thread::yield();
  }
  std::string output;
  EXPECT_EQ(Curl("", output), 0) << output;
}

TEST_F(WebTlsTest, WebSocketsCarryMessagesOfAnyLengthOnEitherLoop) {
  StartAll();
  for (const char* const path : {"/ws", "/ws-api"}) {
    TlsConnection connection(port());
    EXPECT_THAT(connection.Upgrade(path), StartsWith("HTTP/1.1 101 "));
    EXPECT_EQ(connection.ReadText(), std::string("at ") + path);
    // Sizes around the TLS record length, sent in one write.
    std::string sent;
    for (std::size_t size = 16'370; size < 16'390; ++size) {
      sent += ClientText(Pattern(size));
    }
    connection.Send(sent);
    for (std::size_t size = 16'370; size < 16'390; ++size) {
      ASSERT_EQ(connection.ReadText(), Pattern(size));
    }
    connection.Send(ClientFrame(0x88, "\x03\xE8"));
    EXPECT_EQ(connection.ReadFrame().value().close_code(), 1000U);
  }
}

// A slow reader's queue is dropped at a frame boundary, even though TLS has accepted more bytes
// than the socket.
TEST_F(WebTlsTest, ASlowReaderGetsWholeFramesUpToTheClose) {
  StartAll({.linger_ns = 20'000 * kNsPerMs, .max_outbound_bytes = 1U << 20U});
  std::uint64_t slow = 0;
  for (const std::size_t size : {60'001U, 16'383U, 4'093U}) {
    TlsConnection connection(port());
    EXPECT_THAT(connection.Upgrade("/ws"), StartsWith("HTTP/1.1 101 "));
    EXPECT_EQ(connection.ReadText(), "at /ws");
    const std::string text = ClientText(Pattern(size));
    while (counters().slow_consumers.load() == slow && connection.Send(text)) {
    }
    ++slow;
    unsigned code = 0;
    while (code == 0) {
      const auto frame = connection.ReadFrame();
      ASSERT_TRUE(frame.has_value());
      if (frame->opcode == 8) {
        code = frame->close_code();
      } else {
        ASSERT_EQ(frame->payload, Pattern(size));
      }
    }
    EXPECT_EQ(code, 1008U);
  }
}

TEST_F(WebTlsTest, ProbeIsServedOverTheConnectionLimit) {
  StartAll({.max_connections = 3, .max_connections_per_address = 3, .reserved_connections = 2});
  const std::vector<std::unique_ptr<Connection>> silent = [this] {
    std::vector<std::unique_ptr<Connection>> all;
    constexpr int kConnections = 10;
    all.reserve(kConnections);
    for (int i = 0; i < kConnections; ++i) {
      all.push_back(std::make_unique<Connection>(port()));
    }
    return all;
  }();
  std::string output;
  EXPECT_EQ(Curl("", output), 0) << output;
  EXPECT_EQ(output, "ok\n");
  TlsConnection other(port());
  other.Send("GET /big HTTP/1.1\r\nHost: x\r\n\r\n");
  EXPECT_THAT(other.ReadToEnd(), HasSubstr("Too many connections."));
}

}  // namespace
}  // namespace lockstep
