// What happens to orders and requests when a session ends, storage fails or the exchange stops.
#include <gtest/gtest.h>

#include <future>
#include <thread>

#include "base/time_units.h"
#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/Heartbeat.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

void ExpectDisconnectCancel(const Bytes& command, std::uint64_t account) {
  ASSERT_EQ(TemplateOf(command), sbe::CancelAll::sbeTemplateId());
  auto cancel = Decode<sbe::CancelAll>(command);
  EXPECT_EQ(cancel.reason(), sbe::EndReason::DISCONNECT);
  EXPECT_EQ(cancel.symbol(), 0U);
  EXPECT_EQ(cancel.header().account(), account);
}

TEST(CancelOnDisconnect, CancelsHoweverTheSessionEnds) {
  GatewayFixture fixture;
  std::size_t commands = 0;
  const auto expect_cancel = [&] {
    ExpectDisconnectCancel(fixture.engine->AwaitCommands(++commands).back(), 1);
  };
  const WireLogon with_cancel{.cancel_on_disconnect = true};
  {
    WireClient logout = fixture.LoggedOn(fixture.trader, with_cancel);
    logout.SendMessage(LogoutMessage());
    expect_cancel();
  }
  {
    WireClient closed = fixture.LoggedOn(fixture.trader, with_cancel);
    closed.Close();
    expect_cancel();
  }
  {
    WireClient reset = fixture.LoggedOn(fixture.trader, with_cancel);
    reset.Reset();
    expect_cancel();
  }
  {
    WireClient malformed = fixture.LoggedOn(fixture.trader, with_cancel);
    malformed.SendRaw(Bytes(100));
    expect_cancel();
  }
  {
    WireClient dead = fixture.LoggedOn(fixture.trader, with_cancel);
    fixture.clock.AdvanceNs(15 * kNsPerSecond);
    expect_cancel();
  }
  {
    // The cancel follows the session's own orders, because both pass through one ring in order.
    WireClient busy = fixture.LoggedOn(fixture.trader, with_cancel);
    busy.SendMessage(NewOrderMessage(1));
    busy.SendMessage(LogoutMessage());
    commands += 2;
    const auto seen = fixture.engine->AwaitCommands(commands);
    EXPECT_EQ(TemplateOf(seen[commands - 2]), sbe::NewOrder::sbeTemplateId());
    ExpectDisconnectCancel(seen[commands - 1], 1);
  }
  EXPECT_EQ(fixture.engine->AwaitCommands(commands).size(), commands);
}

TEST(CancelOnDisconnect, AppliesOnlyToLoggedOnSessionsThatRequestedIt) {
  GatewayFixture fixture;
  {
    WireClient silent = fixture.Connect();
    WireClient without = fixture.LoggedOn(fixture.trader);
  }
  WireClient other = fixture.LoggedOn(fixture.other);
  other.SendMessage(NewOrderMessage(1));
  const auto seen = fixture.engine->AwaitCommands(1);
  EXPECT_EQ(TemplateOf(seen.at(0)), sbe::NewOrder::sbeTemplateId());
}

TEST(CancelOnDisconnect, OlderRulesRefuseItForOneConnection) {
  const GatewayFixture fixture;
  WireClient client = fixture.ConnectAndLogon(fixture.trader, {.cancel_on_disconnect = 2});
  ExpectEndAfterReject(client, sbe::SessionError::PERMISSION_DENIED);
}

