// One member of a cluster in memory. It implements Raft: elections with terms, and commit by a
// majority.
//
// Use: the owner calls Receive for each message from another member, and then Commit, as the
// sequencer thread would. It also calls Commit after MaxSleepNs. `send` may lose, delay, duplicate
// and reorder messages.
//
// Each term starts with an entry that names its leader. Once that entry is committed, the leader
// accepts commands (base/leadership.h).
// A member does not vote while it hears from a leader. So a leader's lease is valid until the
// heartbeat time-out expires. A member whose disk is in doubt follows
// docs/recover/healing.md#a-node-in-doubt.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <expected>
#include <functional>
#include <optional>
#include <random>
#include <span>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/leadership.h"
#include "base/log_state.h"
#include "sequencer/sequencer.h"
#include "testing/simulation/simulated_disk.h"

namespace lockstep {

// What members send to each other.
struct MemberMessage {
  enum class Kind : std::uint8_t {
    kEntries,  // from the leader; without entries it is a heartbeat
    kStored,   // the response to kEntries
    kCanvass,  // a candidate requests a vote
    kVote,     // the response to kCanvass
  };

  Kind kind = Kind::kEntries;
  std::int32_t from = 0;
  std::int64_t term = 0;
  // kEntries: `entries` follow the log's first `count` entries. kStored: this many entries match
  // the leader's. kCanvass: the length of the candidate's log.
  std::size_t count = 0;
  std::int64_t last_term = 0;  // kEntries, kCanvass: the term of entry number `count`
  std::size_t committed = 0;   // kEntries: this many entries are committed
  bool is_granted = false;     // kStored: the entries were accepted; kVote: a yes vote
  SimulatedLog entries = {};
};

struct SimulatedMember {
  std::int32_t member = 0;
  std::int32_t members = 1;  // their ids are 0 … members − 1
  std::uint64_t seed = 0;    // for the length of election time-outs
  std::int64_t heartbeat_interval_ns = 20'000'000;
  std::int64_t heartbeat_timeout_ns = 150'000'000;
  std::int64_t snapshot_ns = 5'000'000;  // how long a snapshot takes
  // Only a test that plants a fault sets this to false.
  bool waits_for_majority = true;
  // Timestamps the entries; see LogClock.
  const Clock* clock = nullptr;
  SimulatedDisk* disk = nullptr;
  std::function<void(std::int32_t to, const MemberMessage& message)> send = {};
  // Called when the leader's log lacks an entry that was committed here. The member then ignores
  // this leader.
  std::function<void()> on_lost_entry = {};
};

class SimulatedSequencer final : public Sequencer {
 public:
  // All referenced objects must outlive this object.
  SimulatedSequencer(SimulatedMember member, Leadership& leadership);

  // Queues the message for the next Commit.
  void Receive(const MemberMessage& message);
  // A member whose disk is in doubt ignores all messages until it has its vote floor.
  [[nodiscard]] bool is_held() const { return disk().is_in_doubt && !floor_; }
  void SetVoteFloor(const LogState& floor);
  // The position in the result is a count of entries.
  [[nodiscard]] LogState log_state() const;

  [[nodiscard]] Status Recover(StateMachine& state) override;
  void SetEngineWaker(Waker& /*waker*/, const std::atomic<bool>& /*early*/) override {}

  std::expected<std::int64_t, AppendError> Append(std::span<const std::byte> entry) override;
  std::size_t Commit() override;
  [[nodiscard]] bool HasWork() const override { return !received_.empty(); }
  [[nodiscard]] std::int64_t MaxSleepNs() const override;

  std::size_t ApplyCommitted(StateMachine& state, std::size_t limit) override;
  [[nodiscard]] Status TakeSnapshot(const StateMachine& state) override;

  [[nodiscard]] Role role() const override { return role_; }
  [[nodiscard]] std::int64_t term() const override { return disk().term; }
  [[nodiscard]] std::int32_t leader_hint() const override { return leadership_.leader(); }
  [[nodiscard]] std::int64_t appended_position() const override {
    return disk().PositionAfter(disk().log.size());
  }
  [[nodiscard]] std::int64_t committed_position() const override {
    return disk().PositionAfter(committed_);
  }
  [[nodiscard]] std::int64_t applied_position() const override {
    return disk().PositionAfter(applied_);
  }
  [[nodiscard]] std::int64_t snapshot_position() const override {
    return disk().snapshots.empty() ? 0 : disk().snapshots.rbegin()->first;
  }

 private:
  struct Peer {
    std::size_t sent = 0;    // the next message begins after this many entries
    std::size_t stored = 0;  // this many entries match this member's
    std::int64_t heard_ns = 0;
    bool votes = false;
  };

  [[nodiscard]] SimulatedDisk& disk() const { return *member_.disk; }
  [[nodiscard]] std::int64_t NowNs() const { return member_.clock->MonotonicNs(); }
  [[nodiscard]] bool HearsLeader() const;
  // Whether this member may vote for a log with this end.
  [[nodiscard]] bool ReachesFloor(const LastEntry& end) const {
    return !disk().is_in_doubt || (floor_ && end >= floor_->end);
  }
  void AddToLog(SimulatedEntry entry);
  void Handle(const MemberMessage& message);
  void OnEntries(const MemberMessage& message);
  void OnStored(const MemberMessage& message);
  void OnCanvass(const MemberMessage& message);
  void OnVote(const MemberMessage& message);
  void Follow(std::int64_t term, std::int32_t leader);
  void SetElectionTime();
  void Canvass();
  void Lead();
  void SendEntries();
  void CountStored();
  void FinishSnapshot();
  void UpdateLeadership();
  // Whether more than half of the members, this one included, satisfy the condition.
  template <class Condition>
  [[nodiscard]] bool HasMajority(Condition condition) const;

  const SimulatedMember member_;
  Leadership& leadership_;
  std::minstd_rand random_;
  std::deque<MemberMessage> received_;
  std::vector<Peer> peers_;  // by member id; this member's own slot is unused
  std::optional<LogState> floor_;
  Role role_ = Role::kFollower;
  std::int32_t leader_ = Leadership::kNoLeader;
  std::int64_t leader_heard_ns_;
  std::int64_t election_ns_ = 0;   // when this member becomes a candidate, if no leader is heard
  std::int64_t heartbeat_ns_ = 0;  // when the leader sends the next heartbeat
  std::size_t term_began_ = 0;     // log length, including the first entry of this member's term
  std::size_t committed_ = 0;      // both are counts of entries
  std::size_t applied_ = 0;
  // The snapshot that is being written.
  std::int64_t snapshot_done_ns_ = INT64_MAX;
  std::int64_t snapshot_position_ = 0;
  std::vector<std::byte> snapshot_;
};

}  // namespace lockstep
