#include "node/cluster/log_time_watch.h"

#include <cmath>
#include <utility>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/time_units.h"

namespace lockstep {

void LogTimeWatch::AddMetrics(Metrics& metrics) const {
  metrics.AddGauge(
      "lockstep_log_ahead_seconds",
      "The log's time minus the machine's clock: above 0 after the clock was set back, "
      "below 0 after it was set forward",
      {}, [this] { return static_cast<double>(clock_.AheadNs()) / kNsPerSecond; });
}

std::string LogTimeWatch::ReadCourse(const std::string& data_directory) {
  return ReadWholeTextFile(data_part::kClock.In(data_directory)).value_or(std::string());
}

// A failed write affects only the next run, whose clock then jumps at startup.
void LogTimeWatch::SaveCourse() {
  std::string course = own_.SlewText();
  if (course == kept_) {
    return;
  }
  static_cast<void>(course.empty() ? RemoveFile(course_path_)
                                   : ReplaceTextFile(course_path_, course));
  kept_ = std::move(course);
}

void LogTimeWatch::Watch() {
  SaveCourse();
  const std::int64_t ahead_ns = clock_.AheadNs();
  // A lagging log implies a clock problem only if the system clock was stepped. Otherwise the node
  // may just be starved of CPU, or catching up.
  const bool is_behind = ahead_ns < -kWarnOffsetNs && !kept_.empty();
  const int off = ahead_ns > kWarnOffsetNs ? 1 : is_behind ? -1 : 0;
  // Require the same result twice, because the thread may have stalled between the two clock reads.
  if (std::exchange(seen_, off) != off || off == reported_) {
    return;
  }
  reported_ = off;
  if (off == 0) {
    LogInfo("clock", "the log's time agrees with the machine's clock again");
    return;
  }
  LogWarning(
      "clock", "the log's time is {:.1f} s {} the machine's clock, which was set: it {}",
      std::abs(static_cast<double>(ahead_ns)) / kNsPerSecond, ahead_ns > 0 ? "ahead of" : "behind",
      ahead_ns > 0 ? "runs at half speed until the two agree" : "catches up within 77 minutes");
}

}  // namespace lockstep
