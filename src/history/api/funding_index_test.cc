#include "history/api/funding_index.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

#include "base/strong_id.h"

namespace lockstep {
namespace {

TEST(FundingIndex, PagesByTimeAndThenBySymbol) {
  const auto row = [](std::int64_t time_ns, std::uint32_t symbol) {
    return ContractFunding{.symbol = SymbolId(symbol), .funding = {.time_ns = time_ns}};
  };
  FundingIndex index({row(10, 1), row(20, 1), row(10, 2), row(20, 2)});
  index.Add(row(30, 2));
  index.Add(row(30, 1));
  HistoryRange range;
  range.limit = 3;
  EXPECT_EQ(index.Read(range), (std::vector{row(20, 2), row(30, 1), row(30, 2)}));
  range.end_ns = 20;
  EXPECT_EQ(index.Read(range), (std::vector{row(10, 2), row(20, 1), row(20, 2)}));
  range.start_ns = 10;
  EXPECT_EQ(index.Read(range), (std::vector{row(10, 1), row(10, 2), row(20, 1)}));
  range.start_ns = 31;
  EXPECT_TRUE(index.Read(range).empty());
}

}  // namespace
}  // namespace lockstep
