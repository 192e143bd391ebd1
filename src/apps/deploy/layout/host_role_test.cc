#include "apps/deploy/layout/host_role.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "node/promotion/promotion_record.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::setup {
namespace {

class HostRoleTest : public testing::Test {
 protected:
  [[nodiscard]] std::string Outcome(const HostRole& installed, const HostRole& wanted) const {
    if (const Status status = CheckRole(installed, wanted, data_, false); !status.ok()) {
      return status.message();
    }
    return IsLeftBehind(installed, wanted) ? "starts empty" : "keeps its data";
  }

  TemporaryDirectory directory_;
  const std::string data_ = directory_.path();
};

TEST_F(HostRoleTest, AMemberChangesItsRoleOnlyAfterAMoveOfItsOwnCluster) {
  const HostRole member{"member 1 of B of cluster x", 1};
  EXPECT_EQ(Outcome(member, member), "keeps its data");
  EXPECT_EQ(Outcome(member, {member.identity, 3}), "starts empty");
  EXPECT_EQ(Outcome(member, {"the standby of B of cluster x", 2}), "starts empty");
  EXPECT_THAT(Outcome(member, {member.identity, 0}),
              testing::HasSubstr("before the cluster's last move"));
  for (const HostRole& other : {HostRole{"member 2 of B of cluster x", 1},
                                {"member 1 of C of cluster x", 2},
                                {"member 1 of B of cluster y", 2}}) {
    EXPECT_THAT(Outcome(member, other), testing::HasSubstr("but the bundle is for"));
  }
}

TEST_F(HostRoleTest, APromotedStandbyNeverLosesItsData) {
  const HostRole standby{"the standby of cluster x", 0};
  const HostRole first{"member 0 of cluster x", 1};
  EXPECT_TRUE(CheckRole(standby, first, data_, true).ok());
  EXPECT_EQ(Outcome(standby, first), "this standby has not been promoted");
  ASSERT_TRUE(WritePromotionRecord(data_, {.is_done = true}).ok());
  EXPECT_EQ(Outcome(standby, first), "keeps its data");
  EXPECT_THAT(Outcome(standby, {"member 1 of cluster x", 1}),
              testing::HasSubstr("can only become member 0"));
}

TEST_F(HostRoleTest, TheDataOfEachMoveIsKept) {
  for (const int moves : {0, 2}) {
    std::ofstream(data_ + "/log") << "entries";
    ASSERT_TRUE(SetFormerDataAside(data_, moves).ok());
  }
  EXPECT_FALSE(std::filesystem::exists(data_ + "/log"));
  EXPECT_TRUE(std::filesystem::exists(data_ + "/former-0/log"));
  EXPECT_TRUE(std::filesystem::exists(data_ + "/former-2/log"));
}

}  // namespace
}  // namespace lockstep::setup
