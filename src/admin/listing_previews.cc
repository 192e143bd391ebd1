#include "admin/listing_previews.h"

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <vector>

#include "admin/actions/action_commands.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/admin_json.h"
#include "admin/actions/admin_requests.h"
#include "admin/actions/ceilings.h"
#include "admin/actions/scale_proposal.h"
#include "base/limits.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/contracts.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

void WriteCeiling(JsonWriter& json, std::string_view key, const ScaledAmount& ceiling) {
  json.DecimalField(key, ceiling.units, ceiling.scale);
}

void FailIfTaken(ParameterReader& reader, bool is_taken, std::string_view name) {
  if (is_taken) {
    reader.Fail(MakeAdminError(AdminErrorKind::kAlreadyExists, name));
  }
}

AssetInfo ReadPreviewedAsset(ParameterReader& reader, const ReferenceData& reference,
                             const AssetInfo* existing) {
  if (existing == nullptr) {
    AssetInfo asset = ReadNewAsset(reader, reference, ScaleInput::kOptional);
    FailIfTaken(reader, reference.FindAsset(asset.id) != nullptr, asset.name);
    return asset;
  }
  const bool differs =
      reader.Integer("scale").value_or(existing->scale) != existing->scale ||
      reader.Integer("assetId").value_or(existing->id.value()) != existing->id.value();
  FailIfTaken(reader, differs,
              fmt::format("{}, with id {} and scale {}", existing->name, existing->id.value(),
                          existing->scale));
  CheckAssetScale(reader, existing->scale);
  return *existing;
}

// `side` is "base" or "quote".
void PlanAsset(ParameterReader& reader, const ReferenceData& reference, const std::string& side,
               std::vector<AssetInfo>& planned) {
  const std::string parameter = side + "Scale";
  if (!reader.Has(parameter)) {
    return;
  }
  AssetInfo asset;
  asset.name = reader.Mandatory(side + "Asset");
  asset.scale = static_cast<int>(MandatoryInteger(reader, parameter, 0, limits::kMaxScale));
  if (const AssetInfo* const existing = reference.FindAsset(asset.name);
      existing != nullptr && existing->scale != asset.scale) {
    reader.Fail(ErrorKind::kInvalidParameter, parameter);
  }
  planned.push_back(asset);
}

void WriteSymbolCeilings(JsonWriter& json, const SymbolInfo& symbol) {
  const SymbolCeilings ceilings =
      CeilingsOf({symbol.base.scale, symbol.quote.scale, symbol.price_scale, symbol.quantity_scale},
                 IsContractName(symbol.name));
  json.Key("ceilings");
  json.BeginObject();
  WriteCeiling(json, "minTickSize", ceilings.min_tick_size);
  WriteCeiling(json, "minStepSize", ceilings.min_step_size);
  WriteCeiling(json, "maxPrice", ceilings.max_price);
  WriteCeiling(json, "maxQty", ceilings.max_quantity);
  WriteCeiling(json, "maxNotional", ceilings.max_notional);
  WriteCeiling(json, "maxVolume", ceilings.max_volume);
  json.EndObject();
  json.Field("roundsNotional", ceilings.rounds);
}

}  // namespace

void PreviewAsset(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference) {
  const AssetInfo* const existing = reference.FindAsset(reader.Mandatory("asset"));
  const AssetInfo asset = ReadPreviewedAsset(reader, reference, existing);
  const double usd = CeilingInUsd(reader.Optional("usdPrice").value_or(""), asset.scale);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendObject([&](JsonWriter& json) {
    WriteAssetMembers(json, asset);
    json.Field("exists", existing != nullptr);
    json.Key("ceilings");
    json.BeginObject();
    WriteCeiling(json, "minAmount", {1, asset.scale});
    WriteCeiling(json, "maxTotal", AssetCeiling(asset.scale));
    if (usd != 0) {
      json.Field("maxTotalUsd", fmt::format("{:.0f}", usd));
    }
    json.EndObject();
  });
}

void PreviewSymbol(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference) {
  std::vector<AssetInfo> planned;
  PlanAsset(reader, reference, "base", planned);
  PlanAsset(reader, reference, "quote", planned);
  const NewSymbol symbol = ReadNewSymbol(reader, reference, planned);
  FailIfTaken(
      reader,
      reference.FindSymbol(symbol.name) != nullptr || reference.FindSymbol(symbol.id) != nullptr,
      symbol.name);
  reader.Ignore("market");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const SymbolInfo info{.id = symbol.id,
                        .name = symbol.name,
                        .base = *symbol.base,
                        .quote = *symbol.quote,
                        .price_scale = symbol.price_scale,
                        .quantity_scale = symbol.quantity_scale,
                        .maker_fee_ppm = symbol.rules.maker_fee_ppm,
                        .taker_fee_ppm = symbol.rules.taker_fee_ppm,
                        .status = symbol.status,
                        .filters = symbol.rules.filters};
  call.SendObject([&](JsonWriter& json) {
    WriteSymbolMembers(json, info);
    WriteSymbolCeilings(json, info);
  });
}

}  // namespace lockstep
