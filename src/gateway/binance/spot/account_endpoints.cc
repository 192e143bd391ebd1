#include "gateway/binance/spot/account_endpoints.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/spot/commission.h"
#include "gateway/binance/spot/order_json.h"
#include "gateway/rate_limit/rate_limit_json.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// The longest time between startTime and endTime of the account's own lists.
constexpr int kLongestLookupHours = 24;
// Binance's old unit for fees is the basis point.
constexpr std::int32_t kPpmPerBasisPoint = 100;

void SendOrders(const ApiCall& call, const ReferenceData& reference,
                const std::vector<StoredOrder>& orders) {
  ApiResponse response;
  JsonWriter json(response.body, call.microseconds);
  json.List(orders, [&](const StoredOrder& order) { WriteStored(json, order, reference); });
  call.reply->Send(std::move(response));
}

void WriteAccount(JsonWriter& json, const ApiCall& call, const GatewayState& state,
                  const QueryResponse& balances, bool omit_zero) {
  // Fees also depend on the symbol. For an account Binance's answer shows one rate: that on the first
  // symbol.
  const auto& symbols = state.reference.symbols();
  const auto [maker_ppm, taker_ppm] =
      FeesOf(symbols.empty() ? SymbolInfo() : symbols.begin()->second, balances.terms);
  json.BeginObject();
  json.Field("makerCommission", maker_ppm / kPpmPerBasisPoint);
  json.Field("takerCommission", taker_ppm / kPpmPerBasisPoint);
  json.Field("buyerCommission", 0);
  json.Field("sellerCommission", 0);
  json.Key("commissionRates");
  json.BeginObject();
  json.DecimalField("maker", maker_ppm, kPpmScale);
  json.DecimalField("taker", taker_ppm, kPpmScale);
  json.DecimalField("buyer", 0, kPpmScale);
  json.DecimalField("seller", 0, kPpmScale);
  json.EndObject();
  json.Field("canTrade", (call.identity.permissions & kPermissionTrade) != 0);
  json.Field("canWithdraw", false);
  json.Field("canDeposit", false);
  json.Field("brokered", false);
  json.Field("requireSelfTradePrevention", false);
  json.Field("preventSor", false);
  json.TimeField("updateTime", balances.time_ns);
  json.Field("accountType", "SPOT");
  json.Key("balances");
  json.BeginArray();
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
  json.Key("permissions");
  json.BeginArray();
  json.Value("SPOT");
  json.EndArray();
  json.Field("uid", call.identity.account.value());
  if (balances.terms.trade_group != 0) {
    json.Field("tradeGroupId", balances.terms.trade_group);
  }
  json.EndObject();
}

}  // namespace

void AccountEndpoints::OrderStatus(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const OrderName name = ReadOrderName(reader);
  if (!IsComplete(call, reader)) {
    return;
  }
  const AccountId account = call.identity.account;
  history_.Ask(
      call,
      [account, symbol = symbol->id, name](const HistoryView& view) {
        std::optional<StoredOrder> order =
            name.order_id.IsNone() ? view.OrderByClientId(account, symbol, name.client_order_id)
                                   : view.Order(account, symbol, name.order_id);
        const bool is_other = order && !name.client_order_id.empty() &&
                              order->client_order_id != name.client_order_id;
        return is_other ? std::nullopt : order;
      },
      [this, kept = call](const std::optional<StoredOrder>& order) {
        if (!order) {
          kept.Refuse(MakeError(ErrorKind::kNoSuchOrder));
          return;
        }
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        WriteStored(json, *order, state_.reference);
        kept.reply->Send(std::move(response));
      });
}

void AccountEndpoints::OpenOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  const auto of_symbol = symbol == nullptr ? std::nullopt : std::optional(symbol->id);
  history_.Ask(
      call,
      [account = call.identity.account, of_symbol](const HistoryView& view) {
        std::vector<StoredOrder> orders = view.OpenOrders(account, of_symbol);
        std::erase_if(orders, [](const StoredOrder& order) { return order.in_contract; });
        return orders;
      },
      [this, kept = call](const std::vector<StoredOrder>& orders) {
        SendOrders(kept, state_.reference, orders);
      });
}

void AccountEndpoints::AllOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "orderId", .if_not_sent = kDefaultRows, .most = kMaxRows});
  CheckLookup(reader, range, kLongestLookupHours);
  if (!IsComplete(call, reader)) {
    return;
  }
  history_.Ask(
      call,
      [account = call.identity.account, symbol = symbol->id, range](const HistoryView& view) {
        return view.Orders(account, symbol, range);
      },
      [this, kept = call](const std::vector<StoredOrder>& orders) {
        SendOrders(kept, state_.reference, orders);
      });
}

