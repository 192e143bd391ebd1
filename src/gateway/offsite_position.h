// The off-site position: the end of the log that would survive the loss of this site.
//
// Gateways demand a position, and the node confirms it. Without a call of Require, nothing waits.
// Threads: any, after Require.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <utility>

namespace lockstep {

class OffsitePosition {
 public:
  // Call before the gateways serve. `applied` returns the engine's position. `on_demand` runs on a
  // gateway's thread when a response begins to wait, and must not block.
  void Require(std::function<std::int64_t()> applied, std::function<void()> on_demand) {
    applied_ = std::move(applied);
    on_demand_ = std::move(on_demand);
  }
  [[nodiscard]] bool is_required() const { return applied_ != nullptr; }

  // Asks to confirm the engine's applied position, and returns it. Requires is_required().
  std::int64_t Demand() {
    const std::int64_t position = applied_();
    if (!Covers(position)) {
      Raise(wanted_, position);
      on_demand_();
    }
    return position;
  }
  [[nodiscard]] bool Covers(std::int64_t position) const {
    return is_waived_ || confirmed_ >= position;
  }

  void Confirm(std::int64_t position) { Raise(confirmed_, position); }
  void SetWaived(bool is_waived) { is_waived_ = is_waived; }
  void CountTimeout() { ++timeouts_; }

  [[nodiscard]] std::int64_t wanted() const { return wanted_; }
  [[nodiscard]] std::int64_t confirmed() const { return confirmed_; }
  [[nodiscard]] bool is_waived() const { return is_waived_; }
  [[nodiscard]] std::uint64_t timeouts() const { return timeouts_; }

 private:
  static void Raise(std::atomic<std::int64_t>& value, std::int64_t to) {
    std::int64_t old = value;
    while (old < to && !value.compare_exchange_weak(old, to)) {
    }
  }

  std::function<std::int64_t()> applied_;
  std::function<void()> on_demand_;
  std::atomic<std::int64_t> wanted_{0};
  std::atomic<std::int64_t> confirmed_{0};
  std::atomic<bool> is_waived_{false};
  std::atomic<std::uint64_t> timeouts_{0};
};

}  // namespace lockstep
