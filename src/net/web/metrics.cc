#include "net/web/metrics.h"

#include <prometheus/client_metric.h>
#include <prometheus/collectable.h>
#include <prometheus/metric_family.h>
#include <prometheus/metric_type.h>
#include <prometheus/text_serializer.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/latency_histogram.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

void SetLabels(prometheus::ClientMetric& metric, const Metrics::Labels& labels) {
  for (const auto& [name, value] : labels) {
    metric.label.push_back({.name = name, .value = value});
  }
}

prometheus::ClientMetric::Histogram ReadSum(
    const std::vector<const LatencyHistogram*>& histograms) {
  prometheus::ClientMetric::Histogram out;
  std::uint64_t cumulative = 0;
  std::uint64_t sum_ns = 0;
  for (const LatencyHistogram* const histogram : histograms) {
    sum_ns += histogram->SumNs();
  }
  for (std::size_t i = 0; i < LatencyHistogram::kBuckets; ++i) {
    for (const LatencyHistogram* const histogram : histograms) {
      cumulative += histogram->CountIn(i);
    }
    const double bound = i < LatencyHistogram::kBoundsNs.size()
                             ? static_cast<double>(LatencyHistogram::kBoundsNs[i]) / kNsPerSecond
                             : std::numeric_limits<double>::infinity();
    out.bucket.push_back({.cumulative_count = cumulative, .upper_bound = bound});
  }
  out.sample_count = cumulative;
  out.sample_sum = static_cast<double>(sum_ns) / kNsPerSecond;
  return out;
}

}  // namespace

class Metrics::Impl final : public prometheus::Collectable {
 public:
  using ReadMetric = std::function<prometheus::ClientMetric()>;

  // `set` sets the metric's value.
  template <class Set>
  void Add(const std::string& name, const std::string& help, prometheus::MetricType type,
           Labels labels, Set set) {
    ReadMetric read = [labels = std::move(labels), set = std::move(set)] {
      prometheus::ClientMetric metric;
      SetLabels(metric, labels);
      set(metric);
      return metric;
    };
    const std::lock_guard lock(mutex_);
    for (Family& family : families_) {
      if (family.name == name) {
        LOCKSTEP_ASSERT(family.type == type && family.help == help);
        family.metrics.push_back(std::move(read));
        return;
      }
    }
    families_.push_back({.name = name, .help = help, .type = type, .metrics = {std::move(read)}});
  }

  void AddGauges(const std::string& name, const std::string& help, std::function<Series()> read) {
    const std::lock_guard lock(mutex_);
    families_.push_back({.name = name,
                         .help = help,
                         .type = prometheus::MetricType::Gauge,
                         .metrics = {},
                         .read_gauges = std::move(read)});
  }

  std::vector<prometheus::MetricFamily> Collect() const override {
    const std::lock_guard lock(mutex_);
    std::vector<prometheus::MetricFamily> collected;
    collected.reserve(families_.size());
    for (const Family& family : families_) {
      prometheus::MetricFamily& out = collected.emplace_back();
      out.name = family.name;
      out.help = family.help;
      out.type = family.type;
      for (const ReadMetric& read : family.metrics) {
        out.metric.push_back(read());
      }
      for (const auto& [labels, value] : family.read_gauges ? family.read_gauges() : Series()) {
        SetLabels(out.metric.emplace_back(), labels);
        out.metric.back().gauge.value = value;
      }
    }
    return collected;
  }

 private:
  struct Family {
    std::string name;
    std::string help;
    prometheus::MetricType type;
    std::vector<ReadMetric> metrics;
    std::function<Series()> read_gauges{};
  };

  mutable std::mutex mutex_;
  std::vector<Family> families_;  // in output order
};

Metrics::Metrics() : impl_(std::make_unique<Impl>()) {}
Metrics::~Metrics() = default;

void Metrics::AddCounter(const std::string& name, const std::string& help, Labels labels,
                         Read read) {
  impl_->Add(name, help, prometheus::MetricType::Counter, std::move(labels),
             [read = std::move(read)](prometheus::ClientMetric& metric) {
               metric.counter.value = read();
             });
}

void Metrics::AddGauge(const std::string& name, const std::string& help, Labels labels, Read read) {
  impl_->Add(
      name, help, prometheus::MetricType::Gauge, std::move(labels),
      [read = std::move(read)](prometheus::ClientMetric& metric) { metric.gauge.value = read(); });
}

void Metrics::AddGauges(const std::string& name, const std::string& help,
                        std::function<Series()> read) {
  impl_->AddGauges(name, help, std::move(read));
}

void Metrics::AddHistogram(const std::string& name, const std::string& help, Labels labels,
                           std::vector<const LatencyHistogram*> histograms) {
  impl_->Add(name, help, prometheus::MetricType::Histogram, std::move(labels),
             [histograms = std::move(histograms)](prometheus::ClientMetric& metric) {
               metric.histogram = ReadSum(histograms);
             });
}

void Metrics::AddInfo(const std::string& name, const std::string& help, ReadLabels read) {
  impl_->Add(name, help, prometheus::MetricType::Gauge, {},
             [read = std::move(read)](prometheus::ClientMetric& metric) {
               SetLabels(metric, read());
               metric.gauge.value = 1;
             });
}

std::string Metrics::Serialize() const {
  return prometheus::TextSerializer().Serialize(impl_->Collect());
}

}  // namespace lockstep
