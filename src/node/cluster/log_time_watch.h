// Warns operators while log time and the system clock diverge: sets a metric, and writes to stderr
// when that begins and ends. After a step of the system clock, DATA/clock records how the process's
// clock is converging, so that the next run can resume from there.
//
// Threads: one thread calls Watch; any thread may read the metric.
#pragma once

#include <cstdint>
#include <string>

#include "base/os/data_directory.h"
#include "base/os/smooth_clock.h"
#include "net/web/metrics.h"
#include "sequencer/log_clock.h"

namespace lockstep {

class LogTimeWatch {
 public:
  // The clocks of members may differ by this much (sequencer/members/clock_rule.h).
  static constexpr std::int64_t kWarnOffsetNs = 1'000'000'000;

  // The clocks must outlive this object and the last scrape of the metrics.
  LogTimeWatch(const LogClock& clock, const SmoothClock& own, const std::string& data_directory)
      : clock_(clock), own_(own), course_path_(data_part::kClock.In(data_directory)) {}

  // The saved state for SmoothClock's constructor. Empty if there is no such file.
  [[nodiscard]] static std::string ReadCourse(const std::string& data_directory);

  void AddMetrics(Metrics& metrics) const;
  // Call this a few times a second.
  void Watch();

 private:
  void SaveCourse();

  const LogClock& clock_;
  const SmoothClock& own_;
  const std::string course_path_;
  std::string kept_ = "?";  // the file's contents; "?" until first known
  int seen_ = 0;            // state seen by the last Watch, coded like reported_
  int reported_ = 0;        // log time was last reported as 1: ahead, -1: behind, 0: in step
};

}  // namespace lockstep
