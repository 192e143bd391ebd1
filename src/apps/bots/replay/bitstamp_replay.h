// Replays bitstamp-l3: sends each created order as LIMIT GTC, a change as an amend or a replace,
// and a deletion as a cancel. The exchange does its own matching, so it may fill an order before
// the tape changes or deletes it. Such events are counted but not sent.
//
// The maker session sends orders that will rest, and the taker session sends marketable orders. To
// tell them apart, the replay tracks the exchange's book from its execution reports.
// An order's client order id is its tape id in decimal.
#pragma once

#include <cstdint>
#include <map>
#include <unordered_map>

#include "apps/bots/replay/replay.h"

namespace lockstep {

class BitstampReplay final : public Replay {
 public:
  explicit BitstampReplay(const ReplayMarket& market);

  [[nodiscard]] Status OnEvent(const TapeEvent& event) override;
  [[nodiscard]] Status Finish() override;
  void Report(ReplayReport& report) const override;

 private:
  struct Order {
    OrderSession* session = nullptr;
    bool is_buy = false;
    std::int64_t price_ticks = 0;
    std::int64_t leaves = 0;    // open quantity on the exchange
    std::int64_t quantity = 0;  // total quantity on the exchange, including fills
    std::int64_t tape_leaves = 0;
  };

  [[nodiscard]] Status Add(const TapeEvent& event);
  [[nodiscard]] Status Change(const TapeEvent& event);
  [[nodiscard]] Status Cancel(const TapeEvent& event);
  // Makes `session` the active session, after all commands on the other one have their responses.
  [[nodiscard]] Status SwitchTo(OrderSession& session);
  // Waits until both accounts' events so far have been processed.
  [[nodiscard]] Status Settle();
  [[nodiscard]] bool Crosses(bool is_buy, std::int64_t price_ticks) const;
  void AddToBook(const Order& order);
  void RemoveFromBook(const Order& order);
  void OnOrderEvent(const OrderEvent& event);

  ReplayMarket market_;
  OrderSession* active_;
  std::unordered_map<std::uint64_t, Order> orders_;  // open on the exchange, by tape id
  // Orders that the exchange has filled, but that the tape may still refer to.
  std::unordered_map<std::uint64_t, bool> executed_;
  std::map<std::int64_t, std::uint64_t> bids_;  // price → number of open orders
  std::map<std::int64_t, std::uint64_t> asks_;
  std::uint64_t fills_ = 0;
  std::uint64_t already_filled_ = 0;
  std::uint64_t unknown_orders_ = 0;
};

}  // namespace lockstep
