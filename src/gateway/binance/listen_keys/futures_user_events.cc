#include "gateway/binance/listen_keys/futures_user_events.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "history/api/closings.h"
#include "history/folds/report_fields.h"
#include "lockstep_sbe/MarginCall.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/position_totals.h"

namespace lockstep {
namespace {

using PositionChangeKind = sbe::HoldingChange;

std::string_view AccountUpdateReason(const sbe::HoldingUpdate& update) {
  switch (update.change()) {
    case PositionChangeKind::FUNDING:
      return "FUNDING_FEE";
    case PositionChangeKind::LIQUIDATION_FEE:
      return "INSURANCE_CLEAR";
    case PositionChangeKind::MARGIN:
      return "MARGIN_TRANSFER";
    case PositionChangeKind::MARGIN_TYPE:
      return "MARGIN_TYPE_CHANGE";
    case PositionChangeKind::WALLET:
      return update.amount() > 0 ? "DEPOSIT" : "WITHDRAW";
    case PositionChangeKind::FUND:
      return "WITHDRAW";
    default:
      return "ORDER";
  }
}

// Returns the balance change, excluding realised PnL and trading fees.
std::int64_t BalanceChange(const sbe::HoldingUpdate& update) {
  switch (update.change()) {
    case PositionChangeKind::WALLET:
    case PositionChangeKind::LIQUIDATION_FEE:
      return update.amount();
    case PositionChangeKind::FUND:
      return -update.amount();
    default:
      return update.funding();
  }
}

void WritePositionMembers(JsonWriter& json, sbe::HoldingUpdate& update, const SymbolInfo& symbol,
                          std::int64_t mark) {
  const std::int64_t average = AveragePriceOf(update.cost(), update.quantity(), symbol);
  const auto value = static_cast<std::int64_t>(Int128{update.quantity()} * mark /
                                               PowerOfTen(symbol.quantity_scale));
  json.BeginObject();
  json.Field("s", DisplayName(symbol.name));
  json.DecimalField("pa", update.quantity(), symbol.quantity_scale);
  json.DecimalField("ep", average, kContractScale);
  json.DecimalField("bep", average, kContractScale);
  json.DecimalField("cr", TotalsOf(update).realised, kContractScale);
  json.DecimalField("up", mark == 0 ? 0 : value - update.cost(), kContractScale);
  json.Field("mt", update.isIsolated() != 0 ? "isolated" : "cross");
  json.DecimalField("iw", update.isolatedMargin(), kContractScale);
  json.Field("ps", ApiName(update.side()));
  json.EndObject();
}

// Writes ACCOUNT_UPDATE, or ACCOUNT_CONFIG_UPDATE for a leverage change.
void WriteAccountUpdate(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state) {
  const SymbolInfo* const symbol = state.reference.FindSymbol(SymbolId(update.header().symbol()));
  const bool is_leverage = update.change() == PositionChangeKind::LEVERAGE && symbol != nullptr;
  BeginFuturesEvent(json, is_leverage ? "ACCOUNT_CONFIG_UPDATE" : "ACCOUNT_UPDATE",
                    state.clock.WallNs(), update.header().timestampNs());
  json.BeginObject(is_leverage ? "ac" : "a");
  if (is_leverage) {
    json.Field("s", DisplayName(symbol->name));
    json.Field("l", update.leverage());
  } else {
    const AssetInfo* const margin_asset = state.reference.FindMarginAsset();
    json.Field("m", AccountUpdateReason(update));
    json.BeginArray("B");
    json.BeginObject();
    json.Field("a", margin_asset == nullptr ? std::string_view() : margin_asset->name);
    json.DecimalField("wb", update.wallet() + update.allIsolated(), kContractScale);
    json.DecimalField("cw", update.wallet(), kContractScale);
    json.DecimalField("bc", BalanceChange(update), kContractScale);
    json.EndObject();
    json.EndArray();
    json.BeginArray("P");
    if (symbol != nullptr && update.change() != PositionChangeKind::FUND) {
      WritePositionMembers(json, update, *symbol, state.MarkOf(symbol->id).mark);
    }
    json.EndArray();
  }
  json.EndObject();
  json.EndObject();
}

// Writes MARGIN_CALL for one position.
void WriteMarginCall(JsonWriter& json, sbe::MarginCall& call, const GatewayState& state) {
  const SymbolInfo& symbol = *state.reference.FindSymbol(SymbolId(call.header().symbol()));
  json.BeginObject();
  json.Field("e", "MARGIN_CALL");
  json.TimeField("E", state.clock.WallNs());
  json.DecimalField("cw", call.wallet(), kContractScale);
  json.BeginArray("p");
  json.BeginObject();
  json.Field("s", DisplayName(symbol.name));
  json.Field("ps", ApiName(call.side()));
  json.DecimalField("pa", call.quantity(), symbol.quantity_scale);
  json.Field("mt", call.isIsolated() != 0 ? "ISOLATED" : "CROSSED");
  json.DecimalField("iw", call.isolatedMargin(), kContractScale);
  json.DecimalField("mp", call.mark(), kContractScale);
  json.DecimalField("up", call.profit(), kContractScale);
  json.DecimalField("mm", call.maintenanceMargin(), kContractScale);
  json.EndObject();
  json.EndArray();
  json.EndObject();
}

void WriteTradeLite(JsonWriter& json, const StoredOrder& order, const StoredFill& fill,
                    const SymbolInfo& symbol, std::int64_t now_ns) {
  BeginFuturesEvent(json, "TRADE_LITE", now_ns, order.updated_ns);
  json.Field("s", DisplayName(symbol.name));
  json.DecimalField("q", order.quantity, symbol.quantity_scale);
  json.DecimalField("p", order.price, symbol.price_scale);
  json.Field("m", fill.is_maker);
  json.Field("c", order.client_order_id);
  json.Field("S", ApiName(order.side));
  json.DecimalField("L", AveragePriceOf(fill.quote, fill.quantity, symbol), kContractScale);
  json.DecimalField("l", fill.quantity, symbol.quantity_scale);
  json.Field("t", fill.trade_id.value());
  json.Field("i", order.order_id.value());
  json.EndObject();
}

// Writes the last ALGO_UPDATE of a conditional order. `triggered` is the text of its TRIGGERED
// event, whose members it repeats, and `placed` the order that the trigger created, now ended.
void WriteAlgoFinished(JsonWriter& json, std::string_view triggered, const StoredOrder& placed,
                       const SymbolInfo& symbol, std::int64_t now_ns) {
  constexpr std::string_view kStatus = R"("X":"TRIGGERED")";
  const std::string result = JsonObject([&](JsonWriter& members) {
    members.Field("X", "FINISHED");
    members.DecimalField(
        "ap", AveragePriceOf(placed.cumulative_quote, placed.cumulative_quantity, symbol),
        kContractScale);
    members.DecimalField("aq", placed.cumulative_quantity, symbol.quantity_scale);
    members.Field("act", placed.type == sbe::OrderType::MARKET ? "MARKET" : "LIMIT");
  });
  const std::size_t start = triggered.find('{', 1);
  std::string order(triggered.substr(start, triggered.size() - 1 - start));
  order.replace(order.find(kStatus), kStatus.size(), result, 1, result.size() - 2);
  BeginFuturesEvent(json, "ALGO_UPDATE", now_ns, placed.updated_ns);
  json.RawField("o", order);
  json.EndObject();
}

class FuturesEventWriter final : public UserEventWriter {
 public:
  FuturesEventWriter(const GatewayState& state, ListenKeyRequest request, std::string envelope)
      : UserEventWriter(std::move(envelope), /*microseconds=*/false),
        state_(state),
        request_(std::move(request)) {}

