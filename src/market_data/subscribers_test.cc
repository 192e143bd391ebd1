#include "market_data/subscribers.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <random>
#include <set>
#include <span>
#include <utility>

namespace lockstep {
namespace {

TEST(SubscribersTest, AgreesWithASetUnderRandomChanges) {
  using Pairs = std::multiset<std::pair<int, std::uint64_t>>;
  std::array<int, 2> sinks = {0, 1};
  std::mt19937_64 random(1);
  Subscribers<int> subscribers;
  Pairs expected;
  for (int step = 0; step < 5'000; ++step) {
    int& sink = sinks[random() % sinks.size()];
    const std::uint64_t id = 1 + random() % 5;
    const bool was_present = expected.erase({sink, id}) != 0;
    if (random() % 2 == 0) {
      ASSERT_EQ(subscribers.Add(SubscriberId(id), sink), !was_present);
      expected.emplace(sink, id);
    } else {
      ASSERT_EQ(subscribers.Remove(SubscriberId(id), sink), was_present);
    }
    Pairs visited;
    subscribers.Visit([&](int of, std::span<const SubscriberId> ids) {
      for (const SubscriberId one : ids) {
        visited.emplace(of, one.value());
      }
    });
    ASSERT_EQ(visited, expected) << "step " << step;
    ASSERT_EQ(subscribers.empty(), expected.empty());
  }
}

}  // namespace
}  // namespace lockstep
