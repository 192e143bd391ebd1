#include "gateway/binance/futures/futures_user_events.h"

#include <cstdint>
#include <string>
#include <utility>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/futures/futures_order_json.h"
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

class FuturesEventWriter final : public UserEventWriter {
 public:
  FuturesEventWriter(const GatewayState& state, std::string envelope)
      : UserEventWriter(std::move(envelope), /*microseconds=*/false), state_(state) {}

  void OnEvent(const PrivateEvent& event, UserStream& stream) override {
    if (event.template_id == sbe::ExecutionReport::sbeTemplateId()) {
      auto report = Decode<sbe::ExecutionReport>(event.message());
      const SymbolInfo* const symbol =
          state_.reference.FindSymbol(SymbolId(report.header().symbol()));
      if (symbol != nullptr && symbol->perpetual) {
        stream.Send([&](JsonWriter& json) {
          WriteOrderUpdate(json, report, *symbol, state_.clock.WallNs());
        });
      }
    } else if (event.template_id == sbe::HoldingUpdate::sbeTemplateId()) {
      auto update = Decode<sbe::HoldingUpdate>(event.message());
      if (update.closedQuantity() != 0) {
        stream.Send([&](JsonWriter& json) { WriteClosing(json, update, state_); });
      }
      // Binance has no event for a position mode change.
      if (update.change() != PositionChangeKind::POSITION_MODE) {
        stream.Send([&](JsonWriter& json) { WriteAccountUpdate(json, update, state_); });
      }
    } else if (event.template_id == sbe::MarginCall::sbeTemplateId()) {
      auto call = Decode<sbe::MarginCall>(event.message());
      stream.Send([&](JsonWriter& json) { WriteMarginCall(json, call, state_); });
    }
  }

  void SendTerminated(UserStream& stream) override {
    stream.Send([&](JsonWriter& json) {
      json.BeginObject();
      json.Field("e", "listenKeyExpired");
      json.TimeField("E", state_.clock.WallNs());
      json.Field("listenKey", stream.identity().api_key);
      json.EndObject();
    });
  }

 private:
  const GatewayState& state_;
};

}  // namespace

std::unique_ptr<UserEventWriter> NewFuturesEventWriter(const GatewayState& state,
                                                       std::string_view stream_name) {
  std::string envelope;
  if (!stream_name.empty()) {
    envelope = R"({"stream":)";
    JsonWriter::AppendQuoted(envelope, stream_name);
    envelope += R"(,"data":)";
  }
  return std::make_unique<FuturesEventWriter>(state, std::move(envelope));
}

}  // namespace lockstep
