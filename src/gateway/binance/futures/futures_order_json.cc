#include "gateway/binance/futures/futures_order_json.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "base/int128.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/futures/algo_enum_names.h"
#include "gateway/binance/spot/commission.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// Binance's date for "never".
constexpr std::int64_t kNoDeliveryMs = 4'133'404'800'000;

struct Totals {
  std::int64_t initial = 0;
  std::int64_t orders = 0;
  std::int64_t maintenance = 0;
  std::int64_t profit = 0;
  std::int64_t cross_profit = 0;
  std::int64_t isolated = 0;
};

Totals TotalsOf(const AccountPositions& account) {
  Totals totals;
  for (const AccountPosition& holding : account.rows) {
    totals.initial += holding.initial_margin;
    totals.orders += holding.order_margin;
    totals.maintenance += holding.maintenance_margin;
    totals.profit += holding.profit;
    totals.cross_profit += holding.is_isolated ? 0 : holding.profit;
    totals.isolated += holding.isolated_margin;
  }
  return totals;
}

// The members that account shows for the asset, and with the prefix "total" for all assets.
void WriteTotals(JsonWriter& json, const AccountPositions& account, const Totals& totals,
                 std::string_view prefix) {
  const auto field = [&](std::string_view name, std::int64_t units) {
    std::string key(prefix);
    key += name;
    key[0] = prefix.empty() ? static_cast<char>(key[0] | 0x20) : key[0];
    json.DecimalField(key, units, kContractScale);
  };
  const std::int64_t wallet = account.wallet + totals.isolated;
  field("InitialMargin", totals.initial + totals.orders);
  field("MaintMargin", totals.maintenance);
  field("WalletBalance", wallet);
  json.DecimalField(prefix.empty() ? "unrealizedProfit" : "totalUnrealizedProfit", totals.profit,
                    kContractScale);
  field("MarginBalance", wallet + totals.profit);
  field("PositionInitialMargin", totals.initial);
  field("OpenOrderInitialMargin", totals.orders);
  field("CrossWalletBalance", account.wallet);
  field("CrossUnPnl", totals.cross_profit);
  json.DecimalField("availableBalance", std::max<std::int64_t>(0, account.available),
                    kContractScale);
  json.DecimalField("maxWithdrawAmount", std::max<std::int64_t>(0, account.withdrawable),
                    kContractScale);
}

std::string NameOf(const AccountPositions& account, const ReferenceData& reference) {
  const AssetInfo* const asset = reference.FindAsset(account.asset);
  return asset == nullptr ? std::string() : asset->name;
}

void WriteAccountPosition(JsonWriter& json, const AccountPosition& holding,
                          const SymbolInfo& symbol, int version, std::int64_t time_ns) {
  json.BeginObject();
  json.Field("symbol", ShownName(symbol.name));
  json.Field("positionSide", WordOf(holding.side));
  json.DecimalField("positionAmt", holding.quantity, symbol.quantity_scale);
  json.DecimalField("unrealizedProfit", holding.profit, kContractScale);
  json.DecimalField("isolatedMargin",
                    holding.is_isolated ? holding.isolated_margin + holding.profit : 0,
                    kContractScale);
  json.DecimalField("isolatedWallet", holding.isolated_margin, kContractScale);
  json.DecimalField("notional", holding.value, kContractScale);
  json.DecimalField("initialMargin", holding.initial_margin + holding.order_margin, kContractScale);
  json.DecimalField("maintMargin", holding.maintenance_margin, kContractScale);
  if (version == 2) {
    json.DecimalField("positionInitialMargin", holding.initial_margin, kContractScale);
    json.DecimalField("openOrderInitialMargin", holding.order_margin, kContractScale);
    json.Field("leverage", std::to_string(holding.leverage));
    json.Field("isolated", holding.is_isolated);
    json.DecimalField("entryPrice", holding.average_price, kContractScale);
    json.Field("maxNotional", LargestNotional(symbol, holding.leverage));
    json.DecimalField("bidNotional", holding.open_buys, kContractScale);
    json.DecimalField("askNotional", holding.open_sells, kContractScale);
  }
  json.TimeField("updateTime", time_ns);
  json.EndObject();
}

