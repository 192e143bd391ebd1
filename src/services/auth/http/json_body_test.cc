#include "services/auth/http/json_body.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace lockstep {
namespace {

bool IsAccepted(std::string_view text) {
  JsonBody body(text);
  (void)body.OptionalText("name");
  (void)body.OptionalTexts("names");
  (void)body.OptionalNumber("number");
  return !body.Finish();
}

TEST(JsonBody, RejectsTextThatIsNotUtf8) {
  EXPECT_TRUE(IsAccepted(R"({"name":"\ud83d\ude00 é","names":["a"],"number":3})"));
  for (const char* text : {R"({"name":"\udc00"})", R"({"names":["\udc00"]})", R"({"\udc00":1})",
                           "{\"name\":\"\xFF\"}"}) {
    EXPECT_FALSE(IsAccepted(text)) << text;
  }
}

TEST(JsonBody, RejectsBytesAfterTheObject) {
  EXPECT_FALSE(IsAccepted("{}x"));
  EXPECT_FALSE(IsAccepted(std::string("{}\0x", 4)));
}

TEST(JsonBody, RejectsDeepNestingWithoutOverflowingTheStack) {
  constexpr int kDepth = 500'000;
  EXPECT_FALSE(
      IsAccepted("{\"names\":" + std::string(kDepth, '[') + std::string(kDepth, ']') + "}"));
}

}  // namespace
}  // namespace lockstep
