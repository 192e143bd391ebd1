#include "engine/state/crossing_journal.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/limits.h"
#include "engine/memory/hash.h"

namespace lockstep {
namespace {

std::uint32_t MaxHorizons(const EngineLimits& engine_limits) {
  return 2 * engine_limits.max_sources + engine_limits.max_symbols;
}

TableKey HorizonKey(const CrossingKey& key) {
  return key.symbol == 0 ? TableKey{key.peer, key.is_sent, 0} : TableKey{0, 0, key.symbol};
}

std::uint64_t CrossingDigest(const Crossing& crossing) {
  return MixWords<sizeof(crossing)>(39, &crossing);
}

}  // namespace

std::size_t CrossingJournal::ArenaBytes(const EngineLimits& engine_limits) {
  return Arena::BytesFor<Crossing>(engine_limits.crossings_kept) +
         HashIndex::ArenaBytes(engine_limits.crossings_kept) +
         Horizons::ArenaBytes(MaxHorizons(engine_limits));
}

CrossingJournal::CrossingJournal(Arena& arena, const EngineLimits& engine_limits)
    : capacity_(engine_limits.crossings_kept),
      max_horizons_(MaxHorizons(engine_limits)),
      hash_seed_(engine_limits.hash_seed),
      ring_(arena.ArrayInTurn<Crossing>(capacity_)),
      index_(arena, capacity_),
      horizons_(arena, max_horizons_, hash_seed_) {}

std::uint32_t CrossingJournal::HashOf(const CrossingKey& key) const {
  return static_cast<std::uint32_t>(MixWords<sizeof(key)>(hash_seed_, &key));
}

std::uint32_t CrossingJournal::SlotOf(const CrossingKey& key) const {
  return index_.Find(HashOf(key), [&](std::uint32_t slot) { return ring_[slot - 1].key == key; });
}

std::int64_t CrossingJournal::AmountOf(const CrossingKey& key) const {
  const std::uint32_t slot = SlotOf(key);
  return slot == 0 ? 0 : ring_[slot - 1].amount;
}

bool CrossingJournal::IsForgotten(const CrossingKey& key) const {
  const std::uint64_t* const horizon = horizons_.Find(HorizonKey(key));
  return horizon != nullptr && key.number <= *horizon;
}

void CrossingJournal::ForgetUpTo(const CrossingKey& key) {
  if (key.number != 0 && !IsForgotten(key)) {
    horizons_.Put(HorizonKey(key), key.number);
  }
}

void CrossingJournal::Add(const CrossingKey& key, std::int64_t amount) {
  std::uint32_t slot = SlotOf(key);
  if (slot != 0) {
    digest_ -= CrossingDigest(ring_[slot - 1]);
  } else {
    slot = static_cast<std::uint32_t>(end_ % capacity_) + 1;
    if (end_ - first_ == capacity_) {
      const Crossing& oldest = At(first_++);
      ForgetUpTo(oldest.key);
      index_.Erase(HashOf(oldest.key), slot);
      digest_ -= CrossingDigest(oldest);
    }
    ++end_;
    ring_[slot - 1] = {.key = key};
    index_.Insert(HashOf(key), slot);
  }
  Crossing& crossing = ring_[slot - 1];
  crossing.amount += std::min(amount, limits::kMaxAmount - crossing.amount);
  digest_ += CrossingDigest(crossing);
}

std::uint64_t CrossingJournal::Digest() const { return Mix(end_, digest_, horizons_.digest()); }

bool CrossingJournal::Write(SnapshotWriter& writer) const {
  const std::array serials = {first_, end_};
  bool is_written = writer.Write(std::as_bytes(std::span(serials)));
  for (std::uint64_t serial = first_; serial != end_ && is_written; ++serial) {
    is_written = writer.Write(std::as_bytes(std::span(&At(serial), 1)));
  }
  return is_written && horizons_.Write(writer);
}

Status CrossingJournal::Read(SnapshotReader& reader) {
  std::array<std::uint64_t, 2> serials{};
  LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(serials))));
  first_ = serials[0];
  end_ = first_;
  for (Crossing crossing; end_ < serials[1];) {
    LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(&crossing, 1))));
    if (end_ - first_ == capacity_ || crossing.amount <= 0 || SlotOf(crossing.key) != 0) {
      return {StatusCode::kCorruption, "engine snapshot: invalid crossing"};
    }
    Add(crossing.key, crossing.amount);
  }
  return horizons_.Read(reader, max_horizons_);
}

}  // namespace lockstep
