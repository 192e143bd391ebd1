// Orders of perpetual contracts that wait for a trigger. Binance calls them algo orders, and has other ids
// and words for them.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "history/api/history.h"
#include "protocol/contracts.h"

namespace lockstep {

// Requests name such an order without its symbol, so the id has both.
inline constexpr std::uint64_t kAlgoIdsOfContract = 1'000'000'000'000;
static_assert((kHighestContractId + 1) * kAlgoIdsOfContract < std::uint64_t{1} << 53U);
inline std::uint64_t AlgoIdOf(const StoredOrder& order) {
  return order.symbol.value() * kAlgoIdsOfContract + order.order_id.value();
}

inline constexpr std::array<std::pair<std::string_view, sbe::OrderType::Value>, 4> kAlgoTypes = {
    {{"STOP_MARKET", sbe::OrderType::STOP_LOSS},
     {"STOP", sbe::OrderType::STOP_LOSS_LIMIT},
     {"TAKE_PROFIT_MARKET", sbe::OrderType::TAKE_PROFIT},
     {"TAKE_PROFIT", sbe::OrderType::TAKE_PROFIT_LIMIT}}};

inline std::optional<sbe::OrderType::Value> ParseAlgoType(std::string_view word) {
  const auto* const found =
      std::ranges::find_if(kAlgoTypes, [word](const auto& one) { return one.first == word; });
  return found == kAlgoTypes.end() ? std::nullopt : std::optional(found->second);
}
// Empty: the type has no trigger.
inline std::string_view AlgoTypeWord(sbe::OrderType::Value type) {
  const auto* const found =
      std::ranges::find_if(kAlgoTypes, [type](const auto& one) { return one.second == type; });
  return found == kAlgoTypes.end() ? std::string_view() : found->first;
}
inline bool NamesLimit(sbe::OrderType::Value type) {
  return type == sbe::OrderType::STOP_LOSS_LIMIT || type == sbe::OrderType::TAKE_PROFIT_LIMIT;
}

// `placed`: the order that it has become; null: none, or not known.
inline std::string_view AlgoStatusWord(const StoredOrder& order, const StoredOrder* placed) {
  if (order.end_reason == sbe::EndReason::TRIGGERED) {
    return placed == nullptr || placed->is_open ? "TRIGGERED" : "FINISHED";
  }
  if (order.end_reason == sbe::EndReason::REJECTED) {
    return "REJECTED";
  }
  return order.is_open ? "NEW" : "CANCELED";
}

}  // namespace lockstep
