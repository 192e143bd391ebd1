// A simulation run: one or two clusters, their clients, and the injected faults. It runs the
// production engine, gateway and client code on one thread, in virtual time, from one seed.
//
// After each step, the run checks the invariants in docs/internals/simulation.md. The first
// violation ends it.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "auth/key_table.h"
#include "client/credentials.h"
#include "testing/simulation/client.h"
#include "testing/simulation/cluster.h"
#include "testing/simulation/coordinator.h"
#include "testing/simulation/fix_book.h"
#include "testing/simulation/fix_trader.h"
#include "testing/simulation/migration_book.h"
#include "testing/simulation/network.h"
#include "testing/simulation/pace.h"
#include "testing/simulation/perpetual_market.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/simulated_custody.h"
#include "testing/simulation/simulated_reversals.h"
#include "testing/simulation/symbol_migrator.h"
#include "testing/simulation/timeline.h"
#include "testing/simulation/transfer_book.h"
#include "testing/simulation/verdict.h"

namespace lockstep::simulation {

// An outage begins after a quarter of the run, and must end before the run does.
inline constexpr std::int64_t kOutageNs = 300 * kNsPerSecond;
enum class Outage : std::uint8_t {
  kNone,
  kOfFixClients,  // the other clients keep trading
  kOfAllNodes,    // only FIX clients trade, because a binary client's retry is safe for just 120 s
};

struct SimulationOptions {
  std::uint64_t seed = 1;
  // How long faults are injected, in virtual time. After that, the clusters must recover.
  std::int64_t duration_ns = 20'000'000'000;
  std::int32_t clusters = 1;  // 1 or 2
  Pace pace = {};
  std::int32_t members = 3;   // per cluster
  std::int32_t traders = 4;   // per cluster; all clusters use the same account ids
  bool has_contract = false;  // a perpetual contract, on the last cluster
  bool has_custody = false;   // deposits and withdrawals, on the first cluster
  bool has_fix = false;       // durable FIX sessions and more leader crashes, on the first cluster
  Outage outage = Outage::kNone;  // requires has_fix
  bool loses_disks = false;
  Planted planted = Planted::kNothing;
  bool prints_events = false;  // on stderr
};

struct SimulationReport {
  std::string fault;  // empty: none
  std::int64_t ended_ns = 0;
  std::uint64_t hash = 0;  // equal in every run with the same options
  std::uint64_t commands = 0;
  std::uint64_t trades = 0;
  std::uint64_t transfers = 0;
  std::uint64_t migrations = 0;    // symbol migrations
  std::uint64_t liquidations = 0;  // including takeovers
  std::uint64_t deleveragings = 0;
  std::uint64_t haircuts = 0;
  std::uint64_t restrictions = 0;
  std::uint64_t fundings = 0;  // funding payments
  std::uint64_t payouts = 0;   // paid withdrawals
  std::uint64_t responses = 0;
  std::uint64_t repeated = 0;
  std::uint64_t sent_again = 0;
  std::uint64_t crashes = 0;
  std::uint64_t leader_crashes = 0;
  std::uint64_t events = 0;
  FixTotals fix = {};
};

class SimulationRun {
 public:
  explicit SimulationRun(const SimulationOptions& options);
  SimulationRun(const SimulationRun&) = delete;
  SimulationRun& operator=(const SimulationRun&) = delete;

  [[nodiscard]] SimulationReport Run();

 private:
  // A cluster and its clients.
  struct Market {
    std::unique_ptr<SimulatedCluster> cluster;
    std::vector<std::unique_ptr<SimulatedClient>> clients = {};  // the operator comes first
    std::size_t steps = 0;                                       // completed operator requests
    std::uint64_t deposits = 0;
  };

  void AddClients(Market& market);
  void AddFixTraders(Market& market);
  void BeginOutage();
  [[nodiscard]] Credentials AddKey(const std::string& name, AccountId account,
                                   std::uint32_t permissions);
  [[nodiscard]] std::size_t AssetsOf(const Market& market) const;
  [[nodiscard]] std::size_t StepsToOpen(const Market& market) const;
  [[nodiscard]] std::span<const std::byte> NextOperatorRequest(Market& market,
                                                               CommandBuilder& commands);
  [[nodiscard]] std::span<const std::byte> NextTraderRequest(const Market& market,
                                                             const SimulatedClient& client,
                                                             CommandBuilder& commands);
  [[nodiscard]] std::span<const std::byte> RandomOrderList(std::uint32_t symbol, std::int64_t price,
                                                           std::int64_t quantity,
                                                           CommandBuilder& commands);
  // Whether all clusters have these rules.
  [[nodiscard]] bool HasRules(std::uint32_t rules) const;
  // The number of the market's symbols, including the migrating one.
  [[nodiscard]] std::uint32_t SymbolsOf(const Market& market) const;
  [[nodiscard]] std::shared_ptr<const PartitionState> MapFor(const std::string& cluster);
  void PublishMap();
  void ScheduleTransfers();
  void ScheduleAuctions();
  void ScheduleProfileChanges();
  void Repair();
  // Describes what has not recovered yet after Repair; empty if everything has.
  [[nodiscard]] std::string Missing();

  const SimulationOptions options_;
  Timeline timeline_;
  Verdict verdict_;
  TransferBook transfer_book_;
  MigrationBook migrations_;
  RequestBook requests_;
  FixBook fix_book_;
  Network network_;
  KeyTable keys_;
  std::vector<Market> markets_;
  std::vector<std::unique_ptr<SimulatedCoordinator>> coordinators_;
  std::vector<std::unique_ptr<SymbolMigrator>> migrators_;
  std::vector<std::unique_ptr<FixTrader>> fix_traders_;
  std::unique_ptr<PerpetualMarket> perpetual_;     // null: no contract
  std::unique_ptr<SimulatedCustody> custody_;      // null: no custody
  std::unique_ptr<SimulatedReversals> reversals_;  // null: no contract
  std::uint64_t epoch_ = 0;                        // of the last map
  bool is_repaired_ = false;
};

}  // namespace lockstep::simulation
