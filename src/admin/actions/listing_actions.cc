#include "admin/actions/listing_actions.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "admin/actions/admin_error.h"
#include "admin/actions/admin_json.h"
#include "admin/actions/admin_requests.h"
#include "admin/actions/safe_defaults.h"
#include "base/strings.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/commands.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

constexpr int kDecimals = 8;  // for amounts, mark prices and funding rates
// The defaults match Binance's contract spec.
constexpr std::string_view kDefaultTiers = "0:20:0.02";
constexpr std::int64_t kDefaultHours = 8;
constexpr std::int64_t kDefaultInterest = 10'000;          // 0.01 %
constexpr std::int64_t kDefaultCap = 300'000;              // 0.3 %
constexpr std::int32_t kMaxDefaultLiquidationFee = 5'000;  // 0.5 %

// Parses "0:125:0.004,50000:100:0.005": each tier's notional floor, max leverage and maintenance
// margin rate.
std::optional<TierRows> ParseTiers(std::string_view text) {
  TierRows tiers{};
  const std::vector<std::string_view> rows = SplitAt(text, ',');
  if (rows.size() > tiers.size()) {
    return std::nullopt;
  }
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const std::vector<std::string_view> parts = SplitAt(rows[i], ':');
    std::int64_t rate = 0;
    if (parts.size() != 3 ||
        ParseDecimal(parts[0], kDecimals, tiers[i].floor) != DecimalError::kNone ||
        ParseDecimal(parts[2], kPpmScale, rate) != DecimalError::kNone || rate > limits::kPpm) {
      return std::nullopt;
    }
    const auto leverage = ParseExact<std::int32_t>(parts[1]);
    if (!leverage || *leverage < 1) {
      return std::nullopt;
    }
    tiers[i].max_leverage = *leverage;
    tiers[i].maintenance_ppm = static_cast<std::int32_t>(rate);
  }
  return tiers;
}

// Parses "1001:1,1002:1,1003:1:own": each feed's account, its weight, and whether the feed is this
// exchange's own spot market.
std::optional<FeedRows> ParseFeeds(std::string_view text) {
  FeedRows feeds{};
  const std::vector<std::string_view> rows = SplitAt(text, ',');
  if (rows.size() > feeds.size()) {
    return std::nullopt;
  }
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const std::vector<std::string_view> parts = SplitAt(rows[i], ':');
    const auto account = ParseExact<std::uint32_t>(parts[0]);
    const auto weight =
        parts.size() < 2 ? std::optional<std::uint16_t>(1) : ParseExact<std::uint16_t>(parts[1]);
    const bool is_own = parts.size() == 3 && parts[2] == "own";
    if (!account || !weight || parts.size() > 3 || (parts.size() == 3 && !is_own)) {
      return std::nullopt;
    }
    feeds[i] = {.account = *account,
                .weight = *weight,
                .is_own_market = is_own ? std::uint16_t{1} : std::uint16_t{0}};
  }
  return feeds;
}

}  // namespace

AdminAction MakeContract(const ActionRequest& request, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  ContractRequest contract;
  const bool is_new = symbol != nullptr && !symbol->perpetual;
  if (is_new) {
    contract.fund =
        static_cast<std::uint64_t>(MandatoryInteger(reader, "fundAccountId", 1, INT64_MAX));
    static_cast<void>(reader.Mandatory("firstMark"));
    contract.first_mark = reader.Decimal("firstMark", kDecimals, "PRICE_FILTER").value_or(0);
  }
  const bool opens_again =
      !is_new && reader.Optional("fundAccountId") && reader.Optional("firstMark");
  const auto tiers = ParseTiers(reader.Optional("tiers").value_or(kDefaultTiers));
  const auto feeds = ParseFeeds(reader.Mandatory("feeds"));
  if (!tiers) {
    reader.Fail(ErrorKind::kInvalidParameter, "tiers");
  }
  if (!feeds) {
    reader.Fail(ErrorKind::kInvalidParameter, "feeds");
  }
  contract.hours = static_cast<std::uint16_t>(
      reader.Has("fundingHours") ? MandatoryInteger(reader, "fundingHours", 1, 24) : kDefaultHours);
  contract.interest =
      reader.Decimal("fundingInterest", kDecimals, "LOT_SIZE").value_or(kDefaultInterest);
  contract.cap = reader.Decimal("fundingCap", kDecimals, "LOT_SIZE").value_or(kDefaultCap);
  if (tiers && symbol != nullptr) {
    CheckSafeTiers(reader, *tiers, symbol->maker_fee_ppm, symbol->taker_fee_ppm);
    contract.cap = SafeFundingCap(contract.cap, *tiers, reader.rules());
  }
  // A fee near the maintenance rate would take all that a liquidation leaves.
  contract.liquidation_fee_ppm =
      tiers ? std::min(tiers->front().maintenance_ppm / 4, kMaxDefaultLiquidationFee) : 0;
  static_cast<void>(SetFee(reader, "liquidationFee", contract.liquidation_fee_ppm));
  if (reader.failed()) {
    return {};
  }
  contract.symbol = symbol->id;
  contract.tiers = *tiers;
  // Only the log can tell a copy of the request that opened the contract from a new one. It replays
  // the copy's result, and refuses a new command without feeds.
  contract.feeds = opens_again ? FeedRows{} : *feeds;
  AdminAction action =
      OneStep(request, AdminCommand::SetContract(contract, request.id), symbol->name);
  if (opens_again) {
    action.explain = [](const StepOutcome& outcome) -> std::optional<ApiError> {
      if (outcome.reason == sbe::RejectReason::NONE) {
        return std::nullopt;
      }
      return MakeAdminError(AdminErrorKind::kInvalidDefinition,
                            "the contract is open, so omit fundAccountId and firstMark");
    };
  }
  action.write_response = [name = symbol->name](JsonWriter& json, const std::vector<StepOutcome>&) {
    json.Field("symbol", name);
    json.Field("contractType", "PERPETUAL");
  };
  return action;
}

