#include "gateway/binance/futures/position_json.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/futures/contract_json.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

struct Totals {
  std::int64_t initial = 0;
  std::int64_t orders = 0;
  std::int64_t maintenance = 0;
  std::int64_t profit = 0;
  std::int64_t cross_profit = 0;
  std::int64_t isolated = 0;
};

Totals SumPositions(const AccountPositions& account) {
  Totals totals;
  for (const AccountPosition& position : account.rows) {
    totals.initial += position.initial_margin;
    totals.orders += position.order_margin;
    totals.maintenance += position.maintenance_margin;
    totals.profit += position.profit;
    totals.cross_profit += position.is_isolated ? 0 : position.profit;
    totals.isolated += position.isolated_margin;
  }
  return totals;
}

// Writes the account's totals: for one asset without a prefix, and for all assets with "total".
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

void WriteAccountPosition(JsonWriter& json, const AccountPosition& position,
                          const SymbolInfo& symbol, int version, std::int64_t time_ns) {
  json.BeginObject();
  json.Field("symbol", DisplayName(symbol.name));
  json.Field("positionSide", ApiName(position.side));
  json.DecimalField("positionAmt", position.quantity, symbol.quantity_scale);
  json.DecimalField("unrealizedProfit", position.profit, kContractScale);
  json.DecimalField("isolatedMargin",
                    position.is_isolated ? position.isolated_margin + position.profit : 0,
                    kContractScale);
  json.DecimalField("isolatedWallet", position.isolated_margin, kContractScale);
  json.DecimalField("notional", position.value, kContractScale);
  json.DecimalField("initialMargin", position.initial_margin + position.order_margin,
                    kContractScale);
  json.DecimalField("maintMargin", position.maintenance_margin, kContractScale);
  if (version == 2) {
    json.DecimalField("positionInitialMargin", position.initial_margin, kContractScale);
    json.DecimalField("openOrderInitialMargin", position.order_margin, kContractScale);
    json.Field("leverage", std::to_string(position.leverage));
    json.Field("isolated", position.is_isolated);
    json.DecimalField("entryPrice", position.average_price, kContractScale);
    json.Field("maxNotional", MaxNotional(symbol, position.leverage));
    json.DecimalField("bidNotional", position.open_buys, kContractScale);
    json.DecimalField("askNotional", position.open_sells, kContractScale);
  }
  json.TimeField("updateTime", time_ns);
  json.EndObject();
}

}  // namespace

void WritePositionRisk(JsonWriter& json, const AccountPosition& position, const SymbolInfo& symbol,
                       int version, std::int64_t time_ns) {
  const std::int64_t isolated =
      position.is_isolated ? position.isolated_margin + position.profit : 0;
  json.BeginObject();
  json.Field("symbol", DisplayName(symbol.name));
  json.Field("positionSide", ApiName(position.side));
  json.DecimalField("positionAmt", position.quantity, symbol.quantity_scale);
  json.DecimalField("entryPrice", position.average_price, kContractScale);
  json.DecimalField("breakEvenPrice", position.average_price, kContractScale);
  json.DecimalField("markPrice", position.mark, kContractScale);
  json.DecimalField("unRealizedProfit", position.profit, kContractScale);
  if (position.liquidation_price == 0) {
    json.Field("liquidationPrice", "0");
  } else {
    json.DecimalField("liquidationPrice", position.liquidation_price, kContractScale);
  }
  json.DecimalField("isolatedMargin", isolated, kContractScale);
  json.DecimalField("isolatedWallet", position.isolated_margin, kContractScale);
  json.DecimalField("notional", position.value, kContractScale);
  json.Field("marginAsset", symbol.quote.name);
  if (version == 2) {
    json.Field("leverage", std::to_string(position.leverage));
    json.Field("marginType", position.is_isolated ? "isolated" : "cross");
    json.Field("isAutoAddMargin", "false");
    json.Field("maxNotionalValue", MaxNotional(symbol, position.leverage));
  }
  json.DecimalField("initialMargin", position.initial_margin + position.order_margin,
                    kContractScale);
  json.DecimalField("maintMargin", position.maintenance_margin, kContractScale);
  json.DecimalField("positionInitialMargin", position.initial_margin, kContractScale);
  json.DecimalField("openOrderInitialMargin", position.order_margin, kContractScale);
  json.Field("adl", position.deleveraging_rank);
  json.DecimalField("bidNotional", position.open_buys, kContractScale);
  json.DecimalField("askNotional", position.open_sells, kContractScale);
  json.TimeField("updateTime", time_ns);
  json.EndObject();
}

void WriteFuturesAccount(JsonWriter& json, const AccountPositions& account,
                         const ReferenceData& reference, int version, std::int64_t time_ns) {
  const Totals totals = SumPositions(account);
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
  json.BeginArray("assets");
  json.BeginObject();
  json.Field("asset", NameOf(account, reference));
  WriteTotals(json, account, totals, "");
  json.Field("marginAvailable", true);
  json.TimeField("updateTime", time_ns);
  json.EndObject();
  json.EndArray();
  json.BeginArray("positions");
  for (const AccountPosition& position : account.rows) {
    if (version == 2 || position.IsUsed()) {
      WriteAccountPosition(json, position, *reference.FindSymbol(position.symbol), version,
                           time_ns);
    }
  }
  json.EndArray();
  json.EndObject();
}

void WriteFuturesBalance(JsonWriter& json, const AccountPositions& account,
                         const ReferenceData& reference, std::int64_t time_ns) {
  const Totals totals = SumPositions(account);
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

}  // namespace lockstep
