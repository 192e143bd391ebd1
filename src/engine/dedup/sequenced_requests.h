// The requests of clients that count them: a repeated request gets its first result, and the memory
// follows the number of clients, not the number of their requests.
//
// A series is an account and the high half of its request ids; the low half is the request's
// number: 1, 2, 3… A series remembers its highest number, and which of the last 128 numbers were
// executed. It remembers their results for 120 s, in blocks of 8. It takes a block when it needs
// one, and returns it when it goes on to the next block and all results have expired.
//
// A series that was silent for 120 s is forgotten. Time is counted in whole seconds of the log, so
// results and series live for up to a second longer. Series are in a list by the second of their
// last use. A command removes a few silent ones; no command removes many.
//
// Determinism: the answers, the snapshot and the digest follow from the log alone. Slots, and the
// hash seed, decide nothing.
// Cost: the next number of a series that was used in this second changes the series' cache line and
// the result's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/int128.h"
#include "base/limits.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/time_units.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/slot_pool.h"
#include "engine/state/request_outcome.h"
#include "engine/dedup/request_quota.h"

namespace lockstep {

class SequencedRequests {
 public:
  static constexpr std::uint64_t kWindow = 128;  // numbers
  static constexpr std::uint32_t kBlock = 8;     // results

  // `max_places`: results, of requests without a number too; a multiple of kBlock is best.
  static std::size_t ArenaBytes(std::size_t max_places);
  SequencedRequests(Arena& arena, std::size_t max_places, std::uint64_t hash_seed,
                    RequestPlaces& places);
  // Forgets everything. Requires that the arena has been cleared.
  void Reset();

  // Seconds of log time, as this class counts them.
  static std::uint32_t SecondOf(std::int64_t now_ns) {
    return static_cast<std::uint32_t>(now_ns / kNsPerSecond);
  }

  // `prefix`: RequestPrefix of the request, with the seed of this table.
  static std::uint32_t HashOf(std::uint64_t prefix) { return static_cast<std::uint32_t>(prefix); }
  // The memory of a series is reached in two steps. Call the second when the first has arrived.
  void Prefetch(std::uint32_t hash) const { index_.Prefetch(hash); }
  void PrefetchSeries(std::uint32_t hash) const { series_.Prefetch(index_.Candidate(hash)); }

  struct Request {
    std::uint32_t hash;
    std::uint32_t second;
    std::uint64_t account;
    std::uint64_t high;
    std::uint64_t low;  // the number
  };

  // The series of the request. 0: it is not known.
  using Place = std::uint32_t;
  [[nodiscard]] Place Find(const Request& request) const {
    return index_.Find(request.hash, [&](std::uint32_t slot) {
      return series_[slot].account == request.account && series_[slot].high == request.high;
    });
  }

  // The usual case: the next number of a series. Returns the place for its outcome, which the
  // caller fills in before the next call. nullptr: nothing has changed, call Admit.
  [[nodiscard]] RequestOutcome* Next(Place place, const Request& request) {
    Series& series = series_[place];
    if (place == 0 || request.low != series.top + 1 || series.second != request.second ||
        request.low % kBlock == 0 || series.young_since != 0) {
      return nullptr;
    }
    Advance(series, 1);
    Result& result = blocks_[series.block].results[request.low % kBlock];
    result.second = request.second;
    __builtin_prefetch(&result.outcome, 1);
    return &result.outcome;
  }

  // Whether the series is known and not silent for too long. Then all request ids with its high half
  // are numbers of it.
  [[nodiscard]] bool IsAlive(Place place, std::uint32_t second) const {
    return place != 0 && !IsPast(series_[place].second, second);
  }
  // Whether a request of the series may have been remembered in another way, before it began.
  [[nodiscard]] bool IsYoung(Place place) const {
    return place == 0 || series_[place].young_since != 0;
  }

  enum class Verdict : std::uint8_t {
    kNew,     // counts as executed from now on; the caller fills in the outcome
    kDone,    // `outcome` is its first result
    kTooOld,  // below the window, or its result has expired
    kFull,    // no place for its result; nothing was remembered
  };
  struct Answer {
    Verdict verdict;
    RequestOutcome* outcome;
  };
  struct Room {
    RequestPlaces::Holder holder;
    std::size_t size;  // how many places there are for results in all
  };
  // Any request; begins its series if necessary. `is_young`: see IsYoung, for a series that begins.
  Answer Admit(const Request& request, const Room& room, bool is_young);

  // Forgets up to `limit` silent series.
  void ForgetSilent(std::uint32_t second, std::size_t limit);
  // When the next series is forgotten; INT64_MAX: there is none.
  [[nodiscard]] std::int64_t NextDeadlineNs() const;

  [[nodiscard]] std::uint32_t series() const { return series_.in_use(); }
  // The places that its results take.
  [[nodiscard]] std::size_t places() const { return std::size_t{kBlock} * blocks_.in_use(); }
  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const;

