// Counts the request results that the engine remembers, in total and for each account.
//
// Under rules 1 to 8, an account may store a result only while it holds fewer slots than are free.
// The Deduplicator applies the shares of rules 9 to the same counts.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

#include "engine/memory/arena.h"

namespace lockstep {

class RequestQuota {
 public:
  // An account's slot + 1. All unknown accounts share one holder.
  using Holder = std::uint32_t;
  static constexpr Holder kNobody = 0;           // under rules 0, and for the operators' reserve
  static constexpr Holder kUnknownAccounts = 1;  // since rules 9, all accounts without money
  // Added to an account's holder for the slots that it has from the reserve for closing orders.
  static constexpr Holder kClosing = 1U << 31U;

  static std::size_t ArenaBytes(std::size_t max_accounts) {
    return Arena::BytesFor<std::uint32_t>(2 * (max_accounts + 2));
  }
  RequestQuota(Arena& arena, std::size_t max_accounts)
      : held_(arena.Array<std::uint32_t>(2 * (max_accounts + 2))), max_accounts_(max_accounts) {}
  // Requires that the arena has been cleared.
  void Reset() { used_ = 0; }

  [[nodiscard]] std::size_t used() const { return used_; }
  [[nodiscard]] bool IsHolder(Holder holder) const {
    return (holder & ~kClosing) <= max_accounts_ + 1;
  }
  [[nodiscard]] std::uint32_t HeldBy(Holder holder) const { return held_[PlaceOf(holder)]; }

  // Whether the holder may take `count` more slots out of a total of `size`.
  [[nodiscard]] bool HasRoom(Holder holder, std::uint32_t count, std::size_t size) const {
    return held_[PlaceOf(holder)] + count + used_ <= size;
  }
  void Take(Holder holder, std::uint32_t count) {
    held_[PlaceOf(holder)] += count;
    used_ += count;
  }
  void Return(Holder holder, std::uint32_t count) {
    held_[PlaceOf(holder)] -= count;
    used_ -= count;
  }

 private:
  static std::uint32_t PlaceOf(Holder holder) { return std::rotl(holder, 1); }

  std::uint32_t* held_;
  std::size_t max_accounts_;
  std::size_t used_ = 0;
};

}  // namespace lockstep
