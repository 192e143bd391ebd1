#include "gateway/rate_limit/address_bans.h"

#include <algorithm>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kFirstBanNs = 2 * kNsPerMinute;
constexpr std::int64_t kMaxBanNs = 3 * kNsPerDay;
constexpr std::int64_t kGrowth = 4;

std::int64_t BanLengthNs(std::uint32_t bans_before) {
  std::int64_t length_ns = kFirstBanNs;
  for (std::uint32_t i = 0; i < bans_before && length_ns < kMaxBanNs; ++i) {
    length_ns *= kGrowth;
  }
  return std::min(length_ns, kMaxBanNs);
}

}  // namespace

bool AddressBans::IsExpired(const Offender& offender, std::int64_t wall_ns) {
  return wall_ns - offender.last_ns > (offender.bans == 0 ? kNsPerMinute : kNsPerDay);
}

std::int64_t AddressBans::BannedUntil(const std::string& customer, std::int64_t wall_ns) const {
  const auto found = offenders_.find(customer);
  return found != offenders_.end() && wall_ns < found->second.until_ns ? found->second.until_ns : 0;
}

bool AddressBans::HasCapacity(std::int64_t wall_ns) {
  if (offenders_.size() >= kMaxTracked && wall_ns - swept_ns_ >= kNsPerSecond) {
    swept_ns_ = wall_ns;
    std::erase_if(offenders_,
                  [wall_ns](const auto& entry) { return IsExpired(entry.second, wall_ns); });
  }
  return offenders_.size() < kMaxTracked;
}

bool AddressBans::RecordRejection(const std::string& customer, std::int64_t wall_ns) {
  if (max_rejections_ == 0) {
    return false;
  }
  auto found = offenders_.find(customer);
  if (found == offenders_.end()) {
    if (!HasCapacity(wall_ns)) {
      return false;
    }
    found = offenders_.try_emplace(customer).first;
  }
  Offender& offender = found->second;
  if (IsExpired(offender, wall_ns)) {
    offender = {};
  } else if (wall_ns - offender.last_ns > kNsPerMinute) {
    offender.rejections = 0;
  }
  offender.last_ns = wall_ns;
  if (++offender.rejections < max_rejections_) {
    return false;
  }
  offender.until_ns = wall_ns + BanLengthNs(offender.bans++);
  offender.last_ns = offender.until_ns;
  offender.rejections = 0;
  return true;
}

}  // namespace lockstep
