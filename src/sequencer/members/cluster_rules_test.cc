#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/time_units.h"
#include "sequencer/members/clock_rule.h"
#include "sequencer/members/divergence.h"
#include "sequencer/members/heal_rule.h"
#include "sequencer/members/join_gate.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/purge_rule.h"

namespace lockstep {
namespace {

using Trail = std::vector<DigestAt>;

TEST(Divergence, EqualDigestsAtAllCommonPositionsAgree) {
  const Trail own = {{100, 1}, {200, 2}, {300, 3}};
  EXPECT_EQ(CompareDigests(own, std::vector<Trail>{{{100, 1}, {200, 2}}, {{300, 3}, {400, 9}}}, 3)
                .verdict,
            Verdict::kAgrees);
  EXPECT_EQ(CompareDigests(own, std::vector<Trail>{}, 3).verdict, Verdict::kAgrees);
  EXPECT_EQ(CompareDigests(own, std::vector<Trail>{{{150, 7}}}, 3).verdict, Verdict::kAgrees);
}

TEST(Divergence, TheMinorityStops) {
  const Trail own = {{100, 1}, {200, 2}, {300, 3}};
  const auto minority =
      CompareDigests(own, std::vector<Trail>{{{200, 7}, {300, 8}}, {{200, 7}, {300, 8}}}, 3);
  EXPECT_EQ(minority.verdict, Verdict::kMinority);
  EXPECT_EQ(minority.position, 200) << "the first differing position is reported";
  EXPECT_EQ(minority.own, 2U);
  EXPECT_EQ(minority.other, 7U);
  EXPECT_EQ(CompareDigests(own, std::vector<Trail>{{{200, 2}}, {{200, 7}}}, 3).verdict,
            Verdict::kOthers);
}

TEST(Divergence, WithoutAMajorityNoDigestWins) {
  const Trail own = {{100, 1}};
  EXPECT_EQ(CompareDigests(own, std::vector<Trail>{{{100, 2}}}, 3).verdict, Verdict::kOpen);
  EXPECT_EQ(CompareDigests(own, std::vector<Trail>{{{100, 2}}, {{100, 3}}}, 3).verdict,
            Verdict::kNoMajority);
  EXPECT_EQ(CompareDigests(own, std::vector<Trail>{{{100, 2}}, {{100, 2}}, {}}, 5).verdict,
            Verdict::kOpen);
}

TEST(Divergence, TheFindingReportsTheMajorityDigest) {
  const Trail own = {{100, 1}};
  const auto finding =
      CompareDigests(own, std::vector<Trail>{{{100, 2}}, {{100, 2}}, {{100, 2}}, {{100, 3}}}, 5);
  EXPECT_EQ(finding.verdict, Verdict::kMinority);
  EXPECT_EQ(finding.other, 2U);
}

TEST(Divergence, SumsAreComparedByTheirIncrease) {
  const std::vector<Trail> others = {{{100, 50}, {200, 55}, {300, 62}}, {{200, 0}, {300, 7}}};
  EXPECT_EQ(CompareSums(Trail{{100, 1}, {200, 6}, {300, 13}}, others, 3).verdict, Verdict::kAgrees);
  EXPECT_EQ(CompareSums(Trail{{100, 1}, {200, 6}, {300, 12}}, others, 3).verdict,
            Verdict::kMinority);
  EXPECT_EQ(CompareSums(Trail{{150, 1}, {250, 6}}, others, 3).verdict, Verdict::kAgrees);
  EXPECT_EQ(CompareSums({}, others, 3).verdict, Verdict::kAgrees);
}

// A node that loaded a snapshot at some position and then applied entries.
class ReplicaOfTrail {
 public:
  explicit ReplicaOfTrail(std::int64_t snapshot) : snapshot_(snapshot) {}

  void Apply(std::int64_t position, std::uint8_t command, std::uint64_t digest) {
    if (position > snapshot_) {
      const std::array entry = {std::byte{command}};
      log_ += HashOfEntry(position, position * 10, entry);
      trail_.push_back({.position = position, .digest = digest, .log = log_});
    }
  }
  [[nodiscard]] const Trail& trail() const { return trail_; }

