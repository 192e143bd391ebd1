// A small in-memory disk for each node's data directory. Tests can fill it and free space again.
//
// The mounts are in a mount namespace that the creating thread enters. No other process sees them,
// and they disappear with the last process in the namespace, however the test ends.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep::testing_system {

class SmallDisks {
 public:
  // Creates the directories and mounts a disk at each. kUnavailable: this machine does not allow
  // the mounts.
  [[nodiscard]] static Result<std::unique_ptr<SmallDisks>> Make(std::vector<std::string> paths);
  ~SmallDisks();
  SmallDisks(const SmallDisks&) = delete;
  SmallDisks& operator=(const SmallDisks&) = delete;

  // Leaves no free space, even while the node writes.
  [[nodiscard]] Status Fill(int disk) const;
  [[nodiscard]] Status FreeSpace(int disk) const;

 private:
  explicit SmallDisks(std::vector<std::string> paths) : paths_(std::move(paths)) {}

  std::vector<std::string> paths_;
};

}  // namespace lockstep::testing_system
