// Tests that backup files are verified, and that a restore is all or nothing.

#include <gtest/gtest.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "base/os/data_directory.h"
#include "base/status.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/backup/heal_record.h"
#include "recovery/backup/release_mark.h"
#include "recovery/backup/restore.h"
#include "testing/support/temporary_directory.h"

namespace {

// For each syncfs: whether the manifest already existed.
std::vector<bool> synced_with_manifest;
std::string synced_directory;

}  // namespace

// Overrides the C library's syncfs.
extern "C" int syncfs(int fd) noexcept {
  synced_with_manifest.push_back(std::filesystem::exists(synced_directory + "/backup.json"));
  return static_cast<int>(syscall(SYS_syncfs, fd));
}

namespace lockstep {
namespace {

namespace fs = std::filesystem;

class BackupDirectoryTest : public ::testing::Test {
 protected:
  BackupDirectoryTest() { fs::create_directories(data()); }

  [[nodiscard]] std::string backup() const { return directory_.Path("backup"); }
  [[nodiscard]] std::string data() const { return directory_.Path("data"); }

  static void Write(const std::string& path, const std::string& text) {
    fs::create_directories(fs::path(path).parent_path());
    std::ofstream(path) << text;
  }
  static std::string Read(const std::string& path) {
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
  }

  // Creates a backup without a log, like one that converts a standalone exchange to a cluster.
  BackupManifest MakeBackup() {
    Write(backup() + "/history/CURRENT", "rows");
    Write(backup() + "/snapshots/1.snapshot", "state");
    Write(backup() + "/log-base", "7\n");
    BackupManifest manifest{.position = 7, .created_ns = 1, .origin = "a test"};
    manifest.files = *ListBackupFiles(backup());
    EXPECT_TRUE(WriteBackupManifest(backup(), manifest).ok());
    return manifest;
  }

  // Creates the data of a node that has run before.
  void FillData() {
    Write(data() + "/archive/0-0.rec", "old log");
    Write(data() + "/snapshots/0.snapshot", "old state");
    Write(data() + "/first-rules", "1\n");
    Write(data() + "/audit.log", "actions");
  }

  void ExpectRestored() {
    EXPECT_EQ(Read(data() + "/history/CURRENT"), "rows");
    EXPECT_EQ(Read(data() + "/snapshots/1.snapshot"), "state");
    EXPECT_EQ(Read(data() + "/log-base"), "7\n");
    EXPECT_FALSE(fs::exists(data() + "/archive")) << "parts of another log must not remain";
    EXPECT_FALSE(fs::exists(data() + "/snapshots/0.snapshot"));
    EXPECT_FALSE(fs::exists(data() + "/first-rules")) << "the other cluster may be older";
    EXPECT_FALSE(fs::exists(data() + "/incoming"));
    EXPECT_EQ(Read(data() + "/audit.log"), "actions") << "belongs to the node";
  }

