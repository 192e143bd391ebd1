// A disk that can lose power, for each node's data directory: ext4 on a loop device.
//
// The mounts are in a mount namespace that the creating thread enters. They disappear with the last
// process in the namespace, however the test ends.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep::testing_system {

class PowerDisks {
 public:
  // Mounts a disk at each path, with the image file next to it. kUnavailable: this machine does not
  // allow the mounts.
  [[nodiscard]] static Result<std::unique_ptr<PowerDisks>> Make(
      const std::vector<std::string>& paths);
  ~PowerDisks();
  PowerDisks(const PowerDisks&) = delete;
  PowerDisks& operator=(const PowerDisks&) = delete;

  // Flushes all writes, as the kernel does on its own within 30 s.
  [[nodiscard]] Status Sync(int disk) const;
  // The disk loses all unsynced writes, and every later system call on it fails.
  [[nodiscard]] Status CutPower(int disk) const;
  // Blocks all writes, and returns after `time`.
  [[nodiscard]] Status Stall(int disk, std::chrono::milliseconds time) const;
  // Remounts the disk. No process may be using it.
  [[nodiscard]] Status RestorePower(int disk) const;

 private:
  PowerDisks() = default;

  std::vector<std::string> paths_;
};

}  // namespace lockstep::testing_system
