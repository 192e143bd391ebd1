// What the addresses of clients have used, in fixed intervals of the wall clock, and which of them
// are banned. The gateway's loops share one AddressLimits, since an address may have connections on
// each of them.
//
// Shape: each loop remembers the counts of the addresses that it has met in this interval, so it
// takes the lock once for each address and interval. A request adds to an atomic number.
// Bounds: AddressCounts::kMaxTracked addresses; when they are too many, newcomers share one count.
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

  // The customer's count (CustomerOf) in the interval with this number.
  [[nodiscard]] std::shared_ptr<Count> Find(const std::string& customer, std::int64_t interval);

 private:
  std::mutex mutex_;
  std::int64_t interval_ = -1;
  std::unordered_map<std::string, std::shared_ptr<Count>> counts_;
  std::shared_ptr<Count> overflow_;
};

// The counts that one loop has met.
// Threads: that loop's.
class MetAddresses {
 public:
  // `all` outlives this.
  MetAddresses(AddressCounts& all, std::int64_t interval_ns)
      : all_(all), interval_ns_(interval_ns) {}

  [[nodiscard]] AddressCounts::Count& At(const std::string& customer, std::int64_t wall_ns);

 private:
  AddressCounts& all_;
  const std::int64_t interval_ns_;
  std::int64_t interval_ = -1;
  std::unordered_map<std::string, std::shared_ptr<AddressCounts::Count>> met_;
};

// AddressBans for several loops.
// Threads: any.
class SharedBans {
 public:
  explicit SharedBans(std::uint64_t patience) : bans_(patience) {}

  // See AddressBans. Without a lock while no address has been refused.
  [[nodiscard]] std::int64_t BannedUntil(std::string_view address, std::int64_t wall_ns) const;
  bool NoteRefusal(const std::string& customer, std::int64_t wall_ns);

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
