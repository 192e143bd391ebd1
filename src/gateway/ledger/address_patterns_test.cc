#include "gateway/ledger/address_patterns.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace lockstep {
namespace {

std::string_view Problem(std::string_view pattern) {
  return ProblemOfPattern(pattern, kMaxAddressPatternBytes);
}

std::string Canonical(std::string_view address) {
  return std::string(CanonicalAddress({.address = address}).address.view());
}

TEST(AddressPatternsTest, ThePatternsOfRealNetworksMatchWholeTexts) {
  const std::string_view bitcoin = "^[13][a-km-zA-HJ-NP-Z1-9]{25,34}$|^(bc1)[0-9A-Za-z]{39,59}$";
  const std::string_view memo = R"(^[0-9A-Za-z\-_]{1,120}$)";
  const std::string_view tag = "^((?!0)[0-9]{1,10})$";
  for (const std::string_view pattern : {bitcoin, memo, tag, std::string_view()}) {
    EXPECT_EQ(Problem(pattern), "") << pattern;
  }
  EXPECT_TRUE(MatchesPattern(bitcoin, "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2"));
  EXPECT_TRUE(MatchesPattern(bitcoin, "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"));
  EXPECT_FALSE(MatchesPattern(bitcoin, "0x" + std::string(40, 'a')));
  EXPECT_TRUE(MatchesPattern(memo, "a-b_1"));
  EXPECT_FALSE(MatchesPattern(memo, "a^b"));
  EXPECT_TRUE(MatchesPattern(tag, "105"));
  EXPECT_FALSE(MatchesPattern(tag, "015"));
  EXPECT_FALSE(MatchesPattern("[0-9]+", "12x"));
}

// A matcher that backtracks would need 2^127 steps.
TEST(AddressPatternsTest, NoAddressMakesAMatchSlow) {
  for (const std::string_view pattern : {"(a+)+", "(a|a)*", "(a*)*", "(a?){100}a{100}"}) {
    ASSERT_EQ(Problem(pattern), "") << pattern;
    EXPECT_FALSE(MatchesPattern(pattern, std::string(127, 'a') + "b")) << pattern;
  }
}

TEST(AddressPatternsTest, ACostlyOrBrokenPatternIsRefused) {
  for (const std::string_view pattern :
       {"(a{100}){100}", "a{100}{100}", "a{100}?{100}", "a{99999999999999999999999}", "a{1,5000}",
        "(?=(?=.*a).*b).*", R"((a)\1)", "(a", "a)", "[a", "a{", "a{3,1}", "\\", "a b", "é"}) {
    EXPECT_NE(Problem(pattern), "") << pattern;
  }
  EXPECT_NE(Problem(std::string(kMaxAddressPatternBytes + 1, 'a')), "");
  EXPECT_FALSE(MatchesPattern("(a", "a"));
}

// The addresses are examples from EIP-55, BIP 173 and BIP 350.
TEST(AddressPatternsTest, OnlyHexAndBech32AddressesHaveSeveralSpellings) {
  EXPECT_EQ(Canonical("0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"),
            "0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed");
  EXPECT_EQ(Canonical("BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4"),
            "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4");
  EXPECT_EQ(Canonical("BC1SW50QGDZ25J"), "bc1sw50qgdz25j");
  for (const std::string_view kept :
       {"1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2", "BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T5", "0xABC",
        "DE89370400440532013000", "1", ""}) {
    EXPECT_EQ(Canonical(kept), kept);
  }
}

}  // namespace
}  // namespace lockstep
