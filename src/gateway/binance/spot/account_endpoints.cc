#include "gateway/binance/spot/account_endpoints.h"

#include <cstdint>
#include <optional>
#include <vector>

#include "auth/key_store.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/spot/commission.h"
#include "gateway/binance/spot/exchange_info.h"
#include "gateway/binance/spot/order_json.h"
#include "gateway/rate_limit/rate_limit_json.h"
#include "history/api/history.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// The maximum time between startTime and endTime.
constexpr int kMaxRangeHours = 24;
// Binance's legacy fee fields are in basis points.
constexpr std::int32_t kPpmPerBasisPoint = 100;

auto OrderWriter(const ReferenceData& reference) {
  return [&reference](JsonWriter& json, const StoredOrder& order) {
    WriteQueriedOrder(json, order, reference);
  };
}

void WriteAccount(JsonWriter& json, const ApiCall& call, const GatewayState& state,
                  const QueryResponse& balances, bool omit_zero) {
  // Fees also depend on the symbol, but this response has only one rate, so it uses the first
  // symbol.
  const auto& symbols = state.reference.symbols();
  const auto [maker_ppm, taker_ppm] =
      balances.profile.FeesOn(symbols.empty() ? SymbolInfo() : symbols.begin()->second);
  json.BeginObject();
  json.Field("makerCommission", maker_ppm / kPpmPerBasisPoint);
  json.Field("takerCommission", taker_ppm / kPpmPerBasisPoint);
  json.Field("buyerCommission", 0);
  json.Field("sellerCommission", 0);
  json.BeginObject("commissionRates");
  json.DecimalField("maker", maker_ppm, kPpmScale);
  json.DecimalField("taker", taker_ppm, kPpmScale);
  json.DecimalField("buyer", 0, kPpmScale);
  json.DecimalField("seller", 0, kPpmScale);
  json.EndObject();
  const auto partition = state.partition == nullptr ? nullptr : state.partition->state();
  const bool has_custody = !state.reference.custody_terms().empty() ||
                           (partition != nullptr && !partition->map().custody_cluster.empty());
  json.Field("canTrade", (call.identity.permissions & kPermissionTrade) != 0);
  json.Field("canWithdraw", has_custody && (call.identity.permissions & kPermissionWithdraw) != 0);
  json.Field("canDeposit", has_custody);
  json.Field("brokered", false);
  json.Field("requireSelfTradePrevention", false);
  json.Field("preventSor", false);
  json.TimeField("updateTime", balances.time_ns);
  json.Field("accountType", "SPOT");
  json.BeginArray("balances");
  auto row = balances.balances.begin();
  for (const auto& [id, asset] : state.reference.assets()) {
    const bool held = row != balances.balances.end() && row->asset == id;
    if (held || !omit_zero) {
      json.BeginObject();
      json.Field("asset", asset.name);
      json.DecimalField("free", held ? row->free : 0, asset.scale);
      json.DecimalField("locked", held ? row->locked : 0, asset.scale);
      json.EndObject();
    }
    if (held) {
      ++row;
    }
  }
  json.EndArray();
  json.BeginArray("permissions");
  json.Value("SPOT");
  json.EndArray();
  json.Field("uid", call.identity.account.value());
  if (balances.profile.trade_group != 0) {
    json.Field("tradeGroupId", balances.profile.trade_group);
  }
  json.EndObject();
}

}  // namespace

void AccountEndpoints::OrderStatus(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const OrderIds ids = ReadOrderIds(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOrder(
      call,
      [account = call.identity.account, symbol = symbol->id, ids](const HistoryView& view) {
        std::optional<StoredOrder> order =
            ids.order_id.IsNone() ? view.OrderByClientId(account, symbol, ids.client_order_id)
                                  : view.Order(account, symbol, ids.order_id);
        const bool is_other =
            order && !ids.client_order_id.empty() && order->client_order_id != ids.client_order_id;
        return is_other ? std::nullopt : order;
      },
      OrderWriter(state_.reference));
}

void AccountEndpoints::OpenOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOpenOrders(call, OpenSelection::kSpot, symbol, OrderWriter(state_.reference));
}

