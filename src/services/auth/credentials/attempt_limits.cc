#include "services/auth/credentials/attempt_limits.h"

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>

#include "gateway/customer_address.h"

namespace lockstep {
namespace {

std::string NameAndAddress(const AttemptSource& source) {
  return std::string(source.name) + " " + CustomerKey(source.address);
}

std::string WrongCodeKey(const AttemptSource& source) {
  return source.is_familiar ? NameAndAddress(source) : std::string(source.name);
}

}  // namespace

void AttemptLimits::Windows::Add(const std::string& key, std::int64_t wall_ns) {
  ++minute.At(key, wall_ns);
  ++hour.At(key, wall_ns);
}

std::optional<std::uint32_t> AttemptLimits::WaitFor(Windows& windows, const std::string& key,
                                                    std::uint64_t shares,
                                                    std::int64_t wall_ns) const {
  if (windows.hour.At(key, wall_ns) >= shares * settings_.by_name_per_hour) {
    return windows.hour.SecondsLeft(wall_ns);
  }
  if (windows.minute.At(key, wall_ns) >= shares * settings_.by_name_per_minute) {
    return windows.minute.SecondsLeft(wall_ns);
  }
  return std::nullopt;
}

std::optional<std::uint32_t> AttemptLimits::CountAddress(std::string_view address,
                                                         std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  if (++by_address_.At(CustomerKey(address), wall_ns) > settings_.by_address_per_minute) {
    return by_address_.SecondsLeft(wall_ns);
  }
  return std::nullopt;
}

// A refused attempt checks no password, so it does not count.
std::optional<std::uint32_t> AttemptLimits::CountPassword(const AttemptSource& source,
                                                          std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  Windows& own = source.is_familiar ? familiar_ : unfamiliar_;
  const std::string key = NameAndAddress(source);
  if (const auto wait_s = WaitFor(own, key, 1, wall_ns)) {
    return wait_s;
  }
  if (!source.is_familiar) {
    const std::string name(source.name);
    if (const auto wait_s = WaitFor(unfamiliar_by_name_, name, kUnfamiliarShares, wall_ns)) {
      return wait_s;
    }
    unfamiliar_by_name_.Add(name, wall_ns);
  }
  own.Add(key, wall_ns);
  return std::nullopt;
}

std::optional<std::uint32_t> AttemptLimits::WaitForCode(const AttemptSource& source,
                                                        std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  return WaitFor(wrong_codes_, WrongCodeKey(source), 1, wall_ns);
}

void AttemptLimits::RecordWrongCode(const AttemptSource& source, std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  wrong_codes_.Add(WrongCodeKey(source), wall_ns);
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
