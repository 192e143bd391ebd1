// Injects faults chosen by a seed. Each round starts a few faults in sequence and then ends them
// all. Trading must resume after each round, and no data may be missing at the end.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <random>
#include <set>
#include <sstream>
#include <string>
#include <thread>
#include <utility>

#include "testing/faults/fault_fixture.h"
#include "testing/faults/file_damage.h"
#include "testing/faults/web_clients.h"

namespace lockstep::testing_system {
namespace {

using std::chrono::milliseconds;

// Every seventh seed has five members.
constexpr int kSeedsPerFiveMembers = 7;
constexpr int kRounds = 2;
constexpr int kMaxFaultsPerRound = 3;

class MixedFaultsTest : public FaultTest, public ::testing::WithParamInterface<int> {
 protected:
  void SetUp() override { StartSeed({}); }

  void StartSeed(FaultSetup setup) {
    random_.seed(static_cast<std::uint64_t>(GetParam()));
    syncs_ = OneOf(2) == 0;
    StartHosts({.members = GetParam() % kSeedsPerFiveMembers == 0 ? 5 : 3,
                .cluster_settings = syncs_ ? "file_sync = 1" : "",
                .more_settings = "[snapshot]\ninterval_seconds = 2"},
               setup);
  }

  void RunRounds(const std::function<void()>& after_each_fault);

