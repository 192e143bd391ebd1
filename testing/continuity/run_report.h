// What one run found, and what happened in it.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "testing/continuity/scheduler.h"

namespace lockstep::continuity {

struct RunReport {
  std::string violation;  // the first one; empty: none
  std::map<std::string, int> counts;
  std::int64_t duration_ns = 0;

  void Count(const std::string& event) {
    Sim().Trace("EVENT " + event);
    ++counts[event];
  }
  void Require(bool holds, const std::string& otherwise) {
    if (!holds && violation.empty()) {
      Sim().Trace("VIOLATION " + otherwise);
      violation = otherwise;
    }
  }
};

}  // namespace lockstep::continuity
