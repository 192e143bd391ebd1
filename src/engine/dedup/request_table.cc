#include "engine/dedup/request_table.h"

#include "base/limits.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

bool IsExpired(const RequestResult& result, std::int64_t now_ns) {
  return now_ns - result.remembered_ns >= limits::kRequestMemoryNs;
}

}  // namespace

std::size_t RequestTable::ArenaBytes(std::size_t max_requests) {
  const std::size_t blocks = BlocksFor(max_requests);
  return Arena::BytesFor<RequestResult>(blocks * kBlock) + Arena::BytesFor<std::uint32_t>(blocks) +
         Arena::BytesFor<Positions>(blocks) + ScatteredIndex<>::ArenaBytes(max_requests);
}

RequestTable::RequestTable(Arena& arena, std::size_t max_requests, std::uint64_t hash_seed,
                           RequestQuota& quota)
    : results_(arena.ArrayInTurn<RequestResult>(BlocksFor(max_requests) * kBlock)),
      next_block_(arena.Array<std::uint32_t>(BlocksFor(max_requests))),
      positions_(arena.Array<Positions>(BlocksFor(max_requests))),
      index_(arena, max_requests),
      quota_(quota),
      max_requests_(max_requests),
      hash_seed_(hash_seed) {}

void RequestTable::Reset() {
  noted_position_ = -1;
  index_.Reset();
  free_blocks_ = 0;
  fresh_block_ = 1;
  begin_ = 0;
  end_ = 0;
  size_ = 0;
  next_expiry_ns_ = 0;
}

RequestTable::Found RequestTable::FindAmongOthers(std::uint32_t hash, std::uint64_t account,
                                                  std::uint64_t high, std::uint64_t low,
                                                  std::int64_t now_ns) const {
  const ScatteredIndex<>::Found found = index_.FindOrVacancy(hash, [&](std::uint32_t at) {
    const RequestResult& result = results_[at - 1];
    return result.account == account && result.request_id_low == low &&
           result.request_id_high == high && !IsExpired(result, now_ns);
  });
  return {found.slot == 0 ? nullptr : &results_[found.slot - 1], found.vacancy};
}

void RequestTable::ForgetSome(std::int64_t now_ns, std::size_t limit, std::size_t size) {
  for (std::size_t forgotten = 0; size_ != 0; ++forgotten) {
    if (!IsExpired(results_[begin_], now_ns) || (forgotten >= limit && size_ < size)) {
      break;
    }
    ForgetOldest();
  }
  // Any result that is added later also expires later.
  next_expiry_ns_ =
      (size_ == 0 ? now_ns : results_[begin_].remembered_ns) + limits::kRequestMemoryNs;
}

void RequestTable::StartNextBlock() {
  const std::size_t full = end_ / kBlock - 1;
  const std::uint32_t block = NextFreeBlock();
  if (free_blocks_ != 0) {
    free_blocks_ = next_block_[block];
  } else {
    ++fresh_block_;
  }
  next_block_[full] = block;
  positions_[block] = {.lowest = INT64_MAX, .highest = 0};
  noted_position_ = -1;
  end_ = std::size_t{block} * kBlock;
}

void RequestTable::Restore(const RequestResult& result) {
  const std::uint32_t slot = TakeSlot();
  results_[slot] = result;
  NotePosition(results_[slot], result.outcome.log_position);
  quota_.Take(result.holder, 1);
  results_[slot].hash = HashOf(RequestPrefix(hash_seed_, result.account, result.request_id_high),
                               result.request_id_low);
  index_.Insert(results_[slot].hash, slot + 1);
}

void RequestTable::ForgetOldest() {
  const std::size_t slot = begin_;
  begin_ = NextSlot(slot);
  --size_;
  // The index entry of an old result has long left the cache.
  index_.Prefetch(
      results_[slot % kBlock < kBlock - kForgetAhead ? slot + kForgetAhead : slot].hash);
  quota_.Return(results_[slot].holder, 1);
  index_.Erase(results_[slot].hash, static_cast<std::uint32_t>(slot) + 1);
  if ((slot + 1) % kBlock == 0) {
    const auto block = static_cast<std::uint32_t>(slot / kBlock);
    next_block_[block] = free_blocks_;
    free_blocks_ = block + 1;
  }
}

std::int64_t RequestTable::NextDeadlineNs() const {
  if (size_ == 0) {
    return INT64_MAX;
  }
  const std::int64_t expires_ns = results_[begin_].remembered_ns + limits::kRequestMemoryNs;
  return (expires_ns + kNsPerSecond - 1) / kNsPerSecond * kNsPerSecond;
}

}  // namespace lockstep
