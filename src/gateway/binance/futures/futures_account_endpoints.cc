#include "gateway/binance/futures/futures_account_endpoints.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/history_range.h"
#include "gateway/binance/futures/contract_json.h"
#include "gateway/binance/futures/contract_list.h"
#include "gateway/binance/futures/position_json.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// The leverage of an account that has not set one.
constexpr int kDefaultLeverage = 20;

constexpr std::array<std::pair<std::string_view, IncomeKind>, 5> kIncomeTypes = {
    {{"TRANSFER", IncomeKind::kTransfer},
     {"REALIZED_PNL", IncomeKind::kProfit},
     {"FUNDING_FEE", IncomeKind::kFunding},
     {"COMMISSION", IncomeKind::kFee},
     {"INSURANCE_CLEAR", IncomeKind::kInsurance}}};

std::string_view IncomeTypeName(IncomeKind kind) {
  return std::ranges::find_if(kIncomeTypes, [kind](const auto& one) { return one.second == kind; })
      ->first;
}

std::optional<IncomeKind> ParseIncomeType(std::string_view text) {
  const auto* const found =
      std::ranges::find_if(kIncomeTypes, [text](const auto& one) { return one.first == text; });
  return found == kIncomeTypes.end() ? std::nullopt : std::optional(found->second);
}

// The engine returns no rows for a contract that the account has not used, so this adds them.
// The account's rows must be sorted by symbol.
std::vector<AccountPosition> RowsOf(const SymbolInfo& symbol, const AccountPositions& account,
                                    std::int64_t mark) {
  const auto own = std::ranges::equal_range(account.rows, symbol.id, {}, &AccountPosition::symbol);
  std::vector<AccountPosition> rows(own.begin(), own.end());
  if (!rows.empty()) {
    return rows;
  }
  AccountPosition empty;
  empty.symbol = symbol.id;
  empty.side = account.is_hedged ? sbe::HoldingSide::LONG : sbe::HoldingSide::BOTH;
  empty.mark = mark;
  empty.leverage = std::min(kDefaultLeverage, symbol.perpetual->tiers.front().max_leverage);
  rows.assign(account.is_hedged ? 2 : 1, empty);
  rows.back().side = account.is_hedged ? sbe::HoldingSide::SHORT : sbe::HoldingSide::BOTH;
  return rows;
}

}  // namespace

void FuturesAccountEndpoints::RespondWithPositions(
    const ApiCall& call, const SymbolInfo* one,
    std::function<void(JsonWriter&, const QueryResponse&)> write) {
  const auto respond = [this, call, one, write = std::move(write)](const QueryResponse& result) {
    if (result.reason != sbe::RejectReason::NONE) {
      return call.Reject(MakeError(ErrorKind::kUnsupportedOperation));
    }
    QueryResponse padded = result;
    AccountPositions sorted = result.futures;
    std::ranges::sort(sorted.rows, {},
                      [](const AccountPosition& row) { return std::pair(row.symbol, row.side); });
    padded.futures.rows.clear();
    for (const SymbolInfo* symbol : ListContracts(state_, one)) {
      std::ranges::copy(RowsOf(*symbol, sorted, state_.MarkOf(symbol->id).mark),
                        std::back_inserter(padded.futures.rows));
    }
    call.SendJson([&](JsonWriter& json) { write(json, padded); });
  };
  if (!queries_.QueryPositions(call.identity.account, call.received_ns, respond)) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void FuturesAccountEndpoints::Positions(const ApiCall& call, ParameterReader& reader, int version) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithPositions(call, one, [this, version](JsonWriter& json, const QueryResponse& result) {
    json.List(result.futures.rows, [&](const AccountPosition& position) {
      if (version == 2 || position.IsUsed()) {
        WritePositionRisk(json, position, SymbolById(position.symbol), version, result.time_ns);
      }
    });
  });
}

void FuturesAccountEndpoints::Account(const ApiCall& call, ParameterReader& reader, int version) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithPositions(
      call, nullptr, [this, version](JsonWriter& json, const QueryResponse& result) {
        WriteFuturesAccount(json, result.futures, state_.reference, version, result.time_ns);
      });
}

void FuturesAccountEndpoints::Balance(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  // Accounting tools read this wallet even if the exchange has no contract.
  if (state_.reference.FindMarginAsset() == nullptr) {
    return call.reply->Send({.body = "[]"});
  }
  RespondWithPositions(call, nullptr, [this](JsonWriter& json, const QueryResponse& result) {
    WriteFuturesBalance(json, result.futures, state_.reference, result.time_ns);
  });
}

void FuturesAccountEndpoints::PositionMode(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithPositions(call, nullptr, [](JsonWriter& json, const QueryResponse& result) {
    json.BeginObject();
    json.Field("dualSidePosition", result.futures.is_hedged);
    json.EndObject();
  });
}

void FuturesAccountEndpoints::AssetsMode(const ApiCall& call, ParameterReader& reader) {
  if (ValidateParameters(call, reader)) {
    call.reply->Send({.body = R"({"multiAssetsMargin":false})"});
  }
}

void FuturesAccountEndpoints::SymbolConfig(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithPositions(call, one, [this](JsonWriter& json, const QueryResponse& result) {
    json.List(result.futures.rows, [&](const AccountPosition& position) {
      if (position.side == sbe::HoldingSide::SHORT) {
        return;  // the long side has the same settings
      }
      const SymbolInfo& symbol = SymbolById(position.symbol);
      json.BeginObject();
      json.Field("symbol", DisplayName(symbol.name));
      json.Field("marginType", position.is_isolated ? "ISOLATED" : "CROSSED");
      json.Field("isAutoAddMargin", false);
      json.Field("leverage", position.leverage);
      json.Field("maxNotionalValue", MaxNotional(symbol, position.leverage));
      json.EndObject();
    });
  });
}

void FuturesAccountEndpoints::AccountConfig(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithPositions(
      call, nullptr,
      [permissions = call.identity.permissions](JsonWriter& json, const QueryResponse& result) {
        json.BeginObject();
        json.Field("canTrade", (permissions & kPermissionTrade) != 0);
        json.Field("canDeposit", (permissions & kPermissionTransfer) != 0);
        json.Field("canWithdraw", (permissions & kPermissionTransfer) != 0);
        json.Field("dualSidePosition", result.futures.is_hedged);
        json.Field("multiAssetsMargin", false);
        json.TimeField("updateTime", result.time_ns);
        json.EndObject();
      });
}

void FuturesAccountEndpoints::DeleveragingRanks(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithPositions(call, one, [this](JsonWriter& json, const QueryResponse& result) {
    const std::span<const AccountPosition> rows = result.futures.rows;
    const std::size_t sides = result.futures.is_hedged ? 2 : 1;
    json.BeginArray();
    for (std::size_t first = 0; first + sides <= rows.size(); first += sides) {
      const auto positions = rows.subspan(first, sides);
      if (positions.front().quantity == 0 && positions.back().quantity == 0) {
        continue;
      }
      json.BeginObject();
      json.Field("symbol", DisplayName(SymbolById(positions.front().symbol).name));
      json.BeginObject("adlQuantile");
      for (const AccountPosition& position : positions) {
        json.Field(ApiName(position.side), position.deleveraging_rank);
      }
      json.EndObject();
      json.EndObject();
    }
    json.EndArray();
  });
}

void FuturesAccountEndpoints::Commission(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithProfile(
      call, [symbol, rules = reader.rules()](JsonWriter& json, const AccountProfileInfo& profile) {
        const SymbolFees fees = profile.FeesOnContract(*symbol, rules);
        json.BeginObject();
        json.Field("symbol", DisplayName(symbol->name));
        json.DecimalField("makerCommissionRate", fees.maker_ppm, kPpmScale);
        json.DecimalField("takerCommissionRate", fees.taker_ppm, kPpmScale);
        json.EndObject();
      });
}

void FuturesAccountEndpoints::Income(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const auto type = reader.Optional("incomeType");
  const HistoryRange range = ReadRange(reader, {.default_limit = 100, .has_pages = true});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const std::optional<IncomeKind> kind = type.and_then(ParseIncomeType);
  if (type && !kind) {
    // Binance has more income types, such as rebates and bonuses, which no account here receives.
    return call.reply->Send({.body = "[]"});
  }
  const AccountId account = call.identity.account;
  const auto id = one == nullptr ? std::nullopt : std::optional(one->id);
  const auto page = std::make_shared<HistoryRange>(range);
  history_.RespondWithRows(
      call, [=](const HistoryView& view) { return view.Incomes(account, id, kind, *page); },
      [this](JsonWriter& json, const StoredIncome& row) {
        const AssetInfo* const margin_asset = state_.reference.FindMarginAsset();
        json.BeginObject();
        const bool is_trade = !row.trade_id.IsNone();
        json.Field("symbol", row.symbol.IsNone() ? std::string_view()
                                                 : DisplayName(SymbolById(row.symbol).name));
        json.Field("incomeType", IncomeTypeName(row.kind));
        json.DecimalField("income", row.amount, kContractScale);
        json.Field("asset", margin_asset == nullptr ? std::string_view() : margin_asset->name);
        json.Field("info", IncomeTypeName(row.kind));
        json.TimeField("time", row.time_ns);
        json.Field("tranId", row.id);
        json.Field("tradeId", is_trade ? std::to_string(row.trade_id.value()) : std::string());
        json.EndObject();
      },
      [=](const HistoryView& view) { return view.SkipIncomes(account, id, kind, *page); });
}

}  // namespace lockstep
