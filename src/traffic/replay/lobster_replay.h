// Replays lobster-flow. The maker enters, reduces and cancels every order of the tape as
// LIMIT_MAKER. For each execution, the taker sends an opposite LIMIT IOC order of the same quantity
// and price. The replay then compares the maker that the exchange chose with the tape's.
//
// If they differ, the replay cancels the orders of that price level and enters them again in the
// tape's order and quantities, without counting these commands. So one difference does not cause
// more. The client order id of an order is the tape's id in decimal.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

#include "traffic/replay/replay.h"

namespace lockstep {

class LobsterReplay final : public Replay {
 public:
  explicit LobsterReplay(const ReplayMarket& market);

  [[nodiscard]] Status OnEvent(const TapeEvent& event) override;
  [[nodiscard]] Status Finish() override;
  void Report(ReplayReport& report) const override;

 private:
  // Whether the level is a buy level, and its price in the tape's ticks.
  using LevelKey = std::pair<bool, std::int64_t>;
  struct Order {
    LevelKey level;
    std::int64_t tape_leaves = 0;      // open quantity on the tape
    std::int64_t exchange_leaves = 0;  // open quantity in the exchange's reports
    std::int64_t exchange_quantity = 0;
  };

  [[nodiscard]] Status Add(const TapeEvent& event);
  [[nodiscard]] Status Reduce(const TapeEvent& event);
  [[nodiscard]] Status Cancel(const TapeEvent& event);
  [[nodiscard]] Status Execute(const TapeEvent& event);
  // Sends the taker's order and waits until both connections have received all its reports.
  [[nodiscard]] Status Take(const TapeEvent& event);
  void Compare(const TapeEvent& event);
  [[nodiscard]] Status ReenterLevel(const LevelKey& key, std::uint64_t executed_order);
  [[nodiscard]] Status Enter(std::uint64_t order_id, Order& order);
  [[nodiscard]] Status Withdraw(std::uint64_t order_id);
  void Forget(std::uint64_t order_id);
  void OnMakerEvent(const OrderEvent& event);
  void OnTakerEvent(const OrderEvent& event);

  ReplayMarket market_;
  std::unordered_map<std::uint64_t, Order> orders_;        // by the tape's id
  std::map<LevelKey, std::vector<std::uint64_t>> levels_;  // ids in the tape's order
  // State of the current execution.
  std::uint64_t taker_fills_ = 0;
  std::vector<std::uint64_t> makers_;  // the makers that the exchange chose; by the tape's ids
  std::uint64_t trades_ = 0;
  std::uint64_t known_ = 0;
  std::uint64_t known_match_ = 0;
  std::uint64_t queued_ = 0;
  std::uint64_t queued_match_ = 0;
  std::uint64_t levels_reentered_ = 0;
};

}  // namespace lockstep
