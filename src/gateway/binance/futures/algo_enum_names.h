// Conditional futures orders, which Binance calls algo orders and gives their own ids and names.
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

// Requests identify an algo order without its symbol, so the algo id encodes symbol and order id.
inline constexpr std::uint64_t kAlgoIdsPerContract = 1'000'000'000'000;
static_assert((kMaxContractId + 1) * kAlgoIdsPerContract < std::uint64_t{1} << 53U);
inline std::uint64_t AlgoIdOf(const StoredOrder& order) {
  return order.symbol.value() * kAlgoIdsPerContract + order.order_id.value();
}

inline constexpr std::array<std::pair<std::string_view, sbe::OrderType::Value>, 4> kAlgoTypes = {
    {{"STOP_MARKET", sbe::OrderType::STOP_LOSS},
     {"STOP", sbe::OrderType::STOP_LOSS_LIMIT},
     {"TAKE_PROFIT_MARKET", sbe::OrderType::TAKE_PROFIT},
     {"TAKE_PROFIT", sbe::OrderType::TAKE_PROFIT_LIMIT}}};

// In the engine, a TAKE_PROFIT order with a trailing delta.
inline constexpr std::string_view kTrailingType = "TRAILING_STOP_MARKET";

inline std::optional<sbe::OrderType::Value> ParseAlgoType(std::string_view text) {
  if (text == kTrailingType) {
    return sbe::OrderType::TAKE_PROFIT;
  }
  const auto* const found =
      std::ranges::find_if(kAlgoTypes, [text](const auto& one) { return one.first == text; });
  return found == kAlgoTypes.end() ? std::nullopt : std::optional(found->second);
}
inline bool HasLimitPrice(sbe::OrderType::Value type) {
  return type == sbe::OrderType::STOP_LOSS_LIMIT || type == sbe::OrderType::TAKE_PROFIT_LIMIT;
}
// Empty if the order has no trigger.
inline std::string_view AlgoTypeName(const StoredOrder& order) {
  if (order.attributes.trailing_delta != 0 && !HasLimitPrice(order.type)) {
    return kTrailingType;
  }
  const auto* const found =
      std::ranges::find_if(kAlgoTypes, [&](const auto& one) { return one.second == order.type; });
  return found == kAlgoTypes.end() ? std::string_view() : found->first;
}

// `placed` is the order that the trigger created; null if there is none or it is unknown.
inline std::string_view AlgoStatusName(const StoredOrder& order, const StoredOrder* placed) {
  if (order.end_reason == sbe::EndReason::TRIGGERED) {
    return placed == nullptr || placed->is_open ? "TRIGGERED" : "FINISHED";
  }
  if (order.end_reason == sbe::EndReason::REJECTED) {
    return "REJECTED";
  }
  if (order.status == sbe::OrderStatus::EXPIRED ||
      order.end_reason == sbe::EndReason::HOLDING_REDUCED) {
    return "EXPIRED";
  }
  return order.is_open ? "NEW" : "CANCELED";
}

}  // namespace lockstep
