#include "gateway/binance/spot/user_events.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "base/strong_id.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/binance/spot/order_json.h"
#include "gateway/egress_publisher.h"
#include "history/api/history.h"
#include "history/folds/report_fields.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/OrderListReport.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

void WriteListStatus(JsonWriter& json, sbe::OrderListReport& report, const SymbolInfo& symbol,
                     std::int64_t now_ns) {
  const StoredOrderList list = OrderListOf(report);
  json.BeginObject();
  json.Field("e", "listStatus");
  json.TimeField("E", now_ns);
  json.Field("s", symbol.name);
  json.Field("g", list.list_id);
  json.Field("c", ApiName(list.contingency));
  json.Field("l", ListStatusType(list.is_done));
  json.Field("L", ListOrderStatus(list.is_done));
  json.Field("r", "NONE");
  json.Field("C", list.client_id);
  json.TimeField("T", list.updated_ns);
  json.BeginArray("O");
  for (std::size_t index = 0; index < list.order_client_ids.size(); ++index) {
    json.BeginObject();
    json.Field("s", symbol.name);
    json.Field("i", list.first_order_id.value() + index);
    json.Field("c", list.order_client_ids[index]);
    json.EndObject();
  }
  json.EndArray();
  json.EndObject();
}

class SpotEventWriter final : public UserEventWriter {
 public:
  SpotEventWriter(const GatewayState& state, std::uint32_t subscription_id, bool microseconds,
                  bool for_edge)
      : UserEventWriter(R"({"subscriptionId":)" + std::to_string(subscription_id) + R"(,"event":)",
                        microseconds),
        state_(state),
        for_edge_(for_edge) {}

  void OnEvent(const PrivateEvent& event, UserStream& stream) override;
  void Flush(UserStream& stream) override;
  void SendTerminated(UserStream& stream) override;

 private:
  struct Balance {
    std::int64_t free;
    std::int64_t locked;
  };

  void OnReport(sbe::ExecutionReport& report, UserStream& stream);
  void OnBalanceUpdate(sbe::BalanceUpdate& update, bool is_transfer, UserStream& stream);

  const GatewayState& state_;
  const bool for_edge_;
  std::uint64_t sequence_ = 0;          // of the latest event
  bool has_transfer_ = false;           // since the last flush
  std::map<AssetId, Balance> changed_;  // since the last flush
  std::int64_t changed_at_ns_ = 0;
};

void SpotEventWriter::OnEvent(const PrivateEvent& event, UserStream& stream) {
  sequence_ = std::max(sequence_, event.private_sequence);
  if (event.template_id == sbe::ExecutionReport::sbeTemplateId()) {
    auto report = Decode<sbe::ExecutionReport>(event.message());
    OnReport(report, stream);
  } else if (event.template_id == sbe::OrderListReport::sbeTemplateId()) {
    auto report = Decode<sbe::OrderListReport>(event.message());
    const SymbolInfo* const symbol =
        state_.reference.FindSymbol(SymbolId(report.header().symbol()));
    if (symbol != nullptr) {
      stream.Send(
          [&](JsonWriter& json) { WriteListStatus(json, report, *symbol, state_.clock.WallNs()); });
    }
  } else if (event.template_id == sbe::BalanceUpdate::sbeTemplateId()) {
    auto update = Decode<sbe::BalanceUpdate>(event.message());
    OnBalanceUpdate(update, event.is_transfer, stream);
  }
}

void SpotEventWriter::OnReport(sbe::ExecutionReport& report, UserStream& stream) {
  const SymbolInfo* const symbol = state_.reference.FindSymbol(SymbolId(report.header().symbol()));
  if (symbol == nullptr || symbol->perpetual) {
    return;
  }
  changed_[symbol->base.id] = {report.baseFree(), report.baseLocked()};
  changed_[symbol->quote.id] = {report.quoteFree(), report.quoteLocked()};
  changed_at_ns_ = report.header().timestampNs();
  stream.Send([&](JsonWriter& json) {
    WriteExecutionReport(json, report, *symbol, state_.reference, state_.clock.WallNs());
  });
}

void SpotEventWriter::OnBalanceUpdate(sbe::BalanceUpdate& update, bool is_transfer,
                                      UserStream& stream) {
  const AssetInfo* const asset = state_.reference.FindAsset(AssetId(update.asset()));
  if (asset == nullptr) {
    return;
  }
  changed_[asset->id] = {update.free(), update.locked()};
  changed_at_ns_ = update.header().timestampNs();
  if (for_edge_ && is_transfer) {
    has_transfer_ = true;
    return;
  }
  stream.Send([&](JsonWriter& json) {
    json.BeginObject();
    json.Field("e", "balanceUpdate");
    json.TimeField("E", state_.clock.WallNs());
    json.Field("a", asset->name);
    json.DecimalField("d", update.change(), asset->scale);
    json.TimeField("T", changed_at_ns_);
    json.EndObject();
  });
}

void SpotEventWriter::Flush(UserStream& stream) {
  const auto changed = std::exchange(changed_, {});
  if (changed.empty()) {
    return;
  }
  stream.Send([&](JsonWriter& json) {
    json.BeginObject();
    if (for_edge_) {
      json.BeginObject("crossings");
      json.Field("account", stream.identity().account.value());
      json.Field("sequence", sequence_);
      json.Field("migrations", state_.migrations.version());
      json.Field("needsRead",
                 std::exchange(has_transfer_, false) || state_.migrations.has_orders_to_drop());
      json.EndObject();
    }
    json.Field("e", "outboundAccountPosition");
    json.TimeField("E", state_.clock.WallNs());
    json.TimeField("u", changed_at_ns_);
    json.BeginArray("B");
    for (const auto& [id, balance] : changed) {
      if (const AssetInfo* const asset = state_.reference.FindAsset(id)) {
        json.BeginObject();
        json.Field("a", asset->name);
        json.DecimalField("f", balance.free, asset->scale);
        json.DecimalField("l", balance.locked, asset->scale);
        json.EndObject();
      }
    }
    json.EndArray();
    json.EndObject();
  });
}

void SpotEventWriter::SendTerminated(UserStream& stream) {
  stream.Send([&](JsonWriter& json) {
    json.BeginObject();
    json.Field("e", "eventStreamTerminated");
    json.TimeField("E", state_.clock.WallNs());
    json.EndObject();
  });
}

}  // namespace

std::unique_ptr<UserEventWriter> NewSpotEventWriter(const GatewayState& state,
                                                    std::uint32_t subscription_id,
                                                    bool microseconds, bool for_edge) {
  return std::make_unique<SpotEventWriter>(state, subscription_id, microseconds, for_edge);
}

}  // namespace lockstep
