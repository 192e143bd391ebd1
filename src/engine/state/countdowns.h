// When accounts' open orders are cancelled, unless their owners ask for more time before: CancelAllAfter
// in docs/matching.md.
//
// Shape: a binary heap by time, then by account. Each account knows its place in it.
// Cost: of a change, logarithmic in the number of countdowns. Without any, there is nothing to look at.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/memory/arena.h"

namespace lockstep {

class Countdowns {
 public:
  struct Countdown {
    std::int64_t ends_ns;  // 0: there is none
    std::uint64_t account_id;
    std::uint32_t account;  // slot

    bool operator<(const Countdown& other) const {
      return ends_ns != other.ends_ns ? ends_ns < other.ends_ns : account_id < other.account_id;
    }
  };

  static std::size_t ArenaBytes(std::uint32_t accounts);
  Countdowns(Arena& arena, std::uint32_t accounts);
  // Forgets everything. Requires that the arena has been cleared.
  void Reset();

  // Instead of the account's countdown before.
  void Set(const Countdown& countdown);

  // The one that ends first. Requires that there is one.
  [[nodiscard]] const Countdown& First() const { return heap_[1]; }
  // INT64_MAX: there is none.
  [[nodiscard]] std::int64_t NextDeadlineNs() const { return next_ns_; }
  [[nodiscard]] std::uint32_t count() const { return count_; }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const;

  // The account's one. Without an end: it has none.
  [[nodiscard]] Countdown Of(std::uint32_t account) const {
    return places_[account] == 0 ? Countdown{} : heap_[places_[account]];
  }

 private:
  static std::uint64_t DigestOf(const Countdown& countdown);
  // Puts the countdown where it belongs, beginning at a free place.
  void Rise(std::uint32_t place, const Countdown& countdown);
  void Sink(std::uint32_t place, const Countdown& countdown);
  void Put(std::uint32_t place, const Countdown& countdown);

  Countdown* heap_;        // places from 1
  std::uint32_t* places_;  // by account; 0: it has none
  std::uint32_t count_ = 0;
  std::int64_t next_ns_ = INT64_MAX;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
