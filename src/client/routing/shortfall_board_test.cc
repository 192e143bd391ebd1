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

TEST(ShortfallBoardTest, OnlyALaterSearchRefusesAFreshShortfall) {
  Board board;
  const std::uint64_t first = board.Post(7, 1, 1, 10, Board::Search::kFresh);
  EXPECT_EQ(board.Take(20).size(), 1U);
  EXPECT_EQ(board.Post(7, 1, 1, 30, Board::Search::kFresh), first);
  board.End(first, false);
  EXPECT_EQ(board.ProgressOf(first, 40, 10), Board::Progress::kFailed);
  EXPECT_EQ(board.ProgressOf(first, 40, 30), Board::Progress::kArrived);
  const std::uint64_t second = board.Post(7, 1, 1, 40, Board::Search::kFresh);
  EXPECT_EQ(board.ProgressOf(second, 40, 40), Board::Progress::kUnderWay);
}

TEST(ShortfallBoardTest, ASearchFailsOnlyIfNoFundsWereOnTheirWay) {
  Board board;
  const auto search = [&](std::int64_t now_ns, bool ends_transfer) {
    const std::uint64_t id = board.Post(7, 1, 1, now_ns, Board::Search::kFresh);
    EXPECT_EQ(board.Take(now_ns).size(), 1U);
    if (ends_transfer) {
      board.OnTransfer(7, 1, false, now_ns + 1);
    }
    board.End(id, false);
    return board.ProgressOf(id, now_ns + 2, now_ns);
  };
  board.OnTransfer(7, 1, true, 0);
  EXPECT_FALSE(board.WasInTransit(7, 2, 0));
  EXPECT_EQ(search(10, false), Board::Progress::kArrived);
  EXPECT_EQ(search(20, true), Board::Progress::kArrived);
  EXPECT_EQ(search(30, false), Board::Progress::kFailed);
}

TEST(ShortfallBoardTest, EndedFetchesLeaveRoomForOtherAccounts) {
  Board board;
  for (std::uint64_t account = 1; account <= 2 * Board::kMaxRemembered; ++account) {
    const std::uint64_t id = board.Post(account, 1, 1, 0);
    ASSERT_EQ(board.Take(0).size(), 1U);
    board.End(id, false);
  }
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
