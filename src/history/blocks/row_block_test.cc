#include "history/blocks/row_block.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <random>
#include <string>

#include "base/status.h"

namespace lockstep {
namespace {

using RowsByKey = std::map<std::string, std::string>;

RowsByKey RandomBlockRows(std::mt19937& random) {
  RowsByKey rows;
  for (std::size_t left = 1 + random() % BlockBuilder::kMaxRows; left > 0; --left) {
    std::string value(random() % 2 == 0 ? 56 : random() % 400, '\0');
    std::ranges::generate(value, [&] { return static_cast<char>(random() % 50 / 49); });
    rows["o" + std::to_string(random() % 100'000)] = value;
  }
  return rows;
}

std::string BlockOf(const RowsByKey& rows, BlockBuilder& builder) {
  for (const auto& [key, value] : rows) {
    builder.Add(key, value);
  }
  return std::string(builder.Finish());
}

TEST(RowBlock, ReturnsThePackedRows) {
  BlockBuilder builder;
  RowBlock block;
  for (std::uint32_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    const RowsByKey rows = RandomBlockRows(random);
    ASSERT_TRUE(block.Unpack(BlockOf(rows, builder)).ok());
    ASSERT_EQ(block.rows().size(), rows.size());
    std::size_t index = 0;
    for (const auto& [key, value] : rows) {
      EXPECT_EQ(block.rows()[index].key, key);
      EXPECT_EQ(block.rows()[index].value, value);
      EXPECT_EQ(block.LowerBound(key), index++);
    }
  }
}

// Stored blocks must stay readable, whatever happens to the code that packs them.
TEST(RowBlock, HasTheDocumentedFormat) {
  using namespace std::string_literals;
  const std::string value =
      "\1\0\0\0\x18\0\0\0"           // version 1; 24 bytes of records
      "\7\0\0\0\3\0\0\0sameoa\2\0"s  // 7 bytes; both words differ from zeros
      "\7\0\0\0\2\0\0\0ob\2\0";      // 7 bytes; the second word differs
  BlockBuilder builder;
  EXPECT_EQ(BlockOf({{"oa", "same"}, {"ob", "same"}}, builder), value);
  EXPECT_EQ(BlockKeyOf("ob"), "Ob");
}

TEST(RowBlock, RejectsAMalformedValue) {
  std::mt19937 random(1);
  BlockBuilder builder;
  const std::string value = BlockOf(RandomBlockRows(random), builder);
  RowBlock block;
  for (std::size_t size = 0; size < value.size(); ++size) {
    ASSERT_EQ(block.Unpack(value.substr(0, size)).code(), StatusCode::kCorruption) << size;
    ASSERT_TRUE(block.rows().empty());
  }
  EXPECT_EQ(block.Unpack(builder.Finish()).code(), StatusCode::kCorruption) << "no rows";
  std::string changed = value;
  changed[0] = 2;
  EXPECT_EQ(block.Unpack(changed).code(), StatusCode::kUnimplemented);
  changed = BlockOf({{"oa", "same"}}, builder);
  changed[changed.size() - 2] = 7;
  EXPECT_EQ(block.Unpack(changed).code(), StatusCode::kCorruption) << "a key beyond its record";
}

}  // namespace
}  // namespace lockstep
