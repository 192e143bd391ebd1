// Reads operators' requests from their parameters, and checks every rule of the engine that can be
// checked with the request and the definitions. Errors name the parameter. docs/admin.md has the
// names.
//
// Each function reports an error in the reader; its result must not be used then.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "gateway/admin/actions/action_commands.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/reference_data.h"

namespace lockstep {

// 0 if it is missing or not between the bounds, both included.
[[nodiscard]] std::int64_t MandatoryInteger(ParameterReader& reader, std::string_view name,
                                            std::int64_t least, std::int64_t most);
// A part of the traded amount, -1 to 1, in parts per million. Sets `to` if the parameter is given, and
// returns whether it was.
[[nodiscard]] bool SetFee(ParameterReader& reader, std::string_view name, std::int32_t& to);
// Null: unknown.
[[nodiscard]] const AssetInfo* ReadAsset(ParameterReader& reader, const ReferenceData& reference,
                                         std::string_view name);

// If no id is given, the next free one.
[[nodiscard]] AssetInfo ReadNewAsset(ParameterReader& reader, const ReferenceData& reference);
[[nodiscard]] NewSymbol ReadNewSymbol(ParameterReader& reader, const ReferenceData& reference);

struct StatusRequest {
  sbe::TradingStatus::Value status = sbe::TradingStatus::NONE;
  std::vector<const SymbolInfo*> symbols;  // to be changed
};
// One symbol; with all=true, all that are not CLOSED, or all that have the status `from`.
[[nodiscard]] StatusRequest ReadSymbolStatus(ParameterReader& reader,
                                             const ReferenceData& reference);

struct RulesRequest {
  const SymbolInfo* symbol = nullptr;
  SymbolRules rules;  // as they are, with the given changes
};
[[nodiscard]] RulesRequest ReadFilters(ParameterReader& reader);
[[nodiscard]] RulesRequest ReadFees(ParameterReader& reader);

[[nodiscard]] AccountId ReadAccountId(ParameterReader& reader);
[[nodiscard]] sbe::AccountStatus::Value ReadAccountStatus(ParameterReader& reader);
struct AssetAmount {
  const AssetInfo* asset = nullptr;
  std::int64_t amount = 0;
};
[[nodiscard]] AssetAmount ReadAssetAmount(ParameterReader& reader, const ReferenceData& reference);
[[nodiscard]] FundsMove ReadFundsMove(ParameterReader& reader, const ReferenceData& reference);

}  // namespace lockstep