void AccountEndpoints::AllOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "orderId", .max_hours = kMaxRangeHours});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [account = call.identity.account, symbol = symbol->id, range](const HistoryView& view) {
        return view.Orders(account, symbol, range);
      },
      OrderWriter(state_.reference));
}

void AccountEndpoints::Amendments(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const OrderId order_id(static_cast<std::uint64_t>(reader.MandatoryInteger("orderId")));
  HistoryRange range;
  range.limit = reader.Limit("limit", kDefaultRows, kMaxRows);
  // By default the list starts at the oldest amendment.
  range.from_id = static_cast<std::uint64_t>(reader.Integer("fromExecutionId").value_or(0));
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [account = call.identity.account, symbol = symbol->id, order_id, range](
          const HistoryView& view) { return view.Amendments(account, symbol, order_id, range); },
      [symbol, order_id](JsonWriter& json, const StoredAmendment& amendment) {
        WriteAmendment(json, amendment, order_id, *symbol);
      });
}

void AccountEndpoints::PreventedMatches(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const auto match = reader.Integer("preventedMatchId");
  const auto order_id = reader.Integer("orderId");
  if (!match && !order_id) {
    reader.Fail(ErrorKind::kOneOfParameters, "preventedMatchId", "orderId");
  }
  HistoryRange range;
  range.limit = reader.Limit("limit", kDefaultRows, kMaxRows);
  const auto from = reader.Integer("fromPreventedMatchId");
  range.from_id = static_cast<std::uint64_t>(match ? *match : from.value_or(0));
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto only_order =
      match ? std::nullopt : std::optional(OrderId(static_cast<std::uint64_t>(*order_id)));
  history_.Read(
      call,
      [account = call.identity.account, symbol = symbol->id, only_order, range](
          const HistoryView& view) { return view.Preventions(account, symbol, only_order, range); },
      [symbol](const ApiCall& original, const std::vector<StoredPrevention>& preventions) {
        original.SendJson(
            [&](JsonWriter& json) { WritePreventedMatches(json, preventions, *symbol); });
      });
}

void AccountEndpoints::MyTrades(const ApiCall& call, ParameterReader& reader) {
  RespondWithTrades(call, reader, kMaxRangeHours, [this](JsonWriter& json, const StoredFill& fill) {
    WriteMyTrade(json, fill, state_.reference);
  });
}

void AccountEndpoints::Allocations(const ApiCall& call, ParameterReader& reader) {
  reader.Symbol();
  reader.Integer("orderId");
  static_cast<void>(
      ReadRange(reader, {.from_id_name = "fromAllocationId", .max_hours = kMaxRangeHours}));
  if (ValidateParameters(call, reader)) {
    call.reply->Send({.body = "[]"});
  }
}

void AccountEndpoints::MyFilters(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendObject([&](JsonWriter& json) {
    json.RawField("exchangeFilters", "[]");
    json.BeginArray("symbolFilters");
    WriteSymbolFilters(json, *symbol, state_.reference.rules());
    json.EndArray();
    json.RawField("assetFilters", "[]");
  });
}

void AccountEndpoints::Account(const ApiCall& call, ParameterReader& reader) {
  const bool omit_zero = reader.Boolean("omitZeroBalances").value_or(false);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithBalances(call, [this, call, omit_zero](JsonWriter& json, const QueryResponse& wallet) {
    WriteAccount(json, call, state_, wallet, omit_zero);
  });
}

void AccountEndpoints::OrderRateLimit(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendJson([&](JsonWriter& json) {
    json.BeginArray();
    WriteOrderLimits(json, state_.limits.settings(),
                     state_.limits.Orders(call.identity.account, call.received_ns));
    json.EndArray();
  });
}

void AccountEndpoints::Commission(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithProfile(call, [symbol](JsonWriter& json, const AccountProfileInfo& profile) {
    WriteCommission(json, *symbol, profile);
  });
}

void AccountEndpoints::TradeFees(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithProfile(call, [this, one](JsonWriter& json, const AccountProfileInfo& profile) {
    json.BeginArray();
    for (const auto& [id, symbol] : state_.reference.symbols()) {
      if (one == nullptr ? state_.IsTradedHere(symbol) : one == &symbol) {
        WriteTradeFee(json, symbol, profile);
      }
    }
    json.EndArray();
  });
}

}  // namespace lockstep
