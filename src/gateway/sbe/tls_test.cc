// The binary gateway over TLS, with OpenSSL's own client and with plaintext clients.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <thread>

#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/Challenge.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/LogonAck.h"
#include "protocol/frame.h"
#include "testing/support/temporary_directory.h"
#include "testing/support/test_certificate.h"
#include "testing/support/tls_connection.h"

namespace lockstep {
namespace {

using testing::HasSubstr;
using testing_support::TlsConnection;

class SbeTlsTest : public testing::Test {
 protected:
  SbeTlsTest() { testing_support::WriteCertificate(directory_.path(), "exchange"); }

  [[nodiscard]] CertificateFiles files() const {
    return {.chain = directory_.Path("chain.pem"), .key = directory_.Path("key.pem")};
  }
  static Bytes Receive(TlsConnection& connection) {
    const std::string head = connection.ReadBytes(kFrameHeaderBytes);
    if (head.size() < kFrameHeaderBytes) {
      return {};
    }
    const FrameHeader header = ReadFrameHeader(std::as_bytes(std::span(head)));
    const std::string body = connection.ReadBytes(header.length - kFrameHeaderBytes);
    const auto bytes = std::as_bytes(std::span(body));
    return {bytes.begin(), bytes.end()};
  }
  static void Send(const TlsConnection& connection, const Bytes& message) {
    const Bytes framed = Framed(message);
    connection.Send({reinterpret_cast<const char*>(framed.data()), framed.size()});
  }
  static void LogOn(const GatewayFixture& fixture, TlsConnection& connection,
                    const WireLogon& options = {}) {
    const Bytes challenge = Receive(connection);
    ASSERT_EQ(TemplateOf(challenge), sbe::Challenge::sbeTemplateId());
    Send(connection, fixture.LogonMessage(challenge, fixture.trader, options));
    ASSERT_EQ(TemplateOf(Receive(connection)), sbe::LogonAck::sbeTemplateId());
  }
  TemporaryDirectory directory_;
  GatewayLimits limits_;
};

TEST_F(SbeTlsTest, CarriesOrders) {
  GatewayFixture fixture(limits_, nullptr, std::size_t{1} << 16U, nullptr, nullptr, files());
  TlsConnection client(fixture.server->port());
  ASSERT_TRUE(client.is_secure());
  LogOn(fixture, client);
  for (std::uint64_t request = 1; request <= 3; ++request) {
    Send(client, NewOrderMessage(request));
    const Bytes report = Receive(client);
    ASSERT_EQ(TemplateOf(report), sbe::ExecutionReport::sbeTemplateId());
    EXPECT_EQ(Decode<sbe::ExecutionReport>(report).reply().requestIdLow(), request);
    client.RenewKeys();  // in the middle of the session
  }
  Send(client, LogoutMessage());
  while (!Receive(client).empty()) {
  }
  EXPECT_TRUE(client.closed()) << "a graceful close";
}

// A client starts reading late, with more events than the socket, a TLS record and the window hold.
TEST_F(SbeTlsTest, SlowReaderLosesNothing) {
  constexpr int kEvents = 40'000;
  constexpr int kBatchSize = 1'000;
  GatewayFixture fixture(limits_, nullptr, std::size_t{1} << 16U, nullptr, nullptr, files());
  TlsConnection client(fixture.server->port());
  LogOn(fixture, client);
  for (int i = 0; i < kEvents / kBatchSize; ++i) {
    fixture.engine->EmitNumbered(AccountId(1), kBatchSize);
  }
  for (std::uint64_t expected = 1; expected <= kEvents;) {
    const Bytes message = Receive(client);
    ASSERT_FALSE(message.empty());
    if (const std::uint64_t sequence = PrivateSequenceOf(message); sequence != 0) {
      ASSERT_EQ(sequence, expected);
      ++expected;
    }
  }
}

TEST_F(SbeTlsTest, ClientWithoutSupportedTlsIsDisconnected) {
  limits_.logon_timeout_ns = 300'000'000;
  GatewayFixture fixture(limits_, nullptr, std::size_t{1} << 16U, nullptr, nullptr, files());
  EXPECT_FALSE(TlsConnection(fixture.server->port(), TLS1_2_VERSION).is_secure());
  WireClient silent = fixture.Connect();
  EXPECT_TRUE(silent.Receive().empty()) << "nothing is sent without TLS";
  WireClient plain = fixture.Connect();
  plain.SendMessage(HeartbeatMessage(true));
  EXPECT_TRUE(plain.Receive().empty());
  EXPECT_EQ(fixture.server->counters().connections_open.load(), 0U);
  // The three connections' slots are free again.
  EXPECT_TRUE(TlsConnection(fixture.server->port()).is_secure());
}

TEST_F(SbeTlsTest, ClientOverTheLimitReceivesTheReasonOverTls) {
  limits_.max_connections_per_address = 1;
  GatewayFixture fixture(limits_, nullptr, std::size_t{1} << 16U, nullptr, nullptr, files());
  TlsConnection first(fixture.server->port());
  LogOn(fixture, first);
  TlsConnection second(fixture.server->port());
  ASSERT_TRUE(second.is_secure());
  ExpectReject(Receive(second), sbe::SessionError::TOO_MANY_CONNECTIONS, true);
  EXPECT_TRUE(Receive(second).empty());
}

TEST_F(SbeTlsTest, NewConnectionsUseARenewedCertificate) {
  GatewayFixture fixture(limits_, nullptr, std::size_t{1} << 16U, nullptr, nullptr, files());
  TlsConnection old(fixture.server->port());
  LogOn(fixture, old);
  testing_support::WriteCertificate(directory_.path(), "next");
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
  while (TlsConnection(fixture.server->port()).ServerName() != "next") {
    ASSERT_LT(std::chrono::steady_clock::now(), end);
    std::this_thread::yield();
  }
  EXPECT_EQ(old.ServerName(), "exchange");
  Send(old, NewOrderMessage(1));
  EXPECT_EQ(TemplateOf(Receive(old)), sbe::ExecutionReport::sbeTemplateId());
}

TEST_F(SbeTlsTest, ListenFailsWithoutTheCertificate) {
  IngressRing commands(1U << 16U);
  IngressRing queries(1U << 16U);
  EventRing events(1U << 16U, 1'000'000'000, [] {});
  const auto keys = EmbeddedKeyStore::Open(directory_.path());
  ASSERT_TRUE(keys);
  const SystemClock clock;
  SbeServerConfig config;
  config.tls = {.chain = directory_.Path("nothing.pem"), .key = directory_.Path("key.pem")};
  SbeServer server(config, clock, **keys, commands, queries, {&events.Attach()}, nullptr);
  server.Start();
  const Status listening = server.Listen();
  EXPECT_EQ(listening.code(), StatusCode::kInvalidArgument);
  EXPECT_THAT(listening.message(), HasSubstr("nothing.pem"));
}

}  // namespace
}  // namespace lockstep
