#include "apps/capacity/growth_forecast.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <string>

namespace lockstep {
namespace {

TEST(GrowthForecast, ParsesPrometheusResponses) {
  const auto samples = ParsePrometheusResponse(
      R"({"status":"success","data":{"resultType":"vector","result":[)"
      R"({"metric":{"cluster":"A","pool":"orders"},"value":[1700000000.5,"0.25"]}]}})");
  ASSERT_TRUE(samples) << samples.error().message();
  ASSERT_EQ(samples->size(), 1);
  EXPECT_EQ(samples->front().labels.at("pool"), "orders");
  EXPECT_EQ(samples->front().value, 0.25);

  const auto rejected =
      ParsePrometheusResponse(R"({"status":"error","errorType":"bad_data","error":"parse error"})");
  ASSERT_FALSE(rejected);
  EXPECT_THAT(rejected.error().message(), testing::HasSubstr("parse error"));
  for (const char* other : {"", "[]", "{}", R"({"data":{"result":[{"metric":{}}]}})"}) {
    EXPECT_EQ(ParsePrometheusResponse(other).error().code(), StatusCode::kCorruption) << other;
  }
}

// This checks only the dates; testing/deploy/capacity_test.py queries a real Prometheus.
TEST(GrowthForecast, ExtrapolatesGrowthToTheLimit) {
  const auto run_query = [](const std::string& query) -> Result<std::vector<PrometheusSample>> {
    if (query.find("lockstep_engine_pool_used") == std::string::npos) {
      return std::vector<PrometheusSample>();
    }
    const bool is_growth_query = query.starts_with("deriv(");
    return std::vector<PrometheusSample>{
        {.labels = {{"cluster", "A"}, {"pool", "symbols"}}, .value = is_growth_query ? 0 : 0.9},
        {.labels = {{"cluster", "A"}, {"pool", "orders"}},
         .value = is_growth_query ? 0.1 / 86'400 : 0.5}};
  };
  const auto rows = ForecastGrowth(run_query, 7 * 86'400);
  ASSERT_TRUE(rows);
  ASSERT_EQ(rows->size(), 2);
  EXPECT_EQ(rows->front().limit, "pool of orders");
  EXPECT_EQ(rows->front().where, "cluster A");
  EXPECT_NEAR(rows->front().days_left, 5, 1e-6);
  EXPECT_TRUE(std::isinf(rows->back().days_left));
}

}  // namespace
}  // namespace lockstep
