// A Coordinator of a simulated world that moves a symbol from one cluster to the other and back. It
// gives each log the commands of docs/matching.md, "Moves of symbols", in their order. It remembers
// nothing but a copy of the symbol, which it may lose. Its commands arrive late, twice, or not
// at all.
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
  SymbolMigrator(SimulatedCluster& a, SimulatedCluster& b, MigrationBook& moves, Timeline& timeline,
                 Planted planted);
  SymbolMigrator(const SymbolMigrator&) = delete;
  SymbolMigrator& operator=(const SymbolMigrator&) = delete;

  // From now on no further move begins.
  void Finish() { is_finishing_ = true; }

 private:
  struct Copy {
    std::uint64_t number = 0;  // of the move; 0: there is no copy
    bool is_frozen = false;    // it has the last state of the source
    MigrationBook::Said said;  // hash and count of the parts
    std::vector<std::vector<char>> parts;
    std::vector<std::vector<char>> rest;
    std::vector<std::vector<char>> requests;
  };

  void Look();
  void GoOn();
  void Export(SimulatedCluster& from, SimulatedCluster& to);
  void TakeCopy(const SimulatedCluster& from, std::uint64_t number);
  [[nodiscard]] std::vector<Command> MissingParts(const SimulatedCluster& to) const;
  // Late, twice, or not at all.
  void Change(std::function<void()> change);
  void Send(SimulatedCluster& cluster, std::vector<Command> commands);

  SimulatedCluster& a_;
  SimulatedCluster& b_;
  MigrationBook& moves_;
  Timeline& timeline_;
  const Planted planted_;
  Copy copy_;
  std::uint64_t calls_off_ = 0;  // this move
  bool is_finishing_ = false;
};

}  // namespace lockstep::simulation
