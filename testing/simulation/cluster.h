// One simulated cluster: its machines, the network between them, and the faults injected into them.
// The cluster's log checker holds the true contents of its log.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "client/routing/partition_state.h"
#include "gateway/cluster_membership.h"
#include "protocol/symbol_limits.h"
#include "sequencer/members/node_status.h"
#include "testing/simulation/log_checker.h"
#include "testing/simulation/market_watcher.h"
#include "testing/simulation/network.h"
#include "testing/simulation/node.h"
#include "testing/simulation/pace.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/simulated_disk.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

// The same for all symbols.
inline constexpr std::int32_t kMakerFeePpm = 500;
inline constexpr std::int32_t kTakerFeePpm = 1'000;

struct ClusterSetup {
  std::string name;
  std::int32_t number = 0;  // determines the addresses of the cluster's machines
  std::int32_t members = 3;
  bool loses_disks = false;
  Planted planted = Planted::kNothing;
  bool prints_events = false;  // on stderr
  // Which symbols belong to this cluster; null: all.
  std::shared_ptr<const PartitionState> map = nullptr;
  Pace pace = {};
  FixBook* fix_book = nullptr;  // null: the nodes have no FIX port
};

class SimulatedCluster {
 public:
  // All reference arguments must outlive the cluster.
  SimulatedCluster(ClusterSetup setup, const KeyStore& keys, Timeline& timeline, Network& network,
                   Verdict& verdict, const LogChecker::Books& books);
  SimulatedCluster(const SimulatedCluster&) = delete;
  SimulatedCluster& operator=(const SimulatedCluster&) = delete;

  [[nodiscard]] const std::string& name() const { return setup_.name; }
  [[nodiscard]] const ClusterAddresses& addresses() const { return addresses_; }
  [[nodiscard]] LogChecker& log_checker() { return log_checker_; }
  [[nodiscard]] std::uint64_t crashes() const { return crashes_; }
  [[nodiscard]] std::uint64_t leader_crashes() const { return leader_crashes_; }

  // Submits a command to the leader, as a gateway does, without waiting for a response. The command
  // is lost if there is no leader.
  void Submit(std::span<const std::byte> command);

  // Publishes a new partition map, which reaches each member after a delay.
  void SetMap(std::shared_ptr<const PartitionState> map);
  // The engine of a random running member, or null if all are down.
  [[nodiscard]] const MatchingEngine* AnyEngine() const;

  // Starts requesting the newest rules periodically, as an operator. Transfers and migrations
  // between clusters need those rules.
  void ActivateRules();
  // Does not wait for a response.
  void SetStatus(std::uint32_t symbol, sbe::TradingStatus::Value status);
  // Sets the symbol's per-account limits.
  void SetLimits(std::uint32_t symbol, const SymbolLimits& limits);
  // `group` 0 means none.
  void SetTradeGroup(std::uint64_t account, std::uint32_t group);
  // Starts counting traded volume in this asset toward fee tiers.
  void CountVolume(std::uint32_t asset);

  // Injects random faults until Repair is called.
  void BeginFaults();
  void Repair();
  // Crashes the leader at random intervals until Repair is called.
  void KeepKillingLeaders();
  // All machines lose power, and stay down for this long. Call Repair only after that.
  void BlackOut(std::int64_t outage_ns);

  // Whether every member has applied the whole log.
  [[nodiscard]] bool IsCaughtUp() const;
  // Whether a subscriber's copy of this symbol's book is correct.
  [[nodiscard]] bool IsBookOf(const MarketWatcher& market, std::uint32_t symbol) const;
  // Audits each member's engine. Requires that all members are running.
  void Audit();

 private:
  struct Machine {
    explicit Machine(const Timeline& timeline) : clock(timeline) {}
    MachineClock clock;
    SimulatedDisk disk;
    std::unique_ptr<SimulatedNode> node;  // null: the process is down
    bool is_cut = false;                  // cut off from the network
    std::vector<NodeStatus> heard;        // statuses that this process got from other members
  };

  void Start(std::int32_t member);
  void SyncClock(MachineClock& clock);
  void Crash(std::int32_t member, bool loses_power);
  void Damage(SimulatedDisk& disk) const;
  void LoseDisk(std::int32_t member);
  // The member polls the others' log states until the production recovery rule lets it vote.
  void SeekVoteFloor(std::int32_t member);
  void Cut(std::int32_t member);
  void Join(std::int32_t member);
  void Send(std::int32_t from, std::int32_t to, const MemberMessage& message);
  void InjectFault();
  void Print(const std::string& what) const;
  [[nodiscard]] std::string Name(std::int32_t member) const;
  [[nodiscard]] std::string AddressOf(std::int32_t member) const;
  [[nodiscard]] Machine& machine(std::int32_t member) {
    return *machines_[static_cast<std::size_t>(member)];
  }

  const ClusterSetup setup_;
  std::shared_ptr<const PartitionState> map_;
  const KeyStore& keys_;
  Timeline& timeline_;
  Network& network_;
  Verdict& verdict_;
  LogChecker log_checker_;
  ClusterAddresses addresses_;
  std::vector<std::unique_ptr<Machine>> machines_;
  std::uint64_t crashes_ = 0;
  std::uint64_t leader_crashes_ = 0;
  std::int64_t down_until_ns_ = 0;
  bool is_repaired_ = false;
};

}  // namespace lockstep::simulation
