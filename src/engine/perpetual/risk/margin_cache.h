// Remembers each account's free margin and order allowance, because computing them visits all its
// contracts. Not replicated state: a replica with an empty cache must decide the same.
//
// Only the checks of a customer's order read the cache, and a cached value never rejects an order.
// An entry is forgotten when the account's wallet or a position changes. Everything else that can
// change a margin, such as a mark price or a leverage, happens outside order commands, and the
// Dispatcher then forgets all entries. The audit compares each entry with the computed values.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "engine/memory/arena.h"
#include "engine/memory/prefetch.h"

namespace lockstep {

struct CachedMargin {
  std::uint64_t epoch;     // the values are valid while this is the cache's epoch
  std::int64_t available;  // if positive: at most Available
  std::int64_t allowance;  // OrderAllowance
  std::uint64_t reserved;
};
static_assert(sizeof(CachedMargin) == 32);

class MarginCache {
 public:
  static std::size_t ArenaBytes(std::size_t accounts) {
    return Arena::BytesFor<CachedMargin>(accounts + 1);
  }
  MarginCache(Arena& arena, std::size_t accounts)
      : entries_(arena.Array<CachedMargin>(accounts + 1)), accounts_(accounts) {}

  // Returns null if the account has no valid entry.
  [[nodiscard]] CachedMargin* Find(std::uint32_t account) const {
    return entries_[account].epoch == epoch_ ? &entries_[account] : nullptr;
  }
  // Starts an entry that knows no free margin yet.
  CachedMargin& Add(std::uint32_t account, std::int64_t allowance) const {
    return entries_[account] = {
               .epoch = epoch_, .available = 0, .allowance = allowance, .reserved = 0};
  }
  void Prefetch(std::uint32_t account) const { PrefetchLine(&entries_[account]); }

  // A new order has taken at most this much margin.
  void Reserve(std::uint32_t account, std::int64_t margin) {
    std::int64_t& available = entries_[account].available;
    available = std::max<std::int64_t>(0, available) - margin;
  }
  // Ignores the insurance funds, whose numbers lie above those of the accounts.
  void Forget(std::uint32_t account) {
    if (account <= accounts_) {
      entries_[account].epoch = 0;
    }
  }
  void ForgetAll() { ++epoch_; }

 private:
  CachedMargin* entries_;
  std::size_t accounts_;
  std::uint64_t epoch_ = 1;
};

}  // namespace lockstep
