#include "admin/timeline_keeper.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "base/event_sink.h"
#include "base/limits.h"
#include "engine/matching_engine.h"
#include "protocol/entry.h"
#include "protocol/text/text.h"
#include "protocol/timeline/log_point.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

using enum TimelineKeeper::Finding;
using Bytes = std::vector<std::byte>;
using Log = std::vector<std::pair<std::int64_t, Bytes>>;  // each entry with its time

// Serves as the clock and as the source of ids.
std::int64_t NextNumber() {
  static std::int64_t number = 0;
  return ++number;
}

class Replica {
  const std::optional<std::int64_t> started_ns_;

 public:
  explicit Replica(const Log& earlier = {}, std::optional<std::int64_t> started_ns = {})
      : started_ns_(started_ns) {
    engine_.SetTimelineListener(keeper);
    Follow(earlier);
  }

  void Follow(const Log& longer) {
    while (log.size() < longer.size()) {
      Apply(longer[log.size()].first, longer[log.size()].second);
    }
  }
  void Lead() {
    Append([&](EntryBuilder& entry) { keeper.OpenEpoch(++now_.epoch, entry); });
  }
  void Execute(std::string_view command = "tick") {
    submitted_.push_back(CommandFromText(command).value());
    Commit();
  }
  void Commit() {
    for (const Bytes& command : std::exchange(submitted_, {})) {
      Append([&](EntryBuilder& entry) { EXPECT_TRUE(entry.Add(command)); });
    }
  }
  TimelineKeeper::Finding Check(const LogPoint& point) {
    TimelineKeeper::Finding finding = keeper.Check(point);
    Commit();
    finding = finding == kUndecided ? keeper.Check(point) : finding;
    Commit();
    return finding;
  }
  LogPoint Point() {
    EXPECT_EQ(Check({}), kPresent);
    return keeper.Point().value_or(LogPoint());
  }
  [[nodiscard]] std::int64_t position() const { return now_.position; }

  Log log;
  TimelineKeeper keeper{{.progress = [this] { return now_; },
                         .submit =
                             [this](std::span<const std::byte> command) {
                               submitted_.emplace_back(command.begin(), command.end());
                               return true;
                             },
                         .random = [] { return static_cast<std::uint64_t>(NextNumber()); },
                         .started_ns = started_ns_}};

 private:
  void Append(const std::function<void(EntryBuilder&)>& fill) {
    Bytes bytes(limits::kMinBatchBytes);
    EntryBuilder entry(bytes.data(), bytes.size());
    entry.Begin(1, 1, 1);
    fill(entry);
    bytes.resize(entry.Finish().size());
    if (entry.count() != 0) {
      Apply(NextNumber(), bytes);
    }
  }
  void Apply(std::int64_t time_ns, const Bytes& entry) {
    log.emplace_back(time_ns, entry);
    engine_.Apply(now_.position + std::ssize(entry), time_ns, entry);
    now_.position += std::ssize(entry);
    now_.time_ns = time_ns;
    now_.rules = engine_.Rules().number;
  }

  DiscardingSink sink_;
  MatchingEngine engine_{
      {.max_accounts = 64, .max_orders = 1'024, .max_account_symbols = 256, .max_requests = 1'024},
      sink_};
  TimelineKeeper::Progress now_;
  std::vector<Bytes> submitted_;
};

class TimelineKeeperTest : public testing::Test {
 protected:
  TimelineKeeperTest() {
    first_.Execute("activate_rules rules=9 known_by_all=9");
    first_.Lead();
  }

  Replica first_;
};

TEST_F(TimelineKeeperTest, ALogWithoutWitnessesHasNoRuns) {
  first_.Lead();
  EXPECT_EQ(first_.log.size(), 1U);
}

TEST_F(TimelineKeeperTest, EveryCutIsNoticedOnceHoweverFarTheLogHasGrownSince) {
  std::vector<std::pair<std::size_t, LogPoint>> points;
  for (int step = 0; step < 6; ++step) {
    step % 3 == 2 ? first_.Lead() : first_.Execute();
    const LogPoint point = first_.Point();
    points.emplace_back(first_.log.size(), point);
  }
  for (Log cut = first_.log; !cut.empty(); cut.pop_back()) {
    for (const auto& [entries, point] : points) {
      Replica next(cut);
      next.Lead();
      while (next.position() <= first_.position()) {
        next.Execute();
      }
      const bool is_lost = entries > cut.size();
      EXPECT_EQ(next.Check(point), is_lost ? kLost : kPresent);
      EXPECT_EQ(next.keeper.state().id != 0, is_lost);
      for (const auto& other : points) {
        EXPECT_TRUE(!is_lost || next.Check(other.second) == kPresent);
      }
    }
  }
}

TEST_F(TimelineKeeperTest, ASecondLossBeginsASecondTimeline) {
  Replica second(first_.log);
  second.Lead();
  EXPECT_EQ(second.Check(first_.Point()), kLost);
  Replica third(second.log);
  second.Execute();
  const LogPoint lost = second.Point();
  third.Lead();
  EXPECT_EQ(third.Check(lost), kLost);
  EXPECT_NE(third.keeper.state().id, second.keeper.state().id);
}

