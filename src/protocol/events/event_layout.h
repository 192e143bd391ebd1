// The one list of the event stream's fields. The JSON form, the SBE form and
// schema/lockstep-events.xml follow from it.
//
// In SBE, all fixed fields precede all texts. Add a field only after the last one of its kind.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <tuple>
#include <type_traits>

#include "lockstep/events.h"

namespace lockstep {

template <class Body, class Value>
struct EventField {
  std::string_view name;
  Value Body::* member;
};
template <class Body, class Value>
EventField(const char*, Value Body::*) -> EventField<Body, Value>;

// kId is the SBE template id, and kName the JSON type.
template <class Body>
struct EventLayout;

template <>
struct EventLayout<sdk::events::StateBegin> {
  static constexpr std::uint16_t kId = 1;
  static constexpr std::string_view kName = "stateBegin";
  static constexpr std::tuple<> kFields{};
};

template <>
struct EventLayout<sdk::events::StateEnd> {
  static constexpr std::uint16_t kId = 2;
  static constexpr std::string_view kName = "stateEnd";
  static constexpr std::tuple<> kFields{};
};

template <>
struct EventLayout<sdk::events::Asset> {
  using Body = sdk::events::Asset;
  static constexpr std::uint16_t kId = 3;
  static constexpr std::string_view kName = "asset";
  static constexpr std::tuple kFields{
      EventField{"assetNumber", &Body::asset_id},
      EventField{"decimals", &Body::decimals},
      EventField{"asset", &Body::asset},
  };
};

template <>
struct EventLayout<sdk::events::Symbol> {
  using Body = sdk::events::Symbol;
  static constexpr std::uint16_t kId = 4;
  static constexpr std::string_view kName = "symbol";
  static constexpr std::tuple kFields{
      EventField{"makerFee", &Body::maker_fee},
      EventField{"takerFee", &Body::taker_fee},
      EventField{"isPerpetual", &Body::is_perpetual},
      EventField{"symbol", &Body::symbol},
      EventField{"baseAsset", &Body::base_asset},
      EventField{"quoteAsset", &Body::quote_asset},
      EventField{"status", &Body::status},
  };
};

template <>
struct EventLayout<sdk::events::Account> {
  using Body = sdk::events::Account;
  static constexpr std::uint16_t kId = 5;
  static constexpr std::string_view kName = "account";
  static constexpr std::tuple kFields{
      EventField{"account", &Body::account},
      EventField{"isFrozen", &Body::is_frozen},
  };
};

template <>
struct EventLayout<sdk::events::Order> {
  using Body = sdk::events::Order;
  static constexpr std::uint16_t kId = 6;
  static constexpr std::string_view kName = "order";
  static constexpr std::tuple kFields{
      EventField{"account", &Body::account},
      EventField{"customer", &Body::customer},
      EventField{"orderId", &Body::order_id},
      EventField{"version", &Body::version},
      EventField{"listId", &Body::list_id},
      EventField{"createdNs", &Body::created_ns},
      EventField{"price", &Body::price},
      EventField{"stopPrice", &Body::stop_price},
      EventField{"quantity", &Body::quantity},
      EventField{"openQuantity", &Body::open_quantity},
      EventField{"executedQuantity", &Body::executed_quantity},
      EventField{"executedQuote", &Body::executed_quote},
      EventField{"change", &Body::change},
      EventField{"status", &Body::status},
      EventField{"side", &Body::side},
      EventField{"orderType", &Body::order_type},
      EventField{"timeInForce", &Body::time_in_force},
      EventField{"isLiquidation", &Body::is_liquidation},
      EventField{"symbol", &Body::symbol},
      EventField{"clientOrderId", &Body::client_order_id},
      EventField{"reason", &Body::reason},
  };
};

template <>
struct EventLayout<sdk::events::Trade> {
  using Body = sdk::events::Trade;
  static constexpr std::uint16_t kId = 7;
  static constexpr std::string_view kName = "trade";
  static constexpr std::tuple kFields{
      EventField{"tradeId", &Body::trade_id},
      EventField{"buyer", &Body::buyer},
      EventField{"buyerCustomer", &Body::buyer_customer},
      EventField{"buyOrderId", &Body::buy_order_id},
      EventField{"seller", &Body::seller},
      EventField{"sellerCustomer", &Body::seller_customer},
      EventField{"sellOrderId", &Body::sell_order_id},
      EventField{"price", &Body::price},
      EventField{"quantity", &Body::quantity},
      EventField{"quoteQuantity", &Body::quote_quantity},
      EventField{"buyerFee", &Body::buyer_fee},
      EventField{"sellerFee", &Body::seller_fee},
      EventField{"takerSide", &Body::taker_side},
      EventField{"symbol", &Body::symbol},
      EventField{"buyerFeeAsset", &Body::buyer_fee_asset},
      EventField{"sellerFeeAsset", &Body::seller_fee_asset},
  };
};

template <>
struct EventLayout<sdk::events::Balance> {
  using Body = sdk::events::Balance;
  static constexpr std::uint16_t kId = 8;
  static constexpr std::string_view kName = "balance";
  static constexpr std::tuple kFields{
      EventField{"account", &Body::account}, EventField{"assetNumber", &Body::asset_id},
      EventField{"free", &Body::free},       EventField{"locked", &Body::locked},
      EventField{"wallet", &Body::wallet},   EventField{"asset", &Body::asset},
  };
};

template <>
struct EventLayout<sdk::events::Position> {
  using Body = sdk::events::Position;
  static constexpr std::uint16_t kId = 9;
  static constexpr std::string_view kName = "position";
  static constexpr std::tuple kFields{
      EventField{"account", &Body::account},
      EventField{"tradeId", &Body::trade_id},
      EventField{"leverage", &Body::leverage},
      EventField{"quantity", &Body::quantity},
      EventField{"cost", &Body::cost},
      EventField{"isolatedMargin", &Body::isolated_margin},
      EventField{"realisedPnl", &Body::realised_pnl},
      EventField{"funding", &Body::funding},
      EventField{"amount", &Body::amount},
      EventField{"positionSide", &Body::side},
      EventField{"isIsolated", &Body::is_isolated},
      EventField{"symbol", &Body::symbol},
      EventField{"change", &Body::change},
  };
};

template <>
struct EventLayout<sdk::events::Payment> {
  using Body = sdk::events::Payment;
  static constexpr std::uint16_t kId = 10;
  static constexpr std::string_view kName = "payment";
  static constexpr std::tuple kFields{
      EventField{"account", &Body::account},
      EventField{"paymentId", &Body::payment_id},
      EventField{"receiver", &Body::receiver},
      EventField{"amount", &Body::amount},
      EventField{"fee", &Body::fee},
      EventField{"asset", &Body::asset},
      EventField{"kind", &Body::kind},
      EventField{"state", &Body::state},
      EventField{"network", &Body::network},
      EventField{"address", &Body::address},
      EventField{"tag", &Body::tag},
      EventField{"externalId", &Body::external_id},
      EventField{"clientId", &Body::client_id},
  };
};

template <>
struct EventLayout<sdk::events::Posting> {
  using Body = sdk::events::Posting;
  static constexpr std::uint16_t kId = 11;
  static constexpr std::string_view kName = "posting";
  static constexpr std::tuple kFields{
      EventField{"account", &Body::account}, EventField{"reference", &Body::reference},
      EventField{"amount", &Body::amount},   EventField{"asset", &Body::asset},
      EventField{"book", &Body::book},       EventField{"counterBook", &Body::counter_book},
      EventField{"reason", &Body::reason},   EventField{"note", &Body::note},
  };
};

template <>
struct EventLayout<sdk::events::Action> {
  using Body = sdk::events::Action;
  static constexpr std::uint16_t kId = 12;
  static constexpr std::string_view kName = "action";
  static constexpr std::tuple kFields{
      EventField{"account", &Body::account},
      EventField{"action", &Body::action},
      EventField{"result", &Body::result},
      EventField{"command", &Body::command},
  };
};

template <>
struct EventLayout<sdk::events::Migration> {
  using Body = sdk::events::Migration;
  static constexpr std::uint16_t kId = 13;
  static constexpr std::string_view kName = "migration";
  static constexpr std::tuple kFields{
      EventField{"number", &Body::number},
      EventField{"hasLeft", &Body::has_left},
      EventField{"symbol", &Body::symbol},
      EventField{"cluster", &Body::cluster},
  };
};

template <>
struct EventLayout<sdk::events::Timeline> {
  using Body = sdk::events::Timeline;
  static constexpr std::uint16_t kId = 14;
  static constexpr std::string_view kName = "timeline";
  static constexpr std::tuple kFields{
      EventField{"timeline", &Body::timeline},
      EventField{"lostAfter", &Body::lost_after},
      EventField{"cause", &Body::cause},
  };
};

template <>
struct EventLayout<sdk::events::Cursor> {
  using Body = sdk::events::Cursor;
  static constexpr std::uint16_t kId = 15;
  static constexpr std::string_view kName = "cursor";
  static constexpr std::tuple kFields{
      EventField{"isComplete", &Body::is_complete},
      EventField{"isCaughtUp", &Body::is_caught_up},
      EventField{"cursor", &Body::cursor},
      EventField{"cluster", &Body::cluster},
  };
};

// Calls `visit(name, value)` for each field.
template <class Body>
void ForEachField(Body& body, const auto& visit) {
  std::apply([&](const auto&... field) { (visit(field.name, body.*field.member), ...); },
             EventLayout<std::remove_const_t<Body>>::kFields);
}

// An enum's name in the schema, and the names of its values from 0 on. An empty name is no value.
struct EnumNames {
  std::string_view type;
  std::array<std::string_view, 9> values;
};

template <class Enum>
inline constexpr EnumNames kEnumNames{};
template <>
inline constexpr EnumNames kEnumNames<bool>{"Boolean", {"FALSE", "TRUE"}};
template <>
inline constexpr EnumNames kEnumNames<sdk::Side>{"Side", {"", "BUY", "SELL"}};
template <>
inline constexpr EnumNames kEnumNames<sdk::HoldingSide>{"PositionSide", {"BOTH", "LONG", "SHORT"}};
template <>
inline constexpr EnumNames kEnumNames<sdk::TimeInForce>{"TimeInForce",
                                                        {"", "GTC", "IOC", "FOK", "GTD"}};
template <>
inline constexpr EnumNames kEnumNames<sdk::OrderType>{
    "OrderType",
    {"", "LIMIT", "MARKET", "LIMIT_MAKER", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT",
     "TAKE_PROFIT_LIMIT"}};
template <>
inline constexpr EnumNames kEnumNames<sdk::OrderStatus>{
    "OrderStatus",
    {"", "NEW", "PARTIALLY_FILLED", "FILLED", "CANCELED", "EXPIRED", "EXPIRED_IN_MATCH", "REJECTED",
     "PENDING_NEW"}};
template <>
inline constexpr EnumNames kEnumNames<sdk::events::OrderChange>{
    "OrderChange",
    {"", "NEW", "TRADE", "CANCELED", "REPLACED", "EXPIRED", "TRADE_PREVENTION", "STATUS"}};
template <>
inline constexpr EnumNames kEnumNames<sdk::events::Wallet>{"Wallet", {"", "SPOT", "FUTURES"}};

}  // namespace lockstep
