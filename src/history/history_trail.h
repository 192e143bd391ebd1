// Checksums of the stored orders and trades, taken at the same log positions on every node. Nodes
// compare them as they compare digests (sequencer/members/divergence.h).
//
// The sum restarts with the process, so only its increase between two log positions is comparable.
// It covers fields that all versions report alike. RocksDB's checksums protect the rows on disk.
// Threads: Recent runs on any thread, Add on the history thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/digest_trail.h"

namespace lockstep {

class HistoryTrail {
 public:
  // Call once for each event that was turned into rows, and for each BatchEnd.
  void Add(std::span<const std::byte> event);

  [[nodiscard]] std::vector<DigestAt> Recent() const { return trail_.Recent(); }

 private:
  std::uint64_t sum_ = 0;
  DigestTrail trail_;
};

}  // namespace lockstep
