// One cluster of a simulated world: its machines, the network between them, and what goes wrong with
// them. Its chronicle knows what its log really contains.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "gateway/cluster_membership.h"
#include "protocol/symbol_limits.h"
#include "routing/partition_state.h"
#include "sequencer/members/node_status.h"
#include "sequencer/simulated/simulated_disk.h"
#include "testing/simulation/chronicle.h"
#include "testing/simulation/market_watcher.h"
#include "testing/simulation/network.h"
#include "testing/simulation/node.h"
#include "testing/simulation/pace.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

// Of all symbols.
inline constexpr std::int32_t kMakerFeePpm = 500;
inline constexpr std::int32_t kTakerFeePpm = 1'000;

struct ClusterSetup {
  std::string name;
  std::int32_t number = 0;  // of the cluster; its machines have addresses of their own
  std::int32_t members = 3;
  bool loses_disks = false;
  Planted planted = Planted::kNothing;
  bool prints_events = false;  // on stderr
  // Which symbols belong to this cluster; null: all.
  std::shared_ptr<const PartitionState> map = nullptr;
  Pace pace = {};
};

class SimulatedCluster {
 public:
  // `keys` must outlive the cluster, like the world's other parts.
  SimulatedCluster(ClusterSetup setup, const KeyStore& keys, Timeline& timeline, Network& network,
                   Verdict& verdict, const Chronicle::Books& books);
  SimulatedCluster(const SimulatedCluster&) = delete;
  SimulatedCluster& operator=(const SimulatedCluster&) = delete;

  [[nodiscard]] const std::string& name() const { return setup_.name; }
  [[nodiscard]] const ClusterAddresses& addresses() const { return addresses_; }
  [[nodiscard]] Chronicle& chronicle() { return chronicle_; }
  [[nodiscard]] std::uint64_t crashes() const { return crashes_; }

  // Gives a command to the leader, as its gateways do. Nobody waits for the answer. If no member
  // leads, the command is lost.
  void Submit(std::span<const std::byte> command);

  // There is a new map. The members learn it some time later.
  void SetMap(std::shared_ptr<const PartitionState> map);
  // That of any member whose process runs; null: none does.
  [[nodiscard]] const MatchingEngine* AnyEngine() const;

  // From now on, an operator asks for the newest rules again and again. Without them, neither money
  // nor symbols can move to another cluster.
  void ActivateRules();
  // Nobody waits for the answer.
  void SetStatus(std::uint32_t symbol, sbe::TradingStatus::Value status);
  // What each account may have open on a symbol.
  void SetLimits(std::uint32_t symbol, const SymbolLimits& limits);
  // `group`: 0: none.
  void SetTradeGroup(std::uint64_t account, std::uint32_t group);
  // From now on, what accounts trade counts for their fees.
  void CountVolume(std::uint32_t asset);

  // From now on, something goes wrong every now and then, until Repair.
  void BeginFaults();
  void Repair();

  // Every member has the whole log.
  [[nodiscard]] bool IsWhole() const;
  // Whether a subscriber has the right book of this symbol.
  [[nodiscard]] bool IsBookOf(const MarketWatcher& market, std::uint32_t symbol) const;
  // Looks for faults in the engines. Requires that every member runs.
  void Audit();

 private:
  struct Machine {
    explicit Machine(const Timeline& timeline) : clock(timeline) {}
    MachineClock clock;
    SimulatedDisk disk;
    std::unique_ptr<SimulatedNode> node;  // null: the process does not run
    bool is_cut = false;                  // from the network
    std::vector<NodeStatus> heard;        // of other members, by this process
  };

  void Start(std::int32_t member);
  void SetRight(MachineClock& clock);
  void Crash(std::int32_t member, bool loses_power);
  void Damage(SimulatedDisk& disk) const;
  void LoseDisk(std::int32_t member);
  // The member asks the others for their logs until the product's rule lets it take part.
  void SeekVoteFloor(std::int32_t member);
  void Cut(std::int32_t member);
  void Join(std::int32_t member);
  void Send(std::int32_t from, std::int32_t to, const MemberMessage& message);
  void GoWrong();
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
  Chronicle chronicle_;
  ClusterAddresses addresses_;
  std::vector<std::unique_ptr<Machine>> machines_;
  std::uint64_t crashes_ = 0;
  bool is_repaired_ = false;
};

}  // namespace lockstep::simulation
