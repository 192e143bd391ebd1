// Limits for addresses and accounts in fixed intervals of the wall clock, counted like Binance:
// request weight and raw requests for each address (CustomerOf), orders for each account. An
// address that goes on after it was refused is banned for a while (AddressBans).
//
// Shape: a table for each interval, emptied when the next interval begins. Orders are counted on
// the account's loop (owner_loops.h), addresses for all loops together (address_limits.h).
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
  // More than Binance grants (50 and 160,000): the sequencer's back pressure already protects the
  // market.
  std::uint64_t orders_per_10_seconds = 100'000;
  std::uint64_t orders_per_day = 200'000'000;
  // How often an address may be refused before it is banned. Not published.
  std::uint64_t refusals_before_ban = 100;
};

class RateLimits {
 public:
  struct Refusal {
    std::uint32_t wait_s = 0;
    std::int64_t banned_until_ns = 0;  // wall clock; 0: not banned
    bool begins_ban = false;
  };

  explicit RateLimits(const RateLimitSettings& settings)
      : RateLimits(settings, std::make_shared<AddressLimits>(settings.refusals_before_ban)) {}
  // `addresses`: shared with other loops.
  RateLimits(const RateLimitSettings& settings, std::shared_ptr<AddressLimits> addresses)
      : settings_(settings), addresses_(std::move(addresses)) {}

  // Counts a request of this weight. Nothing: it may pass. A request over the limit is counted too.
  [[nodiscard]] std::optional<Refusal> TakeWeight(std::string_view address, std::uint32_t weight,
                                                  std::int64_t wall_ns);
  // Returns the refusal if the address is banned.
  [[nodiscard]] std::optional<Refusal> FindBan(std::string_view address,
                                               std::int64_t wall_ns) const;
  [[nodiscard]] std::uint64_t UsedWeight(std::string_view address, std::int64_t wall_ns);

  // Counts one order if neither limit is reached; otherwise returns the refusal.
  [[nodiscard]] std::optional<ApiResponse> TakeOrder(AccountId account, std::int64_t wall_ns);
  // The order was not placed after all: takes back its count.
  void GiveBackOrder(AccountId account, std::int64_t taken_wall_ns, std::int64_t wall_ns);
  [[nodiscard]] OrderCounts Orders(AccountId account, std::int64_t wall_ns);

  [[nodiscard]] const RateLimitSettings& settings() const { return settings_; }

 private:
  static constexpr std::int64_t kTenSecondsNs = 10 * kNsPerSecond;
  static constexpr std::int64_t kMinuteNs = 60 * kNsPerSecond;
  static constexpr std::int64_t kFiveMinutesNs = 5 * kMinuteNs;
  static constexpr std::int64_t kDayNs = 24 * std::int64_t{60} * kMinuteNs;

  [[nodiscard]] std::optional<std::uint32_t> SecondsToWait(const std::string& customer,
                                                           std::uint32_t weight,
                                                           std::int64_t wall_ns);

  RateLimitSettings settings_;
  std::shared_ptr<AddressLimits> addresses_;
  MetAddresses weight_{addresses_->weight, kMinuteNs};
  MetAddresses requests_{addresses_->requests, kFiveMinutesNs};
  IntervalCounts<std::uint64_t> orders_10s_{kTenSecondsNs};
  IntervalCounts<std::uint64_t> orders_day_{kDayNs};
};

}  // namespace lockstep
