// A cluster loses the disks of all nodes, and the backup of one node restores everything.

#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <thread>

#include "base/digest_trail.h"
#include "base/threads/event_ring.h"
#include "history/history_recorder.h"
#include "recovery/backup/backup_manifest.h"
#include "sequencer/snapshot_store.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class BackupTest : public OperationsTest {
 protected:
  // Log position → digest, for the positions that the node still remembers.
  std::map<std::int64_t, std::uint64_t> DigestsOf(int member) {
    std::map<std::int64_t, std::uint64_t> digests;
    if (const auto status = StatusOf(member)) {
      for (const DigestAt& at : status->digests) {
        digests[at.position] = at.digest;
      }
    }
    return digests;
  }

  // These two functions return the log positions of a backup's history and of its snapshot.
  static std::int64_t HistoryOf(const std::string& backup) {
    EventRing events(1 << 16, 1'000'000'000, [] {});
    HistoryOptions options;
    options.directory = backup + "/history";
    const auto history = HistoryRecorder::Open(options, events.Attach());
    EXPECT_TRUE(history) << history.error().message();
    return history ? (*history)->stored_position() : -1;
  }
  static std::int64_t SnapshotOf(const std::string& backup) {
    const auto positions =
        SnapshotStore(backup + "/snapshots", [](std::string_view) {}).Positions();
    return positions && !positions->empty() ? positions->front() : 0;
  }

  void LoseAllDisks() {
    for (int member = 0; member < kNodes; ++member) {
      cluster().Kill(member);
    }
    for (int member = 0; member < kNodes; ++member) {
      std::filesystem::remove_all(cluster().data_directory(member));
    }
  }

  void Restore(const std::string& backup, int member) {
    const Finished restored =
        RunCluster("restore " + backup + " --config " + cluster().settings_path(member));
    ASSERT_EQ(restored.exit_code, 0) << restored.output;
  }
};

TEST_F(BackupTest, RestoresAClusterThatLostAllDisks) {
  StartTraders();
  AwaitAcknowledged(100);
  TakeSnapshot(1);
  const std::string under_load = directory() + "/under-load";
  const std::uint64_t before = Acknowledged();
  const Finished first = RunCluster("backup " + under_load);
  ASSERT_EQ(first.exit_code, 0) << first.output << cluster().Tail();
  EXPECT_GT(Acknowledged(), before) << "the donor must continue to serve";
  StopTraders();
  // With no orders arriving and all nodes up to date, the backup matches the ledgers.
  ExpectEqualDigests();
  const std::string backup = directory() + "/backup";
  const Finished second = RunCluster("backup " + backup);
  ASSERT_EQ(second.exit_code, 0) << second.output << cluster().Tail();
  EXPECT_EQ(Cluster("backup " + backup), 2) << "a backup must never be overwritten";
  const auto known = DigestsOf(0);

  LoseAllDisks();
  for (int member = 0; member < kNodes; ++member) {
    Restore(backup, member);
    ASSERT_FALSE(HasFatalFailure());
  }
  StartCluster();
  ASSERT_FALSE(HasFatalFailure());
  std::size_t common = 0;
  for (const auto& [position, digest] : DigestsOf(1)) {
    const auto old = known.find(position);
    if (old != known.end() && position <= ReadBackupManifest(backup)->position) {
      EXPECT_EQ(old->second, digest) << "at position " << position;
      ++common;
    }
  }
  EXPECT_GT(common, 0U) << "no position was seen before and after";
  StopAndCompare();
  ResumeTraders();
  AwaitAcknowledged(200);
  StopAndCompare();
  EXPECT_EQ(MetricOf(0, "lockstep_timeline_unreconciled"), 1);
}

// A node that starts from a snapshot never receives earlier events again, so its history must reach
// the snapshot.
TEST_F(BackupTest, HistoryAlwaysReachesTheSnapshot) {
  constexpr int kBackups = 10;
  StartTraders();
  TakeSnapshot(1);
  std::atomic<bool> done{false};
  std::thread snapshot_thread([&] {
    while (!done.load()) {
      Cluster("snapshot");
    }
  });
  for (int i = 0; i < kBackups; ++i) {
    const std::string backup = directory() + "/backup" + std::to_string(i);
    const Finished result = RunCluster("backup " + backup, 1);
    EXPECT_EQ(result.exit_code, 0) << result.output << cluster().Tail();
    EXPECT_GE(HistoryOf(backup), SnapshotOf(backup));
  }
  done.store(true);
  snapshot_thread.join();
  StopAndCompare();
}

}  // namespace
}  // namespace lockstep::testing_system
