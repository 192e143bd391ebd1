// What an account has in perpetual contracts, and what has changed it.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/history_range.h"
#include "gateway/binance/futures/futures_endpoints.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "gateway/binance/spot/commission.h"
#include "protocol/contracts.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// The leverage of an account that has chosen none.
constexpr int kUsualLeverage = 20;

constexpr std::array<std::pair<std::string_view, IncomeKind>, 5> kIncomeWords = {
    {{"TRANSFER", IncomeKind::kTransfer},
     {"REALIZED_PNL", IncomeKind::kProfit},
     {"FUNDING_FEE", IncomeKind::kFunding},
     {"COMMISSION", IncomeKind::kFee},
     {"INSURANCE_CLEAR", IncomeKind::kInsurance}}};

std::string_view IncomeWord(IncomeKind kind) {
  return std::ranges::find_if(kIncomeWords, [kind](const auto& one) { return one.second == kind; })
      ->first;
}

// The engine has no rows for contracts in which the account has nothing.
std::vector<AccountPosition> RowsOf(const SymbolInfo& symbol, const AccountPositions& account,
                                    std::int64_t mark) {
  std::vector<AccountPosition> rows;
  std::ranges::copy_if(account.rows, std::back_inserter(rows),
                       [&](const AccountPosition& row) { return row.symbol == symbol.id; });
  if (!rows.empty()) {
    return rows;
  }
  AccountPosition empty;
  empty.symbol = symbol.id;
  empty.side = account.is_hedged ? sbe::HoldingSide::LONG : sbe::HoldingSide::BOTH;
  empty.mark = mark;
  empty.leverage = std::min(kUsualLeverage, symbol.perpetual->tiers.front().highest_leverage);
  rows.assign(account.is_hedged ? 2 : 1, empty);
  rows.back().side = account.is_hedged ? sbe::HoldingSide::SHORT : sbe::HoldingSide::BOTH;
  return rows;
}

}  // namespace

void FuturesEndpoints::AnswerHoldings(
    const ApiCall& call, const SymbolInfo* one,
    std::function<void(JsonWriter&, const QueryResponse&)> write) {
  const auto response = [this, kept = call, one,
                         write = std::move(write)](const QueryResponse& told) {
    if (told.reason != sbe::RejectReason::NONE) {
      return kept.Refuse(MakeError(ErrorKind::kUnsupportedOperation));
    }
    QueryResponse whole = told;
    whole.holdings.rows.clear();
    for (const SymbolInfo* symbol : Contracts(one)) {
      std::ranges::copy(RowsOf(*symbol, told.holdings, parts_.state.MarkOf(symbol->id).mark),
                        std::back_inserter(whole.holdings.rows));
    }
    kept.reply->Send(AnswerWith(kept, [&](JsonWriter& json) { write(json, whole); }));
  };
  if (!parts_.queries.AskPositions(call.identity.account, call.received_ns, response)) {
    call.Refuse(MakeError(ErrorKind::kBusy));
  }
}

void FuturesEndpoints::Positions(const ApiCall& call, ParameterReader& reader) {
  const int version = call.endpoint->id == EndpointId::kPositions2 ? 2 : 3;
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  AnswerHoldings(call, one, [this, version](JsonWriter& json, const QueryResponse& told) {
    json.List(told.holdings.rows, [&](const AccountPosition& holding) {
      if (version == 2 || holding.IsUsed()) {
        WritePositionRisk(json, holding, ContractWith(holding.symbol), version, told.time_ns);
      }
    });
  });
}

void FuturesEndpoints::Account(const ApiCall& call, ParameterReader& reader) {
  const int version = call.endpoint->id == EndpointId::kFuturesAccount2 ? 2 : 3;
  if (!IsComplete(call, reader)) {
    return;
  }
  AnswerHoldings(call, nullptr, [this, version](JsonWriter& json, const QueryResponse& told) {
    WriteFuturesAccount(json, told.holdings, parts_.state.reference, version, told.time_ns);
  });
}

void FuturesEndpoints::Balance(const ApiCall& call, ParameterReader& reader) {
  if (!IsComplete(call, reader)) {
    return;
  }
  AnswerHoldings(call, nullptr, [this](JsonWriter& json, const QueryResponse& told) {
    WriteFuturesBalance(json, told.holdings, parts_.state.reference, told.time_ns);
  });
}

void FuturesEndpoints::PositionMode(const ApiCall& call, ParameterReader& reader) {
  if (!IsComplete(call, reader)) {
    return;
  }
  AnswerHoldings(call, nullptr, [](JsonWriter& json, const QueryResponse& told) {
    json.BeginObject();
    json.Field("dualSidePosition", told.holdings.is_hedged);
    json.EndObject();
  });
}

void FuturesEndpoints::AssetsMode(const ApiCall& call, ParameterReader& reader) {
  if (IsComplete(call, reader)) {
    call.reply->Send({.body = R"({"multiAssetsMargin":false})"});
  }
}

void FuturesEndpoints::SymbolConfig(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  AnswerHoldings(call, one, [this](JsonWriter& json, const QueryResponse& told) {
    json.List(told.holdings.rows, [&](const AccountPosition& holding) {
      if (holding.side == sbe::HoldingSide::SHORT) {
        return;  // the long one has the same settings
      }
      const SymbolInfo& symbol = ContractWith(holding.symbol);
      json.BeginObject();
      json.Field("symbol", ShownName(symbol.name));
      json.Field("marginType", holding.is_isolated ? "ISOLATED" : "CROSSED");
      json.Field("isAutoAddMargin", false);
      json.Field("leverage", holding.leverage);
      json.Field("maxNotionalValue", LargestNotional(symbol, holding.leverage));
      json.EndObject();
    });
  });
}

