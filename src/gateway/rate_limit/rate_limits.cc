#include "gateway/rate_limit/rate_limits.h"

#include <algorithm>

#include "gateway/customer_address.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/order_allowance.h"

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

ApiResponse OverShareResponse(std::string_view text) {
  ApiError error = MakeError(ErrorKind::kTooMuchWeight, "0");
  error.message = text;
  ApiResponse response = ErrorResponse(error);
  response.retry_after_s = 1;
  return response;
}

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

bool RateLimits::IsExhausted(std::string_view address, std::int64_t wall_ns) {
  const std::string customer = CustomerKey(address);
  return IsOver(weight_.At(customer, wall_ns) + 1, settings_.weight_per_minute) ||
         IsOver(requests_.At(customer, wall_ns) + 1, settings_.raw_requests_per_5_minutes) ||
         FindBan(address, wall_ns).has_value();
}

std::optional<ApiResponse> RateLimits::CountOrder(AccountId account, std::int64_t wall_ns,
                                                  bool closes) {
  std::uint64_t per_10s = settings_.orders_per_10_seconds;
  std::uint64_t per_day = settings_.orders_per_day;
  CustomerShare* const share = shares_ == nullptr ? nullptr : &shares_->Of(account);
  if (share != nullptr) {
    per_10s *= shares_->limits().orders_per_10_seconds == 0 ? share->factor() : 0;
    per_day *= shares_->limits().orders_per_day == 0 ? share->factor() : 0;
  }
  std::uint64_t& in_10s = orders_10s_.At(account.value(), wall_ns);
  std::uint64_t& in_day = orders_day_.At(account.value(), wall_ns);
  if (IsOver(in_10s + 1, per_10s * (closes ? kClosingOrderFactor : 1))) {
    return TooManyOrders(per_10s, "10 SECOND", SecondsLeftOf(kTenSecondsNs, wall_ns));
  }
  if (IsOver(in_day + 1, per_day) && !closes) {
    return TooManyOrders(per_day, "1 DAY", SecondsLeftOf(kNsPerDay, wall_ns));
  }
  if (const auto excess =
          share == nullptr ? std::nullopt : share->orders().Take(1, closes, wall_ns)) {
    return TooManyOrders(
        excess->limit, excess->interval,
        static_cast<std::uint32_t>((excess->wait_ns + kNsPerSecond - 1) / kNsPerSecond));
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
  if (shares_ != nullptr) {
    shares_->Of(account).orders().Return(1, counted_wall_ns);
  }
}

OrderCounts RateLimits::Orders(AccountId account, std::int64_t wall_ns) {
  OrderCounts counts{.in_10_seconds = orders_10s_.At(account.value(), wall_ns),
                     .in_day = orders_day_.At(account.value(), wall_ns)};
  if (shares_ == nullptr) {
    return counts;
  }
  CustomerShare& share = shares_->Of(account);
  counts.limit_factor = share.factor();
  if (shares_->limits().orders_per_10_seconds != 0) {
    counts.in_10_seconds = share.orders().Counts(wall_ns)[0];
  }
  if (shares_->limits().orders_per_day != 0) {
    counts.in_day = share.orders().Counts(wall_ns)[1];
  }
  return counts;
}

}  // namespace lockstep
