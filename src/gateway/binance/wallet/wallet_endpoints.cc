#include "gateway/binance/wallet/wallet_endpoints.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "auth/key_store.h"
#include "protocol/decimal.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

std::int64_t SmallestWithdrawal(const NetworkTerms& terms) {
  return std::max(terms.min_withdrawal, terms.withdrawal_fee + 1);
}

void WriteCoin(JsonWriter& json, const AssetInfo& asset, const std::vector<NetworkTerms>& networks,
               const AssetBalance& balance) {
  json.BeginObject();
  json.Field("coin", asset.name);
  json.Field("name", asset.name);
  json.Field("depositAllEnable", !networks.empty());
  json.Field("withdrawAllEnable", std::ranges::any_of(networks, &NetworkTerms::withdraw_enabled));
  json.DecimalField("free", balance.free, asset.scale);
  json.DecimalField("locked", balance.locked, asset.scale);
  json.Field("isLegalMoney", false);
  json.Field("trading", true);
  json.ObjectsField("networkList", networks, [&](const NetworkTerms& terms) {
    json.Field("network", terms.network.view());
    json.Field("name", terms.network.view());
    json.Field("coin", asset.name);
    json.Field("isDefault", &terms == &networks.front());
    json.Field("depositEnable", true);
    json.Field("withdrawEnable", terms.withdraw_enabled != 0);
    json.DecimalField("withdrawIntegerMultiple", 1, asset.scale);
    json.DecimalField("withdrawFee", terms.withdrawal_fee, asset.scale);
    json.DecimalField("withdrawMin", SmallestWithdrawal(terms), asset.scale);
    json.DecimalField("withdrawMax",
                      terms.daily_limit == 0 ? limits::kMaxAmount : terms.daily_limit, asset.scale);
  });
  json.EndObject();
}

void WriteCoins(JsonWriter& json, const ReferenceData& reference,
                const std::vector<AssetBalance>& balances) {
  std::map<AssetId, std::vector<NetworkTerms>> offered;
  for (const NetworkTerms& terms : reference.custody_terms()) {
    offered[AssetId(terms.asset)].push_back(reference.WithAssetLimits(terms));
  }
  json.List(reference.assets(), [&](const auto& coin) {
    const auto balance = std::ranges::lower_bound(balances, coin.first, {}, &AssetBalance::asset);
    WriteCoin(
        json, coin.second, offered[coin.first],
        balance == balances.end() || balance->asset != coin.first ? AssetBalance() : *balance);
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

void WalletEndpoints::AssetDetail(const ApiCall& call, ParameterReader& reader) {
  const auto name = reader.Optional("asset");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendObject([&](JsonWriter& json) {
    for (const auto& [id, asset] : state_.reference.assets()) {
      if (name && *name != asset.name) {
        continue;
      }
      json.BeginObject(asset.name);
      const NetworkTerms* const offered = state_.reference.FindTerms(id, {});
      const NetworkTerms terms =
          offered != nullptr ? *offered : NetworkTerms{.withdraw_enabled = 0};
      json.DecimalField("minWithdrawAmount", SmallestWithdrawal(terms), asset.scale);
      json.RawField("withdrawFee", DecimalText(terms.withdrawal_fee, asset.scale));
      json.Field("withdrawStatus", terms.withdraw_enabled != 0);
      json.Field("depositStatus", offered != nullptr);
      json.Field("depositTip",
                 offered != nullptr ? "" : "The operator books deposits and withdrawals.");
      json.EndObject();
    }
  });
}

void WalletEndpoints::Coins(const ApiCall& call, ParameterReader& /*reader*/) {
  if (state_.reference.custody_terms().empty()) {
    return call.reply->Send({.body = "[]"});
  }
  const bool is_sent = queries_.QueryBalances(
      call.identity.account, call.received_ns, [this, call](const QueryResponse& response) {
        call.SendJson(
            [&](JsonWriter& json) { WriteCoins(json, state_.reference, response.balances); });
      });
  if (!is_sent) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace lockstep
