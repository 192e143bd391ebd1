// A small pool of connections accepted over a port's limits, so that health checks still work
// during a flood. The newest connection evicts the oldest.
//
// Threads: the connections' loop thread only.
#pragma once

#include <cstddef>
#include <deque>
#include <memory>

#include "net/tcp_connection.h"

namespace lockstep {

class ReservedConnections {
 public:
  explicit ReservedConnections(std::size_t capacity) : capacity_(capacity) {}

  void Remember(const std::shared_ptr<TcpConnection>& connection) {
    std::erase_if(held_, [](const std::weak_ptr<TcpConnection>& held) {
      const auto alive = held.lock();
      return !alive || !alive->is_open();
    });
    if (held_.size() >= capacity_ && !held_.empty()) {
      if (const auto oldest = held_.front().lock()) {
        oldest->Close();
      }
      held_.pop_front();
    }
    held_.push_back(connection);
  }

 private:
  const std::size_t capacity_;
  std::deque<std::weak_ptr<TcpConnection>> held_;  // oldest first
};

}  // namespace lockstep