void WriteFilter(JsonWriter& json, std::string_view type, std::string_view lowest,
                 std::string_view highest, std::string_view step, const std::int64_t (&bounds)[3],
                 int scale) {
  json.BeginObject();
  json.Field("filterType", type);
  json.DecimalField(lowest, std::max<std::int64_t>(1, bounds[0]), scale);
  json.DecimalField(highest, bounds[1] == 0 ? limits::kMaxAmount : bounds[1], scale);
  json.DecimalField(step, std::max<std::int64_t>(1, bounds[2]), scale);
  json.EndObject();
}

}  // namespace

std::int64_t AveragePriceOf(std::int64_t notional, std::int64_t lots, const SymbolInfo& symbol) {
  return lots == 0 ? 0
                   : static_cast<std::int64_t>(Int128{notional} *
                                               PowerOfTen(symbol.quantity_scale) / lots);
}

// Binance has a time in force where spot has an order type.
std::string_view FuturesTypeWord(const StoredOrder& order) {
  return order.type == sbe::OrderType::LIMIT_MAKER ? "LIMIT" : WordOf(order.type);
}
std::string_view FuturesTimeWord(const StoredOrder& order) {
  return order.type == sbe::OrderType::LIMIT_MAKER ? "GTX"
                                                   : WordOf(order.time_in_force, order.type);
}

void WriteAlgoOrder(JsonWriter& json, const StoredOrder& order, const StoredOrder* placed,
                    const SymbolInfo& symbol) {
  const bool closes = order.quantity == kWholePosition;
  json.BeginObject();
  json.Field("algoId", AlgoIdOf(order));
  json.Field("clientAlgoId", order.client_order_id);
  json.Field("algoType", "CONDITIONAL");
  json.Field("orderType", AlgoTypeWord(order.type));
  json.Field("symbol", ShownName(symbol.name));
  json.Field("side", WordOf(order.side));
  json.Field("positionSide", WordOf(order.holding_side));
  json.Field("timeInForce", FuturesTimeWord(order));
  json.DecimalField("quantity", closes ? 0 : order.quantity, symbol.quantity_scale);
  json.Field("algoStatus", AlgoStatusWord(order, placed));
  json.Field("actualOrderId", order.other_order_id.IsNone()
                                  ? std::string()
                                  : std::to_string(order.other_order_id.value()));
  json.DecimalField("actualPrice",
                    placed == nullptr ? 0
                                      : AveragePriceOf(placed->cumulative_quote,
                                                       placed->cumulative_quantity, symbol),
                    kContractScale);
  json.DecimalField("triggerPrice", order.stop_price, symbol.price_scale);
  json.DecimalField("price", NamesLimit(order.type) ? order.price : 0, symbol.price_scale);
  json.Field("selfTradePreventionMode", WordOf(order.self_trade_prevention));
  json.Field("workingType", order.on_mark ? "MARK_PRICE" : "CONTRACT_PRICE");
  json.Field("priceMatch", "NONE");
  json.Field("closePosition", closes);
  json.Field("priceProtect", false);
  json.Field("reduceOnly", order.reduce_only);
  json.TimeField("createTime", order.created_ns);
  json.TimeField("updateTime", order.updated_ns);
  json.TimeField("triggerTime", order.status == sbe::OrderStatus::EXPIRED ? order.updated_ns : 0);
  json.Field("goodTillDate", 0);
  json.EndObject();
}

StoredOrder OrderOf(const StoredClosing& closing, std::string_view client_order_id) {
  StoredOrder order;
  order.symbol = closing.symbol;
  order.client_order_id = client_order_id;
  order.side = closing.quantity > 0 ? sbe::Side::SELL : sbe::Side::BUY;
  order.type = sbe::OrderType::MARKET;
  order.status = sbe::OrderStatus::FILLED;
  order.quantity = order.cumulative_quantity = std::abs(closing.quantity);
  order.cumulative_quote = closing.notional;
  order.holding_side = closing.holding_side;
  order.created_ns = order.updated_ns = closing.time_ns;
  return order;
}

