#include "protocol/text/json_reader.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <string_view>

namespace lockstep {
namespace {

std::string NestedArrays(std::size_t depth) {
  return std::string(depth, '[') + std::string(depth, ']');
}

TEST(ParseJson, AcceptsNestingUpToTheLimit) {
  const std::string deepest = NestedArrays(kMaxJsonDepth);
  EXPECT_EQ(SerializeJson(ParseJson(deepest)), deepest);
  EXPECT_TRUE(ParseJson(R"({"a":)" + deepest + "}").HasParseError());
  EXPECT_TRUE(ParseJson(NestedArrays(500'000)).HasParseError());
}

TEST(ParseJson, CountsNeitherSiblingsNorBracketsInStringsAsNesting) {
  const std::string inner = NestedArrays(kMaxJsonDepth - 1);
  EXPECT_TRUE(ParseJson("[" + inner + "," + inner + "]").IsArray());
  EXPECT_TRUE(ParseJson(R"("\")" + std::string(1'000, '[') + '"').IsString());
  EXPECT_TRUE(ParseJson(R"(["]\\",)" + NestedArrays(kMaxJsonDepth) + "]").HasParseError());
}

TEST(ParseJson, RejectsAnythingButOneValue) {
  for (const std::string_view text : {std::string_view(), std::string_view("{}{}"),
                                      std::string_view("[1"), std::string_view("{}\0x", 4)}) {
    EXPECT_TRUE(ParseJson(text).HasParseError()) << text;
    EXPECT_TRUE(ParseForeignJson(text).HasParseError()) << text;
  }
}

TEST(ParseForeignJson, KeepsTheDigitsOfNumbersBesideAMemberOfAnyDepth) {
  const rapidjson::Document message =
      ParseForeignJson(R"({"extra":)" + NestedArrays(500'000) + R"(,"price":0.10})");
  EXPECT_EQ(FindJsonString(message, "price"), "0.10");
}

}  // namespace
}  // namespace lockstep
