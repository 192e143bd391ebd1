// A disk for each node's data directory that can lose power: ext4 in a loop file.
//
// The mounts are in a mount namespace that the creating thread enters. They disappear with the last
// process in it, however the test ends.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep::testing_system {

class PowerDisks {
 public:
  // Mounts a disk at each path; its image lies beside it. kUnavailable: this machine does not allow
  // it.
  [[nodiscard]] static Result<std::unique_ptr<PowerDisks>> Make(
      const std::vector<std::string>& paths);
  ~PowerDisks();
  PowerDisks(const PowerDisks&) = delete;
  PowerDisks& operator=(const PowerDisks&) = delete;

  // Writes everything out, as the kernel does by itself within half a minute.
  [[nodiscard]] Status Sync(int disk) const;
  // The disk takes no more writes, and loses all that was not synced. Every call on it fails.
  [[nodiscard]] Status CutPower(int disk) const;
  // All writes wait for so long. Returns afterwards.
  [[nodiscard]] Status Stall(int disk, std::chrono::milliseconds time) const;
  // Mounts it again. Requires that no process uses it.
  [[nodiscard]] Status RestorePower(int disk) const;

 private:
  PowerDisks() = default;

  std::vector<std::string> paths_;
};

}  // namespace lockstep::testing_system
