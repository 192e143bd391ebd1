#include "gateway/order_latencies.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>

namespace lockstep {
namespace {

std::uint64_t CountOf(const LatencyHistogram& histogram) {
  std::uint64_t count = 0;
  for (std::size_t bucket = 0; bucket < LatencyHistogram::kBuckets; ++bucket) {
    count += histogram.CountIn(bucket);
  }
  return count;
}

// An entry with three commands. The gateway received the first two together, and the first has two
// events.
TEST(OrderLatencies, EachCommandCountsOnceInEachStage) {
  OrderLatencies latencies;
  EntryLatencies entry(latencies,
                       {.sequenced_ns = 1'000'500, .matched_ns = 1'200'500, .sent_ns = 1'201'000});
  entry.OnEvent(0, 1'000'000);
  entry.OnEvent(0, 1'000'000);
  entry.OnEvent(1, 1'000'000);
  entry.OnEvent(4, 1'000'400);
  entry.Finish();

  EXPECT_EQ(CountOf(latencies.to_sequenced), 3);
  EXPECT_EQ(latencies.to_sequenced.SumNs(), 500 + 500 + 100);
  EXPECT_EQ(latencies.to_matched.SumNs(), 3 * 200'000);
  EXPECT_EQ(latencies.to_sent.SumNs(), 3 * 500);
  EXPECT_EQ(latencies.total.SumNs(), 201'000 + 201'000 + 200'600);
  EXPECT_EQ(CountOf(latencies.total), 3);
}

TEST(OrderLatencies, EntryFromOtherNodesRecordsNothing) {
  OrderLatencies latencies;
  EntryLatencies(latencies, {.sequenced_ns = 1, .matched_ns = 2, .sent_ns = 3}).Finish();
  EXPECT_EQ(CountOf(latencies.to_matched) + CountOf(latencies.total), 0);
}

}  // namespace
}  // namespace lockstep
