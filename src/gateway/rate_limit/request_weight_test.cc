#include "gateway/rate_limit/request_weight.h"

#include <gtest/gtest.h>

#include <string_view>

namespace lockstep {
namespace {

std::uint32_t WeightOf(std::string_view path, std::string_view query,
                       HttpMethod method = HttpMethod::kGet) {
  Parameters parameters;
  EXPECT_FALSE(parameters.AddUrlEncoded(query));
  return RequestWeight(*FindEndpoint(method, path).endpoint, parameters);
}

TEST(RequestWeight, FuturesDepthDependsOnTheLimit) {
  EXPECT_EQ(WeightOf("/fapi/v1/depth", "limit=50"), 2U);
  EXPECT_EQ(WeightOf("/fapi/v1/depth", "limit=100"), 5U);
  EXPECT_EQ(WeightOf("/fapi/v1/depth", "limit=500"), 10U);
  EXPECT_EQ(WeightOf("/fapi/v1/depth", "limit="), 10U);
  EXPECT_EQ(WeightOf("/fapi/v1/depth", "limit=&LIMIT=1000"), 20U);
  EXPECT_EQ(WeightOf("/fapi/v1/depth", "limit=99999999999"), 250U);
  EXPECT_EQ(WeightOf("/api/v3/depth", "limit=1000"), 50U);
}

TEST(RequestWeight, FuturesKlinesDependOnTheLimit) {
  for (const std::string_view path :
       {"/fapi/v1/klines", "/fapi/v1/continuousKlines", "/fapi/v1/markPriceKlines",
        "/fapi/v1/indexPriceKlines", "/fapi/v1/premiumIndexKlines"}) {
    EXPECT_EQ(WeightOf(path, "limit=99"), 1U) << path;
    EXPECT_EQ(WeightOf(path, "limit=100"), 2U) << path;
    EXPECT_EQ(WeightOf(path, ""), 5U) << path;
    EXPECT_EQ(WeightOf(path, "limit=1000"), 5U) << path;
    EXPECT_EQ(WeightOf(path, "limit=1001"), 10U) << path;
  }
  EXPECT_EQ(WeightOf("/api/v3/klines", "limit=1000"), 2U);
}

TEST(RequestWeight, AllContractsWeighMoreThanOne) {
  struct Row {
    std::string_view path;
    std::uint32_t one;
    std::uint32_t all;
  };
  for (const Row& row :
       {Row{"/fapi/v1/ticker/24hr", 1, 40}, Row{"/fapi/v2/ticker/price", 1, 2},
        Row{"/fapi/v1/ticker/bookTicker", 2, 5}, Row{"/fapi/v1/premiumIndex", 1, 10},
        Row{"/fapi/v1/openOrders", 1, 40}, Row{"/fapi/v1/openAlgoOrders", 1, 40},
        Row{"/fapi/v1/forceOrders", 20, 50}}) {
    EXPECT_EQ(WeightOf(row.path, "symbol=BTCUSDT"), row.one) << row.path;
    EXPECT_EQ(WeightOf(row.path, ""), row.all) << row.path;
    EXPECT_EQ(WeightOf(row.path, "symbol="), row.all) << row.path;
  }
}

TEST(RequestWeight, ATestOrderWeighsMoreWithItsCommission) {
  EXPECT_EQ(WeightOf("/api/v3/order/test", "computeCommissionRates=false", HttpMethod::kPost), 1U);
  EXPECT_EQ(WeightOf("/api/v3/order/test", "computeCommissionRates=true", HttpMethod::kPost), 20U);
}

}  // namespace
}  // namespace lockstep
