// Replays bitstamp-l3: sends every created order as LIMIT GTC, a change as an amendment or a move,
// and a deletion as a cancel. The exchange does its own matching, so it may have executed an order
// before the tape changes or deletes it; such events are counted, not sent.
//
// The maker's connection sends orders that will rest; the taker's connection sends orders that will
// trade at once. To know the difference, the replay follows the exchange's book from its reports.
// The client order id of an order is the tape's id in decimal.
#pragma once

#include <cstdint>
#include <map>
#include <unordered_map>

#include "traffic/replay/replay.h"

namespace lockstep {

class BitstampReplay final : public Replay {
 public:
  explicit BitstampReplay(const ReplayMarket& market);

  [[nodiscard]] Status OnEvent(const TapeEvent& event) override;
  [[nodiscard]] Status Finish() override;
  void Report(ReplayReport& report) const override;

 private:
  struct Order {
    OrderLine* line = nullptr;
    bool is_buy = false;
    std::int64_t price_ticks = 0;
    std::int64_t leaves = 0;    // open quantity in the exchange
    std::int64_t quantity = 0;  // total quantity in the exchange, with the executed part
    std::int64_t tape_leaves = 0;
  };

  [[nodiscard]] Status Add(const TapeEvent& event);
  [[nodiscard]] Status Change(const TapeEvent& event);
  [[nodiscard]] Status Cancel(const TapeEvent& event);
  // Makes `line` the active connection, after all commands on the other one have been answered.
  [[nodiscard]] Status TakeTurn(OrderLine& line);
  // Waits until all events so far of both accounts have been processed.
  [[nodiscard]] Status Settle();
  [[nodiscard]] bool Crosses(bool is_buy, std::int64_t price_ticks) const;
  void AddToBook(const Order& order);
  void RemoveFromBook(const Order& order);
  void OnOrderEvent(const OrderEvent& event);

  ReplayMarket market_;
  OrderLine* speaking_;
  std::unordered_map<std::uint64_t, Order> orders_;  // open in the exchange; by the tape's id
  // Orders that the exchange has executed, and that the tape may still name.
  std::unordered_map<std::uint64_t, bool> executed_;
  std::map<std::int64_t, std::uint64_t> bids_;  // price → number of open orders
  std::map<std::int64_t, std::uint64_t> asks_;
  std::uint64_t fills_ = 0;
  std::uint64_t already_filled_ = 0;
  std::uint64_t unknown_orders_ = 0;
};

}  // namespace lockstep
