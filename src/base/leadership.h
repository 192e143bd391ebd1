// The sequencer's view of the cluster, as the gateways need it: whether this node accepts commands
// and, if not, which node does.
//
// An ingress epoch is an unbroken period in which this node accepts commands: one term as leader,
// or part of one. Epochs are numbered from 1, and numbers are never reused.
// A gateway reads the epoch before and after it writes a command. If the epoch is still open
// afterwards, either the command is logged or a LeadershipTerm event reports the end of the epoch.
// Commands from epochs up to the event's endedTenure were applied before the event or never will
// be. If the epoch has already closed, the gateway cannot know whether the command will be logged.
//
// The ordering makes this safe: the sequencer thread closes the epoch first and then discards the
// contents of the ingress ring. Every command written before the epoch closed is therefore either
// logged or dropped.
//
// A follower may report an entry to a client before the leader has applied it. So a query needs two
// things: the lease, which proves that no other node leads, and every batch that this node had
// appended when the query arrived. This is Raft's read index.
//
// Threads: see the section headings below.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

namespace lockstep {

class Leadership {
 public:
  static constexpr std::uint64_t kNoIngressEpoch = 0;
  static constexpr std::int32_t kNoLeader = -1;

  Leadership() = default;
  // Sets up a standalone node, which is always the leader. `member` is its id.
  static void MakeSole(Leadership& leadership, std::int32_t member);

  // ---- before the threads start ----

  // Calls `changed` on the sequencer thread whenever the leader changes or an epoch opens or
  // closes. The callback must not block; it should post to an event loop.
  // Lifetime: `changed` is called only while `owner` exists. Release the owner after the sequencer
  // thread has stopped.
  void Listen(std::weak_ptr<const void> owner, std::function<void()> changed) {
    listeners_.push_back({.owner = std::move(owner), .changed = std::move(changed)});
  }

  // ---- sequencer thread ----

  // Starts accepting commands in `term`. Returns the number of the new epoch.
  std::uint64_t Open(std::int64_t term);
  // Stops accepting commands. Idempotent.
  void Close();
  // Call before logging a command in this node's batch `batch_sequence`. Once that batch has been
  // applied, the lease runs until `until_ns` (monotonic clock, measured from a time before the
  // command was logged).
  void ExpectLease(std::uint64_t batch_sequence, std::int64_t until_ns);
  // Call after appending a batch, before the next commit.
  void OnOwnBatchAppended(std::uint64_t batch_sequence) {
    appended_batch_.store(batch_sequence, std::memory_order_release);
  }
  // Sets the node that accepts commands; kNoLeader if the leader is unknown or presumed dead.
  // `term` is the latest term known to the sequencer. Listeners see it together with the leader.
  void SetLeader(std::int32_t member, std::int64_t term = 0);

  // ---- engine thread ----

  // Returns the last epoch of any term before `term`, or kNoIngressEpoch. Once `term` has started
  // in the log, no more commands from that epoch can arrive.
  [[nodiscard]] std::uint64_t LastBefore(std::int64_t term) const;
  // Returns the last closed epoch. When this node's ingress closes, all epochs up to this one have
  // ended.
  [[nodiscard]] std::uint64_t LastClosed() const;
  // Call after applying a batch that this node logged during the current run, before publishing its
  // BatchEnd.
  void OnOwnBatchApplied(std::uint64_t batch_sequence) {
    applied_batch_.store(batch_sequence, std::memory_order_release);
    if (batch_sequence >= expected_batch_.load(std::memory_order_acquire)) {
      RenewLease(batch_sequence);
    }
  }

  // ---- any thread ----

  // kNoIngressEpoch: this node is not accepting commands.
  [[nodiscard]] std::uint64_t ingress_epoch() const {
    return ingress_epoch_.load(std::memory_order_seq_cst);
  }
  [[nodiscard]] std::int32_t leader() const { return leader_.load(std::memory_order_acquire); }
  // The highest term passed to SetLeader.
  [[nodiscard]] std::int64_t term() const { return term_.load(std::memory_order_acquire); }
  // True while no other node can lead, and this node has applied every entry of earlier leaders.
  // `now_ns` is monotonic time.
  [[nodiscard]] bool HoldsLease(std::int64_t now_ns) const {
    return ingress_epoch() != kNoIngressEpoch &&
           now_ns < lease_until_ns_.load(std::memory_order_acquire);
  }
  // The batch that must be applied before a query that arrives now is served.
  [[nodiscard]] std::uint64_t read_index() const {
    return appended_batch_.load(std::memory_order_acquire);
  }
  [[nodiscard]] bool HasApplied(std::uint64_t read_index) const {
    return applied_batch_.load(std::memory_order_acquire) >= read_index;
  }

 private:
  void RenewLease(std::uint64_t batch_sequence);

  struct IngressEpoch {
    std::uint64_t number;
    std::int64_t term;
  };
  // Older epochs ended so long ago that no request refers to them.
  static constexpr std::size_t kRemembered = 64;

  void NotifyListeners() const;

  struct Listener {
    std::weak_ptr<const void> owner;
    std::function<void()> changed;
  };
  std::vector<Listener> listeners_;
  std::atomic<std::uint64_t> ingress_epoch_{kNoIngressEpoch};
  std::atomic<std::int32_t> leader_{kNoLeader};
  std::atomic<std::int64_t> term_{0};
  std::atomic<std::int64_t> lease_until_ns_{INT64_MIN};
  std::atomic<std::uint64_t> expected_batch_{UINT64_MAX};
  // Two threads write these for every batch, so they are on separate cache lines.
  alignas(64) std::atomic<std::uint64_t> appended_batch_{0};
  alignas(64) std::atomic<std::uint64_t> applied_batch_{0};
  mutable std::mutex mutex_;  // guards the members below
  std::int64_t expected_until_ns_ = INT64_MIN;
  std::vector<IngressEpoch> epochs_;  // the last kRemembered epochs, oldest first
  std::uint64_t last_number_ = 0;
};

}  // namespace lockstep
