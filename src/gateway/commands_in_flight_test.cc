// Resolution of in-flight commands when their node loses leadership or its storage fails.
#include "gateway/commands_in_flight.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/leadership.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"

namespace lockstep {
namespace {

using Written = CommandsInFlight::Written;

struct Order : WrittenCommand {
  int number = 0;
  std::shared_ptr<int> client;
};

// A table user that records each resolution, such as "never happened: 1 2".
class Submitter final : public CommandTable<Order>::User {
 public:
  explicit Submitter(CommandsInFlight& in_flight)
      : orders(in_flight, *this), in_flight_(in_flight) {}

  Written Write(int number) {
    Order order;
    order.number = number;
    const Written written = in_flight_.Send(order, [] { return true; });
    if (written == Written::kYes) {
      *orders.Add() = order;
    }
    return written;
  }

  void OnResolution(Resolution resolution, CommandTable<Order>::Commands& commands) override {
    std::string line = resolution == Resolution::kNeverHappened ? "never happened:"
                       : resolution == Resolution::kUnknown     ? "unknown:"
                                                                : "storage failed:";
    for (const Order& order : commands) {
      line += " " + std::to_string(order.number);
    }
    resolutions.push_back(line);
  }

  CommandTable<Order> orders;
  std::vector<std::string> resolutions;

 private:
  CommandsInFlight& in_flight_;
};

using Resolutions = std::vector<std::string>;

class CommandsInFlightTest : public testing::Test {
 public:
  static constexpr std::int64_t kHoldNs = CommandsInFlight::kHoldNs;

  void Close() {
    leadership.Close();
    in_flight.OnLeadership();  // as Leadership's listener does
  }

  SimulatedClock clock{0};
  Leadership leadership;
  ClusterMembership cluster{leadership, {}, 1};
  ClusterCounters counters;
  CommandsInFlight in_flight{&cluster, clock, counters};
  Submitter submitter{in_flight};
};

TEST_F(CommandsInFlightTest, WritesOnlyWhileThisNodeAcceptsCommands) {
  EXPECT_EQ(submitter.Write(1), Written::kNotLeading);
  leadership.Open(1);
  EXPECT_EQ(submitter.Write(2), Written::kYes);
  Order order;
  EXPECT_EQ(in_flight.Send(order, [] { return false; }), Written::kRingFull);
  in_flight.Resign();
  EXPECT_EQ(submitter.Write(3), Written::kNotLeading);
  EXPECT_EQ(submitter.orders.size(), 1U);
}

TEST_F(CommandsInFlightTest, UnansweredCommandsCoveredByLeadershipTermNeverHappened) {
  leadership.Open(1);
  submitter.Write(1);
  submitter.Write(2);
  submitter.Write(3);
  submitter.orders.Remove(submitter.orders.begin());  // answered
  Close();
  leadership.Open(2);
  submitter.Write(4);
  in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(submitter.resolutions, Resolutions{"never happened: 2 3"});
  EXPECT_EQ(submitter.orders.begin()->number, 4);
  EXPECT_EQ(submitter.orders.size(), 1U);
  EXPECT_EQ(counters.never_happened.load(), 2U);
  EXPECT_EQ(cluster.term(), 2);
}

TEST_F(CommandsInFlightTest, EventsBeforeTheTermAnswerTheCommand) {
  leadership.Open(1);
  submitter.Write(1);
  submitter.orders.begin()->result = WrittenCommand::Result::kWhole;  // its response is being built
  Close();
  in_flight.OnLeadershipTerm(2, 1);
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, Resolutions{});
  EXPECT_EQ(submitter.orders.size(), 1U);
}

TEST_F(CommandsInFlightTest, TermThatEndsNoEpochOrAnEarlierOneProvesNothing) {
  leadership.Open(1);
  Close();
  leadership.Open(2);
  submitter.Write(1);
  in_flight.OnLeadershipTerm(2, Leadership::kNoIngressEpoch);
  in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(submitter.resolutions, Resolutions{});
}

TEST_F(CommandsInFlightTest, OutcomeIsUnknownOneHoldAfterTheEpochEnds) {
  leadership.Open(1);
  submitter.Write(1);
  EXPECT_EQ(in_flight.HeldUntil(*submitter.orders.begin()), INT64_MAX)
      << "its ingress epoch has not ended";
  clock.AdvanceNs(5 * kHoldNs);
  in_flight.OnTick();
  Close();
  EXPECT_EQ(in_flight.HeldUntil(*submitter.orders.begin()), clock.MonotonicNs() + kHoldNs);
  clock.AdvanceNs(kHoldNs - 1);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, Resolutions{});
  clock.AdvanceNs(1);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, Resolutions{"unknown: 1"});
  EXPECT_TRUE(submitter.orders.empty());
  EXPECT_EQ(counters.unknown.load(), 1U);
}

