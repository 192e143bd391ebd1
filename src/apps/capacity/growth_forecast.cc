#include "apps/capacity/growth_forecast.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <tuple>
#include <utility>

#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr double kSecondsPerDay = 86'400;
// Number of samples in the linear fit.
constexpr double kPoints = 200;

struct WatchedLimit {
  const char* name;      // {}: the value of the label `named_by`
  const char* named_by;  // label; empty: none
  const char* full;      // share in use; {day} and {step} are durations
  const char* remedy;
};

constexpr WatchedLimit kLimits[] = {
    {.name = "pool of {}",
     .named_by = "pool",
     .full = "max by (cluster, pool) (lockstep_engine_pool_used{pool!=\"requests\"} / "
             "lockstep_engine_pool_size)",
     .remedy = "raise its size in [engine] (docs/operate/capacity.md)"},
    {.name = "disk of the data directory",
     .named_by = "",
     .full =
         "1 - min by (instance) (lockstep_data_disk_free_bytes / (lockstep_data_disk_size_bytes "
         "> 0))",
     .remedy = "enlarge the disk, or move old backups elsewhere"},
    {.name = "disk {}",
     .named_by = "mountpoint",
     .full = "max by (instance, mountpoint) (1 - node_filesystem_avail_bytes{fstype!~\"tmpfs|"
             "ramfs\"} / (node_filesystem_size_bytes > 0))",
     .remedy = "enlarge the disk, or move old backups elsewhere"},
    {.name = "memory",
     .named_by = "",
     .full = "1 - max by (instance) (node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes)",
     .remedy = "use a machine with more memory, or migrate symbols to another cluster"},
    {.name = "CPU at the daily peak",
     .named_by = "",
     .full = "max_over_time((1 - avg by (instance) (rate(node_cpu_seconds_total{mode=\"idle\"}"
             "[{minutes}])))[{day}:{minutes}])",
     .remedy = "use a machine with more cores, or migrate symbols to another cluster"}};

std::string Filled(std::string text, const std::string& what, double seconds) {
  const std::string duration = fmt::format("{:.0f}s", std::max(1.0, seconds));
  for (auto at = text.find(what); at != std::string::npos; at = text.find(what)) {
    text.replace(at, what.size(), duration);
  }
  return text;
}

// A readable location, taken from the labels that distinguish the rows of one limit.
std::string LocationText(const std::map<std::string, std::string>& labels) {
  const auto cluster = labels.find("cluster");
  if (cluster != labels.end()) {
    return "cluster " + cluster->second;
  }
  const auto instance = labels.find("instance");
  return instance == labels.end() ? std::string() : instance->second;
}

std::string LimitName(const WatchedLimit& limit, const std::map<std::string, std::string>& labels) {
  std::string name = limit.name;
  const auto label = labels.find(limit.named_by);
  if (const auto at = name.find("{}"); at != std::string::npos) {
    name.replace(at, 2, label == labels.end() ? std::string() : label->second);
  }
  return name;
}

Status AddRows(const WatchedLimit& limit, const PrometheusQuery& run_query, double window_s,
               std::vector<ForecastRow>& rows) {
  // Five minutes, as in the dashboard; less if the window is short.
  std::string full = Filled(limit.full, "{minutes}", std::min(300.0, window_s / 4));
  full = Filled(std::move(full), "{day}", std::min(kSecondsPerDay, window_s / 2));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto now, run_query(full));
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto growth,
      run_query(Filled(Filled("deriv((" + full + ")[{window}:{step}])", "{window}", window_s),
                       "{step}", window_s / kPoints)));
  for (const PrometheusSample& sample : now) {
    const auto grows = std::ranges::find(growth, sample.labels, &PrometheusSample::labels);
    const double per_day = grows == growth.end() ? 0 : grows->value * kSecondsPerDay;
    rows.push_back({.limit = LimitName(limit, sample.labels),
                    .where = LocationText(sample.labels),
                    .full = sample.value,
                    .growth_per_day = per_day,
                    .days_left = per_day > 0 ? std::max(0.0, 1 - sample.value) / per_day
                                             : std::numeric_limits<double>::infinity(),
                    .remedy = limit.remedy});
  }
  return Status::Ok();
}

}  // namespace

Result<std::vector<PrometheusSample>> ParsePrometheusResponse(std::string_view json) {
  const rapidjson::Document document = ParseJson(json);
  if (!document.HasParseError() && document.IsObject() && document.HasMember("error") &&
      document["error"].IsString()) {
    return Error(StatusCode::kIoError,
                 std::string("Prometheus rejected a query: ") + document["error"].GetString());
  }
  const auto bad = [] {
    return Error(StatusCode::kCorruption, "the response is not a Prometheus query result");
  };
  if (document.HasParseError() || !document.IsObject() || !document.HasMember("data") ||
      !document["data"].IsObject() || !document["data"].HasMember("result") ||
      !document["data"]["result"].IsArray()) {
    return bad();
  }
  std::vector<PrometheusSample> samples;
  for (const auto& row : document["data"]["result"].GetArray()) {
    if (!row.IsObject() || !row.HasMember("metric") || !row["metric"].IsObject() ||
        !row.HasMember("value") || !row["value"].IsArray() || row["value"].Size() != 2 ||
        !row["value"][1].IsString()) {
      return bad();
    }
    PrometheusSample sample;
    for (const auto& label : row["metric"].GetObject()) {
      sample.labels.emplace(label.name.GetString(),
                            label.value.IsString() ? label.value.GetString() : "");
    }
    sample.value = std::strtod(row["value"][1].GetString(), nullptr);
    samples.push_back(std::move(sample));
  }
  return samples;
}

Result<std::vector<ForecastRow>> ForecastGrowth(const PrometheusQuery& run_query, double window_s) {
  std::vector<ForecastRow> rows;
  for (const WatchedLimit& limit : kLimits) {
    LOCKSTEP_RETURN_IF_ERROR(AddRows(limit, run_query, window_s, rows));
  }
  std::ranges::sort(rows, {},
                    [](const ForecastRow& row) { return std::tuple(row.days_left, -row.full); });
  return rows;
}

}  // namespace lockstep
