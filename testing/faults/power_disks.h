// A disk that can lose power or refuse writes, for each node's data directory: ext4 on a loop device.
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
  // Mounts a disk at each path, with its image in memory. kUnavailable: this machine does not allow
  // the mounts.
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
  // The device fails every write to a data block that it has never held, like a thin volume whose
  // pool is full. The file system survives, and Linux marks the unwritten pages clean.
  [[nodiscard]] Status FailWrites(int disk) const;
  [[nodiscard]] Status AcceptWrites(int disk) const;
  // Writes the files' dirty pages as the kernel does on its own, so that no sync sees the errors.
  void WriteBack(int disk) const;
  // How many writes the device has failed since it was mounted.
  [[nodiscard]] int FailedWrites(int disk) const;
  // Remounts the disk. No process may be using it.
  [[nodiscard]] Status RestorePower(int disk) const;

 private:
  PowerDisks() = default;

  std::vector<std::string> paths_;
};

}  // namespace lockstep::testing_system
