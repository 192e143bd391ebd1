// Tracks the commands that a gateway has written and that have no result yet, and resolves them
// when this node loses leadership or its storage fails.
//
// A command resolves in one of three ways, whichever comes first:
//
//   answered        its events arrive
//   never happened  a LeadershipTerm event arrives whose endedTenure covers the command
//   unknown         kHoldNs has passed since its ingress epoch ended, or since storage failed
//
// An ingress epoch is an unbroken period in which this node accepts commands (base/leadership.h).
// The gateway reads the epoch before and after it writes a command. If the epoch ended in between,
// the sequencer may or may not have dropped the command. LeadershipTerm then proves nothing, so the
// command is either answered or unknown.
//
// Shape: each gateway loop has one CommandsInFlight, which follows the node's state. Each user (a
// binary session, OrderSubmitter, AdminExecutor) keeps its own commands in a CommandTable and
// handles the unanswered ones in OnResolution.
//
// Threads: one gateway's loop.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <iterator>
#include <list>
#include <memory>
#include <vector>

#include "base/clock.h"
#include "base/leadership.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"

namespace lockstep {

// The outcome of a command that was not answered.
enum class Resolution : std::uint8_t {
  kNeverHappened,
  kUnknown,  // its ingress epoch ended at least kHoldNs ago
  kStorageFailed,
};

// The base of a CommandTable's records. An admin action is one record, although it may be written
// as several commands in more than one ingress epoch.
struct WrittenCommand {
  enum class Result : std::uint8_t { kNone, kPart, kWhole };

  std::uint64_t first_epoch =
      Leadership::kNoIngressEpoch;  // kNoIngressEpoch: not written, or no cluster
  std::uint64_t last_epoch = Leadership::kNoIngressEpoch;
  bool epoch_ended_meanwhile = false;  // during the write
  Result result = Result::kNone;       // how much its events have reported; the user sets it

  // Whether `resolution` applies to the command. `ingress_epoch` is the last epoch it covers.
  [[nodiscard]] bool IsResolvedBy(Resolution resolution, std::uint64_t ingress_epoch) const {
    switch (resolution) {
      case Resolution::kNeverHappened:
        return result == Result::kNone && last_epoch != Leadership::kNoIngressEpoch &&
               last_epoch <= ingress_epoch && !epoch_ended_meanwhile;
      case Resolution::kUnknown:
        return result != Result::kWhole && first_epoch != Leadership::kNoIngressEpoch &&
               first_epoch <= ingress_epoch;
      case Resolution::kStorageFailed:
        return true;
    }
    return false;
  }
};

class CommandsInFlight {
 public:
  // Some clients give up after 1 s.
  static constexpr std::int64_t kHoldNs = 900'000'000;

  // A null `cluster` means a standalone node, which always accepts commands. `counters` counts the
  // unanswered commands.
  CommandsInFlight(ClusterMembership* cluster, const Clock& clock, ClusterCounters& counters)
      : cluster_(cluster), clock_(clock), counters_(counters) {}
  CommandsInFlight(const CommandsInFlight&) = delete;
  CommandsInFlight& operator=(const CommandsInFlight&) = delete;

  // ---- writing ----

  enum class Written : std::uint8_t { kYes, kNotLeading, kRingFull };

  // Calls `write`, which returns false when the ring is full, and records the ingress epoch in
  // `command`. Unless `only_in` is kNoIngressEpoch, the command is written only in that epoch.
  template <class Write>
  [[nodiscard]] Written Send(WrittenCommand& command, Write write,
                             std::uint64_t only_in = Leadership::kNoIngressEpoch) const {
    if (cluster_ == nullptr) {
      return write() ? Written::kYes : Written::kRingFull;
    }
    const std::uint64_t before = ingress_epoch();
    if (before == Leadership::kNoIngressEpoch ||
        (only_in != Leadership::kNoIngressEpoch && before != only_in)) {
      return Written::kNotLeading;
    }
    if (!write()) {
      return Written::kRingFull;
    }
    if (command.first_epoch == Leadership::kNoIngressEpoch) {
      command.first_epoch = before;
    }
    command.last_epoch = before;
    command.epoch_ended_meanwhile |= ingress_epoch() != before;
    return Written::kYes;
  }

  // Null on a standalone node.
  [[nodiscard]] ClusterMembership* cluster() const { return cluster_; }
  [[nodiscard]] bool AcceptsCommands() const {
    return cluster_ == nullptr || ingress_epoch() != Leadership::kNoIngressEpoch;
  }
  // kNoIngressEpoch if this node accepts no commands or is standalone.
  [[nodiscard]] std::uint64_t ingress_epoch() const {
    return cluster_ == nullptr || has_resigned_ ? Leadership::kNoIngressEpoch
                                                : cluster_->leadership().ingress_epoch();
  }