void WriteFuturesOrder(JsonWriter& json, const StoredOrder& order, const SymbolInfo& symbol,
                       bool with_time) {
  const std::string_view type = FuturesTypeWord(order);
  json.BeginObject();
  json.Field("orderId", order.order_id.value());
  json.Field("symbol", ShownName(symbol.name));
  json.Field("status", WordOf(order.status));
  json.Field("clientOrderId", order.client_order_id);
  json.DecimalField("price", order.price, symbol.price_scale);
  json.DecimalField("avgPrice",
                    AveragePriceOf(order.cumulative_quote, order.cumulative_quantity, symbol),
                    kContractScale);
  json.DecimalField("origQty", order.quantity, symbol.quantity_scale);
  json.DecimalField("executedQty", order.cumulative_quantity, symbol.quantity_scale);
  json.DecimalField("cumQty", order.cumulative_quantity, symbol.quantity_scale);
  json.DecimalField("cumQuote", order.cumulative_quote, symbol.quote.scale);
  json.Field("timeInForce", FuturesTimeWord(order));
  json.Field("type", type);
  json.Field("reduceOnly", order.reduce_only);
  json.Field("closePosition", false);
  json.Field("side", WordOf(order.side));
  json.Field("positionSide", WordOf(order.holding_side));
  json.Field("stopPrice", "0");
  json.Field("workingType", "CONTRACT_PRICE");
  json.Field("priceProtect", false);
  json.Field("origType", type);
  json.Field("priceMatch", "NONE");
  json.Field("selfTradePreventionMode", WordOf(order.self_trade_prevention));
  json.Field("goodTillDate", 0);
  if (with_time) {
    json.TimeField("time", order.created_ns);
  }
  json.TimeField("updateTime", order.updated_ns);
  json.EndObject();
}

void WriteFuturesTrade(JsonWriter& json, const StoredFill& fill, const SymbolInfo& symbol) {
  json.BeginObject();
  json.Field("symbol", ShownName(symbol.name));
  json.Field("id", fill.trade_id.value());
  json.Field("orderId", fill.order_id.value());
  json.Field("side", fill.is_buyer ? "BUY" : "SELL");
  json.DecimalField("price", fill.price, symbol.price_scale);
  json.DecimalField("qty", fill.quantity, symbol.quantity_scale);
  json.DecimalField("realizedPnl", fill.profit, kContractScale);
  json.DecimalField("quoteQty", fill.quote, symbol.quote.scale);
  json.DecimalField("commission", fill.fee, symbol.quote.scale);
  json.Field("commissionAsset", symbol.quote.name);
  json.TimeField("time", fill.time_ns);
  json.Field("positionSide", WordOf(fill.holding_side));
  json.Field("buyer", fill.is_buyer);
  json.Field("maker", fill.is_maker);
  json.EndObject();
}

void WritePositionRisk(JsonWriter& json, const AccountPosition& holding, const SymbolInfo& symbol,
                       int version, std::int64_t time_ns) {
  const std::int64_t isolated = holding.is_isolated ? holding.isolated_margin + holding.profit : 0;
  json.BeginObject();
  json.Field("symbol", ShownName(symbol.name));
  json.Field("positionSide", WordOf(holding.side));
  json.DecimalField("positionAmt", holding.quantity, symbol.quantity_scale);
  json.DecimalField("entryPrice", holding.average_price, kContractScale);
  json.DecimalField("breakEvenPrice", holding.average_price, kContractScale);
  json.DecimalField("markPrice", holding.mark, kContractScale);
  json.DecimalField("unRealizedProfit", holding.profit, kContractScale);
  if (holding.liquidation_price == 0) {
    json.Field("liquidationPrice", "0");
  } else {
    json.DecimalField("liquidationPrice", holding.liquidation_price, kContractScale);
  }
  json.DecimalField("isolatedMargin", isolated, kContractScale);
  json.DecimalField("isolatedWallet", holding.isolated_margin, kContractScale);
  json.DecimalField("notional", holding.value, kContractScale);
  json.Field("marginAsset", symbol.quote.name);
  if (version == 2) {
    json.Field("leverage", std::to_string(holding.leverage));
    json.Field("marginType", holding.is_isolated ? "isolated" : "cross");
    json.Field("isAutoAddMargin", "false");
    json.Field("maxNotionalValue", LargestNotional(symbol, holding.leverage));
  }
  json.DecimalField("initialMargin", holding.initial_margin + holding.order_margin, kContractScale);
  json.DecimalField("maintMargin", holding.maintenance_margin, kContractScale);
  json.DecimalField("positionInitialMargin", holding.initial_margin, kContractScale);
  json.DecimalField("openOrderInitialMargin", holding.order_margin, kContractScale);
  json.Field("adl", holding.deleveraging_rank);
  json.DecimalField("bidNotional", holding.open_buys, kContractScale);
  json.DecimalField("askNotional", holding.open_sells, kContractScale);
  json.TimeField("updateTime", time_ns);
  json.EndObject();
}

