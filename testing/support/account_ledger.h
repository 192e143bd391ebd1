// One account's ledger, built only from the private events that its sessions received. It holds
// everything that the exchange has acknowledged and must preserve across any crash.
//
// Threads: one caller at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/strong_id.h"

namespace lockstep::testing_system {

struct OpenOrder {
  std::int64_t price_ticks = 0;
  std::int64_t quantity_lots = 0;
  std::int64_t leaves_lots = 0;
  std::int64_t cumulative_lots = 0;

  friend bool operator==(const OpenOrder&, const OpenOrder&) = default;
};

struct Balances {
  std::int64_t base_free = 0;
  std::int64_t base_locked = 0;
  std::int64_t quote_free = 0;
  std::int64_t quote_locked = 0;

  friend bool operator==(const Balances&, const Balances&) = default;
};

// A command that is still unanswered, or that was answered before the crash.
struct Request {
  RequestId id;
  std::vector<std::byte> bytes;
};

class AccountLedger {
 public:
  // Records an ExecutionReport or a BalanceUpdate. `fault()` reports an error on a sequence gap, on
  // a resent event that differs from the original, or if one request created two orders.
  void RecordEvent(std::span<const std::byte> message);

  [[nodiscard]] const std::string& fault() const { return fault_; }
  [[nodiscard]] std::uint64_t last_sequence() const { return last_sequence_; }
  [[nodiscard]] const std::map<std::uint64_t, OpenOrder>& open_orders() const {
    return open_orders_;
  }
  [[nodiscard]] const Balances& balances() const { return balances_; }
  [[nodiscard]] std::size_t fill_count() const { return fills_.size(); }
  // Whether the ledger has recorded an event caused by this request.
  [[nodiscard]] bool HasSeen(const RequestId& id) const {
    return seen_requests_.contains({id.high, id.low});
  }
  // (trade id, own order id) → quantity. A self-trade has two entries.
  using Fills = std::map<std::pair<std::uint64_t, std::uint64_t>, std::int64_t>;
  [[nodiscard]] const Fills& fills() const { return fills_; }

 private:
  void ApplyReport(std::span<const std::byte> message);
  void Fault(const std::string& what);

  std::uint64_t last_sequence_ = 0;
  // sequence → hash of the event's content
  std::unordered_map<std::uint64_t, std::uint64_t> content_;
  std::map<std::uint64_t, OpenOrder> open_orders_;
  Fills fills_;
  // Request id → the order that it created; 0: none. Includes requests of the account's other
  // sessions.
  std::map<std::pair<std::uint64_t, std::uint64_t>, std::uint64_t> seen_requests_;
  Balances balances_;
  std::string fault_;
};

}  // namespace lockstep::testing_system
