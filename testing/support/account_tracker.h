// One account of an OrderLoad: its client, its requests, and the responses and events it received.
//
// Threads: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <utility>

#include "base/clock.h"
#include "base/histogram.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"

namespace lockstep {

struct AccountCounts {
  std::uint64_t requests = 0;
  std::uint64_t responses = 0;
  std::uint64_t rejected = 0;
  std::uint64_t not_executed = 0;
  std::uint64_t unknown = 0;
  std::uint64_t replayed = 0;
  std::uint64_t trades = 0;
};

class AccountTracker {
 public:
  // `number` is the upper half of the account's request ids and must be unique within the load.
  // Returns null on failure and sets `error`.
  [[nodiscard]] static std::unique_ptr<AccountTracker> Open(sdk::ClientOptions options,
                                                            std::uint64_t number,
                                                            std::string& error);
  AccountTracker(const AccountTracker&) = delete;
  AccountTracker& operator=(const AccountTracker&) = delete;

  // Both return immediately. The response arrives later and is recorded here.
  void Place(sdk::NewOrder order);
  // Cancels an open order. Returns false if there is none.
  [[nodiscard]] bool CancelOne(std::mt19937_64& random);

  [[nodiscard]] std::uint64_t in_flight() const;
  [[nodiscard]] AccountCounts counts() const;
  void MergeRoundTrips(Histogram& to) const;
  [[nodiscard]] std::int64_t TakeLongestWaitNs() { return longest_wait_ns_.exchange(0); }

  // OrderLoad::Check for this account. Call it when no request is in flight.
  [[nodiscard]] std::string Check();

 private:
  using OrderKey = std::pair<std::string, std::uint64_t>;  // symbol, order id
  // What is known about a submitted order.
  struct Placement {
    std::optional<sdk::Outcome> outcome;
    int created = 0;  // how many events reported it as created
    std::uint64_t order_id = 0;
  };

  AccountTracker() = default;
  void HandleResponse(const sdk::OrderAnswer& response, std::int64_t submitted_ns,
                      bool is_placement);
  void HandleExecution(const sdk::Execution& execution);
  void RecordFault(const std::string& what);
  [[nodiscard]] std::string AwaitEvents(const std::string& cluster, std::uint64_t sequence);
  [[nodiscard]] std::string CheckPlacements() const;
  [[nodiscard]] std::string CheckOpenOrders(const std::string& symbol);

  SystemClock clock_;
  mutable std::mutex mutex_;
  std::uint64_t number_ = 0;
  std::uint64_t last_request_ = 0;
  std::map<std::string, std::uint64_t> last_sequences_;  // by cluster
  AccountCounts counts_;
  std::map<std::uint64_t, Placement> placements_;  // by the low half of the request id
  std::set<std::string> symbols_;
  std::map<OrderKey, sdk::Decimal> open_;  // open quantities
  std::set<OrderKey> ended_;
  Histogram round_trip_ns_;
  std::string fault_;
  std::atomic<std::int64_t> longest_wait_ns_{0};
  // Declared last, so destroyed first: the client's threads use the other members.
  std::unique_ptr<sdk::Client> client_;
};

}  // namespace lockstep
