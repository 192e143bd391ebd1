#include "admin/actions/packed_parts.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <random>
#include <string>
#include <vector>

namespace lockstep {
namespace {

std::vector<SymbolPartBytes> RandomParts(std::size_t count, std::mt19937& random) {
  std::vector<SymbolPartBytes> parts;
  SymbolPartBytes part{};
  while (parts.size() < count) {
    for (std::size_t changes = random() % 40; changes != 0; --changes) {
      part[random() % part.size()] = static_cast<std::byte>(random());
    }
    parts.push_back(part);
  }
  return parts;
}

TEST(PackedPartsTest, UnpacksOnlyTheRightNumberOfParts) {
  std::mt19937 random(1);
  for (const std::size_t count : {std::size_t{1}, std::size_t{7}, kMaxPackedParts}) {
    const auto parts = RandomParts(count, random);
    const std::string text = PackParts(parts);
    EXPECT_EQ(UnpackParts(text, count), parts);
    EXPECT_FALSE(UnpackParts(text, count - 1));
    EXPECT_FALSE(UnpackParts(text, count + 1));
  }
  EXPECT_FALSE(
      UnpackParts(PackParts(RandomParts(kMaxPackedParts + 1, random)), kMaxPackedParts + 1));
}

TEST(PackedPartsTest, SurvivesDamagedText) {
  std::mt19937 random(2);
  const std::string text = PackParts(RandomParts(5, random));
  for (std::size_t at = 0; at < text.size(); ++at) {
    EXPECT_FALSE(UnpackParts(text.substr(0, at), 5)) << at;
    std::string damaged = text;
    damaged[at] = static_cast<char>(random());
    const auto parts = UnpackParts(damaged, 5);
    EXPECT_TRUE(!parts || parts->size() == 5) << at;
  }
}

}  // namespace
}  // namespace lockstep
