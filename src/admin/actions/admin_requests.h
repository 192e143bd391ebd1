// Parses admin requests, and checks every engine rule that needs only the request and the reference
// data. Errors name the parameter; docs/operate/admin.md lists the parameters.
//
// Each function records errors in the reader. After an error, its result must not be used.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "admin/actions/action_commands.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Returns 0 if the parameter is missing or outside the inclusive bounds.
[[nodiscard]] std::int64_t MandatoryInteger(ParameterReader& reader, std::string_view name,
                                            std::int64_t min_value, std::int64_t max_value);
// Reads a decimal in units of 10^-scale, within the inclusive bounds.
[[nodiscard]] std::optional<std::int64_t> ReadUnits(ParameterReader& reader, std::string_view name,
                                                    int scale, std::int64_t min_value,
                                                    std::int64_t max_value);
// Sets `to` if the parameter is given, and returns whether it was.
bool SetCount(ParameterReader& reader, std::string_view name, std::uint32_t max_value,
              std::uint32_t& to);
// Reads a fee rate from -1 to 1 as parts per million. Sets `to` if the parameter is given, and
// returns whether it was.
[[nodiscard]] bool SetFee(ParameterReader& reader, std::string_view name, std::int32_t& to);
// Reads a new name for an asset or a symbol.
[[nodiscard]] std::string ReadName(ParameterReader& reader, std::string_view name);
// Returns null for an unknown asset.
[[nodiscard]] const AssetInfo* ReadAsset(ParameterReader& reader, const ReferenceData& reference,
                                         std::string_view name);

// Checks an existing asset's scale against `supply`, `usdPrice` and `stepSize`.
void CheckAssetScale(ParameterReader& reader, int scale);
// Whether a request must have one of `scale`, `supply` and `usdPrice`.
enum class ScaleInput : std::uint8_t { kMandatory, kOptional };
// These propose the scales and assign the next free id, unless the request gives them.
[[nodiscard]] AssetInfo ReadNewAsset(ParameterReader& reader, const ReferenceData& reference,
                                     ScaleInput input = ScaleInput::kMandatory);
// The symbol may also name `planned` assets, which do not exist yet and must outlive the result.
[[nodiscard]] NewSymbol ReadNewSymbol(ParameterReader& reader, const ReferenceData& reference,
                                      std::span<const AssetInfo> planned = {});

struct StatusRequest {
  sbe::TradingStatus::Value status = sbe::TradingStatus::NONE;
  std::vector<const SymbolInfo*> symbols;  // the symbols to change
};
// Selects one symbol. With all=true, selects all that are not CLOSED, or all with status `from`.
[[nodiscard]] StatusRequest ReadSymbolStatus(ParameterReader& reader,
                                             const ReferenceData& reference);

struct RulesRequest {
  const SymbolInfo* symbol = nullptr;
  SymbolRules rules;  // the current rules with the requested changes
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
[[nodiscard]] BalanceAdjustment ReadBalanceAdjustment(ParameterReader& reader,
                                                      const ReferenceData& reference);

}  // namespace lockstep
