// A thread that reads the packets of UDP feeds. It drops any datagram that is not a packet.
//
// Threads: `on_packets` runs on that thread, at least every 20 ms, and never after the destructor.
#pragma once

#include <functional>
#include <span>
#include <stop_token>
#include <thread>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "lockstep/market_data.h"
#include "sdk/feeds/received_packet.h"

namespace lockstep {

class UdpListener {
 public:
  using OnPackets = std::function<void(std::span<const ReceivedPacket>)>;

  // Starts no thread if there are no feeds, or if an address is unusable. Call this once.
  [[nodiscard]] Status Start(const std::vector<sdk::UdpFeedAddress>& feeds, OnPackets on_packets);

 private:
  void Run(const std::stop_token& stop, const OnPackets& on_packets) const;

  std::vector<FileDescriptor> sockets_;
  std::jthread thread_;
};

}  // namespace lockstep
