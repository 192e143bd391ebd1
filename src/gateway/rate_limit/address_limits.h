// Per-address usage in fixed wall clock intervals, and the list of banned addresses. The gateway's
// loops share one AddressLimits, because an address may have connections on each of them.
//
// Shape: each loop caches the counters of the addresses that it has seen in this interval, so it
// takes the lock once per address and interval. A request increments an atomic counter.
// Bounds: AddressCounts::kMaxTracked addresses; beyond that, new addresses share one counter.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>

#include "gateway/rate_limit/address_bans.h"

namespace lockstep {

// Threads: any.
class AddressCounts {
 public:
  static constexpr std::size_t kMaxTracked = 65'536;
  using Count = std::atomic<std::uint64_t>;

  // Returns the counter of a customer (CustomerKey) for the interval with this number.
  [[nodiscard]] std::shared_ptr<Count> Find(const std::string& customer, std::int64_t interval);

 private:
  std::mutex mutex_;
  std::int64_t interval_ = -1;
  std::unordered_map<std::string, std::shared_ptr<Count>> counts_;
  std::shared_ptr<Count> overflow_;
};

// One loop's cache of the shared counters.
// Threads: that loop.
class LocalAddressCounts {
 public:
  // `all` must outlive this object.
  LocalAddressCounts(AddressCounts& all, std::int64_t interval_ns)
      : all_(all), interval_ns_(interval_ns) {}

  [[nodiscard]] AddressCounts::Count& At(const std::string& customer, std::int64_t wall_ns);

 private:
  AddressCounts& all_;
  const std::int64_t interval_ns_;
  std::int64_t interval_ = -1;
  std::unordered_map<std::string, std::shared_ptr<AddressCounts::Count>> cached_;
};

// Threads: any.
class SharedBans {
 public:
  explicit SharedBans(std::uint64_t max_rejections) : bans_(max_rejections) {}

  // See AddressBans. Takes no lock while no address has been rejected.
  [[nodiscard]] std::int64_t BannedUntil(std::string_view address, std::int64_t wall_ns) const;
  bool RecordRejection(const std::string& customer, std::int64_t wall_ns);

 private:
  mutable std::mutex mutex_;
  AddressBans bans_;
  std::atomic<bool> any_{false};
};

struct AddressLimits {
  explicit AddressLimits(std::uint64_t refusals_before_ban) : bans(refusals_before_ban) {}

  AddressCounts weight;
  AddressCounts requests;
  SharedBans bans;
};

}  // namespace lockstep
