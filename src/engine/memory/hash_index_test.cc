#include "engine/memory/hash_index.h"

#include <gtest/gtest.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <random>
#include <type_traits>
#include <utility>
#include <vector>

#include "engine/memory/arena.h"
#include "engine/memory/hash.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxSlots = 300'000;

// Stores the key of each slot next to the index under test. Slot 0 is never used.
template <class Index>
class HashIndexTest : public testing::Test {
 protected:
  std::uint32_t Find(std::uint64_t key) const {
    return index_.Find(HashOf(key), [&](std::uint32_t slot) { return keys_[slot] == key; });
  }
  void Insert(std::uint64_t key, std::uint32_t slot) {
    keys_[slot] = key;
    index_.Insert(HashOf(key), slot);
  }
  void Erase(std::uint32_t slot) {
    index_.Erase(HashOf(keys_[slot]), slot);
    keys_[slot] = 0;
  }
  // Few hashes for many keys, so that chains are long and cross blocks.
  static std::uint32_t HashOf(std::uint64_t key) {
    return std::is_same_v<Index, HashIndex> ? DenseHash(0, key / 3)
                                            : static_cast<std::uint32_t>(Mix(0, key / 3, 0));
  }

  Arena arena_{Index::ArenaBytes(kMaxSlots), false};
  Index index_{arena_, kMaxSlots};
  std::vector<std::uint64_t> keys_ = std::vector<std::uint64_t>(kMaxSlots + 1);
};

using Indexes = testing::Types<HashIndex, ScatteredIndex<>, ScatteredIndex<4>>;
TYPED_TEST_SUITE(HashIndexTest, Indexes);

// The system may need a millisecond for each megabyte, and the market stands meanwhile.
TEST(ScatteredIndexTest, AGrowthTakesItsMemoryALittleAtATime) {
  constexpr std::uint32_t kSlots = 2'200'000;
  Arena arena(ScatteredIndex<>::ArenaBytes(2 * kSlots), false);
  ScatteredIndex<> index(arena, 2 * kSlots);
  const auto page_bytes = static_cast<std::size_t>(getpagesize());
  std::vector<unsigned char> pages(arena.bytes().size() / page_bytes + 1);
  std::size_t resident_bytes = 0;
  for (std::uint32_t slot = 1; slot <= kSlots; ++slot) {
    index.Insert(static_cast<std::uint32_t>(Mix(0, slot, 0)), slot);
    if (slot % 10'000 == 0) {
      ASSERT_EQ(mincore(arena.bytes().data(), arena.bytes().size(), pages.data()), 0);
      const auto now = page_bytes * static_cast<std::size_t>(std::ranges::count(pages, 1));
      ASSERT_LE(now, std::exchange(resident_bytes, now) + (std::size_t{8} << 20U)) << slot;
    }
  }
  EXPECT_GT(resident_bytes, std::size_t{64} << 20U);
}

TYPED_TEST(HashIndexTest, FindsAllKeysDuringAndAfterGrowth) {
  for (std::uint32_t slot = 1; slot <= kMaxSlots; ++slot) {
    this->Insert(1000 + slot, slot);
    ASSERT_EQ(this->Find(1000 + slot), slot);
    ASSERT_EQ(this->Find(1001 + slot), 0U);
    ASSERT_EQ(this->Find(1000 + slot / 2 + 1), slot / 2 + 1) << "of " << slot;
  }
  for (std::uint32_t slot = 1; slot <= kMaxSlots; ++slot) {
    ASSERT_EQ(this->Find(1000 + slot), slot);
  }
}

TYPED_TEST(HashIndexTest, ErasesKeysAtAnyPointOfGrowth) {
  std::mt19937_64 random(7);
  std::vector<std::uint32_t> free;
  for (std::uint32_t slot = kMaxSlots; slot != 0; --slot) {
    free.push_back(slot);
  }
  std::vector<std::uint32_t> held;
  std::uint64_t next_key = 1;
  for (int step = 0; step < 2'000'000; ++step) {
    // More keys are added than removed, until the index is full.
    if (!free.empty() && (held.empty() || random() % 5 < 3)) {
      held.push_back(free.back());
      free.pop_back();
      this->Insert(next_key++, held.back());
    } else {
      std::swap(held[random() % held.size()], held.back());
      const std::uint64_t key = this->keys_[held.back()];
      this->Erase(held.back());
      ASSERT_EQ(this->Find(key), 0U);
      free.push_back(held.back());
      held.pop_back();
    }
    if (!held.empty()) {
      const std::uint32_t any = held[random() % held.size()];
      ASSERT_EQ(this->Find(this->keys_[any]), any) << "step " << step;
    }
  }
  for (const std::uint32_t slot : held) {
    ASSERT_EQ(this->Find(this->keys_[slot]), slot);
  }
}

// A million consecutive ids fill half of their table. If its blocks were not spread, each
// search would pass thousands of entries.
TEST(DenseHash, SpreadsTheBlocksOfEverySpace) {
  constexpr std::uint32_t kPlaces = 1U << 15U;
  std::mt19937_64 random(3);
  for (int i = 0; i < 1'000; ++i) {
    const std::uint64_t space = random();
    std::vector<bool> taken(kPlaces);
    int places = 0;
    for (std::uint64_t block = 0; block < kPlaces / 2; ++block) {
      const std::uint32_t place = DenseHash(space, block * kDenseBlock) / kDenseBlock % kPlaces;
      places += taken[place] ? 0 : 1;
      taken[place] = true;
    }
    ASSERT_NEAR(places, 12'893, 500) << space;  // kPlaces (1 - 1/√e)
  }
}

TYPED_TEST(HashIndexTest, IsEmptyAfterReset) {
  for (std::uint32_t slot = 1; slot <= 5'000; ++slot) {
    this->Insert(slot, slot);
  }
  this->arena_.Clear();
  this->index_.Reset();
  EXPECT_EQ(this->Find(1), 0U);
  this->Insert(1, 1);
  EXPECT_EQ(this->Find(1), 1U);
}

}  // namespace
}  // namespace lockstep
