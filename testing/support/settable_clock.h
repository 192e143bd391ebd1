// A wall clock that a test can set while processes use it. Their monotonic clock is unaffected, as
// on a real machine.
//
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

namespace lockstep::testing_support {

class SettableClock {
 public:
  // Creates its files under `directory`, which must outlive the clock. Returns null if no compiler
  // is available to build machine_clock.c.
  [[nodiscard]] static std::unique_ptr<SettableClock> Make(const std::string& directory);

  // An executable that runs `lockstep` of this build with this clock and accepts the same
  // arguments.
  [[nodiscard]] const std::string& executable() const { return executable_; }

  // Sets the clock this far ahead of real time. The initial offset is 0.
  void SetAhead(std::int64_t seconds) const;
  // Sets the total time the machine has been suspended. Unlike a clock step, a node follows this
  // change immediately.
  void SetSlept(std::int64_t seconds) const;

 private:
  void Write(int index, std::int64_t seconds) const;

  explicit SettableClock(const std::string& directory)
      : time_path_(directory + "/machine-time"), executable_(directory + "/lockstep-with-clock") {}

  std::string time_path_;
  std::string executable_;
};

}  // namespace lockstep::testing_support
