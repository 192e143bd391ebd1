// Generates synthetic order events to measure how fast history stores them. Each order is placed,
// and later filled or cancelled. Writes private reports and trades as the engine does.
//
// Deterministic. The time advances by 25 µs with each order.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <random>
#include <string>
#include <vector>

#include "base/threads/event_ring.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/OrderStatus.h"

namespace lockstep {

class OrderStream {
 public:
  static constexpr std::uint64_t kAccounts = 200;
  static constexpr std::uint32_t kSymbols = 2;
  static constexpr std::int64_t kFirstNs = 1'795'514'400'000'000'000;
  static constexpr std::int64_t kStepNs = 25'000;

  struct Order {
    std::uint64_t id;
    std::uint64_t account;
    std::uint32_t symbol;
    bool buy;
    std::int64_t created_ns;
  };

  OrderStream(EventRing& ring, bool has_client_ids)
      : ring_(ring), has_client_ids_(has_client_ids) {}

  // Writes one log entry with `orders` new orders, and with events for older orders.
  void WriteEntry(int orders);

  [[nodiscard]] std::int64_t position() const { return position_; }
  [[nodiscard]] std::int64_t now_ns() const { return now_ns_; }
  [[nodiscard]] std::uint64_t fills() const { return fills_; }

  // One of every thousand orders so far.
  [[nodiscard]] const std::vector<Order>& samples() const { return samples_; }
  [[nodiscard]] static std::string ClientIdOf(const Order& order);

 private:
  // Defines the symbols and activates the newest rules, without which history keeps no ledger.
  void WriteOpening();
  void WriteOrder();
  void WriteReport(const Order& order, sbe::ExecType::Value type, sbe::OrderStatus::Value status,
                   bool is_maker);
  void WriteTrade(const Order& maker, const Order& taker);
  void WriteBatchEnd();

  EventRing& ring_;
  const bool has_client_ids_;
  std::mt19937_64 random_{1};
  std::deque<Order> open_;
  std::vector<Order> samples_;
  std::uint64_t order_id_[kSymbols + 1] = {};
  std::uint64_t trade_id_[kSymbols + 1] = {};
  std::uint64_t fills_ = 0;
  std::int64_t position_ = 0;
  std::int64_t now_ns_ = kFirstNs;
};

}  // namespace lockstep
