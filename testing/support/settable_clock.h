// A wall clock that a test can set while processes use it. Their monotonic clock does not change,
// as on a machine whose clock is set.
//
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

namespace lockstep::testing_support {

class SettableClock {
 public:
  // Creates its files below `directory`, which must outlive it. Returns null if there is no
  // compiler for the library that changes the clock (machine_clock.c).
  [[nodiscard]] static std::unique_ptr<SettableClock> Make(const std::string& directory);

  // An executable that runs `lockstep` of this build with this clock and accepts the same
  // arguments.
  [[nodiscard]] const std::string& executable() const { return executable_; }

  // Sets the clock this far ahead of the real time, which it shows at first.
  void SetAhead(std::int64_t seconds) const;
  // The machine has slept for this long in all. A node follows this at once, unlike a clock that is set.
  void SetSlept(std::int64_t seconds) const;

 private:
  void Write(int place, std::int64_t seconds) const;

  explicit SettableClock(const std::string& directory)
      : time_path_(directory + "/machine-time"), executable_(directory + "/lockstep-with-clock") {}

  std::string time_path_;
  std::string executable_;
};

}  // namespace lockstep::testing_support
