// The baseline for `lockstep bench ws`: a loop that only calls send() for each subscriber.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <thread>
#include <vector>

#include "base/status.h"

namespace lockstep {

class BareBroadcast {
 public:
  // Accepts `subscribers` WebSockets on a free port of 127.0.0.1, whatever stream they request.
  static Result<std::unique_ptr<BareBroadcast>> Start(int subscribers);
  ~BareBroadcast();
  BareBroadcast(const BareBroadcast&) = delete;
  BareBroadcast& operator=(const BareBroadcast&) = delete;

  [[nodiscard]] std::uint16_t port() const { return port_; }
  // Waits until all subscribers have connected.
  void AwaitSubscribers() { accepting_.join(); }
  // Sends one frame to every subscriber. The payload must be 126 to 65,535 bytes long.
  void Publish(std::string_view payload);

 private:
  BareBroadcast() = default;

  void Accept(std::size_t subscribers);

  int listener_ = -1;
  std::uint16_t port_ = 0;
  std::vector<int> sockets_;
  std::thread accepting_;
};

}  // namespace lockstep
