// Processes share a store, and each one that opens it repairs its write-ahead log.
#include "services/store/sqlite_store.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/file.h>

#include <chrono>
#include <cstddef>
#include <future>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/os/lost_pages.h"
#include "base/os/posix_file.h"
#include "services/store/record_store.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class SharedSqliteStoreTest : public ::testing::Test {
 protected:
  // Checks that `succeeds` waits until the lock is released.
  static void ExpectToWaitFor(FileDescriptor lock, const auto& succeeds) {
    auto result = std::async(std::launch::async, succeeds);
    EXPECT_EQ(result.wait_for(std::chrono::milliseconds(300)), std::future_status::timeout);
    lock.Close();
    EXPECT_TRUE(result.get());
  }

  const TemporaryDirectory directory_;
  const std::string path_ = directory_.Path("store");
  const std::unique_ptr<SqliteStore> store_ = SqliteStore::Open(path_).value();
};

TEST_F(SharedSqliteStoreTest, ACommitWaitsForARepair) {
  auto repair = OpenFile(path_ + "-wal", O_RDONLY).value();
  ASSERT_EQ(flock(repair.get(), LOCK_EX), 0);
  const RecordWrite write{.name = "name", .value = std::vector<std::byte>(10)};
  ExpectToWaitFor(std::move(repair), [&] { return store_->Commit(std::span(&write, 1)).ok(); });
}

TEST_F(SharedSqliteStoreTest, ARepairWaitsForACommit) {
  ExpectToWaitFor(LockOutRepairs(path_ + "-wal").value(),
                  [&] { return SqliteStore::Open(path_).has_value(); });
}

}  // namespace
}  // namespace lockstep
