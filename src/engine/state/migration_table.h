// What this log says of the symbols that have moved between clusters, or are moving. The rules are in
// docs/matching.md, "Symbol migration".
//
// Shape: a record for each symbol that a move has ever named, in the order of their first use. There
// are few, so they have no index.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/memory/arena.h"
#include "lockstep_sbe/SymbolRole.h"
#include "protocol/transfers.h"

namespace lockstep {

// Snapshots contain it as it is here, so its layout must not change.
struct SymbolMove {
  std::uint64_t number;  // of the last move
  std::uint64_t hash;    // FROZEN: of the parts
  std::int64_t copied;   // COMING: the source's state at this position has arrived
  std::uint32_t symbol;  // id
  // FROZEN: how many there are. COMING: how many were taken. AWAY: orders that are to be removed.
  std::uint32_t parts;
  char cluster[kMaxClusterNameBytes];  // the other one, then zeros
  std::uint32_t copier;                // COMING: who sends the parts
  std::uint8_t role;                   // SymbolRole
  std::uint8_t status;                 // TradingStatus that the symbol has again when it is open
  std::uint8_t reserved[2];

  [[nodiscard]] std::string_view Cluster() const;
  void SetCluster(std::string_view name);
  [[nodiscard]] bool IsOpen() const {
    return role == sbe::SymbolRole::OPEN || role == sbe::SymbolRole::LEAVING;
  }
};
static_assert(sizeof(SymbolMove) == 72);

class Migrations {
 public:
  static std::size_t ArenaBytes(std::size_t max_symbols) {
    return Arena::BytesFor<SymbolMove>(max_symbols + 1);
  }
  Migrations(Arena& arena, std::size_t max_symbols)
      : moves_(arena.Array<SymbolMove>(max_symbols + 1)) {}
  // Forgets everything. Requires that the arena has been cleared.
  void Reset();

  [[nodiscard]] std::uint32_t count() const { return count_; }
  // Slots from 1; 0: no move has named the symbol.
  [[nodiscard]] std::uint32_t Find(std::uint32_t symbol) const;
  [[nodiscard]] const SymbolMove& operator[](std::uint32_t slot) const { return moves_[slot]; }

  // Whether the symbol exists here but is not open: this cluster must not trade it.
  [[nodiscard]] bool IsElsewhere(std::uint32_t symbol) const {
    return elsewhere_ != 0 && !IsOpen(symbol);
  }
  // Whether its orders are here but lock nothing yet.
  [[nodiscard]] bool IsComing(std::uint32_t symbol) const {
    const std::uint32_t slot = elsewhere_ == 0 ? 0 : Find(symbol);
    return slot != 0 && moves_[slot].role == sbe::SymbolRole::COMING;
  }

  // Requires that no move has named the symbol, and room.
  std::uint32_t Add(const SymbolMove& move);
  void Set(std::uint32_t slot, const SymbolMove& move);

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const;

  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  // Requires that nothing is stored yet, and room for `count` records.
  [[nodiscard]] Status Read(SnapshotReader& reader, std::uint32_t count);

 private:
  static std::uint64_t DigestOf(const SymbolMove& move);
  [[nodiscard]] bool IsOpen(std::uint32_t symbol) const;

  SymbolMove* moves_;
  std::uint32_t count_ = 0;
  std::uint32_t elsewhere_ = 0;  // how many are not open
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
