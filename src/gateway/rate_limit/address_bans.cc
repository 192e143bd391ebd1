#include "gateway/rate_limit/address_bans.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMinuteNs = 60 * kNsPerSecond;
constexpr std::int64_t kDayNs = 24 * std::int64_t{60} * kMinuteNs;
constexpr std::int64_t kFirstBanNs = 2 * kMinuteNs;
constexpr std::int64_t kLongestBanNs = 3 * kDayNs;
constexpr std::int64_t kGrowth = 4;

std::int64_t LengthOf(std::uint32_t bans_before) {
  std::int64_t length_ns = kFirstBanNs;
  for (std::uint32_t i = 0; i < bans_before && length_ns < kLongestBanNs; ++i) {
    length_ns *= kGrowth;
  }
  return std::min(length_ns, kLongestBanNs);
}

}  // namespace

bool AddressBans::IsForgiven(const Offender& offender, std::int64_t wall_ns) {
  return wall_ns - offender.last_ns > (offender.bans == 0 ? kMinuteNs : kDayNs);
}

std::int64_t AddressBans::BannedUntil(const std::string& customer, std::int64_t wall_ns) const {
  const auto found = offenders_.find(customer);
  return found != offenders_.end() && wall_ns < found->second.until_ns ? found->second.until_ns : 0;
}

bool AddressBans::HasPlace(std::int64_t wall_ns) {
  if (offenders_.size() >= kMaxTracked && wall_ns - swept_ns_ >= kNsPerSecond) {
    swept_ns_ = wall_ns;
    std::erase_if(offenders_,
                  [wall_ns](const auto& entry) { return IsForgiven(entry.second, wall_ns); });
  }
  return offenders_.size() < kMaxTracked;
}

bool AddressBans::NoteRefusal(const std::string& customer, std::int64_t wall_ns) {
  if (patience_ == 0) {
    return false;
  }
  auto found = offenders_.find(customer);
  if (found == offenders_.end()) {
    if (!HasPlace(wall_ns)) {
      return false;
    }
    found = offenders_.try_emplace(customer).first;
  }
  Offender& offender = found->second;
  if (IsForgiven(offender, wall_ns)) {
    offender = {};
  } else if (wall_ns - offender.last_ns > kMinuteNs) {
    offender.refusals = 0;
  }
  offender.last_ns = wall_ns;
  if (++offender.refusals < patience_) {
    return false;
  }
  offender.until_ns = wall_ns + LengthOf(offender.bans++);
  offender.last_ns = offender.until_ns;
  offender.refusals = 0;
  return true;
}

}  // namespace lockstep
