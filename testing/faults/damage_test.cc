// Whichever file of a node is damaged, the node recovers automatically with all its data.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <ios>
#include <optional>
#include <string>
#include <string_view>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "sequencer/aeron/recording/recording_reader.h"
#include "sequencer/members/node_status.h"
#include "testing/faults/failing_calls.h"
#include "testing/faults/fault_fixture.h"
#include "testing/faults/file_damage.h"
#include "testing/support/directories.h"

namespace lockstep::testing_system {
namespace {

// RocksDB reads its write-ahead log with stdio, which FailingCalls cannot reach. Reading address 0
// also gives EIO.
void MakeUnreadable(const std::filesystem::path& file) {
  std::filesystem::remove(file);
  std::filesystem::create_symlink("/proc/self/mem", file);
}

class DamageTest : public FaultTest {
 protected:
  static constexpr int kNode = 1;

  struct Case {
    std::string_view name;  // a substring of the file's path
    Damage damage;
    double where = 0.5;
  };

  std::optional<std::filesystem::path> KillAndFind(std::string_view name) {
    AwaitTrading();
    cluster().Kill(kNode);
    const auto files = MarketFilesOf(cluster().data_directory(kNode));
    const auto file = std::ranges::find_if(
        files, [&](const std::filesystem::path& path) { return path.native().contains(name); });
    return file == files.end() ? std::nullopt : std::optional(*file);
  }

  void Rejoin() {
    Start(kNode);
    const Status ready = cluster().AwaitReady(kNode);
    ASSERT_TRUE(ready.ok()) << ready.message();
    AwaitCompleteLogs();
  }

