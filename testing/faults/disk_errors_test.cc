// A device fails some writes, and then works again. Linux keeps the unwritten pages readable, so a
// store that is opened next sees data that a later power loss would take away.

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "auth/audit/audit_chain.h"
#include "auth/audit/audit_file.h"
#include "base/os/lost_pages.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "services/store/record_store.h"
#include "services/store/sqlite_store.h"
#include "testing/faults/fault_fixture.h"
#include "testing/faults/power_disks.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::testing_system {
namespace {

// From then on, ext4 fails to read the blocks that the device has refused.
void DropFromCache(const std::string& path) {
  posix_fadvise(OpenFile(path, O_RDONLY).value().get(), 0, 0, POSIX_FADV_DONTNEED);
}

// Leaves the file as a writer would that crashes right after a failed sync.
void LeaveUnreadableEnd(const PowerDisks& disks, int disk, const std::string& path) {
  const std::vector<std::byte> bytes(2'000'000, std::byte{'x'});
  const auto file = OpenFile(path, O_WRONLY | O_APPEND);
  ASSERT_TRUE(file && disks.FailWrites(disk).ok());
  do {  // the device may have held some of the free blocks before
    ASSERT_TRUE(WriteAt(file->get(), path, bytes, 0).ok());
  } while (SyncData(file->get(), path).ok());
  ASSERT_TRUE(disks.AcceptWrites(disk).ok());
  DropFromCache(path);
}

class LostPagesTest : public ::testing::Test {
 protected:
  void SetUp() override {
    auto disks = PowerDisks::Make({directory_.Path("disk")});
    if (!disks) {
      GTEST_SKIP() << "disks that fail need loop devices and mke2fs";
    }
    disks_ = std::move(*disks);
  }

  void LosePower() {
    ASSERT_TRUE(disks_->CutPower(0).ok());
    ASSERT_TRUE(disks_->RestorePower(0).ok());
  }

  // Writes a text after a hole, and has the kernel fail to store it.
  void LoseText() {
    const auto file = OpenFile(path_, O_WRONLY | O_CREAT);
    ASSERT_TRUE(file && disks_->FailWrites(0).ok());
    ASSERT_TRUE(WriteAt(file->get(), path_, std::as_bytes(std::span(text_)), kHoleBytes).ok());
    disks_->WriteBack(0);
    while (CheckWriteback(path_).ok()) {
    }
    ASSERT_TRUE(disks_->AcceptWrites(0).ok());
  }

  [[nodiscard]] bool HasText() const {
    return ReadWholeTextFile(path_).value_or("") == std::string(kHoleBytes, '\0') + text_;
  }

