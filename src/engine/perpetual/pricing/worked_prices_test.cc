// The worked examples of index, mark and funding rate: 13 to 19 of the file.
#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <cstdint>
#include <fstream>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "base/time_units.h"
#include "engine/perpetual/pricing/feed_index.h"
#include "engine/perpetual/pricing/funding_rate.h"
#include "engine/perpetual/pricing/mark_price.h"
#include "testing/support/futures_data.h"

namespace lockstep {
namespace {

using testing_futures::Units;

// Feeds that the example does not list as live last posted 10 s ago.
void CheckIndex(const rapidjson::Value& given, const rapidjson::Value& expect) {
  constexpr std::int64_t kNow = 1'000 * kNsPerSecond;
  std::vector<FeedSpec> spec;
  for (const rapidjson::Value& feed : given["feeds"].GetArray()) {
    spec.push_back({.feed = static_cast<std::uint32_t>(spec.size() + 1),
                    .weight = feed[1].GetUint(),
                    .is_own_market = false});
  }
  FeedIndex index{};
  index.SetFeeds(spec);
  for (std::uint32_t i = 0; i < spec.size(); ++i) {
    bool lives = !given.HasMember("live");
    for (rapidjson::SizeType k = 0; !lives && k < given["live"].Size(); ++k) {
      lives = given["live"][k].GetUint() == i;
    }
    const std::int64_t time_ns = lives ? kNow : kNow - FeedIndex::kFeedTimeoutNs;
    index.Post(i + 1, 1, time_ns, time_ns, Units(given["feeds"][i][0].GetString()));
  }
  index.Update(kNow);
  EXPECT_EQ(index.index(), expect["index"].IsNull() ? 0 : Units(expect["index"].GetString()));
}

void CheckMark(const rapidjson::Value& given, const rapidjson::Value& expect) {
  std::vector<std::int64_t> basis;
  for (const rapidjson::Value& sample : given["basis"].GetArray()) {
    basis.push_back(Units(sample.GetString()));
  }
  const UpcomingFunding funding = {.last_rate = given["rate"].GetInt64(),
                                   .left_s = given["secondsLeft"].GetInt64(),
                                   .interval_s = given["intervalSeconds"].GetInt64()};
  const BookTop book = {.bid = Units(given["bid"].GetString()),
                        .ask = Units(given["ask"].GetString()),
                        .last_trade = Units(given["last"].GetString())};
  EXPECT_EQ(MarkPrice(Units(given["index"].GetString()), funding, basis, book),
            Units(expect["mark"].GetString()));
}

void CheckPremium(const rapidjson::Value& given, const rapidjson::Value& expect) {
  EXPECT_EQ(PremiumOf(Units(given["index"].GetString()), Units(given["impactBid"].GetString()),
                      Units(given["impactAsk"].GetString())),
            expect["premium"].GetInt64());
}

void CheckFundingRate(const rapidjson::Value& given, const rapidjson::Value& expect) {
  std::int64_t sum = 0;
  for (const rapidjson::Value& sample : given["samples"].GetArray()) {
    sum += sample.GetInt64();
  }
  const FundingSpec spec = {.hours = given["hours"].GetInt64(),
                            .interest = given["interest"].GetInt64(),
                            .cap = given["cap"].GetInt64(),
                            .max_leverage = 125};
  EXPECT_EQ(FundingRateOf(sum, given["samples"].Size(), spec, spec.hours),
            expect["rate"].GetInt64());
}

class WorkedPrices : public ::testing::TestWithParam<int> {};

TEST_P(WorkedPrices, MatchTheExample) {
  const std::string path = testing_futures::DataFile("futures/examples.json");
  if (path.empty()) {
    GTEST_SKIP() << "the worked examples are not there: put them at ../shared/data/futures";
  }
  std::ifstream file(path);
  const std::string text{std::istreambuf_iterator<char>(file), {}};
  rapidjson::Document document;
  ASSERT_FALSE(document.Parse(text.c_str()).HasParseError());
  for (const rapidjson::Value& example : document["examples"].GetArray()) {
    if (example["id"].GetInt() != GetParam()) {
      continue;
    }
    const std::string_view function = example["function"].GetString();
    const auto check = function == "index"          ? CheckIndex
                       : function == "mark"         ? CheckMark
                       : function == "premium"      ? CheckPremium
                       : function == "funding rate" ? CheckFundingRate
                                                    : nullptr;
    ASSERT_NE(check, nullptr) << function;
    check(example["given"], example["expect"]);
    return;
  }
  FAIL() << "there is no such example";
}

INSTANTIATE_TEST_SUITE_P(Prices, WorkedPrices, ::testing::Range(13, 20));

}  // namespace
}  // namespace lockstep
