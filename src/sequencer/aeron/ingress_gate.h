// Keeps a leader from accepting commands when its standby may have replaced the cluster
// (docs/recover/standby.md#promote-the-standby). Elections and replication go on, so that the log
// stays readable.
//
// The gate is open until a deadline, which another thread keeps extending. The sequencer compares
// it with the clock before each append, so a process that wakes from a pause appends nothing.
// Units: all times come from NowNs.
// Threads: see the headings.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "base/time_units.h"

namespace lockstep {

class IngressGate {
 public:
  // The site may have been cut off if the last order and the standby's last response came within
  // kTogetherNs of each other, and no order has come for kQuietNs. The next order then waits for
  // one more attempt to ask the standby, for at most kMaxHoldNs. That happens once per outage.
  // Each command that protocol/commands.h marks as held counts as an order here.
  static constexpr std::int64_t kTogetherNs = 2 * kNsPerSecond;
  static constexpr std::int64_t kQuietNs = 4 * kNsPerSecond;
  static constexpr std::int64_t kMaxHoldNs = kNsPerSecond;

  // Monotonic time that also counts a suspension of the machine.
  [[nodiscard]] static std::int64_t NowNs();

  // ---- any thread ----

  // A new gate has no deadline.
  void SetDeadline(std::int64_t until_ns) { until_ns_.store(until_ns); }
  // Closes the gate permanently.
  void Fence() { is_fenced_.store(true); }
  // An attempt to ask the standby has ended. Call it after acting on the response.
  void OnStandbyAsked(std::int64_t sent_ns, bool has_responded);
  [[nodiscard]] bool IsOpen(std::int64_t now_ns) const {
    return !is_fenced_.load() && now_ns < until_ns_.load();
  }
  // False if the gate admits everything, so that the caller need not read the clock.
  [[nodiscard]] bool is_armed() const { return is_fenced_.load() || until_ns_.load() != INT64_MAX; }

  struct LastBatch {
    std::int64_t term;
    std::uint64_t sequence;  // 0: the node has appended nothing in this term
  };
  // Has a value on a fenced leader. The log is final once the leader has applied that batch.
  [[nodiscard]] std::optional<LastBatch> last_batch() const;

  // ---- sequencer thread ----

  // If this returns false, the caller keeps the entry and asks again later.
  [[nodiscard]] bool Admits(std::span<const std::byte> entry, std::int64_t now_ns);
  void OnAppended(std::span<const std::byte> entry);
  // `leads`: the node is the leader and ready to append, unless this gate is closed.
  void OnDutyCycle(bool leads, std::int64_t term);

 private:
  [[nodiscard]] bool HoldsOrder(std::int64_t now_ns);

  std::atomic<std::int64_t> until_ns_{INT64_MAX};
  std::atomic<bool> is_fenced_{false};
  std::atomic<std::int64_t> asked_ns_{0};
  std::atomic<std::int64_t> responded_ns_{0};
  std::atomic<std::int64_t> fenced_term_{-1};  // -1: not a fenced leader
  std::atomic<std::uint64_t> appended_batch_{0};
  std::int64_t order_ns_ = 0;
  std::int64_t held_ns_ = 0;  // since when an order waits; 0: none does
};

}  // namespace lockstep
