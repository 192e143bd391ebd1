#include "apps/capacity/capacity_model.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstddef>

#include "engine/matching_engine.h"
#include "net/web/web_limits.h"

namespace lockstep {
namespace {

constexpr double kNsPerCoreSecond = 1e9;
constexpr double kSecondsPerDay = 86'400;
// The plan uses this share of each thread, pool and network. The rest is headroom for bursts,
// snapshots and the minutes after a failure.
constexpr double kPlannedShare = 0.7;

// ---- figures from `lockstep bench` that a one-minute run on one machine cannot measure ----

// What replication adds to an order, from `bench reference` with three members and with one.
constexpr double kConsensusNs = 1'000;
constexpr double kConsensusOnSequencerNs = 500;
// Each loop of the binary gateway reads all events. That is this share of a lone loop's work.
constexpr double kShareOfEveryLoop = 0.125;
// A snapshot of a million resting orders takes 208 MB. A node keeps two snapshots, and up to
// six more for the event stream.
constexpr double kSnapshotBytesPerOrder = 208;
constexpr double kSnapshots = 8;
constexpr double kBytesPerConnection = 1'536;
// From `bench engine`: the engine's time for a futures order, in spot orders.
constexpr double kContractOrderFactor = 2.2;
// Includes the position's contract account and wallet (engine/perpetual/risk/risk_snapshot.h).
constexpr double kSnapshotBytesPerPosition = 152;
// The plan covers a market crash that liquidates half of all positions within a minute. Each
// liquidation costs as much as an order.
constexpr double kLiquidatedPerSecond = 0.5 / 60;
// Each funding payment adds one history row per position, which counts as an order.
constexpr double kFundingsPerDay = 3;

// Every node holds every API key (auth/key_table.h). This is the cost just after the table has
// grown. While a node reloads the keys, it holds a second table.
constexpr double kBytesPerKey = 250;
constexpr double kKeyTables = 2;
// The node's copy of the key feed (auth/feed/key_feed.h) also announces each account. The copy may
// grow to twice its size before the node writes a new one beside it.
constexpr double kCopyBytesPerKey = 160;
constexpr double kCopyBytesPerAccount = 24;
constexpr double kKeyCopies = 3;
// Accounts that are disabled, have their own fees or a trade group, or use countdownCancelAll have a
// row on every cluster.
constexpr double kShareOnEveryCluster = 0.01;
// How long the engine remembers the result of a REST request (limits::kRequestMemoryNs).
constexpr double kRequestSeconds = 120;
// Pages that change while a snapshot is being written are copied.
constexpr double kSnapshotMemory = 1.25;
constexpr double kNetworkBits = 10e9;
constexpr double kMaxGatewayLoops = 16;
constexpr double kWebSocketsPerEdge = 100'000;
// An edge reads each stream from two nodes, so that the loss of one leaves no gap.
constexpr double kReadTwice = 2;

double LargestPool(Pool pool) { return SizeOf(kLargestPools, pool); }

// The weighted average of REST and the binary protocol.
double Mixed(const MachineFigures& figures, const TargetLoad& load,
             std::int64_t OrderFigures::* field) {
  const double rest = load.rest_percent / 100;
  return rest * static_cast<double>(figures.rest.*field) +
         (1 - rest) * static_cast<double>(figures.sbe.*field);
}

// The busiest thread on a cluster's leader, and its time per order.
struct BusiestThread {
  const char* name;
  double ns;
};

// `engine_factor`: an order's engine time, in spot orders.
BusiestThread FindBusiestThread(const MachineFigures& figures, const TargetLoad& load,
                                double engine_factor = 1) {
  const double rest = load.rest_percent / 100;
  const double consensus = load.failures == 0 ? 0 : kConsensusOnSequencerNs;
  const std::vector<BusiestThread> threads = {
      {.name = "the engine thread",
       .ns = Mixed(figures, load, &OrderFigures::engine_ns) * engine_factor},
      {.name = "the sequencer thread",
       .ns = Mixed(figures, load, &OrderFigures::sequencer_ns) + consensus},
      {.name = "the market data thread", .ns = Mixed(figures, load, &OrderFigures::router_ns)},
      {.name = "the history thread", .ns = Mixed(figures, load, &OrderFigures::history_ns)},
      {.name = "the binary gateway threads",
       .ns = static_cast<double>(figures.sbe.gateway_ns) *
             (kShareOfEveryLoop + (1 - rest) * (1 - kShareOfEveryLoop) / kMaxGatewayLoops)},
      {.name = "the REST gateway threads",
       .ns = rest * static_cast<double>(figures.rest.gateway_ns) / kMaxGatewayLoops}};
  return *std::ranges::max_element(threads, {}, &BusiestThread::ns);
}

double AtLeastOne(double count) { return std::max(1.0, std::ceil(count)); }

std::uint32_t PoolFor(Pool pool, double used, double smallest) {
  return static_cast<std::uint32_t>(
      std::min(std::max(std::ceil(used / kPlannedShare), smallest), LargestPool(pool)));
}

// The load on one cluster: an equal share, or the busiest symbol's load if that is higher.
struct ClusterLoad {
  double orders_per_second;
  double average_orders_per_second;
  double open_orders;
  double symbols;
  double accounts;       // that have a row here
  double pairs;          // of an account and a symbol that it has traded
  double positions = 0;  // 0: the cluster has no perpetual contracts
};

// ---- the accounts' rows: docs/operate/clusters.md, "Where an account takes room" ----

double SymbolsPerAccount(const TargetLoad& load) {
  return std::min(load.symbols_per_account, load.symbols);
}

// The rows of a cluster on which `traders` accounts have had funds or orders.
double RowsFor(const TargetLoad& load, double traders) {
  return std::min(load.accounts, traders + kShareOnEveryCluster * load.accounts);
}

// At worst, each of an account's symbols is on another cluster, and its deposits go to yet another.
double SpotRows(const TargetLoad& load) { return load.accounts * (SymbolsPerAccount(load) + 1); }

// The rows of a cluster that has only the most popular symbol.
double PopularSymbolRows(const TargetLoad& load) {
  return RowsFor(load, load.accounts * std::max(load.popular_percent / 100,
                                                SymbolsPerAccount(load) / load.symbols));
}

double ClustersForAccounts(const TargetLoad& load) {
  const double room = kPlannedShare * LargestPool(Pool::kAccounts);
  if (load.accounts <= room) {
    return 1;
  }
  // If the rows that every cluster has leave little room, more clusters do not help.
  return SpotRows(load) / std::max(room - kShareOnEveryCluster * load.accounts, room / 2);
}

double Keys(const TargetLoad& load) { return load.keys > 0 ? load.keys : load.accounts; }

// ---- the futures cluster ----

ClusterLoad FuturesClusterLoad(const TargetLoad& load, double open_orders) {
  const double orders = load.orders_per_second * load.contract_percent / 100;
  const double positions = load.positions > 0 ? load.positions : load.accounts / 10;
  const double traders = load.accounts * load.contract_user_percent / 100;
  return {
      .orders_per_second = orders + positions * kLiquidatedPerSecond,
      .average_orders_per_second =
          orders * load.average_percent / 100 + positions * kFundingsPerDay / kSecondsPerDay,
      .open_orders = open_orders,
      .symbols = load.contracts,
      .accounts = RowsFor(load, std::max(traders, positions / load.contracts)),
      .pairs = std::max(positions, traders * std::min(load.symbols_per_account, load.contracts)),
      .positions = positions};
}

// The contracts share margin, so they must all be in one cluster.
std::vector<PlannedLimit> FuturesClusterLimits(const MachineFigures& figures,
                                               const TargetLoad& load, const ClusterLoad& cluster) {
  const BusiestThread busiest = FindBusiestThread(figures, load, kContractOrderFactor);
  const std::string remedy = "perpetual contracts cannot be split among clusters: ";
  return {{.what = fmt::format("{} of the futures cluster, in a crash", busiest.name),
           .remedy = remedy + "use faster cores, and `threads = \"dedicated\"`",
           .growth = kPlannedShare * kNsPerCoreSecond / busiest.ns / cluster.orders_per_second},
          {.what = "the contracts and positions of the futures cluster",
           .remedy = remedy + "run separate exchanges",
           .growth = std::min(LargestPool(Pool::kSymbols) / cluster.symbols,
                              LargestPool(Pool::kAccountSymbols) / cluster.pairs)},
          {.what = "the accounts of the futures cluster",
           .remedy = remedy + "run separate exchanges",
           .growth = LargestPool(Pool::kAccounts) / cluster.accounts}};
}

// ---- nodes ----

PoolSizes PoolsFor(const TargetLoad& load, const ClusterLoad& cluster) {
  PoolSizes sizes = EngineLimits().Sizes();
  const auto set = [&sizes](Pool pool, double used) {
    auto& size = sizes[static_cast<std::size_t>(pool)];
    size = PoolFor(pool, used, size);
  };
  set(Pool::kAccounts, cluster.accounts);
  set(Pool::kAssets, cluster.symbols);
  set(Pool::kSymbols, cluster.symbols);
  set(Pool::kOrders, cluster.open_orders);
  set(Pool::kAccountSymbols, cluster.pairs);
  set(Pool::kRequests, cluster.orders_per_second * load.rest_percent / 100 * kRequestSeconds);
  return sizes;
}

double EngineMemory(const PoolSizes& sizes, const MachineFigures& figures,
                    const ClusterLoad& cluster) {
  EngineLimits limits;
  limits.SetSizes(sizes);
  const std::size_t contract_bytes =
      cluster.positions > 0 ? MatchingEngine::MemoryOfContracts(limits) : 0;
  // The cost of open orders is measured instead, and includes their copy in market data.
  limits.max_orders = 1;
  return static_cast<double>(MatchingEngine::MemoryWhenFull(limits) + contract_bytes) +
         cluster.open_orders * static_cast<double>(figures.memory_per_open_order);
}

// Leaves the name and count empty. `messages`: per second, to subscribers or edges.
PlannedPart PlanNode(const MachineFigures& figures, const TargetLoad& load,
                     const ClusterLoad& cluster, double messages) {
  // The measurement ends before history's compaction begins, which costs about as much as its thread.
  const double order_ns = Mixed(figures, load, &OrderFigures::all_ns) +
                          Mixed(figures, load, &OrderFigures::history_ns) +
                          (load.failures == 0 ? 0 : kConsensusNs) +
                          Mixed(figures, load, &OrderFigures::engine_ns) *
                              (cluster.positions > 0 ? kContractOrderFactor - 1 : 0);
  const double to_members =
      2 * load.failures * LogBytesPerSecond(figures, cluster.orders_per_second);
  const double out_bits =
      8 * (cluster.orders_per_second * Mixed(figures, load, &OrderFigures::sent_bytes) +
           to_members + messages * static_cast<double>(figures.message_bytes));
  const double in_bits =
      8 * cluster.orders_per_second * Mixed(figures, load, &OrderFigures::received_bytes);
  const double snapshot_bytes = kSnapshotBytesPerOrder * (cluster.open_orders + cluster.accounts) +
                                kSnapshotBytesPerPosition * cluster.positions;
  return {
      .name = {},
      .count = 0,
      .cores = std::max(2.0, std::ceil((cluster.orders_per_second * order_ns +
                                        messages * static_cast<double>(figures.message_ns)) /
                                       kNsPerCoreSecond / kPlannedShare)),
      .memory_bytes = kSnapshotMemory * (static_cast<double>(figures.process_memory) +
                                         EngineMemory(PoolsFor(load, cluster), figures, cluster)) +
                      kKeyTables * Keys(load) * kBytesPerKey,
      // A node keeps a day of log for a member that is down.
      .disk_bytes =
          (LogBytesPerSecond(figures, cluster.average_orders_per_second) * kSecondsPerDay +
           load.days * kSecondsPerDay * cluster.average_orders_per_second *
               static_cast<double>(figures.history_bytes_per_order) +
           kSnapshots * snapshot_bytes +
           kKeyCopies * (Keys(load) * kCopyBytesPerKey + load.accounts * kCopyBytesPerAccount)) /
          kPlannedShare,
      .network_bits = std::max(in_bits, out_bits)};
}

}  // namespace

double MaxOrdersPerCluster(const MachineFigures& figures, const TargetLoad& load) {
  return kPlannedShare * kNsPerCoreSecond / FindBusiestThread(figures, load).ns;
}

double LogBytesPerSecond(const MachineFigures& figures, double orders_per_second) {
  // All orders that arrive during one sync share the next entry.
  const double syncs_per_second =
      kNsPerCoreSecond / std::max(1.0, static_cast<double>(figures.sync_ns));
  const double entries = std::min(orders_per_second, syncs_per_second);
  return orders_per_second * static_cast<double>(figures.log_bytes_per_order) +
         entries * static_cast<double>(figures.log_bytes_per_entry);
}

CapacityPlan MakeCapacityPlan(const MachineFigures& figures, const TargetLoad& load) {
  CapacityPlan plan;
  const double max_per_cluster = MaxOrdersPerCluster(figures, load);
  const double open_orders = load.open_orders > 0 ? load.open_orders : load.accounts / 10;
  const double contract_share = load.contracts > 0 ? load.contract_percent / 100 : 0;
  const double spot_orders = load.orders_per_second * (1 - contract_share);
  const double spot_open_orders = open_orders * (1 - contract_share);
  const double busiest = spot_orders * load.busiest_percent / 100;
  plan.members = 2 * load.failures + 1;
  const double spot_pairs = load.accounts * SymbolsPerAccount(load);
  const double spot_clusters = AtLeastOne(std::max(
      {spot_orders / max_per_cluster, load.symbols / (kPlannedShare * LargestPool(Pool::kSymbols)),
       spot_open_orders / (kPlannedShare * LargestPool(Pool::kOrders)), ClustersForAccounts(load),
       spot_pairs / (kPlannedShare * LargestPool(Pool::kAccountSymbols))}));
  const double average_rows = RowsFor(load, SpotRows(load) / spot_clusters);
  plan.clusters = spot_clusters + (load.contracts > 0 ? 1 : 0);
  const double nodes = plan.clusters * plan.members;
  const ClusterLoad cluster = {
      .orders_per_second = std::max(spot_orders / spot_clusters, busiest),
      .average_orders_per_second = spot_orders * load.average_percent / 100 / spot_clusters,
      .open_orders = spot_open_orders / spot_clusters,
      .symbols = std::ceil(load.symbols / spot_clusters),
      .accounts = std::max(average_rows, PopularSymbolRows(load)),
      .pairs = std::max(spot_pairs / spot_clusters, PopularSymbolRows(load))};

  // ---- edges: only if the nodes cannot serve all subscribers themselves ----
  const auto sockets = static_cast<double>(WebLimits().max_connections) * kPlannedShare;
  const double messages = load.subscribers * load.messages_per_second;
  const auto message_bits = static_cast<double>(figures.message_bytes) * 8;
  const double message_cores =
      messages * static_cast<double>(figures.message_ns) / kNsPerCoreSecond / kPlannedShare;
  double edges = 0;
  double node_messages = messages / nodes;
  if (plan.clusters > 1 || load.subscribers / nodes > sockets) {
    edges = AtLeastOne(std::max({load.subscribers / (kWebSocketsPerEdge * kPlannedShare),
                                 message_cores / kMaxGatewayLoops,
                                 messages * message_bits / kNetworkBits / kPlannedShare})) +
            load.failures;
    const double streams =
        edges * std::min(load.symbols + load.contracts, load.subscribers / edges);
    node_messages = kReadTwice * streams * load.messages_per_second / nodes;
  }

  // ---- nodes ----
  plan.pools = PoolsFor(load, cluster);
  plan.log_bytes_per_day =
      LogBytesPerSecond(figures, cluster.average_orders_per_second) * kSecondsPerDay;
  PlannedPart node = PlanNode(figures, load, cluster, node_messages);
  node.name = load.failures == 0 ? "exchange" : "node";
  node.count = spot_clusters * plan.members;
  plan.parts.push_back(node);
  if (load.contracts > 0) {
    const ClusterLoad contracts = FuturesClusterLoad(load, open_orders * contract_share);
    plan.contract_pools = PoolsFor(load, contracts);
    PlannedPart other = PlanNode(figures, load, contracts, node_messages);
    other.name = "futures " + node.name;
    other.count = plan.members;
    plan.parts.push_back(other);
    plan.limits = FuturesClusterLimits(figures, load, contracts);
    // The machine limits apply to the larger of the two kinds of node.
    node.cores = std::max(node.cores, other.cores);
    node.memory_bytes = std::max(node.memory_bytes, other.memory_bytes);
    node.network_bits = std::max(node.network_bits, other.network_bits);
  }
  if (edges > 0) {
    plan.parts.push_back({.name = "edge",
                          .count = edges,
                          .cores = AtLeastOne(message_cores / (edges - load.failures)) + 1,
                          .memory_bytes = static_cast<double>(figures.process_memory) +
                                          load.subscribers / edges * kBytesPerConnection,
                          .disk_bytes = 0,
                          .network_bits = messages / edges * message_bits});
  }
  if (plan.clusters > 1) {
    plan.parts.push_back({.name = "Coordinator",
                          .count = load.failures + 1.0,
                          .cores = 1,
                          .memory_bytes = static_cast<double>(figures.process_memory),
                          .disk_bytes = 0,
                          .network_bits = 0});
  }

  // ---- bottlenecks ----
  const std::vector<PlannedLimit> limits = {
      {.what = fmt::format("{} of a cluster", FindBusiestThread(figures, load).name),
       .remedy = "add a cluster, and place symbols there",
       .growth = spot_clusters * max_per_cluster / spot_orders},
      {.what = "the market with the most orders",
       .remedy = "one market cannot be split: use faster cores, and `threads = \"dedicated\"`",
       .growth = max_per_cluster / busiest},
      {.what = "the accounts of a cluster",
       .remedy = "add clusters, and spread new symbols and deposits over them",
       .growth = LargestPool(Pool::kAccounts) / average_rows},
      {.what = "the accounts that trade the most popular symbol",
       .remedy = "one market cannot be split: run separate exchanges for groups of users",
       .growth = LargestPool(Pool::kAccounts) / PopularSymbolRows(load)},
      {.what = "the cores of a machine like this one",
       .remedy = fmt::format("use machines with {:.0f} cores for the nodes", node.cores),
       .growth = static_cast<double>(figures.cores) / node.cores},
      {.what = "the memory of a machine like this one",
       .remedy = fmt::format("use machines with {:.0f} GiB for the nodes",
                             std::ceil(node.memory_bytes / (1 << 30))),
       .growth = static_cast<double>(figures.memory_bytes) / node.memory_bytes},
      {.what = "the network of a node",
       .remedy = "let each edge serve few symbols, so that it reads fewer streams; or add clusters",
       .growth = kPlannedShare * kNetworkBits / node.network_bits}};
  plan.limits.insert(plan.limits.end(), limits.begin(), limits.end());
  std::ranges::sort(plan.limits, {}, &PlannedLimit::growth);
  return plan;
}

}  // namespace lockstep
