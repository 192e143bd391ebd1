// Binance-style rate limits over fixed wall clock intervals: request weight and raw requests per
// address (CustomerKey), and orders per account. An address that ignores 429 responses is banned for
// a while (AddressBans).
//
// Shape: one table per interval, cleared when the next interval starts. Orders are counted on the
// account's owner loop (owner_loops.h), and addresses across all loops (address_limits.h).
// If CustomerShares has an order limit, it counts the orders instead, for the whole customer.
//
// Threads: one trading loop.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/interval_counts.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/api/api_call.h"
#include "gateway/rate_limit/address_limits.h"

namespace lockstep {

// 0: no limit. exchangeInfo publishes these values.
struct RateLimitSettings {
  std::uint64_t weight_per_minute = 6'000;
  std::uint64_t raw_requests_per_5_minutes = 300'000;
  // Higher than Binance's limits (50 and 160,000), because the sequencer's back pressure already
  // protects the market.
  std::uint64_t orders_per_10_seconds = 100'000;
  std::uint64_t orders_per_day = 200'000'000;
  // The number of 429 responses that triggers a ban. Not published.
  std::uint64_t refusals_before_ban = 100;
};

class CustomerShares;

// The 429 response for a request that is beyond its customer's share.
[[nodiscard]] ApiResponse OverShareResponse(std::string_view text);

class RateLimits {
 public:
  struct Rejection {
    std::uint32_t wait_s = 0;
    std::int64_t banned_until_ns = 0;  // wall clock; 0: not banned
    bool starts_ban = false;
  };

  explicit RateLimits(const RateLimitSettings& settings)
      : RateLimits(settings, std::make_shared<AddressLimits>(settings.refusals_before_ban)) {}
  // `addresses` and `shares` are shared with other loops. `shares` may be null.
  RateLimits(const RateLimitSettings& settings, std::shared_ptr<AddressLimits> addresses,
             CustomerShares* shares = nullptr)
      : settings_(settings), addresses_(std::move(addresses)), shares_(shares) {}

  // Counts a request, even one over the limit. Empty if the request is admitted.
  [[nodiscard]] std::optional<Rejection> ChargeWeight(std::string_view address,
                                                      std::uint32_t weight, std::int64_t wall_ns);
  [[nodiscard]] std::optional<Rejection> FindBan(std::string_view address,
                                                 std::int64_t wall_ns) const;
  [[nodiscard]] std::uint64_t UsedWeight(std::string_view address, std::int64_t wall_ns);

  // Whether ChargeWeight would reject a request of weight 1.
  [[nodiscard]] bool IsExhausted(std::string_view address, std::int64_t wall_ns);

  // Counts one order, or returns the 429 response if a limit has been reached.
  [[nodiscard]] std::optional<ApiResponse> CountOrder(AccountId account, std::int64_t wall_ns,
                                                      bool closes = false);
  // Reverses the count of an order that was not placed.
  void UncountOrder(AccountId account, std::int64_t counted_wall_ns, std::int64_t wall_ns);
  [[nodiscard]] OrderCounts Orders(AccountId account, std::int64_t wall_ns);

  [[nodiscard]] const RateLimitSettings& settings() const { return settings_; }
  [[nodiscard]] CustomerShares* shares() const { return shares_; }

 private:
  static constexpr std::int64_t kTenSecondsNs = 10 * kNsPerSecond;
  static constexpr std::int64_t kFiveMinutesNs = 5 * kNsPerMinute;

  [[nodiscard]] std::optional<std::uint32_t> SecondsToWait(const std::string& customer,
                                                           std::uint32_t weight,
                                                           std::int64_t wall_ns);

  RateLimitSettings settings_;
  std::shared_ptr<AddressLimits> addresses_;
  CustomerShares* shares_;
  LocalAddressCounts weight_{addresses_->weight, kNsPerMinute};
  LocalAddressCounts requests_{addresses_->requests, kFiveMinutesNs};
  IntervalCounts<std::uint64_t> orders_10s_{kTenSecondsNs};
  IntervalCounts<std::uint64_t> orders_day_{kNsPerDay};
};

}  // namespace lockstep