TEST(CancelOnDisconnect, WaitsForRoomInTheRing) {
  GatewayFixture fixture({}, nullptr, 4'096);
  fixture.engine->HoldCommands(true);
  WireClient leaver = fixture.LoggedOn(fixture.other, {.cancel_on_disconnect = true});
  WireClient filler = fixture.LoggedOn(fixture.trader);
  std::uint64_t sent = 0;
  while (fixture.server->counters().back_pressured.load() == 0) {
    filler.SendMessage(NewOrderMessage(++sent));
    std::this_thread::yield();
  }
  leaver.Reset();
  while (fixture.server->counters().cancels_on_disconnect.load() == 0) {
    std::this_thread::yield();
  }
  fixture.engine->HoldCommands(false);
  // Orders that are still in the socket of `filler` may enter the ring before or after the cancel.
  std::size_t count = 1;
  while (TemplateOf(fixture.engine->AwaitCommands(count).at(count - 1)) ==
         sbe::NewOrder::sbeTemplateId()) {
    ++count;
  }
  ExpectDisconnectCancel(fixture.engine->AwaitCommands(count).at(count - 1), 2);
}

TEST(Storage, FailureRejectsCommandsAndReportsThoseInFlight) {
  GatewayFixture fixture;
  WireClient client = fixture.LoggedOn(fixture.trader);
  client.SendMessage(NewOrderMessage(1));
  EXPECT_EQ(PrivateSequenceOf(client.Receive()), 1U);
  fixture.engine->HoldCommands(true);
  client.SendMessage(NewOrderMessage(2));
  client.SendMessage(NewOrderMessage(3));
  while (fixture.server->counters().commands_accepted.load() != 3) {
    std::this_thread::yield();
  }
  fixture.server->SetRefusal(GatewayRefusal::kStorageFailed,
                             "log-1: fdatasync: Input/output error");
  // The rejection takes effect once the gateway's loop has finished an iteration.
  client.SendMessage(HeartbeatMessage(true));
  ASSERT_EQ(TemplateOf(client.Receive()), sbe::Heartbeat::sbeTemplateId());
  client.SendMessage(NewOrderMessage(4));
  const Bytes rejected = client.Receive();
  ExpectReject(rejected, sbe::SessionError::STORAGE_FAILED, false);
  EXPECT_EQ(Decode<sbe::SessionReject>(rejected).requestIdLow(), 4U);
  EXPECT_EQ(Decode<sbe::SessionReject>(rejected).getTextAsString(),
            "log-1: fdatasync: Input/output error");

  fixture.clock.AdvanceNs(kNsPerSecond);
  for (const std::uint64_t request : {2U, 3U}) {
    const Bytes unknown = client.Receive();
    ExpectReject(unknown, sbe::SessionError::STORAGE_FAILED, false);
    auto reject = Decode<sbe::SessionReject>(unknown);
    EXPECT_EQ(reject.requestIdLow(), request);
    EXPECT_EQ(reject.getTextAsString(), "outcome unknown, retry with the same request id");
  }
  client.SendMessage(QueryMessage(5));
  EXPECT_EQ(TemplateOf(client.Receive()), 72U);
}

TEST(Drain, CompletesInFlightCommandsThenCancelsAndCloses) {
  GatewayFixture fixture;
  WireClient client = fixture.LoggedOn(fixture.trader, {.cancel_on_disconnect = true});
  WireClient idle = fixture.LoggedOn(fixture.other);
  fixture.engine->HoldCommands(true);
  client.SendMessage(NewOrderMessage(1));
  while (fixture.server->counters().commands_accepted.load() != 1) {
    std::this_thread::yield();
  }
  auto drained =
      std::async(std::launch::async, [&] { return fixture.server->Drain(10 * kNsPerSecond); });
  // Send single orders until the drain has started. On a busy machine the ring may fill first.
  const GatewayCounters& counters = fixture.server->counters();
  auto error = sbe::SessionError::NONE;
  while (error != sbe::SessionError::SHUTTING_DOWN) {
    const std::uint64_t accepted = counters.commands_accepted.load();
    const std::uint64_t rejected = counters.messages_refused.load();
    client.SendMessage(NewOrderMessage(2));
    while (counters.commands_accepted.load() == accepted &&
           counters.messages_refused.load() == rejected) {
      std::this_thread::yield();
    }
    if (counters.messages_refused.load() != rejected) {
      const Bytes message = client.Receive();
      ASSERT_EQ(TemplateOf(message), sbe::SessionReject::sbeTemplateId());
      error = Decode<sbe::SessionReject>(message).sessionError();
    }
  }
  fixture.engine->HoldCommands(false);
  // The order of the responses varies, but the final state is the same.
  bool answered = false;
  for (;;) {
    const Bytes message = client.Receive();
    if (PrivateSequenceOf(message) == 1) {
      answered = true;
    } else if (TemplateOf(message) == sbe::SessionReject::sbeTemplateId()) {
      auto reject = Decode<sbe::SessionReject>(message);
      EXPECT_EQ(reject.sessionError(), sbe::SessionError::SHUTTING_DOWN);
      if (reject.closing() != 0) {
        break;
      }
    } else {
      ASSERT_FALSE(message.empty());
    }
  }
  EXPECT_TRUE(answered);
  EXPECT_TRUE(client.Receive().empty());
  ExpectEndAfterReject(idle, sbe::SessionError::SHUTTING_DOWN);
  client.Close();
  idle.Close();
  EXPECT_TRUE(drained.get());
  const auto seen = fixture.engine->AwaitCommands(2);
  ExpectDisconnectCancel(seen.back(), 1);
}

TEST(Drain, GivesUpAtItsTimeout) {
  GatewayFixture fixture;
  WireClient client = fixture.LoggedOn(fixture.trader);
  fixture.engine->HoldCommands(true);
  client.SendMessage(NewOrderMessage(1));
  while (fixture.server->counters().commands_accepted.load() != 1) {
    std::this_thread::yield();
  }
  EXPECT_FALSE(fixture.server->Drain(kNsPerSecond / 5));
}

}  // namespace
}  // namespace lockstep
