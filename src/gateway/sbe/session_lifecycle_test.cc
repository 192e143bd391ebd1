// The session life cycle: logon, permissions, heartbeats and logout.
#include <gtest/gtest.h>

#include "base/time_units.h"
#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/Challenge.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Heartbeat.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/ResendEnd.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

TEST(SessionLife, LogonIsAcknowledgedWithAccountAndPermissions) {
  GatewayFixture fixture;
  fixture.engine->SetPrivateSequence(AccountId(1), 500);
  WireClient client = fixture.ConnectAndLogon(fixture.trader);
  const Bytes message = client.Receive();
  ASSERT_EQ(TemplateOf(message), sbe::LogonAck::sbeTemplateId());
  auto ack = Decode<sbe::LogonAck>(message);
  EXPECT_EQ(ack.account(), 1U);
  EXPECT_EQ(ack.privateSequence(), 500U);
  EXPECT_EQ(ack.permissions(), kPermissionRead | kPermissionTrade);
  EXPECT_EQ(ack.heartbeatIntervalMs(), 5'000U);
}

TEST(SessionLife, OrderReachesTheRingWithTheGatewaysHeader) {
  GatewayFixture fixture;
  WireClient client = fixture.LoggedOn(fixture.trader);
  client.SendMessage(NewOrderMessage(77));
  const Bytes report = client.Receive();
  ASSERT_EQ(TemplateOf(report), sbe::ExecutionReport::sbeTemplateId());
  auto reply = Decode<sbe::ExecutionReport>(report).reply();
  EXPECT_EQ(reply.requestIdHigh(), 7U);
  EXPECT_EQ(reply.requestIdLow(), 77U);
  EXPECT_EQ(reply.privateSequence(), 1U);
  EXPECT_EQ(reply.matchedNs(), 4'242);
  EXPECT_EQ(reply.receivedNs(), fixture.clock.WallNs());
  EXPECT_EQ(reply.sentNs(), fixture.clock.WallNs());

  const Bytes command = fixture.engine->AwaitCommands(1).at(0);
  auto header = Decode<sbe::NewOrder>(command).header();
  EXPECT_EQ(header.account(), 1U);
  EXPECT_EQ(header.originNode(), 1U);
  EXPECT_EQ(header.flags(), 0U);
  EXPECT_EQ(header.reserved(), 0U);
  EXPECT_EQ(header.gatewayReceivedNs(), fixture.clock.WallNs());
  EXPECT_EQ(header.requestIdLow(), 77U);
}

TEST(SessionLife, WrongSecretUnknownKeyAndDisabledKeyGetTheSameResponse) {
  GatewayFixture fixture;
  ApiCredentials wrong_secret = fixture.trader;
  wrong_secret.api_secret[0] = wrong_secret.api_secret[0] == 'x' ? 'y' : 'x';
  ApiCredentials unknown = fixture.trader;
  unknown.api_key = "nobody";
  ASSERT_TRUE(fixture.keys->SetEnabled(fixture.other.api_key, false).ok());
  for (const ApiCredentials& credentials : {wrong_secret, unknown, fixture.other}) {
    WireClient client = fixture.ConnectAndLogon(credentials);
    ExpectEndAfterReject(client, sbe::SessionError::BAD_CREDENTIALS);
  }
  EXPECT_EQ(fixture.server->counters().logon_failures.load(), 3U);
}

TEST(SessionLife, TimestampMustBeWithinFiveSecondsEitherWay) {
  GatewayFixture fixture;
  for (const std::int64_t offset : {-5 * kNsPerSecond, 5 * kNsPerSecond}) {
    WireClient client = fixture.LoggedOn(fixture.trader, {.timestamp_offset_ns = offset});
  }
  for (const std::int64_t offset :
       {-5 * kNsPerSecond - 1, 5 * kNsPerSecond + 1, INT64_MAX - fixture.clock.WallNs()}) {
    WireClient client = fixture.ConnectAndLogon(fixture.trader, {.timestamp_offset_ns = offset});
    ExpectEndAfterReject(client, sbe::SessionError::TIMESTAMP_OUTSIDE_WINDOW);
  }
}

TEST(SessionLife, RecordedLogonCannotBeReplayedOnAnotherConnection) {
  GatewayFixture fixture;
  WireClient first = fixture.Connect();
  const Bytes logon = fixture.LogonMessage(first.Receive(), fixture.trader);
  first.SendMessage(logon);
  EXPECT_EQ(TemplateOf(first.Receive()), sbe::LogonAck::sbeTemplateId());
  WireClient second = fixture.Connect();
  second.Receive();
  second.SendMessage(logon);
  ExpectEndAfterReject(second, sbe::SessionError::BAD_CREDENTIALS);
}

TEST(SessionLife, SilentPeerIsDroppedWhenLogonIsLate) {
  GatewayFixture fixture;
  WireClient client = fixture.Connect();
  client.Receive();
  fixture.clock.AdvanceNs(5 * kNsPerSecond);
  ExpectEndAfterReject(client, sbe::SessionError::LOGON_TIMEOUT);
}

TEST(SessionLife, RequestsBeforeLogonEndTheSession) {
  GatewayFixture fixture;
  for (const Bytes& message :
       {NewOrderMessage(1), QueryMessage(1), ResendRequestMessage(1, 0), SubscribeMessage(1, 1)}) {
    WireClient client = fixture.Connect();
    client.Receive();
    client.SendMessage(message);
    ExpectEndAfterReject(client, sbe::SessionError::NOT_LOGGED_ON);
  }
}

TEST(SessionLife, SecondLogonIsRejectedAndTheSessionContinues) {
  GatewayFixture fixture;
  WireClient client = fixture.Connect();
  const Bytes logon = fixture.LogonMessage(client.Receive(), fixture.trader);
  client.SendMessage(logon);
  client.ReceiveTemplate(sbe::LogonAck::sbeTemplateId());
  client.SendMessage(logon);
  ExpectReject(client.Receive(), sbe::SessionError::ALREADY_LOGGED_ON, false);
  client.SendMessage(NewOrderMessage(1));
  EXPECT_EQ(PrivateSequenceOf(client.Receive()), 1U);
}

TEST(SessionLife, PermissionsSeparateReadTradeAndAdmin) {
  GatewayFixture fixture;
  WireClient watcher = fixture.LoggedOn(fixture.watcher);
  watcher.SendMessage(NewOrderMessage(1));
  ExpectReject(watcher.Receive(), sbe::SessionError::PERMISSION_DENIED, false);
  watcher.SendMessage(QueryMessage(2));
  EXPECT_EQ(TemplateOf(watcher.Receive()), sbe::QueryEnd::sbeTemplateId());

  WireClient trader = fixture.LoggedOn(fixture.trader);
  trader.SendMessage(CreateAccountMessage(3));
  const Bytes rejected = trader.Receive();
  ExpectReject(rejected, sbe::SessionError::PERMISSION_DENIED, false);
  EXPECT_EQ(Decode<sbe::SessionReject>(rejected).templateId(), 14U);

  WireClient admin = fixture.LoggedOn(fixture.admin);
  admin.SendMessage(CreateAccountMessage(3));
  EXPECT_EQ(TemplateOf(admin.Receive()), sbe::CancelAllReport::sbeTemplateId());
}

TEST(SessionLife, OnlyTheSequencerMaySendTick) {
  GatewayFixture fixture;
  WireClient admin = fixture.LoggedOn(fixture.admin);
  Bytes tick = CreateAccountMessage(3);
  tick[2] = std::byte{20};
  admin.SendMessage(tick);
  ExpectReject(admin.Receive(), sbe::SessionError::UNKNOWN_TEMPLATE, false);
}

TEST(SessionLife, RevokedKeyEndsItsSessions) {
  GatewayFixture fixture;
  WireClient client = fixture.LoggedOn(fixture.trader);
  ASSERT_TRUE(fixture.keys->SetEnabled(fixture.trader.api_key, false).ok());
  ExpectEndAfterReject(client, sbe::SessionError::BAD_CREDENTIALS);
}

TEST(SessionLife, RemovingAnAddressFromTheKeyEndsItsSessions) {
  GatewayFixture fixture;
  const auto allow = [&](std::string_view addresses) {
    const auto key = std::make_shared<KeyRecord>(AccountId(1), kPermissionRead | kPermissionTrade,
                                                 true, fixture.trader.api_secret);
    key->addresses = AddressList({ParseAddressRange(addresses).value()});
    fixture.bound.Put(fixture.trader.api_key, key);
  };
  allow("127.0.0.0/8");
  WireClient client = fixture.LoggedOn(fixture.trader);
  allow("127.0.0.1");
  client.SendMessage(NewOrderMessage(1));
  EXPECT_EQ(PrivateSequenceOf(client.Receive()), 1U) << "the address is still allowed";
  allow("192.0.2.0/24");
  ExpectEndAfterReject(client, sbe::SessionError::BAD_CREDENTIALS);
}

TEST(SessionLife, SessionWithoutReadGetsOnlyResponsesToItsOwnCommands) {
  GatewayFixture fixture;
  const auto trade_only = fixture.keys->Create(AccountId(1), kPermissionTrade).value();
  WireClient client = fixture.LoggedOn(trade_only, {.resend_after = 0});
  const Bytes nothing = client.Receive();
  ASSERT_EQ(TemplateOf(nothing), sbe::ResendEnd::sbeTemplateId());
  EXPECT_EQ(Decode<sbe::ResendEnd>(nothing).sentCount(), 0U);
  client.SendMessage(ResendRequestMessage(1, 0));
  ExpectReject(client.Receive(), sbe::SessionError::PERMISSION_DENIED, false);

  WireClient reader = fixture.LoggedOn(fixture.watcher);
  fixture.engine->EmitNumbered(AccountId(1), 3);
  for (std::uint64_t number = 1; number <= 3; ++number) {
    EXPECT_EQ(PrivateSequenceOf(reader.Receive()), number);
  }
  client.SendMessage(NewOrderMessage(77));
  const Bytes report = client.Receive();
  ASSERT_EQ(TemplateOf(report), sbe::ExecutionReport::sbeTemplateId());
  EXPECT_EQ(Decode<sbe::ExecutionReport>(report).reply().requestIdLow(), 77U)
      << "no events that other sessions caused";
  EXPECT_EQ(PrivateSequenceOf(report), 0U) << "a partial stream carries no sequence numbers";
  EXPECT_EQ(PrivateSequenceOf(reader.Receive()), 4U);
}

TEST(SessionLife, HeartbeatsKeepTheSessionAndSilenceEndsIt) {
  GatewayFixture fixture;
  WireClient client = fixture.LoggedOn(fixture.trader);
  for (int i = 0; i < 4; ++i) {
    fixture.clock.AdvanceNs(5 * kNsPerSecond);
    EXPECT_EQ(TemplateOf(client.Receive()), sbe::Heartbeat::sbeTemplateId());
    client.SendMessage(HeartbeatMessage(true));
    EXPECT_EQ(TemplateOf(client.Receive()), sbe::Heartbeat::sbeTemplateId());
  }
  fixture.clock.AdvanceNs(15 * kNsPerSecond);
  ExpectEndAfterReject(client, sbe::SessionError::HEARTBEAT_TIMEOUT);
}

TEST(SessionLife, LogoutClosesWithoutAResponse) {
  GatewayFixture fixture;
  WireClient client = fixture.LoggedOn(fixture.trader);
  client.SendMessage(LogoutMessage());
  EXPECT_TRUE(client.Receive().empty());
}

}  // namespace
}  // namespace lockstep
