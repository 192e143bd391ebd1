#include "apps/inspect/cut/cluster_cut.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "apps/inspect/cut/consolidation.h"
#include "base/strong_id.h"
#include "history/liabilities/proof_file.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/SymbolRole.h"

namespace lockstep {
namespace {

using Book = sbe::LedgerBook;
using Role = sbe::SymbolRole;

class ClusterCutTest : public ::testing::Test {
 protected:
  // A has sent transfers 1 to 4 of account 7, and has ended the first.
  void Transfers(std::uint64_t received, std::uint64_t settled) {
    cut_[0].sheet.peers = {{"B", 4, 0, 0, {{2, 7, 1, 1}, {3, 7, 10, 1}, {4, 7, 100, 1}}, {}}};
    cut_[1].sheet.peers = {{"A", 0, received, settled, {}, {3}}};
  }
  std::string Behind() {
    const auto lag = FindLag(cut_);
    return !lag ? "error" : *lag ? cut_[(*lag)->cluster].name : "none";
  }
  std::string BehindAt(Role::Value source, Role::Value target, std::uint32_t parts = 0) {
    cut_[0].sheet.migrations = {{1, 1, "B", source, parts}};
    cut_[1].sheet.migrations = {{1, 1, target == Role::COMING ? "" : "A", target, 0}};
    return Behind();
  }

  std::vector<ClusterSheet> cut_ = {
      {.name = "A", .assets = {{AssetId(1), "EUR", 2}}, .symbols = {1}},
      {.name = "B", .assets = {{AssetId(1), "EUR", 2}}}};
};

TEST_F(ClusterCutTest, TransferNumbersShowWhichClusterLags) {
  Transfers(0, 0);
  EXPECT_EQ(Behind(), "B");
  Transfers(5, 0);
  EXPECT_EQ(Behind(), "A");
  Transfers(3, 2);
  EXPECT_EQ(Behind(), "A");
  Transfers(3, 1);
  EXPECT_EQ(Behind(), "none");
  cut_.pop_back();
  EXPECT_EQ(Behind(), "error");
}

TEST_F(ClusterCutTest, AMigratingSymbolLocksFundsOnExactlyOneCluster) {
  EXPECT_EQ(BehindAt(Role::FROZEN, Role::COMING), "none");
  EXPECT_EQ(BehindAt(Role::FROZEN, Role::OPEN), "A");
  EXPECT_EQ(BehindAt(Role::AWAY, Role::COMING), "B");
  EXPECT_EQ(BehindAt(Role::AWAY, Role::OPEN, 5), "A");
  EXPECT_EQ(BehindAt(Role::OPEN, Role::AWAY), "none");
  EXPECT_EQ(BehindAt(Role::AWAY, Role::OPEN), "none");
  cut_[0].sheet.migrations.clear();
  EXPECT_EQ(Behind(), "A");
  cut_[0].sheet.migrations = {{1, 2, "B", Role::OPEN, 0}};  // there and back
  cut_[1].sheet.migrations.clear();
  EXPECT_EQ(Behind(), "B");
}

TEST_F(ClusterCutTest, CountsACreditedARefusedAndAnUndeliveredTransferOnce) {
  Transfers(3, 1);
  cut_[0].sheet.lines = {{0, -111, 0, 1, Book::CUSTODY}, {0, 111, 0, 1, Book::IN_TRANSIT}};
  cut_[1].sheet.lines = {{0, -1, 0, 1, Book::CUSTODY}, {7, 1, 0, 1, Book::SPOT}};
  const ConsolidatedAsset asset = Consolidate(cut_)->front();
  EXPECT_EQ(asset.owed.accounts, (std::vector<Liability>{{7, 111}}));
  EXPECT_EQ(asset.in_transit, 110);
  EXPECT_EQ(asset.net_deposits, 111);
}

TEST_F(ClusterCutTest, NegativeEquityOffsetsNothing) {
  cut_[0].sheet.lines = {{7, 5, 0, 1, Book::SPOT},
                         {7, 10, -30, 1, Book::FUTURES},
                         {8, 10, 30, 1, Book::FUTURES},
                         {0, -25, 0, 1, Book::CUSTODY}};
  const ConsolidatedAsset asset = Consolidate(cut_)->front();
  EXPECT_EQ(asset.owed.accounts, (std::vector<Liability>{{7, 5}, {8, 40}}));
  EXPECT_EQ(asset.CustodyDifference({25}), ExactAmount{-20});
}

TEST_F(ClusterCutTest, OnlyAClaimedWithdrawalMayAlreadyBePaid) {
  cut_[0].sheet.lines = {{0, -100, 0, 1, Book::CUSTODY}};
  cut_[0].sheet.withdrawals = {
      {.account = 7, .amount = 9, .fee = 1, .asset = 1, .state = sbe::PaymentState::CLAIMED},
      {.account = 7, .amount = 90, .asset = 1, .state = sbe::PaymentState::APPROVED}};
  const ConsolidatedAsset asset = Consolidate(cut_)->front();
  EXPECT_EQ(asset.liabilities, 100);
  EXPECT_EQ(asset.CustodyDifference({90}), ExactAmount{-1});
  EXPECT_EQ(asset.CustodyDifference({91}), ExactAmount{0});
  EXPECT_EQ(asset.CustodyDifference({101}), ExactAmount{1});
}

TEST_F(ClusterCutTest, AddsUpAnAssetThatOnlyOneClusterHasRenamed) {
  cut_[0].sheet.lines = {{7, 5, 0, 1, Book::SPOT}};
  cut_[1].sheet.lines = {{7, 6, 0, 1, Book::SPOT}};
  cut_[1].assets[0].name = "EURO";
  cut_[1].former_names = {{AssetId(1), {"EUR"}}};
  for (int order = 0; order < 2; ++order, std::swap(cut_[0], cut_[1])) {
    const auto assets = Consolidate(cut_);
    ASSERT_EQ(assets->size(), 1U);
    EXPECT_EQ(assets->front().owed.asset, "EURO");
    EXPECT_EQ(assets->front().owed.accounts, (std::vector<Liability>{{7, 11}}));
  }
}

TEST_F(ClusterCutTest, RejectsOtherScalesAndOverflow) {
  cut_[1].assets[0].scale = 3;
  EXPECT_FALSE(Consolidate(cut_).has_value());
  cut_.pop_back();
  cut_[0].sheet.lines.assign(3, {7, INT64_MAX / 2, 0, 1, Book::SPOT});
  EXPECT_FALSE(Consolidate(cut_).has_value());
}

}  // namespace

}  // namespace lockstep
