// Forecasts when pools, disks, memory and CPUs will be full, by extrapolating the growth that
// Prometheus has recorded.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// One row of Prometheus's response to an instant query.
struct PrometheusSample {
  std::map<std::string, std::string> labels;
  double value = 0;
};

// Parses a response from /api/v1/query. kIoError: Prometheus rejected the query, and the message
// says why. kCorruption: the text is not such a response.
[[nodiscard]] Result<std::vector<PrometheusSample>> ParsePrometheusResponse(std::string_view json);

struct ForecastRow {
  std::string limit;  // such as "pool of accounts"
  std::string where;  // cluster, or instance and disk
  double full = 0;    // share in use now
  double growth_per_day = 0;
  double days_left = 0;  // infinite if usage is not growing
  std::string remedy;
};

using PrometheusQuery =
    std::function<Result<std::vector<PrometheusSample>>(const std::string& query)>;

// Returns the limits, soonest first. Fits a straight line to the last `window_s` seconds and
// extrapolates it. Passes on errors from `run_query`.
[[nodiscard]] Result<std::vector<ForecastRow>> ForecastGrowth(const PrometheusQuery& run_query,
                                                              double window_s);

}  // namespace lockstep
