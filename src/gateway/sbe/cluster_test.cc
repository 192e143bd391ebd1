// Sessions on a cluster node: Redirect, NewLeaderEvent, and the resolution of in-flight commands
// when the node loses leadership.
#include <gtest/gtest.h>

#include <cstdint>
#include <future>
#include <thread>

#include "base/leadership.h"
#include "base/time_units.h"
#include "gateway/cluster_membership.h"
#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/NewLeaderEvent.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/SessionReject.h"
#include "lockstep_sbe/Tick.h"
#include "protocol/request_window.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"
#include "testing/support/lease.h"

namespace lockstep {
namespace {

ClusterAddresses ThreeMembers() {
  auto created = ClusterAddresses::Make(
      {{.member = 1, .host = "node-a", .rest_port = 8081, .sbe_port = 9091},
       {.member = 2, .host = "node-b", .rest_port = 8082, .sbe_port = 9092},
       {.member = 3, .host = "node-c", .rest_port = 8083, .sbe_port = 9093}});
  return created ? *created : ClusterAddresses();
}

class SbeClusterTest : public testing::Test {
 protected:
  void Lead(std::int64_t term = 1) {
    leadership_.SetLeader(1);
    leadership_.Open(term);
    testing_support::GrantLease(leadership_, fixture_.clock.MonotonicNs() + 60'000 * kNsPerMs);
  }
  void LoseLeadership(std::int32_t leader = Leadership::kNoLeader) {
    leadership_.Close();
    leadership_.SetLeader(leader);
  }
  // Sends an order that reaches the ring and stays there.
  void SendHeld(WireClient& client, std::uint64_t request) {
    const std::uint64_t before = fixture_.server->counters().commands_accepted.load();
    fixture_.engine->HoldCommands(true);
    client.SendMessage(NewOrderMessage(request));
    while (fixture_.server->counters().commands_accepted.load() == before) {
      std::this_thread::yield();
    }
  }

  // Waits until the server has no command in flight.
  void ExpectDrains(WireClient& client) {
    auto drained = std::async(std::launch::async,
                              [this] { return fixture_.server->Drain(60'000 * kNsPerMs); });
    ExpectEndAfterReject(client, sbe::SessionError::SHUTTING_DOWN);
    client.Close();
    EXPECT_TRUE(drained.get());
  }

  Leadership leadership_;
  ClusterMembership cluster_{leadership_, ThreeMembers(), 1};
  GatewayFixture fixture_{{}, nullptr, std::size_t{1} << 16U, &cluster_};
};

void ExpectRedirect(const Bytes& message, std::uint64_t request, std::int32_t leader) {
  ASSERT_EQ(TemplateOf(message), sbe::Redirect::sbeTemplateId());
  auto redirect = Decode<sbe::Redirect>(message);
  EXPECT_EQ(redirect.requestIdHigh(), 7U);
  EXPECT_EQ(redirect.requestIdLow(), request);
  EXPECT_EQ(redirect.leader(), leader);
  if (leader == Leadership::kNoLeader) {
    EXPECT_GT(redirect.retryAfterMs(), 0U);
    EXPECT_EQ(redirect.getHostAsStringView(), "");
  } else {
    EXPECT_EQ(redirect.retryAfterMs(), 0U);
    EXPECT_EQ(redirect.restPort(), 8080 + leader);
    EXPECT_EQ(redirect.sbePort(), 9090 + leader);
    EXPECT_EQ(redirect.getHostAsString(), leader == 2 ? "node-b" : "node-c");
  }
}

void ExpectReport(const Bytes& message, std::uint64_t request) {
  ASSERT_EQ(TemplateOf(message), sbe::ExecutionReport::sbeTemplateId());
  EXPECT_EQ(Decode<sbe::ExecutionReport>(message).reply().requestIdLow(), request);
}

void ExpectNewLeader(const Bytes& message, std::int32_t leader) {
  ASSERT_EQ(TemplateOf(message), sbe::NewLeaderEvent::sbeTemplateId());
  EXPECT_EQ(Decode<sbe::NewLeaderEvent>(message).leader(), leader);
}

TEST_F(SbeClusterTest, FollowerAcceptsSessionsAndRedirectsLeaderRequests) {
  WireClient client = fixture_.LoggedOn(fixture_.trader);
  client.SendMessage(NewOrderMessage(1));
  ExpectRedirect(client.Receive(), 1, Leadership::kNoLeader);
  LoseLeadership(2);
  ExpectNewLeader(client.Receive(), 2);
  client.SendMessage(NewOrderMessage(2));
  const Bytes redirect = client.Receive();
  ExpectRedirect(redirect, 2, 2);
  EXPECT_EQ(Decode<sbe::Redirect>(redirect).templateId(), sbe::NewOrder::sbeTemplateId());
  client.SendMessage(QueryMessage(3));
  ExpectRedirect(client.Receive(), 3, 2);
  EXPECT_EQ(fixture_.server->cluster_counters().redirected.load(), 2U);
  EXPECT_EQ(fixture_.server->cluster_counters().no_leader.load(), 1U);
  Lead();
  ExpectNewLeader(client.Receive(), 1);
  client.SendMessage(NewOrderMessage(4));
  ExpectReport(client.Receive(), 4);
  EXPECT_EQ(fixture_.engine->AwaitCommands(1).size(), 1U) << "nothing before it reached the ring";
}

TEST_F(SbeClusterTest, QueriesNeedTheLease) {
  Lead();
  WireClient client = fixture_.LoggedOn(fixture_.trader);
  client.SendMessage(QueryMessage(1));
  EXPECT_EQ(TemplateOf(client.ReceiveTemplate(sbe::QueryEnd::sbeTemplateId())),
            sbe::QueryEnd::sbeTemplateId());
  testing_support::GrantLease(leadership_, fixture_.clock.MonotonicNs());
  client.SendMessage(QueryMessage(2));
  ExpectRedirect(client.ReceiveTemplate(sbe::Redirect::sbeTemplateId()), 2, Leadership::kNoLeader);
  client.SendMessage(NewOrderMessage(3));
  ExpectReport(client.Receive(), 3);
  testing_support::GrantLease(leadership_, fixture_.clock.MonotonicNs() + kNsPerMs);
  client.SendMessage(QueryMessage(4));
  EXPECT_EQ(TemplateOf(client.Receive()), sbe::QueryEnd::sbeTemplateId());
}

TEST_F(SbeClusterTest, AQueryWaitsForTheBatchesThatWereAppendedBeforeIt) {
  Lead();
  WireClient client = fixture_.LoggedOn(fixture_.trader);
  // The report of a later order shows that the gateway has read the query, and not served it.
  const auto send_query = [&](std::uint64_t request) {
    client.SendMessage(QueryMessage(request));
    client.SendMessage(NewOrderMessage(request + 1));
    ExpectReport(client.Receive(), request + 1);
  };
  leadership_.OnOwnBatchAppended(2);
  send_query(1);
  leadership_.OnOwnBatchAppended(3);
  send_query(3);
  EXPECT_EQ(fixture_.server->counters().queries_accepted.load(), 0U);
  leadership_.OnOwnBatchApplied(2);
  client.SendMessage(NewOrderMessage(5));
  const Bytes end = client.ReceiveTemplate(sbe::QueryEnd::sbeTemplateId());
  EXPECT_EQ(Decode<sbe::QueryEnd>(end).reply().requestIdLow(), 1U);
  LoseLeadership();
  ExpectRedirect(client.ReceiveTemplate(sbe::Redirect::sbeTemplateId()), 3, Leadership::kNoLeader);
  ExpectDrains(client);
}

TEST_F(SbeClusterTest, AHeldQueryEndsWithItsSession) {
  Lead();
  leadership_.OnOwnBatchAppended(2);
  WireClient gone = fixture_.LoggedOn(fixture_.trader);
  gone.SendMessage(QueryMessage(1));
  gone.SendMessage(NewOrderMessage(2));
  ExpectReport(gone.Receive(), 2);
  gone.Close();
  while (fixture_.server->counters().connections_open.load() != 0) {
    std::this_thread::yield();
  }
  WireClient client = fixture_.LoggedOn(fixture_.trader);
  leadership_.OnOwnBatchApplied(2);
  client.SendMessage(NewOrderMessage(3));
  ExpectReport(client.Receive(), 3);
  EXPECT_EQ(fixture_.server->counters().queries_accepted.load(), 0U);
}

TEST_F(SbeClusterTest, DroppedCommandsAreRedirectedAndLaterOnesAreAnswered) {
  Lead();
  WireClient client = fixture_.LoggedOn(fixture_.trader);
  SendHeld(client, 1);
  SendHeld(client, 2);
  LoseLeadership();
  fixture_.engine->DropCommands();
  Lead(2);
  SendHeld(client, 3);
  fixture_.engine->BeginTerm(2, 1, 1);
  ExpectRedirect(client.ReceiveTemplate(sbe::Redirect::sbeTemplateId()), 1, Leadership::kNoLeader);
  ExpectRedirect(client.Receive(), 2, Leadership::kNoLeader);
  fixture_.engine->HoldCommands(false);
  ExpectReport(client.ReceiveTemplate(sbe::ExecutionReport::sbeTemplateId()), 3);
  EXPECT_EQ(fixture_.server->cluster_counters().never_happened.load(), 2U);
  // The session has no command in flight any more.
  ExpectDrains(client);
}

Bytes SequencedOrder(std::uint64_t number, unsigned more_flags = 0) {
  Bytes order = NewOrderMessage(number);
  sbe::CommandHeader(SbeBuffer(order.data()), kMessageHeaderBytes, order.size(),
                     sbe::CommandHeader::sbeSchemaVersion())
      .flags(static_cast<std::uint16_t>(kCommandIsSequenced | more_flags));
  return order;
}

// The same node leads again, and the client does not yet know that it dropped commands. The
// exchange may still be running under older rules.
TEST_F(SbeClusterTest, NoSequencedRequestOvertakesADroppedOne) {
  Lead();
  WireClient client = fixture_.LoggedOn(fixture_.trader, {.flags_resends = true});
  fixture_.engine->HoldCommands(true);
  client.SendMessage(SequencedOrder(1));
  client.SendMessage(SequencedOrder(2));
  while (fixture_.server->counters().commands_accepted.load() < 2) {
    std::this_thread::yield();
  }
  LoseLeadership();
  fixture_.engine->DropCommands();
  Lead(2);
  client.SendMessage(SequencedOrder(3));
  ExpectRedirect(client.ReceiveTemplate(sbe::Redirect::sbeTemplateId()), 3, Leadership::kNoLeader);
  fixture_.engine->BeginTerm(2, 1, 1);
  ExpectRedirect(client.ReceiveTemplate(sbe::Redirect::sbeTemplateId()), 1, Leadership::kNoLeader);
  ExpectRedirect(client.Receive(), 2, Leadership::kNoLeader);
  client.SendMessage(SequencedOrder(4));
  ExpectRedirect(client.Receive(), 4, Leadership::kNoLeader);
  fixture_.engine->HoldCommands(false);
  client.SendMessage(SequencedOrder(1, kCommandResumes));
  for (const std::uint64_t number : {2U, 3U, 4U}) {
    client.SendMessage(SequencedOrder(number));
  }
  for (const std::uint64_t number : {1U, 2U, 3U, 4U}) {
    ExpectReport(client.Receive(), number);
  }
}

TEST_F(SbeClusterTest, ResultBeforeTheTermAnswersTheCommand) {
  Lead();
  WireClient client = fixture_.LoggedOn(fixture_.trader);
  SendHeld(client, 1);
  LoseLeadership();
  fixture_.engine->HoldCommands(false);
  ExpectReport(client.Receive(), 1);
  fixture_.engine->BeginTerm(2, 1, 2);
  LoseLeadership(2);
  ExpectNewLeader(client.Receive(), 2);
  EXPECT_EQ(fixture_.server->cluster_counters().never_happened.load(), 0U);
}

TEST_F(SbeClusterTest, OutcomeIsUnknownAfterTheHoldAndALateResultStillArrives) {
  Lead();
  WireClient client = fixture_.LoggedOn(fixture_.trader);
  SendHeld(client, 1);
  LoseLeadership(2);
  ExpectNewLeader(client.Receive(), 2);
  fixture_.clock.AdvanceNs(901 * kNsPerMs);
  const Bytes reject = client.Receive();
  ExpectReject(reject, sbe::SessionError::OUTCOME_UNKNOWN, false);
  EXPECT_EQ(Decode<sbe::SessionReject>(reject).requestIdLow(), 1U);
  Lead(3);
  ExpectNewLeader(client.Receive(), 1);
  SendHeld(client, 2);
  fixture_.engine->HoldCommands(false);
  ExpectReport(client.Receive(), 1);
  ExpectReport(client.Receive(), 2);
  ExpectDrains(client);
}

TEST_F(SbeClusterTest, LeaderAnnouncesItsSuccessorBeforeSteppingDown) {
  Lead();
  WireClient client = fixture_.LoggedOn(fixture_.trader);
  WireClient other = fixture_.LoggedOn(fixture_.other);
  leadership_.Close();
  fixture_.server->AnnounceLeader(Leadership::kNoLeader);
  ExpectNewLeader(client.ReceiveTemplate(sbe::NewLeaderEvent::sbeTemplateId()),
                  Leadership::kNoLeader);
  ExpectNewLeader(other.ReceiveTemplate(sbe::NewLeaderEvent::sbeTemplateId()),
                  Leadership::kNoLeader);
  fixture_.server->AnnounceLeader(3);
  const Bytes event = client.Receive();
  ExpectNewLeader(event, 3);
  auto decoded = Decode<sbe::NewLeaderEvent>(event);
  EXPECT_EQ(decoded.sbePort(), 9093U);
  EXPECT_EQ(decoded.restPort(), 8083U);
  EXPECT_EQ(decoded.getHostAsString(), "node-c");
  leadership_.SetLeader(3);  // the sessions already know this
  client.SendMessage(NewOrderMessage(1));
  ExpectRedirect(client.Receive(), 1, 3);
}

TEST_F(SbeClusterTest, AnIdleSessionProtectsItsAccountWheneverItsNodeLeads) {
  fixture_.engine->ActivateRules(kRulesOfOrderGuards);
  const WireClient client = fixture_.LoggedOn(fixture_.trader, {.cancel_on_disconnect = 1});
  for (const unsigned term : {1U, 2U}) {
    Lead(term);
    const Bytes command = fixture_.engine->AwaitCommands(term).back();
    ASSERT_EQ(TemplateOf(command), sbe::Tick::sbeTemplateId());
    EXPECT_EQ(Decode<sbe::Tick>(command).header().flags(), kCommandGuardsAccount);
    LoseLeadership();
  }
}

TEST_F(SbeClusterTest, OnlyTheLeaderCancelsOnDisconnect) {
  Lead();
  WireClient client = fixture_.LoggedOn(fixture_.trader, {.cancel_on_disconnect = true});
  LoseLeadership(2);
  ExpectNewLeader(client.ReceiveTemplate(sbe::NewLeaderEvent::sbeTemplateId()), 2);
  client.SendMessage(LogoutMessage());
  EXPECT_TRUE(client.Receive().empty());
  Lead(2);
  WireClient next = fixture_.LoggedOn(fixture_.trader);
  next.SendMessage(NewOrderMessage(1));
  const auto commands = fixture_.engine->AwaitCommands(1);
  EXPECT_EQ(TemplateOf(commands.at(0)), sbe::NewOrder::sbeTemplateId());
  EXPECT_EQ(fixture_.server->counters().cancels_on_disconnect.load(), 0U);
}

}  // namespace
}  // namespace lockstep
