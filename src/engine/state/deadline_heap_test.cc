#include "engine/state/deadline_heap.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <random>
#include <tuple>

#include "engine/memory/arena.h"

namespace lockstep {
namespace {

// Compares the heap with a map. Most deadlines share their time with others.
TEST(DeadlineHeap, ReturnsTheEarliestDeadlineFirst) {
  constexpr std::uint32_t kAccounts = 200;
  Arena arena(DeadlineHeap::ArenaBytes(kAccounts), false);
  DeadlineHeap heap(arena, kAccounts);
  std::map<std::uint32_t, std::int64_t> wanted;
  std::mt19937 random(20);
  const auto below = [&](std::uint32_t end) { return static_cast<std::uint32_t>(random() % end); };
  const auto id_of = [](std::uint32_t account) { return std::uint64_t{1'000} - account; };
  std::size_t ended = 0;
  for (int step = 0; step < 50'000; ++step) {
    // The number of deadlines goes up and down.
    const bool ends_one = below(100) < (step / 5'000 % 2 == 0 ? 20U : 80U);
    const std::uint32_t account = 1 + below(kAccounts);
    const std::int64_t ends_ns = ends_one ? 0 : 1 + below(50);
    heap.Set({.ends_ns = ends_ns, .id = id_of(account), .symbol_id = 0, .slot = account});
    ended += wanted.erase(account);
    if (ends_ns != 0) {
      wanted[account] = ends_ns;
    }
    ASSERT_EQ(heap.count(), wanted.size());
    ASSERT_EQ(heap.digest(), heap.FullDigest());
    if (wanted.empty()) {
      ASSERT_EQ(heap.NextDeadlineNs(), INT64_MAX);
      continue;
    }
    const auto first = std::ranges::min_element(
        wanted, {}, [&](const auto& one) { return std::tuple(one.second, id_of(one.first)); });
    ASSERT_EQ(heap.First().slot, first->first);
    ASSERT_EQ(heap.NextDeadlineNs(), first->second);
    ASSERT_EQ(heap.EndsNs(account), ends_ns);
  }
  EXPECT_GT(ended, 10'000U);
}

}  // namespace
}  // namespace lockstep