  // Several cases share one cluster, because startup takes most of the time.
  void ExpectRecoveryFrom(std::initializer_list<Case> cases) {
    StartTraders(25);
    ASSERT_NO_FATAL_FAILURE(TakeSnapshot(1));
    for (const Case& one : cases) {
      fmt::print("{} of {}\n", NameOf(one.damage), one.name);
      std::optional<std::filesystem::path> file = KillAndFind(one.name);
      // A rebuilt history has no table file until a restart writes one from its write-ahead log.
      for (int restarts = 0; !file && restarts < 5; ++restarts) {
        ASSERT_NO_FATAL_FAILURE(Rejoin());
        file = KillAndFind(one.name);
      }
      ASSERT_TRUE(file.has_value());
      DamageFile(file.value_or(""), one.damage, one.where);
      ASSERT_NO_FATAL_FAILURE(Rejoin());
    }
    StopAndCompare();
  }
};

TEST_F(DamageTest, RecoversFromDamagedAeronFiles) {
  ExpectRecoveryFrom({{"cluster/recording.log", Damage::kTruncated, 0.95},
                      {"archive/archive.catalog", Damage::kZeroedPage, 0},
                      {"cluster/node-state.dat", Damage::kTruncated},
                      {"archive/0-0.rec", Damage::kTruncated, 0.1}});
}

// Aeron has no checksum for this recording, and would fail at each start.
TEST_F(DamageTest, RecoversFromADamagedAeronSnapshot) {
  ExpectRecoveryFrom({{"archive/1-0.rec", Damage::kFlippedBit, 0.1875}});
  AwaitLine("1-0.rec is damaged, so its snapshot is skipped");
}

// The entry's checksum cannot cover its time. The digests would agree again once the order has ended,
// but this node would report other times than the rest.
TEST_F(DamageTest, RecoversFromAFlippedBitInTheTimeOfAnEntry) {
  StartTraders(25);
  AwaitTrading();
  const std::int64_t applied = StateOf(kNode).value_or(NodeState()).position;
  const auto log = KillAndFind("archive/0-0.rec").value_or("");
  auto reader = RecordingReader::Open(log.parent_path(), 0, 0, applied).value();
  std::int64_t time_ns = 0;
  while (const auto entry = reader.Next().value()) {
    time_ns = entry->timestamp_ns;
  }
  std::fstream file(log, std::ios::in | std::ios::out | std::ios::binary);
  std::string bytes(static_cast<std::size_t>(applied), '\0');
  file.read(bytes.data(), applied);
  const std::size_t at = bytes.rfind(reinterpret_cast<const char*>(&time_ns), bytes.size(), 8);
  ASSERT_NE(at, std::string::npos);
  file.seekp(static_cast<std::streamoff>(at) + 1).put(static_cast<char>(bytes[at + 1] ^ 2)).flush();
  ASSERT_NO_FATAL_FAILURE(Rejoin());
  AwaitLine("has a wrong check byte");
  StopAndCompare();
}

TEST_F(DamageTest, RecoversFromALogThatCannotBeRead) {
  StartTraders(25);
  for (const std::string name : {"archive/0-0.rec", "cluster/log-marker"}) {
    ASSERT_TRUE(calls().Begin(FailingCalls::kReads, KillAndFind(name).value_or("")).ok());
    Start(kNode);
    AwaitLine(fmt::format("another node's, because {}/{}: pread: Input/output error",
                          cluster().data_directory(kNode), name));
    calls().End();  // healing only renames the file, and the copy gets other sectors
    ASSERT_NO_FATAL_FAILURE(AwaitCompleteLogs());
  }
  AwaitLine("heal: this node now has the data of member");
  StopAndCompare();
}

TEST_F(DamageTest, RecoversFromAHistoryThatCannotBeRead) {
  StartTraders(25);
  const auto write_ahead_log = KillAndFind("history/0").value_or("");
  ASSERT_EQ(write_ahead_log.extension(), ".log");
  MakeUnreadable(write_ahead_log);
  ASSERT_NO_FATAL_FAILURE(Rejoin());
  AwaitLine(".log: Input/output error");

  // That start has rebuilt history, and a further one writes a table file.
  ASSERT_NO_FATAL_FAILURE(TakeSnapshot(1));
  cluster().Kill(kNode);
  ASSERT_NO_FATAL_FAILURE(Rejoin());
  ASSERT_TRUE(calls().Begin(FailingCalls::kReads, KillAndFind(".sst").value_or("")).ok());
  Start(kNode);
  AwaitLine(".sst: Input/output error");
  calls().End();
  AwaitCompleteLogs();
  StopAndCompare();
}

// The bit is in a write from before the snapshot, which no replay would repeat.
TEST_F(DamageTest, RecoversFromDamagedHistory) {
  ExpectRecoveryFrom({{"history/0", Damage::kFlippedBit, 0.02},
                      {".sst", Damage::kRemoved},
                      {"history/MANIFEST", Damage::kFlippedBit, 0.1},
                      {"history/MANIFEST", Damage::kRemoved}});
}

// The node's state is correct, its history has no gap, and every checksum matches.
TEST_F(DamageTest, ALeaderWhoseHistoryDiffersFromTheMajorityIsHealed) {
  cluster().Kill(kNode);
  cluster().SetExecutable(kNode, testing_support::BuildDirectory() + "/lockstep_unrecorded");
  Start(kNode);
  AwaitCompleteLogs();
  ASSERT_NO_FATAL_FAILURE(LetLead(kNode));
  StartTraders();
  AwaitLine("history differs from the majority's");
  AwaitLine("heal: this node now has the data of member");
  AwaitCompleteLogs();
  StopAndCompare();
}

class RunningDamageTest : public FaultTest {
 protected:
  void SetUp() override { StartHosts({}, {.standby = true}); }

