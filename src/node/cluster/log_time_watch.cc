#include "node/cluster/log_time_watch.h"

#include <cmath>
#include <cstdio>
#include <utility>

#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/time_units.h"

namespace lockstep {

void LogTimeWatch::AddMetrics(Metrics& metrics) const {
  metrics.AddGauge(
      "lockstep_log_ahead_seconds",
      "The log's time minus the machine's clock: above 0 after the clock was put back, "
      "below 0 after it was put forward",
      {}, [this] { return static_cast<double>(clock_.AheadNs()) / kNsPerSecond; });
}

std::string LogTimeWatch::ReadCourse(const std::string& data_directory) {
  return ReadWholeTextFile(CoursePath(data_directory)).value_or(std::string());
}

// If the disk refuses the file, only the next process misses it: its clock then jumps at the start.
void LogTimeWatch::KeepCourse() {
  std::string course = own_.CourseText();
  if (course == kept_) {
    return;
  }
  static_cast<void>(course.empty() ? RemoveFile(course_path_)
                                   : ReplaceTextFile(course_path_, course));
  kept_ = std::move(course);
}

void LogTimeWatch::Watch() {
  KeepCourse();
  const std::int64_t ahead_ns = clock_.AheadNs();
  // A log that is behind says nothing of the clocks unless this one was set: the node may be
  // starved, or catching up.
  const bool is_behind = ahead_ns < -kToldNs && !kept_.empty();
  const int off = ahead_ns > kToldNs ? 1 : is_behind ? -1 : 0;
  // The thread may have stood still between the readings of the two clocks.
  if (std::exchange(seen_, off) != off || off == told_) {
    return;
  }
  told_ = off;
  if (off == 0) {
    std::fputs("clock: the log's time agrees with the machine's clock again\n", stderr);
    return;
  }
  std::fprintf(
      stderr, "clock: the log's time is %.1f s %s the machine's clock, which was set: it %s\n",
      std::abs(static_cast<double>(ahead_ns)) / kNsPerSecond, ahead_ns > 0 ? "ahead of" : "behind",
      ahead_ns > 0 ? "goes on at half speed until the two agree" : "catches up within 77 minutes");
}

}  // namespace lockstep
