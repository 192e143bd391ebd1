#include "admin/actions/second_operator_rule.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <string_view>

#include "admin/actions/action_commands.h"
#include "admin/actions/admin_action.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/admin_requests.h"
#include "admin/api/admin_endpoint.h"
#include "auth/key_store.h"
#include "base/ascii.h"
#include "base/limits.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_view.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/ledger/payment_parameters.h"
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

// Whether the parameter signs a request or makes it unique, so that each operator's differs.
bool IsOfSender(std::string_view name) {
  return name == "signature" || name == "timestamp" || name == "nonce" || name == "recvWindow" ||
         name == "signedRoute";
}

// Returns no asset if the command moves none of the operator's money.
AssetId AssetMovedBy(std::span<const std::byte> command) {
  switch (ReadMessageHeader(command).template_id) {
    case sbe::Deposit::sbeTemplateId():
      return AssetId(Decode<sbe::Deposit>(command).asset());
    case sbe::Withdraw::sbeTemplateId():
      return AssetId(Decode<sbe::Withdraw>(command).asset());
    case sbe::CollectFunds::sbeTemplateId():
      return AssetId(Decode<sbe::CollectFunds>(command).asset());
    case sbe::CreditDeposit::sbeTemplateId():
      return AssetId(Decode<sbe::CreditDeposit>(command).asset());
    case sbe::CreditExactDeposit::sbeTemplateId():
      return AssetId(Decode<sbe::CreditExactDeposit>(command).asset());
    case sbe::ReverseDeposit::sbeTemplateId():
      return AssetId(Decode<sbe::ReverseDeposit>(command).asset());
    case sbe::TimelineStep::sbeTemplateId():
      return AssetId(Decode<sbe::TimelineStep>(command).asset());
    default:
      return {};
  }
}

bool IsProgram(const AdminEndpoint& endpoint, std::uint32_t permissions) {
  return (permissions & kPermissionRelay) != 0 ||
         ((permissions & kPermissionAdmin) == 0 &&
          (permissions & endpoint.roles & kPermissionCustody) != 0);
}

// Each log counts for itself, so only one of them may grant the day's threshold.
bool KeepsTotals(const PartitionView* partition) {
  if (partition == nullptr) {
    return true;
  }
  const auto state = partition->state();
  if (state == nullptr || state->map().clusters.empty()) {
    return false;
  }
  const PartitionMap& map = state->map();
  return partition->own() ==
         (map.custody_cluster.empty() ? map.clusters.front().name : map.custody_cluster);
}

// The lost entries may have used up the day's threshold, and the funds may have left since.
bool MayLackTotals(const SecondOperatorRule::Request& request) {
  return request.timeline.id != 0 &&
         request.timeline.began_ns / kNsPerDay >= request.received_ns / kNsPerDay;
}

// Rounds down to the asset's scale.
std::int64_t ThresholdUnits(std::string_view text, int scale) {
  if (const std::size_t point = text.find('.'); point != std::string_view::npos) {
    text = text.substr(0, scale == 0 ? point : point + 1 + static_cast<std::size_t>(scale));
  }
  std::int64_t units = 0;
  return ParseDecimal(text, scale, units) == DecimalError::kOutOfRange ? limits::kMaxAmount : units;
}

bool OnlySuspends(ParameterReader& reader, const ReferenceData& reference) {
  const AssetInfo* const asset = ReadAsset(reader, reference, "asset");
  return asset != nullptr &&
         reference.FindTerms(asset->id, ReadNetwork(reader).view()) != nullptr &&
         std::ranges::all_of(reader.parameters().all(), [&](const Parameter& parameter) {
           const std::string_view name = parameter.name;
           return name == "asset" || name == "network" || IsOfSender(name) ||
                  (name.ends_with("Enable") && reader.Boolean(name) == false);
         });
}

ActionHash HashOfBytes(std::span<const std::byte> bytes) {
  static_assert(sizeof(ActionHash) == crypto_generichash_BYTES_MIN);
  ActionHash hash{};
  crypto_generichash(reinterpret_cast<unsigned char*>(hash.data()), sizeof(hash),
                     reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), nullptr,
                     0);
  return hash;
}

// Puts the action's only command under the rule. Its hash covers everything but the CommandHeader.
void StampAction(AdminAction& action, AccountId person, std::int64_t threshold,
                 std::uint64_t timeline, ParameterReader& reader) {
  AdminCommand& command = action.steps.front().command;
  const ActionHash hash = HashOfBytes(
      command.bytes().subspan(kMessageHeaderBytes + sbe::CommandHeader::encodedLength()));
  const OperatorStamp stamp{
      .main_account = person.value(),
      .threshold = threshold,
      .action = hash[0] ^ ReadMessageHeader(command.bytes()).template_id ^ timeline,
      .action_high = hash[1]};
  const std::size_t bytes = reader.rules() < kRulesOfApprovedActions
                                ? offsetof(OperatorStamp, action_high)
                                : sizeof(stamp);
  if (!command.AppendRecord(std::as_bytes(std::span(&stamp, 1)).first(bytes))) {
    return reader.Fail(ErrorKind::kInvalidParameter, "externalId");
  }
  action.explain = [other = action.explain](const StepOutcome& outcome) -> std::optional<ApiError> {
    if (outcome.reason == sbe::RejectReason::NEEDS_OTHER_APPROVER) {
      return NeedsSecondOperator();
    }
    return other ? other(outcome) : std::nullopt;
  };
}

