// Gives some commands of a run sequenced request ids, with repeated, late and missing numbers. At a
// random step, it activates rules that support sequenced requests.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "testing/differential/generator.h"
#include "testing/differential/run.h"

namespace lockstep::testing {

class RequestNumbers {
 public:
  explicit RequestNumbers(std::uint64_t seed);

  [[nodiscard]] Step Change(Step step);

 private:
  [[nodiscard]] std::uint64_t NextNumber(std::uint64_t& highest);

  Random random_;
  std::int64_t steps_until_rules_;
  std::map<std::pair<std::uint64_t, std::uint64_t>, std::uint64_t> highest_;  // by series
};

}  // namespace lockstep::testing
