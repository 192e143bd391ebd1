// The load and the observer of `lockstep bench failover`: a client that sends orders at a fixed
// rate through the current leader, and a subscriber of one node's market data.
//
// Threads: each has its own thread. The thread that created them calls the public methods.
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

// Sends an order that rests far from the market, then a command that cancels it, and so on.
class FailoverLoad {
 public:
  FailoverLoad(const std::vector<std::string>& addresses, const Credentials& credentials,
               double orders_per_second);
  ~FailoverLoad();
  FailoverLoad(const FailoverLoad&) = delete;
  FailoverLoad& operator=(const FailoverLoad&) = delete;

  // Waits from now on for the first answer to a command that is sent after this call.
  void Arm();
  // Monotonic time of that answer; 0: there is none yet.
  [[nodiscard]] std::int64_t first_response_ns() const { return first_response_ns_.load(); }

  [[nodiscard]] std::uint64_t answered() const { return answered_.load(); }
  [[nodiscard]] std::uint64_t rejected() const { return rejected_.load(); }
  [[nodiscard]] std::uint64_t unknown() const { return unknown_.load(); }

 private:
  void Run(double orders_per_second);
  void TakeOutcome(const RequestId& id, Outcome outcome);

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

// Subscribes to the depth of BTCUSDT at one node and measures the longest time without a message.
class DepthListener {
 public:
  [[nodiscard]] static Result<std::unique_ptr<DepthListener>> Start(const std::string& sbe_address,
                                                                    const Credentials& credentials);
  ~DepthListener();
  DepthListener(const DepthListener&) = delete;
  DepthListener& operator=(const DepthListener&) = delete;

  // Ignores gaps that have ended before this call.
  void Arm() { longest_ns_.store(0); }
  // The longest time between two messages, of which the second arrived after Arm.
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