void AccountEndpoints::Amendments(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  reader.Mandatory("orderId");
  const OrderId order_id(static_cast<std::uint64_t>(reader.Integer("orderId").value_or(0)));
  HistoryRange range;
  range.limit = reader.Limit("limit", kDefaultRows, kMaxRows);
  // Without a first one, the oldest.
  range.from_id = static_cast<std::uint64_t>(reader.Integer("fromExecutionId").value_or(0));
  if (!IsComplete(call, reader)) {
    return;
  }
  history_.Ask(
      call,
      [account = call.identity.account, symbol = symbol->id, order_id, range](
          const HistoryView& view) { return view.Amendments(account, symbol, order_id, range); },
      [this, kept = call, id = symbol->id,
       order_id](const std::vector<StoredAmendment>& amendments) {
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        json.List(amendments, [&](const StoredAmendment& amendment) {
          WriteAmendment(json, amendment, order_id, *state_.reference.FindSymbol(id));
        });
        kept.reply->Send(std::move(response));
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
  if (!IsComplete(call, reader)) {
    return;
  }
  const auto of_order =
      match ? std::nullopt : std::optional(OrderId(static_cast<std::uint64_t>(*order_id)));
  history_.Ask(
      call,
      [account = call.identity.account, symbol = symbol->id, of_order, range](
          const HistoryView& view) { return view.Preventions(account, symbol, of_order, range); },
      [this, kept = call, id = symbol->id](const std::vector<StoredPrevention>& preventions) {
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        WritePreventedMatches(json, preventions, *state_.reference.FindSymbol(id));
        kept.reply->Send(std::move(response));
      });
}

void AccountEndpoints::MyTrades(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const auto order_id = reader.Integer("orderId");
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "fromId", .if_not_sent = kDefaultRows, .most = kMaxRows});
  CheckLookup(reader, range, kLongestLookupHours);
  if (!IsComplete(call, reader)) {
    return;
  }
  const auto of_order =
      order_id ? std::optional(OrderId(static_cast<std::uint64_t>(*order_id))) : std::nullopt;
  history_.Ask(
      call,
      [account = call.identity.account, symbol = symbol->id, of_order,
       range](const HistoryView& view) { return view.Fills(account, symbol, of_order, range); },
      [this, kept = call](const std::vector<StoredFill>& fills) {
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        json.BeginArray();
        for (const StoredFill& fill : fills) {
          WriteMyTrade(json, fill, state_.reference);
        }
        json.EndArray();
        kept.reply->Send(std::move(response));
      });
}

void AccountEndpoints::Account(const ApiCall& call, ParameterReader& reader) {
  const bool omit_zero = reader.Boolean("omitZeroBalances").value_or(false);
  if (!IsComplete(call, reader)) {
    return;
  }
  const bool asked =
      queries_.AskBalances(call.identity.account, call.received_ns,
                           [this, kept = call, omit_zero](const QueryResponse& balances) {
                             if (balances.reason != sbe::RejectReason::NONE) {
                               kept.Refuse(MakeError(ErrorKind::kRejectedApiKey));
                               return;
                             }
                             ApiResponse response;
                             JsonWriter json(response.body, kept.microseconds);
                             WriteAccount(json, kept, state_, balances, omit_zero);
                             kept.reply->Send(std::move(response));
                           });
  if (!asked) {
    call.Refuse(MakeError(ErrorKind::kBusy));
  }
}

void AccountEndpoints::OrderRateLimit(const ApiCall& call, ParameterReader& reader) {
  if (!IsComplete(call, reader)) {
    return;
  }
  ApiResponse response;
  JsonWriter json(response.body);
  json.BeginArray();
  WriteOrderLimits(json, state_.limits.settings(),
                   state_.limits.Orders(call.identity.account, call.received_ns));
  json.EndArray();
  call.reply->Send(std::move(response));
}

void AccountEndpoints::Commission(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  if (!queries_.AskBalances(call.identity.account, call.received_ns,
                            [symbol, kept = call](const QueryResponse& told) {
                              ApiResponse response;
                              WriteCommission(response.body, *symbol, told.terms);
                              kept.reply->Send(std::move(response));
                            })) {
    call.Refuse(MakeError(ErrorKind::kBusy));
  }
}

void AccountEndpoints::TradeFees(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  if (!queries_.AskBalances(call.identity.account, call.received_ns,
                            [this, one, kept = call](const QueryResponse& told) {
                              SendTradeFees(kept, one, told.terms);
                            })) {
    call.Refuse(MakeError(ErrorKind::kBusy));
  }
}

void AccountEndpoints::SendTradeFees(const ApiCall& call, const SymbolInfo* one,
                                     const TermsInfo& terms) const {
  const auto is_here = [this](const SymbolInfo& symbol) {
    return state_.partition == nullptr ||
           state_.partition->Find(symbol.name).place == PartitionView::Place::kHere;
  };
  ApiResponse response;
  JsonWriter json(response.body);
  json.BeginArray();
  for (const auto& [id, symbol] : state_.reference.symbols()) {
    if (one == nullptr ? is_here(symbol) : one == &symbol) {
      WriteTradeFee(json, symbol, terms);
    }
  }
  json.EndArray();
  call.reply->Send(std::move(response));
}

}  // namespace lockstep
