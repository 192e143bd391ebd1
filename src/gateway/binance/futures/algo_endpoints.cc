// Orders of perpetual contracts that wait for a trigger.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/futures/algo_enum_names.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_endpoints.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "gateway/binance/futures/futures_order_parameters.h"

namespace lockstep {
namespace {

// An order with a trigger, and the order that it has become.
struct AlgoPair {
  StoredOrder waiting;
  std::optional<StoredOrder> placed;
};

AlgoPair WithPlaced(const HistoryView& view, const StoredOrder& order) {
  return {.waiting = order,
          .placed = order.other_order_id.IsNone()
                        ? std::nullopt
                        : view.Order(order.account, order.symbol, order.other_order_id)};
}

void WriteAlgoPair(JsonWriter& json, const AlgoPair& pair, const SymbolInfo& symbol) {
  WriteAlgoOrder(json, pair.waiting, pair.placed ? &*pair.placed : nullptr, symbol);
}

// By its id, which has that of the contract; or by its client id, in any of the contracts.
struct AlgoName {
  SymbolId symbol;
  OrderId order_id;
  std::string client_id;
};

AlgoName ReadAlgoName(ParameterReader& reader) {
  // ccxt writes the names in lower case when it cancels.
  const auto id = static_cast<std::uint64_t>(
      reader.Integer(reader.Has("algoid") ? "algoid" : "algoId").value_or(0));
  const std::string_view client_id =
      reader.ClientOrderId(reader.Has("clientalgoid") ? "clientalgoid" : "clientAlgoId")
          .value_or("");
  if (id == 0 && client_id.empty()) {
    reader.Fail(ErrorKind::kOneOfParameters, "algoId", "clientAlgoId");
  }
  return {.symbol = SymbolId(static_cast<std::uint32_t>(id / kAlgoIdsOfContract)),
          .order_id = OrderId(id % kAlgoIdsOfContract),
          .client_id = id == 0 ? std::string(client_id) : std::string()};
}

// Of several with this client id: an open one, or else the newest.
std::optional<AlgoPair> FindAlgo(const HistoryView& view, AccountId account,
                                 const std::vector<SymbolId>& contracts, const AlgoName& name) {
  std::optional<StoredOrder> best;
  for (const SymbolId symbol : contracts) {
    auto order = !name.client_id.empty() ? view.OrderByClientId(account, symbol, name.client_id)
                 : symbol == name.symbol ? view.Order(account, symbol, name.order_id)
                                         : std::nullopt;
    // The order that it has become has the same client id.
    if (order && !order->HasTrigger()) {
      order = name.client_id.empty() ? std::nullopt
                                     : view.Order(account, symbol, order->other_order_id);
    }
    if (order && (!best || std::pair(order->is_open, order->created_ns) >
                               std::pair(best->is_open, best->created_ns))) {
      best = std::move(order);
    }
  }
  return best ? std::optional(WithPlaced(view, *best)) : std::nullopt;
}

ApiError UnknownAlgo() {
  return FuturesError(sbe::RejectReason::UNKNOWN_ORDER, RefusedAction::kCancel);
}

}  // namespace

void FuturesEndpoints::PlaceAlgo(const ApiCall& call, ParameterReader& reader) {
  const PlaceRequest request = ReadAlgoOrder(reader, call.identity.request_id);
  if (IsComplete(call, reader)) {
    Submit(call, request);
  }
}

void FuturesEndpoints::CancelAlgo(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const AlgoName name = ReadAlgoName(reader);
  if (!IsComplete(call, reader)) {
    return;
  }
  if (name.client_id.empty()) {
    const SymbolInfo* const symbol = parts_.state.reference.FindSymbol(name.symbol);
    return symbol != nullptr && symbol->perpetual ? CancelAlgoWith(call, *symbol, name.order_id)
                                                  : call.Refuse(UnknownAlgo());
  }
  parts_.history.Ask(
      call,
      [account = call.identity.account, ids = ContractIds(one), name](const HistoryView& view) {
        return FindAlgo(view, account, ids, name);
      },
      [this, kept = call](const std::optional<AlgoPair>& found) {
        if (!found) {
          kept.Refuse(UnknownAlgo());
        } else if (!parts_.desk.AnswerKnown(kept)) {  // the same request may have come meanwhile
          CancelAlgoWith(kept, ContractWith(found->waiting.symbol), found->waiting.order_id);
        }
      });
}

void FuturesEndpoints::CancelAlgoWith(const ApiCall& call, const SymbolInfo& symbol,
                                      OrderId order) {
  CancelRequest request;
  request.symbol = &symbol;
  request.order.order_id = order;
  parts_.desk.Submit(
      call, symbol.id, CommandBytes::Cancel(request, call.identity.request_id),
      [](const CommandOutcome& outcome) {
        if (outcome.cancelled.empty()) {
          return AnswerOf(outcome.WasRejected()
                              ? FuturesError(outcome.rejects.back(), RefusedAction::kCancel)
                              : MakeError(ErrorKind::kUnexpectedResponse));
        }
        return ApiResponse{
            .body = JsonObject([&cancelled = outcome.cancelled.front()](JsonWriter& json) {
              json.Field("algoId", AlgoIdOf(cancelled));
              json.Field("clientAlgoId", cancelled.client_order_id);
              json.Field("code", "200");
              json.Field("msg", "success");
            })};
      });
}

void FuturesEndpoints::AlgoOrder(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const AlgoName name = ReadAlgoName(reader);
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.history.Ask(
      call,
      [account = call.identity.account, ids = ContractIds(one), name](const HistoryView& view) {
        return FindAlgo(view, account, ids, name);
      },
      [this, kept = call](const std::optional<AlgoPair>& found) {
        if (!found) {
          return kept.Refuse(MakeError(ErrorKind::kNoSuchOrder));
        }
        kept.reply->Send(AnswerWith(kept, [&](JsonWriter& json) {
          WriteAlgoPair(json, *found, ContractWith(found->waiting.symbol));
        }));
      });
}

void FuturesEndpoints::OpenAlgoOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const auto only = static_cast<std::uint64_t>(reader.Integer("algoId").value_or(0));
  reader.Ignore("algoType");  // there is one
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.history.Ask(
      call,
      [account = call.identity.account,
       of_symbol = one == nullptr ? std::nullopt : std::optional(one->id),
       only](const HistoryView& view) {
        std::vector<StoredOrder> orders = view.OpenOrders(account, of_symbol);
        std::erase_if(orders, [only](const StoredOrder& order) {
          return !order.in_contract || !order.HasTrigger() ||
                 (only != 0 && AlgoIdOf(order) != only);
        });
        return orders;
      },
      [this, kept = call](const std::vector<StoredOrder>& orders) {
        kept.reply->Send(AnswerWith(kept, [&](JsonWriter& json) {
          json.List(orders, [&](const StoredOrder& order) {
            WriteAlgoOrder(json, order, nullptr, ContractWith(order.symbol));
          });
        }));
      });
}

void FuturesEndpoints::AllAlgoOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  HistoryRange range =
      ReadRange(reader, {.from_id_name = "algoId", .if_not_sent = kDefaultRows, .most = kMaxRows});
  CheckLookup(reader, range, kLongestLookupHours);
  if (!IsComplete(call, reader)) {
    return;
  }
  if (range.from_id) {
    *range.from_id %= kAlgoIdsOfContract;
  }
  parts_.history.Ask(
      call,
      [account = call.identity.account, id = symbol->id, range](const HistoryView& view) {
        std::vector<AlgoPair> pairs;
        for (const StoredOrder& order :
             view.OrdersIn(ContractOrders::kWithTrigger, account, id, range)) {
          pairs.push_back(WithPlaced(view, order));
        }
        return pairs;
      },
      [kept = call, symbol](const std::vector<AlgoPair>& pairs) {
        kept.reply->Send(AnswerWith(kept, [&](JsonWriter& json) {
          json.List(pairs, [&](const AlgoPair& pair) { WriteAlgoPair(json, pair, *symbol); });
        }));
      });
}

}  // namespace lockstep
