// Delays the packets between the members of a PrivateNetwork. Not every kernel has netem, so each
// member routes to the others through a TUN device, and a thread passes the packets on.
//
// Threads: the network's, and one of its own.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <thread>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "testing/three_nodes/private_network.h"

namespace lockstep::testing_system {

class SlowLinks {
 public:
  // kUnavailable: this machine does not allow it.
  [[nodiscard]] static Result<std::unique_ptr<SlowLinks>> Make(const PrivateNetwork& network);
  ~SlowLinks();
  SlowLinks(const SlowLinks&) = delete;
  SlowLinks& operator=(const SlowLinks&) = delete;

  // Each packet needs `one_way` and a random part of `jitter`, which reorders packets.
  void SetDelay(std::chrono::microseconds one_way, std::chrono::microseconds jitter = {});

 private:
  SlowLinks() = default;
  void Run();

  std::vector<FileDescriptor> devices_;  // of each member
  std::atomic<std::chrono::microseconds> one_way_{};
  std::atomic<std::chrono::microseconds> jitter_{};
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep::testing_system
