// A client that trades at random through the current leader, on its own thread, and keeps its own
// ledger.
//
// Threads: the constructing thread and its own. After Stop() any thread may read everything.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <random>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "testing/support/account_ledger.h"

namespace lockstep::testing_system {

struct ClusterTraderOptions {
  std::vector<std::string> addresses;
  Credentials credentials;
  std::uint64_t seed = 0;
  double orders_per_second = 100;
};

class ClusterTrader {
 public:
  // Starts trading.
  explicit ClusterTrader(ClusterTraderOptions options);
  ~ClusterTrader();
  ClusterTrader(const ClusterTrader&) = delete;
  ClusterTrader& operator=(const ClusterTrader&) = delete;

  // Stops sending, waits up to a minute for the outstanding responses, and joins the thread. The
  // caller then checks `fault()`.
  void Stop();
  // Stops the thread without waiting for responses.
  void Abandon();
  // Call this after Stop: resumes trading with the same ledger.
  void Resume();

  // Any thread may call this.
  void SetRate(double orders_per_second) { orders_per_second_.store(orders_per_second); }
  // Sends as many commands at once as may be in flight.
  void Burst() { is_burst_due_.store(true); }
  [[nodiscard]] std::uint64_t acknowledged() const { return acknowledged_.load(); }
  // The longest time from sending a command to receiving its response.
  [[nodiscard]] std::int64_t longest_wait_ns() const { return longest_wait_ns_.load(); }

  // ---- call these after Stop ----
  // The first error; empty: there is none.
  [[nodiscard]] const std::string& fault() const {
    return fault_.empty() ? ledger_.fault() : fault_;
  }
  [[nodiscard]] AccountLedger& ledger() { return ledger_; }
  [[nodiscard]] const Credentials& credentials() const { return options_.credentials; }
  [[nodiscard]] std::uint64_t replayed() const { return replayed_; }
  [[nodiscard]] const ClusterClientCounters& counters() const { return client_.counters(); }

 private:
  void Run();
  void SubmitDue();
  void HandleOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  void Fault(const std::string& what);
  [[nodiscard]] std::string Describe() const;

  const ClusterTraderOptions options_;
  SystemClock clock_;
  std::mt19937_64 random_;
  CommandBuilder commands_;
  AccountLedger ledger_;
  ClusterClient client_;
  std::vector<std::int64_t> submitted_ns_;  // by request id, from 1
  std::int64_t next_order_ns_ = 0;
  std::string fault_;
  std::uint64_t replayed_ = 0;
  std::atomic<double> orders_per_second_;
  std::atomic<std::uint64_t> acknowledged_{0};
  std::atomic<std::int64_t> longest_wait_ns_{0};
  std::atomic<bool> is_burst_due_{false};
  std::atomic<bool> stopping_{false};
  std::atomic<bool> is_abandoned_{false};
  std::thread thread_;
};

}  // namespace lockstep::testing_system
