#include "testing/support/account_tracker.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <random>
#include <string>
#include <thread>
#include <utility>

#include "base/histogram.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"

namespace lockstep {
namespace {

constexpr std::int64_t kEventsNs = 30'000'000'000;

bool IsOpen(sdk::OrderStatus status) {
  return status == sdk::OrderStatus::kNew || status == sdk::OrderStatus::kPartiallyFilled;
}

}  // namespace

std::unique_ptr<AccountTracker> AccountTracker::Open(sdk::ClientOptions options,
                                                     std::uint64_t number, std::string& error) {
  std::unique_ptr<AccountTracker> tracker(new AccountTracker());
  tracker->number_ = number;
  options.on_execution = [raw = tracker.get()](const sdk::Execution& execution) {
    raw->HandleExecution(execution);
  };
  options.on_missed_executions = [raw = tracker.get()](std::uint64_t last) {
    const std::lock_guard lock(raw->mutex_);
    raw->RecordFault("events up to " + std::to_string(last) + " never arrived");
  };
  tracker->client_ = sdk::Client::Open(std::move(options), error);
  return tracker->client_ == nullptr ? nullptr : std::move(tracker);
}

// ---- requests ----

void AccountTracker::Place(sdk::NewOrder order) {
  {
    const std::lock_guard lock(mutex_);
    ++counts_.requests;
    order.request_id = {.high = number_, .low = ++last_request_};
    placements_[last_request_] = {};
    symbols_.insert(order.symbol);
  }
  client_->PlaceOrder(order,
                      [this, now_ns = clock_.MonotonicNs()](const sdk::OrderAnswer& response) {
                        HandleResponse(response, now_ns, true);
                      });
}

bool AccountTracker::CancelOne(std::mt19937_64& random) {
  OrderKey order;
  {
    const std::lock_guard lock(mutex_);
    if (open_.empty()) {
      return false;
    }
    // Choose among the oldest orders, so that none stays open forever.
    order =
        std::next(open_.begin(),
                  static_cast<std::ptrdiff_t>(random() % std::min<std::size_t>(open_.size(), 8)))
            ->first;
    ++counts_.requests;
  }
  client_->CancelOrder(order.first, {.order_id = order.second, .client_order_id = {}},
                       [this, now_ns = clock_.MonotonicNs()](const sdk::OrderAnswer& response) {
                         HandleResponse(response, now_ns, false);
                       });
  return true;
}

void AccountTracker::HandleResponse(const sdk::OrderAnswer& response, std::int64_t submitted_ns,
                                    bool is_placement) {
  const std::int64_t waited_ns = clock_.MonotonicNs() - submitted_ns;
  std::int64_t longest_ns = longest_wait_ns_.load();
  while (waited_ns > longest_ns && !longest_wait_ns_.compare_exchange_weak(longest_ns, waited_ns)) {
  }
  const std::lock_guard lock(mutex_);
  round_trip_ns_.Record(waited_ns);
  ++counts_.responses;
  counts_.replayed += response.is_replayed ? 1U : 0U;
  counts_.rejected += response.outcome == sdk::Outcome::kRejected ? 1U : 0U;
  counts_.not_executed += response.outcome == sdk::Outcome::kNotExecuted ? 1U : 0U;
  counts_.unknown += response.outcome == sdk::Outcome::kUnknown ? 1U : 0U;
  if (response.outcome == sdk::Outcome::kInvalid) {
    RecordFault("a request was invalid: " + response.reason);
  }
  if (!is_placement) {
    return;
  }
  Placement& placement = placements_[response.request_id.low];
  if (placement.outcome) {
    RecordFault("request " + std::to_string(response.request_id.low) + " was answered twice");
  }
  placement.outcome = response.outcome;
  placement.order_id = response.order_id;
}

// ---- events ----

void AccountTracker::HandleExecution(const sdk::Execution& execution) {
  const std::lock_guard lock(mutex_);
  // Balance updates share this sequence, so gaps are normal.
  std::uint64_t& last = last_sequences_[execution.cluster];
  if (execution.sequence <= last) {
    RecordFault("event " + std::to_string(execution.sequence) + " came after " +
                std::to_string(last));
  }
  last = execution.sequence;
  counts_.trades += execution.type == sdk::ExecutionType::kTrade ? 1U : 0U;
  if (execution.type == sdk::ExecutionType::kNew && execution.request_id.high == number_) {
    Placement& placement = placements_[execution.request_id.low];
    if (++placement.created > 1) {
      RecordFault("request " + std::to_string(execution.request_id.low) + " created two orders");
    }
  }
  const OrderKey key{execution.symbol, execution.order_id};
  if (!IsOpen(execution.status)) {
    open_.erase(key);
    ended_.insert(key);
  } else if (!ended_.contains(key)) {  // else it already ended on the cluster it migrated to
    open_[key] = execution.open_quantity;
  }
}

void AccountTracker::RecordFault(const std::string& what) {
  if (fault_.empty()) {
    fault_ = what;
  }
}

// ---- results ----

std::uint64_t AccountTracker::in_flight() const {
  const std::lock_guard lock(mutex_);
  return counts_.requests - counts_.responses;
}

AccountCounts AccountTracker::counts() const {
  const std::lock_guard lock(mutex_);
  return counts_;
}

void AccountTracker::MergeRoundTrips(Histogram& to) const {
  const std::lock_guard lock(mutex_);
  to.Merge(round_trip_ns_);
}

std::string AccountTracker::Check() {
  const sdk::BalancesAnswer balances = client_->Balances();
  if (!balances.ok()) {
    return "the balances cannot be read: " + balances.reason;
  }
  for (const auto& [cluster, sequence] : balances.last_sequences) {
    if (std::string late = AwaitEvents(cluster, sequence); !late.empty()) {
      return late;
    }
  }
  std::string fault = CheckPlacements();
  const std::set<std::string> symbols = symbols_;
  for (const std::string& symbol : symbols) {
    fault = fault.empty() ? CheckOpenOrders(symbol) : fault;
  }
  return fault;
}

// The exchange may have executed a request whose events have not arrived yet, so wait for them.
std::string AccountTracker::AwaitEvents(const std::string& cluster, std::uint64_t sequence) {
  const std::int64_t until_ns = clock_.MonotonicNs() + kEventsNs;
  for (;;) {
    {
      const std::lock_guard lock(mutex_);
      const std::uint64_t last = last_sequences_[cluster];
      // If this account has sent nothing, its last events were deposits, which the client does not
      // report.
      if (last >= sequence || last == 0 || !fault_.empty()) {
        return {};
      }
      if (clock_.MonotonicNs() > until_ns) {
        return "event " + std::to_string(sequence) + " is missing; the last one is " +
               std::to_string(last);
      }
    }
    std::this_thread::yield();
  }
}

std::string AccountTracker::CheckPlacements() const {
  const std::lock_guard lock(mutex_);
  if (!fault_.empty()) {
    return fault_;
  }
  for (const auto& [request, placement] : placements_) {
    const std::string name = "request " + std::to_string(request);
    if (!placement.outcome) {
      return name + " has no response";
    }
    if (*placement.outcome == sdk::Outcome::kDone && placement.created != 1) {
      return name + " was acknowledged, but created no order";
    }
    if ((*placement.outcome == sdk::Outcome::kRejected ||
         *placement.outcome == sdk::Outcome::kNotExecuted) &&
        placement.created != 0) {
      return name + " was reported as not executed, but created an order";
    }
  }
  return {};
}

std::string AccountTracker::CheckOpenOrders(const std::string& symbol) {
  const sdk::OrdersAnswer orders = client_->OpenOrders(symbol);
  if (!orders.ok()) {
    return "the open orders cannot be read: " + orders.reason;
  }
  const std::lock_guard lock(mutex_);
  std::map<std::uint64_t, std::int64_t> left;  // by order id, according to the events
  for (const auto& [key, quantity] : open_) {
    if (key.first == symbol) {
      left[key.second] = quantity.units();
    }
  }
  const auto name = [&symbol](std::uint64_t id) {
    return symbol + ": order " + std::to_string(id);
  };
  for (const sdk::OpenOrder& order : orders.orders) {
    const auto found = left.find(order.order_id);
    if (found == left.end()) {
      return name(order.order_id) + " is open, but not according to its events";
    }
    if (found->second != order.quantity.units() - order.executed_quantity.units()) {
      return name(order.order_id) + " differs from its events";
    }
    left.erase(found);
  }
  return left.empty() ? "" : name(left.begin()->first) + " is open only according to its events";
}

}  // namespace lockstep
