// The newest crossings: funds that have left for another cluster, or have arrived from one. Both
// clusters record each crossing, so either can restore what the other has lost.
//
// Shape: a ring with a hash index. Each crossing has a serial number, from 0. A full ring drops its
// oldest crossing. Each direction of a pair of clusters, and each symbol, has a *horizon*: the
// highest transfer or migration number whose crossings may be missing.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/keyed_table.h"

namespace lockstep {

// Snapshots store both records byte for byte.
struct CrossingKey {
  std::uint64_t peer = 0;    // a PeerKey
  std::uint64_t number = 0;  // of the transfer or the migration
  std::uint64_t account = 0;
  std::uint32_t asset = 0;
  std::uint32_t symbol = 0;  // 0: a transfer
  std::uint64_t is_sent = 0;

  friend bool operator==(const CrossingKey&, const CrossingKey&) = default;
};

struct Crossing {
  CrossingKey key;
  std::int64_t amount = 0;
};

class CrossingJournal {
 public:
  using Horizons = KeyedTable<std::uint64_t, 1>;  // peer, is_sent, 0; or 0, 0, symbol

  static std::size_t ArenaBytes(const EngineLimits& engine_limits);
  CrossingJournal(Arena& arena, const EngineLimits& engine_limits);

  [[nodiscard]] std::uint64_t first_serial() const { return first_; }
  [[nodiscard]] std::uint64_t end_serial() const { return end_; }
  [[nodiscard]] const Crossing& At(std::uint64_t serial) const { return ring_[serial % capacity_]; }
  [[nodiscard]] const Horizons& horizons() const { return horizons_; }

  // Returns 0 if there is no such crossing.
  [[nodiscard]] std::int64_t AmountOf(const CrossingKey& key) const;
  // Whether the journal may lack this crossing although it happened.
  [[nodiscard]] bool IsForgotten(const CrossingKey& key) const;

  // Both require that the state has the key's pair of clusters, or its symbol's migration.
  void Add(const CrossingKey& key, std::int64_t amount);
  void ForgetUpTo(const CrossingKey& key);

  [[nodiscard]] std::uint64_t Digest() const;
  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  [[nodiscard]] Status Read(SnapshotReader& reader);

 private:
  [[nodiscard]] std::uint32_t HashOf(const CrossingKey& key) const;
  [[nodiscard]] std::uint32_t SlotOf(const CrossingKey& key) const;

  std::uint32_t capacity_;
  std::uint32_t max_horizons_;
  std::uint64_t hash_seed_;
  Crossing* ring_;
  HashIndex index_;
  Horizons horizons_;
  std::uint64_t first_ = 0;
  std::uint64_t end_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
