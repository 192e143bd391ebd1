#include "gateway/binance/wallet/wallet_endpoints.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "auth/key_store.h"
#include "base/limits.h"
#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/wallet/wallet_requests.h"
#include "lockstep_sbe/AccountStatus.h"
#include "protocol/custody.h"
#include "protocol/decimal.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

std::int64_t SmallestWithdrawal(const NetworkTerms& terms, const NetworkRules& rules) {
  const std::int64_t step = rules.funds.withdrawal_step;
  return (std::max(terms.min_withdrawal, terms.withdrawal_fee + 1) + (step - 1)) / step * step;
}

NetworkRules RulesOfTerms(const ReferenceData& reference, const NetworkTerms& terms) {
  return reference.RulesOf(AssetId(terms.asset), terms.network);
}

void WriteNetworkMembers(JsonWriter& json, const AssetInfo& asset, const NetworkTerms& terms,
                         const NetworkRules& rules) {
  const auto& [funds, addresses] = rules;
  const std::int64_t most = terms.daily_limit == 0 ? limits::kMaxAmount : terms.daily_limit;
  json.Field("depositEnable", funds.deposit_enabled != 0);
  json.Field("withdrawEnable", terms.withdraw_enabled != 0);
  json.DecimalField("withdrawIntegerMultiple", funds.withdrawal_step, asset.scale);
  json.DecimalField("withdrawFee", terms.withdrawal_fee, asset.scale);
  json.DecimalField("withdrawMin", SmallestWithdrawal(terms, rules), asset.scale);
  json.DecimalField("withdrawMax", most, asset.scale);
  json.DecimalField("depositDust", std::max<std::int64_t>(funds.min_deposit, 1), asset.scale);
  json.Field("addressRegex", addresses.address_pattern.view());
  json.Field("memoRegex", addresses.memo_pattern.view());
  json.Field("withdrawTag", addresses.memo_required != 0);
  json.Field("sameAddress", addresses.memo_required != 0);  // Binance's older name for withdrawTag
}

void WriteCoin(JsonWriter& json, const ReferenceData& reference, const AssetInfo& asset,
               const std::vector<NetworkTerms>& networks, const AssetBalance& balance,
               std::int64_t withdrawing) {
  json.BeginObject();
  json.Field("coin", asset.name);
  json.Field("name", asset.name);
  json.Field("depositAllEnable", std::ranges::any_of(networks, [&](const NetworkTerms& terms) {
               return RulesOfTerms(reference, terms).funds.deposit_enabled != 0;
             }));
  json.Field("withdrawAllEnable", std::ranges::any_of(networks, &NetworkTerms::withdraw_enabled));
  json.DecimalField("free", balance.free, asset.scale);
  json.DecimalField("locked", balance.locked, asset.scale);
  json.DecimalField("withdrawing", withdrawing, asset.scale);
  json.Field("isLegalMoney", IsFiat(asset));
  json.Field("trading", true);
  json.ObjectsField("networkList", networks, [&](const NetworkTerms& terms) {
    json.Field("network", terms.network.view());
    json.Field("name", terms.network.view());
    json.Field("coin", asset.name);
    json.Field("isDefault", &terms == &networks.front());
    WriteNetworkMembers(json, asset, terms, RulesOfTerms(reference, terms));
  });
  json.EndObject();
}

void WriteCoins(JsonWriter& json, const ReferenceData& reference,
                const std::vector<AssetBalance>& balances,
                const std::vector<CustodyRows::Balance>& on_their_way) {
  std::map<AssetId, std::vector<NetworkTerms>> offered;
  for (const NetworkTerms& terms : reference.custody_terms()) {
    offered[AssetId(terms.asset)].push_back(reference.WithAssetLimits(terms));
  }
  std::map<AssetId, std::int64_t> withdrawing;
  for (const CustodyRows::Balance& row : on_their_way) {
    withdrawing[row.asset] = row.amounts.withdrawing;
  }
  json.List(reference.assets(), [&](const auto& coin) {
    const auto balance = std::ranges::lower_bound(balances, coin.first, {}, &AssetBalance::asset);
    WriteCoin(json, reference, coin.second, offered[coin.first],
              balance == balances.end() || balance->asset != coin.first ? AssetBalance() : *balance,
              withdrawing[coin.first]);
  });
}

}  // namespace

