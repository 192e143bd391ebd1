// Binance's names for the time in force and the priceMatch of a futures order. The engine expresses
// both through order attributes.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "gateway/binance/common/enum_names.h"
#include "history/api/history.h"
#include "protocol/order_attributes.h"

namespace lockstep {

// The values are Peg::Byte.
inline constexpr auto kPriceMatches = std::to_array<std::pair<std::string_view, std::uint8_t>>({
    {"NONE", 0},
    {"OPPONENT", Peg{.is_opposite = true, .offset = 0}.Byte()},
    {"OPPONENT_5", Peg{.is_opposite = true, .offset = 4}.Byte()},
    {"OPPONENT_10", Peg{.is_opposite = true, .offset = 9}.Byte()},
    {"OPPONENT_20", Peg{.is_opposite = true, .offset = 19}.Byte()},
    {"QUEUE", Peg{.is_opposite = false, .offset = 0}.Byte()},
    {"QUEUE_5", Peg{.is_opposite = false, .offset = 4}.Byte()},
    {"QUEUE_10", Peg{.is_opposite = false, .offset = 9}.Byte()},
    {"QUEUE_20", Peg{.is_opposite = false, .offset = 19}.Byte()},
});

inline std::optional<std::uint8_t> ParsePriceMatch(std::string_view text) {
  const auto* const found =
      std::ranges::find_if(kPriceMatches, [text](const auto& one) { return one.first == text; });
  return found == kPriceMatches.end() ? std::nullopt : std::optional(found->second);
}

// NONE for the levels that only the binary protocol offers.
inline std::string_view PriceMatchName(const StoredOrder& order) {
  const auto* const found = std::ranges::find_if(
      kPriceMatches, [&](const auto& one) { return one.second == order.attributes.peg; });
  return found == kPriceMatches.end() ? "NONE" : found->first;
}

inline std::string_view FuturesTimeInForceName(const StoredOrder& order) {
  const OrderAttributes& attributes = order.attributes;
  if (order.type == sbe::OrderType::LIMIT_MAKER || attributes.post_only != 0) {
    return "GTX";
  }
  if (attributes.ends_with_position != 0) {
    return "GTE_GTC";
  }
  return attributes.expires_s != 0 ? "GTD" : ApiName(order.time_in_force, order.type);
}

// The last second of the year 9999. A goodTillDate must be earlier.
inline constexpr std::int64_t kMaxGoodTillSecond = 253'402'300'799;

// In milliseconds; 0: the order does not expire.
inline std::int64_t GoodTillDateOf(const StoredOrder& order) {
  return std::min(order.attributes.expires_s, kMaxGoodTillSecond) * 1'000;
}

}  // namespace lockstep
