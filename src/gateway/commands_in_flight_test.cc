// What becomes of commands in flight when their node stops leading or its storage fails.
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

// A user of the table that writes down the fates: "never happened: 1 2".
class Desk final : public CommandTable<Order>::User {
 public:
  explicit Desk(CommandsInFlight& in_flight) : orders(in_flight, *this), in_flight_(in_flight) {}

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
    fates.push_back(line);
  }

  CommandTable<Order> orders;
  std::vector<std::string> fates;

 private:
  CommandsInFlight& in_flight_;
};

using Fates = std::vector<std::string>;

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
  Desk desk{in_flight};
};

TEST_F(CommandsInFlightTest, WritesOnlyWhileThisNodeTakesCommands) {
  EXPECT_EQ(desk.Write(1), Written::kNotLeading);
  leadership.Open(1);
  EXPECT_EQ(desk.Write(2), Written::kYes);
  Order order;
  EXPECT_EQ(in_flight.Send(order, [] { return false; }), Written::kRingFull);
  in_flight.Resign();
  EXPECT_EQ(desk.Write(3), Written::kNotLeading);
  EXPECT_EQ(desk.orders.size(), 1U);
}

TEST_F(CommandsInFlightTest, NeverHappenedIsWhatLeadershipTermCoversAndHasNoEvents) {
  leadership.Open(1);
  desk.Write(1);
  desk.Write(2);
  desk.Write(3);
  desk.orders.Remove(desk.orders.begin());  // answered
  Close();
  leadership.Open(2);
  desk.Write(4);
  in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(desk.fates, Fates{"never happened: 2 3"});
  EXPECT_EQ(desk.orders.begin()->number, 4);
  EXPECT_EQ(desk.orders.size(), 1U);
  EXPECT_EQ(counters.never_happened.load(), 2U);
  EXPECT_EQ(cluster.term(), 2);
}

TEST_F(CommandsInFlightTest, EventsBeforeTheTermAreTheAnswer) {
  leadership.Open(1);
  desk.Write(1);
  desk.orders.begin()->result = WrittenCommand::Result::kWhole;  // its answer is being made
  Close();
  in_flight.OnLeadershipTerm(2, 1);
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, Fates{});
  EXPECT_EQ(desk.orders.size(), 1U);
}

TEST_F(CommandsInFlightTest, ATermThatEndsNoTenureOrAnEarlierOneProvesNothing) {
  leadership.Open(1);
  Close();
  leadership.Open(2);
  desk.Write(1);
  in_flight.OnLeadershipTerm(2, Leadership::kNoIngressEpoch);
  in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(desk.fates, Fates{});
}

TEST_F(CommandsInFlightTest, UnknownAfterTheHoldWhichBeginsWhenTheTenureEnds) {
  leadership.Open(1);
  desk.Write(1);
  EXPECT_EQ(in_flight.HeldUntil(*desk.orders.begin()), INT64_MAX) << "its tenure has not ended";
  clock.AdvanceNs(5 * kHoldNs);
  in_flight.OnTick();
  Close();
  EXPECT_EQ(in_flight.HeldUntil(*desk.orders.begin()), clock.MonotonicNs() + kHoldNs);
  clock.AdvanceNs(kHoldNs - 1);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, Fates{});
  clock.AdvanceNs(1);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, Fates{"unknown: 1"});
  EXPECT_TRUE(desk.orders.empty());
  EXPECT_EQ(counters.unknown.load(), 1U);
}

TEST_F(CommandsInFlightTest, EachTenureHasItsOwnHold) {
  leadership.Open(1);
  desk.Write(1);
  Close();
  clock.AdvanceNs(kHoldNs / 2);
  leadership.Open(2);
  desk.Write(2);
  leadership.Close();
  leadership.Open(2);
  desk.Write(3);
  Close();  // two ends seen as one
  leadership.Open(3);
  desk.Write(4);
  clock.AdvanceNs(kHoldNs / 2);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, Fates{"unknown: 1"});
  clock.AdvanceNs(kHoldNs / 2);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, (Fates{"unknown: 1", "unknown: 2 3"}));
  EXPECT_EQ(desk.orders.size(), 1U);
}

