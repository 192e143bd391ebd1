// A disk fails a sync and later recovers: appends fail only during the outage.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdint>
#include <string>
#include <string_view>

#include "auth/audit/audit_file.h"
#include "testing/support/temporary_directory.h"

namespace {
std::atomic<bool> disk_fails{false};
}  // namespace

// Overrides the C library's fdatasync for the whole test binary.
extern "C" int fdatasync(int fd) {
  if (disk_fails) {
    errno = EIO;
    return -1;
  }
  return static_cast<int>(syscall(SYS_fdatasync, fd));
}

namespace lockstep {
namespace {

Status AppendNote(AuditFile& file, int value) {
  std::string line;
  const AuditLink link = AppendAuditLine(line, file.last(), 1'764'081'000'000'123'000,
                                         "\"value\":" + std::to_string(value));
  return file.Append(line, link, 0);
}

TEST(AuditSyncTest, ResumesWhenTheDiskRecovers) {
  const TemporaryDirectory directory;
  auto file = AuditFile::Open(directory.Path("audit.log"));
  ASSERT_TRUE(file) << file.error().message();
  ASSERT_TRUE(AppendNote(*file, 1).ok());
  disk_fails = true;
  EXPECT_EQ(AppendNote(*file, 2).code(), StatusCode::kIoError);
  EXPECT_EQ(AppendNote(*file, 3).code(), StatusCode::kIoError);
  disk_fails = false;
  const Status again = AppendNote(*file, 4);
  EXPECT_TRUE(again.ok()) << again.message();
  const auto lines = file->Read(1, 10);
  ASSERT_TRUE(lines && lines->size() == 2);
  EXPECT_THAT(lines->back(), ::testing::HasSubstr("{\"number\":2,"));
  EXPECT_THAT(lines->back(), ::testing::HasSubstr("\"value\":4,"));
  const auto scan =
      ScanAuditFile(directory.Path("audit.log"), [](std::string_view, std::int64_t) {});
  ASSERT_TRUE(scan) << scan.error().message();
  EXPECT_EQ(scan->last.number, 2U);
  EXPECT_EQ(scan->torn_bytes, 0);
}

}  // namespace
}  // namespace lockstep
