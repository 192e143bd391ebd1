// The field values that both requests and reports of Binance's dialect use.
#pragma once

#include <array>
#include <cstddef>
#include <string_view>

namespace lockstep::fix::binance {

// A field's value, and its name in the REST API.
struct NamedValue {
  char value;
  std::string_view name;
};

// Empty for an unknown value.
template <std::size_t Size>
constexpr std::string_view NameIn(const std::array<NamedValue, Size>& table, char value) {
  for (const NamedValue& row : table) {
    if (row.value == value) {
      return row.name;
    }
  }
  return {};
}

// 0 for an unknown name.
template <std::size_t Size>
constexpr char ValueIn(const std::array<NamedValue, Size>& table, std::string_view name) {
  for (const NamedValue& row : table) {
    if (row.name == name) {
      return row.value;
    }
  }
  return '\0';
}

inline constexpr auto kSides = std::to_array<NamedValue>({{'1', "BUY"}, {'2', "SELL"}});
inline constexpr auto kTimesInForce =
    std::to_array<NamedValue>({{'1', "GTC"}, {'3', "IOC"}, {'4', "FOK"}});
inline constexpr auto kPreventionModes = std::to_array<NamedValue>({{'1', "NONE"},
                                                                    {'2', "EXPIRE_TAKER"},
                                                                    {'3', "EXPIRE_MAKER"},
                                                                    {'4', "EXPIRE_BOTH"},
                                                                    {'5', "DECREMENT"},
                                                                    {'6', "TRANSFER"}});
inline constexpr auto kPegTypes =
    std::to_array<NamedValue>({{'4', "MARKET_PEG"}, {'5', "PRIMARY_PEG"}});

// OrdType
inline constexpr char kMarketOrder = '1';
inline constexpr char kLimitOrder = '2';
inline constexpr char kStopOrder = '3';
inline constexpr char kStopLimitOrder = '4';
inline constexpr char kPeggedOrder = 'P';
// TriggerPriceDirection
inline constexpr char kPriceRises = 'U';
inline constexpr char kPriceFalls = 'D';
// ContingencyType
inline constexpr int kOneCancelsOther = 1;
inline constexpr int kOneTriggersOther = 2;

}  // namespace lockstep::fix::binance
