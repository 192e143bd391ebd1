#include "gateway/binance/futures/algo_endpoints.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/futures/algo_enum_names.h"
#include "gateway/binance/futures/contract_list.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_order_json.h"

namespace lockstep {
namespace {

// A conditional order, and the order that its trigger created.
struct AlgoPair {
  StoredOrder conditional;
  std::optional<StoredOrder> placed;
};

AlgoPair WithPlaced(const HistoryView& view, const StoredOrder& order) {
  return {.conditional = order,
          .placed = order.attributes.other_order_id == 0
                        ? std::nullopt
                        : view.Order(order.account, order.symbol,
                                     OrderId(order.attributes.other_order_id))};
}

void WriteAlgoPair(JsonWriter& json, const AlgoPair& pair, const SymbolInfo& symbol) {
  WriteAlgoOrder(json, pair.conditional, pair.placed ? &*pair.placed : nullptr, symbol);
}

// Identifies an algo order by its algo id, which includes the contract, or by its client id.
struct AlgoIds {
  SymbolId symbol;
  OrderId order_id;
  std::string client_id;
};

AlgoIds ReadAlgoIds(ParameterReader& reader) {
  const auto id = static_cast<std::uint64_t>(reader.Integer("algoId").value_or(0));
  const std::string_view client_id = reader.ClientOrderId("clientAlgoId").value_or("");
  if (id == 0 && client_id.empty()) {
    reader.Fail(ErrorKind::kOneOfParameters, "algoId", "clientAlgoId");
  }
  return {.symbol = SymbolId(static_cast<std::uint32_t>(id / kAlgoIdsPerContract)),
          .order_id = OrderId(id % kAlgoIdsPerContract),
          .client_id = id == 0 ? std::string(client_id) : std::string()};
}

// If several orders have the client id, prefers an open one, then the newest.
std::optional<AlgoPair> FindAlgo(const HistoryView& view, AccountId account,
                                 const std::vector<SymbolId>& contracts, const AlgoIds& wanted) {
  std::optional<StoredOrder> best;
  for (const SymbolId symbol : contracts) {
    auto order = !wanted.client_id.empty() ? view.OrderByClientId(account, symbol, wanted.client_id)
                 : symbol == wanted.symbol ? view.Order(account, symbol, wanted.order_id)
                                           : std::nullopt;
    // The order that the trigger created has the same client id.
    if (order && !order->HasTrigger()) {
      order = wanted.client_id.empty()
                  ? std::nullopt
                  : view.Order(account, symbol, OrderId(order->attributes.other_order_id));
    }
    if (order && (!best || std::pair(order->is_open, order->created_ns) >
                               std::pair(best->is_open, best->created_ns))) {
      best = std::move(order);
    }
  }
  return best ? std::optional(WithPlaced(view, *best)) : std::nullopt;
}

ApiError UnknownAlgo() {
  return FuturesError(sbe::RejectReason::UNKNOWN_ORDER, RejectedAction::kCancel);
}

}  // namespace

void AlgoEndpoints::Cancel(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const AlgoIds wanted = ReadAlgoIds(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  if (wanted.client_id.empty()) {
    const SymbolInfo* const symbol = state_.reference.FindSymbol(wanted.symbol);
    return symbol != nullptr && symbol->perpetual ? SubmitCancel(call, *symbol, wanted.order_id)
                                                  : call.Reject(UnknownAlgo());
  }
  history_.Read(
      call,
      [account = call.identity.account, ids = ListContractIds(state_, one),
       wanted](const HistoryView& view) {
        const auto found = FindAlgo(view, account, ids, wanted);
        return found ? std::optional(found->conditional) : std::nullopt;
      },
      std::bind_front(&AlgoEndpoints::CancelFound, this));
}

void AlgoEndpoints::CancelFound(const ApiCall& call, const std::optional<StoredOrder>& order) {
  if (!order) {
    call.Reject(UnknownAlgo());
  } else if (!submitter_.RespondIfDuplicate(
                 call)) {  // a duplicate may have arrived in the meantime
    SubmitCancel(call, SymbolById(order->symbol), order->order_id);
  }
}

void AlgoEndpoints::SubmitCancel(const ApiCall& call, const SymbolInfo& symbol, OrderId order) {
  CancelRequest request;
  request.symbol = &symbol;
  request.order.order_id = order;
  submitter_.Submit(
      call, symbol.id, CommandBytes::Cancel(request, call.identity.request_id),
      [](const CommandOutcome& outcome) {
        if (outcome.cancelled.empty()) {
          return FuturesFailure(outcome, RejectedAction::kCancel);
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

void AlgoEndpoints::OrderStatus(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const AlgoIds wanted = ReadAlgoIds(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOrder(
      call,
      [account = call.identity.account, ids = ListContractIds(state_, one),
       wanted](const HistoryView& view) { return FindAlgo(view, account, ids, wanted); },
      [this](JsonWriter& json, const AlgoPair& pair) {
        WriteAlgoPair(json, pair, SymbolById(pair.conditional.symbol));
      });
}

void AlgoEndpoints::OpenOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const auto only = static_cast<std::uint64_t>(reader.Integer("algoId").value_or(0));
  reader.Ignore("algoType");  // CONDITIONAL is the only type
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithOpenOrders(call, OpenSelection::kConditional, one,
                                 [this, only](JsonWriter& json, const StoredOrder& order) {
                                   if (only == 0 || AlgoIdOf(order) == only) {
                                     WriteAlgoOrder(json, order, nullptr, SymbolById(order.symbol));
                                   }
                                 });
}

void AlgoEndpoints::AllOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  HistoryRange range = ReadRange(
      reader, {.from_id_name = "algoId", .max_hours = kMaxFuturesRangeHours, .has_pages = true});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  if (range.from_id) {
    // An id below the contract's range selects all its orders, and an id above the range none.
    const std::uint64_t first = symbol->id.value() * kAlgoIdsPerContract;
    range.from_id = *range.from_id > first ? *range.from_id - first : 0;
  }
  const AccountId account = call.identity.account;
  const SymbolId id = symbol->id;
  const auto page = std::make_shared<HistoryRange>(range);
  history_.RespondWithRows(
      call,
      [=](const HistoryView& view) {
        std::vector<AlgoPair> pairs;
        for (const StoredOrder& order :
             view.OrdersIn(ContractOrders::kWithTrigger, account, id, *page)) {
          pairs.push_back(WithPlaced(view, order));
        }
        return pairs;
      },
      [symbol](JsonWriter& json, const AlgoPair& pair) { WriteAlgoPair(json, pair, *symbol); },
      [=](const HistoryView& view) { return view.SkipConditionalOrders(account, id, *page); });
}

}  // namespace lockstep
