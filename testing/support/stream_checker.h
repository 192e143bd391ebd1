// Reads the trades and the depth of BTCUSDT from one address, as a bot does: on one WebSocket, which
// it opens again whenever it closes. On one connection, the numbers of both streams must have no gap
// and no repeat. Errors fail the test.
//
// Threads: one caller, and its own thread.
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

  // All that were received: trade id → quantity in 10^-8.
  [[nodiscard]] std::map<std::uint64_t, std::int64_t> trades() const;
  // On which messages have arrived.
  [[nodiscard]] int connections() const { return connections_.load(); }
  // Waits until each level that the present connection has named has its quantity in GET depth.
  // Requires that trading has ended.
  void ExpectSameBookAsRest() const;

 private:
  using Levels = std::map<std::int64_t, std::int64_t>;  // price → quantity, in 10^-8

  [[nodiscard]] bool AgreesWithDepth() const;
  void Run(const std::stop_token& stop);
  void Take(std::string_view message);
  void Follow(std::uint64_t& last, std::uint64_t first, std::uint64_t newest,
              std::string_view message);

  const std::string address_;
  mutable std::mutex mutex_;  // guards the following five
  std::map<std::uint64_t, std::int64_t> trades_;
  Levels bids_;  // these four: of the present connection
  Levels asks_;
  std::uint64_t last_trade_ = 0;
  std::uint64_t last_update_ = 0;
  std::atomic<int> connections_{0};
  std::jthread thread_;
};

}  // namespace lockstep::testing_system
