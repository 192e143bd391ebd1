// This machine, with a clock that a test can stop. While the clock stands still, no timeout, backoff
// or deadline of a client passes, however slow the machine is.
//
// Threads: any.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "client/byte_stream.h"
#include "client/client_host.h"

namespace lockstep {

class StoppableHost final : public ClientHost, private Clock {
 public:
  void StopClock() {
    const std::lock_guard lock(mutex_);
    stopped_at_ns_ = Now();
  }
  // The clock must stand still.
  void Advance(std::chrono::nanoseconds time) {
    const std::lock_guard lock(mutex_);
    stopped_at_ns_.value() += time.count();
  }
  void ResumeClock() {
    const std::lock_guard lock(mutex_);
    offset_ns_ = Now() - machine_.clock().MonotonicNs();
    stopped_at_ns_.reset();
  }

  [[nodiscard]] const Clock& clock() const override { return *this; }
  [[nodiscard]] std::uint64_t RandomNumber() const override { return machine_.RandomNumber(); }
  [[nodiscard]] Result<std::unique_ptr<ByteStream>> Connect(
      const std::string& address) const override {
    return machine_.Connect(address);
  }

 private:
  [[nodiscard]] std::int64_t WallNs() const override { return machine_.clock().WallNs(); }
  [[nodiscard]] std::int64_t MonotonicNs() const override {
    const std::lock_guard lock(mutex_);
    return Now();
  }
  [[nodiscard]] std::int64_t Now() const {
    return stopped_at_ns_.value_or(machine_.clock().MonotonicNs() + offset_ns_);
  }

  const ClientHost& machine_ = ClientHost::ThisMachine();
  mutable std::mutex mutex_;
  std::optional<std::int64_t> stopped_at_ns_;
  std::int64_t offset_ns_ = 0;
};

}  // namespace lockstep
