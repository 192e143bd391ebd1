// Reads the BTCUSDT trade and depth streams from one address, as a bot does: on one WebSocket,
// which it reopens whenever it closes. Within a connection, the sequence numbers of both streams
// must have no gaps or duplicates. Errors fail the test.
//
// Threads: one caller; the reader runs on its own thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>

namespace lockstep::testing_system {

class StreamChecker {
 public:
  explicit StreamChecker(std::string address);
  StreamChecker(const StreamChecker&) = delete;
  StreamChecker& operator=(const StreamChecker&) = delete;

  // All trades received: trade id → quantity in units of 10^-8.
  [[nodiscard]] std::map<std::uint64_t, std::int64_t> trades() const;
  // The number of connections that have delivered a message.
  [[nodiscard]] int connections() const { return connections_.load(); }
  // Waits until every level streamed on the current connection matches GET depth. Call this after
  // trading has stopped.
  void ExpectSameBookAsRest() const;

 private:
  using Levels = std::map<std::int64_t, std::int64_t>;  // price → quantity, in 10^-8

  [[nodiscard]] bool AgreesWithDepth() const;
  void Run(const std::stop_token& stop);
  void OnMessage(std::string_view message);
  void CheckSequence(std::uint64_t& last, std::uint64_t first, std::uint64_t newest,
                     std::string_view message);

  const std::string address_;
  mutable std::mutex mutex_;  // guards the next five members
  std::map<std::uint64_t, std::int64_t> trades_;
  Levels bids_;  // these four members describe the current connection
  Levels asks_;
  std::uint64_t last_trade_ = 0;
  std::uint64_t last_update_ = 0;
  std::atomic<int> connections_{0};
  std::jthread thread_;
};

}  // namespace lockstep::testing_system