AdminAction MakeContractDelisting(const ActionRequest& request, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (reader.failed()) {
    return {};
  }
  AdminAction action = OneStep(request, AdminCommand::Delist(symbol->id, request.id), symbol->name);
  action.write_response = [name = symbol->name](JsonWriter& json, const std::vector<StepOutcome>&) {
    json.Field("symbol", name);
  };
  return action;
}

AdminAction MakeSpotDelisting(const ActionRequest& request, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const std::string_view time = reader.Mandatory("delistTime");
  const bool relists = time == "NEVER";
  const bool is_announced = !relists && time != "NOW";
  const std::int64_t delist_ns = is_announced ? reader.TimeNs("delistTime").value_or(0) : 0;
  if (reader.failed()) {
    return {};
  }
  if (symbol->perpetual) {
    reader.Fail(MakeAdminError(AdminErrorKind::kInvalidDefinition,
                               symbol->name + " is a contract, which `contract delist` closes"));
  } else if (is_announced && delist_ns <= request.received_ns) {
    // The engine would delist at once, which a mistyped time must not cause.
    reader.Fail(MakeAdminError(AdminErrorKind::kUnsafeParameters,
                               "delistTime lies in the past; it counts milliseconds since 1970"));
  }
  const auto fill = [&](sbe::DelistSymbol& codec) {
    codec.symbol(symbol->id.value()).delistNs(delist_ns).relists(relists ? 1 : 0);
  };
  AdminAction action = OneStep(request, AdminCommand::Of<sbe::DelistSymbol>(request.id, fill),
                               "delistTime lies too far ahead");
  action.write_response = [symbol](JsonWriter& json, const std::vector<StepOutcome>&) {
    WriteSymbolStatusMembers(json, *symbol);
  };
  action.explain = ExplainDelisted;
  return action;
}

std::optional<ApiError> ExplainDelisted(const StepOutcome& outcome) {
  if (outcome.reason != sbe::RejectReason::MARKET_CLOSED) {
    return std::nullopt;
  }
  return MakeAdminError(AdminErrorKind::kRefused,
                        "the symbol is delisted; `lockstep admin symbol relist` revokes that");
}

AdminAction MakeRenaming(const ActionRequest& request, ParameterReader& reader,
                         const ReferenceData& reference) {
  const AssetInfo* const asset = ReadAsset(reader, reference, "asset");
  const std::string name = ReadName(reader, "newName");
  if (reader.failed()) {
    return {};
  }
  const auto fill = [&](sbe::RenameAsset& codec) { codec.asset(asset->id.value()).putName(name); };
  AdminAction action = OneStep(request, AdminCommand::Of<sbe::RenameAsset>(request.id, fill), name);
  action.write_response = [asset, &reference](JsonWriter& json, const std::vector<StepOutcome>&) {
    WriteAssetMembers(json, *asset);
    WriteFormerNames(json, reference, asset->id);
  };
  action.explain = [name, &reference](const StepOutcome& outcome) {
    return outcome.reason == sbe::RejectReason::EXCHANGE_FULL
               ? MakeAdminError(AdminErrorKind::kRefused,
                                "the asset keeps its former names, and has no room for another")
               : ExplainFormerName(outcome, reference, name);
  };
  return action;
}

std::optional<ApiError> ExplainFormerName(const StepOutcome& outcome,
                                          const ReferenceData& reference, const std::string& name) {
  const AssetInfo* const owner = reference.FindAsset(name);
  if (outcome.reason != sbe::RejectReason::ALREADY_EXISTS || owner == nullptr ||
      owner->name == name) {
    return std::nullopt;
  }
  return MakeAdminError(AdminErrorKind::kAlreadyExists,
                        name + " is a former name of " + owner->name + ", and stays reserved");
}

}  // namespace lockstep
