#include "testing/simulation/position_book.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "testing/simulation/command_factory.h"

namespace lockstep::simulation {
namespace {

TEST(PositionBookTest, FindsAOneUnitDiscrepancy) {
  Verdict verdict;
  PositionBook book(verdict);
  book.OnEvent(Make<sbe::HoldingUpdate>([](sbe::HoldingUpdate& update) {
    update.header().account(1);
    update.change(sbe::HoldingChange::WALLET).amount(100).wallet(100);
  }));
  book.OnEvent(Make<sbe::MarkPrice>([](sbe::MarkPrice& mark) { mark.fundEquity(0); }));
  EXPECT_EQ(verdict.fault(), "");
  book.OnEvent(Make<sbe::MarkPrice>([](sbe::MarkPrice& mark) { mark.fundEquity(1); }));
  EXPECT_THAT(verdict.fault(), ::testing::HasSubstr("1 units more"));
}

}  // namespace
}  // namespace lockstep::simulation
