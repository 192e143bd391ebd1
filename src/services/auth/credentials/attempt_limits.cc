#include "services/auth/credentials/attempt_limits.h"

#include <algorithm>

#include "gateway/customer_address.h"

namespace lockstep {

std::optional<std::uint32_t> AttemptLimits::CountLogin(std::string_view address,
                                                       std::string_view name,
                                                       std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  const std::string user(name);
  std::uint32_t wait_s = 0;
  const auto take = [&](Counts& counts, const std::string& key, std::uint64_t limit) {
    if (++counts.At(key, wall_ns) > limit) {
      wait_s = std::max(wait_s, counts.SecondsLeft(wall_ns));
    }
  };
  take(by_address_, CustomerKey(address), settings_.by_address_per_minute);
  if (wait_s == 0) {  // a blocked address must not use up a user name's attempts
    take(by_name_minute_, user, settings_.by_name_per_minute);
    take(by_name_hour_, user, settings_.by_name_per_hour);
  }
  return wait_s == 0 ? std::nullopt : std::optional(wait_s);
}

std::optional<std::uint32_t> AttemptLimits::WaitForCode(std::string_view name,
                                                        std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  const std::string user(name);
  if (by_name_hour_.At(user, wall_ns) >= settings_.by_name_per_hour) {
    return by_name_hour_.SecondsLeft(wall_ns);
  }
  if (by_name_minute_.At(user, wall_ns) >= settings_.by_name_per_minute) {
    return by_name_minute_.SecondsLeft(wall_ns);
  }
  return std::nullopt;
}

void AttemptLimits::RecordWrongCode(std::string_view name, std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  const std::string user(name);
  ++by_name_minute_.At(user, wall_ns);
  ++by_name_hour_.At(user, wall_ns);
}

std::optional<std::uint32_t> AttemptLimits::CountRegistration(std::string_view address,
                                                              std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  if (++registrations_.At(CustomerKey(address), wall_ns) > settings_.registrations_per_hour) {
    return registrations_.SecondsLeft(wall_ns);
  }
  return std::nullopt;
}

std::optional<std::uint32_t> AttemptLimits::CountChange(const std::string& name,
                                                        std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  if (settings_.changes_per_hour != 0 &&
      ++changes_.At(name, wall_ns) > settings_.changes_per_hour) {
    return changes_.SecondsLeft(wall_ns);
  }
  return std::nullopt;
}

}  // namespace lockstep
