// The commands that a gateway has written and that have no result yet, and what becomes of them
// when this node stops leading or its storage fails.
//
// A command has one of three fates, whichever comes first:
//
//   answered        its events come
//   never happened  the event LeadershipTerm comes, and its endedTenure covers the command
//   unknown         kHoldNs have passed since its tenure ended, or since storage failed
//
// A tenure is an unbroken time in which this node takes commands (base/leadership.h). The gateway
// reads the tenure's number before it writes a command, and again afterwards. If the tenure ended
// in between, nobody can say whether the sequencer has dropped the command. LeadershipTerm then
// proves nothing about it: the command is answered or unknown.
//
// Shape: each gateway loop has one CommandsInFlight, which learns what happens to this node. Each
// user (a binary session, the desk of orders, the desk of operators' acts) has a CommandTable of
// its own commands, and says in OnResolution what to do when one is not answered.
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

// What became of a command that was not answered.
enum class Resolution : std::uint8_t {
  kNeverHappened,
  kUnknown,  // its tenure ended too long ago
  kUnknownAsStorageFailed,
};

// What a table remembers of each command: its records derive from this. An operator's act is one
// record although it may be written as several commands, in more than one tenure.
struct WrittenCommand {
  enum class Result : std::uint8_t { kNone, kPart, kWhole };

  std::uint64_t first_epoch =
      Leadership::kNoIngressEpoch;  // kNoIngressEpoch: not written, or no cluster
  std::uint64_t last_epoch = Leadership::kNoIngressEpoch;
  bool epoch_ended_meanwhile = false;  // while it was being written
  Result result = Result::kNone;       // what its events have told so far; the user sets it

  // Whether this fate has met the command. `tenure`: the last one that the fate is about.
  [[nodiscard]] bool Meets(Resolution resolution, std::uint64_t ingress_epoch) const {
    switch (resolution) {
      case Resolution::kNeverHappened:
        return result == Result::kNone && last_epoch != Leadership::kNoIngressEpoch &&
               last_epoch <= ingress_epoch && !epoch_ended_meanwhile;
      case Resolution::kUnknown:
        return result != Result::kWhole && first_epoch != Leadership::kNoIngressEpoch &&
               first_epoch <= ingress_epoch;
      case Resolution::kUnknownAsStorageFailed:
        return true;
    }
    return false;
  }
};

class CommandsInFlight {
 public:
  // Some clients give up after 1 s.
  static constexpr std::int64_t kHoldNs = 900'000'000;

  // `cluster` null: the node is alone, and always takes commands. `counters` counts the commands
  // that were not answered.
  CommandsInFlight(ClusterMembership* cluster, const Clock& clock, ClusterCounters& counters)
      : cluster_(cluster), clock_(clock), counters_(counters) {}
  CommandsInFlight(const CommandsInFlight&) = delete;
  CommandsInFlight& operator=(const CommandsInFlight&) = delete;

  // ---- writing ----

  enum class Written : std::uint8_t { kYes, kNotLeading, kRingFull };

  // Calls `write`, which returns false when the ring is full, and notes the tenure in `command`.
  // `only_in`: the command may not be written in another tenure. kNoIngressEpoch: it may.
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

  // Null: the node is alone.
  [[nodiscard]] ClusterMembership* cluster() const { return cluster_; }
  [[nodiscard]] bool TakesCommands() const {
    return cluster_ == nullptr || ingress_epoch() != Leadership::kNoIngressEpoch;
  }
  // kNoIngressEpoch: this node takes no commands, or is alone.
  [[nodiscard]] std::uint64_t ingress_epoch() const {
    return cluster_ == nullptr || has_resigned_ ? Leadership::kNoIngressEpoch
                                                : cluster_->leadership().ingress_epoch();
  }

  // Until when the command is held for its result (monotonic clock). INT64_MAX: its tenure has not
  // ended, or ended so long ago that nothing is held any more.
  [[nodiscard]] std::int64_t HeldUntil(const WrittenCommand& command) const;

  // This node is about to leave the cluster: it writes no more commands.
  void Resign() { has_resigned_ = true; }
  [[nodiscard]] bool has_resigned() const { return has_resigned_; }

  // ---- what happens to this node ----

  // Leadership has changed.
  void OnLeadership();
  // The event has come by the ring, after the events of all entries before it.
  void OnLeadershipTerm(std::int64_t term, std::uint64_t ended_epoch);
  void OnStorage(bool has_failed);
  // A few times a second.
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
    std::uint64_t ingress_epoch;  // the last that it holds for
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

// One user's commands, in the order in which they were written.
// Lifetime: within that of the CommandsInFlight.
// Cost: a command reuses the memory of an earlier one.
template <class Command>
class CommandTable final : private CommandsInFlight::Table {
 public:
  using Commands = std::list<Command>;
  using Place = Commands::iterator;

  class User {
   public:
    virtual ~User() = default;
    // These commands, oldest first, have met `fate` and are no longer in the table.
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

  // Makes an empty record, the newest.
  Place Add() {
    if (spare_.empty()) {
      return commands_.emplace(commands_.end());
    }
    commands_.splice(commands_.end(), spare_, spare_.begin());
    return std::prev(commands_.end());
  }

  // The command has been answered.
  void Remove(Place place) {
    if (spare_.size() >= kMaxSpare) {
      commands_.erase(place);
      return;
    }
    // Lets go of all that the command held, and costs less than an assignment.
    std::destroy_at(std::addressof(*place));
    std::construct_at(std::addressof(*place));
    spare_.splice(spare_.begin(), commands_, place);
  }

  [[nodiscard]] Place begin() { return commands_.begin(); }
  [[nodiscard]] Place end() { return commands_.end(); }
  [[nodiscard]] std::size_t size() const { return commands_.size(); }
  [[nodiscard]] bool empty() const { return commands_.empty(); }

 private:
  // Records that are kept for later commands: as many as are usually in flight under full load.
  static constexpr std::size_t kMaxSpare = 1'024;

  void Settle(Resolution resolution, std::uint64_t ingress_epoch) override {
    Commands met;
    for (auto command = commands_.begin(); command != commands_.end();) {
      const auto next = std::next(command);
      if (command->Meets(resolution, ingress_epoch)) {
        met.splice(met.end(), commands_, command);
      }
      command = next;
    }
    if (!met.empty()) {
      in_flight_.CountResolution(resolution, met.size());
      user_.OnResolution(resolution, met);
    }
  }

  CommandsInFlight& in_flight_;
  User& user_;
  Commands commands_;  // oldest first
  Commands spare_;
};

}  // namespace lockstep
