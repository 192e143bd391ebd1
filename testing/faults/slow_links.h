// Delays the packets between the members of a PrivateNetwork. Not every kernel has netem, so each
// member routes to the others through a TUN device, and a thread forwards the packets.
//
// Threads: call it on the network's thread; forwarding runs on its own thread.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <thread>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "testing/launch/private_network.h"

namespace lockstep::testing_system {

class SlowLinks {
 public:
  // kUnavailable: this machine does not allow TUN devices.
  [[nodiscard]] static Result<std::unique_ptr<SlowLinks>> Make(const PrivateNetwork& network);
  ~SlowLinks();
  SlowLinks(const SlowLinks&) = delete;
  SlowLinks& operator=(const SlowLinks&) = delete;

  // Delays each packet by `one_way` plus a random fraction of `jitter`, which reorders packets.
  void SetDelay(std::chrono::microseconds one_way, std::chrono::microseconds jitter = {});

 private:
  SlowLinks() = default;
  void Run();

  std::vector<FileDescriptor> devices_;  // one per member
  std::atomic<std::chrono::microseconds> one_way_{};
  std::atomic<std::chrono::microseconds> jitter_{};
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep::testing_system