  void OnEvent(const PrivateEvent& event, UserStream& stream) override {
    if (event.template_id == sbe::ExecutionReport::sbeTemplateId()) {
      auto report = Decode<sbe::ExecutionReport>(event.message());
      const SymbolInfo* const symbol =
          state_.reference.FindSymbol(SymbolId(report.header().symbol()));
      if (symbol != nullptr && symbol->perpetual) {
        OnReport(event, *symbol, stream);
      }
    } else if (event.template_id == sbe::HoldingUpdate::sbeTemplateId()) {
      auto update = Decode<sbe::HoldingUpdate>(event.message());
      if (update.closedQuantity() != 0) {
        OnClosing(update, stream);
      }
      // Binance has no event for a position mode change.
      if (update.change() != PositionChangeKind::POSITION_MODE &&
          Wants(update.change() == PositionChangeKind::LEVERAGE ? "ACCOUNT_CONFIG_UPDATE"
                                                                : "ACCOUNT_UPDATE")) {
        stream.Send([&](JsonWriter& json) { WriteAccountUpdate(json, update, state_); });
      }
    } else if (event.template_id == sbe::MarginCall::sbeTemplateId() && Wants("MARGIN_CALL")) {
      auto call = Decode<sbe::MarginCall>(event.message());
      stream.Send([&](JsonWriter& json) { WriteMarginCall(json, call, state_); });
    }
  }

