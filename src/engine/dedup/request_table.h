// The results of all request ids of the last 120 seconds of engine time: a repeated request gets
// the first result and does nothing.
//
// Shape: results in order of time, and an index for them. The results are in blocks, which are
// reused as soon as all of their results have expired. So the table uses as much memory as the
// busiest 120 seconds need, not as much as it may hold. Each command removes a few expired results.
//
// The table is part of the snapshot but not of the digest, because clients choose the request ids:
// they are not state of the market.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/limits.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"
#include "engine/state/request_outcome.h"
#include "engine/dedup/request_quota.h"

namespace lockstep {

struct RequestResult {
  std::uint64_t request_id_high;
  std::uint64_t request_id_low;
  std::uint64_t account;
  std::int64_t remembered_ns;
  RequestOutcome outcome;
  std::uint32_t hash;
  RequestPlaces::Holder holder;
};
static_assert(sizeof(RequestResult) == 80);

class RequestTable {
 public:
  static std::size_t ArenaBytes(std::size_t max_requests);
  RequestTable(Arena& arena, std::size_t max_requests, std::uint64_t hash_seed,
               RequestPlaces& places);
  // Makes the table empty. Requires that the arena has been cleared.
  void Reset();

  // `prefix`: RequestPrefix of the request, with the seed of this table.
  static std::uint32_t HashOf(std::uint64_t prefix, std::uint64_t low) {
    return DenseHash(prefix, low);
  }
  void Prefetch(std::uint32_t hash) const { index_.Prefetch(hash); }
  // Prefetches the places of `count` results that will be remembered after `ahead` further ones, as
  // far as they are in the same block. Asks for the last byte of each: its first bytes were fetched
  // with the previous one.
  void PrefetchResults(std::size_t ahead, std::size_t count) const {
    for (const RequestResult& result : std::span(&results_[end_ + ahead], count)) {
      __builtin_prefetch(&result.holder, 1);
    }
  }

  // The part of the arena that the first `requests` results use. Does not include their index,
  // which is in huge pages: the system may need long to find one, and the whole process waits
  // meanwhile.
  [[nodiscard]] std::span<const std::byte> MemoryFor(std::size_t requests) const {
    return std::as_bytes(std::span(results_, std::min(requests, max_requests_)));
  }

  struct Found {
    RequestResult* result;  // nullptr: unknown, or 120 s or more older than `now_ns`
    std::uint32_t vacancy;  // then: the place for Remember
  };
  [[nodiscard]] Found Find(std::uint32_t hash, std::uint64_t account, std::uint64_t high,
                           std::uint64_t low, std::int64_t now_ns) const {
    return index_.IsHomeFree(hash) ? Found{nullptr, index_.HomeOf(hash)}
                                   : FindAmongOthers(hash, account, high, low, now_ns);
  }

  // Whether the table holds fewer than `size` results that have not expired. Removes up to `limit`
  // expired results, or more if there is no room. `size` must not be larger than the table.
  [[nodiscard]] bool MakeRoom(std::int64_t now_ns, std::size_t limit, std::size_t size) {
    if (now_ns >= next_expiry_ns_) [[unlikely]] {
      ForgetSome(now_ns, limit, size);
    }
    return size_ < size;
  }

  void ForgetExpired(std::int64_t now_ns) { ForgetSome(now_ns, SIZE_MAX, 0); }

  // Adds a result under this hash, for `holder`. The caller fills it in before it calls Remember
  // again. Requires that there is room, and that `vacancy` is from a Find with the same hash since
  // which the table has not changed.
  RequestResult& Remember(std::uint32_t hash, std::uint32_t vacancy, std::int64_t now_ns,
                          RequestPlaces::Holder holder) {
    const std::uint32_t place = TakePlace();
    places_.Take(holder, 1);
    index_.InsertAt(vacancy, hash, place + 1);
    RequestResult& result = results_[place];
    result.hash = hash;
    result.remembered_ns = now_ns;
    result.holder = holder;
    return result;
  }
  // Adds a result from a snapshot and calculates its hash again.
  void Restore(const RequestResult& result);

  // When the oldest result expires, rounded up to a whole second so that there are few Ticks;
  // INT64_MAX: the table is empty.
  [[nodiscard]] std::int64_t NextDeadlineNs() const;

  [[nodiscard]] std::size_t size() const { return size_; }
  // From the oldest to the newest, without the `skipped` oldest ones. Stops when `visitor(result)`
  // returns false.
  template <class Visitor>
  bool ForEach(Visitor&& visitor, std::size_t skipped = 0) const {
    std::size_t place = begin_;
    std::size_t i = 0;
    while (i + kBlock <= skipped && skipped <= size_) {  // whole blocks
      i += kBlock - place % kBlock;
      place = std::size_t{next_block_[place / kBlock]} * kBlock;
    }
    for (; i < size_; ++i, place = Behind(place)) {
      if (i >= skipped && !visitor(results_[place])) {
        return false;
      }
    }
    return true;
  }

 private:
  static constexpr std::size_t kBlock = 1'024;

  // Enough blocks for this many results, wherever the oldest one is in its block, and one more for
  // the block that follows the last.
  static std::size_t BlocksFor(std::size_t max_requests) { return max_requests / kBlock + 3; }

  [[nodiscard]] std::uint32_t NextFreeBlock() const {
    return free_blocks_ != 0 ? free_blocks_ - 1 : fresh_block_;
  }
  [[nodiscard]] std::size_t Behind(std::size_t place) const {
    return (place + 1) % kBlock != 0 ? place + 1
                                     : std::size_t{next_block_[place / kBlock]} * kBlock;
  }
  [[nodiscard, gnu::noinline]] Found FindAmongOthers(std::uint32_t hash, std::uint64_t account,
                                                     std::uint64_t high, std::uint64_t low,
                                                     std::int64_t now_ns) const;
  void ForgetSome(std::int64_t now_ns, std::size_t limit, std::size_t size);
  void ForgetOldest();
  std::uint32_t TakePlace() {
    const auto place = static_cast<std::uint32_t>(end_);
    ++size_;
    ++end_;
    if (end_ % kBlock == 0) [[unlikely]] {
      GoToNextBlock();
    }
    return place;
  }
  void GoToNextBlock();

  RequestResult* results_;
  // For each used block: the next one in order of time. For each free block: the next free one + 1.
  std::uint32_t* next_block_;
  HashIndex index_;  // place of the result + 1
  RequestPlaces& places_;
  std::size_t max_requests_;
  std::uint64_t hash_seed_;
  std::uint32_t free_blocks_ = 0;  // the block freed last + 1; 0: none
  std::uint32_t fresh_block_ = 1;  // this block and all after it have never been used
  std::size_t begin_ = 0;          // place of the oldest
  std::size_t end_ = 0;            // place for the next result; its block is in use
  std::size_t size_ = 0;
  std::int64_t next_expiry_ns_ = 0;  // no result expires before this time
};

}  // namespace lockstep
