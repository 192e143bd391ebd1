// Tests each gateway limit, and that other clients are still served while one misbehaves.
#include <gtest/gtest.h>

#include "base/limits.h"
#include "base/threads/event_ring.h"
#include "base/time_units.h"
#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/Challenge.h"
#include "lockstep_sbe/SessionReject.h"
#include "market_data/events_router.h"
#include "protocol/frame.h"

namespace lockstep {
namespace {

void ExpectStillServing(GatewayFixture& fixture) {
  WireClient client = fixture.LoggedOn(fixture.other);
  client.SendMessage(QueryMessage(1));
  EXPECT_EQ(TemplateOf(client.Receive()), 72U);
}

Bytes RawHeader(std::uint32_t length, std::uint16_t encoding) {
  Bytes bytes(kFrameHeaderBytes + 100);
  WriteFrameHeader(bytes.data(), length - kFrameHeaderBytes);
  bytes[4] = static_cast<std::byte>(encoding >> 8U);
  bytes[5] = static_cast<std::byte>(encoding & 0xFFU);
  return bytes;
}

TEST(Bounds, MalformedFramesAreReportedAndCloseTheConnection) {
  GatewayFixture fixture;
  const struct {
    Bytes bytes;
    sbe::SessionError::Value error;
  } cases[] = {
      {RawHeader(0xFFFF'FFFF, 0xEB50), sbe::SessionError::MESSAGE_TOO_LARGE},
      {RawHeader(kFrameHeaderBytes + limits::kMaxCommandBytes + 1, 0xEB50),
       sbe::SessionError::MESSAGE_TOO_LARGE},
      {RawHeader(0, 0xEB50), sbe::SessionError::MALFORMED},
      {RawHeader(13, 0xEB50), sbe::SessionError::MALFORMED},
      {RawHeader(20, 0x5BE0), sbe::SessionError::MALFORMED},
  };
  for (const auto& bad : cases) {
    WireClient before = fixture.Connect();
    before.SendRaw(bad.bytes);
    ExpectEndAfterReject(before, bad.error);
    WireClient after = fixture.LoggedOn(fixture.trader);
    after.SendRaw(bad.bytes);
    ExpectEndAfterReject(after, bad.error);
  }
  EXPECT_EQ(fixture.server->counters().malformed.load(), 10U);
  ExpectStillServing(fixture);
}

TEST(Bounds, MalformedMessagesAreReportedAndCloseTheConnection) {
  GatewayFixture fixture;
  Bytes short_block = NewOrderMessage(1);
  short_block[0] = std::byte{10};
  Bytes cut_data = NewOrderMessage(1);
  cut_data.resize(cut_data.size() - 1);
  Bytes long_data = NewOrderMessage(1);
  long_data[long_data.size() - 2] = std::byte{255};
  Bytes other_schema = NewOrderMessage(1);
  other_schema[4] = std::byte{1};
  for (const Bytes& bad : {short_block, cut_data, long_data, other_schema}) {
    WireClient client = fixture.LoggedOn(fixture.trader);
    client.SendMessage(bad);
    ExpectEndAfterReject(client, sbe::SessionError::MALFORMED);
  }
  ExpectStillServing(fixture);
}

TEST(Bounds, UnknownTemplateIsRejectedAndTheSessionContinues) {
  GatewayFixture fixture;
  WireClient client = fixture.LoggedOn(fixture.trader);
  Bytes unknown = NewOrderMessage(1);
  for (const int id : {0, 30, 31, 39, 40, 82, 83, 101, 255}) {
    unknown[2] = static_cast<std::byte>(id);
    client.SendMessage(unknown);
    ExpectReject(client.Receive(), sbe::SessionError::UNKNOWN_TEMPLATE, false);
  }
}

TEST(Bounds, TricklingSenderIsDropped) {
  GatewayFixture fixture;
  WireClient before = fixture.Connect();
  // The logon timer starts when a loop accepts the connection; the Challenge proves that it has.
  ASSERT_EQ(TemplateOf(before.Receive()), sbe::Challenge::sbeTemplateId());
  WireClient after = fixture.LoggedOn(fixture.trader);
  const Bytes order = Framed(NewOrderMessage(1));
  std::size_t at = 0;
  for (int second = 0; second < 16; ++second) {
    // Bytes arrive, but never a complete message.
    if (second < 5) {
      before.SendRaw(std::span(order).subspan(at, 1));
    }
    after.SendRaw(std::span(order).subspan(at, 1));
    ++at;
    fixture.clock.AdvanceNs(kNsPerSecond);
  }
  ExpectEndAfterReject(before, sbe::SessionError::LOGON_TIMEOUT);
  ExpectEndAfterReject(after, sbe::SessionError::HEARTBEAT_TIMEOUT);
  ExpectStillServing(fixture);
}

TEST(Bounds, SlowReaderIsDisconnectedWithoutBlockingOthers) {
  GatewayLimits limits;
  limits.max_outbound_bytes = std::size_t{1} << 20U;
  GatewayFixture fixture(limits);
  WireClient slow = fixture.LoggedOn(fixture.trader);
  WireClient quick = fixture.LoggedOn(fixture.watcher);
  std::uint64_t expected = 0;
  while (fixture.server->counters().slow_consumers.load() == 0 && expected < 200'000) {
    fixture.engine->EmitNumbered(AccountId(1), 100);
    for (int i = 0; i < 100; ++i) {
      ASSERT_EQ(PrivateSequenceOf(quick.Receive()), ++expected);
    }
  }
  EXPECT_EQ(fixture.server->counters().slow_consumers.load(), 1U);
  // The client can still read the queued messages, followed by the disconnect reason.
  ExpectEndAfterReject(slow, sbe::SessionError::SLOW_CONSUMER);
  ExpectStillServing(fixture);
}

TEST(Bounds, ClientThatNeverReadsItsEchoesIsDisconnected) {
  GatewayLimits limits;
  limits.max_outbound_bytes = std::size_t{1} << 20U;
  GatewayFixture fixture(limits);
  WireClient client = fixture.LoggedOn(fixture.trader);
  Bytes heartbeats;
  for (int i = 0; i < 10'000; ++i) {
    const Bytes heartbeat = Framed(HeartbeatMessage(true));
    heartbeats.insert(heartbeats.end(), heartbeat.begin(), heartbeat.end());
  }
  // The socket buffers fill first, which takes a few megabytes.
  for (int i = 0; i < 100 && fixture.server->counters().slow_consumers.load() == 0; ++i) {
    client.SendRaw(heartbeats);
  }
  ExpectEndAfterReject(client, sbe::SessionError::SLOW_CONSUMER);
  ExpectStillServing(fixture);
}

TEST(Bounds, MessagesAboveTheRateLimitAreRejectedIndividually) {
  GatewayLimits limits;
  limits.max_messages_per_second = 10;
  GatewayFixture fixture(limits);
  WireClient client = fixture.LoggedOn(fixture.trader);  // the Logon counts as one of ten messages
  for (std::uint64_t i = 1; i <= 9; ++i) {
    client.SendMessage(NewOrderMessage(i));
    EXPECT_EQ(PrivateSequenceOf(client.Receive()), i);
  }
  client.SendMessage(NewOrderMessage(99));
  const Bytes message = client.Receive();
  ExpectReject(message, sbe::SessionError::TOO_MANY_REQUESTS, false);
  auto reject = Decode<sbe::SessionReject>(message);
  EXPECT_EQ(reject.retryAfterMs(), 100U);
  EXPECT_EQ(reject.requestIdLow(), 99U);
  fixture.clock.AdvanceNs(kNsPerSecond / 10);
  client.SendMessage(NewOrderMessage(100));
  EXPECT_EQ(PrivateSequenceOf(client.Receive()), 10U);
}

TEST(Bounds, FullRingReportsBackPressureWithTheRequestId) {
  GatewayFixture fixture({}, nullptr, 4'096);
  fixture.engine->HoldCommands(true);
  WireClient client = fixture.LoggedOn(fixture.trader);
  for (std::uint64_t i = 1; i <= 100; ++i) {
    client.SendMessage(NewOrderMessage(i));
  }
  const Bytes message = client.Receive();
  ExpectReject(message, sbe::SessionError::BACK_PRESSURED, false);
  EXPECT_GT(Decode<sbe::SessionReject>(message).retryAfterMs(), 0U);
  const std::uint64_t rejected = Decode<sbe::SessionReject>(message).requestIdLow();
  EXPECT_GT(rejected, 10U);
  fixture.engine->HoldCommands(false);
  EXPECT_EQ(fixture.engine->AwaitCommands(rejected - 1).size(), rejected - 1);
}

TEST(Bounds, TooManyInFlight) {
  GatewayLimits limits;
  limits.max_in_flight = 3;
  GatewayFixture fixture(limits);
  fixture.engine->HoldCommands(true);
  WireClient client = fixture.LoggedOn(fixture.trader);
  for (std::uint64_t i = 1; i <= 4; ++i) {
    client.SendMessage(NewOrderMessage(i));
  }
  ExpectReject(client.Receive(), sbe::SessionError::TOO_MANY_REQUESTS, false);
  fixture.engine->HoldCommands(false);
  for (std::uint64_t i = 1; i <= 3; ++i) {
    EXPECT_EQ(PrivateSequenceOf(client.Receive()), i);
  }
  client.SendMessage(NewOrderMessage(5));
  EXPECT_EQ(PrivateSequenceOf(client.Receive()), 4U);
}

TEST(Bounds, SubscriptionsAndTheirBacklogAreLimited) {
  EventRing events(std::size_t{1} << 20U, kNsPerMinute, [] {});
  EventsRouter stalled(events.Attach(), nullptr);  // never started
  GatewayFixture fixture({}, &stalled);
  for (const bool repeats : {false, true}) {
    WireClient client = fixture.LoggedOn(fixture.trader);
    for (std::uint32_t i = 1; i <= (repeats ? 4'097U : 1'025U); ++i) {
      client.SendMessage(SubscribeMessage(repeats ? 1 : i, 1));
    }
    client.SendMessage(QueryMessage(1));
    ExpectReject(client.Receive(), sbe::SessionError::TOO_MANY_SUBSCRIPTIONS, false);
    EXPECT_EQ(TemplateOf(client.Receive()), 72U);
  }
}

TEST(Bounds, ConnectionsAreLimitedInTotalAndPerAddress) {
  for (const bool total_limit : {true, false}) {
    GatewayLimits limits;
    (total_limit ? limits.max_connections : limits.max_connections_per_address) = 2;
    GatewayFixture fixture(limits);
    WireClient first = fixture.LoggedOn(fixture.trader);
    {
      WireClient second = fixture.LoggedOn(fixture.trader);
      WireClient third = fixture.Connect();
      ExpectEndAfterReject(third, sbe::SessionError::TOO_MANY_CONNECTIONS);
      second.SendMessage(LogoutMessage());
      EXPECT_TRUE(second.Receive().empty());
    }
    // The slot is free again once the server notices the disconnect.
    Bytes message;
    do {
      WireClient again = fixture.Connect();
      message = again.Receive();
    } while (TemplateOf(message) == sbe::SessionReject::sbeTemplateId());
    EXPECT_EQ(TemplateOf(message), sbe::Challenge::sbeTemplateId());
  }
}

TEST(Bounds, HalfOpenConnectionsFreeTheirSlots) {
  GatewayLimits limits;
  limits.max_connections = 50;
  GatewayFixture fixture(limits);
  std::vector<WireClient> silent;
  for (int i = 0; i < 50; ++i) {
    silent.push_back(fixture.Connect());
    ASSERT_EQ(TemplateOf(silent.back().Receive()), 80U);
  }
  fixture.clock.AdvanceNs(5 * kNsPerSecond);
  for (WireClient& client : silent) {
    ExpectEndAfterReject(client, sbe::SessionError::LOGON_TIMEOUT);
    client.Reset();
  }
  while (fixture.server->counters().connections_open.load() != 0) {
    std::this_thread::yield();
  }
  ExpectStillServing(fixture);
}

}  // namespace
}  // namespace lockstep
