// The registry of this process's Prometheus metrics.
//
// Each component keeps its own relaxed atomics (or a LatencyHistogram) and registers a function
// that reads them. Nothing is copied or computed before a scrape, so a hot path pays for one
// addition and knows nothing about metrics. Names follow Prometheus conventions: a lockstep_
// prefix, base units (seconds, bytes), and _total for counters.
// Lifetime: everything that the registered functions read must outlive the last Serialize.
// Threads: any. Serialize runs the registered functions on the calling thread.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/latency_histogram.h"

namespace lockstep {

class Metrics {
 public:
  using Labels = std::map<std::string, std::string>;
  using Read = std::function<double()>;
  using Series = std::vector<std::pair<Labels, double>>;
  using ReadLabels = std::function<Labels()>;

  Metrics();
  ~Metrics();
  Metrics(const Metrics&) = delete;
  Metrics& operator=(const Metrics&) = delete;

  // Reusing a name and help text with different labels adds a series to that family.
  // A counter's `read` must never decrease while the process runs.
  void AddCounter(const std::string& name, const std::string& help, Labels labels, Read read);
  void AddGauge(const std::string& name, const std::string& help, Labels labels, Read read);
  // A gauge whose series come and go. Its name must be new.
  void AddGauges(const std::string& name, const std::string& help, std::function<Series()> read);
  // Exported in seconds, as the sum of `histograms` (one per recording thread).
  void AddHistogram(const std::string& name, const std::string& help, Labels labels,
                    std::vector<const LatencyHistogram*> histograms);
  // A gauge that is always 1. Its labels carry the information: a digest, a version, a role.
  void AddInfo(const std::string& name, const std::string& help, ReadLabels read);

  // Returns Prometheus text format 0.0.4.
  [[nodiscard]] std::string Serialize() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
