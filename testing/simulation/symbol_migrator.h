// A simulated Coordinator that migrates a symbol back and forth between two clusters. It sends the
// migration commands of docs/reference/matching.md §12 in order. Its only state is a copy of the
// symbol, which it may lose. Its commands arrive late, twice or not at all.
//
// Threads: one.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "testing/simulation/cluster.h"
#include "testing/simulation/migration_book.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/timeline.h"
#include "testing/simulation/transfer_commands.h"

namespace lockstep::simulation {

class SymbolMigrator {
 public:
  SymbolMigrator(SimulatedCluster& a, SimulatedCluster& b, MigrationBook& migrations,
                 Timeline& timeline, Planted planted);
  SymbolMigrator(const SymbolMigrator&) = delete;
  SymbolMigrator& operator=(const SymbolMigrator&) = delete;

  // Stops starting new migrations.
  void Finish() { is_finishing_ = true; }

 private:
  struct Copy {
    std::uint64_t number = 0;          // of the migration; 0: no copy
    bool is_frozen = false;            // the copy has the source's final state
    MigrationBook::SymbolState state;  // hash and count of the parts
    std::vector<std::vector<char>> parts;
    std::vector<std::vector<char>> rest;
    std::vector<std::vector<char>> requests;
  };

  void Poll();
  void Advance();
  void Export(SimulatedCluster& from, SimulatedCluster& to);
  void TakeCopy(const SimulatedCluster& from, std::uint64_t number);
  [[nodiscard]] std::vector<Command> MissingParts(const SimulatedCluster& to) const;
  // Applies the change late, twice or not at all.
  void Change(std::function<void()> change);
  void Send(SimulatedCluster& cluster, std::vector<Command> commands);

  SimulatedCluster& a_;
  SimulatedCluster& b_;
  MigrationBook& migrations_;
  Timeline& timeline_;
  const Planted planted_;
  Copy copy_;
  std::uint64_t aborting_ = 0;  // the number of the migration to abort
  bool is_finishing_ = false;
};

}  // namespace lockstep::simulation
