// Estimates how many machines a load needs, and which limit it hits first as it grows.
// docs/operate/capacity.md explains the model.
//
// A pure function of the measured figures and the target load.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "apps/capacity/machine_figures.h"
#include "engine/config/pool_sizes.h"

namespace lockstep {

struct TargetLoad {
  double accounts = 100'000;          // registered
  double orders_per_second = 10'000;  // at the peak; cancels and amends count as orders
  double symbols = 100;
  double subscribers = 10'000;      // market data WebSockets
  double days = 30;                 // retention of orders and trades
  int failures = 1;                 // simultaneous node failures that a cluster survives
  double rest_percent = 50;         // share of orders; the rest use the binary protocol
  double busiest_percent = 10;      // the busiest symbol's share of orders
  double average_percent = 20;      // average daily rate, relative to the peak
  double open_orders = 0;           // 0: one per ten accounts
  double messages_per_second = 10;  // per subscriber
  double contracts = 0;             // perpetual contracts, in addition to `symbols`
  double contract_percent = 50;     // the contracts' share of orders, if there are any
  double positions = 0;             // across all contracts; 0: one per ten accounts
  double keys = 0;                  // API keys; 0: one per account
  // Rows are never removed, so these count everything that accounts have ever traded.
  double symbols_per_account = 4;
  double popular_percent = 10;        // share of accounts that trade the most popular symbol
  double contract_user_percent = 10;  // share of accounts that use the contracts
};

// One kind of machine.
struct PlannedPart {
  std::string name;
  double count = 0;
  // Per machine:
  double cores = 0;
  double memory_bytes = 0;
  double disk_bytes = 0;
  double network_bits = 0;  // per second, in the busier direction
};

// A resource that runs out at `growth` times the target load. Below 1, the load does not fit.
struct PlannedLimit {
  std::string what;
  std::string remedy;
  double growth = 0;
};

struct CapacityPlan {
  double clusters = 0;
  int members = 0;  // per cluster
  std::vector<PlannedPart> parts;
  std::vector<PlannedLimit> limits;  // tightest first; never empty
  double log_bytes_per_day = 0;      // written by each node on an average day
  PoolSizes pools{};                 // the sizes for [engine]
  // Pool sizes for the futures cluster, if there is one. `clusters` includes that cluster.
  std::optional<PoolSizes> contract_pools;
};

// The figures and the load must be positive.
[[nodiscard]] CapacityPlan MakeCapacityPlan(const MachineFigures& figures, const TargetLoad& load);

// Orders per second that one cluster sustains with this mix, as limited by its busiest thread.
[[nodiscard]] double MaxOrdersPerCluster(const MachineFigures& figures, const TargetLoad& load);

// Log bytes written per second at this order rate. At lower rates, fewer orders share an entry.
[[nodiscard]] double LogBytesPerSecond(const MachineFigures& figures, double orders_per_second);

}  // namespace lockstep