TEST_F(TimelineKeeperTest, ADeposedLeaderBeginsNoTimeline) {
  first_.Point();
  Replica next(first_.log);
  EXPECT_EQ(next.Check(first_.Point()), kUndecided);
  next.Lead();
  EXPECT_EQ(first_.keeper.Check(next.Point()), kLost);
  first_.Follow(next.log);
  EXPECT_EQ(next.Check(first_.keeper.Point().value_or(LogPoint())), kPresent);
  first_.Lead();
  first_.Commit();
  EXPECT_EQ(first_.keeper.state().id, 0U);
}

TEST_F(TimelineKeeperTest, AnEntryOfTheSecondSiteBeginsOneTimeline) {
  const std::int64_t lost_ns = NextNumber();
  first_.Execute();
  const std::size_t before = first_.log.size();
  for (int report = 0; report < 2; ++report) {
    first_.keeper.OnLostEntry(lost_ns);
    first_.Commit();
    EXPECT_EQ(first_.keeper.state().cause, TimelineCause::kWitness);
    EXPECT_EQ(first_.log.size(), before + 1);
  }
}

TEST_F(TimelineKeeperTest, AForgottenRunIsNoLoss) {
  const LogPoint old = first_.Point();
  for (std::size_t run = 0; run <= TimelineView::kMaxRuns; ++run) {
    first_.Lead();
  }
  EXPECT_EQ(first_.Check(old), kPresent);
}

TEST_F(TimelineKeeperTest, ANotedLossBeginsOneTimelineWhicheverMemberLeads) {
  Replica other(first_.log);
  for (Replica* member : {&first_, &other}) {
    member->keeper.SetLoss({.cause = TimelineCause::kPowerLoss, .position = first_.position()});
  }
  first_.Lead();
  EXPECT_EQ(first_.keeper.state().cause, TimelineCause::kPowerLoss);
  other.Follow(first_.log);
  other.Lead();
  EXPECT_EQ(other.log, first_.log);
  EXPECT_FALSE(other.keeper.loss());
}

TEST_F(TimelineKeeperTest, AnAddressWaitsForTheConnectorUntilItsLeaseEndsEvenAfterAFailover) {
  constexpr std::int64_t kNowNs = 2 * kNsPerSecond;
  Replica leader(first_.log, NextNumber());
  leader.Lead();
  for (const char* command :
       {"activate_rules rules=10 known_by_all=10", "create_asset asset=1 name=A1",
        "set_custody_terms asset=1 network=N", "add_deposit_address network=N address=one"}) {
    leader.Execute(command);
  }
  const LogPoint before = leader.Point();
  leader.keeper.OnWatching(7, before, kNowNs);
  leader.Commit();
  EXPECT_TRUE(leader.keeper.IsWitnessed(leader.position(), kNowNs));
  leader.Execute("create_account target=1");
  leader.Execute("assign_deposit_address account=1 network=N");

  Replica next(leader.log, 0);
  next.Lead();
  next.keeper.OnWatching(7, before, kNowNs);
  next.keeper.OnWatching(8, next.Point(), kNowNs);
  EXPECT_FALSE(next.keeper.IsWitnessed(next.position(), kNowNs));
  EXPECT_TRUE(next.keeper.IsWitnessed(before.position, kNowNs));
  EXPECT_TRUE(next.keeper.IsWitnessed(next.position(), kNowNs + AddressLease::kLengthNs));
  next.keeper.OnWatching(7, next.Point(), kNowNs);
  next.Execute();
  EXPECT_TRUE(next.keeper.IsWitnessed(next.position(), kNowNs));
}

TEST_F(TimelineKeeperTest, EachLostEntryNamesItsOwnFork) {
  first_.Execute("activate_rules rules=10 known_by_all=10");
  Log kept = first_.log;
  std::vector<std::array<std::int64_t, 3>> lost;  // position, time and fork
  for (int loss = 0; loss < 3; ++loss) {
    Replica doomed(kept, NextNumber());
    const std::int64_t fork = doomed.position();
    doomed.Lead();
    doomed.Execute();
    lost.push_back({doomed.position(), doomed.log.back().first, fork});
    Replica restored(kept, NextNumber());
    restored.Lead();
    restored.Execute();
    EXPECT_FALSE(restored.keeper.FindLoss(fork, kept.back().first));
    EXPECT_FALSE(restored.keeper.FindLoss(restored.position(), restored.log.back().first));
    for (const auto& [position, time_ns, its_fork] : lost) {
      EXPECT_EQ(restored.keeper.FindLoss(position, time_ns).value_or(LogBreak()).position,
                its_fork);
    }
    kept = restored.log;
  }
}

TEST_F(TimelineKeeperTest, IdsJumpOnlyIfAllNodesHaveStarted) {
  Replica restarted(first_.log, NextNumber());
  Replica follower(first_.log, NextNumber());
  restarted.Lead();
  const TimelineState started = restarted.keeper.state();
  EXPECT_NE(started.id_floor, 0U);
  EXPECT_EQ(started.id, 0U);
  restarted.Lead();
  follower.Follow(restarted.log);
  follower.Lead();
  EXPECT_EQ(follower.keeper.state().id_floor, started.id_floor);
}

TEST_F(TimelineKeeperTest, OlderRulesGetNoNewCommands) {
  Replica old({}, INT64_MAX);
  old.Execute("activate_rules rules=8 known_by_all=8");
  old.keeper.SetLoss({.cause = TimelineCause::kRestore, .position = old.position()});
  old.Lead();
  EXPECT_EQ(old.Check({}), kPresent);
  EXPECT_EQ(old.Check(first_.Point()), kOlderRules);
  EXPECT_EQ(old.log.size(), 1U);
}

}  // namespace
}  // namespace lockstep
