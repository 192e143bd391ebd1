#include "gateway/binance/futures/futures_history_endpoints.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/order_fields.h"
#include "gateway/binance/futures/contract_list.h"
#include "gateway/binance/futures/futures_history_json.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "history/api/closings.h"
#include "history/api/merge_range.h"
#include "protocol/candle.h"

namespace lockstep {
namespace {

constexpr int kMaxMarginHistoryHours = 30 * 24;

auto ListedOrderWriter(const ReferenceData& reference) {
  return [&reference](JsonWriter& json, const StoredOrder& order) {
    WriteFuturesOrder(json, order, *reference.FindSymbol(order.symbol), true);
  };
}

// Reads autoCloseType. Binance has no type for a delisting, so only the whole list shows one.
std::optional<ClosingKind> ReadAutoCloseType(ParameterReader& reader) {
  const auto text = reader.Optional("autoCloseType");
  if (!text) {
    return std::nullopt;
  }
  if (text != "LIQUIDATION" && text != "ADL") {
    reader.Fail(ErrorKind::kInvalidParameter, "autoCloseType");
  }
  return text == "ADL" ? ClosingKind::kDeleveraging : ClosingKind::kTakeover;
}

CandleInterval ReadOpenInterestPeriod(ParameterReader& reader) {
  using enum CandleInterval;
  const CandleInterval period = ParseCandleInterval(reader.Mandatory("period")).value_or(k1s);
  if (period < k5m || period > k1d || period == k8h) {
    reader.Fail(ErrorKind::kInvalidParameter, "period");
  }
  return period;
}

}  // namespace

void FuturesHistoryEndpoints::AllOrders(const ApiCall& call, ParameterReader& reader) {
  // Each contract numbers its own orders, so an order id means nothing without the symbol.
  const SymbolInfo* const one = reader.Has("orderId") ? reader.Symbol() : reader.OptionalSymbol();
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "orderId", .max_hours = kMaxFuturesRangeHours});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [account = call.identity.account, ids = ListContractIds(state_, one),
       range](const HistoryView& view) {
        const std::vector<SymbolId> used = view.UsedContracts(account, ids);
        const auto read = [&](std::size_t source, const HistoryRange& share) {
          return view.OrdersIn(ContractOrders::kPlain, account, used[source], share);
        };
        return MergeSources(used.size(), range, &StoredOrder::created_ns, read);
      },
      ListedOrderWriter(state_.reference));
}

void FuturesHistoryEndpoints::ForcedOrders(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const std::optional<ClosingKind> kind = ReadAutoCloseType(reader);
  const HistoryRange range = ReadRange(reader, {.default_limit = 50, .max_limit = 100});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [account = call.identity.account, ids = ListContractIds(state_, one), range,
       kind](const HistoryView& view) {
        std::vector<StoredOrder> orders;
        for (const SymbolId id : view.UsedContracts(account, ids)) {
          std::vector<StoredOrder> closed;
          for (const StoredClosing& closing : view.Closings(account, id, kind, range)) {
            closed.push_back(OrderOfClosing(account, closing));
          }
          MergeRange(orders, closed, range, &StoredOrder::created_ns);
          if (kind != ClosingKind::kDeleveraging) {
            MergeRange(orders, view.OrdersIn(ContractOrders::kForced, account, id, range), range,
                       &StoredOrder::created_ns);
          }
        }
        return orders;
      },
      ListedOrderWriter(state_.reference));
}

void FuturesHistoryEndpoints::Trades(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const auto order_id = reader.Integer("orderId").transform(
      [](std::int64_t id) { return OrderId(static_cast<std::uint64_t>(id)); });
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "fromId", .max_hours = kMaxFuturesRangeHours});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [account = call.identity.account, id = symbol->id, order_id, range](const HistoryView& view) {
        return view.ContractFills(account, id, order_id, range);
      },
      [symbol](JsonWriter& json, const StoredFill& fill) { WriteUserTrade(json, fill, *symbol); });
}

void FuturesHistoryEndpoints::Modifications(const ApiCall& call, ParameterReader& reader) {
  struct Found {
    std::optional<StoredOrder> order;
    std::vector<StoredModification> modifications;
  };
  const SymbolInfo* const symbol = reader.Symbol();
  const OrderIds ids = ReadOrderIds(reader);
  const HistoryRange range = ReadRange(reader, {.default_limit = 50, .max_limit = 100});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.Read(
      call,
      [account = call.identity.account, id = symbol->id, ids, range](const HistoryView& view) {
        Found found;
        found.order = ids.order_id.IsNone() ? view.OrderByClientId(account, id, ids.client_order_id)
                                            : view.Order(account, id, ids.order_id);
        if (found.order) {
          found.modifications = view.Modifications(account, id, found.order->order_id, range);
        }
        return found;
      },
      [symbol](const ApiCall& waiting, const Found& found) {
        if (!found.order) {
          return waiting.Reject(MakeError(ErrorKind::kNoSuchOrder));
        }
        waiting.SendJson([&, &order = *found.order](JsonWriter& json) {
          json.List(found.modifications, [&](const StoredModification& modification) {
            WriteOrderModification(json, modification, order, *symbol);
          });
        });
      });
}

void FuturesHistoryEndpoints::MarginChanges(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const std::optional<std::int64_t> type = reader.Integer("type");
  if (type && type != 1 && type != 2) {
    reader.Fail(ErrorKind::kInvalidParameter, "type");
  }
  const HistoryRange range = ReadRange(reader, {.max_hours = kMaxMarginHistoryHours});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [account = call.identity.account, id = symbol->id, type, range](const HistoryView& view) {
        std::vector<StoredMarginChange> changes;
        if (type != 2) {
          changes = view.MarginChanges(account, id, MarginDirection::kAdded, range);
        }
        if (type != 1) {
          MergeRange(changes, view.MarginChanges(account, id, MarginDirection::kRemoved, range),
                     range, &StoredMarginChange::time_ns);
        }
        return changes;
      },
      [symbol](JsonWriter& json, const StoredMarginChange& change) {
        WriteMarginChange(json, change, *symbol);
      });
}

void FuturesHistoryEndpoints::OpenInterests(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const CandleInterval period = ReadOpenInterestPeriod(reader);
  const HistoryRange range = ReadRange(reader, {.default_limit = 30, .max_limit = 500});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [id = symbol->id, period, range, now_ns = call.received_ns](const HistoryView& view) {
        return view.OpenInterests(id, period, range, now_ns);
      },
      [symbol](JsonWriter& json, const StoredOpenInterest& interest) {
        WritePastOpenInterest(json, interest, *symbol);
      });
}

}  // namespace lockstep
