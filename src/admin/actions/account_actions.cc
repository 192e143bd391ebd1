#include "admin/actions/account_actions.h"

#include <cstdint>
#include <string>
#include <vector>

#include "admin/actions/admin_error.h"
#include "admin/actions/admin_requests.h"
#include "lockstep_sbe/ClosePositions.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

constexpr std::int64_t kHighestTier = 9;

std::string NameOf(AccountId account) { return "account " + std::to_string(account.value()); }

// Sends a command on a customer's behalf. The response has the command's count under `count_name`.
AdminAction OnBehalfOf(AccountId account, const AdminCommand& command,
                       std::string_view count_name) {
  AdminAction action;
  action.steps.push_back({.command = command, .account = account});
  action.write_response = [account, count_name](JsonWriter& json,
                                                const std::vector<StepOutcome>& outcomes) {
    json.Field("accountId", account.value());
    json.Field(count_name, outcomes.front().count);
  };
  return action;
}

}  // namespace

void WriteFeeTierMembers(JsonWriter& json, const FeeTierInfo& tier) {
  json.Field("tier", tier.tier);
  json.Field("asset", tier.asset.name);
  json.Field("volume", tier.volume);
  json.DecimalField("makerFee", tier.maker_fee_ppm, kPpmScale);
  json.DecimalField("takerFee", tier.taker_fee_ppm, kPpmScale);
}

AdminAction MakeFeeTier(const ActionRequest& request, ParameterReader& reader,
                        const ReferenceData& reference) {
  FeeTierInfo tier;
  tier.tier = static_cast<int>(MandatoryInteger(reader, "tier", 1, kHighestTier));
  const AssetInfo* const asset = ReadAsset(reader, reference, "asset");
  tier.volume = MandatoryInteger(reader, "volume", 0, limits::kMaxAmount);
  const bool maker = SetFee(reader, "makerFee", tier.maker_fee_ppm);
  const bool taker = SetFee(reader, "takerFee", tier.taker_fee_ppm);
  if (tier.volume != 0 && !(maker && taker)) {
    static_cast<void>(reader.Mandatory(maker ? "takerFee" : "makerFee"));
  }
  if (reader.failed()) {
    return {};
  }
  tier.asset = *asset;
  AdminAction action = OneStep(request, AdminCommand::SetFeeTier(tier, request.id),
                               "fee tier " + std::to_string(tier.tier));
  action.write_response = [tier](JsonWriter& json, const std::vector<StepOutcome>&) {
    WriteFeeTierMembers(json, tier);
  };
  return action;
}

AdminAction MakeAccountFees(const ActionRequest& request, ParameterReader& reader) {
  const AccountId account = ReadAccountId(reader);
  const bool is_standard = reader.Boolean("standard").value_or(false);
  AccountFees fees{.of_futures = reader.Boolean("futures").value_or(false)};
  if (fees.of_futures && reader.rules() < kRulesOfFuturesFees) {
    reader.Fail(MakeAdminError(AdminErrorKind::kUnderOlderRules));
  }
  const auto removal =
      fees.of_futures ? sbe::AccountTerm::NO_FUTURES_FEES : sbe::AccountTerm::NO_FEES;
  if (is_standard) {
    reader.Forbid("makerFee");
    reader.Forbid("takerFee");
  } else {
    static_cast<void>(reader.Mandatory("makerFee"));
    static_cast<void>(reader.Mandatory("takerFee"));
    static_cast<void>(SetFee(reader, "makerFee", fees.maker_ppm));
    static_cast<void>(SetFee(reader, "takerFee", fees.taker_ppm));
  }
  AdminAction action =
      OneStep(request,
              is_standard ? AdminCommand::SetAccountTerm(account, removal, request.id)
                          : AdminCommand::SetAccountFees(account, fees, request.id),
              NameOf(account));
  action.write_response = [account, is_standard, fees](JsonWriter& json,
                                                       const std::vector<StepOutcome>&) {
    json.Field("accountId", account.value());
    if (fees.of_futures) {
      json.Field("futures", true);
    }
    if (is_standard) {
      json.Field("standard", true);
    } else {
      json.DecimalField("makerFee", fees.maker_ppm, kPpmScale);
      json.DecimalField("takerFee", fees.taker_ppm, kPpmScale);
    }
  };
  return action;
}

AdminAction MakeTradeGroup(const ActionRequest& request, ParameterReader& reader) {
  const AccountId account = ReadAccountId(reader);
  const auto group =
      static_cast<std::uint32_t>(MandatoryInteger(reader, "tradeGroupId", 0, UINT32_MAX));
  AdminAction action =
      OneStep(request, AdminCommand::SetTradeGroup(account, group, request.id), NameOf(account));
  action.write_response = [account, group](JsonWriter& json, const std::vector<StepOutcome>&) {
    json.Field("accountId", account.value());
    json.Field("tradeGroupId", group);
  };
  return action;
}

AdminAction MakeCancelOrders(const ActionRequest& request, ParameterReader& reader) {
  return OnBehalfOf(ReadAccountId(reader), AdminCommand::CancelAll(request.id), "cancelledOrders");
}

AdminAction MakeClosePositions(const ActionRequest& request, ParameterReader& reader) {
  return OnBehalfOf(ReadAccountId(reader),
                    AdminCommand::Of<sbe::ClosePositions>(request.id, [](const auto& /*codec*/) {}),
                    "remainingPositions");
}

}  // namespace lockstep
