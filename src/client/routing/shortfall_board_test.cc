#include "client/routing/shortfall_board.h"

#include <gtest/gtest.h>

#include <cstdint>

namespace lockstep {
namespace {

using Board = ShortfallBoard;

TEST(ShortfallBoardTest, AWalletsOrdersShareOneFetchAndTheNextFetchSplits) {
  Board board;
  const std::uint64_t id = board.Post(7, 1, 10, 0);
  EXPECT_EQ(board.Post(7, 1, 5, 0), id);
  EXPECT_TRUE(board.Poll(0));
  const auto taken = board.Take(0);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(taken[0].units, 15);
  EXPECT_FALSE(taken[0].splits);
  EXPECT_EQ(board.Post(7, 1, 5, 0), id);
  EXPECT_TRUE(board.Take(0).empty());
  board.End(id, true);
  EXPECT_EQ(board.ProgressOf(id, 0), Board::Progress::kArrived);
  const std::uint64_t next = board.Post(7, 1, 5, 0);
  EXPECT_TRUE(board.Take(0).at(0).splits);
  board.End(next, true);
  EXPECT_GT(board.Post(7, 1, 5, Board::kMemoryNs), next);
  EXPECT_FALSE(board.Take(Board::kMemoryNs).at(0).splits);
}

TEST(ShortfallBoardTest, AnAccountWithoutFundsIsRefusedAtOnceAndCausesFewFetches) {
  Board board;
  for (std::uint32_t asset = 0; asset < 1'000; ++asset) {
    EXPECT_EQ(board.Post(7, asset, 1, 0) != 0, asset < Board::kMaxPerAccount);
  }
  const std::uint64_t modest = board.Post(8, 1, 1, 0);
  for (const auto& shortfall : board.Take(0)) {
    board.End(shortfall.id, false);
  }
  std::int64_t now_ns = Board::kEmptyIntervalNs - 1;
  EXPECT_EQ(board.ProgressOf(board.Post(7, 1, 1, now_ns), now_ns), Board::Progress::kFailed);
  EXPECT_EQ(board.Post(7, 999, 1, now_ns), 0U);
  EXPECT_FALSE(board.Poll(now_ns));
  EXPECT_EQ(board.Post(8, 1, 1, now_ns), modest);
  ++now_ns;
  EXPECT_GT(board.Post(8, 1, 1, now_ns), modest);
  EXPECT_EQ(board.Post(7, 1, 1, now_ns), 0U);
  EXPECT_EQ(board.Take(now_ns).size(), 1U);
  EXPECT_NE(board.Post(7, 1, 1, Board::kMemoryNs), 0U);
}

TEST(ShortfallBoardTest, NothingWaitsForAnAbsentCoordinatorOrAStalledFetch) {
  Board board;
  std::int64_t now_ns = Board::kTakeTimeoutNs;
  EXPECT_EQ(board.ProgressOf(board.Post(7, 1, 1, 0), now_ns), Board::Progress::kFailed);
  EXPECT_EQ(board.Post(8, 1, 1, now_ns), 0U);
  EXPECT_FALSE(board.Poll(now_ns));
  const std::uint64_t id = board.Post(8, 1, 1, now_ns);
  EXPECT_EQ(board.Take(now_ns).size(), 1U);
  now_ns += Board::kFetchTimeoutNs;
  EXPECT_EQ(board.Post(8, 1, 1, now_ns), id);
  EXPECT_EQ(board.ProgressOf(id, now_ns), Board::Progress::kFailed);
}

}  // namespace
}  // namespace lockstep
