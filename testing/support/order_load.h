// A load generator: many accounts place, trade and cancel orders in several symbols at a given
// rate. Each account records its responses and events, and reconciles them with the exchange at the
// end.
//
// Use: Start, wait, Stop, Check. Prices stay near a fixed level, so about one order in three trades
// immediately and the books stay small.
// Threads: an internal thread sends the requests. Any thread may call the methods, but Report and
// Check only after Stop.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <random>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/histogram.h"
#include "lockstep/client.h"
#include "testing/support/account_tracker.h"

namespace lockstep {

struct OrderLoadOptions {
  // One per account. The load installs its own event handlers.
  std::vector<sdk::ClientOptions> accounts;
  std::vector<std::string> symbols;
  double requests_per_second = 1'000;  // across all accounts
  // An account pauses while this many of its requests are in flight.
  int max_in_flight = 64;
  std::uint64_t seed = 1;
};

struct OrderLoadReport {
  std::uint64_t requests = 0;
  std::uint64_t responses = 0;
  std::uint64_t rejected = 0;
  std::uint64_t not_executed = 0;
  std::uint64_t unknown = 0;
  std::uint64_t replayed = 0;  // already executed by an earlier attempt
  std::uint64_t trades = 0;    // counted once per side
  Histogram round_trip_ns;     // from request to response

  // A one-line summary.
  [[nodiscard]] std::string ToText() const;
};

class OrderLoad {
 public:
  // Returns null on failure; `error` then names the account and the reason.
  [[nodiscard]] static std::unique_ptr<OrderLoad> Start(OrderLoadOptions options,
                                                        std::string& error);
  ~OrderLoad();
  OrderLoad(const OrderLoad&) = delete;
  OrderLoad& operator=(const OrderLoad&) = delete;

  [[nodiscard]] std::uint64_t answered() const;
  // The longest round trip among the responses received since the last call.
  [[nodiscard]] std::int64_t TakeLongestWaitNs();

  // Stops sending, and waits until every request has a response or has passed its deadline.
  void Stop();

  // ---- call these after Stop ----
  [[nodiscard]] OrderLoadReport Report() const;
  // Reconciles the recorded events with the exchange, which must be running. Every request must
  // have one response. Acknowledged requests must have executed exactly once, and rejected ones
  // never. The open orders must match the events. Returns the first mismatch, or "" if there is
  // none.
  [[nodiscard]] std::string Check();

 private:
  explicit OrderLoad(OrderLoadOptions options);
  void Run();
  void SubmitOne(AccountTracker& tracker);

  const OrderLoadOptions options_;
  SystemClock clock_;
  std::mt19937_64 random_;
  std::vector<std::unique_ptr<AccountTracker>> trackers_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep
