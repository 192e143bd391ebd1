// Sequenced requests: when the gateway flags them for the engine, and how many may be outstanding.
#include <gtest/gtest.h>
#include <sched.h>

#include <cstdint>
#include <numeric>
#include <vector>

#include "gateway/sbe/harness_for_test.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "protocol/request_window.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

sbe::CommandHeader HeaderOf(const Bytes& command) {
  return {SbeBuffer(command.data()), kMessageHeaderBytes, command.size(),
          sbe::CommandHeader::sbeSchemaVersion()};
}

Bytes SequencedOrder(std::uint64_t number) {
  Bytes order = NewOrderMessage(number);
  HeaderOf(order).flags(kCommandIsSequenced);
  return order;
}

TEST(SeriesTest, RequestsAreSequencedOnlyIfClientAndRulesSupportIt) {
  GatewayFixture fixture;
  WireClient old = fixture.LoggedOn(fixture.trader);
  WireClient sequencing = fixture.LoggedOn(fixture.trader, {.sequences_requests = true});
  std::vector<bool> is_sequenced;
  const auto send = [&](WireClient& client, const Bytes& order) {
    client.SendMessage(order);
    const std::vector<Bytes> commands = fixture.engine->AwaitCommands(is_sequenced.size() + 1);
    is_sequenced.push_back(HeaderOf(commands.back()).flags() == kCommandIsSequenced);
  };
  send(sequencing, SequencedOrder(1));
  fixture.engine->ActivateRules(kRulesOfSequencedRequests);
  // Each client may be on a different loop. The response follows the event in the ring, so by then
  // that loop knows the rules.
  for (WireClient* client : {&old, &sequencing}) {
    client->SendMessage(QueryMessage(1));
    client->ReceiveTemplate(sbe::QueryEnd::sbeTemplateId());
  }
  send(old, SequencedOrder(2));
  send(sequencing, SequencedOrder(3));
  Bytes random = SequencedOrder(4);
  HeaderOf(random).flags(0);
  send(sequencing, random);
  EXPECT_EQ(is_sequenced, (std::vector<bool>{false, false, true, false}));
}

// Another node may have responded first, so the client cannot know that its request is early.
TEST(SeriesTest, RequestThatWouldEvictAnOutstandingOneWaitsForIt) {
  GatewayFixture fixture;
  fixture.engine->ActivateRules(kRulesOfSequencedRequests);
  WireClient client = fixture.LoggedOn(fixture.trader, {.sequences_requests = true});
  fixture.engine->HoldCommands(true);
  constexpr std::uint64_t kOrders = 2 * RequestWindow::kNumbers;
  for (std::uint64_t number = 1; number <= kOrders; ++number) {
    client.SendMessage(SequencedOrder(number));
  }
  // Another series has its own numbers, but must not overtake.
  Bytes other = SequencedOrder(1'000);
  HeaderOf(other).requestIdHigh(8);
  client.SendMessage(other);
  fixture.engine->HoldCommands(false);
  std::vector<std::uint64_t> answered;
  while (answered.size() <= kOrders) {
    const Bytes response = client.Receive();
    ASSERT_EQ(TemplateOf(response), sbe::ExecutionReport::sbeTemplateId());
    answered.push_back(Decode<sbe::ExecutionReport>(response).reply().requestIdLow());
  }
  std::vector<std::uint64_t> sent(kOrders);
  std::iota(sent.begin(), sent.end(), 1);
  sent.push_back(1'000);
  EXPECT_EQ(answered, sent);
}

// If one request were rejected, the later ones would execute before it.
TEST(SeriesTest, WaitsWhileTheRingIsFull) {
  GatewayFixture fixture({}, nullptr, 4'096);
  fixture.engine->ActivateRules(kRulesOfSequencedRequests);
  WireClient client = fixture.LoggedOn(fixture.trader, {.sequences_requests = true});
  fixture.engine->HoldCommands(true);
  constexpr std::uint64_t kOrders = RequestWindow::kNumbers;
  for (std::uint64_t number = 1; number <= kOrders; ++number) {
    client.SendMessage(SequencedOrder(number));
  }
  while (fixture.server->counters().back_pressured.load() == 0) {
    sched_yield();
  }
  fixture.engine->HoldCommands(false);
  for (std::uint64_t number = 1; number <= kOrders; ++number) {
    const Bytes response = client.Receive();
    ASSERT_EQ(TemplateOf(response), sbe::ExecutionReport::sbeTemplateId());
    EXPECT_EQ(Decode<sbe::ExecutionReport>(response).reply().requestIdLow(), number);
  }
}

}  // namespace
}  // namespace lockstep
