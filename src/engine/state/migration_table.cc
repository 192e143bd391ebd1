#include "engine/state/migration_table.h"

#include <algorithm>
#include <cstring>

#include "engine/memory/hash.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {

std::string_view SymbolMove::Cluster() const {
  return {cluster,
          static_cast<std::size_t>(std::find(cluster, cluster + sizeof(cluster), '\0') - cluster)};
}

void SymbolMove::SetCluster(std::string_view name) {
  std::ranges::fill(cluster, '\0');
  std::ranges::copy(name, cluster);
}

void Migrations::Reset() {
  count_ = 0;
  elsewhere_ = 0;
  digest_ = 0;
}

std::uint32_t Migrations::Find(std::uint32_t symbol) const {
  std::uint32_t slot = count_;
  while (slot != 0 && moves_[slot].symbol != symbol) {
    --slot;
  }
  return slot;
}

bool Migrations::IsOpen(std::uint32_t symbol) const {
  const std::uint32_t slot = Find(symbol);
  return slot == 0 || moves_[slot].IsOpen();
}

std::uint64_t Migrations::DigestOf(const SymbolMove& move) {
  std::uint64_t digest = 5;
  for (std::size_t at = 0; at < sizeof(move); at += sizeof(std::uint64_t)) {
    std::uint64_t word = 0;
    std::memcpy(&word, reinterpret_cast<const char*>(&move) + at, sizeof(word));
    digest = Mix(digest, word);
  }
  return digest;
}

std::uint32_t Migrations::Add(const SymbolMove& move) {
  moves_[++count_] = move;
  elsewhere_ += move.IsOpen() ? 0U : 1U;
  digest_ += DigestOf(move);
  return count_;
}

void Migrations::Set(std::uint32_t slot, const SymbolMove& move) {
  elsewhere_ += (move.IsOpen() ? 0U : 1U) - (moves_[slot].IsOpen() ? 0U : 1U);
  digest_ += DigestOf(move) - DigestOf(moves_[slot]);
  moves_[slot] = move;
}

std::uint64_t Migrations::FullDigest() const {
  std::uint64_t digest = 0;
  for (std::uint32_t slot = 1; slot <= count_; ++slot) {
    digest += DigestOf(moves_[slot]);
  }
  return digest;
}

bool Migrations::Write(SnapshotWriter& writer) const {
  for (std::uint32_t slot = 1; slot <= count_; ++slot) {
    if (!writer.Write(BytesOf(moves_[slot]))) {
      return false;
    }
  }
  return true;
}

Status Migrations::Read(SnapshotReader& reader, std::uint32_t count) {
  for (std::uint32_t i = 0; i < count; ++i) {
    SymbolMove move{};
    if (Status status = ReadRecord(reader, move); !status.ok()) {
      return status;
    }
    if (move.symbol == 0 || move.role < sbe::SymbolRole::OPEN ||
        move.role > sbe::SymbolRole::LEAVING || Find(move.symbol) != 0) {
      return Corrupt("invalid move of a symbol");
    }
    Add(move);
  }
  return Status::Ok();
}

}  // namespace lockstep