void FuturesEndpoints::AccountConfig(const ApiCall& call, ParameterReader& reader) {
  if (!IsComplete(call, reader)) {
    return;
  }
  AnswerHoldings(
      call, nullptr,
      [permissions = call.identity.permissions](JsonWriter& json, const QueryResponse& told) {
        json.BeginObject();
        json.Field("canTrade", (permissions & kPermissionTrade) != 0);
        json.Field("canDeposit", (permissions & kPermissionTransfer) != 0);
        json.Field("canWithdraw", (permissions & kPermissionTransfer) != 0);
        json.Field("dualSidePosition", told.holdings.is_hedged);
        json.Field("multiAssetsMargin", false);
        json.TimeField("updateTime", told.time_ns);
        json.EndObject();
      });
}

void FuturesEndpoints::DeleveragingRanks(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  AnswerHoldings(call, one, [this](JsonWriter& json, const QueryResponse& told) {
    const std::span<const AccountPosition> rows = told.holdings.rows;
    const std::size_t sides = told.holdings.is_hedged ? 2 : 1;
    json.BeginArray();
    for (std::size_t first = 0; first + sides <= rows.size(); first += sides) {
      const auto holdings = rows.subspan(first, sides);
      if (holdings.front().quantity == 0 && holdings.back().quantity == 0) {
        continue;
      }
      json.BeginObject();
      json.Field("symbol", ShownName(ContractWith(holdings.front().symbol).name));
      json.Key("adlQuantile");
      json.BeginObject();
      for (const AccountPosition& holding : holdings) {
        json.Field(WordOf(holding.side), holding.deleveraging_rank);
      }
      json.EndObject();
      json.EndObject();
    }
    json.EndArray();
  });
}

void FuturesEndpoints::Commission(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  const bool has_own_fees = reader.rules() >= kRulesOfSolvency;
  const auto response = [symbol, has_own_fees, kept = call](const QueryResponse& told) {
    const FeesOnSymbol fees = FeesOf(*symbol, has_own_fees ? told.terms : TermsInfo{});
    kept.reply->Send({.body = JsonObject([&](JsonWriter& json) {
                        json.Field("symbol", ShownName(symbol->name));
                        json.DecimalField("makerCommissionRate", fees.maker_ppm, kPpmScale);
                        json.DecimalField("takerCommissionRate", fees.taker_ppm, kPpmScale);
                      })});
  };
  if (!parts_.queries.AskBalances(call.identity.account, call.received_ns, response)) {
    call.Refuse(MakeError(ErrorKind::kBusy));
  }
}

void FuturesEndpoints::Income(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  // Binance has more kinds. Nobody has income of those here.
  const std::string word(reader.Optional("incomeType").value_or(""));
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = {}, .if_not_sent = 100, .most = kMaxRows});
  if (!IsComplete(call, reader)) {
    return;
  }
  std::vector<SymbolId> ids = ContractIds(one);
  if (one == nullptr) {
    ids.emplace_back();  // transfers belong to no contract
  }
  parts_.history.Ask(
      call,
      [account = call.identity.account, ids, word, range](const HistoryView& view) {
        std::vector<StoredIncome> rows;
        for (const SymbolId id : ids) {
          for (const auto& [name, kind] : kIncomeWords) {
            if (word.empty() || word == name) {
              MergeRange(rows, view.Incomes(account, id, kind, range), range,
                         &StoredIncome::time_ns);
            }
          }
        }
        return rows;
      },
      [this, kept = call](const std::vector<StoredIncome>& rows) {
        const AssetInfo* const money = parts_.state.reference.FindContractMoney();
        kept.reply->Send(AnswerWith(kept, [&](JsonWriter& json) {
          json.Objects(rows, [&](const StoredIncome& row) {
            const bool is_trade = !row.trade_id.IsNone();
            json.Field("symbol", row.symbol.IsNone() ? std::string_view()
                                                     : ShownName(ContractWith(row.symbol).name));
            json.Field("incomeType", IncomeWord(row.kind));
            json.DecimalField("income", row.amount, kContractScale);
            json.Field("asset", money == nullptr ? std::string_view() : money->name);
            json.Field("info", IncomeWord(row.kind));
            json.TimeField("time", row.time_ns);
            json.Field("tranId",
                       is_trade ? row.trade_id.value() : static_cast<std::uint64_t>(row.position));
            json.Field("tradeId", is_trade ? std::to_string(row.trade_id.value()) : std::string());
          });
        }));
      });
}

// See listen_key_streams.h: there is nothing to prolong or to close.
void FuturesEndpoints::ListenKey(const ApiCall& call, ParameterReader& reader) {
  reader.IgnoreOthers();  // some clients sign these requests, or name the listenKey
  if (call.identity.by_token) {
    return call.Refuse(MakeError(ErrorKind::kBadApiKeyFormat));
  }
  call.reply->Send({.body = JsonObject([&](JsonWriter& json) {
                      if (call.endpoint->id == EndpointId::kListenKey) {
                        json.Field("listenKey", call.identity.api_key);
                      }
                    })});
}

}  // namespace lockstep