  // After a failed writeback, ext4 reads the file only until its pages leave the cache.
  void FailHistoryForGood(const std::string& data_directory) {
    const std::string history = data_directory + "/history";
    const int failures = calls().failures();
    ASSERT_TRUE(calls().Begin(FailingCalls::kWrites, history + "/*").ok());
    ASSERT_TRUE(Await([&] { return calls().failures() > failures; }));
    for (const std::string& name : ListFiles(history).value()) {
      if (name.ends_with(".log")) {
        MakeUnreadable(std::filesystem::path(history) / name);
      }
    }
    calls().End();
  }
};

TEST_F(RunningDamageTest, AMemberAndAStandbyReplaceAHistoryThatCannotBeReopened) {
  StartTraders(25);
  ASSERT_TRUE(Await([&] { return standby().Output().contains("ready "); }));
  ASSERT_NO_FATAL_FAILURE(FailHistoryForGood(standby().data_directory()));
  ASSERT_TRUE(Await([&] { return standby().Output().contains("taking a new base copy"); }));
  ASSERT_NO_FATAL_FAILURE(FailHistoryForGood(cluster().data_directory(1)));
  ASSERT_NO_FATAL_FAILURE(AwaitLine("heal: this node now has the data of member"));
  AwaitCompleteLogs();
  StopAndCompare();
  CompareStandby();
}

class PurgedDamageTest : public FaultTest {
 protected:
  // Trades until both followers have purged the start of their logs.
  void SetUp() override {
    StartHosts({.cluster_settings = "log_term_mib = 1\nsegment_mib = 1"});
    if (IsSkipped() || HasFatalFailure()) {
      return;
    }
    StartTraders(5'000);
    ASSERT_TRUE(Await([&] { return StateOf(0).value_or(NodeState()).position > 1 << 20; }));
    SetRate(25);
    ASSERT_NO_FATAL_FAILURE(TakeSnapshot(1));
    ASSERT_NO_FATAL_FAILURE(TakeSnapshot(2));
    const int leader = AwaitLeader();
    followers_ = {Follower(leader, 1), Follower(leader, 2)};
    std::ranges::sort(followers_);
    for (const int follower : followers_) {
      ASSERT_TRUE(Await([&] { return StatusOf(follower).value_or(NodeStatus()).log_start > 0; }));
    }
  }

  void RestartWithDamagedHistory(int member) {
    cluster().Kill(member);
    for (const auto& file : MarketFilesOf(cluster().data_directory(member))) {
      if (file.parent_path().filename() == "history" && file.extension() == ".log") {
        DamageFile(file, Damage::kFlippedBit, 0.1);
      }
    }
    Start(member);
  }

  void ForbidHealing(int member) {
    const std::string path = cluster().settings_path(member);
    std::string settings;
    std::getline(std::ifstream(path), settings, '\0');
    std::ofstream(path) << settings.insert(settings.find("log_term_mib"), "heal = false\n");
  }

  std::array<int, 2> followers_{};  // in the order of their ids
};

TEST_F(PurgedDamageTest, MemberThatMayNotHealDoesNotHoldUpTheNext) {
  ForbidHealing(followers_[0]);
  RestartWithDamagedHistory(followers_[0]);
  ASSERT_TRUE(
      Await([&] { return !StatusOf(followers_[0]).value_or(NodeStatus()).history_fault.empty(); }));
  RestartWithDamagedHistory(followers_[1]);
  AwaitLine("heal: this node now has the data of member");
  EXPECT_TRUE(Await([&] {
    const auto status = StatusOf(followers_[1]);
    return status && status->phase == NodePhase::kServing && status->history_fault.empty();
  }));
  EXPECT_TRUE(Await([&] { return StatusOf(followers_[0]).value_or(NodeStatus()).cannot_heal; }));
  AwaitTrading();
}

// If both followers left at once, neither would find a majority to copy from.
TEST_F(PurgedDamageTest, HistoryIsCopiedIfTheLogIsPurged) {
  for (const int follower : followers_) {
    RestartWithDamagedHistory(follower);
  }
  AwaitLine("history lacks the positions after");
  AwaitLine("heal: this node now has the data of member");
  AwaitCompleteLogs();
  EXPECT_EQ(Cluster("verify"), 0);
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
