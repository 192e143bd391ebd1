// How many machines a load needs, and what gives out first when the load grows. docs/capacity.md
// explains the model.
//
// A pure function of the measured figures and the wanted load.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/config/pool_sizes.h"
#include "planning/machine_figures.h"

namespace lockstep {

struct WantedLoad {
  double accounts = 100'000;
  double orders_per_second = 10'000;  // at the peak; cancels and amends count as orders
  double symbols = 100;
  double subscribers = 10'000;      // WebSockets with market data
  double days = 30;                 // for which orders and trades are kept
  int failures = 1;                 // nodes of a cluster that may fail at the same time
  double rest_percent = 50;         // of the orders; the others use the binary protocol
  double busiest_percent = 10;      // of the orders: those for the busiest symbol
  double average_percent = 20;      // an average day's rate, of the peak
  double open_orders = 0;           // 0: one for each ten accounts
  double messages_per_second = 10;  // to each subscriber
  double contracts = 0;             // perpetual ones, besides the symbols
  double contract_percent = 50;     // of the orders, if there are any contracts
  double holdings = 0;              // in all contracts; 0: one for each ten accounts
};

// One kind of machine.
struct PlannedPart {
  std::string name;
  double count = 0;
  // Of each machine:
  double cores = 0;
  double memory_bytes = 0;
  double disk_bytes = 0;
  double network_bits = 0;  // a second, in the busier direction
};

// Something that is full at `growth` times the wanted load. Below 1: the load is not possible.
struct PlannedLimit {
  std::string what;
  std::string remedy;
  double growth = 0;
};

struct CapacityPlan {
  double clusters = 0;
  int members = 0;  // of each cluster
  std::vector<PlannedPart> parts;
  std::vector<PlannedLimit> limits;  // the first to be reached first; never empty
  double log_bytes_per_day = 0;      // written by each node on an average day
  PoolSizes pools{};                 // the sizes for [engine]
  // Those of the cluster with the perpetual contracts, which `clusters` counts. Nothing: there is none.
  std::optional<PoolSizes> contract_pools;
};

// Requires figures and a load above 0.
[[nodiscard]] CapacityPlan MakeCapacityPlan(const MachineFigures& figures, const WantedLoad& load);

// Orders a second that one cluster can take of this mix, by its busiest thread.
[[nodiscard]] double OrdersOfOneCluster(const MachineFigures& figures, const WantedLoad& load);

// Bytes of the log that `orders_per_second` write in a second. The fewer there are, the fewer share
// an entry.
[[nodiscard]] double LogBytesPerSecond(const MachineFigures& figures, double orders_per_second);

}  // namespace lockstep
