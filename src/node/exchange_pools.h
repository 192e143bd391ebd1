// The limits of an exchange. Reports at the start how full its pools are, and writes changed
// settings to the log.
//
// The valid limits are in the log (SetPoolSizes), so that every replica refuses the same commands.
// The leader writes new limits if its settings differ. In a cluster, it uses the smallest limits of
// all members, after all of them have reported theirs.
// Threads: the one that watches the process.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "engine/matching_engine.h"
#include "engine/config/pool_sizes.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

// Returns the limits of the settings, but reduces the number of remembered requests to half of the
// memory, and not below 4,194,304. `note` describes such a reduction and anything else that may not
// fit.
[[nodiscard]] PoolSizes SizesThatFit(const EngineLimits& settings, std::int64_t memory_bytes,
                                     std::string& note);

class ExchangePools {
 public:
  // `driver` and `clock` outlive this object. Reports on stderr what does not fit into the
  // machine's memory.
  ExchangePools(const EngineLimits& settings, const StateMachineDriver& driver, const Clock& clock);

  // The limits that this process can support and has in its settings.
  [[nodiscard]] const PoolSizes& wanted() const { return wanted_; }

  // "accounts 3 of 1000000, …"
  [[nodiscard]] std::string Describe() const;
  // kInvalidArgument: the exchange already contains more than the settings allow. The text names
  // the setting.
  [[nodiscard]] Status Check() const;

  using Submit = std::function<bool(std::span<const std::byte> command)>;
  // Call this a few times a second on the node that accepts commands. `sizes`: the limits for all
  // members; none: some members have not reported theirs yet.
  void Step(const std::optional<PoolSizes>& sizes, const Submit& submit);

 private:
  const PoolSizes wanted_;
  const StateMachineDriver& driver_;
  const Clock& clock_;
  std::int64_t asked_ns_ = 0;  // time of the last request; 0: there was none
};

}  // namespace lockstep
