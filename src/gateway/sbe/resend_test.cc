// Each session of an account gets each numbered event once and in order, even if new events arrive
// during a resend.
#include <gtest/gtest.h>

#include <thread>

#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/ResendEnd.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

constexpr AccountId kTrader{1};

// Reads the numbered events `first` to `last`, checks for gaps and duplicates, and returns the
// ResendEnd that arrived among them.
Bytes ExpectRun(WireClient& client, std::uint64_t first, std::uint64_t last) {
  Bytes resend_end;
  for (std::uint64_t expected = first; expected <= last;) {
    Bytes message = client.Receive();
    if (TemplateOf(message) == sbe::ResendEnd::sbeTemplateId()) {
      EXPECT_TRUE(resend_end.empty());
      resend_end = std::move(message);
      continue;
    }
    EXPECT_EQ(PrivateSequenceOf(message), expected);
    if (PrivateSequenceOf(message) != expected) {
      break;
    }
    ++expected;
  }
  return resend_end;
}

TEST(Resend, LogonDeliversMissedEventsThenLiveEvents) {
  GatewayFixture fixture;
  fixture.engine->EmitNumbered(kTrader, 10);
  WireClient client = fixture.LoggedOn(fixture.trader, {.resend_after = 4});
  ExpectRun(client, 5, 10);
  const Bytes message = client.Receive();
  ASSERT_EQ(TemplateOf(message), sbe::ResendEnd::sbeTemplateId());
  auto end = Decode<sbe::ResendEnd>(message);
  EXPECT_EQ(end.fromSequence(), 5U);
  EXPECT_EQ(end.toSequence(), 10U);
  EXPECT_EQ(end.firstAvailable(), 1U);
  EXPECT_EQ(end.sentCount(), 6U);
  fixture.engine->EmitNumbered(kTrader, 3);
  ExpectRun(client, 11, 13);
}

TEST(Resend, LogonWithoutResendDeliversOnlyNewEvents) {
  GatewayFixture fixture;
  fixture.engine->EmitNumbered(kTrader, 10);
  WireClient client = fixture.LoggedOn(fixture.trader);
  fixture.engine->EmitNumbered(kTrader, 2);
  ExpectRun(client, 11, 12);
}

TEST(Resend, ReplayedEventsAreStoredButNotSent) {
  GatewayFixture fixture;
  WireClient early = fixture.LoggedOn(fixture.trader);
  fixture.engine->EmitNumbered(kTrader, 5, true);
  fixture.engine->EmitNumbered(kTrader, 1, false);
  // A session that was connected during the replay gets the missing events in order.
  ExpectRun(early, 1, 6);
  WireClient late = fixture.LoggedOn(fixture.trader, {.resend_after = 0});
  ExpectRun(late, 1, 6);
}

TEST(Resend, FirstAvailableReportsEventsThatAreNoLongerStored) {
  GatewayFixture fixture;
  // As after a start from a snapshot: the sequence continues, but the old events are not stored.
  fixture.engine->SetPrivateSequence(kTrader, 100);
  WireClient client = fixture.LoggedOn(fixture.trader, {.resend_after = 90});
  const Bytes first_end = client.Receive();
  ASSERT_EQ(TemplateOf(first_end), sbe::ResendEnd::sbeTemplateId());
  auto nothing = Decode<sbe::ResendEnd>(first_end);
  EXPECT_EQ(nothing.firstAvailable(), 101U);
  EXPECT_EQ(nothing.sentCount(), 0U);
  fixture.engine->EmitNumbered(kTrader, 5);
  ExpectRun(client, 101, 105);
  client.SendMessage(ResendRequestMessage(1, 103));
  ExpectRun(client, 101, 103);
  const Bytes second_end = client.Receive();
  ASSERT_EQ(TemplateOf(second_end), sbe::ResendEnd::sbeTemplateId());
  auto end = Decode<sbe::ResendEnd>(second_end);
  EXPECT_EQ(end.fromSequence(), 1U);
  EXPECT_EQ(end.toSequence(), 103U);
  EXPECT_EQ(end.firstAvailable(), 101U);
  EXPECT_EQ(end.sentCount(), 3U);
}

TEST(Resend, LongResendJoinsLiveEventsWithoutGapOrDuplicate) {
  GatewayLimits limits;
  limits.resend_window_bytes = 4'096;
  GatewayFixture fixture(limits);
  constexpr int kBefore = 20'000;
  constexpr int kRounds = 200;
  constexpr int kEach = 10;
  for (int i = 0; i < kBefore / 1'000; ++i) {
    fixture.engine->EmitNumbered(kTrader, 1'000);
  }
  WireClient client = fixture.LoggedOn(fixture.trader, {.resend_after = 0});
  std::thread live([&] {
    for (int i = 0; i < kRounds; ++i) {
      fixture.engine->EmitNumbered(kTrader, kEach);
    }
  });
  const Bytes end = ExpectRun(client, 1, kBefore + kRounds * kEach);
  live.join();
  ASSERT_FALSE(end.empty());
  EXPECT_EQ(Decode<sbe::ResendEnd>(end).sentCount(), Decode<sbe::ResendEnd>(end).toSequence());
}

TEST(Resend, OneAtATime) {
  GatewayLimits limits;
  limits.resend_window_bytes = 1'024;
  GatewayFixture fixture(limits);
  fixture.engine->EmitNumbered(kTrader, 1'000);
  WireClient client = fixture.LoggedOn(fixture.trader);
  Bytes two = Framed(ResendRequestMessage(1, 0));
  const Bytes copy = two;
  two.insert(two.end(), copy.begin(), copy.end());
  client.SendRaw(two);
  const Bytes reject = client.ReceiveTemplate(sbe::SessionReject::sbeTemplateId());
  ExpectReject(reject, sbe::SessionError::TOO_MANY_REQUESTS, false);
  EXPECT_FALSE(client.ReceiveTemplate(sbe::ResendEnd::sbeTemplateId()).empty());
}

TEST(Sessions, NumberedEventsGoToAllSessionsOfTheirAccountOnly) {
  GatewayFixture fixture;
  WireClient first = fixture.LoggedOn(fixture.trader);
  WireClient second = fixture.LoggedOn(fixture.watcher);
  WireClient other = fixture.LoggedOn(fixture.other);
  first.SendMessage(NewOrderMessage(1));
  EXPECT_EQ(PrivateSequenceOf(first.Receive()), 1U);
  EXPECT_EQ(PrivateSequenceOf(second.Receive()), 1U);
  other.SendMessage(NewOrderMessage(2));
  const Bytes report = other.Receive();
  EXPECT_EQ(PrivateSequenceOf(report), 1U);
  EXPECT_EQ(Decode<sbe::ExecutionReport>(report).header().account(), 2U);
}

TEST(Sessions, UnnumberedEventsGoOnlyToTheirOrigin) {
  GatewayFixture fixture;
  // A QueryEnd reports the last sequence number, but has none itself.
  fixture.engine->EmitNumbered(kTrader, 7);
  WireClient first = fixture.LoggedOn(fixture.trader);
  WireClient second = fixture.LoggedOn(fixture.trader);
  first.SendMessage(QueryMessage(1));
  EXPECT_EQ(TemplateOf(first.Receive()), 72U);
  second.SendMessage(NewOrderMessage(2));
  EXPECT_EQ(PrivateSequenceOf(second.Receive()), 8U);
  EXPECT_EQ(PrivateSequenceOf(first.Receive()), 8U);
}

}  // namespace
}  // namespace lockstep