TEST_F(CommandsInFlightTest, NothingIsProvedWhenTheTenureEndsWhileTheCommandIsWritten) {
  leadership.Open(1);
  Order order;
  const auto write = [this] {
    leadership.Close();
    leadership.Open(1);  // a new tenure, so the number tells
    return true;
  };
  ASSERT_EQ(in_flight.Send(order, write), Written::kYes);
  *desk.orders.Add() = order;
  desk.Write(2);
  Close();
  in_flight.OnLeadershipTerm(2, 2);
  EXPECT_EQ(desk.fates, Fates{"never happened: 2"});
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, (Fates{"never happened: 2", "unknown: 0"}));
}

// An operator's act: one record, several commands.
TEST_F(CommandsInFlightTest, ARecordOfSeveralCommandsNeverHappenedOnlyIfNoneOfThemDid) {
  leadership.Open(1);
  Order action;
  const auto write = [] { return true; };
  ASSERT_EQ(in_flight.Send(action, write), Written::kYes);
  Close();
  leadership.Open(2);
  ASSERT_EQ(in_flight.Send(action, write), Written::kYes);
  *desk.orders.Add() = action;
  action.result = WrittenCommand::Result::kPart;
  action.number = 1;
  *desk.orders.Add() = action;
  in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(desk.fates, Fates{}) << "the second command may still be executed";
  Close();
  in_flight.OnLeadershipTerm(3, 2);
  EXPECT_EQ(desk.fates, Fates{"never happened: 0"});
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, (Fates{"never happened: 0", "unknown: 1"}));
}

TEST_F(CommandsInFlightTest, AllThatIsInFlightIsUnknownWhenStorageHasFailedForTheHold) {
  leadership.Open(1);
  desk.Write(1);
  in_flight.OnStorage(true);
  clock.AdvanceNs(kHoldNs - 1);
  in_flight.OnTick();
  in_flight.OnStorage(false);
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, Fates{}) << "storage works again";
  in_flight.OnStorage(true);
  clock.AdvanceNs(kHoldNs);
  in_flight.OnTick();
  EXPECT_EQ(desk.fates, Fates{"storage failed: 1"});
  EXPECT_EQ(counters.unknown.load(), 0U) << "counts what a change of leadership left open";
}

TEST_F(CommandsInFlightTest, ANodeThatIsAloneWritesWithoutTenures) {
  CommandsInFlight alone(nullptr, clock, counters);
  Desk its_desk(alone);
  EXPECT_EQ(its_desk.Write(1), Written::kYes);
  alone.OnLeadershipTerm(1, 1);
  alone.OnTick();
  EXPECT_EQ(its_desk.fates, Fates{});
  alone.OnStorage(true);
  clock.AdvanceNs(kHoldNs);
  alone.OnTick();
  EXPECT_EQ(its_desk.fates, Fates{"storage failed: 1"});
}

TEST_F(CommandsInFlightTest, EveryTableIsTold) {
  leadership.Open(1);
  Desk second(in_flight);
  {
    Desk gone(in_flight);
    gone.Write(3);
  }
  desk.Write(1);
  second.Write(2);
  Close();
  in_flight.OnLeadershipTerm(2, 1);
  EXPECT_EQ(desk.fates, Fates{"never happened: 1"});
  EXPECT_EQ(second.fates, Fates{"never happened: 2"});
}

TEST_F(CommandsInFlightTest, TheTableKeepsItsOrderAndForgetsWhatWasAnswered) {
  constexpr int kOrders = 3'000;
  const auto client = std::make_shared<int>(0);
  leadership.Open(1);
  for (int round = 0; round < 2; ++round) {
    for (int i = 0; i < kOrders; ++i) {
      desk.Write(i);
      std::prev(desk.orders.end())->client = client;
    }
    EXPECT_EQ(desk.orders.size(), std::size_t{kOrders});
    int expected = 0;
    for (const Order& order : desk.orders) {
      EXPECT_EQ(order.number, expected++);
    }
    while (!desk.orders.empty()) {
      desk.orders.Remove(std::prev(desk.orders.end()));
    }
    EXPECT_EQ(client.use_count(), 1) << "memory is kept for later commands, their clients are not";
  }
  EXPECT_EQ(desk.orders.Add()->first_epoch, Leadership::kNoIngressEpoch);
}

}  // namespace
}  // namespace lockstep
