// Many accounts that place, trade and cancel orders in several symbols at a given rate. Each
// account records all its answers and events, and compares them with the exchange at the end.
//
// Use: Start, wait, Stop, Check. Prices stay close to a fixed one, so that about every third order
// trades at once and the books stay short.
// Threads: its own thread sends the requests. Any thread may call the methods, but Report and Check
// only after Stop.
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
#include "traffic/account_book.h"

namespace lockstep {

struct OrderLoadOptions {
  // One for each account. The load receives their events.
  std::vector<sdk::ClientOptions> accounts;
  std::vector<std::string> symbols;
  double requests_per_second = 1'000;  // all accounts together
  // For each account: it waits when this many requests are unanswered.
  int max_in_flight = 64;
  std::uint64_t seed = 1;
};

struct OrderLoadReport {
  std::uint64_t requests = 0;
  std::uint64_t responses = 0;
  std::uint64_t rejected = 0;
  std::uint64_t not_executed = 0;
  std::uint64_t unknown = 0;
  std::uint64_t replayed = 0;  // executed when sent earlier
  std::uint64_t trades = 0;    // each trade counts once for each side
  Histogram round_trip_ns;     // from sending to the answer

  // One line for people.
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
  // The longest round trip among the requests answered since the last call.
  [[nodiscard]] std::int64_t TakeLongestWaitNs();

  // Sends no more requests and waits until each has an answer, at most until all deadlines have
  // passed.
  void Stop();

  // ---- call these after Stop ----
  [[nodiscard]] OrderLoadReport Report() const;
  // Compares the recorded events with the exchange, which must be running. Every request must have
  // one answer; acknowledged requests must have been executed once, and refused ones not at all;
  // the open orders must match the events. Returns the first difference; empty: none.
  [[nodiscard]] std::string Check();

 private:
  explicit OrderLoad(OrderLoadOptions options);
  void Run();
  void SubmitOne(AccountBook& book);

  const OrderLoadOptions options_;
  SystemClock clock_;
  std::mt19937_64 random_;
  std::vector<std::unique_ptr<AccountBook>> books_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep
