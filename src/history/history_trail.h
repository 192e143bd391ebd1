// Sums over the orders and trades that history has stored, at positions that are the same on every
// node. Nodes compare them as they compare digests (sequencer/members/divergence.h).
//
// A sum begins when the process starts, so only its increase between two positions can be compared.
// It covers fields that all versions report alike. RocksDB's checksums protect the rows on disk.
// Threads: Recent: any. The rest: the writer's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/digest_trail.h"

namespace lockstep {

class HistoryTrail {
 public:
  // Call this once for each event that has become rows, and for each BatchEnd.
  void Add(std::span<const std::byte> event);

  [[nodiscard]] std::vector<DigestAt> Recent() const { return trail_.Recent(); }

 private:
  std::uint64_t sum_ = 0;
  DigestTrail trail_;
};

}  // namespace lockstep
