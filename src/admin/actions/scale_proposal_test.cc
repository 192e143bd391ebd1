#include "admin/actions/scale_proposal.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace lockstep {
namespace {

using ::testing::HasSubstr;

// These return the scales, or the reason for a refusal.
std::string OfAsset(const AssetFacts& facts) {
  const auto scale = ProposeAssetScale(facts);
  return scale ? std::to_string(*scale) : scale.error().message();
}

std::string OfSymbol(SymbolFacts facts, int base_scale = 8, int quote_scale = 8) {
  facts.base_scale = base_scale;
  facts.quote_scale = quote_scale;
  const auto scales = ProposeSymbolScales(facts);
  return scales ? fmt::format("{} {}", scales->price, scales->quantity) : scales.error().message();
}

TEST(ScaleProposalTest, AnAssetGetsRoomForTwiceItsSupply) {
  EXPECT_EQ(OfAsset({}), "8");
  EXPECT_EQ(OfAsset({.supply = "21000000"}), "8");
  EXPECT_EQ(OfAsset({.supply = "23058430092"}), "8");
  EXPECT_EQ(OfAsset({.supply = "23058430093"}), "7");
  EXPECT_EQ(OfAsset({.supply = "589000000000000"}), "3");
  EXPECT_EQ(OfAsset({.supply = "5.89E+14", .usd_price = "100"}), "3");
  EXPECT_EQ(OfAsset({.supply = "4e18"}), "0");
}

TEST(ScaleProposalTest, WithoutASupplyThePriceDecides) {
  EXPECT_EQ(OfAsset({.usd_price = "1"}), "8");
  EXPECT_EQ(OfAsset({.usd_price = "0.1"}), "7");
  EXPECT_EQ(OfAsset({.usd_price = "0.00001"}), "3");
  EXPECT_EQ(OfAsset({.usd_price = "0.1", .step_size = "0.00000001"}), "8");
}

TEST(ScaleProposalTest, RefusesAnAssetThat64BitsCannotHold) {
  EXPECT_EQ(OfAsset({.supply = "46116860184", .scale = 8}), "8");
  EXPECT_EQ(OfAsset({.supply = "46116860185", .scale = 8}),
            "with 8 decimals, 64 bits hold 46,116,860,184.27387903 for all accounts together, "
            "which is less than the supply of 46,116,860,185: choose scale 7, and no finer step "
            "size");
  EXPECT_THAT(OfAsset({.supply = "5.89e14", .step_size = "0.00001"}), HasSubstr("choose scale 3"));
  EXPECT_THAT(OfAsset({.supply = "1e21"}), HasSubstr("list the asset in thousands or millions"));
  EXPECT_THAT(OfAsset({.usd_price = "0.00001", .scale = 8}), HasSubstr("worth only 461169 USD"));
  EXPECT_THAT(OfAsset({.step_size = "0.000000001"}), HasSubstr("can have only 8"));
  EXPECT_THAT(OfAsset({.step_size = "0.001", .scale = 2}), HasSubstr("can have only 2"));
}

TEST(ScaleProposalTest, RefusesTextThatIsNoNumber) {
  for (const char* text : {"0", "-1", "21,000,000", "1 000", "nan", "inf", "1e999", "5x", "0x10"}) {
    EXPECT_THAT(OfAsset({.supply = text}), HasSubstr("the supply must be a positive")) << text;
    EXPECT_THAT(OfSymbol({.price = text}), HasSubstr("the price must be a positive")) << text;
  }
  for (const char* text : {"-0.1", "1e-3", "0,1", "."}) {
    EXPECT_THAT(OfSymbol({.tick_size = text}), HasSubstr("must be a plain decimal")) << text;
  }
}

TEST(ScaleProposalTest, ASymbolTakesTheDecimalsOfItsTickAndStep) {
  EXPECT_EQ(OfSymbol({.tick_size = "0.01000000", .step_size = "0.00001"}), "2 5");
  EXPECT_EQ(OfSymbol({.tick_size = "0.25", .step_size = "1000.0"}), "2 0");
  EXPECT_EQ(OfSymbol({.tick_size = "0.0000000001", .step_size = "0.00000001"}), "10 8");
  EXPECT_EQ(OfSymbol({.tick_size = "0.1", .price_scale = 3, .quantity_scale = 1}), "3 1");
}

TEST(ScaleProposalTest, APriceAloneGivesScalesThatRoundAsLittleAsPossible) {
  EXPECT_EQ(OfSymbol({.price = "60000"}), "1 7");
  EXPECT_EQ(OfSymbol({.price = "1600000000"}, 8, 2), "0 8");
  EXPECT_EQ(OfSymbol({.tick_size = "0.01", .price = "60000"}, 8, 2), "2 5");
  EXPECT_EQ(OfSymbol({.tick_size = "0.01"}, 8, 2), "2 8");
  EXPECT_EQ(OfSymbol({.price = "0.25"}), "6 2");
  EXPECT_EQ(OfSymbol({.price = "0.000012"}, 3), "8 0");
  EXPECT_EQ(OfSymbol({.price = "0.0000004"}, 2), "10 0");
  EXPECT_EQ(OfSymbol({.price = "0.0000004", .rules = 8}, 2), "8 0");
  EXPECT_EQ(OfSymbol({.step_size = "0.001", .price = "0.25", .is_contract = true}), "5 3");
  EXPECT_EQ(OfSymbol({.tick_size = "0", .step_size = "1"}),
            "give a price scale, a tick size or a price");
}

TEST(ScaleProposalTest, RefusesASymbolWithTheLimitThatItBreaks) {
  EXPECT_THAT(OfSymbol({.tick_size = "0.00000000001"}), HasSubstr("it can have only 10"));
  EXPECT_THAT(OfSymbol({.tick_size = "0.000000001", .rules = 8}), HasSubstr("it can have only 8"));
  EXPECT_THAT(OfSymbol({.tick_size = "1", .step_size = "0.001"}, 2),
              HasSubstr("the base asset has only 2"));
  EXPECT_THAT(OfSymbol({.tick_size = "0.00001", .step_size = "0.00000001"}, 8, 2),
              HasSubstr("13 decimals together, but they can have only 12"));
  EXPECT_THAT(OfSymbol({.tick_size = "1", .is_contract = true}, 8, 7), HasSubstr("needs scale 8"));
  EXPECT_THAT(OfSymbol({.tick_size = "0.05", .price = "0.04"}), HasSubstr("below one tick"));
  EXPECT_EQ(OfSymbol({.tick_size = "0.00000001", .price = "1e-8"}), "8 0");
  EXPECT_THAT(OfSymbol({.price = "1e-12"}), HasSubstr("below one tick"));
  EXPECT_THAT(OfSymbol({.tick_size = "0.0000000001", .price = "5e8"}),
              HasSubstr("64 bits hold a price of at most 461,168,601.8427387903"));
}

}  // namespace
}  // namespace lockstep