void WalletEndpoints::SystemStatus(const ApiCall& call, ParameterReader& reader) {
  // Client libraries sign every request to /sapi, including this public one.
  for (const std::string_view name : {"timestamp", "recvWindow", "signature"}) {
    reader.Ignore(name);
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const bool is_refusing = submitter_.refusal().has_value();
  call.SendObject([is_refusing](JsonWriter& json) {
    json.Field("status", is_refusing ? 1 : 0);
    json.Field("msg", std::string_view(is_refusing ? "system_maintenance" : "normal"));
  });
}

void WalletEndpoints::ApiRestrictions(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto may = [&call](std::uint32_t permission) {
    return (call.identity.permissions & permission) != 0;
  };
  call.SendObject([&](JsonWriter& json) {
    json.Field("ipRestrict", call.identity.has_ip_allowlist);
    json.Field("createTime", 0);  // only the Auth service knows it
    json.Field("enableReading", may(kPermissionRead));
    json.Field("enableSpotAndMarginTrading", may(kPermissionTrade));
    json.Field("enableFutures", may(kPermissionTrade));
    json.Field("permitsUniversalTransfer", may(kPermissionTransfer));
    // An operator's key can withdraw, through the admin API.
    json.Field("enableWithdrawals", may(kPermissionWithdraw | kPermissionAdmin));
    json.Field("enableInternalTransfer", may(kPermissionTransfer));
    for (const std::string_view feature :
         {"enableMargin", "enableVanillaOptions", "enablePortfolioMarginTrading",
          "enableFixApiTrade", "enableFixReadOnly"}) {
      json.Field(feature, false);
    }
  });
}

void WalletEndpoints::AccountInfo(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  RespondWithProfile(call, [](JsonWriter& json, const AccountProfileInfo& profile) {
    json.BeginObject();
    json.Field("vipLevel", profile.tier);
    json.Field("isMarginEnabled", false);
    json.Field("isFutureEnabled", true);
    json.Field("isOptionsEnabled", false);
    json.Field("isPortfolioMarginRetailEnabled", false);
    json.EndObject();
  });
}

void WalletEndpoints::AccountStatus(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto respond = [call](const QueryResponse& response) {
    const bool is_frozen = response.account_status == sbe::AccountStatus::DISABLED;
    call.SendObject([&](JsonWriter& json) {
      json.Field("data", std::string_view(is_frozen ? "Frozen" : "Normal"));
    });
  };
  if (!queries_.QueryAccount(call.identity.account, call.received_ns, respond)) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void WalletEndpoints::UserAssets(const ApiCall& call, ParameterReader& reader) {
  // An unknown asset is no error, because another cluster may have it.
  const std::string name(reader.Optional("asset").value_or(""));
  if (reader.Boolean("needBtcValuation").value_or(false)) {
    reader.Fail(ErrorKind::kInvalidParameter, "needBtcValuation");
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto write = [this, name](JsonWriter& json, const AssetBalance& balance) {
    const AssetInfo& asset = state_.reference.assets().at(balance.asset);
    if (name.empty() || name == asset.name) {
      json.BeginObject();
      json.Field("asset", asset.name);
      json.DecimalField("free", balance.free, asset.scale);
      json.DecimalField("locked", balance.locked, asset.scale);
      json.Field("freeze", "0");
      json.Field("ipoable", "0");
      json.Field("btcValuation", "0");  // as on Binance, unless the request asks for it
      json.EndObject();
    }
  };
  RespondWithBalances(
      call,
      [write](JsonWriter& json, const QueryResponse& wallet) {
        json.List(wallet.balances, [&](const AssetBalance& balance) { write(json, balance); });
      },
      name);
}

void WalletEndpoints::AssetDetail(const ApiCall& call, ParameterReader& reader) {
  const auto name = reader.Optional("asset");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendObject([&](JsonWriter& json) {
    for (const auto& [id, asset] : state_.reference.assets()) {
      if (name && state_.reference.FindAsset(*name) != &asset) {
        continue;
      }
      json.BeginObject(asset.name);
      const NetworkTerms* const offered = state_.reference.FindTerms(id, {});
      const NetworkTerms terms =
          offered != nullptr ? *offered : NetworkTerms{.withdraw_enabled = 0};
      const NetworkRules rules = RulesOfTerms(state_.reference, terms);
      json.DecimalField("minWithdrawAmount", SmallestWithdrawal(terms, rules), asset.scale);
      json.RawField("withdrawFee", DecimalText(terms.withdrawal_fee, asset.scale));
      json.Field("withdrawStatus", terms.withdraw_enabled != 0);
      json.Field("depositStatus", offered != nullptr && rules.funds.deposit_enabled != 0);
      json.Field("depositTip",
                 offered != nullptr ? "" : "The operator books deposits and withdrawals.");
      json.EndObject();
    }
  });
}

void WalletEndpoints::Coins(const ApiCall& call, ParameterReader& /*reader*/) {
  // An edge adds the other clusters' balances to the custody cluster's coins.
  const auto map = call.wants_crossings ? state_.partition->state() : nullptr;
  if (state_.reference.custody_terms().empty() &&
      (map == nullptr || map->map().custody_cluster == state_.partition->own())) {
    return call.reply->Send({.body = "[]"});
  }
  const auto query_balances = [this, call](const QueryResponse& withdrawing) {
    RespondWithBalances(call, [this, rows = withdrawing.custody.balances](
                                  JsonWriter& json, const QueryResponse& wallet) {
      WriteCoins(json, state_.reference, wallet.balances, rows);
    });
  };
  if (!queries_.QueryCustody(QueryKind::kWithdrawing, call.identity.account, 0, call.received_ns,
                             query_balances)) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace lockstep
