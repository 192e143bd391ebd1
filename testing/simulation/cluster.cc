#include "testing/simulation/cluster.h"

#include <algorithm>
#include <cstdio>
#include <iterator>
#include <utility>

#include "base/time_units.h"
#include "lockstep_sbe/ActivateRules.h"
#include "lockstep_sbe/SetAccountTerms.h"
#include "lockstep_sbe/SetFeeTier.h"
#include "lockstep_sbe/SetSymbolRules.h"
#include "lockstep_sbe/SetSymbolStatus.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "sequencer/members/recovery_rule.h"
#include "testing/simulation/fix_gateway.h"

namespace lockstep::simulation {
namespace {

constexpr std::uint16_t kRestPort = 8'080;
constexpr std::uint16_t kSbePort = 9'090;

std::span<const std::byte> NewRules() {
  static std::array<std::byte, kMessageHeaderBytes + sbe::ActivateRules::sbeBlockLength()>
      command{};
  Encode<sbe::ActivateRules>(command.data(), command.size())
      .rules(kNewestRules)
      .knownByAll(kNewestRules);
  return command;
}

}  // namespace

SimulatedCluster::SimulatedCluster(ClusterSetup setup, const KeyStore& keys, Timeline& timeline,
                                   Network& network, Verdict& verdict,
                                   const LogChecker::Books& books)
    : setup_(std::move(setup)),
      map_(setup_.map),
      keys_(keys),
      timeline_(timeline),
      network_(network),
      verdict_(verdict),
      log_checker_(setup_.name, verdict, books) {
  std::vector<MemberAddress> members;
  for (std::int32_t member = 0; member < setup_.members; ++member) {
    members.push_back(
        {.member = member,
         .host = "10.0." + std::to_string(setup_.number) + "." + std::to_string(member + 1),
         .rest_port = kRestPort,
         .sbe_port = kSbePort});
    machines_.push_back(std::make_unique<Machine>(timeline_));
  }
  addresses_ = ClusterAddresses::Make(members).value();
  for (std::int32_t member = 0; member < setup_.members; ++member) {
    Start(member);
  }
}

void SimulatedCluster::Submit(std::span<const std::byte> command) {
  const auto leader = std::ranges::find_if(machines_, [](const auto& known) {
    return known->node != nullptr && known->node->AcceptsCommands();
  });
  if (leader != machines_.end()) {
    (*leader)->node->Submit(command);
  }
}

void SimulatedCluster::SetMap(std::shared_ptr<const PartitionState> map) {
  map_ = std::move(map);
  for (std::int32_t member = 0; member < setup_.members; ++member) {
    const std::int64_t max_ns = (timeline_.OneIn(5) ? 3'000 : 100) * kNsPerMs;
    timeline_.After(timeline_.Between(0, max_ns), [this, member, map = map_] {
      if (machine(member).node != nullptr) {
        machine(member).node->SetMap(map);
      }
    });
  }
}

const MatchingEngine* SimulatedCluster::AnyEngine() const {
  const std::size_t first = timeline_.Below(machines_.size());
  for (std::size_t i = 0; i < machines_.size(); ++i) {
    if (const Machine& at = *machines_[(first + i) % machines_.size()]; at.node != nullptr) {
      return &at.node->engine();
    }
  }
  return nullptr;
}

void SimulatedCluster::Print(const std::string& what) const {
  if (setup_.prints_events) {
    std::fprintf(stderr, "%12.6f s  %s\n", static_cast<double>(timeline_.now_ns()) / 1e9,
                 what.c_str());
  }
}

std::string SimulatedCluster::Name(std::int32_t member) const {
  return setup_.name + "'s member " + std::to_string(member);
}

// ---- machines ----

std::string SimulatedCluster::AddressOf(std::int32_t member) const {
  return addresses_.Find(member)->SbeAddress();
}

void SimulatedCluster::Start(std::int32_t member) {
  Machine& at = machine(member);
  if (at.node != nullptr || timeline_.now_ns() < down_until_ns_) {
    return;
  }
  // A process that starts with a wrong clock does not join (sequencer/members/clock_rule.h).
  SyncClock(at.clock);
  at.node = std::make_unique<SimulatedNode>(
      NodeSetup{.member = member,
                .name = Name(member),
                .addresses = addresses_,
                .keys = keys_,
                .machine_clock = at.clock,
                .disk = at.disk,
                .send = [this, member](std::int32_t to,
                                       const MemberMessage& message) { Send(member, to, message); },
                .planted = setup_.planted,
                .cluster = setup_.name,
                .map = map_,
                .pace = setup_.pace,
                .fix_book = setup_.fix_book},
      timeline_, network_, log_checker_, verdict_);
  Print(Name(member) + " starts");
  at.heard.clear();
  SeekVoteFloor(member);
}

void SimulatedCluster::SeekVoteFloor(std::int32_t member) {
  Machine& at = machine(member);
  if (at.node == nullptr || !at.node->sequencer().is_held()) {
    return;
  }
  std::vector<std::int32_t> other_ids;
  for (std::int32_t id = 0; id < setup_.members; ++id) {
    if (id == member) {
      continue;
    }
    other_ids.push_back(id);
    if (const Machine& other = machine(id);
        other.node != nullptr && !other.is_cut && !at.is_cut && !timeline_.OneIn(3)) {
      NodeStatus status;
      status.member = id;
      status.knows_recovery = true;
      status.log = other.node->sequencer().log_state();
      status.log_doubt = other.disk.is_in_doubt ? "its disk is new" : "";
      at.heard.insert(at.heard.begin(), std::move(status));
    }
  }
  if (const auto floor =
          FindVoteFloor({.log = at.node->sequencer().log_state()}, at.heard, other_ids).floor) {
    at.node->sequencer().SetVoteFloor(*floor);
  } else {
    timeline_.After(100 * kNsPerMs, [this, member] { SeekVoteFloor(member); });
  }
}

// Picks the worst moment: a second member has missed the newest entries, and returns just as the
// third is cut off.
void SimulatedCluster::LoseDisk(std::int32_t member) {
  const std::int32_t behind = (member + 1) % setup_.members;
  const std::int32_t away = (member + 2) % setup_.members;
  Cut(behind);
  timeline_.After(timeline_.Between(kNsPerMs, 600 * kNsPerMs), [this, member, behind, away] {
    Join(behind);
    // The guarantee only covers the loss of a minority of disks.
    if (is_repaired_ ||
        std::ranges::any_of(machines_, [](const auto& any) { return any->disk.is_in_doubt; })) {
      return;
    }
    Crash(member, true);
    Print(Name(member) + " gets an empty disk");
    machine(member).disk = {};
    machine(member).disk.is_in_doubt = setup_.planted != Planted::kTrustsEmptyDisk;
    Start(member);
    Cut(away);
    timeline_.After(timeline_.Between(kNsPerMs, 1'500 * kNsPerMs), [this, away] { Join(away); });
  });
}

void SimulatedCluster::SyncClock(MachineClock& clock) {
  // Machine clocks always differ by a few milliseconds.
  clock.SetAhead(timeline_.Between(-5 * kNsPerMs, 5 * kNsPerMs));
}

void SimulatedCluster::Crash(std::int32_t member, bool loses_power) {
  Machine& at = machine(member);
  if (at.node == nullptr) {
    return;
  }
  ++crashes_;
  leader_crashes_ += at.node->AcceptsCommands() ? 1U : 0U;
  Print(Name(member) + (loses_power ? " loses power" : " crashes"));
  network_.Leave(AddressOf(member), loses_power);
  network_.Leave(FixAddress(AddressOf(member)), loses_power);
  at.node.reset();
  Damage(at.disk);
  if (loses_power) {
    at.disk.LosePower();
  }
  // Simulates a corrupt snapshot, which a node skips at startup.
  if (!at.disk.snapshots.empty() && timeline_.OneIn(4)) {
    at.disk.snapshots.erase(std::prev(at.disk.snapshots.end()));
  }
}

// Applies the planted disk faults.
void SimulatedCluster::Damage(SimulatedDisk& disk) const {
  constexpr std::size_t kLost = 5;  // entries
  if (setup_.planted == Planted::kLosesSynced) {
    disk.synced -= std::min(kLost, disk.synced);
  } else if (setup_.planted == Planted::kMixesSnapshots && !disk.snapshots.empty()) {
    disk.snapshots.rbegin()->second = disk.snapshots.begin()->second;
  }
}

void SimulatedCluster::Cut(std::int32_t member) {
  const bool reaches_clients = timeline_.OneIn(2);
  Print(Name(member) + " is cut off from the other members" +
        (reaches_clients ? "" : " and clients"));
  machine(member).is_cut = true;
  network_.Cut(AddressOf(member), !reaches_clients);
  network_.Cut(FixAddress(AddressOf(member)), !reaches_clients);
}

void SimulatedCluster::Join(std::int32_t member) {
  if (std::exchange(machine(member).is_cut, false)) {
    Print(Name(member) + " is reachable again");
    network_.Cut(AddressOf(member), false);
    network_.Cut(FixAddress(AddressOf(member)), false);
  }
}

void SimulatedCluster::Send(std::int32_t from, std::int32_t to, const MemberMessage& message) {
  if (machine(from).is_cut || timeline_.OneIn(300)) {
    return;
  }
  const int copies = timeline_.OneIn(300) ? 2 : 1;
  for (int copy = 0; copy < copies; ++copy) {
    const std::int64_t delay_ns = timeline_.OneIn(200) ? timeline_.Between(kNsPerMs, 100 * kNsPerMs)
                                                       : timeline_.Between(20'000, 200'000);
    timeline_.After(delay_ns, [this, to, message] {
      if (machine(to).node != nullptr && !machine(to).is_cut) {
        machine(to).node->Receive(message);
      }
    });
  }
}

// ---- faults ----

void SimulatedCluster::InjectFault() {
  if (is_repaired_) {
    return;
  }
  const auto member =
      static_cast<std::int32_t>(timeline_.Below(static_cast<std::uint64_t>(setup_.members)));
  Machine& at = machine(member);
  const auto later = [this](std::int64_t max_ms, void (SimulatedCluster::*repair)(std::int32_t),
                            std::int32_t whom) {
    timeline_.After(timeline_.Between(kNsPerMs, max_ms * kNsPerMs),
                    [this, repair, whom] { (this->*repair)(whom); });
  };
  switch (timeline_.Below(setup_.loses_disks ? 12 : 11)) {
    case 0:
    case 1:
      Crash(member, timeline_.OneIn(3));
      later(1'500, &SimulatedCluster::Start, member);
      break;
    case 2:
      if (timeline_.OneIn(5)) {
        Print("all members of " + setup_.name + " lose power");
        for (std::int32_t each = 0; each < setup_.members; ++each) {
          Crash(each, true);
          later(800, &SimulatedCluster::Start, each);
        }
      }
      break;
    case 3:
      Cut(member);
      later(1'500, &SimulatedCluster::Join, member);
      break;
    case 4:
    case 5:
      if (at.node != nullptr) {
        const std::int64_t pause_ns = timeline_.Between(kNsPerMs, 800 * kNsPerMs);
        Print(Name(member) + " stalls for " + std::to_string(pause_ns / kNsPerMs) + " ms");
        at.node->Pause(pause_ns);
      }
      break;
    case 6:
      network_.BreakOne();
      break;
    case 7:
      Print("the clock of " + Name(member) + " jumps");
      at.clock.SetAhead(
          timeline_.Between(-setup_.pace.max_clock_step_ns, setup_.pace.max_clock_step_ns));
      break;
    case 8:
      if (at.node != nullptr && at.node->AcceptsCommands()) {
        Submit(NewRules());
      }
      break;
    case 11:
      LoseDisk(member);
      break;
    default:
      if (at.node != nullptr) {
        at.node->RequestSnapshot();
      }
      break;
  }
  timeline_.After(timeline_.Between(10 * kNsPerMs, setup_.pace.max_fault_gap_ns),
                  [this] { InjectFault(); });
}

void SimulatedCluster::BeginFaults() {
  timeline_.After(timeline_.Between(0, 500 * kNsPerMs), [this] { InjectFault(); });
}

void SimulatedCluster::KeepKillingLeaders() {
  if (is_repaired_) {
    return;
  }
  for (std::int32_t member = 0; member < setup_.members; ++member) {
    if (machine(member).node != nullptr && machine(member).node->AcceptsCommands()) {
      Crash(member, false);
      timeline_.After(timeline_.Between(kNsPerMs, 500 * kNsPerMs),
                      [this, member] { Start(member); });
    }
  }
  timeline_.After(timeline_.Between(kNsPerMs, 4 * setup_.pace.max_fault_gap_ns),
                  [this] { KeepKillingLeaders(); });
}

void SimulatedCluster::BlackOut(std::int64_t outage_ns) {
  down_until_ns_ = timeline_.now_ns() + outage_ns;
  for (std::int32_t member = 0; member < setup_.members; ++member) {
    Crash(member, true);
    timeline_.After(outage_ns, [this, member] { Start(member); });
  }
}

void SimulatedCluster::Repair() {
  is_repaired_ = true;
  for (std::int32_t member = 0; member < setup_.members; ++member) {
    Start(member);
    Join(member);
    SyncClock(machine(member).clock);
  }
  ActivateRules();
}

void SimulatedCluster::ActivateRules() {
  Submit(NewRules());
  timeline_.After(kNsPerSecond, [this] { ActivateRules(); });
}

void SimulatedCluster::SetStatus(std::uint32_t symbol, sbe::TradingStatus::Value status) {
  std::array<std::byte, kMessageHeaderBytes + sbe::SetSymbolStatus::sbeBlockLength()> command{};
  Encode<sbe::SetSymbolStatus>(command.data(), command.size()).symbol(symbol).status(status);
  Submit(command);
}

void SimulatedCluster::SetLimits(std::uint32_t symbol, const SymbolLimits& limits) {
  std::array<std::byte,
             kMessageHeaderBytes + sbe::SetSymbolRules::sbeBlockLength() + 1 + sizeof(SymbolLimits)>
      command{};
  auto codec = Encode<sbe::SetSymbolRules>(command.data(), command.size());
  codec.symbol(symbol).makerFeePpm(kMakerFeePpm).takerFeePpm(kTakerFeePpm);
  PutLimits(codec, limits);
  Submit(command);
}

void SimulatedCluster::SetTradeGroup(std::uint64_t account, std::uint32_t group) {
  std::array<std::byte, kMessageHeaderBytes + sbe::SetAccountTerms::sbeBlockLength()> command{};
  Encode<sbe::SetAccountTerms>(command.data(), command.size())
      .targetAccount(account)
      .tradeGroup(group)
      .term(sbe::AccountTerm::TRADE_GROUP);
  Submit(command);
}

void SimulatedCluster::CountVolume(std::uint32_t asset) {
  std::array<std::byte, kMessageHeaderBytes + sbe::SetFeeTier::sbeBlockLength()> command{};
  Encode<sbe::SetFeeTier>(command.data(), command.size()).tier(1).asset(asset).volume(1);
  Submit(command);
}

// ---- final checks ----

bool SimulatedCluster::IsCaughtUp() const {
  return std::ranges::all_of(machines_, [this](const auto& known) {
    return known->node->applied() == log_checker_.size();
  });
}

bool SimulatedCluster::IsBookOf(const MarketWatcher& market, std::uint32_t symbol) const {
  const SymbolBook* const book = machines_.front()->node->router().FindBook(SymbolId(symbol));
  return book != nullptr && market.HasBook(symbol, book->depth());
}

void SimulatedCluster::Audit() {
  for (std::int32_t member = 0; member < setup_.members; ++member) {
    if (const Status audit = machine(member).node->engine().Audit(); !audit.ok()) {
      verdict_.Fail(Name(member) + ": " + audit.message());
    }
    for (const Debt& debt : machine(member).node->engine().Debts()) {
      if (debt.is_new) {
        verdict_.Fail(Name(member) + ": a fund or a fee account has paid " +
                      std::to_string(debt.amount) + " that it did not have");
      }
    }
  }
}

}  // namespace lockstep::simulation
