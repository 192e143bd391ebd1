#include "gateway/rate_limit/rate_limits.h"

#include <algorithm>

#include "gateway/customer_address.h"

namespace lockstep {
namespace {

bool IsOver(std::uint64_t count, std::uint64_t bound) { return bound != 0 && count > bound; }

ApiResponse TooManyOrders(std::uint64_t bound, std::string_view interval, std::uint32_t wait_s) {
  ApiResponse response =
      ErrorResponse(MakeError(ErrorKind::kTooManyOrders, std::to_string(bound), interval));
  response.retry_after_s = wait_s;
  return response;
}

}  // namespace

std::optional<std::uint32_t> RateLimits::SecondsToWait(const std::string& customer,
                                                       std::uint32_t weight, std::int64_t wall_ns) {
  const std::uint64_t used = weight_.At(customer, wall_ns) += weight;
  const std::uint64_t requests = requests_.At(customer, wall_ns) += 1;
  if (IsOver(requests, settings_.raw_requests_per_5_minutes)) {
    return SecondsLeftOf(kFiveMinutesNs, wall_ns);
  }
  if (IsOver(used, settings_.weight_per_minute) && weight != 0) {
    return SecondsLeftOf(kNsPerMinute, wall_ns);
  }
  return std::nullopt;
}

std::optional<RateLimits::Rejection> RateLimits::ChargeWeight(std::string_view address,
                                                              std::uint32_t weight,
                                                              std::int64_t wall_ns) {
  if (const auto ban = FindBan(address, wall_ns)) {
    return ban;
  }
  const std::string customer = CustomerKey(address);
  const auto wait_s = SecondsToWait(customer, weight, wall_ns);
  if (!wait_s) {
    return std::nullopt;
  }
  if (!addresses_->bans.RecordRejection(customer, wall_ns)) {
    return Rejection{.wait_s = *wait_s};
  }
  auto ban = FindBan(address, wall_ns);
  ban->starts_ban = true;
  return ban;
}

std::optional<RateLimits::Rejection> RateLimits::FindBan(std::string_view address,
                                                         std::int64_t wall_ns) const {
  const std::int64_t until_ns = addresses_->bans.BannedUntil(address, wall_ns);
  if (until_ns == 0) {
    return std::nullopt;
  }
  return Rejection{
      .wait_s = static_cast<std::uint32_t>((until_ns - wall_ns + kNsPerSecond - 1) / kNsPerSecond),
      .banned_until_ns = until_ns};
}

std::uint64_t RateLimits::UsedWeight(std::string_view address, std::int64_t wall_ns) {
  return weight_.At(CustomerKey(address), wall_ns);
}

std::optional<ApiResponse> RateLimits::CountOrder(AccountId account, std::int64_t wall_ns) {
  std::uint64_t& in_10s = orders_10s_.At(account.value(), wall_ns);
  std::uint64_t& in_day = orders_day_.At(account.value(), wall_ns);
  if (IsOver(in_10s + 1, settings_.orders_per_10_seconds)) {
    return TooManyOrders(settings_.orders_per_10_seconds, "10 SECOND",
                         SecondsLeftOf(kTenSecondsNs, wall_ns));
  }
  if (IsOver(in_day + 1, settings_.orders_per_day)) {
    return TooManyOrders(settings_.orders_per_day, "1 DAY", SecondsLeftOf(kNsPerDay, wall_ns));
  }
  ++in_10s;
  ++in_day;
  return std::nullopt;
}

void RateLimits::UncountOrder(AccountId account, std::int64_t counted_wall_ns,
                              std::int64_t wall_ns) {
  const auto uncount = [&](auto& counts, std::int64_t interval_ns) {
    if (counted_wall_ns / interval_ns == wall_ns / interval_ns) {
      std::uint64_t& count = counts.At(account.value(), wall_ns);
      count -= std::min<std::uint64_t>(count, 1);
    }
  };
  uncount(orders_10s_, kTenSecondsNs);
  uncount(orders_day_, kNsPerDay);
}

OrderCounts RateLimits::Orders(AccountId account, std::int64_t wall_ns) {
  return {.in_10_seconds = orders_10s_.At(account.value(), wall_ns),
          .in_day = orders_day_.At(account.value(), wall_ns)};
}

}  // namespace lockstep