TEST_F(CommandsInFlightTest, EachEpochHasItsOwnHold) {
  leadership.Open(1);
  submitter.Write(1);
  Close();
  clock.AdvanceNs(kHoldNs / 2);
  leadership.Open(2);
  submitter.Write(2);
  leadership.Close();
  leadership.Open(2);
  submitter.Write(3);
  Close();  // two epoch ends observed as one
  leadership.Open(3);
  submitter.Write(4);
  clock.AdvanceNs(kHoldNs / 2);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, Resolutions{"unknown: 1"});
  clock.AdvanceNs(kHoldNs / 2);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, (Resolutions{"unknown: 1", "unknown: 2 3"}));
  EXPECT_EQ(submitter.orders.size(), 1U);
}

TEST_F(CommandsInFlightTest, NothingIsProvedWhenTheEpochEndsDuringTheWrite) {
  leadership.Open(1);
  Order order;
  const auto write = [this] {
    leadership.Close();
    leadership.Open(1);  // a new epoch, so its number differs
    return true;
  };
  ASSERT_EQ(in_flight.Send(order, write), Written::kYes);
  *submitter.orders.Add() = order;
  submitter.Write(2);
  Close();
  in_flight.OnLeadershipTerm(2, 2);
  EXPECT_EQ(submitter.resolutions, Resolutions{"never happened: 2"});
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, (Resolutions{"never happened: 2", "unknown: 0"}));
}

// An admin action: one record, several commands.
TEST_F(CommandsInFlightTest, MultiCommandRecordNeverHappenedOnlyIfNoCommandDid) {
  leadership.Open(1);
  Order action;
  const auto write = [] { return true; };
  ASSERT_EQ(in_flight.Send(action, write), Written::kYes);
  Close();
  leadership.Open(2);
  ASSERT_EQ(in_flight.Send(action, write), Written::kYes);
  *submitter.orders.Add() = action;
  action.result = WrittenCommand::Result::kPart;
  action.number = 1;
  *submitter.orders.Add() = action;
  in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(submitter.resolutions, Resolutions{}) << "the second command may still be executed";
  Close();
  in_flight.OnLeadershipTerm(3, 2);
  EXPECT_EQ(submitter.resolutions, Resolutions{"never happened: 0"});
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, (Resolutions{"never happened: 0", "unknown: 1"}));
}

TEST_F(CommandsInFlightTest, AllCommandsAreUnknownOneHoldAfterStorageFails) {
  leadership.Open(1);
  submitter.Write(1);
  in_flight.OnStorage(true);
  clock.AdvanceNs(kHoldNs - 1);
  in_flight.OnTick();
  in_flight.OnStorage(false);
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, Resolutions{}) << "storage works again";
  in_flight.OnStorage(true);
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(submitter.resolutions, Resolutions{"storage failed: 1"});
  EXPECT_EQ(counters.unknown.load(), 0U) << "counts only leadership changes";
}

TEST_F(CommandsInFlightTest, StandaloneNodeWritesWithoutEpochs) {
  CommandsInFlight standalone(nullptr, clock, counters);
  Submitter standalone_submitter(standalone);
  EXPECT_EQ(standalone_submitter.Write(1), Written::kYes);
  standalone.OnLeadershipTerm(1, 1);
  standalone.OnTick();
  EXPECT_EQ(standalone_submitter.resolutions, Resolutions{});
  standalone.OnStorage(true);
  clock.AdvanceNs(kHoldNs);
  standalone.OnTick();
  EXPECT_EQ(standalone_submitter.resolutions, Resolutions{"storage failed: 1"});
}

TEST_F(CommandsInFlightTest, EveryTableIsNotified) {
  leadership.Open(1);
  Submitter second(in_flight);
  {
    Submitter gone(in_flight);
    gone.Write(3);
  }
  submitter.Write(1);
  second.Write(2);
  Close();
  in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(submitter.resolutions, Resolutions{"never happened: 1"});
  EXPECT_EQ(second.resolutions, Resolutions{"never happened: 2"});
}

TEST_F(CommandsInFlightTest, TableKeepsItsOrderAndReleasesAnsweredCommands) {
  constexpr int kOrders = 3'000;
  const auto client = std::make_shared<int>(0);
  leadership.Open(1);
  for (int round = 0; round < 2; ++round) {
    for (int i = 0; i < kOrders; ++i) {
      submitter.Write(i);
      std::prev(submitter.orders.end())->client = client;
    }
    EXPECT_EQ(submitter.orders.size(), std::size_t{kOrders});
    int expected = 0;
    for (const Order& order : submitter.orders) {
      EXPECT_EQ(order.number, expected++);
    }
    while (!submitter.orders.empty()) {
      submitter.orders.Remove(std::prev(submitter.orders.end()));
    }
    EXPECT_EQ(client.use_count(), 1) << "memory is kept for later commands, their clients are not";
  }
  EXPECT_EQ(submitter.orders.Add()->first_epoch, Leadership::kNoIngressEpoch);
}

}  // namespace
}  // namespace lockstep
