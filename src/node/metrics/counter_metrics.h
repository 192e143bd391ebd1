// Exposes one component's counters as metrics.
//
// Lifetime: the counters must outlive the metrics.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <utility>

#include "net/web/metrics.h"

namespace lockstep {

class CounterMetrics {
 public:
  // `prefix` starts every metric name, such as "lockstep_web_".
  CounterMetrics(Metrics& metrics, std::string prefix)
      : metrics_(metrics), prefix_(std::move(prefix)) {}

  // "_total" is appended to the name.
  void Counter(const char* name, const char* help, const std::atomic<std::uint64_t>& value,
               Metrics::Labels labels = {}) const {
    metrics_.AddCounter(prefix_ + name + "_total", help, std::move(labels), Read(value));
  }
  void Gauge(const char* name, const char* help, const std::atomic<std::uint64_t>& value,
             Metrics::Labels labels = {}) const {
    metrics_.AddGauge(prefix_ + name, help, std::move(labels), Read(value));
  }

 private:
  static Metrics::Read Read(const std::atomic<std::uint64_t>& value) {
    return [&value] { return static_cast<double>(value.load()); };
  }

  Metrics& metrics_;
  const std::string prefix_;
};

}  // namespace lockstep
