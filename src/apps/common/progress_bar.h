// A progress line that is redrawn in place on stderr. Does nothing if stderr is not a terminal.
#pragma once

#include <cstdint>

namespace lockstep {

class ProgressBar {
 public:
  ProgressBar();
  ~ProgressBar();
  ProgressBar(const ProgressBar&) = delete;
  ProgressBar& operator=(const ProgressBar&) = delete;

  // `part`: 0 to 1; `count`: the number of processed items. Redraws at most ten times a second.
  void Update(double part, std::uint64_t count);

 private:
  bool is_terminal_;
  bool is_drawn_ = false;
  std::int64_t last_drawn_ns_ = 0;
};

}  // namespace lockstep
