// Notifies operators when the log's time and the machine's clock differ: a line at the beginning
// and the end, and a metric. After the machine's clock was set, DATA/clock holds how the process's
// clock follows it, so that the next process continues there.
//
// Threads: one thread for Watch; any for the metric.
#pragma once

#include <cstdint>
#include <string>

#include "base/smooth_clock.h"
#include "net/web/metrics.h"
#include "sequencer/log_clock.h"

namespace lockstep {

class LogTimeWatch {
 public:
  // The clocks of members may differ by this much (sequencer/members/clock_rule.h).
  static constexpr std::int64_t kToldNs = 1'000'000'000;

  // The clocks must outlive this object and the last scrape of the metrics.
  LogTimeWatch(const LogClock& clock, const SmoothClock& own, const std::string& data_directory)
      : clock_(clock), own_(own), course_path_(CoursePath(data_directory)) {}

  // For the constructor of SmoothClock; empty: there is no such file.
  [[nodiscard]] static std::string ReadCourse(const std::string& data_directory);

  void AddMetrics(Metrics& metrics) const;
  // Call this a few times a second.
  void Watch();

 private:
  [[nodiscard]] static std::string CoursePath(const std::string& data_directory) {
    return data_directory + "/clock";
  }
  void KeepCourse();

  const LogClock& clock_;
  const SmoothClock& own_;
  const std::string course_path_;
  std::string kept_ = "?";  // the content of the file; "?": unknown, as at the start
  int seen_ = 0;            // by the last Watch, like the following
  int told_ = 0;            // last report: 1: the log's time is ahead, -1: behind, 0: neither
};

}  // namespace lockstep
