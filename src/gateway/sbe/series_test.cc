// Counted requests: when the gateway marks them for the engine, and how many may have no answer.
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

Bytes OrderQuotaGuard(std::uint64_t number) {
  Bytes order = NewOrderMessage(number);
  HeaderOf(order).flags(kCommandIsSequenced);
  return order;
}

TEST(SeriesTest, RequestsAreCountedOnlyIfClientAndMarketCount) {
  GatewayFixture world;
  WireClient old = world.LoggedOn(world.trader);
  WireClient counting = world.LoggedOn(world.trader, {.counts_requests = true});
  std::vector<bool> is_counted;
  const auto send = [&](WireClient& client, const Bytes& order) {
    client.SendMessage(order);
    const std::vector<Bytes> commands = world.engine->AwaitCommands(is_counted.size() + 1);
    is_counted.push_back(HeaderOf(commands.back()).flags() == kCommandIsSequenced);
  };
  send(counting, OrderQuotaGuard(1));
  world.engine->ActivateRules(kRulesOfSequencedRequests);
  // Each client may have an event loop of its own. The answer follows the event in the ring, so its
  // loop then knows the rules.
  for (WireClient* client : {&old, &counting}) {
    client->SendMessage(QueryMessage(1));
    client->ReceiveTemplate(sbe::QueryEnd::sbeTemplateId());
  }
  send(old, OrderQuotaGuard(2));
  send(counting, OrderQuotaGuard(3));
  Bytes random = OrderQuotaGuard(4);
  HeaderOf(random).flags(0);
  send(counting, random);
  EXPECT_EQ(is_counted, (std::vector<bool>{false, false, true, false}));
}

// Another node may have sent the answer first, so the client cannot know that it is too early.
TEST(SeriesTest, ANumberThatWouldPushOutOneWithoutAnswerWaitsForIt) {
  GatewayFixture world;
  world.engine->ActivateRules(kRulesOfSequencedRequests);
  WireClient client = world.LoggedOn(world.trader, {.counts_requests = true});
  world.engine->HoldCommands(true);
  constexpr std::uint64_t kOrders = 2 * RequestWindow::kNumbers;
  for (std::uint64_t number = 1; number <= kOrders; ++number) {
    client.SendMessage(OrderQuotaGuard(number));
  }
  // Another series has numbers of its own, but must not overtake.
  Bytes other = OrderQuotaGuard(1'000);
  HeaderOf(other).requestIdHigh(8);
  client.SendMessage(other);
  world.engine->HoldCommands(false);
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

// If one was refused, those behind it would be executed before it.
TEST(SeriesTest, WaitsWhileTheRingIsFull) {
  GatewayFixture world({}, nullptr, 4'096);
  world.engine->ActivateRules(kRulesOfSequencedRequests);
  WireClient client = world.LoggedOn(world.trader, {.counts_requests = true});
  world.engine->HoldCommands(true);
  constexpr std::uint64_t kOrders = RequestWindow::kNumbers;
  for (std::uint64_t number = 1; number <= kOrders; ++number) {
    client.SendMessage(OrderQuotaGuard(number));
  }
  while (world.server->counters().back_pressured.load() == 0) {
    sched_yield();
  }
  world.engine->HoldCommands(false);
  for (std::uint64_t number = 1; number <= kOrders; ++number) {
    const Bytes response = client.Receive();
    ASSERT_EQ(TemplateOf(response), sbe::ExecutionReport::sbeTemplateId());
    EXPECT_EQ(Decode<sbe::ExecutionReport>(response).reply().requestIdLow(), number);
  }
}

}  // namespace
}  // namespace lockstep
