// Counts the request results that the engine remembers, in total and for each account.
//
// Since rules 1, an account may store a result only while it holds fewer slots than are free. One
// account therefore uses at most half of the slots, and no group of accounts can use them all.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/memory/arena.h"

namespace lockstep {

class RequestQuota {
 public:
  // An account's slot + 1. All unknown accounts share one holder.
  using Holder = std::uint32_t;
  static constexpr Holder kNobody = 0;  // holds what was remembered under rules 0
  static constexpr Holder kUnknownAccounts = 1;

  static std::size_t ArenaBytes(std::size_t max_accounts) {
    return Arena::BytesFor<std::uint32_t>(max_accounts + 2);
  }
  RequestQuota(Arena& arena, std::size_t max_accounts)
      : held_(arena.Array<std::uint32_t>(max_accounts + 2)), max_accounts_(max_accounts) {}
  // Requires that the arena has been cleared.
  void Reset() { used_ = 0; }

  [[nodiscard]] std::size_t used() const { return used_; }
  [[nodiscard]] bool IsHolder(Holder holder) const { return holder <= max_accounts_ + 1; }

  // Whether the holder may take `count` more slots out of a total of `size`.
  [[nodiscard]] bool HasRoom(Holder holder, std::uint32_t count, std::size_t size) const {
    return held_[holder] + count + used_ <= size;
  }
  void Take(Holder holder, std::uint32_t count) {
    held_[holder] += count;
    used_ += count;
  }
  void Return(Holder holder, std::uint32_t count) {
    held_[holder] -= count;
    used_ -= count;
  }

 private:
  std::uint32_t* held_;
  std::size_t max_accounts_;
  std::size_t used_ = 0;
};

}  // namespace lockstep