// Begins the action with the step that asks for the second operator.
void RequireApproval(AdminAction& action, const SecondOperatorRule::Request& request,
                     AccountId person, ParameterReader& reader) {
  if (reader.rules() < kRulesOfApprovedActions) {
    return reader.Fail(MakeAdminError(AdminErrorKind::kUnderOlderRules));
  }
  const ActionHash hash = HashOfRequest(request.endpoint.action, reader.parameters());
  const OperatorStamp stamp{.main_account = person.value(),
                            .action = hash[0] ^ request.timeline.id,
                            .action_high = hash[1]};
  // The log replays a known id's result. A reused nonce must not replay another action's approval.
  const RequestId& id = request.sender.request_id;
  AdminCommand approval = AdminCommand::Of<sbe::ApproveAction>(
      {.high = id.high ^ hash[1], .low = id.low ^ hash[0]}, [](auto& /*codec*/) {});
  static_cast<void>(approval.AppendRecord(std::as_bytes(std::span(&stamp, 1))));
  action.steps.insert(action.steps.begin(),
                      {.command = approval, .account = request.sender.account});
  action.begins_with_approval = true;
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

void SecondOperatorRule::Apply(AdminAction& action, const Request& request,
                               ParameterReader& reader) const {
  const AdminEndpoint& endpoint = request.endpoint;
  const ReferenceData& reference = request.reference;
  if (endpoint.moves_value == MovesValue::kNever ||
      IsProgram(endpoint, request.sender.permissions)) {
    return;
  }
  const AccountId person = request.keys.MainAccountOf(request.sender.account);
  const bool is_on = separates_duties || !thresholds.empty();
  // The lost entries may have used up a waiting request, so a request counts only in its timeline.
  const std::uint64_t timeline = separates_duties ? request.timeline.id : 0;
  // An import moves many assets at once. Its approval lasts, so that one operator can repeat it.
  if (endpoint.id == AdminEndpointId::kApproveImport) {
    return is_on ? StampAction(action, person, 0, timeline, reader) : void();
  }
  if (separates_duties && endpoint.moves_value == MovesValue::kUncounted) {
    return OnlyStops(endpoint.id, reader, reference)
               ? void()
               : RequireApproval(action, request, person, reader);
  }
  if (action.steps.size() != 1) {
    return;
  }
  const auto command = action.steps.front().command.bytes();
  const AssetId id = AssetMovedBy(command);
  const AssetInfo* const asset = reference.FindAsset(id);
  if (asset == nullptr) {
    // This loop may not have heard yet of an asset that the engine knows.
    if (!id.IsNone() && is_on) {
      reader.Fail(ErrorKind::kInvalidParameter, "assetId");
    }
    return;
  }
  // Without ADMIN, the command is a collection.
  const bool is_admin = (request.sender.permissions & kPermissionAdmin) != 0;
  const bool pays_sender =
      !is_admin && request.keys.MainAccountOf(AccountId(TargetAccountOf(command))) == person;
  if (!is_on && !pays_sender && (is_admin || finance_collects_alone)) {
    return;
  }
  if (reference.rules() < kRulesOfSecondOperator) {
    return reader.Fail(MakeAdminError(AdminErrorKind::kUnderOlderRules));
  }
  auto listed = thresholds.find(asset->name);
  for (const std::string& former : reference.FormerNames(id) | std::views::reverse) {
    listed = listed != thresholds.end() ? listed : thresholds.find(former);
  }
  const bool has_threshold =
      !pays_sender && listed != thresholds.end() &&
      (!separates_duties || (KeepsTotals(request.partition) && !MayLackTotals(request)));
  StampAction(action, person, has_threshold ? ThresholdUnits(listed->second, asset->scale) : 0,
              timeline, reader);
}

bool OnlyStops(AdminEndpointId endpoint, ParameterReader& reader, const ReferenceData& reference) {
  switch (endpoint) {
    case AdminEndpointId::kAccountStatus:
      return reader.Optional("status") == "DISABLED" || reader.Optional("status") == "RESTRICTED";
    case AdminEndpointId::kTimelineStep:
      return reader.Optional("step") == "BEGIN" || reader.Optional("step") == "HOLD";
    case AdminEndpointId::kSetCustodyTerms:
      return OnlySuspends(reader, reference);
    default:
      return false;
  }
}

ActionHash HashOfRequest(std::string_view action, const Parameters& parameters) {
  std::map<std::string_view, std::string_view> sorted;
  for (const Parameter& parameter : parameters.all()) {
    if (!IsOfSender(parameter.name)) {
      sorted.emplace(parameter.name, parameter.value);
    }
  }
  std::string text(action);
  for (const auto& [name, value] : sorted) {
    text += fmt::format(" {}:{}{}:{}", name.size(), name, value.size(), value);
  }
  return HashOfBytes(AsBytes(text));
}

ApiError NeedsSecondOperator() {
  ApiError error = MakeAdminError(AdminErrorKind::kNeedsOtherApprover);
  error.message =
      "This action needs two operators, and nothing has moved yet. It executes when another "
      "operator sends the same request, today or tomorrow (UTC).";
  return error;
}

}  // namespace lockstep
