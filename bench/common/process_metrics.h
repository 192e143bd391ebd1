// Reads the metrics of a running exchange or node.
#pragma once

#include <map>
#include <string>

#include "base/status.h"

namespace lockstep {

// The values of /metrics by name, summed over all labels. Errors: as for RestClient.
[[nodiscard]] Result<std::map<std::string, double>> FetchMetrics(const std::string& http_address);

}  // namespace lockstep
