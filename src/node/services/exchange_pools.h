// An exchange's pool limits. Reports usage at startup, and writes changed settings to the log.
//
// The limits in force are in the log (SetPoolSizes), so that every replica rejects the same
// commands. The leader writes new limits if its settings differ. In a cluster, it waits until all
// members have reported their limits, and uses the smallest.
// Threads: the main thread.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "engine/config/pool_sizes.h"
#include "engine/matching_engine.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

// Returns the configured limits, but shrinks the pool of remembered requests to half of the memory,
// though not below 4,194,304 requests. `note` describes any reduction and anything else that may
// not fit.
[[nodiscard]] PoolSizes SizesThatFit(const EngineLimits& settings, std::int64_t memory_bytes,
                                     std::string& note);

class ExchangePools {
 public:
  // `driver` and `clock` must outlive this object. Warns on stderr if the pools do not fit in the
  // machine's memory.
  ExchangePools(const EngineLimits& settings, const StateMachineDriver& driver, const Clock& clock);

  // The configured limits, reduced to what this process can support.
  [[nodiscard]] const PoolSizes& wanted() const { return wanted_; }

  // "accounts 3 of 1000000, …"
  [[nodiscard]] std::string Describe() const;
  // Returns kInvalidArgument, naming the setting, if the exchange already holds more than the
  // settings allow.
  [[nodiscard]] Status Check() const;

  using Submit = std::function<bool(std::span<const std::byte> command)>;
  // Call a few times a second on the node that accepts commands. `sizes` holds the limits for all
  // members, and is empty until every member has reported.
  void Step(const std::optional<PoolSizes>& sizes, const Submit& submit);

 private:
  const PoolSizes wanted_;
  const StateMachineDriver& driver_;
  const Clock& clock_;
  std::int64_t submitted_ns_ = 0;  // time of the last submission; 0: none yet
};

}  // namespace lockstep
