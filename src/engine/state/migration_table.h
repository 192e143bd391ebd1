// This cluster's view of the symbols that have migrated between clusters, or are migrating. §12 of
// docs/reference/matching.md has the rules.
//
// Shape: one record for each symbol that a migration has ever named, in order of first use. There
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

// Snapshots store this record byte for byte, so its layout must not change.
struct SymbolMigration {
  std::uint64_t number;  // of the latest migration
  std::uint64_t hash;    // FROZEN: the hash of all parts
  std::int64_t copied;   // COMING: the source's log position up to which state has arrived
  std::uint32_t symbol;  // id
  // FROZEN: the number of parts. COMING: the parts imported. AWAY: the orders still to remove.
  std::uint32_t parts;
  char cluster[kMaxClusterNameBytes];  // the other cluster's name, zero-padded
  std::uint32_t copier;                // COMING: the sender of the parts
  std::uint8_t role;                   // SymbolRole
  std::uint8_t status;                 // the TradingStatus to restore when the symbol reopens
  std::uint8_t reserved[2];

  [[nodiscard]] std::string_view Cluster() const;
  void SetCluster(std::string_view name);
  [[nodiscard]] bool IsOpen() const {
    return role == sbe::SymbolRole::OPEN || role == sbe::SymbolRole::LEAVING;
  }
};
static_assert(sizeof(SymbolMigration) == 72);

class MigrationTable {
 public:
  static std::size_t ArenaBytes(std::size_t max_symbols) {
    return Arena::BytesFor<SymbolMigration>(max_symbols + 1);
  }
  MigrationTable(Arena& arena, std::size_t max_symbols)
      : migrations_(arena.Array<SymbolMigration>(max_symbols + 1)) {}
  // Empties the table. Requires that the arena has been cleared.
  void Reset();

  [[nodiscard]] std::uint32_t count() const { return count_; }
  // Returns the slot, or 0 if no migration has named the symbol.
  [[nodiscard]] std::uint32_t Find(std::uint32_t symbol) const;
  [[nodiscard]] const SymbolMigration& operator[](std::uint32_t slot) const {
    return migrations_[slot];
  }

  // Whether the symbol exists here but is not open: this cluster must not trade it.
  [[nodiscard]] bool IsElsewhere(std::uint32_t symbol) const {
    return elsewhere_ != 0 && !IsOpen(symbol);
  }
  // Whether the symbol is being imported: its orders are here, but lock no funds yet.
  [[nodiscard]] bool IsComing(std::uint32_t symbol) const {
    const std::uint32_t slot = elsewhere_ == 0 ? 0 : Find(symbol);
    return slot != 0 && migrations_[slot].role == sbe::SymbolRole::COMING;
  }

  // Requires a free slot, and a symbol that has no record yet.
  std::uint32_t Add(const SymbolMigration& migration);
  void Set(std::uint32_t slot, const SymbolMigration& migration);

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const;

  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  // Requires that nothing is stored yet, and room for `count` records.
  [[nodiscard]] Status Read(SnapshotReader& reader, std::uint32_t count);

 private:
  static std::uint64_t DigestOf(const SymbolMigration& migration);
  [[nodiscard]] bool IsOpen(std::uint32_t symbol) const;

  SymbolMigration* migrations_;
  std::uint32_t count_ = 0;
  std::uint32_t elsewhere_ = 0;  // how many symbols are not open
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
