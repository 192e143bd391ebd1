// When pools, disks, memory and processors are full, if they go on growing as Prometheus has
// recorded it.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// One line of an answer of Prometheus to an instant query.
struct PrometheusSample {
  std::map<std::string, std::string> labels;
  double value = 0;
};

// Reads the answer of /api/v1/query. kIoError: Prometheus refused the query, and the message says
// why; kCorruption: the text is something else.
[[nodiscard]] Result<std::vector<PrometheusSample>> ParsePrometheusResponse(std::string_view json);

struct ForecastRow {
  std::string limit;  // such as "pool of accounts"
  std::string where;  // cluster, or instance and disk
  double full = 0;    // share that is used now
  double growth_per_day = 0;
  double days_left = 0;  // infinite: it does not grow
  std::string remedy;
};

using AskPrometheus =
    std::function<Result<std::vector<PrometheusSample>>(const std::string& query)>;

// The limits that are reached first come first. `window_s`: how far back the growth is looked at; a
// straight line through all of it is continued. Errors: those of `ask`.
[[nodiscard]] Result<std::vector<ForecastRow>> ForecastGrowth(const AskPrometheus& ask,
                                                              double window_s);

}  // namespace lockstep
