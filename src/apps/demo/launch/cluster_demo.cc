#include "apps/demo/launch/cluster_demo.h"

#include <fmt/format.h>
#include <signal.h>

#include <chrono>
#include <cstdio>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "apps/demo/launch/demo_clusters.h"
#include "apps/demo/launch/demo_directory.h"
#include "apps/demo/launch/demo_perpetual.h"
#include "apps/demo/launch/demo_ports.h"
#include "apps/demo/launch/demo_processes.h"
#include "apps/demo/launch/demo_timer.h"
#include "apps/demo/launch/failover_drill.h"
#include "apps/demo/launch/keyboard.h"
#include "base/os/shell_command.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "client/routing/partition_map.h"

namespace lockstep {
namespace {

constexpr int kUsualEdgePort = 8000;
// Long enough to see the others go on without a process.
constexpr std::chrono::seconds kRestartDelay{3};
constexpr std::chrono::seconds kMapInterval{1};

constexpr std::string_view kClusterGuide = R"(
Three clusters are running: bots trade BTCUSDT on A, ETHUSDT on B, and the perpetual BTCUSDT.P on C.
   trade in your browser http://{edge}
   one address for all   http://{edge}/api/v3   http://{edge}/fapi/v1   ws://{edge}/stream?streams=btcusdt@trade/ethusdt@trade
   A, B, C               http://{a}   http://{b}   http://{c}   (each redirects requests for the others' symbols)
   operate the clusters  http://{coordinator}   (migrate a symbol between them)
   operator console      http://{coordinator}/ops   log in with the key in {data}/operator-key.env
   partition map         http://{coordinator}/coordinator/v1/map
   users and their keys  http://{auth}/auth/v1
   keys                  {data}/keys/dev-keys.json   (maker, taker, admin)
   output                {data}/*.log {data}/[ABC]/*.log

Try, in another terminal:
   curl -s 'http://{edge}/api/v3/ticker/price'
   curl -sL 'http://{a}/api/v3/depth?symbol=ETHUSDT'     # queries the wrong cluster, which redirects
   {admin} symbol status ETHUSDT HALT
   {admin} symbol move BTCUSDT --to B     # with open orders and history
   kill -9 {pid}     # a node of A: B is not affected, and the demo restarts the node

)";

template <class... Values>
void Announce(fmt::format_string<Values...> format, Values&&... values) {
  std::puts(fmt::format(format, std::forward<Values>(values)...).c_str());
  std::fflush(stdout);
}

class ClusterDemo {
 public:
  ClusterDemo(const DemoOptions& options, int first_port, const std::atomic<bool>& stop)
      : options_(options),
        stop_(stop),
        processes_(options.directory, stop),
        clusters_(processes_, options.directory, first_port, options.nodes) {}

  Status Run() {
    Announce("starting an Auth service, {} nodes, a Coordinator and an edge", 3 * options_.nodes);
    LOCKSTEP_RETURN_IF_ERROR(clusters_.Start());
    LOCKSTEP_RETURN_IF_ERROR(StartClients());
    PrintGuide();
    Keyboard keyboard;
    for (const DemoTimer timer(options_.seconds, stop_); !timer.IsOver();) {
      const std::optional<char> key = keyboard.Read(kDemoWatchInterval);
      if (options_.nodes > 1 && (key == 'k' || key == 'K')) {
        LOCKSTEP_RETURN_IF_ERROR(KillLeader());
      }
      LOCKSTEP_RETURN_IF_ERROR(RestartWhatWasKilled());
      if (Time::now() >= next_map_time_) {
        LOCKSTEP_RETURN_IF_ERROR(FollowMap());
      }
    }
    return Status::Ok();
  }

 private:
  using Time = std::chrono::steady_clock;

  [[nodiscard]] std::string KeysPath() const {
    return clusters_.keys_directory() + "/dev-keys.json";
  }
  static std::string BotsName(std::string_view cluster) { return fmt::format("{}/bots", cluster); }

  Status StartClients() {
    LOCKSTEP_RETURN_IF_ERROR(FollowMap());
    for (const char* const cluster : {"A", "B"}) {
      LOCKSTEP_RETURN_IF_ERROR(processes_.AwaitReady(BotsName(cluster)));
    }
    LOCKSTEP_RETURN_IF_ERROR(processes_.Start(
        "feeder", DemoFeederCommand(clusters_.edge(), clusters_.keys_directory())));
    return processes_.Start("perpetual-bots", {"bots", "--http", clusters_.edge(), "--keys",
                                               KeysPath(), "--symbol", "BTCUSDT.P"});
  }

  // The spot bots talk to one cluster each, so they start again after a migration.
  Status FollowMap() {
    next_map_time_ = Time::now() + kMapInterval;
    const auto map = clusters_.FetchMap();
    if (!map) {
      return spot_owners_.empty() ? map.error() : Status::Ok();
    }
    std::map<std::string, std::string> owners;
    for (const PlacedSymbol& placed : map->symbols) {
      if (placed.symbol == "BTCUSDT" || placed.symbol == "ETHUSDT") {
        owners[placed.symbol] = placed.cluster;
      }
    }
    if (owners == spot_owners_) {
      return Status::Ok();
    }
    spot_owners_ = owners;
    for (const std::string_view cluster : kDemoClusterNames) {
      processes_.Stop(BotsName(cluster));
      restart_times_.erase(BotsName(cluster));
      if (owners["BTCUSDT"] != cluster && owners["ETHUSDT"] != cluster) {
        continue;
      }
      std::string addresses = clusters_.HttpAddress(cluster, 0);
      for (int member = 1; member < options_.nodes; ++member) {
        addresses += "," + clusters_.HttpAddress(cluster, member);
      }
      LOCKSTEP_RETURN_IF_ERROR(processes_.Start(
          BotsName(cluster), {"demo", "trade", "--http", addresses, "--keys", KeysPath()}));
    }
    return Status::Ok();
  }

  void PrintGuide() {
    const std::string admin = fmt::format("{} admin --http {} --keys {}", ProgramCommand(),
                                          clusters_.coordinator(), ShellWord(KeysPath()));
    fmt::print(fmt::runtime(kClusterGuide), fmt::arg("edge", clusters_.edge()),
               fmt::arg("a", clusters_.HttpAddress("A", 0)),
               fmt::arg("b", clusters_.HttpAddress("B", 0)),
               fmt::arg("c", clusters_.HttpAddress("C", 0)),
               fmt::arg("coordinator", clusters_.coordinator()), fmt::arg("auth", clusters_.auth()),
               fmt::arg("data", options_.directory), fmt::arg("admin", admin),
               fmt::arg("pid", processes_.Get(DemoClusters::NodeName("A", 0)).pid));
    if (options_.nodes > 1) {
      Announce("Press k to kill the leader of {} while orders flow.", kDrillSymbol);
    }
  }

  // A client may give up while the user keeps a server down. A server that fails ends the demo.
  Status RestartWhatWasKilled() {
    while (const DemoProcess* const exited = processes_.TakeExited()) {
      const bool is_client = exited->name.ends_with("bots") || exited->name == "feeder";
      if (!is_client && exited->exit_code != 0 && exited->exit_code != 128 + SIGKILL) {
        return processes_.ExitError(*exited);
      }
      Announce("{} has exited with {}, and restarts in {} s", exited->name, exited->exit_code,
               kRestartDelay.count());
      restart_times_[exited->name] = Time::now() + kRestartDelay;
    }
    for (auto entry = restart_times_.begin(); entry != restart_times_.end();) {
      if (entry->second > Time::now()) {
        ++entry;
        continue;
      }
      LOCKSTEP_RETURN_IF_ERROR(Restart(entry->first));
      entry = restart_times_.erase(entry);
    }
    return Status::Ok();
  }

  Status Restart(const std::string& name) {
    return processes_.Start(name, DemoCommand(processes_.Get(name).command));
  }

  Result<int> AwaitSettledLeader(const std::string& cluster) {
    std::optional<int> leader;
    Status restarted;
    LOCKSTEP_RETURN_IF_ERROR(
        processes_.Await("all nodes of " + cluster + " to follow a leader", [&] {
          restarted = RestartWhatWasKilled();
          leader = clusters_.SettledLeader(cluster);
          return leader || !restarted.ok();
        }));
    LOCKSTEP_RETURN_IF_ERROR(restarted);
    return leader.value_or(0);
  }

  Status KillLeader() {
    const std::string cluster = spot_owners_[std::string(kDrillSymbol)];
    const auto keys = ReadKeysFile(KeysPath());
    const auto leader = AwaitSettledLeader(cluster);
    if (!keys || !leader) {
      return keys ? leader.error() : keys.error();
    }
    std::optional<int> killed;
    const auto result = RunFailoverDrill(clusters_.edge(), keys->taker, [&] {
      // A busy machine may have caused an election meanwhile.
      killed = clusters_.SettledLeader(cluster).value_or(*leader);
      processes_.Kill(DemoClusters::NodeName(cluster, *killed));
      Announce("\nkill -9 of node {}, the leader of cluster {}", *killed, cluster);
    });
    if (!result) {
      Announce("the drill's orders failed: {}", result.error().message());
    } else {
      Announce("   trading paused for {} ms", result->pause_ns / kNsPerMs);
      Announce("   {} of {} acknowledged orders survived, and {} executed twice", result->survived,
               result->acknowledged, result->duplicated);
      if (!result->IsClean()) {
        return {StatusCode::kCorruption, "the failover has lost or repeated an order"};
      }
    }
    if (!killed) {
      return Status::Ok();
    }
    LOCKSTEP_RETURN_IF_ERROR(Restart(DemoClusters::NodeName(cluster, *killed)));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto next, AwaitSettledLeader(cluster));
    Announce("   node {} is back, and node {} leads", *killed, next);
    return Status::Ok();
  }

  const DemoOptions& options_;
  const std::atomic<bool>& stop_;
  DemoProcesses processes_;
  DemoClusters clusters_;
  std::map<std::string, std::string> spot_owners_;  // the cluster of each symbol with spot bots
  std::map<std::string, Time::time_point> restart_times_;  // by process
  Time::time_point next_map_time_;
};

Result<int> ChooseClusterPorts(const DemoOptions& options) {
  if (!options.port) {
    return FindFreePorts(kUsualEdgePort, DemoClusters::kPorts);
  }
  if (*options.port == 0 || !ArePortsFree(*options.port, DemoClusters::kPorts)) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("with --cluster, --port must be the first of {} free ports",
                             DemoClusters::kPorts));
  }
  return *options.port;
}

}  // namespace

Status RunClusterDemo(const DemoOptions& options, const std::atomic<bool>& stop) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto first_port, ChooseClusterPorts(options));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto directory, DemoDirectory::Open(options.directory, false));
  LOCKSTEP_RETURN_IF_ERROR(directory.MarkAsDemoData());
  return ClusterDemo(options, first_port, stop).Run();
}

}  // namespace lockstep
