#include "services/edge/response_merge.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "gateway/api/endpoint.h"

namespace lockstep {
namespace {

std::string MergeAccounts(const std::vector<std::string>& responses) {
  const BalanceSums none;
  return MergeBalances(EndpointId::kAccount, responses, &none);
}

TEST(ResponseMerge, ConcatenatesArraysAndSkipsNonArrays) {
  EXPECT_EQ(MergeArrays({"[1,2]", "[]", "{}", " [3] "}), "[1,2,3]");
  EXPECT_EQ(MergeArrays({}), "[]");
}

TEST(ResponseMerge, ListsEachAssetOfAnyClusterOnce) {
  EXPECT_EQ(FindMerge(EndpointId::kAssetDetail)({R"({"BTC":{"a":1},"USDT":{"a":2}})", "not JSON",
                                                 R"({"ETH":{"a":3},"USDT":{"a":4}})"}),
            R"({"BTC":{"a":1},"USDT":{"a":2},"ETH":{"a":3}})");
}

TEST(ResponseMerge, SumsBalancesPerAsset) {
  EXPECT_EQ(
      MergeAccounts(
          {R"({"updateTime":5,"balances":[{"asset":"USDT","free":"1.50000000","locked":"0.5"}]})",
           "not JSON",
           R"({"updateTime":7,"balances":[{"asset":"USDT","free":"2","locked":"0"},)"
           R"({"asset":"BTC","free":"0.00000001","locked":"0"}]})"}),
      R"({"updateTime":7,"balances":[{"asset":"BTC","free":"0.00000001","locked":"0.00000000"},)"
      R"({"asset":"USDT","free":"3.50000000","locked":"0.50000000"}]})");
  EXPECT_EQ(MergeAccounts({"[]"}), "{}");
}

TEST(ResponseMerge, SumsUserAssetsWithTheirCorrections) {
  const BalanceSums corrections = {{"BTC", {.free = 1}}, {"ETH", {.locked = -100'000'000}}};
  EXPECT_EQ(
      MergeBalances(
          EndpointId::kUserAssets,
          {R"([{"asset":"USDT","free":"1.5","locked":"0.5"}])", "[]",
           R"([{"asset":"ETH","free":"0","locked":"1"},{"asset":"USDT","free":"2","locked":"1"}])"},
          &corrections),
      R"([{"asset":"BTC","free":"0.00000001","locked":"0.00000000",)"
      R"("freeze":"0","ipoable":"0","btcValuation":"0"},)"
      R"({"asset":"USDT","free":"3.50000000","locked":"1.50000000",)"
      R"("freeze":"0","ipoable":"0","btcValuation":"0"}])");
}

TEST(ResponseMerge, SumsTheLargestBalancesOfAnAssetWithFewDecimals) {
  const std::string account =
      R"({"balances":[{"asset":"SHIB","free":"4611686018427387903.00000000","locked":"99999999999.75"}]})";
  EXPECT_EQ(MergeAccounts({account, account, account}),
            R"({"balances":[{"asset":"SHIB","free":"13835058055282163709.00000000",)"
            R"("locked":"299999999999.25000000"}]})");
}

TEST(ResponseMerge, CombinesSymbolsOfAllClusters) {
  EXPECT_EQ(MergeExchangeInfo({R"({"timezone":"UTC","symbols":[{"symbol":"A"}]})",
                               R"({"timezone":"UTC","symbols":[{"symbol":"B"}]})"}),
            R"({"timezone":"UTC","symbols":[{"symbol":"A"},{"symbol":"B"}]})");
}

}  // namespace
}  // namespace lockstep