  // The deadline for the command's result (monotonic clock). INT64_MAX if its ingress epoch has not
  // ended, or the hold has already expired.
  [[nodiscard]] std::int64_t HeldUntil(const WrittenCommand& command) const;

  // Stops writing commands, because this node is about to leave the cluster.
  void Resign() { has_resigned_ = true; }
  [[nodiscard]] bool has_resigned() const { return has_resigned_; }

  // ---- node state changes ----

  void OnLeadership();
  // The event arrives through the ring, after the events of all earlier entries.
  void OnLeadershipTerm(std::int64_t term, std::uint64_t ended_epoch);
  void OnStorage(bool has_failed);
  // Call a few times per second.
  void OnTick();

 private:
  template <class Command>
  friend class CommandTable;

  class Table {
   public:
    virtual ~Table() = default;
    virtual void Settle(Resolution resolution, std::uint64_t ingress_epoch) = 0;
  };
  struct Hold {
    std::uint64_t ingress_epoch;  // the last epoch that the hold covers
    std::int64_t until_ns;
  };

  void SettleAll(Resolution resolution, std::uint64_t ingress_epoch) const;
  void CountResolution(Resolution resolution, std::size_t commands) const;

  ClusterMembership* const cluster_;
  const Clock& clock_;
  ClusterCounters& counters_;
  std::vector<Table*> tables_;
  bool has_resigned_ = false;
  std::uint64_t last_ended_ = Leadership::kNoIngressEpoch;
  std::deque<Hold> holds_;                          // oldest first
  std::int64_t storage_hold_until_ns_ = INT64_MAX;  // INT64_MAX: storage works, or the hold is over
};

// One user's commands, in the order written.
// Lifetime: must not outlive the CommandsInFlight.
// Cost: a command reuses the memory of an earlier one.
template <class Command>
class CommandTable final : private CommandsInFlight::Table {
 public:
  using Commands = std::list<Command>;
  using Place = Commands::iterator;

  class User {
   public:
    virtual ~User() = default;
    // Receives the commands that `resolution` applies to, oldest first, after their removal.
    virtual void OnResolution(Resolution resolution, Commands& commands) = 0;
  };

  CommandTable(CommandsInFlight& in_flight, User& user) : in_flight_(in_flight), user_(user) {
    in_flight_.tables_.push_back(this);
  }
  ~CommandTable() override {
    std::erase(in_flight_.tables_, static_cast<CommandsInFlight::Table*>(this));
  }
  CommandTable(const CommandTable&) = delete;
  CommandTable& operator=(const CommandTable&) = delete;

  Place Add() {
    if (spare_.empty()) {
      return commands_.emplace(commands_.end());
    }
    commands_.splice(commands_.end(), spare_, spare_.begin());
    return std::prev(commands_.end());
  }

  // Removes a command that has been answered.
  void Remove(Place place) {
    if (spare_.size() >= kMaxSpare) {
      commands_.erase(place);
      return;
    }
    // Releases everything the command owned, and is cheaper than an assignment.
    std::destroy_at(std::addressof(*place));
    std::construct_at(std::addressof(*place));
    spare_.splice(spare_.begin(), commands_, place);
  }

  [[nodiscard]] Place begin() { return commands_.begin(); }
  [[nodiscard]] Place end() { return commands_.end(); }
  [[nodiscard]] std::size_t size() const { return commands_.size(); }
  [[nodiscard]] bool empty() const { return commands_.empty(); }

 private:
  // Spare records kept for reuse: about as many as are in flight under full load.
  static constexpr std::size_t kMaxSpare = 1'024;

  void Settle(Resolution resolution, std::uint64_t ingress_epoch) override {
    Commands resolved;
    for (auto command = commands_.begin(); command != commands_.end();) {
      const auto next = std::next(command);
      if (command->IsResolvedBy(resolution, ingress_epoch)) {
        resolved.splice(resolved.end(), commands_, command);
      }
      command = next;
    }
    if (!resolved.empty()) {
      in_flight_.CountResolution(resolution, resolved.size());
      user_.OnResolution(resolution, resolved);
    }
  }

  CommandsInFlight& in_flight_;
  User& user_;
  Commands commands_;  // oldest first
  Commands spare_;
};

}  // namespace lockstep
