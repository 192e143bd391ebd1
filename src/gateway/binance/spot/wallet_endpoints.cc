#include "gateway/binance/spot/wallet_endpoints.h"

#include <cstdint>
#include <string_view>

#include "auth/key_store.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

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
    json.Field("enableWithdrawals", may(kPermissionAdmin));
    for (const std::string_view feature :
         {"enableInternalTransfer", "enableMargin", "enableVanillaOptions",
          "enablePortfolioMarginTrading", "enableFixApiTrade", "enableFixReadOnly"}) {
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
      json.DecimalField("minWithdrawAmount", 1, asset.scale);
      json.Field("withdrawFee", 0);
      json.Field("withdrawStatus", false);
      json.Field("depositStatus", false);
      json.Field("depositTip", "The operator books deposits and withdrawals.");
      json.EndObject();
    }
  });
}

}  // namespace lockstep
