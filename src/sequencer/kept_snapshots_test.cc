#include "sequencer/kept_snapshots.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sequencer/snapshot_store.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class KeptSnapshotsTest : public ::testing::Test {
 protected:
  // Leaves the two newest snapshots, as a node does.
  std::int64_t TakeSnapshot(std::int64_t position, std::int64_t keep_bytes) {
    std::filesystem::create_directories(store_.directory());
    std::ofstream(store_.PathOf(position)) << position;
    if (const auto all = store_.Positions().value(); all.size() > 2) {
      std::filesystem::remove(store_.PathOf(all.back()));
    }
    return KeptSnapshots(data_.path(), keep_bytes).Update();
  }
  [[nodiscard]] std::vector<std::int64_t> Kept() const {
    return SnapshotStore(KeptSnapshots::DirectoryIn(data_.path()), {}).Positions().value();
  }

  const TemporaryDirectory data_;
  const SnapshotStore store_{data_.Path("snapshots"), {}};
};

TEST_F(KeptSnapshotsTest, AFewSnapshotsCoverTheWantedLog) {
  for (std::int64_t position = 7; position < 5'000; position += 7) {
    const std::int64_t needed = TakeSnapshot(position, 400);
    ASSERT_LE(Kept().size(), 6U);
    if (position < 407) {
      ASSERT_EQ(needed, 0);
    } else {
      ASSERT_EQ(needed, Kept().back());
      ASSERT_GE(position - needed, 400);
      ASSERT_LE(position - needed, 507);
    }
  }
  EXPECT_EQ(TakeSnapshot(5'000, 0), INT64_MAX);
  EXPECT_TRUE(Kept().empty());
}

TEST_F(KeptSnapshotsTest, APredecessorStaysAsLongAsItsSeed) {
  const std::string predecessor = KeptSnapshots::PredecessorIn(data_.path(), 100);
  std::filesystem::create_directories(predecessor + "/snapshots");
  for (const std::int64_t position : {100, 200, 300, 500}) {
    TakeSnapshot(position, 400);
    EXPECT_TRUE(std::filesystem::exists(predecessor));
  }
  EXPECT_EQ(TakeSnapshot(600, 400), 200);
  EXPECT_FALSE(std::filesystem::exists(predecessor));
}

}  // namespace
}  // namespace lockstep