  void SendTerminated(UserStream& stream) override {
    stream.Send([&](JsonWriter& json) {
      json.BeginObject();
      json.Field("e", "listenKeyExpired");
      json.TimeField("E", state_.clock.WallNs());
      json.Field("listenKey", request_.key);
      json.EndObject();
    });
  }

 private:
  [[nodiscard]] bool Wants(std::string_view event) const {
    return request_.events.empty()
               ? event != "TRADE_LITE"
               : std::ranges::find(request_.events, event) != request_.events.end();
  }

  void OnClosing(sbe::HoldingUpdate& update, UserStream& stream) const {
    if (Wants("TRADE_LITE")) {
      const AccountId account(update.header().account());
      const StoredClosing closing = ClosingOf(update);
      stream.Send([&](JsonWriter& json) {
        WriteTradeLite(json, OrderOfClosing(account, closing), FillOfClosing(account, closing),
                       *state_.reference.FindSymbol(closing.symbol), state_.clock.WallNs());
      });
    }
    if (Wants("ORDER_TRADE_UPDATE")) {
      stream.Send([&](JsonWriter& json) { WriteClosingOrder(json, update, state_); });
      stream.Send([&](JsonWriter& json) { WriteClosing(json, update, state_); });
    }
  }

  void OnReport(const PrivateEvent& event, const SymbolInfo& symbol, UserStream& stream) {
    // A decoder reads its variable-length fields only once, so each reader gets its own.
    const auto write_update = [&](JsonWriter& json) {
      auto unread = Decode<sbe::ExecutionReport>(event.message());
      WriteOrderUpdate(json, unread, symbol, state_.clock.WallNs());
    };
    auto report = Decode<sbe::ExecutionReport>(event.message());
    const StoredOrder order = ToStoredOrder(report);
    const std::int64_t now_ns = state_.clock.WallNs();
    if (report.execType() == sbe::ExecType::TRADE && Wants("TRADE_LITE")) {
      auto unread = Decode<sbe::ExecutionReport>(event.message());
      const StoredFill fill = FillOf(unread);
      stream.Send([&](JsonWriter& json) { WriteTradeLite(json, order, fill, symbol, now_ns); });
    }
    if (Wants(order.HasTrigger() ? "ALGO_UPDATE" : "ORDER_TRADE_UPDATE")) {
      stream.Send(write_update);
    }
    if (order.end_reason == sbe::EndReason::TRIGGERED && Wants("ALGO_UPDATE")) {
      JsonWriter json(triggered_[{symbol.id, order.attributes.other_order_id}],
                      /*microseconds=*/false);
      write_update(json);
    } else if (!order.is_open) {
      if (const auto algo = triggered_.extract({symbol.id, order.order_id.value()})) {
        stream.Send([&](JsonWriter& json) {
          WriteAlgoFinished(json, algo.mapped(), order, symbol, now_ns);
        });
      }
    }
  }

  const GatewayState& state_;
  const ListenKeyRequest request_;
  // The TRIGGERED event of each conditional order whose placed order is open, by that order's id.
  std::map<std::pair<SymbolId, std::uint64_t>, std::string> triggered_;
};

}  // namespace

bool IsFuturesEventName(std::string_view name) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"ORDER_TRADE_UPDATE", "ALGO_UPDATE", "ACCOUNT_UPDATE", "ACCOUNT_CONFIG_UPDATE",
       "MARGIN_CALL", "TRADE_LITE", "listenKeyExpired", "CONDITIONAL_ORDER_TRIGGER_REJECT",
       "STRATEGY_UPDATE", "GRID_UPDATE"});
  return std::ranges::find(kNames, name) != kNames.end();
}

std::unique_ptr<UserEventWriter> NewFuturesEventWriter(const GatewayState& state,
                                                       ListenKeyRequest request, bool is_wrapped) {
  std::string envelope =
      is_wrapped ? R"({"stream":)" + JsonString(request.key) + R"(,"data":)" : "";
  return std::make_unique<FuturesEventWriter>(state, std::move(request), std::move(envelope));
}

}  // namespace lockstep
