#include "history/api/merge_range.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <random>
#include <utility>
#include <vector>

namespace lockstep {
namespace {

TEST(MergeSourcesTest, ReturnsTheSamePageAsFullReadsButReadsLittle) {
  using Row = std::pair<std::int64_t, std::uint64_t>;  // the time, and a mark
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    std::mt19937_64 random(seed);
    std::vector<std::vector<Row>> sources(random() % 60);
    for (std::vector<Row>& rows : sources) {
      auto time_ns = static_cast<std::int64_t>(random() % (1 + seed % 3 * 2'000));
      for (std::uint64_t left = random() % 300; left != 0; --left) {
        time_ns += static_cast<std::int64_t>(random() % (1 + seed % 5));
        rows.emplace_back(time_ns, random());
      }
    }
    HistoryRange range;
    range.limit = random() % 200;
    if (seed % 2 == 0) {
      range.start_ns = 0;
    }
    std::vector<Row> expected;
    for (const std::vector<Row>& rows : sources) {
      MergeRange(expected, rows, range, &Row::first);
    }
    std::size_t rows_read = 0;
    const auto read = [&](std::size_t source, const HistoryRange& share) {
      std::vector<Row> page;
      MergeRange(page, sources[source], share, &Row::first);
      rows_read += page.size();
      return page;
    };
    ASSERT_EQ(MergeSources(sources.size(), range, &Row::first, read), expected) << "seed " << seed;
    ASSERT_LE(rows_read, 14 * range.limit + 2 * sources.size()) << "seed " << seed;
  }
}

}  // namespace
}  // namespace lockstep
