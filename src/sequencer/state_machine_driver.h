// Sits between the sequencer and the engine. After each entry it writes BatchEnd (with the time at
// which matching finished) and publishes the entry's events. It also mirrors values of the state
// machine for other threads.
//
// Threads: base/state_machine.h covers the StateMachine functions. Any thread may read the mirrored
// values. While entries are applied, including during Recover, the ring's readers must keep
// polling: a full ring blocks the driver.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>
#include <span>

#include "base/clock.h"
#include "base/digest_trail.h"
#include "base/leadership.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/threads/event_ring.h"

namespace lockstep {

// Identifies this process, so that the driver recognizes the entries that it appended.
struct DriverOrigin {
  std::uint16_t node = 0;
  std::uint64_t boot_id = 0;
  // Receives this node's applied batches and provides the ingress epochs. Null: the driver writes
  // no LeadershipTerm.
  Leadership* leadership = nullptr;
  // Entries up to this position were logged before this process started. -1: that is true of all
  // entries before the first OnLeadership.
  std::int64_t replayed_up_to = -1;
};

class StateMachineDriver final : public StateMachine {
 public:
  // All references must outlive the driver. `inner` writes its events to `ring`.
  StateMachineDriver(StateMachine& inner, EventRing& ring, const Clock& clock,
                     const DriverOrigin& origin = {});

  // Also publishes the events that `inner` wrote while loading.
  [[nodiscard]] Status LoadSnapshot(SnapshotReader& reader) override;
  // Exits with code 4 if the entry activates rules that this program does not know.
  // BatchEnd has replaying = 1 before the first OnLeadership, and for entries that this node
  // appended before this process started: no client is waiting for their responses.
  void Apply(std::int64_t position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry) override;
  // Also writes LeadershipTerm.
  void OnLeadership(std::int64_t term, std::int32_t leader) override;
  // Writes LeadershipTerm to signal that this node's appended but unapplied entries are lost.
  void OnIngressClosed();
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& writer) const override;
  [[nodiscard]] std::uint64_t Digest() const override { return inner_.Digest(); }
  [[nodiscard]] std::int64_t NextDeadlineNs() const override { return inner_.NextDeadlineNs(); }
  [[nodiscard]] RulesInForce Rules() const override { return inner_.Rules(); }
  // Counts the work of `inner`, but not the waking of readers, nor long waits for a core.
  [[nodiscard]] std::int64_t ApplyingNs() const override { return applying_ns_; }

  // Call this before the first entry. History already contains everything up to this position.
  void SetReplayedUpTo(std::int64_t position) { replayed_up_to_ = position; }
  // Call this before the first entry. No reader needs the events up to this position, so the driver
  // applies those entries silently, which takes half the time. Before the next entry it publishes
  // the whole current state (StateMachine::WriteImage). Entries that this process logged always
  // produce events.
  void SetSilentUpTo(std::int64_t position) { silent_up_to_.store(position); }
  // From now on every entry produces events, whatever its position. Call this on the thread that
  // applies entries.
  void EndSilence();

  // ---- any thread: values after the last applied entry ----

  // The separate getters for position, digest and deadline may reflect two consecutive entries. The
  // values from `applied()` belong to the same entry.
  struct Applied {
    std::int64_t position;
    std::uint64_t digest;
  };
  // Waits while an entry is being applied, so use it sparingly.
  [[nodiscard]] Applied applied() const;
  [[nodiscard]] std::int64_t applied_position() const {
    return applied_position_.load(std::memory_order_acquire);
  }
  // Includes the entry that is being applied, because a full ring publishes its first events early.
  [[nodiscard]] std::int64_t begun_position() const {
    return std::max(begun_position_.load(), applied_position());
  }
  // Whether further entries may still be applied without events.
  [[nodiscard]] bool is_silent() const { return silent_up_to_.load() > 0; }
  [[nodiscard]] const DigestTrail& digest_trail() const { return digest_trail_; }
  [[nodiscard]] std::uint64_t digest() const { return digest_.load(std::memory_order_acquire); }
  // The latest timestamp of all entries so far; 0: there was no entry.
  [[nodiscard]] std::int64_t time_ns() const { return time_ns_.load(std::memory_order_acquire); }
  // How far this node's clock is ahead of the leader's log time. 0: it is not ahead, this node is
  // the leader, or it has not followed for long enough.
  [[nodiscard]] std::int64_t lag_ns() const { return lag_ns_.load(std::memory_order_acquire); }
  [[nodiscard]] std::int64_t next_deadline_ns() const {
    return next_deadline_ns_.load(std::memory_order_acquire);
  }
  // The rules number in force: see protocol/rules.h.
  [[nodiscard]] std::uint32_t rules() const { return rules_.load(std::memory_order_acquire); }
  [[nodiscard]] PoolFills pools() const;
  // The last applied batch that this process has appended; 0: none yet.
  [[nodiscard]] std::uint64_t own_batch_applied() const {
    return own_batch_applied_.load(std::memory_order_acquire);
  }
  [[nodiscard]] std::uint64_t entries_applied() const {
    return entries_applied_.load(std::memory_order_relaxed);
  }
  [[nodiscard]] std::uint64_t commands_applied() const {
    return commands_applied_.load(std::memory_order_acquire);
  }

 private:
  void Mirror();
  void BeginEntry(std::int64_t position, std::int64_t timestamp_ns);
  void WriteLeadershipTerm(std::uint64_t ended_epoch);
  // `now_ns` is this node's time after applying another node's entry.
  void UpdateLag(std::int64_t timestamp_ns, std::int64_t now_ns);

  StateMachine& inner_;
  EventRing& ring_;
  const Clock& clock_;
  const DriverOrigin origin_;
  const std::int64_t started_ns_;
  // An earlier entry from another node, and whether log time has since advanced in real time.
  std::int64_t earlier_ns_ = 0;
  std::int64_t earlier_applied_ns_ = 0;
  bool is_live_ = false;
  std::int64_t replayed_up_to_;
  std::atomic<std::int64_t> silent_up_to_{0};  // 0: every entry produces events from now on
  bool replaying_;
  std::int64_t applying_ns_ = 0;
  std::int64_t term_ = -1;
  std::int32_t leader_ = Leadership::kNoLeader;
  std::uint64_t log_hash_ = 1;  // see DigestTrail; starts at 1 because 0 means "unknown"
  DigestTrail digest_trail_;
  // Odd while position and digest are from different entries.
  std::atomic<std::uint64_t> version_{0};
  std::atomic<std::int64_t> applied_position_{0};
  std::atomic<std::int64_t> begun_position_{0};
  std::atomic<std::uint64_t> digest_{0};
  std::atomic<std::int64_t> time_ns_{0};
  std::atomic<std::int64_t> lag_ns_{0};
  std::atomic<std::int64_t> next_deadline_ns_{INT64_MAX};
  std::atomic<std::uint32_t> rules_{0};
  std::array<std::atomic<PoolFill>, std::tuple_size_v<PoolFills>> pools_{};
  std::atomic<std::uint64_t> own_batch_applied_{0};
  std::atomic<std::uint64_t> entries_applied_{0};
  std::atomic<std::uint64_t> commands_applied_{0};
};

}  // namespace lockstep
