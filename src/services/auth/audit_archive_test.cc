// The store stays small, whatever users do, and no line of the audit log is lost.
#include "services/auth/audit_archive.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <fstream>
#include <string>
#include <string_view>

#include "auth/key_store.h"
#include "base/os/posix_file.h"
#include "base/time_units.h"
#include "services/auth/action.h"
#include "services/auth/service_fixture_for_test.h"
#include "services/auth/vault.h"

namespace lockstep {
namespace {

class AuditArchiveTest : public ServiceTest {
 protected:
  AuditArchive ArchiveOf(const std::string& host) {
    return {service_->vault(), directory_.Path(host), {.stored_lines = 20, .segment_lines = 5}};
  }
  void FailLogins(std::uint64_t count) {
    for (std::uint64_t i = 0; i < count; ++i) {
      const std::string number = std::to_string(++attempts_);
      const Caller stranger{.by = "HTTP", .peer = "192.0.2." + number};
      ASSERT_EQ(Code(users().LogIn(stranger, "nobody" + number, kPassword, "")), -9103);
    }
  }
  static void CatchUp(AuditArchive& archive) {
    while (archive.Step().value()) {
    }
  }
  static std::string WholeLog(const AuditArchive& archive, std::uint64_t missing = 0) {
    std::string text;
    const auto add = [&](std::string_view line) { text.append(line).append("\n"); };
    EXPECT_EQ(archive.Read(1, add).value(), missing);
    return text;
  }
  std::size_t LinesInStore() { return service_->vault().ReadLog(1, 1'000)->size(); }

  int attempts_ = 0;
};

TEST_F(AuditArchiveTest, OldLinesMoveToFilesAndOperatorsLinesAlsoStay) {
  ASSERT_TRUE(users().Create({.by = "CLI", .is_trusted = true}, "olga", kPassword, true));
  caller_.has_password = true;
  ASSERT_TRUE(keys().Create(caller_, "olga", {.permissions = kPermissionAdmin}, "", ""));
  const std::string operators_lines = Log();
  ASSERT_TRUE(keys().Create(caller_, "olga", {.label = R"("permissions":"ADMIN")"}, "", ""));
  FailLogins(57);
  const std::string before = Log();
  AuditArchive archive = ArchiveOf("first");
  CatchUp(archive);
  EXPECT_EQ(LinesInStore(), 22U);
  EXPECT_THAT(Log(), testing::StartsWith(operators_lines));
  EXPECT_EQ(WholeLog(archive), before);
  EXPECT_EQ(WholeLog(ArchiveOf("new host"), 38), Log());
}

TEST_F(AuditArchiveTest, EveryRunningServiceGetsEveryLine) {
  AuditArchive first = ArchiveOf("first");
  AuditArchive second = ArchiveOf("second");
  for (int round = 0; round < 8; ++round) {
    FailLogins(5);
    CatchUp(first);
    CatchUp(second);
  }
  EXPECT_EQ(LinesInStore(), 20U);
  EXPECT_EQ(WholeLog(first), WholeLog(second));
}

TEST_F(AuditArchiveTest, NothingIsDeletedUnlessItsFileIsWritten) {
  FailLogins(30);
  std::ofstream(directory_.Path("first")) << "not a directory";
  EXPECT_FALSE(ArchiveOf("first").Step().has_value());
  EXPECT_EQ(LinesInStore(), 30U);
}

TEST_F(AuditArchiveTest, AFileOfAnotherHistoryIsKept) {
  ASSERT_TRUE(MakeDirectories(directory_.Path("first")).ok());
  std::ofstream(directory_.Path("first/000000000001.log")) << "{\"number\":1,\"lost\":true}\n";
  FailLogins(30);
  const std::string before = Log();
  AuditArchive archive = ArchiveOf("first");
  CatchUp(archive);
  EXPECT_EQ(WholeLog(archive), before);
  EXPECT_THAT(ListFiles(directory_.Path("first")).value(),
              testing::Contains(testing::StartsWith("000000000001.log.replaced-")));
}

TEST_F(AuditArchiveTest, AFloodOfRefusalsIsCountedInsteadOfWritten) {
  FailLogins(Vault::kMaxRefusalsPerMinute);
  const auto point = service_->vault().store().Last().value();
  FailLogins(7);
  EXPECT_EQ(service_->vault().store().Last().value(), point);
  Register();
  EXPECT_FALSE(keys().Revoke({.by = "CLI", .is_trusted = true}, "alice", "unknown"));
  EXPECT_EQ(LinesInStore(), Vault::kMaxRefusalsPerMinute + 2);
  clock_.AdvanceNs(kNsPerMinute);
  FailLogins(1);
  EXPECT_THAT(Log(), testing::HasSubstr(R"("notWritten":7,)"));
}

TEST_F(AuditArchiveTest, RefreshesAreLimitedLikeChanges) {
  settings_.attempts.changes_per_hour = 1;
  Open();
  Register();
  const std::string token = users().Refresh(caller_, LogIn().refresh_token).value().refresh_token;
  EXPECT_EQ(Code(users().Refresh(caller_, token)), -9107);
  clock_.AdvanceNs(kNsPerHour);
  EXPECT_EQ(Code(users().Refresh(caller_, token)), 0);
}

}  // namespace
}  // namespace lockstep