 private:
  const TemporaryDirectory directory_;
};

TEST_F(BackupDirectoryTest, ManifestRoundTrips) {
  const BackupManifest manifest = MakeBackup();
  ASSERT_EQ(manifest.files.size(), 3U);
  EXPECT_EQ(manifest.files.front().name, "history/CURRENT");
  EXPECT_EQ(manifest.TotalBytes(), 11);
  const auto read = ReadBackupManifest(backup());
  ASSERT_TRUE(read) << read.error().message();
  EXPECT_EQ(ToJson(*read), ToJson(manifest));
  EXPECT_TRUE(CheckBackupFiles(backup(), *read).ok());
}

TEST_F(BackupDirectoryTest, RejectsManifestWithPathTraversal) {
  for (const char* name : {"../keys/master.key", "/etc/passwd", "history/../../x", "", "."}) {
    const BackupManifest manifest{.files = {{.name = name, .bytes = 1, .crc32c = 1}}};
    EXPECT_FALSE(ParseBackupManifest(ToJson(manifest))) << name;
  }
  EXPECT_FALSE(ParseBackupManifest("[]"));
  EXPECT_EQ(ParseBackupManifest(R"({"version":2})").error().code(), StatusCode::kUnimplemented);
}

// Otherwise a power failure could leave a supposedly complete backup with incomplete files.
TEST_F(BackupDirectoryTest, SyncsFilesBeforeWritingTheManifest) {
  synced_directory = backup();
  synced_with_manifest.clear();
  MakeBackup();
  EXPECT_EQ(synced_with_manifest, std::vector<bool>{false});
}

TEST_F(BackupDirectoryTest, DirectoryWithoutManifestIsNotABackup) {
  Write(backup() + "/history/CURRENT", "rows");
  EXPECT_EQ(ReadBackupManifest(backup()).error().code(), StatusCode::kNotFound);
}

TEST_F(BackupDirectoryTest, DetectsCorruptionAndReplacesNothing) {
  const BackupManifest manifest = MakeBackup();
  FillData();
  Write(backup() + "/snapshots/1.snapshot", "stale");
  const Status restored = RestoreFromCopy(backup(), manifest, data(), true);
  EXPECT_EQ(restored.code(), StatusCode::kCorruption);
  EXPECT_TRUE(restored.message().contains("snapshots/1.snapshot")) << restored.message();
  EXPECT_EQ(Read(data() + "/archive/0-0.rec"), "old log");
  const auto finished = FinishRestore(data());
  ASSERT_TRUE(finished);
  EXPECT_FALSE(*finished) << "there is no complete backup to restore";
}

TEST_F(BackupDirectoryTest, ReplacesAnExistingLogOnlyOnRequest) {
  const BackupManifest manifest = MakeBackup();
  FillData();
  EXPECT_EQ(RestoreFromCopy(backup(), manifest, data(), false).code(), StatusCode::kAlreadyExists);
  EXPECT_EQ(Read(data() + "/archive/0-0.rec"), "old log");
  const Status restored = RestoreFromCopy(backup(), manifest, data(), true);
  EXPECT_TRUE(restored.ok()) << restored.message();
  ExpectRestored();
}

TEST_F(BackupDirectoryTest, NeverReplacesAStandaloneExchange) {
  const BackupManifest manifest = MakeBackup();
  Write(data() + "/journal/0.log", "trades");
  EXPECT_EQ(RestoreFromCopy(backup(), manifest, data(), true).code(), StatusCode::kInvalidArgument);
  EXPECT_EQ(Read(data() + "/journal/0.log"), "trades");
}

TEST_F(BackupDirectoryTest, PartialDownloadChangesNothing) {
  FillData();
  Write(data() + "/incoming/history/CURRENT", "ro");
  const auto finished = FinishRestore(data());
  ASSERT_TRUE(finished) << finished.error().message();
  EXPECT_FALSE(*finished);
  EXPECT_EQ(Read(data() + "/archive/0-0.rec"), "old log");
  const BackupManifest manifest = MakeBackup();
  EXPECT_TRUE(RestoreFromCopy(backup(), manifest, data(), true).ok());
  ExpectRestored();
}

// The next start completes a restore that was interrupted after any step.
TEST_F(BackupDirectoryTest, InterruptedReplacementIsFinished) {
  const BackupManifest manifest = MakeBackup();
  const std::string incoming = data() + "/incoming";
  const auto interrupted_after = [&](int steps) {
    FillData();
    fs::copy(backup(), incoming, fs::copy_options::recursive);
    if (steps > 0) {
      fs::remove_all(data() + "/archive");
    }
    if (steps > 1) {
      fs::remove_all(data() + "/snapshots");
    }
    if (steps > 2) {
      fs::rename(incoming + "/snapshots", data() + "/snapshots");
    }
    if (steps > 3) {
      fs::remove_all(data() + "/history");
      fs::rename(incoming + "/history", data() + "/history");
    }
  };
  for (int steps = 0; steps <= 4; ++steps) {
    SCOPED_TRACE(steps);
    interrupted_after(steps);
    const auto finished = FinishRestore(data());
    ASSERT_TRUE(finished) << finished.error().message();
    EXPECT_TRUE(*finished);
    ExpectRestored();
  }
}

// As above, but every part of the old data is also kept, wherever the restore was interrupted.
TEST_F(BackupDirectoryTest, ReplacedDataIsKeptAsEvidence) {
  BackupManifest manifest = MakeBackup();
  const std::string incoming = data() + "/incoming";
  const std::string evidence = data_part::kEvidence.In(data());
  for (int steps = 0; steps <= 4; ++steps) {
    SCOPED_TRACE(steps);
    FillData();
    fs::remove_all(evidence);
    ASSERT_TRUE(PrepareIncoming(data(), true));
    fs::copy(backup(), incoming,
             fs::copy_options::recursive | fs::copy_options::overwrite_existing);
    fs::create_directories(evidence);
    manifest.keeps_old = true;
    ASSERT_TRUE(WriteBackupManifest(incoming, manifest).ok());
    if (steps > 0) {
      fs::rename(data() + "/archive", evidence + "/archive");
    }
    if (steps > 1) {
      fs::rename(data() + "/snapshots", evidence + "/snapshots");
    }
    if (steps > 2) {
      fs::rename(incoming + "/snapshots", data() + "/snapshots");
    }
    if (steps > 3) {
      fs::remove_all(data() + "/history");
      fs::rename(incoming + "/history", data() + "/history");
    }
    const auto finished = FinishRestore(data());
    ASSERT_TRUE(finished) << finished.error().message();
    EXPECT_TRUE(*finished);
    ExpectRestored();
    EXPECT_EQ(Read(evidence + "/archive/0-0.rec"), "old log");
    EXPECT_EQ(Read(evidence + "/snapshots/0.snapshot"), "old state");
    fs::remove_all(data() + "/history");
  }
}

TEST_F(BackupDirectoryTest, NewEvidenceReplacesOldEvidence) {
  const BackupManifest manifest = MakeBackup();
  for (const char* log : {"first", "second"}) {
    FillData();
    Write(data() + "/archive/0-0.rec", log);
    ASSERT_TRUE(RecordHealDue(data(), "it differs", "all statuses", 0).ok());
    ASSERT_TRUE(PrepareIncoming(data(), true));
    fs::copy(backup(), data() + "/incoming",
             fs::copy_options::recursive | fs::copy_options::overwrite_existing);
    fs::remove(data() + "/incoming/backup.json");
    const Status restored = InstallBackup(data(), manifest, OldData::kKeepAsEvidence);
    ASSERT_TRUE(restored.ok()) << restored.message();
    ExpectRestored();
    EXPECT_EQ(Read(data() + "/evidence/archive/0-0.rec"), log);
    EXPECT_TRUE(Read(data() + "/evidence/alarm.json").contains("all statuses"));
  }
  const auto record = ReadHealRecord(data());
  ASSERT_TRUE(record) << record.error().message();
  EXPECT_EQ(record->due, "") << "the node is healed";
  EXPECT_EQ(record->healed, 2);
}

TEST_F(BackupDirectoryTest, RemainingDataCanBeSetAside) {
  FillData();
  Write(data() + "/cluster/recording.log", "terms");
  ASSERT_TRUE(RecordHealDue(data(), "archive is missing", "", 0).ok());
  const Status aside = SetAside(data());
  ASSERT_TRUE(aside.ok()) << aside.message();
  for (const char* part : {"archive", "cluster", "snapshots"}) {
    EXPECT_FALSE(fs::exists(data() + "/" + part)) << part;
    EXPECT_TRUE(fs::exists(data() + "/evidence/" + part)) << part;
  }
  EXPECT_EQ(Read(data() + "/audit.log"), "actions") << "belongs to the node";
  EXPECT_EQ(ReadHealRecord(data())->due, "");
}

TEST_F(BackupDirectoryTest, RepeatedHealsRequireAnOperator) {
  constexpr std::int64_t kMinuteNs = 60'000'000'000;
  const auto is_recorded = [this](std::int64_t minute) {
    return RecordHealDue(data(), "it differs", "", minute * kMinuteNs).ok();
  };
  EXPECT_TRUE(is_recorded(0));
  EXPECT_TRUE(is_recorded(20));
  EXPECT_FALSE(is_recorded(40)) << "the third time within an hour";
  EXPECT_TRUE(is_recorded(60));
  EXPECT_FALSE(is_recorded(61));
  EXPECT_TRUE(is_recorded(-600)) << "the clock stepped back: earlier heals are outside this hour";
  Write(data() + "/heal.json", "{");
  EXPECT_FALSE(ReadHealRecord(data()));
  EXPECT_TRUE(is_recorded(0)) << "a damaged record does not prevent healing";
}

// After an interruption, the operator requests another backup instead of starting the node, and the
// download never completes. The first restore must still have been finished.
TEST_F(BackupDirectoryTest, InterruptedReplacementIsFinishedBeforeTheNextOneBegins) {
  const BackupManifest manifest = MakeBackup();
  FillData();
  const std::string incoming = data() + "/incoming";
  fs::copy(backup(), incoming, fs::copy_options::recursive);
  fs::remove_all(data() + "/archive");
  fs::remove_all(data() + "/snapshots");
  fs::rename(incoming + "/snapshots", data() + "/snapshots");
  ASSERT_TRUE(PrepareIncoming(data(), true));
  DropIncoming(data());
  ExpectRestored();
}

// Older programs read the same file and exit: testing/three_nodes/upgrade_test.cc.
TEST_F(BackupDirectoryTest, ReleaseMarkIsNotMistakenForAnInterruptedReseed) {
  FillData();
  ASSERT_TRUE(WriteReleaseMark(data()).ok());
  EXPECT_TRUE(HasReleaseMark(data()));
  const auto rejected = ReadBackupManifest(data() + "/incoming");
  ASSERT_FALSE(rejected);
  EXPECT_NE(rejected.error().message().find("start the newer program again"), std::string::npos)
      << rejected.error().message();
  EXPECT_FALSE(FinishRestore(data()).value_or(true));
  EXPECT_EQ(Read(data() + "/snapshots/0.snapshot"), "old state");

  const BackupManifest manifest = MakeBackup();
  const Status restored = RestoreFromCopy(backup(), manifest, data(), true);
  ASSERT_TRUE(restored.ok()) << restored.message();
  ExpectRestored();
  EXPECT_FALSE(HasReleaseMark(data())) << "the node writes it again when it runs";
}

// An existing manifest belongs to data that the next start must restore.
TEST_F(BackupDirectoryTest, ReleaseMarkNeverOverwritesAManifest) {
  Write(data() + "/incoming/backup.json", ToJson(MakeBackup()));
  ASSERT_TRUE(WriteReleaseMark(data()).ok());
  EXPECT_FALSE(HasReleaseMark(data()));
}

}  // namespace
}  // namespace lockstep
