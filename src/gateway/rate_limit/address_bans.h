// Bans addresses that go on sending requests after a 429. They get 418 for a while, as from
// Binance.
//
// Shape: an address that is refused (429) `patience` times without a quiet minute in between is
// banned. The first ban lasts two minutes, each further one four times as long, at most three days.
// A day without a ban resets this. Bounds: kMaxTracked addresses. When the table is full of
// addresses that still count, further addresses are refused but not banned.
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

  // `patience` 0: no address is ever banned.
  explicit AddressBans(std::uint64_t patience) : patience_(patience) {}

  // When the customer's ban ends, by the wall clock; 0: there is no ban.
  [[nodiscard]] std::int64_t BannedUntil(const std::string& customer, std::int64_t wall_ns) const;

  // No address has been refused lately, so a look-up is not needed.
  [[nodiscard]] bool empty() const { return offenders_.empty(); }

  // Another request of the customer was answered with 429. True: this begins a ban.
  bool NoteRefusal(const std::string& customer, std::int64_t wall_ns);

 private:
  struct Offender {
    std::uint64_t refusals = 0;  // since the last quiet minute or ban
    std::uint32_t bans = 0;
    std::int64_t last_ns = 0;  // of the last refusal, or the end of the ban
    std::int64_t until_ns = 0;
  };

  [[nodiscard]] static bool IsForgiven(const Offender& offender, std::int64_t wall_ns);
  // Removes expired entries, at most once a second. Returns whether there is room.
  [[nodiscard]] bool HasPlace(std::int64_t wall_ns);

  std::uint64_t patience_;
  std::unordered_map<std::string, Offender> offenders_;
  std::int64_t swept_ns_ = 0;
};

}  // namespace lockstep
