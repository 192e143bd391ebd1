#include "services/edge/reorder_buffer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

std::string TradeText(int id) { return R"({"e":"trade","t":)" + std::to_string(id) + "}"; }
std::string DepthText(int first, int last) {
  return R"({"e":"depthUpdate","U":)" + std::to_string(first) + R"(,"u":)" + std::to_string(last) +
         R"(,"b":[],"a":[]})";
}

std::vector<std::string> TakeAll(ReorderBuffer& buffer, std::int64_t now_ns = 0) {
  std::vector<std::string> payloads;
  while (auto message = buffer.Take(now_ns)) {
    payloads.push_back(message->payload);
  }
  return payloads;
}

TEST(ReorderBuffer, TargetClusterTradesWaitForSourceClusterTrades) {
  ReorderBuffer buffer("btcusdt@trade");
  buffer.Add(TradeText(7), 0);
  buffer.Add(TradeText(9), 0);
  EXPECT_THAT(TakeAll(buffer), ElementsAre(TradeText(7)));
  buffer.Add(TradeText(8), 0);
  buffer.Add(TradeText(7), 0);
  EXPECT_THAT(TakeAll(buffer), ElementsAre(TradeText(8), TradeText(9)));
}

TEST(ReorderBuffer, SpareIsDeliveredOnlyToFillAGap) {
  ReorderBuffer buffer("btcusdt@depth@100ms");
  buffer.Add(DepthText(1, 10), 0);
  buffer.AddSpare(DepthText(5, 25));
  buffer.AddSpare(DepthText(26, 28));
  EXPECT_THAT(TakeAll(buffer), ElementsAre(DepthText(1, 10)));
  buffer.Add(DepthText(21, 30), 0);
  EXPECT_THAT(TakeAll(buffer), ElementsAre(DepthText(11, 25), DepthText(26, 30)));
}

TEST(ReorderBuffer, UnfilledGapShowsInTheRange) {
  ReorderBuffer buffer("btcusdt@trade");
  buffer.Add(TradeText(7), 0);
  EXPECT_EQ(buffer.Take(0).value().range.last, 7U);
  buffer.Add(TradeText(9), 1);
  EXPECT_THAT(TakeAll(buffer, ReorderBuffer::kMaxWaitNs), IsEmpty());
  EXPECT_EQ(buffer.Take(ReorderBuffer::kMaxWaitNs + 1).value().range.first, 9U);
  EXPECT_FALSE(buffer.is_waiting());
}

}  // namespace
}  // namespace lockstep
