#include "gateway/binance/common/enum_names.h"

#include <array>
#include <cstddef>

namespace lockstep {
namespace {

template <class Value>
struct EnumName {
  std::string_view name;
  Value value;
};

template <class Value, std::size_t N>
std::optional<Value> Find(const std::array<EnumName<Value>, N>& names, std::string_view text) {
  for (const auto& [name, value] : names) {
    if (name == text) {
      return value;
    }
  }
  return std::nullopt;
}

template <class Value, std::size_t N>
std::string_view NameOf(const std::array<EnumName<Value>, N>& names, Value value) {
  for (const auto& [name, candidate] : names) {
    if (candidate == value) {
      return name;
    }
  }
  return "NONE";
}

constexpr auto kSides =
    std::to_array<EnumName<sbe::Side::Value>>({{"BUY", sbe::Side::BUY}, {"SELL", sbe::Side::SELL}});
constexpr auto kOrderTypes = std::to_array<EnumName<sbe::OrderType::Value>>(
    {{"LIMIT", sbe::OrderType::LIMIT},
     {"MARKET", sbe::OrderType::MARKET},
     {"LIMIT_MAKER", sbe::OrderType::LIMIT_MAKER},
     {"STOP_LOSS", sbe::OrderType::STOP_LOSS},
     {"STOP_LOSS_LIMIT", sbe::OrderType::STOP_LOSS_LIMIT},
     {"TAKE_PROFIT", sbe::OrderType::TAKE_PROFIT},
     {"TAKE_PROFIT_LIMIT", sbe::OrderType::TAKE_PROFIT_LIMIT}});
constexpr auto kTimesInForce =
    std::to_array<EnumName<sbe::TimeInForce::Value>>({{"GTC", sbe::TimeInForce::GTC},
                                                      {"IOC", sbe::TimeInForce::IOC},
                                                      {"FOK", sbe::TimeInForce::FOK}});
constexpr auto kSelfTradePreventions = std::to_array<EnumName<sbe::SelfTradePrevention::Value>>(
    {{"NONE", sbe::SelfTradePrevention::NONE},
     {"EXPIRE_TAKER", sbe::SelfTradePrevention::EXPIRE_TAKER},
     {"EXPIRE_MAKER", sbe::SelfTradePrevention::EXPIRE_MAKER},
     {"EXPIRE_BOTH", sbe::SelfTradePrevention::EXPIRE_BOTH},
     {"DECREMENT", sbe::SelfTradePrevention::DECREMENT},
     {"TRANSFER", sbe::SelfTradePrevention::TRANSFER}});
constexpr auto kStatuses = std::to_array<EnumName<sbe::OrderStatus::Value>>(
    {{"NEW", sbe::OrderStatus::NEW},
     {"PARTIALLY_FILLED", sbe::OrderStatus::PARTIALLY_FILLED},
     {"FILLED", sbe::OrderStatus::FILLED},
     {"CANCELED", sbe::OrderStatus::CANCELED},
     {"EXPIRED", sbe::OrderStatus::EXPIRED},
     {"EXPIRED_IN_MATCH", sbe::OrderStatus::EXPIRED_IN_MATCH},
     {"REJECTED", sbe::OrderStatus::REJECTED},
     {"PENDING_NEW", sbe::OrderStatus::PENDING_NEW}});
constexpr auto kUnsupportedTypes = std::to_array<EnumName<std::string_view>>(
    {{"STOP_LOSS", "Stop loss orders are not supported for this symbol."},
     {"STOP_LOSS_LIMIT", "Stop loss limit orders are not supported for this symbol."},
     {"TAKE_PROFIT", "Take profit orders are not supported for this symbol."},
     {"TAKE_PROFIT_LIMIT", "Take profit limit orders are not supported for this symbol."}});

}  // namespace

std::optional<sbe::Side::Value> ParseSide(std::string_view text) { return Find(kSides, text); }
std::optional<sbe::OrderType::Value> ParseOrderType(std::string_view text) {
  return Find(kOrderTypes, text);
}
std::optional<sbe::TimeInForce::Value> ParseTimeInForce(std::string_view text) {
  return Find(kTimesInForce, text);
}
std::optional<sbe::SelfTradePrevention::Value> ParseSelfTradePrevention(std::string_view text) {
  return Find(kSelfTradePreventions, text);
}
std::string_view UnsupportedOrderType(std::string_view text) {
  return Find(kUnsupportedTypes, text).value_or(std::string_view());
}

std::string_view ApiName(const Peg& peg) { return peg.is_opposite ? "MARKET_PEG" : "PRIMARY_PEG"; }
std::string_view ApiName(sbe::Side::Value side) { return NameOf(kSides, side); }
std::string_view ApiName(sbe::OrderType::Value type) { return NameOf(kOrderTypes, type); }
std::string_view ApiName(sbe::TimeInForce::Value time_in_force, sbe::OrderType::Value type) {
  const bool is_market = type == sbe::OrderType::MARKET || type == sbe::OrderType::STOP_LOSS ||
                         type == sbe::OrderType::TAKE_PROFIT;
  return is_market ? "GTC" : NameOf(kTimesInForce, time_in_force);
}
std::string_view ApiName(sbe::SelfTradePrevention::Value mode) {
  return NameOf(kSelfTradePreventions, mode);
}
std::string_view ApiName(sbe::OrderStatus::Value status) { return NameOf(kStatuses, status); }

std::string_view ApiName(sbe::ContingencyType::Value type) {
  return type == sbe::ContingencyType::OTO ? "OTO" : "OCO";
}

std::string_view ApiName(sbe::HoldingSide::Value side) {
  return side == sbe::HoldingSide::BOTH   ? "BOTH"
         : side == sbe::HoldingSide::LONG ? "LONG"
                                          : "SHORT";
}

std::string_view ApiName(sbe::TradingStatus::Value status) {
  switch (status) {
    case sbe::TradingStatus::TRADING:
    case sbe::TradingStatus::POST_ONLY:
      return "TRADING";
    case sbe::TradingStatus::CLOSED:
      return "BREAK";
    default:
      return "HALT";
  }
}

std::string_view ExpiryReason(sbe::OrderStatus::Value status, sbe::EndReason::Value reason,
                              sbe::OrderType::Value type) {
  if (status != sbe::OrderStatus::EXPIRED) {
    return {};
  }
  switch (reason) {
    case sbe::EndReason::FILL_OR_KILL:
      return "UNFILLED_FOK_ORDER_EXPIRED";
    case sbe::EndReason::NO_LIQUIDITY:
      return "INSUFFICIENT_LIQUIDITY";
    case sbe::EndReason::IMMEDIATE_REMAINDER:
      return type == sbe::OrderType::MARKET ? "INSUFFICIENT_LIQUIDITY"
                                            : "UNFILLED_IOC_QUANTITY_EXPIRED";
    case sbe::EndReason::OCO_TRIGGER:
      return "OCO_TRIGGER";
    case sbe::EndReason::OTO_PHASE_ONE_EXPIRED:
      return "OTO_PHASE_ONE_EXPIRED";
    case sbe::EndReason::REJECTED:
      return "REJECTED";
    case sbe::EndReason::FILL_LIMIT:
      return "FILL_LIMIT";
    case sbe::EndReason::PRICE_RANGE:
      return "EXECUTION_RULE_PRICE_RANGE_EXCEEDED";
    default:
      return {};
  }
}

std::string_view ApiName(sbe::ExecType::Value type) { return sbe::ExecType::c_str(type); }

}  // namespace lockstep
