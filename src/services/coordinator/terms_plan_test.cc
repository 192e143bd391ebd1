#include "services/coordinator/terms_plan.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <utility>

namespace lockstep {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

ClusterTerms Having(std::string_view text) {
  ClusterTerms cluster;
  const auto terms = ParseTerms(text);
  for (const CustomerTerm& term : terms.value()) {
    cluster.Add(term);
  }
  return cluster;
}

// The copies for A, then those for B.
std::string CopiesFor(std::string_view a, std::string_view b, bool has_all_clusters = true) {
  TermsPlan plan = PlanTerms({{"A", Having(a)}, {"B", Having(b)}}, has_all_clusters);
  return FormatTerms(plan.copies["A"]) + " | " + FormatTerms(plan.copies["B"]);
}

TEST(TermsPlanTest, EachTermComesFromTheClusterThatChangedItLast) {
  EXPECT_EQ(CopiesFor("FEES,7,20,0,0,0,;TRADE_GROUP,7,5,1,0,0,",
                      "FEES,7,10,1,-1,3,;TRADE_GROUP,7,6,2,0,0,"),
            "TRADE_GROUP,7,6,2,0,0, | FEES,7,20,0,0,0,");
}

TEST(TermsPlanTest, UndatedTermsThatDifferAreLeftToTheOperator) {
  for (const auto& [a, b] : {std::pair{"FEES,7,1,1,-1,3,", "FEES,7,1,1,2,3,"},
                             std::pair{"TIER,1,1,9,0,0,USDT", "TIER,1,1,9,0,0,BTC"}}) {
    EXPECT_EQ(CopiesFor(a, b), " | ");
    EXPECT_THAT(PlanTerms({{"A", Having(a)}, {"B", Having(b)}}, true).differences,
                ElementsAre(HasSubstr("again")));
  }
}

TEST(TermsPlanTest, VolumesAddUpForAccountsThatReachATier) {
  EXPECT_EQ(CopiesFor("TIER,1,5,100,0,0,USDT;VOLUME,7,0,60,0,0,USDT;VOLUME,8,0,99,0,0,USDT",
                      "TIER,1,5,100,0,0,USDT;VOLUME,7,0,40,0,0,USDT"),
            "OTHER_VOLUME,7,0,40,0,0,USDT | OTHER_VOLUME,7,0,60,0,0,USDT");
}

TEST(TermsPlanTest, AnUnknownClusterCostsNobodyATier) {
  const std::string tier = "TIER,1,5,100,0,0,USDT";
  EXPECT_EQ(CopiesFor(tier + ";OTHER_VOLUME,7,0,500,0,0,USDT", tier, false), " | ");
  EXPECT_EQ(CopiesFor(tier + ";OTHER_VOLUME,7,0,500,0,0,USDT", tier),
            "OTHER_VOLUME,7,0,0,0,0,USDT | ");
}

TEST(TermsPlanTest, TheNewestTierChoosesTheAssetAndGoesFirst) {
  EXPECT_EQ(CopiesFor("TIER,1,5,1,0,0,BTC;TIER,2,9,2,0,0,BTC",
                      "TIER,3,7,100,0,0,USDT;VOLUME,7,0,400,0,0,USDT"),
            " | TIER,2,9,2,0,0,BTC;TIER,1,5,1,0,0,BTC");
}

TEST(TermsPlanTest, AFrozenAccountGetsNoActiveRow) {
  ClusterTerms a = Having("FEES,7,20,1,0,0,");
  a.frozen = {7};
  TermsPlan plan = PlanTerms({{"A", a}, {"B", {}}}, true);
  EXPECT_TRUE(plan.copies["B"].empty());
  EXPECT_THAT(plan.differences, ElementsAre("account 7 is disabled, but not on cluster B"));
}

TEST(TermsPlanTest, AStatusIsLeftToTheActionQueue) {
  EXPECT_EQ(CopiesFor("STATUS,7,20,2,0,0,", "STATUS,7,10,1,0,0,"), " | ");
}

TEST(TermsPlanTest, OnlyALowerLimitIsAnObstacle) {
  const ClusterLimits unlimited{{{"sessions", 0}}, {}};
  const ClusterLimits limited{{{"sessions", 64}}, {}};
  const ClusterLimits with_maker{{{"sessions", 64}}, {{7, 10}}};
  EXPECT_EQ(FindLowerLimit(unlimited, limited), "[customers] sessions");
  EXPECT_THAT(FindLowerLimit(with_maker, limited), HasSubstr("account 7"));
  EXPECT_EQ(FindLowerLimit(limited, unlimited), "");
  EXPECT_EQ(FindLowerLimit(limited, with_maker), "");
}

TEST(TermsPlanTest, AMalformedListIsRefusedWhole) {
  for (const char* text : {"FEES,7,1,1,0,0", "FEES,7,1,1,0,0,;", "REVISION,7,1,1,0,0,",
                           "FEES,-7,1,1,0,0,", "FEES,7,1,1,4294967296,0,"}) {
    EXPECT_FALSE(ParseTerms(text)) << text;
  }
}

}  // namespace
}  // namespace lockstep
