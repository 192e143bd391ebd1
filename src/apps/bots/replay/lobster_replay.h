// Replays lobster-flow. The maker enters, reduces and cancels every order of the tape as
// LIMIT_MAKER. For each execution, the taker sends an opposite LIMIT IOC order of the same quantity
// and price. The replay then compares the maker that the exchange chose with the tape's.
//
// If they differ, the replay cancels that price level and re-enters it in the tape's order and
// quantities, without counting these commands. This keeps one mismatch from causing more. An
// order's client order id is its tape id in decimal.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

#include "apps/bots/replay/replay.h"

namespace lockstep {

class LobsterReplay final : public Replay {
 public:
  explicit LobsterReplay(const ReplayMarket& market);

  [[nodiscard]] Status OnEvent(const TapeEvent& event) override;
  [[nodiscard]] Status Finish() override;
  void Report(ReplayReport& report) const override;

 private:
  // Whether the level is a bid, and its price in the tape's ticks.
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
  // Sends the taker's order and waits until both sessions have received all its reports.
  [[nodiscard]] Status SendTakerOrder(const TapeEvent& event);
  void Compare(const TapeEvent& event);
  [[nodiscard]] Status ReenterLevel(const LevelKey& key, std::uint64_t executed_order);
  [[nodiscard]] Status Enter(std::uint64_t order_id, Order& order);
  [[nodiscard]] Status SendCancel(std::uint64_t order_id);
  void Forget(std::uint64_t order_id);
  void OnMakerEvent(const OrderEvent& event);
  void OnTakerEvent(const OrderEvent& event);

  ReplayMarket market_;
  std::unordered_map<std::uint64_t, Order> orders_;        // by tape id
  std::map<LevelKey, std::vector<std::uint64_t>> levels_;  // tape ids, in the tape's queue order
  // State of the current execution.
  std::uint64_t taker_fills_ = 0;
  std::vector<std::uint64_t> makers_;  // tape ids of the makers that the exchange matched
  std::uint64_t trades_ = 0;
  std::uint64_t known_ = 0;
  std::uint64_t known_match_ = 0;
  std::uint64_t queued_ = 0;
  std::uint64_t queued_match_ = 0;
  std::uint64_t levels_reentered_ = 0;
};

}  // namespace lockstep
