#include "engine/state/migration_table.h"

#include <algorithm>

#include "engine/memory/hash.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {

std::string_view SymbolMigration::Cluster() const {
  return {cluster,
          static_cast<std::size_t>(std::find(cluster, cluster + sizeof(cluster), '\0') - cluster)};
}

void SymbolMigration::SetCluster(std::string_view name) {
  std::ranges::fill(cluster, '\0');
  std::ranges::copy(name, cluster);
}

void MigrationTable::Reset() {
  count_ = 0;
  elsewhere_ = 0;
  digest_ = 0;
}

std::uint32_t MigrationTable::Find(std::uint32_t symbol) const {
  std::uint32_t slot = count_;
  while (slot != 0 && migrations_[slot].symbol != symbol) {
    --slot;
  }
  return slot;
}

bool MigrationTable::IsOpen(std::uint32_t symbol) const {
  const std::uint32_t slot = Find(symbol);
  return slot == 0 || migrations_[slot].IsOpen();
}

std::uint64_t MigrationTable::DigestOf(const SymbolMigration& migration) {
  return MixWords<sizeof(migration)>(5, &migration);
}

std::uint32_t MigrationTable::Add(const SymbolMigration& migration) {
  migrations_[++count_] = migration;
  elsewhere_ += migration.IsOpen() ? 0U : 1U;
  digest_ += DigestOf(migration);
  return count_;
}

void MigrationTable::Set(std::uint32_t slot, const SymbolMigration& migration) {
  elsewhere_ += (migration.IsOpen() ? 0U : 1U) - (migrations_[slot].IsOpen() ? 0U : 1U);
  digest_ += DigestOf(migration) - DigestOf(migrations_[slot]);
  migrations_[slot] = migration;
}

std::uint64_t MigrationTable::FullDigest() const {
  std::uint64_t digest = 0;
  for (std::uint32_t slot = 1; slot <= count_; ++slot) {
    digest += DigestOf(migrations_[slot]);
  }
  return digest;
}

bool MigrationTable::Write(SnapshotWriter& writer) const {
  for (std::uint32_t slot = 1; slot <= count_; ++slot) {
    if (!WriteRecord(writer, migrations_[slot])) {
      return false;
    }
  }
  return true;
}

Status MigrationTable::Read(SnapshotReader& reader, std::uint32_t count) {
  for (std::uint32_t i = 0; i < count; ++i) {
    SymbolMigration migration{};
    LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, migration));
    if (migration.symbol == 0 || migration.role < sbe::SymbolRole::OPEN ||
        migration.role > sbe::SymbolRole::LEAVING || Find(migration.symbol) != 0) {
      return Corrupt("invalid symbol migration");
    }
    Add(migration);
  }
  return Status::Ok();
}

}  // namespace lockstep
