#include "services/auth/credentials/user_name.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace lockstep {
namespace {

TEST(UserName, EveryValidAddressIsOneAndSurvivesAList) {
  const std::string longest = std::string(64, 'a') + "@" + std::string(189, 'b');
  for (const std::string name :
       {"ann", "a..b@@", "o'brien@example.com", "=1+1@example.com", "!#$%&*/?^`{|}~@example.com",
        R"("a, b: \"<c>@"@example.com)", "élise@bücher.example", "用户@例子.广告", "a@[192.0.2.1]",
        "a@[IPv6:2001:db8::1]", longest.c_str()}) {
    EXPECT_TRUE(IsUserName(name)) << name;
    EXPECT_EQ(PercentEncoded(name).find_first_of(",:\" ?&"), std::string::npos);
    EXPECT_EQ(PercentDecoded(PercentEncoded(name)), name);
  }
  for (const std::string& name : std::vector<std::string>{
           "", "ab", "o'brien", "a b@example.com", "<a>@example.com", "'@", "'a..b@c", "\"a@b",
           R"("a\"@b)", "\"a\nb\"@c", "'@b/c", "a@[]", "\xFF@b", "a\xC2\x85@b",
           std::string("a\xE2\x80") + "\xAE@b", longest + "b", "a" + longest.substr(0, 70)}) {
    EXPECT_FALSE(IsUserName(name)) << name;
  }
  EXPECT_FALSE(PercentDecoded("%4") || PercentDecoded("%zz"));
}

}  // namespace
}  // namespace lockstep
