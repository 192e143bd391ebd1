// Keeps older snapshots, and with them older log, for the readers of the event stream.
//
// A restart needs only the two newest snapshots. The folder snapshots/kept has hard links to a few
// earlier ones, at least `keep_bytes` / 4 apart, so that a replay to any cursor is short. A restore
// replaces them together with the other snapshots.
// Half-failure: each step adds or removes one link, and any set of links is valid.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

class KeptSnapshots {
 public:
  // `keep_bytes`: how much log before the newest snapshot must stay.
  KeptSnapshots(const std::string& data_directory, std::int64_t keep_bytes);

  [[nodiscard]] static std::string DirectoryIn(const std::string& data_directory);
  // Where a promoted standby keeps its earlier data, whose log ends at the seed's position.
  [[nodiscard]] static std::string PredecessorIn(const std::string& data_directory,
                                                 std::int64_t seed_position);

  // Call before any log is removed. Returns the position from which readers need the log, or
  // INT64_MAX if they need none. An error also returns INT64_MAX, because trading has priority.
  [[nodiscard]] std::int64_t Update() const;

 private:
  [[nodiscard]] Result<std::int64_t> LinkAndThin() const;
  void RemovePredecessorBefore(std::int64_t position) const;

  const std::string snapshots_;
  const std::string kept_;
  const std::int64_t keep_bytes_;
};

}  // namespace lockstep
