#include "admin/actions/ceilings.h"

#include <gtest/gtest.h>

namespace lockstep {
namespace {

TEST(CeilingsTest, EachDecimalOfAnAssetCostsAFactorOfTen) {
  EXPECT_EQ(AssetCeiling(8).Text(), "46,116,860,184.27387903");
  EXPECT_EQ(AssetCeiling(2).Text(), "46,116,860,184,273,879.03");
  EXPECT_EQ(AssetCeiling(0).Text(), "4,611,686,018,427,387,903");
}

TEST(CeilingsTest, GroupsOnlyPlainDecimals) {
  EXPECT_EQ(GroupedDecimal("100"), "100");
  EXPECT_EQ(GroupedDecimal("1000.000"), "1,000");
  EXPECT_EQ(GroupedDecimal("0.00012300"), "0.000123");
  EXPECT_EQ(GroupedDecimal("5.90e14"), "5.90e14");
  EXPECT_EQ(GroupedDecimal(""), "");
}

TEST(CeilingsTest, ASpotSymbolIsBoundByItsAssets) {
  const SymbolCeilings exact =
      CeilingsOf({.base = 8, .quote = 8, .price = 2, .quantity = 5}, false);
  EXPECT_EQ(exact.min_tick_size.Text(), "0.01");
  EXPECT_EQ(exact.min_step_size.Text(), "0.00001");
  EXPECT_EQ(exact.max_price.Text(), "4,611,686,018,427,387.9");
  EXPECT_EQ(exact.max_quantity.Text(), "46,116,860,184.27387");
  EXPECT_EQ(exact.max_notional.Text(), "46,116,860,184.27387903");
  EXPECT_EQ(exact.max_volume.Text(), "92,233,720,368,547.75807");
  EXPECT_FALSE(exact.rounds);

  const SymbolCeilings fine =
      CeilingsOf({.base = 8, .quote = 8, .price = 10, .quantity = 8}, false);
  EXPECT_EQ(fine.min_tick_size.Text(), "0.0000000001");
  EXPECT_EQ(fine.max_price.Text(), "461,168,601.8427387903");
  EXPECT_TRUE(fine.rounds);
}

TEST(CeilingsTest, AContractIsBoundByItsMarkPriceAndNotByItsBaseAsset) {
  const SymbolCeilings contract =
      CeilingsOf({.base = 8, .quote = 8, .price = 1, .quantity = 3}, true);
  EXPECT_EQ(contract.max_price.Text(), "46,116,860,184.2");
  EXPECT_EQ(contract.max_quantity.Text(), "4,611,686,018,427,387.903");
  EXPECT_EQ(contract.max_notional.Text(), "10,000,000,000");
}

TEST(CeilingsTest, RulesNineAllowTwoMoreDecimals) {
  EXPECT_EQ(MaxPriceScale(8, 8, 8), 8);
  EXPECT_EQ(MaxPriceScale(8, 2, 8), 2);
  EXPECT_EQ(MaxPriceScale(9, 8, 8), 10);
  EXPECT_EQ(MaxPriceScale(9, 2, 8), 4);
}

}  // namespace
}  // namespace lockstep
