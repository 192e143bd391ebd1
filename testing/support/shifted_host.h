// A client host whose wall clock runs `ahead_seconds` ahead of this machine's. When a test has set
// the exchange's clock, the exchange rejects logons that carry the real time.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/clock.h"
#include "base/time_units.h"
#include "client/client_host.h"

namespace lockstep::testing_support {

class ShiftedHost final : public ClientHost, public Clock {
 public:
  [[nodiscard]] std::int64_t WallNs() const override {
    return ThisMachine().clock().WallNs() + ahead_seconds * kNsPerSecond;
  }
  [[nodiscard]] std::int64_t MonotonicNs() const override {
    return ThisMachine().clock().MonotonicNs();
  }
  [[nodiscard]] const Clock& clock() const override { return *this; }
  [[nodiscard]] std::uint64_t RandomNumber() const override { return ThisMachine().RandomNumber(); }
  [[nodiscard]] Result<std::unique_ptr<ByteStream>> Connect(
      const std::string& address) const override {
    return ThisMachine().Connect(address);
  }

  std::int64_t ahead_seconds = 0;
};

}  // namespace lockstep::testing_support
