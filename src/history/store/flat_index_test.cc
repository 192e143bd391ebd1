#include "history/store/flat_index.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <random>

namespace lockstep {
namespace {

TEST(FlatIndex, AgreesWithAMap) {
  FlatIndex index;
  for (std::uint32_t seed = 1; seed <= 20; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937_64 random(seed);
    std::map<FlatIndex::Key, std::uint32_t> expected;
    index.Clear();
    for (std::uint32_t i = 0; i < 10'000; ++i) {
      const FlatIndex::Key key(random() % (std::uint64_t{seed} * 30), random() % 3);
      ASSERT_EQ(index.FindOrAdd(key, i), expected.try_emplace(key, i).first->second);
      if (random() % 3 == 0) {
        index.Remove(key);
        expected.erase(key);
      }
      ASSERT_EQ(index.size(), expected.size());
    }
  }
}

}  // namespace
}  // namespace lockstep