  static constexpr std::int64_t kHoleBytes = 4'000'000;
  const TemporaryDirectory directory_;
  const std::string path_ = directory_.Path("disk/file");
  const std::string text_ = std::string(2'000'000, 'x');
  std::unique_ptr<PowerDisks> disks_;
};

// The kernel's behaviour, without which the other tests would prove nothing.
TEST_F(LostPagesTest, ALaterSyncSucceedsAndWritesNothing) {
  ASSERT_NO_FATAL_FAILURE(LoseText());
  ASSERT_TRUE(disks_->Sync(0).ok() || disks_->Sync(0).ok());
  EXPECT_TRUE(HasText());
  LosePower();
  EXPECT_FALSE(HasText());
}

TEST_F(LostPagesTest, TheyAreWrittenAgainOnceTheDiskWorks) {
  ASSERT_NO_FATAL_FAILURE(LoseText());
  ASSERT_TRUE(disks_->FailWrites(0).ok());
  EXPECT_FALSE(RewriteLostPages(path_).ok());
  ASSERT_TRUE(disks_->AcceptWrites(0).ok());
  EXPECT_TRUE(RewriteLostPages(path_).ok());
  LosePower();
  EXPECT_TRUE(HasText());
}

TEST_F(LostPagesTest, EvictedOnesBecomeZerosAndStoredOnesStay) {
  const std::string stored(10'000, 's');
  ASSERT_TRUE(
      AppendAndSync(OpenFile(path_, O_WRONLY | O_CREAT).value().get(), path_, stored, 0).ok());
  ASSERT_NO_FATAL_FAILURE(LeaveUnreadableEnd(*disks_, 0, path_));
  EXPECT_EQ(RewriteLostPages(path_, EvictedPages::kBecomeZeros).message(), "");
  const std::string repaired = ReadWholeTextFile(path_).value_or("");
  EXPECT_TRUE(repaired.starts_with(stored) && repaired.ends_with('\0'));
  LosePower();
  EXPECT_TRUE(ReadWholeTextFile(path_).value_or("") == repaired);
}

// The store of the Auth service and of the Coordinator.
TEST_F(LostPagesTest, ARecordStoreOpensIfACrashHasLeftAFailedCommit) {
  const RecordWrite write{.name = "acknowledged", .value = std::vector<std::byte>(10)};
  EXPECT_EXIT(
      {
        auto store = SqliteStore::Open(path_).value();
        std::_Exit(store->Commit(std::span(&write, 1)).ok() ? 0 : 1);
      },
      ::testing::ExitedWithCode(0), "");
  ASSERT_NO_FATAL_FAILURE(LeaveUnreadableEnd(*disks_, 0, path_ + "-wal"));
  const auto store = SqliteStore::Open(path_);
  ASSERT_TRUE(store) << store.error().message();
  EXPECT_TRUE((*store)->Read("acknowledged").value());
}

TEST_F(LostPagesTest, ARecordStoreKeepsTheCommitsAfterAFailedOne) {
  const auto commit = [&](SqliteStore& store, const std::string& name) {
    const RecordWrite write{.name = name, .value = std::vector<std::byte>(text_.size())};
    return store.Commit(std::span(&write, 1)).ok();
  };
  // A child process ends without closing the store, which would empty its write-ahead log.
  EXPECT_EXIT(
      {
        auto store = SqliteStore::Open(path_).value();
        std::_Exit(disks_->FailWrites(0).ok() && !commit(*store, "failed") ? 0 : 1);
      },
      ::testing::ExitedWithCode(0), "");
  ASSERT_TRUE(disks_->AcceptWrites(0).ok());
  EXPECT_EXIT(
      {
        auto store = SqliteStore::Open(path_).value();
        std::_Exit(commit(*store, "acknowledged") ? 0 : 1);
      },
      ::testing::ExitedWithCode(0), "");
  LosePower();
  EXPECT_TRUE(SqliteStore::Open(path_).value()->Read("acknowledged").value());
}

TEST_F(LostPagesTest, ARecordStoreCommitsAndOpensAfterAFailedCommit) {
  const auto store = SqliteStore::Open(path_).value();
  const auto commit = [&](const std::string& name, std::size_t bytes) {
    const RecordWrite write{.name = name, .value = std::vector<std::byte>(bytes)};
    return store->Commit(std::span(&write, 1));
  };
  ASSERT_TRUE(commit("before", 10).ok() && disks_->FailWrites(0).ok());
  ASSERT_FALSE(commit("failed", text_.size() / 2).ok());
  ASSERT_TRUE(disks_->AcceptWrites(0).ok());
  DropFromCache(path_ + "-wal");
  EXPECT_EQ(commit("after", 10).message(), "");
  const auto other = SqliteStore::Open(path_);
  ASSERT_TRUE(other) << other.error().message();
  EXPECT_TRUE((*other)->Read("before").value() && (*other)->Read("after").value());
  EXPECT_FALSE((*other)->Read("failed").value());
}

// The tests append until a line fails, because the device had held some of the free blocks before.
class LostAuditLineTest : public LostPagesTest {
 protected:
  AuditLink MakeLine(std::string& line, const AuditLink& last) const {
    return AppendAuditLine(line, last, 1, R"("text":")" + text_.substr(0, 20'000) + "\"");
  }

  [[nodiscard]] bool OpenAndAppend() const {
    AuditFile file = AuditFile::Open(path_).value();
    std::string line;
    const AuditLink link = MakeLine(line, file.last());
    return file.Append(line, link, 0).ok();
  }

  void ExpectLines(std::uint64_t lines) const {
    const auto file = AuditFile::Open(path_);
    ASSERT_TRUE(file) << file.error().message();
    EXPECT_EQ(file->last().number, lines);
  }
};

TEST_F(LostAuditLineTest, TheLogOpensWithoutIt) {
  ASSERT_TRUE(OpenAndAppend() && disks_->FailWrites(0).ok());
  std::uint64_t lines = 1;
  while (OpenAndAppend()) {
    ++lines;
  }
  ASSERT_TRUE(disks_->AcceptWrites(0).ok());
  DropFromCache(path_);
  ExpectLines(lines);
}

TEST_F(LostAuditLineTest, TheLogOpensIfACrashHasLeftItUnreadable) {
  ASSERT_TRUE(OpenAndAppend());
  ASSERT_NO_FATAL_FAILURE(LeaveUnreadableEnd(*disks_, 0, path_));
  ASSERT_NO_FATAL_FAILURE(ExpectLines(1));
  ASSERT_TRUE(OpenAndAppend());
  LosePower();
  ExpectLines(2);
}

TEST_F(LostAuditLineTest, TheLogKeepsLaterLinesIfACrashHasLeftIt) {
  ASSERT_TRUE(OpenAndAppend());
  AuditLink last = AuditFile::Open(path_).value().last();
  ASSERT_TRUE(disks_->FailWrites(0).ok());
  for (bool is_synced = true; is_synced;) {
    std::string line;
    last = MakeLine(line, last);
    const auto file = OpenFile(path_, O_WRONLY | O_APPEND).value();
    ASSERT_TRUE(WriteAt(file.get(), path_, std::as_bytes(std::span(line)), 0).ok());
    is_synced = SyncData(file.get(), path_).ok();
  }
  ASSERT_TRUE(disks_->AcceptWrites(0).ok());
  ASSERT_TRUE(OpenAndAppend());
  LosePower();
  ExpectLines(last.number + 1);
}

// The parameter is `file_sync`. Other members would fill a hole in a log, so the cluster has one.
class FailingDeviceTest : public FaultTest, public ::testing::WithParamInterface<int> {
 protected:
  void SetUp() override {
    StartHosts({.members = 1, .cluster_settings = "file_sync = " + std::to_string(GetParam())},
               {.standby = true});
  }
};

TEST_P(FailingDeviceTest, AMemberAndItsStandbyLoseNothingAtALaterPowerLoss) {
  StartTraders(200);
  AwaitTrading();
  const pid_t first = cluster().pid(0);
  while (cluster().pid(0) == first && !HasFailure()) {
    FailDisk(0, kDevice, "*", std::chrono::seconds(1));
  }
  AwaitTrading(200);
  ASSERT_TRUE(Await([&] { return standby().Output().contains("ready "); }));
  ASSERT_TRUE(Await([&] { return FailDisk(1, kDevice, "*", std::chrono::seconds(1)); }));
  AwaitTrading(200);
  standby().Kill();
  const std::string log = standby().data_directory() + "/cluster/standby/";
  ASSERT_TRUE(disks().Sync(1).ok() || disks().Sync(1).ok());
  ASSERT_NO_FATAL_FAILURE(LeaveUnreadableEnd(disks(), 1, log + ListFiles(log).value().back()));
  ASSERT_TRUE(standby().Start().ok());
  AwaitTrading(200);
  StopTraders();
  CompareStandby();

  cluster().Kill(0);
  standby().Kill();
  for (const int host : {0, 1}) {
    ASSERT_TRUE(disks().Sync(host).ok() || disks().Sync(host).ok());
    ASSERT_TRUE(disks().CutPower(host).ok() && disks().RestorePower(host).ok());
  }
  Start(0);
  ASSERT_TRUE(standby().Start().ok());
  AwaitCompleteLogs();
  StopAndCompare();
  CompareStandby();
  EXPECT_THAT(cluster().Tail(10'000), ::testing::Not(::testing::HasSubstr("has lost its entries")));
}

INSTANTIATE_TEST_SUITE_P(FileSync, FailingDeviceTest, ::testing::Values(0, 1),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace lockstep::testing_system
