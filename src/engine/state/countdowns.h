// The deadlines at which accounts' open orders are cancelled unless the owner renews them: see
// CancelAllAfter in docs/matching.md.
//
// Shape: a binary heap ordered by deadline, then by account id, with an index by account.
// Cost: O(log n) for a change, and O(1) for the next deadline.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/memory/arena.h"

namespace lockstep {

class Countdowns {
 public:
  struct Countdown {
    std::int64_t ends_ns;  // 0: no countdown
    std::uint64_t account_id;
    std::uint32_t account;  // slot

    bool operator<(const Countdown& other) const {
      return ends_ns != other.ends_ns ? ends_ns < other.ends_ns : account_id < other.account_id;
    }
  };

  static std::size_t ArenaBytes(std::uint32_t accounts);
  Countdowns(Arena& arena, std::uint32_t accounts);
  // Empties the table. Requires that the arena has been cleared.
  void Reset();

  // Replaces the account's countdown. An `ends_ns` of 0 removes it.
  void Set(const Countdown& countdown);

  // The countdown that ends first. Requires count() > 0.
  [[nodiscard]] const Countdown& First() const { return heap_[1]; }
  // Returns INT64_MAX if there is no countdown.
  [[nodiscard]] std::int64_t NextDeadlineNs() const { return next_ns_; }
  [[nodiscard]] std::uint32_t count() const { return count_; }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const;

  // The account's countdown; its `ends_ns` is 0 if there is none.
  [[nodiscard]] Countdown Of(std::uint32_t account) const {
    return places_[account] == 0 ? Countdown{} : heap_[places_[account]];
  }

 private:
  static std::uint64_t DigestOf(const Countdown& countdown);
  // Sift a countdown up or down from a vacant heap position.
  void Rise(std::uint32_t place, const Countdown& countdown);
  void Sink(std::uint32_t place, const Countdown& countdown);
  void Put(std::uint32_t place, const Countdown& countdown);

  Countdown* heap_;        // indexed from 1
  std::uint32_t* places_;  // each account's heap position; 0: none
  std::uint32_t count_ = 0;
  std::int64_t next_ns_ = INT64_MAX;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
