#include "admin/account_overview.h"

#include <memory>
#include <utility>
#include <vector>

#include "admin/actions/admin_enum_names.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/admin_requests.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// An account, assembled from four engine queries. The last query to complete sends the response.
struct AccountResponse {
  ApiCall call;
  AccountId account;
  QueryResponse status;
  QueryResponse balances;
  QueryResponse orders;
  QueryResponse positions;
  int pending_queries = 4;
  bool is_overview = false;
};

void WriteOpenOrders(JsonWriter& json, const std::vector<StoredOrder>& orders,
                     const ReferenceData& reference) {
  json.ObjectsField("orders", orders, [&](const StoredOrder& order) {
    const SymbolInfo& symbol = reference.symbols().at(order.symbol);
    json.Field("symbol", symbol.name);
    json.Field("orderId", order.order_id.value());
    json.Field("side", sbe::Side::c_str(order.side));
    json.Field("type", sbe::OrderType::c_str(order.type));
    json.DecimalField("price", order.NamedPrice(), symbol.price_scale);
    json.DecimalField("stopPrice", order.attributes.stop_price, symbol.price_scale);
    json.DecimalField("origQty", order.quantity == kWholePosition ? 0 : order.quantity,
                      symbol.quantity_scale);
    json.DecimalField("executedQty", order.cumulative_quantity, symbol.quantity_scale);
    json.TimeField("time", order.created_ns);
  });
}

void WriteFutures(JsonWriter& json, AccountPositions futures, const ReferenceData& reference) {
  std::erase_if(futures.rows,
                [](const AccountPosition& position) { return position.quantity == 0; });
  json.DecimalField("futuresWallet", futures.wallet, kContractScale);
  json.ObjectsField("positions", futures.rows, [&](const AccountPosition& position) {
    const SymbolInfo& symbol = reference.symbols().at(position.symbol);
    json.Field("symbol", symbol.name);
    json.Field("positionSide", sbe::HoldingSide::c_str(position.side));
    json.DecimalField("positionAmt", position.quantity, symbol.quantity_scale);
    json.DecimalField("entryPrice", position.average_price, kContractScale);
    json.DecimalField("markPrice", position.mark, kContractScale);
    json.DecimalField("unrealizedProfit", position.profit, kContractScale);
    json.DecimalField("isolatedMargin", position.isolated_margin, kContractScale);
    json.DecimalField("liquidationPrice", position.liquidation_price, kContractScale);
    json.Field("leverage", position.leverage);
  });
}

void WriteAccount(const AccountResponse& from, const ReferenceData& reference) {
  ApiResponse response;
  JsonWriter json(response.body);
  json.BeginObject();
  json.Field("accountId", from.account.value());
  json.Field("status", ToAdminName(from.status.account_status));
  json.Field("openOrders", from.orders.rows);
  json.Field("moreOpenOrders", from.orders.more);
  const AccountProfileInfo& profile = from.balances.profile;
  json.Field("feeTier", profile.tier);
  json.Field("volume", profile.volume);
  if (profile.has_own_fees) {
    json.DecimalField("makerFee", profile.maker_fee_ppm, kPpmScale);
    json.DecimalField("takerFee", profile.taker_fee_ppm, kPpmScale);
  }
  if (profile.futures_fees) {
    json.DecimalField("futuresMakerFee", profile.futures_fees->maker_ppm, kPpmScale);
    json.DecimalField("futuresTakerFee", profile.futures_fees->taker_ppm, kPpmScale);
  }
  json.Field("tradeGroupId", profile.trade_group);
  json.BeginArray("balances");
  for (const AssetBalance& row : from.balances.balances) {
    const AssetInfo* const asset = reference.FindAsset(row.asset);
    if (asset != nullptr) {
      json.BeginObject();
      json.Field("asset", asset->name);
      json.DecimalField("free", row.free, asset->scale);
      json.DecimalField("locked", row.locked, asset->scale);
      json.EndObject();
    }
  }
  json.EndArray();
  if (from.is_overview) {
    WriteOpenOrders(json, from.orders.open_orders, reference);
    WriteFutures(json, from.positions.futures, reference);
  }
  json.EndObject();
  from.call.reply->Send(std::move(response));
}

void OnAccountPart(AccountResponse& response, const ReferenceData& reference) {
  if (--response.pending_queries != 0) {
    return;
  }
  if (response.status.reason != sbe::RejectReason::NONE) {
    response.call.Reject(MakeAdminError(response.status.reason, "account"));
  } else {
    WriteAccount(response, reference);
  }
}

}  // namespace

void ShowAccount(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
                 EngineQueries& queries, bool is_overview) {
  const AccountId account = ReadAccountId(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  auto response = std::make_shared<AccountResponse>();
  response->call = call;
  response->account = account;
  response->is_overview = is_overview;
  const auto into = [&reference, response](QueryResponse AccountResponse::* part) {
    return [&reference, response, part](const QueryResponse& result) {
      (*response).*part = result;
      OnAccountPart(*response, reference);
    };
  };
  // If the engine is too busy for any one query, reject the request here, because the other queries
  // cannot complete it.
  if (!queries.QueryAccount(account, call.received_ns, into(&AccountResponse::status)) ||
      !queries.QueryBalances(account, call.received_ns, into(&AccountResponse::balances)) ||
      !queries.QueryPositions(account, call.received_ns, into(&AccountResponse::positions)) ||
      !queries.QueryOpenOrders(account, call.received_ns, into(&AccountResponse::orders))) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace lockstep