  // The highest slot that a series may have.
  [[nodiscard]] Place last() const { return series_.last(); }
  // Visits the results of the series in this slot that have not expired, from the highest number
  // down: visitor(Request, RequestOutcome). There may be no series.
  template <class Visitor>
  void ForEachResult(Place place, std::uint32_t second, Visitor&& visitor) const {
    const Series& series = series_[place];
    for (std::uint64_t behind = 0; series.digest_key != 0 && behind < kWindow; ++behind) {
      const std::uint64_t number = series.top - behind;
      const Result* const result = series.Has(behind) ? ResultOf(series, number) : nullptr;
      if (result != nullptr && !IsPast(result->second, second)) {
        visitor(Request{.hash = 0,
                        .second = result->second,
                        .account = series.account,
                        .high = series.high,
                        .low = number},
                result->outcome);
      }
    }
  }

  // All series in the order of their last use. Equal states give equal bytes.
  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  // Requires that nothing is remembered yet.
  [[nodiscard]] Status Read(SnapshotReader& reader);

 private:
  static constexpr std::uint32_t kBlocks = kWindow / kBlock;  // of one series, at most
  static constexpr std::uint32_t kSeconds = limits::kRequestMemoryNs / kNsPerSecond;

  struct Series {
    std::uint64_t account;
    std::uint64_t high;
    std::uint64_t top;          // the highest number
    std::uint64_t executed[2];  // bit i of both: top - i was executed
    std::uint64_t digest_key;   // odd, of account and high; 0: the slot is free
    std::uint32_t block;        // has the place of `top`
    std::uint32_t second;       // of its last use
    // If some of its requests may be in the table of other requests: the second in which it began,
    // + 1. Otherwise 0.
    std::uint32_t young_since;
    std::uint32_t late;  // sum of the numbers that were executed after a higher one

    [[nodiscard]] bool Has(std::uint64_t behind) const {
      return (executed[behind / 64] >> behind % 64 & 1) != 0;
    }
  };
  static_assert(sizeof(Series) == 64);

  // Neighbours in the list by last use.
  struct SeriesLinks {
    std::uint32_t older;
    std::uint32_t newer;
  };

  // Snapshots contain results as they are here, so their layout must not change.
  struct Result {
    RequestOutcome outcome;  // template id 0: there is none
    std::uint32_t second;
    std::uint32_t reserved;
  };
  static_assert(sizeof(Result) == 48);
  struct Block {
    Result results[kBlock];  // by number
  };
  // The blocks of a series are a ring, in the order of their positions.
  struct BlockLinks {
    std::uint32_t next;
    std::uint32_t position;  // number / kBlock % kBlocks
    RequestPlaces::Holder holder;
  };

  static bool IsPast(std::uint32_t then, std::uint32_t now) { return now - then > kSeconds; }
  static std::uint32_t PositionOf(std::uint64_t number) {
    return static_cast<std::uint32_t>(number / kBlock % kBlocks);
  }
  static std::uint32_t StepsTo(std::uint32_t from, std::uint32_t to) {
    return (to - from) % kBlocks;
  }

  // The series' part of the digest is digest_key × (top + late × 2^32).
  void Advance(Series& series, std::uint64_t numbers) {
    const UInt128 executed = (static_cast<UInt128>(series.executed[1]) << 64 | series.executed[0])
                             << (numbers < kWindow ? numbers : 0);
    series.executed[0] = numbers < kWindow ? static_cast<std::uint64_t>(executed) | 1 : 1;
    series.executed[1] = numbers < kWindow ? static_cast<std::uint64_t>(executed >> 64) : 0;
    series.top += numbers;
    digest_ += series.digest_key * numbers;
  }
  [[nodiscard]] std::uint64_t DigestOf(std::uint32_t slot) const {
    const Series& series = series_[slot];
    return series.digest_key * (series.top + (std::uint64_t{series.late} << 32U));
  }

  std::uint32_t Begin(const Request& request, const Room& room, bool is_young);
  void Append(std::uint32_t slot);
  void Unlink(std::uint32_t slot);
  void Forget(std::uint32_t slot);
  // nullptr: its block is gone.
  [[nodiscard]] const Result* ResultOf(const Series& series, std::uint64_t number) const;
  [[nodiscard]] Result* ResultOf(const Series& series, std::uint64_t number) {
    return const_cast<Result*>(std::as_const(*this).ResultOf(series, number));
  }
  // The block for a number; takes one if there is none. 0: there is no place for it.
  std::uint32_t BlockFor(const Series& series, std::uint64_t number, const Room& room);
  // The last block of the ring, counted from the series' own, that is not behind `position`.
  [[nodiscard]] std::uint32_t LastUpTo(const Series& series, std::uint32_t position) const;
  std::uint32_t TakeBlock(std::uint32_t position, RequestPlaces::Holder holder);
  void ReturnBlock(std::uint32_t block);
  void ReturnPastBlocks(const Series& series, std::uint32_t second);
  [[nodiscard]] Status ReadSeries(SnapshotReader& reader);

  SlotPool<Series> series_;
  SeriesLinks* links_;
  HashIndex index_;
  SlotPool<Block> blocks_;
  BlockLinks* block_links_;
  RequestPlaces& places_;
  std::size_t max_blocks_;
  std::uint64_t hash_seed_;
  std::uint64_t digest_ = 0;
  std::uint32_t oldest_ = 0;  // the ends of the list by last use
  std::uint32_t newest_ = 0;
};

}  // namespace lockstep
