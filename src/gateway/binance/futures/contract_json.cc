#include "gateway/binance/futures/contract_json.h"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "base/int128.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/market_json.h"
#include "protocol/contracts.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

// Binance's delivery date for a perpetual contract.
constexpr std::int64_t kNoDeliveryMs = 4'133'404'800'000;

// Binance also has TRADING_CANCEL_ONLY, but NautilusTrader loads no contract at all if one of them
// has that status.
std::string_view ContractStatus(const SymbolInfo& symbol) {
  switch (symbol.status) {
    case sbe::TradingStatus::TRADING:
    case sbe::TradingStatus::POST_ONLY:
      return "TRADING";
    case sbe::TradingStatus::CLOSED:
      return "CLOSE";
    case sbe::TradingStatus::CANCEL_ONLY:
      return symbol.perpetual->closes_ns != 0 ? "SETTLING" : "TRADING_HALT";
    default:
      return "TRADING_HALT";
  }
}

}  // namespace

void WriteConstituents(JsonWriter& json, const SymbolInfo& symbol, const FeedRows& feeds,
                       std::int64_t now_ns) {
  std::int64_t total_weight = 0;
  for (const FeedRow& feed : feeds) {
    total_weight += feed.weight;
  }
  json.BeginObject();
  json.Field("symbol", DisplayName(symbol.name));
  json.TimeField("time", now_ns);
  json.BeginArray("constituents");
  for (const FeedRow& feed : feeds) {
    if (feed.account == 0) {
      continue;
    }
    json.BeginObject();
    json.Field("exchange", "feed-" + std::to_string(feed.account));
    json.Field("symbol", DisplayName(symbol.name));
    json.Field("price", "-1");  // Binance's value for a price that it does not publish
    json.DecimalField(
        "weight",
        feed.weight * PowerOfTen(kContractScale) / std::max<std::int64_t>(total_weight, 1),
        kContractScale);
    json.EndObject();
  }
  json.EndArray();
  json.EndObject();
}

void WriteBrackets(JsonWriter& json, const SymbolInfo& symbol) {
  const TierRows& tiers = symbol.perpetual->tiers;
  const std::int64_t unit = PowerOfTen(kContractScale);
  std::int64_t deduction = 0;
  json.BeginObject();
  json.Field("symbol", DisplayName(symbol.name));
  json.BeginArray("brackets");
  for (std::size_t i = 0; i < tiers.size() && tiers[i].max_leverage != 0; ++i) {
    const bool is_last = i + 1 == tiers.size() || tiers[i + 1].max_leverage == 0;
    if (i != 0) {
      deduction += static_cast<std::int64_t>(
          static_cast<Int128>(tiers[i].floor) *
          (tiers[i].maintenance_ppm - tiers[i - 1].maintenance_ppm) / limits::kPpm);
    }
    json.BeginObject();
    json.Field("bracket", i + 1);
    json.Field("initialLeverage", tiers[i].max_leverage);
    json.Field("notionalCap", (is_last ? limits::kMaxAmount : tiers[i + 1].floor) / unit);
    json.Field("notionalFloor", tiers[i].floor / unit);
    // Clients expect these two as JSON numbers.
    json.RawField("maintMarginRatio", DecimalText(tiers[i].maintenance_ppm, kPpmScale));
    json.RawField("cum", DecimalText(deduction, kContractScale));
    json.EndObject();
  }
  json.EndArray();
  json.EndObject();
}

std::string MaxNotional(const SymbolInfo& symbol, int leverage) {
  for (const TierRow& tier : symbol.perpetual->tiers) {
    if (tier.max_leverage != 0 && tier.max_leverage < leverage) {
      return std::to_string(tier.floor / PowerOfTen(kContractScale));
    }
  }
  return std::to_string(limits::kMaxAmount / PowerOfTen(kContractScale));
}

void WriteFuturesSymbol(JsonWriter& json, const SymbolInfo& symbol) {
  const FilterInfo& filters = symbol.filters;
  json.BeginObject();
  json.Field("symbol", DisplayName(symbol.name));
  json.Field("pair", DisplayName(symbol.name));
  json.Field("contractType", "PERPETUAL");
  json.Field("deliveryDate", symbol.perpetual->closes_ns == 0
                                 ? kNoDeliveryMs
                                 : symbol.perpetual->closes_ns / 1'000'000);
  json.Field("onboardDate", 0);
  json.Field("status", ContractStatus(symbol));
  json.DecimalField("maintMarginPercent", symbol.perpetual->tiers.front().maintenance_ppm, 4);
  json.DecimalField("requiredMarginPercent",
                    limits::kPpm / std::max(1, symbol.perpetual->tiers.front().max_leverage), 4);
  json.Field("baseAsset", symbol.base.name);
  json.Field("quoteAsset", symbol.quote.name);
  json.Field("marginAsset", symbol.quote.name);
  json.Field("pricePrecision", symbol.price_scale);
  json.Field("quantityPrecision", symbol.quantity_scale);
  json.Field("baseAssetPrecision", kContractScale);
  json.Field("quotePrecision", kContractScale);
  json.Field("underlyingType", "COIN");
  json.BeginArray("underlyingSubType");
  json.EndArray();
  static_assert(kPriceProtectionPpm == 50'000);
  json.Field("triggerProtect", "0.0500");
  json.DecimalField("liquidationFee", symbol.perpetual->liquidation_fee_ppm, kPpmScale);
  static_assert(kMarketBoundPpm == 50'000);
  json.Field("marketTakeBound", "0.05");
  json.ListField("orderTypes", std::initializer_list<std::string_view>{
                                   "LIMIT", "MARKET", "STOP", "STOP_MARKET", "TAKE_PROFIT",
                                   "TAKE_PROFIT_MARKET", "TRAILING_STOP_MARKET"});
  json.ListField("timeInForce",
                 std::initializer_list<std::string_view>{"GTC", "IOC", "FOK", "GTX", "GTD"});
  json.BeginArray("filters");
  WritePriceAndLotFilters(json, symbol);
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