 private:
  std::int64_t snapshot_;
  std::uint64_t log_ = 1;
  Trail trail_;
};

struct Fault {
  std::int64_t at = 0;
  bool in_log = false;
};

// Each node started from its own snapshot; the first one has the fault.
LogFinding FindingOf(const Fault& fault, bool others_send_hashes = true) {
  ReplicaOfTrail own(200);
  std::vector<ReplicaOfTrail> others = {ReplicaOfTrail(0), ReplicaOfTrail(300)};
  for (std::int64_t position = 100; position <= 900; position += 100) {
    const bool is_late = position >= fault.at;
    own.Apply(position, position == fault.at && fault.in_log ? 8 : 7,
              static_cast<std::uint64_t>(position + (is_late ? 1 : 0)));
    for (ReplicaOfTrail& other : others) {
      other.Apply(position, 7, static_cast<std::uint64_t>(position));
    }
  }
  std::vector<Trail> trails = {others[0].trail(), others[1].trail()};
  for (Trail& trail : trails) {
    for (DigestAt& at : trail) {
      at.log = others_send_hashes ? at.log : 0;
    }
  }
  const DivergenceFinding finding = CompareDigests(own.trail(), trails, 3);
  EXPECT_EQ(finding.verdict, Verdict::kMinority);
  return finding.log;
}

TEST(Divergence, ReportsWhetherTheLogOrTheStateDiffers) {
  EXPECT_EQ(FindingOf({.at = 600, .in_log = true}), LogFinding::kDiffers);
  EXPECT_EQ(FindingOf({.at = 600, .in_log = false}), LogFinding::kSame);
  EXPECT_EQ(FindingOf({.at = 300, .in_log = true}), LogFinding::kNotKnown)
      << "no earlier position can be compared";
  EXPECT_EQ(FindingOf({.at = 600, .in_log = true}, false), LogFinding::kNotKnown)
      << "released nodes send no hashes";
}

TEST(DigestTrail, HashDependsOnOrderTimeAndBytesOfEntries) {
  const std::array one = {std::byte{1}, std::byte{2}};
  const std::array two = {std::byte{1}, std::byte{3}};
  const std::uint64_t in_order = HashOfEntry(100, 5, one) + HashOfEntry(200, 6, two);
  EXPECT_NE(in_order, HashOfEntry(100, 5, two) + HashOfEntry(200, 6, one));
  EXPECT_NE(HashOfEntry(100, 5, one), HashOfEntry(100, 6, one));
  EXPECT_NE(HashOfEntry(100, 5, one), HashOfEntry(100, 5, two));
}

TEST(ClockRule, TheMajorityIsRight) {
  EXPECT_EQ(ClockOffsetNs({5 * kNsPerSecond, 5 * kNsPerSecond + 7}, 3), 5 * kNsPerSecond);
  EXPECT_EQ(ClockOffsetNs({-4 * kNsPerSecond, -5 * kNsPerSecond}, 3), -4 * kNsPerSecond);
  EXPECT_EQ(ClockOffsetNs({5 * kNsPerSecond, 3}, 3), 3) << "another node is off";
  EXPECT_EQ(ClockOffsetNs({5 * kNsPerSecond, -5 * kNsPerSecond}, 3), 0)
      << "the two are off in opposite directions";
  EXPECT_EQ(ClockOffsetNs({5 * kNsPerSecond}, 3), 0) << "one against one is not a majority";
  EXPECT_EQ(ClockOffsetNs({5 * kNsPerSecond, 5 * kNsPerSecond}, 5), 0);
  EXPECT_EQ(ClockOffsetNs({5 * kNsPerSecond, 5 * kNsPerSecond, 6 * kNsPerSecond}, 5),
            5 * kNsPerSecond);
  EXPECT_EQ(ClockOffsetNs({}, 1), 0);
  EXPECT_TRUE(MayLeadByClock(kNsPerSecond));
  EXPECT_FALSE(MayLeadByClock(kNsPerSecond + 1));
  EXPECT_FALSE(MayLeadByClock(-kNsPerSecond - 1));
}

TEST(DigestTrail, HasTheFirstEntryOfANewCluster) {
  DigestTrail trail;
  trail.Record(160, 7);
  EXPECT_FALSE(trail.Recent().empty());
}

TEST(DigestTrail, KeepsTheSamePositionsRegardlessOfWhereItStarted) {
  DigestTrail trail;
  DigestTrail from_the_middle;
  for (std::int64_t position = 160; position < 1 << 20; position += 160) {
    const auto digest = static_cast<std::uint64_t>(position * 7);
    trail.Record(position, digest);
    if (position > 500'000) {
      from_the_middle.Record(position, digest);
    }
  }
  const auto whole = trail.Recent();
  const Trail part = from_the_middle.Recent();
  const auto judged = CompareDigests(whole, std::vector<Trail>{part, part}, 3);
  EXPECT_EQ(judged.verdict, Verdict::kAgrees);
  std::size_t common = 0;
  for (const DigestAt& at : whole) {
    common += static_cast<std::size_t>(std::ranges::count(part, at) != 0 ? 1 : 0);
  }
  EXPECT_GE(common, 20U);
}

NodeStatus Other(std::int32_t member, ClusterRole role, std::int64_t term, std::int32_t leader,
                 std::int64_t committed) {
  NodeStatus status;
  status.member = member;
  status.role = role;
  status.term = term;
  status.leader = leader;
  status.committed = committed;
  return status;
}

constexpr Newcomer kNewcomer{.member = 0, .recorded = 9'000};

bool Joins(const std::vector<NodeStatus>& others, std::size_t cluster_size) {
  const JoinResponse response = MayJoin(kNewcomer, others, cluster_size);
  EXPECT_EQ(response.may_join, response.why_not.empty());
  return response.may_join;
}

TEST(JoinGate, WaitsUntilAMajorityFollowsTheNewLeader) {
  const NodeStatus leader = Other(1, ClusterRole::kLeader, 5, 1, 10'000);
  EXPECT_FALSE(Joins({leader, Other(2, ClusterRole::kCandidate, 4, -1, 9'000)}, 3));
  EXPECT_FALSE(Joins({leader, Other(2, ClusterRole::kFollower, 4, 1, 9'000)}, 3));
  EXPECT_FALSE(Joins({leader}, 3));
  EXPECT_TRUE(Joins({leader, Other(2, ClusterRole::kFollower, 5, 1, 9'500)}, 3));
}

TEST(JoinGate, WaitsUntilTheLeaderHasCommittedPastItsOwnTail) {
  const NodeStatus follower = Other(2, ClusterRole::kFollower, 5, 1, 8'000);
  EXPECT_FALSE(Joins({Other(1, ClusterRole::kLeader, 5, 1, 8'999), follower}, 3));
  EXPECT_TRUE(Joins({Other(1, ClusterRole::kLeader, 5, 1, 9'000), follower}, 3));
}

TEST(JoinGate, WaitsUntilTheOthersNoLongerSeeItAsLeader) {
  EXPECT_FALSE(Joins({Other(1, ClusterRole::kFollower, 5, 0, 9'000),
                      Other(2, ClusterRole::kFollower, 5, 0, 9'000)},
                     3));
}

TEST(JoinGate, ReportsWhetherThereIsALeaderToFollow) {
  const std::vector<NodeStatus> led = {Other(1, ClusterRole::kLeader, 5, 1, 9'000),
                                       Other(2, ClusterRole::kFollower, 5, 1, 9'000)};
  EXPECT_TRUE(MayJoin(kNewcomer, led, 3).is_led);
  EXPECT_FALSE(
      MayJoin(kNewcomer, std::vector{Other(2, ClusterRole::kCandidate, 4, -1, 9'000)}, 3).is_led);
}

TEST(JoinGate, WithoutALeaderAMajorityMustRespond) {
  EXPECT_FALSE(Joins({}, 3));
  EXPECT_TRUE(Joins({}, 1));
  EXPECT_TRUE(Joins({Other(2, ClusterRole::kCandidate, 4, -1, 9'000)}, 3));
  EXPECT_FALSE(Joins({Other(2, ClusterRole::kCandidate, 4, -1, 9'000)}, 5));
}

TEST(JoinGate, ALogThatEndsBeforeTheLeadersStartsNeedsAReseed) {
  NodeStatus leader = Other(1, ClusterRole::kLeader, 5, 1, 10'000);
  leader.log_start = 9'000;
  EXPECT_EQ(ReseedReason(kNewcomer, std::vector{leader}), "");
  leader.log_start = 9'001;
  EXPECT_NE(ReseedReason(kNewcomer, std::vector{leader}), "");
  leader.role = ClusterRole::kFollower;  // this node may itself have come back late
  EXPECT_EQ(ReseedReason(kNewcomer, std::vector{leader}), "");
  EXPECT_EQ(ReseedReason(kNewcomer, {}), "");
}

TEST(JoinGate, ALogWithADifferentBaseNeedsAReseed) {
  NodeStatus leader = Other(1, ClusterRole::kLeader, 5, 1, 10'000);
  leader.log_base = 100;
  EXPECT_TRUE(MayJoin(kNewcomer, std::vector{leader}, 3).needs_reseed);
  EXPECT_NE(ReseedReason(kNewcomer, std::vector{leader}), "");
  // A node that joins a running cluster does not make any member leave.
  leader.role = ClusterRole::kCandidate;
  EXPECT_EQ(ReseedReason(kNewcomer, std::vector{leader}), "");
}

TEST(JoinGate, WhenAllNodesStartTheUnseededOneMustReseed) {
  NodeStatus seeded = Other(1, ClusterRole::kCandidate, 0, -1, 0);
  seeded.log_base = 100;
  const JoinResponse lacking = MayJoin(kNewcomer, std::vector{seeded}, 3);
  EXPECT_FALSE(lacking.may_join);
  EXPECT_TRUE(lacking.needs_reseed);
  const JoinResponse waiting =
      MayJoin({.member = 0, .recorded = 100, .log_base = 100},
              std::vector{seeded, Other(2, ClusterRole::kCandidate, 0, -1, 0)}, 3);
  EXPECT_FALSE(waiting.may_join);
  EXPECT_FALSE(waiting.needs_reseed);
}

// Two of three nodes, which are serving and have the same digests.
std::vector<NodeStatus> Majority() {
  std::vector<NodeStatus> nodes = {Other(1, ClusterRole::kLeader, 5, 1, 10'000),
                                   Other(2, ClusterRole::kFollower, 5, 1, 9'900)};
  for (NodeStatus& node : nodes) {
    node.phase = NodePhase::kServing;
    node.applied = node.committed;
    node.digests = {{4'100, 1}, {8'200, 2}};
  }
  return nodes;
}

std::vector<std::int32_t> DonorsAmong(const std::vector<NodeStatus>& others, std::size_t size = 3) {
  const HealResponse response = FindHealDonors(kNewcomer, others, size);
  EXPECT_EQ(response.donors.empty(), !response.why_not.empty());
  return response.donors;
}

TEST(JoinGate, ANewMemberOnlyCopiesAClusterOfOne) {
  std::vector<NodeStatus> others = Majority();
  others[0].members.resize(1);
  others[1] = Other(2, ClusterRole::kCandidate, -1, -1, 0);
  EXPECT_TRUE(MayJoin({.member = 0}, others, 3).needs_reseed);
  EXPECT_FALSE(MayJoin(kNewcomer, others, 3).needs_reseed);
  EXPECT_EQ(DonorsAmong(others), std::vector{1});
  // While it starts, it looks like any member that waits for an election.
  others[0].role = ClusterRole::kCandidate;
  EXPECT_FALSE(Joins(others, 3));
  others[0].members.resize(3);
  EXPECT_TRUE(Joins(others, 3));
}

TEST(HealRule, PrefersFollowersAsDonors) {
  auto nodes = Majority();
  EXPECT_EQ(DonorsAmong(nodes), (std::vector{2, 1}));
  nodes.push_back(nodes.back());
  nodes.back().member = 3;
  nodes.back().applied += 1;
  EXPECT_EQ(DonorsAmong(nodes, 5), (std::vector{3, 2, 1}));
  nodes.front().phase = NodePhase::kStarting;
  EXPECT_EQ(DonorsAmong(nodes, 5), (std::vector{3, 2}));
}

TEST(HealRule, NothingIsReplacedWithoutAMajorityWithEqualDigests) {
  auto nodes = Majority();
  EXPECT_TRUE(DonorsAmong({nodes.front()}).empty()) << "one of three";
  EXPECT_TRUE(DonorsAmong({nodes.back()}).empty()) << "no leader";
  EXPECT_TRUE(DonorsAmong(nodes, 5).empty()) << "two of five";
  nodes.back().digests.back().digest = 7;
  EXPECT_TRUE(DonorsAmong(nodes).empty()) << "different digests";
  nodes.back().digests = {{4'101, 1}};
  EXPECT_TRUE(DonorsAmong(nodes).empty()) << "no common position";
  nodes = Majority();
  nodes.back().leader = 0;
  EXPECT_TRUE(DonorsAmong(nodes).empty()) << "different leaders";
}

TEST(HealRule, KeepsEntriesThatMayExistOnlyOnThisNode) {
  auto nodes = Majority();
  nodes.front().committed = kNewcomer.recorded - 1;
  EXPECT_TRUE(DonorsAmong(nodes).empty());
  nodes.front().committed = kNewcomer.recorded;
  EXPECT_FALSE(DonorsAmong(nodes).empty());
  nodes.front().log_base = 1;
  EXPECT_TRUE(DonorsAmong(nodes).empty()) << "the log of another cluster";
  EXPECT_FALSE(FindHealDonors({.member = 0}, nodes, 3).donors.empty()) << "there is no log here";
}

TEST(HealRule, ALeaderMayLeaveAndSoMayAFollowerThatIsAheadOfTheLatestStatus) {
  auto nodes = Majority();
  nodes.front().committed = 0;
  EXPECT_TRUE(MayLeaveToHeal(0, kHealNoticeNs, nodes, 3));
  for (NodeStatus& node : nodes) {
    node.role = ClusterRole::kFollower;
    node.leader = 0;
  }
  EXPECT_TRUE(MayLeaveToHeal(0, kHealNoticeNs, nodes, 3));
}

TEST(HealRule, ANodeStaysIfTheOthersCannotTradeWithoutIt) {
  const auto may_leave_if = [](auto change) {
    auto nodes = Majority();
    change(nodes.back());
    return MayLeaveToHeal(0, kHealNoticeNs, nodes, 3);
  };
  EXPECT_FALSE(may_leave_if([](NodeStatus& node) { node.phase = NodePhase::kStopping; }));
  EXPECT_FALSE(may_leave_if([](NodeStatus& node) { node.log_doubt = "the disk is new"; }));
  EXPECT_FALSE(may_leave_if([](NodeStatus& node) { node.leader = -1; }));
  EXPECT_FALSE(may_leave_if([](NodeStatus& node) { --node.term; }));
  EXPECT_FALSE(may_leave_if([](NodeStatus& node) { ++node.digests.back().digest; }));
  EXPECT_FALSE(MayLeaveToHeal(0, kHealNoticeNs, Majority(), 5));
}

TEST(HealRule, MembersLeaveOneAtATime) {
  auto nodes = Majority();
  EXPECT_FALSE(MayLeaveToHeal(0, kHealNoticeNs - 1, nodes, 3));
  nodes.back().history_fault = "history is damaged";
  EXPECT_TRUE(MayLeaveToHeal(0, kHealNoticeNs, nodes, 3));
  EXPECT_FALSE(MayLeaveToHeal(3, kHealNoticeNs, nodes, 3));
  nodes.back().cannot_heal = true;
  EXPECT_TRUE(MayLeaveToHeal(3, kHealNoticeNs, nodes, 3));
}

constexpr std::int64_t kDayNs = 86'400 * kNsPerSecond;

TEST(PurgeRule, KeepsWhatAnyMemberMayNeed) {
  EXPECT_EQ(PurgeablePosition(std::vector<LogNeed>{{300}, {200}, {400}}, kDayNs), 200);
  EXPECT_EQ(PurgeablePosition(std::vector<LogNeed>{{300}, {0}, {400}}, kDayNs), 0)
      << "with fewer than two snapshots the whole log is needed";
  EXPECT_EQ(PurgeablePosition({}, kDayNs), 0);
}

TEST(PurgeRule, AnAbsentMemberBlocksPurgingUntilTheAbsenceLimit) {
  const auto with_one_away_for = [](std::int64_t silent_ns) {
    return PurgeablePosition(
        std::vector<LogNeed>{{300}, {.older_snapshot = 200, .silent_ns = silent_ns}}, kDayNs);
  };
  EXPECT_EQ(with_one_away_for(kPresentNs), 200);
  EXPECT_EQ(with_one_away_for(kPresentNs + 1), 0);
  EXPECT_EQ(with_one_away_for(kDayNs), 0);
  EXPECT_EQ(with_one_away_for(kDayNs + 1), 300);
  EXPECT_EQ(PurgeablePosition(std::vector<LogNeed>{{.older_snapshot = 200, .silent_ns = 1}}, 0),
            200)
      << "a brief silence is not an absence";
}

TEST(NodeStatusJson, RoundTrips) {
  NodeStatus status = Other(2, ClusterRole::kFollower, 7, 1, 123'456'789'012);
  status.phase = NodePhase::kServing;
  status.takes_commands = true;
  status.applied = 5;
  status.snapshot = 4;
  status.older_snapshot = 3;
  status.log_start = 2;
  status.log_base = 1;
  status.digest = 0xFEDCBA9876543210U;
  status.wall_ns = 1'700'000'000'000'000'001;
  status.digests = {{100, 0xFFFFFFFFFFFFFFFFU, 0xFEDCBA9876543210U}, {200, 0, 1}};
  status.entry_form = 3;
  status.version = "0.1.0";
  status.rules = 1;
  status.newest_rules = 2;
  status.members = {{.id = 0, .rest = "a:1", .sbe = "a:2"}, {.id = 2, .rest = "b:1", .sbe = "b:2"}};
  const auto back = ParseNodeStatus(ToJson(status));
  ASSERT_TRUE(back.has_value()) << back.error().message();
  EXPECT_EQ(ToJson(*back), ToJson(status));
  EXPECT_EQ(back->digests, status.digests);
  EXPECT_TRUE(back->takes_commands);
}

TEST(NodeStatusJson, AnOlderReleaseSendsNoLogHashesEntryFormatOrRules) {
  NodeStatus status = Other(2, ClusterRole::kFollower, 7, 1, 5);
  status.digests = {{100, 7, 8}};
  status.entry_form = 3;
  status.version = "0.1.0";
  status.newest_rules = 2;
  std::string text = ToJson(status);
  const auto cut = [&text](std::string_view from, std::string_view to) {
    const std::size_t begin = text.find(from);
    text.erase(begin, text.find(to) - begin);
  };
  cut("\"logHashes\"", "\"pools\"");
  const auto back = ParseNodeStatus(text);
  ASSERT_TRUE(back.has_value()) << back.error().message() << text;
  EXPECT_EQ(back->digests, (Trail{{100, 7, 0}}));
  EXPECT_EQ(back->entry_form, 0U);
  EXPECT_EQ(back->version, "");
  EXPECT_EQ(back->newest_rules, 0U);
}

TEST(NodeStatusJson, RejectsAnInvalidStatus) {
  EXPECT_FALSE(ParseNodeStatus("").has_value());
  EXPECT_FALSE(ParseNodeStatus("[]").has_value());
  const auto missing = ParseNodeStatus(R"({"member":1})");
  ASSERT_FALSE(missing.has_value());
  EXPECT_NE(missing.error().message().find("phase"), std::string::npos);
}

TEST(NodeStatusWords, AreStableAndMayGrow) {
  NodeStatus status;
  status.phase = NodePhase::kStopping;
  status.role = ClusterRole::kStandby;
  std::string json = ToJson(status);
  const std::string words = R"("phase":"stopping","role":"standby")";
  ASSERT_TRUE(json.contains(words)) << json;
  EXPECT_EQ(ToJson(ParseNodeStatus(json).value()), json);

  json.replace(json.find(words), words.size(), R"("phase":"draining","role":"witness")");
  const auto newer = ParseNodeStatus(json);
  ASSERT_TRUE(newer.has_value());
  EXPECT_EQ(newer->phase, NodePhase::kUnknown);
  EXPECT_EQ(newer->role, ClusterRole::kUnknown);
}

}  // namespace
}  // namespace lockstep
