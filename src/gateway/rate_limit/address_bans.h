// Bans addresses that keep sending requests after a 429. Like Binance, it responds 418 for a while.
//
// Shape: an address is banned after `max_rejections` 429 responses without a quiet minute in
// between. The first ban lasts two minutes, and each further ban four times as long, up to three
// days. A day without a ban resets the length. Bounds: kMaxTracked addresses. When the table is
// full of active entries, new addresses are rate limited but not banned.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <unordered_map>

namespace lockstep {

class AddressBans {
 public:
  static constexpr std::size_t kMaxTracked = 65'536;

  // If `max_rejections` is 0, no address is ever banned.
  explicit AddressBans(std::uint64_t max_rejections) : max_rejections_(max_rejections) {}

  // Returns the wall clock time at which the customer's ban ends; 0 if there is no ban.
  [[nodiscard]] std::int64_t BannedUntil(const std::string& customer, std::int64_t wall_ns) const;

  // True if no address has been rejected recently, so the caller can skip the lookup.
  [[nodiscard]] bool empty() const { return offenders_.empty(); }

  // Records a 429 response to the customer. Returns true if this starts a ban.
  bool RecordRejection(const std::string& customer, std::int64_t wall_ns);

 private:
  struct Offender {
    std::uint64_t rejections = 0;  // since the last quiet minute or ban
    std::uint32_t bans = 0;
    std::int64_t last_ns = 0;  // the last rejection, or the end of the ban
    std::int64_t until_ns = 0;
  };

  [[nodiscard]] static bool IsExpired(const Offender& offender, std::int64_t wall_ns);
  // Removes expired entries, at most once a second. Returns whether there is room.
  [[nodiscard]] bool HasCapacity(std::int64_t wall_ns);

  std::uint64_t max_rejections_;
  std::unordered_map<std::string, Offender> offenders_;
  std::int64_t swept_ns_ = 0;
};

}  // namespace lockstep
