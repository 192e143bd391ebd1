// The state that one event loop's connections share: the connection list, the timer that checks
// their deadlines, and the read buffer.
//
// Lifetime: outlives its connections.
// Threads: the loop thread, or any single thread after the loop has stopped.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "base/clock.h"
#include "net/io_thread.h"
#include "net/port_counters.h"

namespace lockstep {

class TcpConnection;

class ConnectionTable {
 public:
  ConnectionTable(IoThread& thread, const Clock& clock, const TrafficCounters& traffic);
  ~ConnectionTable();
  ConnectionTable(const ConnectionTable&) = delete;
  ConnectionTable& operator=(const ConnectionTable&) = delete;

  void CheckDeadlinesEvery(std::chrono::milliseconds interval);

  // Registers the connection with the loop, or closes it if registration fails.
  void Add(const std::shared_ptr<TcpConnection>& connection);
  void Remove(TcpConnection& connection);
  void CloseConnections();
  // Closes connections until their unsent output, excluding the largest backlog, fits `max_bytes`.
  // Begins with the client address that has the most. Returns the number of closed connections.
  // Cost: visits every connection.
  std::size_t ShedBacklog(std::size_t max_bytes);
  void SetDeadline(std::size_t index, std::int64_t monotonic_ns) {
    deadlines_ns_[index] = monotonic_ns;
  }

  // The contents are valid until the next connection reads.
  [[nodiscard]] std::span<char> scratch() { return scratch_; }
  [[nodiscard]] IoThread& thread() { return thread_; }
  [[nodiscard]] const TrafficCounters& traffic() const { return traffic_; }
  [[nodiscard]] std::int64_t NowNs() const { return clock_.MonotonicNs(); }
  [[nodiscard]] std::int64_t WallNs() const { return clock_.WallNs(); }

 protected:
  [[nodiscard]] const std::vector<std::shared_ptr<TcpConnection>>& connections() const {
    return connections_;
  }

 private:
  void CheckDeadlines();

  IoThread& thread_;
  const Clock& clock_;
  const TrafficCounters traffic_;
  std::vector<std::shared_ptr<TcpConnection>> connections_;  // each stores its own index
  // Parallel to connections_, so that the timer need not read 100,000 connections from memory.
  std::vector<std::int64_t> deadlines_ns_;
  std::vector<char> scratch_;
};

}  // namespace lockstep
