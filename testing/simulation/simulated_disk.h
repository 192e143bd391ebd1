// The state of a simulated cluster member that survives its process: log, vote and snapshots.
//
// A process crash loses none of it. A power loss removes the entries that were not synced.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

namespace lockstep {

struct SimulatedEntry {
  static constexpr std::int32_t kNoLeader = -1;

  std::int64_t term = 0;
  std::int64_t position = 0;  // the end of the entry
  std::int64_t timestamp_ns = 0;
  // The leader of the term that this entry starts; kNoLeader: the entry holds commands.
  std::int32_t leader = kNoLeader;
  std::vector<std::byte> bytes = {};
};

// Members share the memory of entries that they have received.
using SimulatedLog = std::vector<std::shared_ptr<const SimulatedEntry>>;

struct SimulatedDisk {
  std::int64_t term = 0;
  std::int32_t voted_for = SimulatedEntry::kNoLeader;  // in `term`
  SimulatedLog log;
  std::size_t synced = 0;  // this many entries survive a power loss
  // By position. All are complete.
  std::map<std::int64_t, std::vector<std::byte>> snapshots;
  bool is_in_doubt = false;  // this disk replaces a lost one, and has not caught up yet

  // The position and the term at the end of the first `count` entries.
  [[nodiscard]] std::int64_t PositionAfter(std::size_t count) const {
    return count == 0 ? 0 : log[count - 1]->position;
  }
  [[nodiscard]] std::int64_t TermAfter(std::size_t count) const {
    return count == 0 ? 0 : log[count - 1]->term;
  }
  void LosePower() { log.resize(synced); }
};

}  // namespace lockstep
