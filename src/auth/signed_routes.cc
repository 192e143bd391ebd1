#include "auth/signed_routes.h"

#include "base/time_units.h"

namespace lockstep {

bool SignedRoutes::Bind(const RequestId& signature, const Use& use, std::int64_t wall_ns) {
  // A timestamp may be 5 s ahead, and then stays valid for 60 s.
  constexpr std::int64_t kRememberNs = 70 * kNsPerSecond;
  const std::lock_guard lock(mutex_);
  while (!arrivals_.empty() && arrivals_.front().first < wall_ns - kRememberNs) {
    uses_.erase(arrivals_.front().second);
    arrivals_.pop_front();
  }
  const Key key(signature.high, signature.low);
  const auto [first, is_new] = uses_.try_emplace(
      key, FirstUse{.route = std::string(use.route), .is_plain_read = use.is_plain_read});
  if (is_new) {
    arrivals_.emplace_back(wall_ns, key);
  }
  return first->second.route == use.route || (first->second.is_plain_read && use.is_plain_read);
}

}  // namespace lockstep
