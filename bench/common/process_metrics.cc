#include "bench/common/process_metrics.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "base/status.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {

Result<std::map<std::string, double>> FetchMetrics(const std::string& http_address) {
  RestClient client(http_address);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, client.Send(MakePublicRequest("/metrics")));
  std::map<std::string, double> metrics;
  for (std::string_view text = response.body; !text.empty();) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const std::size_t value_at = line.rfind(' ');
    if (line.starts_with('#') || value_at == std::string_view::npos) {
      continue;
    }
    double value = 0;
    std::from_chars(line.data() + value_at + 1, line.data() + line.size(), value);
    metrics[std::string(line.substr(0, line.find_first_of("{ ")))] += value;
  }
  return metrics;
}

}  // namespace lockstep