void WriteFuturesAccount(JsonWriter& json, const AccountPositions& account,
                         const ReferenceData& reference, int version, std::int64_t time_ns) {
  const Totals totals = TotalsOf(account);
  json.BeginObject();
  if (version == 2) {
    json.Field("feeTier", 0);
    json.Field("canTrade", true);
    json.Field("canDeposit", true);
    json.Field("canWithdraw", true);
    json.Field("multiAssetsMargin", false);
    json.TimeField("updateTime", time_ns);
  }
  WriteTotals(json, account, totals, "total");
  json.Key("assets");
  json.BeginArray();
  json.BeginObject();
  json.Field("asset", NameOf(account, reference));
  WriteTotals(json, account, totals, "");
  json.Field("marginAvailable", true);
  json.TimeField("updateTime", time_ns);
  json.EndObject();
  json.EndArray();
  json.Key("positions");
  json.BeginArray();
  for (const AccountPosition& holding : account.rows) {
    if (version == 2 || holding.IsUsed()) {
      WriteAccountPosition(json, holding, *reference.FindSymbol(holding.symbol), version, time_ns);
    }
  }
  json.EndArray();
  json.EndObject();
}

void WriteFuturesBalance(JsonWriter& json, const AccountPositions& account,
                         const ReferenceData& reference, std::int64_t time_ns) {
  const Totals totals = TotalsOf(account);
  json.BeginArray();
  json.BeginObject();
  json.Field("accountAlias", "");
  json.Field("asset", NameOf(account, reference));
  json.DecimalField("balance", account.wallet + totals.isolated, kContractScale);
  json.DecimalField("crossWalletBalance", account.wallet, kContractScale);
  json.DecimalField("crossUnPnl", totals.cross_profit, kContractScale);
  json.DecimalField("availableBalance", std::max<std::int64_t>(0, account.available),
                    kContractScale);
  json.DecimalField("maxWithdrawAmount", std::max<std::int64_t>(0, account.withdrawable),
                    kContractScale);
  json.Field("marginAvailable", true);
  json.TimeField("updateTime", time_ns);
  json.EndObject();
  json.EndArray();
}

// ---- terms ----

void WriteBrackets(JsonWriter& json, const SymbolInfo& symbol) {
  const TierRows& tiers = symbol.perpetual->tiers;
  const std::int64_t unit = PowerOfTen(kContractScale);
  std::int64_t deduction = 0;
  json.BeginObject();
  json.Field("symbol", ShownName(symbol.name));
  json.Key("brackets");
  json.BeginArray();
  for (std::size_t i = 0; i < tiers.size() && tiers[i].highest_leverage != 0; ++i) {
    const bool is_last = i + 1 == tiers.size() || tiers[i + 1].highest_leverage == 0;
    if (i != 0) {
      deduction += static_cast<std::int64_t>(
          static_cast<Int128>(tiers[i].floor) *
          (tiers[i].maintenance_ppm - tiers[i - 1].maintenance_ppm) / limits::kPpm);
    }
    json.BeginObject();
    json.Field("bracket", i + 1);
    json.Field("initialLeverage", tiers[i].highest_leverage);
    json.Field("notionalCap", (is_last ? limits::kMaxAmount : tiers[i + 1].floor) / unit);
    json.Field("notionalFloor", tiers[i].floor / unit);
    // Clients take these two for numbers.
    json.Key("maintMarginRatio");
    json.Raw(DecimalText(tiers[i].maintenance_ppm, kPpmScale));
    json.Key("cum");
    json.Raw(DecimalText(deduction, kContractScale));
    json.EndObject();
  }
  json.EndArray();
  json.EndObject();
}

