#include "testing/support/order_load.h"

#include <fmt/format.h>
#include <time.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>
#include <utility>

#include "base/time_units.h"
#include "lockstep/decimal.h"
#include "lockstep/orders.h"
#include "testing/support/account_tracker.h"

namespace lockstep {
namespace {

constexpr std::int64_t kSleepNs = 1'000'000;
constexpr std::uint64_t kLoadPrice = 1'000;  // whole units of the quote asset
constexpr std::uint64_t kPriceSteps = 5;     // up and down
// Cancels keep the number of open orders well below one page of OpenOrders.
constexpr std::uint64_t kCancelPercent = 45;
constexpr std::uint64_t kMarketPercent = 5;

void SleepBriefly() {
  const timespec pause = {0, kSleepNs};
  nanosleep(&pause, nullptr);
}

}  // namespace

std::string OrderLoadReport::ToText() const {
  const auto ms = [this](double percent) {
    return static_cast<double>(round_trip_ns.Percentile(percent)) / 1e6;
  };
  return fmt::format(
      "{} requests, {} responses: {} rejected, {} never executed, {} unknown, {} replayed; {} "
      "fills; round trip p50 {:.2f} p99 {:.1f} p99.9 {:.1f} max {:.1f} ms",
      requests, responses, rejected, not_executed, unknown, replayed, trades, ms(50), ms(99),
      ms(99.9), static_cast<double>(round_trip_ns.Max()) / 1e6);
}

OrderLoad::OrderLoad(OrderLoadOptions options)
    : options_(std::move(options)), random_(options_.seed) {}

std::unique_ptr<OrderLoad> OrderLoad::Start(OrderLoadOptions options, std::string& error) {
  std::unique_ptr<OrderLoad> load(new OrderLoad(std::move(options)));
  for (std::size_t i = 0; i < load->options_.accounts.size(); ++i) {
    // The seed keeps the request ids of two loads on one exchange distinct.
    auto tracker = AccountTracker::Open(load->options_.accounts[i],
                                        load->options_.seed * 1'000'000 + i + 1, error);
    if (tracker == nullptr) {
      error = "account " + std::to_string(i) + ": " + error;
      return nullptr;
    }
    load->trackers_.push_back(std::move(tracker));
  }
  load->thread_ = std::thread([raw = load.get()] { raw->Run(); });
  return load;
}

OrderLoad::~OrderLoad() { Stop(); }

void OrderLoad::Stop() {
  stopping_.store(true);
  if (!thread_.joinable()) {
    return;
  }
  thread_.join();
  while (std::ranges::any_of(trackers_,
                             [](const auto& tracker) { return tracker->in_flight() > 0; })) {
    SleepBriefly();
  }
}

void OrderLoad::Run() {
  const double gap_ns = static_cast<double>(kNsPerSecond) / options_.requests_per_second;
  const std::int64_t start_ns = clock_.MonotonicNs();
  for (std::uint64_t sent = 0; !stopping_.load();) {
    const auto due =
        static_cast<std::uint64_t>(static_cast<double>(clock_.MonotonicNs() - start_ns) / gap_ns);
    for (; sent < due && !stopping_.load(); ++sent) {
      AccountTracker& tracker = *trackers_[sent % trackers_.size()];
      // Requests that could not be sent in time are skipped.
      if (tracker.in_flight() < static_cast<std::uint64_t>(options_.max_in_flight)) {
        SubmitOne(tracker);
      }
    }
    SleepBriefly();
  }
}

void OrderLoad::SubmitOne(AccountTracker& tracker) {
  const std::uint64_t draw = random_() % 100;
  if (draw < kCancelPercent && tracker.CancelOne(random_)) {
    return;
  }
  sdk::NewOrder order;
  order.symbol = options_.symbols[random_() % options_.symbols.size()];
  order.side = random_() % 2 == 0 ? sdk::Side::kBuy : sdk::Side::kSell;
  order.quantity = {static_cast<std::int64_t>(random_() % 9) + 1, 2};
  if (draw >= 100 - kMarketPercent) {
    order.type = sdk::OrderType::kMarket;
  } else {
    // Buyers start below the price and sellers above it; their ranges overlap in the middle.
    const std::uint64_t step = random_() % (kPriceSteps + 1);
    order.price = {static_cast<std::int64_t>(order.side == sdk::Side::kBuy ? kLoadPrice - step + 1
                                                                           : kLoadPrice + step - 1),
                   0};
  }
  tracker.Place(std::move(order));
}

std::uint64_t OrderLoad::answered() const {
  std::uint64_t all = 0;
  for (const auto& tracker : trackers_) {
    all += tracker->counts().responses;
  }
  return all;
}

std::int64_t OrderLoad::TakeLongestWaitNs() {
  std::int64_t longest_ns = 0;
  for (const auto& tracker : trackers_) {
    longest_ns = std::max(longest_ns, tracker->TakeLongestWaitNs());
  }
  return longest_ns;
}

OrderLoadReport OrderLoad::Report() const {
  OrderLoadReport report;
  for (const auto& tracker : trackers_) {
    const AccountCounts counts = tracker->counts();
    report.requests += counts.requests;
    report.responses += counts.responses;
    report.rejected += counts.rejected;
    report.not_executed += counts.not_executed;
    report.unknown += counts.unknown;
    report.replayed += counts.replayed;
    report.trades += counts.trades;
    tracker->MergeRoundTrips(report.round_trip_ns);
  }
  return report;
}

std::string OrderLoad::Check() {
  for (std::size_t i = 0; i < trackers_.size(); ++i) {
    std::string fault = trackers_[i]->Check();
    if (!fault.empty()) {
      return "account " + std::to_string(i) + ": " + fault;
    }
  }
  return {};
}

}  // namespace lockstep
