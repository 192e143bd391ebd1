#include "testing/simulation/custody_book.h"

#include <gtest/gtest.h>

namespace lockstep::simulation {
namespace {

TEST(CustodyBookTest, WaitsForALostHold) {
  Verdict verdict;
  CustodyBook book(verdict);
  book.OnBalanceChange(-50);
  EXPECT_EQ(book.Missing(), "the payment of 50, which was only held");
}

TEST(CustodyBookTest, FindsADepositInTheWrongAccount) {
  Verdict verdict;
  CustodyBook book(verdict);
  book.OnArrival(1, 50);
  book.OnBalanceChange(50);
  BalanceSheet sheet;
  sheet.lines = {{2, 50, 0, kCustodyAsset, sbe::LedgerBook::SPOT},
                 {0, -50, 0, kCustodyAsset, sbe::LedgerBook::CUSTODY}};
  book.Reconcile(sheet);
  EXPECT_EQ(verdict.fault(), "the book SPOT of account 1 differs from the custody's by 50");
}

}  // namespace
}  // namespace lockstep::simulation
