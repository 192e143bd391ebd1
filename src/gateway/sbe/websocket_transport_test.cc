// The binary protocol over a WebSocket, with the real gateway.
#include "gateway/sbe/websocket_transport.h"

#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <thread>

#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/Challenge.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/SessionError.h"
#include "protocol/frame.h"
#include "testing/support/raw_connection.h"
#include "testing/support/test_port.h"

namespace lockstep {
namespace {

using testing_support::ClientFrame;
using testing_support::RawConnection;
using testing_support::TestPort;

constexpr unsigned kBinary = 0x82;

class SbeWebSocketTransportTest : public testing::Test {
 protected:
  SbeWebSocketTransportTest() {
    port_.Start({{.path = "/sbe",
                  .websocket = &transport_,
                  .max_messages_per_second = 1'000'000,
                  .is_binary = true}});
  }
  ~SbeWebSocketTransportTest() override { port_.Stop(); }

  // Returns the next binary protocol message; empty if the WebSocket was closed.
  Bytes Receive(RawConnection& connection) {
    for (;;) {
      const auto bytes = std::as_bytes(std::span(received_));
      if (bytes.size() >= kFrameHeaderBytes && bytes.size() >= ReadFrameHeader(bytes).length) {
        const std::size_t length = ReadFrameHeader(bytes).length;
        const Bytes message(bytes.begin() + kFrameHeaderBytes,
                            bytes.begin() + static_cast<std::ptrdiff_t>(length));
        received_.erase(0, length);
        return message;
      }
      const auto frame = connection.ReadFrame();
      if (!frame || frame->opcode != 2) {
        close_code_ = frame ? frame->close_code() : 0;
        return {};
      }
      received_ += frame->payload;
    }
  }
  static std::string Framed(const Bytes& message) {
    const Bytes framed = lockstep::Framed(message);
    return {reinterpret_cast<const char*>(framed.data()), framed.size()};
  }

  GatewayFixture fixture_;
  TestPort port_;
  SbeWebSocketTransport transport_{
      [this](const std::string& peer) { return fixture_.server->Connect(peer); }, port_.trading()};
  std::string received_;
  unsigned close_code_ = 0;
};

TEST_F(SbeWebSocketTransportTest, SessionBehavesAsOverTcp) {
  RawConnection connection(port_.port());
  ASSERT_TRUE(connection.Upgrade("/sbe").starts_with("HTTP/1.1 101 "));
  const Bytes challenge = Receive(connection);
  ASSERT_EQ(TemplateOf(challenge), sbe::Challenge::sbeTemplateId());
  // Binary protocol messages may be split at any point.
  const std::string logon = Framed(fixture_.LogonMessage(challenge, fixture_.trader));
  connection.Send(ClientFrame(kBinary, logon.substr(0, 5)));
  connection.Send(ClientFrame(kBinary, logon.substr(5)));
  ASSERT_EQ(TemplateOf(Receive(connection)), sbe::LogonAck::sbeTemplateId());
  connection.Send(ClientFrame(kBinary, Framed(NewOrderMessage(1)) + Framed(NewOrderMessage(2))));
  EXPECT_EQ(TemplateOf(Receive(connection)), sbe::ExecutionReport::sbeTemplateId());
  EXPECT_EQ(TemplateOf(Receive(connection)), sbe::ExecutionReport::sbeTemplateId());
  // When the gateway ends the session, its last message arrives before the WebSocket closes.
  connection.Send(ClientFrame(kBinary, std::string(64, 'x')));
  ExpectReject(Receive(connection), sbe::SessionError::MALFORMED, true);
  EXPECT_TRUE(Receive(connection).empty());
  EXPECT_EQ(close_code_, 1000U);
}

TEST_F(SbeWebSocketTransportTest, ClientDisconnectClosesTheGatewayConnection) {
  {
    RawConnection connection(port_.port());
    connection.Upgrade("/sbe");
    ASSERT_FALSE(Receive(connection).empty());
    EXPECT_EQ(fixture_.server->counters().connections_open, 1U);
  }
  for (int i = 0; i < 10'000 && fixture_.server->counters().connections_open != 0; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  EXPECT_EQ(fixture_.server->counters().connections_open, 0U);
}

// Sends more than all buffers hold: the gateway waits, and nothing is lost.
TEST_F(SbeWebSocketTransportTest, SlowReaderGetsEveryEvent) {
  constexpr int kEvents = 40'000;  // about 250 bytes each
  constexpr int kBatchSize = 100;
  RawConnection connection(port_.port());
  connection.Upgrade("/sbe");
  const Bytes challenge = Receive(connection);
  connection.Send(ClientFrame(kBinary, Framed(fixture_.LogonMessage(challenge, fixture_.trader))));
  ASSERT_EQ(TemplateOf(Receive(connection)), sbe::LogonAck::sbeTemplateId());
  for (int i = 0; i < kEvents / kBatchSize; ++i) {
    fixture_.engine->EmitNumbered(AccountId(1), kBatchSize);
  }
  std::uint64_t last = 0;
  while (last < kEvents) {
    const Bytes event = Receive(connection);
    ASSERT_FALSE(event.empty()) << "after " << last << ", closed with " << close_code_;
    const std::uint64_t sequence = PrivateSequenceOf(event);
    EXPECT_EQ(sequence, last + 1);
    last = sequence;
  }
}

}  // namespace
}  // namespace lockstep
