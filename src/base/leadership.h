// Whether this node takes commands, and which node does if not: what the gateways need from the
// sequencer's knowledge of the cluster.
//
// A tenure is an unbroken time in which this node takes commands: one term of its leadership, or a
// part of one. Tenures are numbered from 1, and a number is never used again.
// A gateway reads the tenure before and after it writes a command. If the tenure was still open
// afterwards, the command will be logged or the event LeadershipTerm reports its end: endedTenure
// says which tenures' commands have either been applied before this event or never will be. If the
// tenure was over by then, the gateway cannot know whether the command will be logged.
//
// This is safe because of the order: the sequencer's thread first closes the tenure and then drops
// the contents of the ring of commands. So each command written before the tenure was closed is
// either logged or dropped.
//
// Threads: see each part.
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
  // For a node without a cluster, which always leads: `member` is its id.
  static void MakeSole(Leadership& leadership, std::int32_t member);

  // ---- before the threads start ----

  // Calls `changed` on the sequencer's thread after each change of the leader or of whether
  // commands are taken here. It must not wait: it posts to a loop.
  // Lifetime: `changed` is called only while `owner` exists. Release the owner after the
  // sequencer's thread has stopped.
  void Listen(std::weak_ptr<const void> owner, std::function<void()> changed) {
    listeners_.push_back({.owner = std::move(owner), .changed = std::move(changed)});
  }

  // ---- sequencer thread ----

  // Commands are taken from now on, in `term`. Returns the number of the new tenure.
  std::uint64_t Open(std::int64_t term);
  // Commands are no longer taken. Idempotent.
  void Close();
  // Call it before a command is logged as part of this node's batch `batch_sequence`: once the
  // batch has been applied, the lease lasts until `until_ns` (monotonic clock; counted from a
  // moment before the command was logged).
  void ExpectLease(std::uint64_t batch_sequence, std::int64_t until_ns);
  // The node that takes commands. kNoLeader: unknown, or probably dead.
  // `term`: the newest one that the sequencer knows. Listeners see it together with the leader.
  void SetLeader(std::int32_t member, std::int64_t term = 0);

  // ---- engine thread ----

  // The last tenure that belongs to a term before `term`: once `term` has begun in the log, its
  // commands cannot arrive any more. kNoIngressEpoch: there is none.
  [[nodiscard]] std::uint64_t LastBefore(std::int64_t term) const;
  // The last tenure that is over. When the ingress of this node was closed, all of its tenures up
  // to this one are over.
  [[nodiscard]] std::uint64_t LastClosed() const;
  // A batch was applied that this node has logged since this process started.
  void OnOwnBatchApplied(std::uint64_t batch_sequence) {
    if (batch_sequence >= expected_batch_.load(std::memory_order_acquire)) {
      TakeLease(batch_sequence);
    }
  }

  // ---- any thread ----

  // kNoIngressEpoch: commands are not taken here.
  [[nodiscard]] std::uint64_t ingress_epoch() const {
    return ingress_epoch_.load(std::memory_order_seq_cst);
  }
  [[nodiscard]] std::int32_t leader() const { return leader_.load(std::memory_order_acquire); }
  // The highest one that SetLeader was given.
  [[nodiscard]] std::int64_t term() const { return term_.load(std::memory_order_acquire); }
  // True while this node may answer questions about accounts: it has then applied everything that
  // any node has acknowledged. `now_ns`: monotonic clock.
  [[nodiscard]] bool HoldsLease(std::int64_t now_ns) const {
    return ingress_epoch() != kNoIngressEpoch &&
           now_ns < lease_until_ns_.load(std::memory_order_acquire);
  }

 private:
  void TakeLease(std::uint64_t batch_sequence);

  struct IngressEpoch {
    std::uint64_t number;
    std::int64_t term;
  };
  // Older tenures ended so long ago that no request refers to them.
  static constexpr std::size_t kRemembered = 64;

  void TellChange() const;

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
  mutable std::mutex mutex_;  // guards the members below
  std::int64_t expected_until_ns_ = INT64_MIN;
  std::vector<IngressEpoch> epochs_;  // in ascending order, the last kRemembered
  std::uint64_t last_number_ = 0;
};

}  // namespace lockstep
