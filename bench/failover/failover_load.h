// The load and the observer for `lockstep bench failover`: a client that sends orders to the
// current leader at a fixed rate, and a subscriber to one node's market data.
//
// Threads: each runs its own thread. Only the creating thread calls the public methods.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "client/cluster_client.h"
#include "client/credentials.h"
#include "client/sbe_client.h"

namespace lockstep {

// Alternately places an order far from the market and cancels it.
class FailoverLoad {
 public:
  FailoverLoad(const std::vector<std::string>& addresses, const Credentials& credentials,
               double orders_per_second);
  ~FailoverLoad();
  FailoverLoad(const FailoverLoad&) = delete;
  FailoverLoad& operator=(const FailoverLoad&) = delete;

  // Starts watching for the first response to a command sent after this call.
  void Arm();
  // Monotonic time of that response; 0 if there is none yet.
  [[nodiscard]] std::int64_t first_response_ns() const { return first_response_ns_.load(); }

  [[nodiscard]] std::uint64_t answered() const { return answered_.load(); }
  [[nodiscard]] std::uint64_t rejected() const { return rejected_.load(); }
  [[nodiscard]] std::uint64_t unknown() const { return unknown_.load(); }

 private:
  void Run(double orders_per_second);
  void HandleOutcome(const RequestId& id, Outcome outcome);

  SystemClock clock_;
  ClusterClient client_;
  std::vector<std::int64_t> submitted_ns_;  // by request id, from 1
  std::atomic<std::int64_t> armed_ns_{INT64_MAX};
  std::atomic<std::int64_t> first_response_ns_{0};
  std::atomic<std::uint64_t> answered_{0};
  std::atomic<std::uint64_t> rejected_{0};
  std::atomic<std::uint64_t> unknown_{0};
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

// Subscribes to BTCUSDT depth on one node, and measures the longest gap between messages.
class DepthListener {
 public:
  [[nodiscard]] static Result<std::unique_ptr<DepthListener>> Start(const std::string& sbe_address,
                                                                    const Credentials& credentials);
  ~DepthListener();
  DepthListener(const DepthListener&) = delete;
  DepthListener& operator=(const DepthListener&) = delete;

  // Discards gaps that ended before this call.
  void Arm() { longest_ns_.store(0); }
  // The longest gap between two messages that ended after Arm.
  [[nodiscard]] std::int64_t longest_silence_ns() const { return longest_ns_.load(); }
  [[nodiscard]] std::uint64_t messages() const { return messages_.load(); }
  [[nodiscard]] bool has_gap() const { return has_gap_.load(); }

 private:
  explicit DepthListener(std::unique_ptr<SbeClient> client);
  void Run();

  std::unique_ptr<SbeClient> client_;
  std::atomic<std::int64_t> longest_ns_{0};
  std::atomic<std::uint64_t> messages_{0};
  std::atomic<bool> has_gap_{false};  // in the updates' sequence numbers
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep
