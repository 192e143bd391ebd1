#include "admin/actions/admin_requests.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "admin/actions/action_commands.h"
#include "admin/actions/admin_enum_names.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/ceilings.h"
#include "admin/actions/safe_defaults.h"
#include "admin/actions/scale_proposal.h"
#include "base/ascii.h"
#include "base/limits.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/contracts.h"
#include "protocol/decimal.h"
#include "protocol/default_bounds.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxNameBytes = 16;
constexpr std::string_view kNameRange = "^[A-Z0-9-_.]{1,16}$";
constexpr std::string_view kDecimalRange = "^-?([0-9]{1,20})(\\.[0-9]{1,20})?$";

// Allows only the characters that the Binance API accepts in a name.
bool IsName(std::string_view text) {
  return text.size() <= kMaxNameBytes && std::ranges::all_of(text, [](char c) {
           return IsUpper(c) || IsDigit(c) || c == '-' || c == '_' || c == '.';
         });
}

// Reads an integer within the inclusive bounds.
std::optional<std::int64_t> ReadInteger(ParameterReader& reader, std::string_view name,
                                        std::int64_t min_value, std::int64_t max_value) {
  const auto value = reader.Integer(name);
  if (value && (*value < min_value || *value > max_value)) {
    reader.Fail(ErrorKind::kInvalidParameter, name);
    return std::nullopt;
  }
  return value;
}

// Sets `to` if the parameter is given. Returns whether it was.
bool SetUnits(ParameterReader& reader, std::string_view name, int scale, std::int64_t& to) {
  const auto units = ReadUnits(reader, name, scale, 0, INT64_MAX);
  to = units.value_or(to);
  return units.has_value();
}

bool SetPpm(ParameterReader& reader, std::string_view name, std::uint32_t& to) {
  const auto ppm = ReadUnits(reader, name, kPpmScale, 0, UINT32_MAX);
  to = static_cast<std::uint32_t>(ppm.value_or(to));
  return ppm.has_value();
}

void CheckOrdered(ParameterReader& reader, std::int64_t low, std::int64_t high,
                  std::string_view high_name) {
  if (high != 0 && low > high) {
    reader.Fail(ErrorKind::kInvalidParameter, high_name);
  }
}

struct Scales {
  int price;
  int quantity;
  int notional;
};

// Returns whether any filter was given.
bool SetFilters(ParameterReader& reader, const Scales& scales, FilterInfo& filters) {
  bool any = SetUnits(reader, "tickSize", scales.price, filters.tick_multiple);
  any = SetUnits(reader, "minPrice", scales.price, filters.min_price) || any;
  any = SetUnits(reader, "maxPrice", scales.price, filters.max_price) || any;
  any = SetUnits(reader, "stepSize", scales.quantity, filters.lot_multiple) || any;
  any = SetUnits(reader, "minQty", scales.quantity, filters.min_quantity) || any;
  any = SetUnits(reader, "maxQty", scales.quantity, filters.max_quantity) || any;
  any = SetUnits(reader, "minNotional", scales.notional, filters.min_notional) || any;
  any = SetUnits(reader, "maxNotional", scales.notional, filters.max_notional) || any;
  any = SetPpm(reader, "bidMultiplierUp", filters.bid_multiplier_up_ppm) || any;
  any = SetPpm(reader, "bidMultiplierDown", filters.bid_multiplier_down_ppm) || any;
  any = SetPpm(reader, "askMultiplierUp", filters.ask_multiplier_up_ppm) || any;
  any = SetPpm(reader, "askMultiplierDown", filters.ask_multiplier_down_ppm) || any;
  any = SetCount(reader, "maxNumOrders", UINT32_MAX, filters.max_open_orders) || any;
  // Older rules support none of these limits.
  SymbolLimits& limits = filters.limits;
  const bool has_limits = reader.rules() >= kRulesOfLimits;
  const std::uint32_t max_value = has_limits ? UINT32_MAX : 0;
  any = SetCount(reader, "maxNumAlgoOrders", max_value, limits.max_trigger_orders) || any;
  any = SetCount(reader, "maxNumIcebergOrders", max_value, limits.max_icebergs) || any;
  any = SetCount(reader, "maxNumOrderLists", max_value, limits.max_order_lists) || any;
  if (const auto lots =
          ReadUnits(reader, "maxPosition", scales.quantity, 0, has_limits ? INT64_MAX : 0)) {
    limits.max_position = *lots;
    any = true;
  }
  const std::int64_t widest = reader.rules() < kRulesOfAuctions ? 0 : limits::kPpm - 1;
  if (const auto range = ReadUnits(reader, "priceRange", kPpmScale, 0, widest)) {
    filters.price_range_ppm = static_cast<std::uint32_t>(*range);
    any = true;
  }
  CheckOrdered(reader, filters.min_price, filters.max_price, "maxPrice");
  CheckOrdered(reader, filters.min_quantity, filters.max_quantity, "maxQty");
  CheckOrdered(reader, filters.min_notional, filters.max_notional, "maxNotional");
  return any;
}

// Applies default upper bounds where a new symbol's request omits them. An explicit 0 stays 0.
void ApplyDefaultBounds(const ParameterReader& reader, const Scales& scales, FilterInfo& filters) {
  const auto bound = [&reader](std::string_view name, int scale, std::int64_t low,
                               std::int64_t& high) {
    if (!reader.Has(name) && low <= DefaultUpperBound(scale)) {
      high = DefaultUpperBound(scale);
    }
  };
  bound("maxPrice", scales.price, filters.min_price, filters.max_price);
  bound("maxQty", scales.quantity, filters.min_quantity, filters.max_quantity);
  bound("maxNotional", scales.notional, filters.min_notional, filters.max_notional);
}

std::optional<sbe::TradingStatus::Value> ReadTradingStatus(ParameterReader& reader,
                                                           std::string_view name) {
  const auto text = reader.Optional(name);
  const auto status = text ? ParseTradingStatus(*text) : std::nullopt;
  if (text && !status) {
    reader.Fail(ErrorKind::kInvalidParameter, name);
  }
  return status;
}

template <class Id>
Id NextFree(const auto& by_id) {
  return Id(by_id.empty() ? 1 : by_id.rbegin()->first.value() + 1);
}

template <class Id>
Id ReadNewId(ParameterReader& reader, std::string_view name, const auto& by_id) {
  const auto given = ReadInteger(reader, name, 1, UINT32_MAX);
  return given ? Id(static_cast<std::uint32_t>(*given)) : NextFree<Id>(by_id);
}

// Without `may_propose`, the scale is mandatory.
std::optional<int> ReadScale(ParameterReader& reader, std::string_view name, int max_scale,
                             bool may_propose) {
  if (may_propose && !reader.Has(name)) {
    return std::nullopt;
  }
  return static_cast<int>(MandatoryInteger(reader, name, 0, max_scale));
}

template <class Proposal>
Proposal AcceptOrFail(ParameterReader& reader, const Result<Proposal>& proposal) {
  if (!proposal) {
    reader.Fail(MakeAdminError(AdminErrorKind::kInvalidDefinition, proposal.error().message()));
  }
  return proposal.value_or(Proposal{});
}

AssetFacts ReadAssetFacts(ParameterReader& reader) {
  return {.supply = reader.Optional("supply").value_or(""),
          .usd_price = reader.Optional("usdPrice").value_or(""),
          .step_size = reader.Optional("stepSize").value_or("")};
}

SymbolScales ReadSymbolScales(ParameterReader& reader, const NewSymbol& symbol) {
  SymbolFacts facts{.base_scale = symbol.base->scale,
                    .quote_scale = symbol.quote->scale,
                    .price = reader.Optional("price").value_or(""),
                    .is_contract = IsContractName(symbol.name),
                    .rules = reader.rules()};
  const bool has_price = !facts.price.empty();
  facts.quantity_scale =
      ReadScale(reader, "quantityScale", facts.base_scale, has_price || reader.Has("stepSize"));
  const int max_scale =
      MaxPriceScale(facts.rules, facts.quote_scale, facts.quantity_scale.value_or(0));
  facts.price_scale = ReadScale(reader, "priceScale",
                                facts.is_contract ? std::min(max_scale, kContractScale) : max_scale,
                                has_price || reader.Has("tickSize"));
  if (facts.price_scale && facts.quantity_scale && !has_price) {
    return {facts.base_scale, facts.quote_scale, *facts.price_scale, *facts.quantity_scale};
  }
  facts.tick_size = reader.Optional("tickSize").value_or("");
  facts.step_size = reader.Optional("stepSize").value_or("");
  return AcceptOrFail(reader, ProposeSymbolScales(facts));
}

const AssetInfo* ReadPlannedAsset(ParameterReader& reader, const ReferenceData& reference,
                                  std::string_view name, std::span<const AssetInfo> planned) {
  const auto found = std::ranges::find(planned, reader.Mandatory(name), &AssetInfo::name);
  return found != planned.end() ? &*found : ReadAsset(reader, reference, name);
}

RulesRequest CurrentRules(const SymbolInfo* symbol) {
  RulesRequest request{.symbol = symbol, .rules = {}};
  if (symbol != nullptr) {
    request.rules = {.filters = symbol->filters,
                     .maker_fee_ppm = symbol->maker_fee_ppm,
                     .taker_fee_ppm = symbol->taker_fee_ppm};
  }
  return request;
}

}  // namespace

std::optional<std::int64_t> ReadUnits(ParameterReader& reader, std::string_view name, int scale,
                                      std::int64_t min_value, std::int64_t max_value) {
  const auto text = reader.Optional(name);
  if (!text) {
    return std::nullopt;
  }
  std::int64_t units = 0;
  switch (ParseDecimal(*text, scale, units)) {
    case DecimalError::kNone:
      if (units >= min_value && units <= max_value) {
        return units;
      }
      reader.Fail(ErrorKind::kInvalidParameter, name);
      break;
    case DecimalError::kMalformed:
      reader.Fail(ErrorKind::kIllegalCharacters, name, kDecimalRange);
      break;
    case DecimalError::kTooPrecise:
      reader.Fail(ErrorKind::kTooPrecise, name);
      break;
    case DecimalError::kOutOfRange:
      reader.Fail(ErrorKind::kInvalidParameter, name);
      break;
  }
  return std::nullopt;
}

bool SetCount(ParameterReader& reader, std::string_view name, std::uint32_t max_value,
              std::uint32_t& to) {
  const auto count = ReadInteger(reader, name, 0, max_value);
  to = static_cast<std::uint32_t>(count.value_or(to));
  return count.has_value();
}

std::int64_t MandatoryInteger(ParameterReader& reader, std::string_view name,
                              std::int64_t min_value, std::int64_t max_value) {
  static_cast<void>(reader.Mandatory(name));
  return ReadInteger(reader, name, min_value, max_value).value_or(0);
}

bool SetFee(ParameterReader& reader, std::string_view name, std::int32_t& to) {
  const auto ppm = ReadUnits(reader, name, kPpmScale, -limits::kMaxFeePpm, limits::kMaxFeePpm);
  to = static_cast<std::int32_t>(ppm.value_or(to));
  return ppm.has_value();
}

std::string ReadName(ParameterReader& reader, std::string_view name) {
  const std::string_view text = reader.Mandatory(name);
  if (!IsName(text)) {
    reader.Fail(ErrorKind::kIllegalCharacters, name, kNameRange);
  }
  return std::string(text);
}

const AssetInfo* ReadAsset(ParameterReader& reader, const ReferenceData& reference,
                           std::string_view name) {
  const std::string_view text = reader.Mandatory(name);
  const AssetInfo* const asset = reference.FindAsset(text);
  if (asset == nullptr && !reader.failed()) {
    reader.Fail(MakeAdminError(AdminErrorKind::kUnknownAsset, text));
  }
  return asset;
}

void CheckAssetScale(ParameterReader& reader, int scale) {
  AssetFacts facts = ReadAssetFacts(reader);
  facts.scale = scale;
  static_cast<void>(AcceptOrFail(reader, ProposeAssetScale(facts)));
}

AssetInfo ReadNewAsset(ParameterReader& reader, const ReferenceData& reference, ScaleInput input) {
  AssetInfo asset;
  asset.name = ReadName(reader, "asset");
  AssetFacts facts = ReadAssetFacts(reader);
  const bool may_propose =
      input == ScaleInput::kOptional || !facts.supply.empty() || !facts.usd_price.empty();
  facts.scale = ReadScale(reader, "scale", limits::kMaxScale, may_propose);
  asset.scale = AcceptOrFail(reader, ProposeAssetScale(facts));
  asset.id = ReadNewId<AssetId>(reader, "assetId", reference.assets());
  return asset;
}

NewSymbol ReadNewSymbol(ParameterReader& reader, const ReferenceData& reference,
                        std::span<const AssetInfo> planned) {
  NewSymbol symbol;
  symbol.name = ReadName(reader, "symbol");
  symbol.base = ReadPlannedAsset(reader, reference, "baseAsset", planned);
  symbol.quote = ReadPlannedAsset(reader, reference, "quoteAsset", planned);
  if (reader.failed()) {
    return symbol;
  }
  if (symbol.base == symbol.quote) {
    reader.Fail(ErrorKind::kInvalidParameter, "quoteAsset");
  }
  const SymbolScales chosen = ReadSymbolScales(reader, symbol);
  symbol.quantity_scale = static_cast<std::uint8_t>(chosen.quantity);
  symbol.price_scale = static_cast<std::uint8_t>(chosen.price);
  symbol.status = ReadTradingStatus(reader, "status").value_or(sbe::TradingStatus::TRADING);
  const Scales scales{
      .price = chosen.price, .quantity = chosen.quantity, .notional = symbol.quote->scale};
  symbol.rules.filters = DefaultFilters(symbol.name, reader.rules());
  static_cast<void>(SetFilters(reader, scales, symbol.rules.filters));
  ApplyDefaultBounds(reader, scales, symbol.rules.filters);
  static_cast<void>(SetFee(reader, "makerFee", symbol.rules.maker_fee_ppm));
  static_cast<void>(SetFee(reader, "takerFee", symbol.rules.taker_fee_ppm));
  CheckSafeFees(reader, symbol.rules.maker_fee_ppm, symbol.rules.taker_fee_ppm);
  symbol.id = ReadNewId<SymbolId>(reader, "symbolId", reference.symbols());
  return symbol;
}

StatusRequest ReadSymbolStatus(ParameterReader& reader, const ReferenceData& reference) {
  StatusRequest request;
  const bool all = reader.Boolean("all").value_or(false);
  if (all) {
    reader.Forbid("symbol");
  } else {
    reader.Forbid("from");
  }
  const SymbolInfo* const one = all ? nullptr : reader.Symbol();
  static_cast<void>(reader.Mandatory("status"));
  request.status = ReadTradingStatus(reader, "status").value_or(sbe::TradingStatus::NONE);
  const auto from = all ? ReadTradingStatus(reader, "from") : std::nullopt;
  if (one != nullptr) {
    request.symbols = {one};
  }
  if (all) {
    for (const auto& [id, symbol] : reference.symbols()) {
      const bool chosen =
          from ? symbol.status == *from : symbol.status != sbe::TradingStatus::CLOSED;
      if (chosen) {
        request.symbols.push_back(&symbol);
      }
    }
  }
  return request;
}

RulesRequest ReadFilters(ParameterReader& reader) {
  RulesRequest request = CurrentRules(reader.Symbol());
  if (request.symbol != nullptr) {
    const Scales scales{.price = request.symbol->price_scale,
                        .quantity = request.symbol->quantity_scale,
                        .notional = request.symbol->quote.scale};
    if (!SetFilters(reader, scales, request.rules.filters)) {
      reader.Fail(MakeAdminError(AdminErrorKind::kNothingToChange));
    }
  }
  return request;
}

RulesRequest ReadFees(ParameterReader& reader) {
  RulesRequest request = CurrentRules(reader.Symbol());
  const bool maker = SetFee(reader, "makerFee", request.rules.maker_fee_ppm);
  const bool taker = SetFee(reader, "takerFee", request.rules.taker_fee_ppm);
  if (!maker && !taker) {
    reader.Fail(MakeAdminError(AdminErrorKind::kNothingToChange));
  }
  const SymbolRules& rules = request.rules;
  CheckSafeFees(reader, rules.maker_fee_ppm, rules.taker_fee_ppm);
  if (request.symbol != nullptr && request.symbol->perpetual) {
    CheckSafeTiers(reader, request.symbol->perpetual->tiers, rules.maker_fee_ppm,
                   rules.taker_fee_ppm);
  }
  return request;
}

AccountId ReadAccountId(ParameterReader& reader) {
  return AccountId(static_cast<std::uint64_t>(MandatoryInteger(reader, "accountId", 1, INT64_MAX)));
}

sbe::AccountStatus::Value ReadAccountStatus(ParameterReader& reader) {
  const auto status = ParseAccountStatus(reader.Mandatory("status"));
  if (!status) {
    reader.Fail(ErrorKind::kInvalidParameter, "status");
  }
  return status.value_or(sbe::AccountStatus::NONE);
}

AssetAmount ReadAssetAmount(ParameterReader& reader, const ReferenceData& reference) {
  AssetAmount funds{.asset = ReadAsset(reader, reference, "asset")};
  static_cast<void>(reader.Mandatory("amount"));
  if (funds.asset != nullptr) {
    funds.amount = ReadUnits(reader, "amount", funds.asset->scale, 1, INT64_MAX).value_or(0);
  }
  return funds;
}

BalanceAdjustment ReadBalanceAdjustment(ParameterReader& reader, const ReferenceData& reference) {
  BalanceAdjustment adjustment;
  adjustment.account = ReadAccountId(reader);
  const AssetAmount funds = ReadAssetAmount(reader, reference);
  adjustment.asset = funds.asset;
  adjustment.amount = funds.amount;
  adjustment.source = static_cast<std::uint64_t>(MandatoryInteger(reader, "source", 1, INT64_MAX));
  adjustment.number = static_cast<std::uint64_t>(MandatoryInteger(reader, "number", 1, INT64_MAX));
  return adjustment;
}

}  // namespace lockstep
