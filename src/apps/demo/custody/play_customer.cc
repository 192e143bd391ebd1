#include "apps/demo/custody/play_customer.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <array>
#include <string>

#include "admin/api/admin_endpoint.h"
#include "client/rest/rest_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::string_view kCustomersAddress = "play-taker";

struct PlayTerms {
  std::string_view asset;
  std::string_view withdrawal_fee = "0";
  std::string_view approval_above = "10000";
};
constexpr std::array<PlayTerms, 3> kPlayTerms = {
    {{"BTC", "0.0001", "10"}, {"ETH", "0.001", "300"}, {"USDT", "1", "1000000"}}};

Status SetPlayTerms(JsonApi& admin, std::string_view asset) {
  const auto* const listed = std::ranges::find(kPlayTerms, asset, &PlayTerms::asset);
  const PlayTerms terms = listed == kPlayTerms.end() ? PlayTerms{asset} : *listed;
  return admin.Call(AdminEndpointId::kSetCustodyTerms,
                    RestParameters()
                        .Add("asset", asset)
                        .Add("network", kPlayNetwork)
                        .Add("withdrawalFee", terms.withdrawal_fee)
                        .Add("approvalAbove", terms.approval_above)
                        .Add("dailyCount", "10000")
                        .Add("addressDelaySeconds", "0"));
}

// The development accounts start with funds that nobody deposited, so the wallet must back them.
Status FundPlayReserve(JsonApi& admin, PlayChain& chain) {
  rapidjson::Document balance;
  LOCKSTEP_RETURN_IF_ERROR(admin.Call(AdminEndpointId::kTrialBalance, {}, &balance));
  Status status;
  JsonReader(balance).ForEach("rows", [&](JsonReader& row) {
    const std::string closing = row.Text("closing");
    if (status.ok() && row.Text("book") == "CUSTODY" && closing.starts_with('-')) {
      const auto sent = chain.Send(kPlayReserve, row.Text("asset"), closing.substr(1));
      status = sent ? Status::Ok() : sent.error();
    }
  });
  return status;
}

}  // namespace

Status SetUpPlayNetwork(JsonApi& admin, JsonApi& customer, PlayChain& chain) {
  rapidjson::Document assets;
  LOCKSTEP_RETURN_IF_ERROR(
      customer.Call(RestMethod::kGet, "/sapi/v1/asset/assetDetail", {}, &assets));
  if (!assets.IsObject()) {
    return {StatusCode::kCorruption, "the response lists no assets"};
  }
  for (auto asset = assets.MemberBegin(); asset != assets.MemberEnd(); ++asset) {
    LOCKSTEP_RETURN_IF_ERROR(SetPlayTerms(admin, JsonStringView(asset->name)));
  }
  rapidjson::Document account;
  LOCKSTEP_RETURN_IF_ERROR(customer.Call(RestMethod::kGet, "/api/v3/account", {}, &account));
  LOCKSTEP_RETURN_IF_ERROR(admin.Call(AdminEndpointId::kAllowAddress,
                                      RestParameters()
                                          .Add("accountId", JsonMemberText(account, "uid"))
                                          .Add("network", kPlayNetwork)
                                          .Add("address", kCustomersAddress)));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto holds_funds, chain.HoldsFunds());
  return holds_funds ? Status::Ok() : FundPlayReserve(admin, chain);
}

Status DepositAndWithdraw(JsonApi& customer, PlayChain& chain, std::string_view amount) {
  RestParameters coin = RestParameters().Add("coin", "USDT").Add("network", kPlayNetwork);
  rapidjson::Document deposit;
  LOCKSTEP_RETURN_IF_ERROR(
      customer.Call(RestMethod::kGet, "/sapi/v1/capital/deposit/address", coin, &deposit));
  if (const auto sent = chain.Send(FindJsonString(deposit, "address"), "USDT", amount); !sent) {
    return sent.error();
  }
  return customer.Call(RestMethod::kPost, "/sapi/v1/capital/withdraw/apply",
                       coin.Add("address", kCustomersAddress).Add("amount", amount));
}

}  // namespace lockstep
