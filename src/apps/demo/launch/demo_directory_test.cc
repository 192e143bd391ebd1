#include "apps/demo/launch/demo_directory.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class DemoDirectoryTest : public testing::Test {
 protected:
  const TemporaryDirectory parent_;
  const std::string path_ = parent_.Path("demo");
  const std::string file_ = path_ + "/file";
};

TEST_F(DemoDirectoryTest, ADemosDataIsDeletedUnlessItIsKeptOrInUse) {
  {
    const auto first = DemoDirectory::Open(path_, false);
    ASSERT_TRUE(first && first->is_empty() && first->MarkAsDemoData().ok());
    std::ofstream(file_) << "x";
    EXPECT_FALSE(DemoDirectory::Open(path_, false));
  }
  EXPECT_FALSE(DemoDirectory::Open(path_, true).value().is_empty());
  EXPECT_TRUE(std::filesystem::exists(file_));
  EXPECT_TRUE(DemoDirectory::Open(path_, false).value().is_empty());
  EXPECT_TRUE(std::filesystem::is_empty(path_));
}

TEST_F(DemoDirectoryTest, OtherDataIsNeverDeleted) {
  std::filesystem::create_directory(path_);
  std::ofstream(file_) << "x";
  EXPECT_FALSE(DemoDirectory::Open(path_, true).value().is_empty());
  EXPECT_FALSE(DemoDirectory::Open(path_, false));
  EXPECT_FALSE(DemoDirectory::Open(file_, false));
  EXPECT_TRUE(std::filesystem::exists(file_));
}

}  // namespace
}  // namespace lockstep
