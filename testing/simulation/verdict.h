// Records the first violation in a simulation run.
// Threads: one.
#pragma once

#include <string>

namespace lockstep::simulation {

class Verdict {
 public:
  void Fail(const std::string& what) {
    if (fault_.empty()) {
      fault_ = what;
    }
  }
  // Empty if there was no violation.
  [[nodiscard]] const std::string& fault() const { return fault_; }

 private:
  std::string fault_;
};

}  // namespace lockstep::simulation
