#include "admin/actions/second_operator_rule.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <string_view>

#include "admin/actions/action_commands.h"
#include "admin/actions/admin_action.h"
#include "admin/actions/admin_error.h"
#include "auth/key_store.h"
#include "base/ascii.h"
#include "base/limits.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "lockstep_sbe/CommandHeader.h"
#include "protocol/commands.h"
#include "protocol/decimal.h"
#include "protocol/entry.h"
#include "protocol/operator_stamp.h"
#include "protocol/permissions.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// Returns no asset if the command moves none of the operator's money.
AssetId AssetMovedBy(std::span<const std::byte> command, bool is_admin) {
  switch (ReadMessageHeader(command).template_id) {
    case sbe::Deposit::sbeTemplateId():
      return AssetId(Decode<sbe::Deposit>(command).asset());
    case sbe::Withdraw::sbeTemplateId():
      return AssetId(Decode<sbe::Withdraw>(command).asset());
    case sbe::CollectFunds::sbeTemplateId():
      return AssetId(Decode<sbe::CollectFunds>(command).asset());
    case sbe::CreditDeposit::sbeTemplateId():  // from an ADMIN, it is a manual credit too
      return is_admin ? AssetId(Decode<sbe::CreditDeposit>(command).asset()) : AssetId();
    case sbe::CreditExactDeposit::sbeTemplateId():
      return is_admin ? AssetId(Decode<sbe::CreditExactDeposit>(command).asset()) : AssetId();
    case sbe::ReverseDeposit::sbeTemplateId():
      return is_admin ? AssetId(Decode<sbe::ReverseDeposit>(command).asset()) : AssetId();
    case sbe::TimelineStep::sbeTemplateId():
      return AssetId(Decode<sbe::TimelineStep>(command).asset());
    default:
      return {};
  }
}

// Rounds down to the asset's scale.
std::int64_t ThresholdUnits(std::string_view text, int scale) {
  if (const std::size_t point = text.find('.'); point != std::string_view::npos) {
    text = text.substr(0, scale == 0 ? point : point + 1 + static_cast<std::size_t>(scale));
  }
  std::int64_t units = 0;
  return ParseDecimal(text, scale, units) == DecimalError::kOutOfRange ? limits::kMaxAmount : units;
}

// Covers everything but the CommandHeader, so two operators' commands have the same hash.
std::uint64_t HashOfAction(std::span<const std::byte> command) {
  const auto fields = command.subspan(kMessageHeaderBytes + sbe::CommandHeader::encodedLength());
  std::array<unsigned char, crypto_generichash_BYTES_MIN> hash{};
  crypto_generichash(hash.data(), hash.size(),
                     reinterpret_cast<const unsigned char*>(fields.data()), fields.size(), nullptr,
                     0);
  std::uint64_t first = 0;
  std::memcpy(&first, hash.data(), sizeof(first));
  return first ^ ReadMessageHeader(command).template_id;
}

void StampAction(AdminAction& action, const OperatorStamp& stamp, ParameterReader& reader) {
  if (!action.steps.front().command.AppendRecord(std::as_bytes(std::span(&stamp, 1)))) {
    return reader.Fail(ErrorKind::kInvalidParameter, "externalId");
  }
  action.explain = [other = action.explain](const StepOutcome& outcome) -> std::optional<ApiError> {
    if (outcome.reason != sbe::RejectReason::NEEDS_OTHER_APPROVER) {
      return other ? other(outcome) : std::nullopt;
    }
    ApiError error = MakeAdminError(AdminErrorKind::kNeedsOtherApprover);
    error.message =
        "This action needs two operators, and nothing has moved yet. It executes when another "
        "operator sends the same request, today or tomorrow (UTC).";
    return error;
  };
}

}  // namespace

Result<SecondOperatorRule::Thresholds> SecondOperatorRule::Parse(std::string_view list) {
  Thresholds thresholds;
  while (!Trimmed(list).empty()) {
    const std::string_view entry = list.substr(0, list.find(','));
    list.remove_prefix(std::min(entry.size() + 1, list.size()));
    const std::size_t equals = entry.find('=');
    std::string asset(Trimmed(entry.substr(0, equals)));
    std::ranges::transform(asset, asset.begin(), [](char c) {
      return IsLower(c) ? static_cast<char>(c - 'a' + 'A') : c;
    });
    const std::string_view amount =
        equals == std::string_view::npos ? "" : Trimmed(entry.substr(equals + 1));
    std::int64_t units = 0;
    if (asset.empty() || amount.starts_with('-') ||
        ParseDecimal(amount, 0, units) == DecimalError::kMalformed ||
        !thresholds.emplace(asset, amount).second) {
      return Error(StatusCode::kInvalidArgument,
                   "'" + std::string(Trimmed(entry)) + "' is not a new asset with its amount");
    }
  }
  return thresholds;
}

void SecondOperatorRule::Apply(AdminAction& action, const Identity& sender, const KeyStore& keys,
                               const ReferenceData& reference, ParameterReader& reader) const {
  if (action.steps.size() != 1) {
    return;
  }
  AdminCommand& command = action.steps.front().command;
  // An import moves many assets at once, so any threshold makes it need two operators.
  if (ReadMessageHeader(command.bytes()).template_id == sbe::ApproveOpening::sbeTemplateId() &&
      !thresholds.empty()) {
    return StampAction(action,
                       {.main_account = keys.MainAccountOf(sender.account).value(),
                        .action = HashOfAction(command.bytes())},
                       reader);
  }
  const bool is_admin = (sender.permissions & kPermissionAdmin) != 0;
  const AssetId id = AssetMovedBy(command.bytes(), is_admin);
  const AssetInfo* const asset = reference.FindAsset(id);
  if (asset == nullptr) {
    // This loop may not have heard yet of an asset that the engine knows.
    if (!id.IsNone() && !thresholds.empty()) {
      reader.Fail(ErrorKind::kInvalidParameter, "assetId");
    }
    return;
  }
  // Without ADMIN, the command is a collection.
  const AccountId person = keys.MainAccountOf(sender.account);
  const bool pays_sender =
      !is_admin && keys.MainAccountOf(AccountId(TargetAccountOf(command.bytes()))) == person;
  if (thresholds.empty() && !pays_sender && (is_admin || finance_collects_alone)) {
    return;
  }
  if (reference.rules() < kRulesOfSecondOperator) {
    return reader.Fail(MakeAdminError(AdminErrorKind::kUnderOlderRules));
  }
  auto listed = thresholds.find(asset->name);
  for (const std::string& former : reference.FormerNames(id) | std::views::reverse) {
    listed = listed != thresholds.end() ? listed : thresholds.find(former);
  }
  const OperatorStamp stamp{.main_account = person.value(),
                            .threshold = pays_sender || listed == thresholds.end()
                                             ? 0
                                             : ThresholdUnits(listed->second, asset->scale),
                            .action = HashOfAction(command.bytes())};
  StampAction(action, stamp, reader);
}

}  // namespace lockstep
