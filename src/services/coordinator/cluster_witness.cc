#include "services/coordinator/cluster_witness.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/logging.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "protocol/rules.h"
#include "protocol/text/migration_state.h"
#include "recovery/reconcile/comparison.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kWitnessInterval{250};
// A node audits a rejected key, and an older version charges an unknown route to the rate limit.
constexpr std::chrono::milliseconds kPauseAfterRejection{2'000};
// A comparison reads every page, so one that cannot conclude is not repeated at once.
constexpr std::chrono::milliseconds kPauseAfterComparison{1'000};

bool IsWaiting(const ClusterFacts& facts) {
  return facts.state.money_waits != 0 || facts.state.is_held != 0;
}

bool AwaitsComparison(const ClusterFacts& facts) {
  return facts.state.money_waits != 0 && facts.state.is_held == 0;
}

std::vector<std::uint64_t> TransferNumbersOf(const ClusterFacts& facts) {
  std::vector<std::uint64_t> numbers;
  for (const TimelineFact& fact : facts.rows) {
    if (fact.kind == sbe::TimelineRowKind::PAIR) {
      numbers.insert(numbers.end(), {fact.number, fact.detail});
    }
  }
  return numbers;
}

}  // namespace

ClusterWitness::ClusterWitness(IoThread& loop, const Clock& clock, OperatorCalls& calls)
    : loop_(loop), clock_(clock), calls_(calls) {
  loop_.Every(kWitnessInterval, [this] { CheckNextMigration(); });
}

void ClusterWitness::Follow(const PartitionMap& map) {
  map_ = map;
  clusters_.clear();
  for (const PartitionCluster& cluster : map.clusters) {
    clusters_.insert(cluster.name);
    if (calls_.MaySend() && polled_.insert(cluster.name).second) {
      Poll(cluster.name);
    }
  }
  CheckOwnKeys();
}

void ClusterWitness::CheckOwnKeys() {
  const auto any_cluster = [this](bool (TimelineState::*waits)() const) {
    return std::ranges::any_of(clusters_, [&](const std::string& cluster) {
      const auto polled = polled_states_.find(cluster);
      return polled == polled_states_.end() || (polled->second.*waits)();
    });
  };
  has_revocations_ = has_revocations_ || !any_cluster(&TimelineState::AwaitsRevocations);
  may_lack_revocations_ = !has_revocations_ && any_cluster(&TimelineState::HoldsKeys);
}

void ClusterWitness::OnConflict(const std::string& cluster, std::uint64_t era) {
  if (const auto known = latest_.find(cluster); known != latest_.end() && era == era_) {
    BeginTimeline(*known->second);
  }
}

void ClusterWitness::Poll(const std::string& cluster) {
  if (!clusters_.contains(cluster)) {
    polled_.erase(cluster);
    latest_.erase(cluster);
    return;
  }
  const auto on_response = [this, cluster, earlier = latest_,
                            sent_ns = clock_.MonotonicNs()](const HttpResult& response) {
    ClusterFacts facts{.name = cluster};
    if (response.status == kHttpOk && AddTimelinePage(response.body, facts).ok()) {
      keys_.OnSynced(cluster, sent_ns - facts.key_age_ns);
      OnFacts(facts, earlier);
    } else {
      latest_.erase(cluster);
    }
    // A silent cluster holds no keys, but may still await revocations when it returns.
    TimelineState& state = polled_states_[cluster];
    state.DismissWitnesses();
    state = response.status == kHttpOk
                ? facts.state
                : TimelineState{.awaited_witnesses = state.awaited_witnesses};
    CheckOwnKeys();
    const bool is_rejected = response.status / 100 == 4;
    loop_.After(is_rejected ? kPauseAfterRejection : kWitnessInterval,
                [this, cluster] { Poll(cluster); });
  };
  calls_.Call(cluster, HttpMethod::kGet, kTimelinePath, {}, on_response);
}

void ClusterWitness::OnFacts(const ClusterFacts& facts, const Latest& earlier) {
  const auto last = std::exchange(latest_[facts.name], std::make_shared<const ClusterFacts>(facts));
  if (last == nullptr || last->state.id != facts.state.id || IsWaiting(*last) != IsWaiting(facts)) {
    ++era_;
  }
  const bool awaits_confirmation = (facts.state.awaited_witnesses & kTimelineCoordinator) != 0;
  if (!facts.state.AwaitsRevocations() || last == nullptr || last->state.id != facts.state.id) {
    keys_.Reset(facts.name);
  }
  if (facts.state.AwaitsRevocations()) {
    ConfirmKeys(facts);
  }
  Latest& at_wait = latest_at_wait_[facts.name];
  if (IsWaiting(facts)) {
    at_wait = latest_;
  }
  // If the peer waits, its own comparison covers this cluster. What it knew on an earlier timeline,
  // or while this cluster waited, may have been lost and reconciled during a slow poll.
  const bool has_lost = std::ranges::any_of(earlier, [&](const auto& peer) {
    const auto now = latest_.find(peer.first);
    return peer.first != facts.name && !IsWaiting(*peer.second) && now != latest_.end() &&
           now->second->state.id == peer.second->state.id &&
           (IsWaiting(facts) || peer.second != at_wait[peer.first]) &&
           HasLostTransfers(facts, *peer.second);
  });
  calls_.AllowRelay(facts.name, facts.state.id, !has_lost && !IsWaiting(facts));
  if (AwaitsComparison(facts)) {
    Compare();
  } else if (has_lost) {
    BeginTimeline(facts);
  } else if (awaits_confirmation) {
    ConfirmStart(facts, earlier);
  }
}

void ClusterWitness::ConfirmKeys(const ClusterFacts& facts) {
  if (keys_.Advance(facts.name, clusters_, clock_.MonotonicNs())) {
    RestParameters step;
    step.Add("step", "PROCEED").Add("confirmsKeys", "true").Add("timeline", facts.state.id);
    SendStep(facts.name, step.Add("position", static_cast<std::uint64_t>(facts.position)),
             "has restarted, and has all revocations that its peers know");
  }
}

void ClusterWitness::ConfirmStart(const ClusterFacts& facts, const Latest& earlier) {
  const auto is_aligned = [&](const std::string& cluster) {
    return earlier.contains(cluster) && latest_.contains(cluster) &&
           IsQueueAligned(*latest_.at(cluster), facts.name);
  };
  // Customers get their keys back first, so that they can cancel.
  if (!facts.state.AwaitsRevocations() && std::ranges::all_of(clusters_, is_aligned)) {
    RestParameters step;
    step.Add("step", "PROCEED").Add("confirmsStart", "true").Add("timeline", facts.state.id);
    SendStep(facts.name, step.Add("position", static_cast<std::uint64_t>(facts.position)),
             "has restarted, and lacks nothing that its peers know");
  }
}

void ClusterWitness::CheckNextMigration() {
  for (std::size_t left = map_.migrations.size(); left > 0 && !is_checking_; --left) {
    const ListedMigration& migration = map_.migrations[next_migration_++ % map_.migrations.size()];
    if (checked_[migration.symbol] == migration.number ||
        migration.phase != MigrationPhase::kSettled || !latest_.contains(migration.from) ||
        !latest_.contains(migration.to)) {
      continue;
    }
    const PlacedSymbol* const symbol = map_.FindSymbol(migration.symbol);
    if (symbol == nullptr) {
      continue;
    }
    const auto read = [this, id = std::uint64_t{symbol->id}](const std::string& cluster,
                                                             const OperatorCalls::Text& done) {
      calls_.Send(cluster, HttpMethod::kGet, "/admin/v1/moves",
                  RestParameters().Add("symbolId", id), done,
                  [this](const std::string&) { is_checking_ = false; });
    };
    is_checking_ = true;
    read(migration.from, [this, migration, read, era = era_](const std::string& source) {
      read(migration.to, [this, migration, era, source](const std::string& target) {
        OnMigrationStates(migration, era, source, target);
      });
    });
  }
}

void ClusterWitness::OnMigrationStates(const ListedMigration& migration, std::uint64_t era,
                                       const std::string& source_json,
                                       const std::string& target_json) {
  is_checking_ = false;
  const auto source = ParseMigrationState(source_json);
  const auto target = ParseMigrationState(target_json);
  if (!source || !target) {
    return;
  }
  const bool has_arrived = target->number == migration.number && target->role == "OPEN";
  const bool has_left = source->number == migration.number && source->role == "AWAY" &&
                        source->cluster == migration.to;
  if (has_arrived && migration.from != migration.to && source->number <= migration.number &&
      (source->role == "OPEN" || source->role == "LEAVING" || source->role == "FROZEN")) {
    OnConflict(migration.from, era);
  } else if (has_left && (target->number < migration.number ||
                          (target->number == migration.number && target->role == "COMING"))) {
    OnConflict(migration.to, era);
  } else {
    checked_[migration.symbol] = migration.number;
    CheckNextMigration();
  }
}

void ClusterWitness::Compare() {
  if (std::exchange(is_comparing_, true)) {
    return;
  }
  for (const bool waits : {true, false}) {
    for (const auto& [cluster, facts] : latest_) {
      if (IsWaiting(*facts) == waits) {
        compared_.push_back({.name = cluster});
      }
    }
  }
  ReadPages(0);
}

void ClusterWitness::ReadPages(std::size_t index) {
  if (index == compared_.size()) {
    // A cluster that began to wait during the reads may know more than a peer that was read earlier.
    return std::ranges::is_partitioned(compared_, IsWaiting) ? Confirm(0) : EndComparison();
  }
  RestParameters parameters;
  if (compared_[index].next != 0) {
    parameters.Add("after", compared_[index].next);
  }
  calls_.Call(compared_[index].name, HttpMethod::kGet, kTimelinePath, parameters,
              [this, index](const HttpResult& response) {
                ClusterFacts& facts = compared_[index];
                if (response.status == kHttpOk && AddTimelinePage(response.body, facts).ok()) {
                  return ReadPages(facts.next == 0 ? index + 1 : index);
                }
                compared_.erase(compared_.begin() + static_cast<std::ptrdiff_t>(index));
                ReadPages(index);
              });
}

void ClusterWitness::Confirm(std::size_t index) {
  if (index == compared_.size() || !IsWaiting(compared_[index])) {
    Judge();
    return EndComparison();
  }
  calls_.Call(compared_[index].name, HttpMethod::kGet, kTimelinePath, {},
              [this, index](const HttpResult& response) {
                ClusterFacts again;
                const bool is_still =
                    response.status == kHttpOk && AddTimelinePage(response.body, again).ok() &&
                    TransferNumbersOf(again) == TransferNumbersOf(compared_[index]);
                is_still ? Confirm(index + 1) : EndComparison();
              });
}

void ClusterWitness::EndComparison() {
  compared_.clear();
  loop_.After(kPauseAfterComparison, [this] { is_comparing_ = false; });
}

void ClusterWitness::Judge() {
  const ClusterComparison comparison = CompareClusters(compared_, Motion::kMoving);
  const bool has_all = std::ranges::all_of(clusters_, [&](const std::string& cluster) {
    return std::ranges::count(compared_, cluster, &ClusterFacts::name) != 0;
  });
  for (const ClusterFacts& facts : compared_) {
    RestParameters step;
    step.Add("timeline", facts.state.id);
    if (!AwaitsComparison(facts)) {
      if (comparison.went_back.contains(facts.name)) {
        BeginTimeline(facts);
      }
    } else if (comparison.differing.contains(facts.name)) {
      SendStep(facts.name, step.Add("step", "HOLD").Add("closeMarkets", "true"),
               "differs from its peers, and is held until `lockstep admin reconcile --apply`");
    } else if (has_all && std::ranges::all_of(compared_, [&](const ClusterFacts& one) {
                 return IsQueueAligned(one, facts.name);
               })) {
      SendStep(facts.name, step.Add("step", "PROCEED"),
               "is on a new timeline, but agrees with its peers: its transfers go on");
    }
  }
}

// A queue that has gone back has a peer's freezes again once it knows that peer's mark.
bool ClusterWitness::IsQueueAligned(const ClusterFacts& facts, const std::string& cluster) const {
  const auto due = std::ranges::find(queue_, facts.name, &ActionQueue::Due::cluster);
  if (due == queue_.end() || due->expected.timeline != facts.state.id) {
    return false;
  }
  return facts.name == cluster ? due->expected.mark == facts.state.last_action && !due->action
                               : due->expected.mark >= facts.state.last_action;
}

void ClusterWitness::BeginTimeline(const ClusterFacts& facts) {
  if (facts.rules >= kRulesOfTimelines && !IsWaiting(facts)) {
    RestParameters step;
    step.Add("step", "BEGIN").Add("position", static_cast<std::uint64_t>(facts.position));
    SendStep(facts.name, step.Add("closeMarkets", "true"), "has lost entries that a peer knows");
  }
}

void ClusterWitness::SendStep(const std::string& cluster, const RestParameters& step,
                              const std::string& news) {
  // After a failure, a later poll leads here again.
  calls_.Call(cluster, HttpMethod::kPost, kTimelinePath, step,
              [text = "cluster " + cluster + " " + news](const HttpResult& response) {
                if (response.status == kHttpOk) {
                  WriteLog(LogLevel::kWarning, "coordinator", text);
                }
              });
}

}  // namespace lockstep