std::string LargestNotional(const SymbolInfo& symbol, int leverage) {
  for (const TierRow& tier : symbol.perpetual->tiers) {
    if (tier.highest_leverage != 0 && tier.highest_leverage < leverage) {
      return std::to_string(tier.floor / PowerOfTen(kContractScale));
    }
  }
  return std::to_string(limits::kMaxAmount / PowerOfTen(kContractScale));
}

void WriteFuturesSymbol(JsonWriter& json, const SymbolInfo& symbol) {
  const FilterInfo& filters = symbol.filters;
  json.BeginObject();
  json.Field("symbol", ShownName(symbol.name));
  json.Field("pair", ShownName(symbol.name));
  json.Field("contractType", "PERPETUAL");
  json.Field("deliveryDate", symbol.perpetual->closes_ns == 0
                                 ? kNoDeliveryMs
                                 : symbol.perpetual->closes_ns / 1'000'000);
  json.Field("onboardDate", 0);
  json.Field("status", WordOf(symbol.status));
  json.DecimalField("maintMarginPercent", symbol.perpetual->tiers.front().maintenance_ppm, 4);
  json.DecimalField("requiredMarginPercent",
                    limits::kPpm / std::max(1, symbol.perpetual->tiers.front().highest_leverage),
                    4);
  json.Field("baseAsset", symbol.base.name);
  json.Field("quoteAsset", symbol.quote.name);
  json.Field("marginAsset", symbol.quote.name);
  json.Field("pricePrecision", symbol.price_scale);
  json.Field("quantityPrecision", symbol.quantity_scale);
  json.Field("baseAssetPrecision", kContractScale);
  json.Field("quotePrecision", kContractScale);
  json.Field("underlyingType", "COIN");
  json.Key("underlyingSubType");
  json.BeginArray();
  json.EndArray();
  json.Field("triggerProtect", "0.0500");
  json.DecimalField("liquidationFee", symbol.perpetual->liquidation_fee_ppm, kPpmScale);
  static_assert(kMarketBoundPpm == 50'000);
  json.Field("marketTakeBound", "0.05");
  json.ListField("orderTypes",
                 std::initializer_list<std::string_view>{"LIMIT", "MARKET", "STOP", "STOP_MARKET",
                                                         "TAKE_PROFIT", "TAKE_PROFIT_MARKET"});
  json.ListField("timeInForce",
                 std::initializer_list<std::string_view>{"GTC", "IOC", "FOK", "GTX"});
  json.Key("filters");
  json.BeginArray();
  WriteFilter(json, "PRICE_FILTER", "minPrice", "maxPrice", "tickSize",
              {filters.min_price, filters.max_price, filters.tick_multiple}, symbol.price_scale);
  for (const std::string_view type : {"LOT_SIZE", "MARKET_LOT_SIZE"}) {
    WriteFilter(json, type, "minQty", "maxQty", "stepSize",
                {filters.min_quantity, filters.max_quantity, filters.lot_multiple},
                symbol.quantity_scale);
  }
  json.BeginObject();
  json.Field("filterType", "MIN_NOTIONAL");
  json.DecimalField("notional", filters.min_notional, symbol.quote.scale);
  json.EndObject();
  if (filters.max_open_orders != 0) {
    json.BeginObject();
    json.Field("filterType", "MAX_NUM_ORDERS");
    json.Field("limit", filters.max_open_orders);
    json.EndObject();
  }
  if (filters.bid_multiplier_up_ppm != 0 && filters.ask_multiplier_down_ppm != 0) {
    json.BeginObject();
    json.Field("filterType", "PERCENT_PRICE");
    json.DecimalField("multiplierUp", filters.bid_multiplier_up_ppm, kPpmScale);
    json.DecimalField("multiplierDown", filters.ask_multiplier_down_ppm, kPpmScale);
    json.Field("multiplierDecimal", "4");
    json.EndObject();
  }
  json.EndArray();
  json.EndObject();
}

}  // namespace lockstep