  void BeginFault() {
    const int member = ChooseMember();
    const std::array kinds = {
        &MixedFaultsTest::CutOff,    &MixedFaultsTest::DropPackets, &MixedFaultsTest::DropPackets,
        &MixedFaultsTest::Delay,     &MixedFaultsTest::Pause,       &MixedFaultsTest::Kill,
        &MixedFaultsTest::CutPower,  &MixedFaultsTest::BreakDisk,   &MixedFaultsTest::EmptyDisk,
        &MixedFaultsTest::DamageOne, &MixedFaultsTest::DamageOne,   &MixedFaultsTest::StallDisk,
        &MixedFaultsTest::StarveOne, &MixedFaultsTest::FailOne,     &MixedFaultsTest::FailOne};
    Burst();
    const std::string fault = (this->*kinds[OneOf(kinds.size())])(member);
    fmt::print("{} ms, node {}: {}\n", NowMs(), member, fault);
    Burst();
    std::this_thread::sleep_for(milliseconds(OneOf(1'200)));
    // Some nodes restart while the other faults are still active.
    if (stopped_.contains(member) && OneOf(2) == 0) {
      stopped_.erase(member);
      Start(member);
    }
  }

  void EndFaults() {
    ASSERT_TRUE(network().Heal().ok());
    links().SetDelay({});
    for (const int member : std::exchange(paused_, {})) {
      cluster().Resume(member);
    }
    for (const int member : std::exchange(broken_, {})) {
      cluster().Kill(member);
      ASSERT_TRUE(disks().RestorePower(member).ok());
      stopped_.insert(member);
    }
    for (const int member : std::exchange(stopped_, {})) {
      Start(member);
    }
    lost_data_.clear();
    fmt::print("{} ms: all faults have ended\n", NowMs());
  }

  // Requires that no fault is active.
  void BlackOut() {
    LosePowerEverywhere();
    fmt::print("{} ms: all nodes have lost power\n", NowMs());
    for (int member = 0; member < cluster().size(); ++member) {
      Start(member);
    }
    AwaitTrading(1);
    AwaitCompleteLogs();
  }

  // Errors that pass: of the device, or of the writes or syncs of some files. Returns false if the
  // node has met none.
  bool FailDiskOf(int host) {
    const std::array<const char*, 5> faults = {kDevice, kDevice, FailingCalls::kWrites,
                                               FailingCalls::kSyncs, FailingCalls::kBoth};
    const std::array files = {"*", "*", "archive/*", "cluster/*", "history/*", "snapshots/*"};
    std::string fault = faults[OneOf(faults.size())];
    // A file can stay unreadable after its device has failed, so that counts as a loss of data.
    if (fault == kDevice && host < cluster().size() && !MayLoseData(host)) {
      fault = FailingCalls::kBoth;
    }
    const std::string where = fault == kDevice ? "*" : files[OneOf(files.size())];
    const bool has_failed = FailDisk(host, fault, where, milliseconds(300 + OneOf(2'500)));
    fmt::print("{} ms, node {}: {} of {}: {}\n", NowMs(), host, fault, where,
               has_failed ? "disk errors" : "unused");
    return has_failed;
  }

  // Faults on the leader are more interesting, so favour the leader.
  int ChooseMember() { return OneOf(2) == 0 ? AnyMember() : cluster().Leader().value_or(0); }

  std::size_t OneOf(std::size_t count) { return random_() % count; }

 private:
  static std::int64_t NowMs() {
    return std::chrono::steady_clock::now().time_since_epoch() / milliseconds(1);
  }
  int AnyMember() { return static_cast<int>(OneOf(static_cast<std::size_t>(cluster().size()))); }

  // The durability guarantee covers data loss on a minority of the nodes.
  bool MayLoseData(int member) {
    if (broken_.contains(member) ||
        (!lost_data_.contains(member) && std::ssize(lost_data_) >= cluster().size() / 2)) {
      return false;
    }
    lost_data_.insert(member);
    return true;
  }

  std::string CutOff(int member) {
    EXPECT_TRUE(network().CutOff(member).ok());
    return "cut off";
  }

  // Drops packets from one member or from all, in one direction only.
  std::string DropPackets(int member) {
    const int other = AnyMember();
    const std::string from =
        "ip saddr " + (other == member ? MemberHost(0) + "-" + MemberHost(4) : MemberHost(other));
    const std::array<const char*, 7> which = {"",
                                              "udp length gt 200",  // a small MTU

                                              "udp dport 9100",
                                              "udp dport 9102",
                                              "udp dport 9103",
                                              "meta l4proto tcp",
                                              "numgen random mod 100 lt 20"};
    const std::string match = from + " " + which[OneOf(which.size())];
    const Status dropped = network().Drop(member, match);
    EXPECT_TRUE(dropped.ok()) << dropped.message();
    return "drops " + match;
  }

  std::string Delay(int /*member*/) {
    const milliseconds delay(OneOf(60));
    links().SetDelay(delay, delay);
    return fmt::format("all packets are delayed by {} ms, or up to twice that", delay.count());
  }

  std::string Pause(int member) {
    if (!cluster().IsRunning(member)) {
      return "is not running";
    }
    cluster().Pause(member);
    paused_.insert(member);
    return "paused";
  }

  std::string StarveOne(int member) {
    if (paused_.contains(member)) {
      return "is paused";
    }
    Starve(member, milliseconds(500 + OneOf(1'500)));
    return "was starved";
  }

  std::string StallDisk(int member) {
    if (broken_.contains(member)) {
      return "its disk is dead";
    }
    EXPECT_TRUE(disks().Stall(member, milliseconds(200 + OneOf(1'500))).ok());
    return "its disk was slow";
  }

  std::string FailOne(int member) {
    if (broken_.contains(member) || paused_.contains(member) || stopped_.contains(member)) {
      return "writes nothing";
    }
    FailDiskOf(member);
    return "its disk works again";
  }

  std::string Kill(int member) {
    cluster().Kill(member);
    paused_.erase(member);
    if (!broken_.contains(member)) {
      stopped_.insert(member);
    }
    return "killed";
  }

  std::string CutPower(int member) {
    if (!broken_.contains(member) && (syncs_ || MayLoseData(member))) {
      LosePower(member);
      Kill(member);
      return "has lost power";
    }
    return Kill(member);
  }

  // The node keeps running.
  std::string BreakDisk(int member) {
    if (stopped_.contains(member) || !MayLoseData(member)) {
      return Kill(member);
    }
    EXPECT_TRUE(disks().CutPower(member).ok());
    broken_.insert(member);
    return "its disk is dead";
  }

  std::string EmptyDisk(int member) {
    if (!MayLoseData(member)) {
      return Kill(member);
    }
    Kill(member);
    LoseDisk(member);
    return "has a new disk";
  }

  std::string DamageOne(int member) {
    Kill(member);
    if (!MayLoseData(member)) {
      return "killed";
    }
    const auto files = MarketFilesOf(cluster().data_directory(member));
    if (files.empty()) {
      return "killed";
    }
    const auto& file = files[OneOf(files.size())];
    const auto damage = static_cast<Damage>(OneOf(4));
    const double where = static_cast<double>(OneOf(1'000)) / 1'000;
    DamageFile(file, damage, where);
    return fmt::format("{} of {} at {}", NameOf(damage), file.string(), where);
  }

  std::mt19937_64 random_;  // NOLINT: SetUp seeds it
  bool syncs_ = false;
  std::set<int> paused_;
  std::set<int> stopped_;
  std::set<int> broken_;
  std::set<int> lost_data_;  // in this round
};

void MixedFaultsTest::RunRounds(const std::function<void()>& after_each_fault) {
  StartTraders(25);
  WebClients web(directory());
  ASSERT_NO_FATAL_FAILURE(web.Start(cluster(), keys().taker));
  for (int round = 0; round < kRounds && !HasFailure(); ++round) {
    // Every seed has disk errors.
    while (round == GetParam() % kRounds && !FailDiskOf(ChooseMember()) && !HasFailure()) {
    }
    for (std::size_t faults = 1 + OneOf(kMaxFaultsPerRound); faults > 0; --faults) {
      BeginFault();
      after_each_fault();
    }
    ASSERT_NO_FATAL_FAILURE(EndFaults());
    fmt::print("trading after {} ms\n", AwaitTrading(1).count());
    ASSERT_NO_FATAL_FAILURE(AwaitCompleteLogs());
  }
  if (syncs_) {
    ASSERT_NO_FATAL_FAILURE(BlackOut());
  }
  AwaitTrading();
  web.StopTrading();
  StopAndCompare();
  web.CompareStreams(LedgerTrades());
  ExpectNoFalseAlarm();
}

TEST_P(MixedFaultsTest, NothingIsLost) {
  RunRounds([] {});
}

// The same faults over WireGuard, while a standby follows the cluster and has its own faults.
class MixedFaultsAtTwoSitesTest : public MixedFaultsTest {
 protected:
  void SetUp() override { StartSeed({.wireguard = true, .standby = true}); }

  void DisturbStandby() {
    const int host = cluster().size();
    EXPECT_TRUE(has_had_errors_ || !standby().HasExited());
    SuperviseHost(host);
    switch (OneOf(6)) {
      case 0:
        fmt::print("the standby is cut off\n");
        EXPECT_TRUE(network().CutOff(host).ok());
        break;
      case 1:
        fmt::print("the standby is killed\n");
        standby().Kill();
        break;
      case 2:
        fmt::print("the standby has lost power\n");
        EXPECT_TRUE(disks().CutPower(host).ok());
        standby().Kill();
        EXPECT_TRUE(disks().RestorePower(host).ok());
        break;
      case 3:
      case 4:
        has_had_errors_ = FailDiskOf(host) || has_had_errors_;
        return;
      default:
        return;
    }
    EXPECT_TRUE(standby().Start().ok());
  }

 private:
  bool has_had_errors_ = false;
};

TEST_P(MixedFaultsAtTwoSitesTest, NothingIsLost) {
  ASSERT_NO_FATAL_FAILURE(RunRounds([this] { DisturbStandby(); }));
  CompareStandby();
}

auto Seeds(const char* by_default) {
  const char* const text = std::getenv("LOCKSTEP_FAULT_SEEDS");
  std::istringstream range(text != nullptr ? text : by_default);
  int first = 0;
  int last = 0;
  range >> first;
  range.ignore() >> last;
  return ::testing::Range(first, std::max(first, last) + 1);
}

INSTANTIATE_TEST_SUITE_P(Seed, MixedFaultsTest, Seeds("1-3"), ::testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Seed, MixedFaultsAtTwoSitesTest, Seeds("1"),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace lockstep::testing_system
