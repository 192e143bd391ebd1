#include "admin/actions/admin_action.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "admin/actions/account_actions.h"
#include "admin/actions/action_commands.h"
#include "admin/actions/admin_enum_names.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/admin_json.h"
#include "admin/actions/admin_requests.h"
#include "admin/actions/custody_actions.h"
#include "admin/actions/listing_actions.h"
#include "admin/actions/migration_actions.h"
#include "admin/actions/timeline_routes.h"
#include "admin/actions/transfer_actions.h"
#include "admin/api/admin_endpoint.h"
#include "base/strong_id.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

using Outcomes = std::vector<StepOutcome>;

AdminAction MakeCreateAsset(const ActionRequest& request, ParameterReader& reader,
                            const ReferenceData& reference) {
  const AssetInfo asset = ReadNewAsset(reader, reference);
  if (reader.failed()) {
    return {};
  }
  AdminAction action = OneStep(request, AdminCommand::CreateAsset(asset, request.id), asset.name);
  action.write_response = [&reference, name = asset.name](JsonWriter& json, const Outcomes&) {
    if (const AssetInfo* const created = reference.FindAsset(name)) {
      WriteAssetMembers(json, *created);
    }
  };
  action.explain = [&reference, name = asset.name](const StepOutcome& outcome) {
    return ExplainFormerName(outcome, reference, name);
  };
  return action;
}

// An engine sees only its own wallets, so a transfer to another cluster would evade the limit. A
// limit that the symbol already has may stay.
void CheckMaxPosition(const ActionRequest& request, ParameterReader& reader,
                      const SymbolRules& rules, std::int64_t old_lots) {
  const std::int64_t lots = rules.filters.limits.max_position;
  if (request.partition != nullptr && !request.allows_max_position_per_cluster && lots != 0 &&
      lots != old_lots) {
    reader.Fail(MakeAdminError(AdminErrorKind::kInvalidDefinition,
                               "maxPosition cannot count balances on other clusters. To accept "
                               "that, set [customers] max_position_per_cluster = true"));
  }
}

AdminAction MakeCreateSymbol(const ActionRequest& request, ParameterReader& reader,
                             const ReferenceData& reference) {
  const NewSymbol symbol = ReadNewSymbol(reader, reference);
  CheckMaxPosition(request, reader, symbol.rules, 0);
  if (reader.failed()) {
    return {};
  }
  AdminAction action =
      OneStep(request, AdminCommand::CreateSymbol(symbol, request.id), symbol.name);
  action.write_response = [&reference, name = symbol.name](JsonWriter& json, const Outcomes&) {
    if (const SymbolInfo* const created = reference.FindSymbol(name)) {
      WriteSymbolMembers(json, *created);
    }
  };
  return action;
}

AdminAction MakeSymbolStatus(const ActionRequest& request, ParameterReader& reader,
                             const ReferenceData& reference) {
  const StatusRequest parsed = ReadSymbolStatus(reader, reference);
  if (reader.failed()) {
    return {};
  }
  AdminAction action;
  std::vector<std::string> names;
  for (const SymbolInfo* symbol : parsed.symbols) {
    // While all markets are halted, a symbol is not closed at its delisting time.
    if (reader.Has("from") && symbol->delist_ns != 0 && symbol->delist_ns <= request.received_ns) {
      continue;
    }
    // A retry with `from` selects fewer symbols, so a step is numbered by its symbol.
    const std::size_t step = reader.Has("from") ? symbol->id.value() : action.steps.size();
    action.steps.push_back({.command = AdminCommand::SetSymbolStatus(symbol->id, parsed.status,
                                                                     StepId(request.id, step)),
                            .account = request.account});
    names.push_back(symbol->name);
  }
  action.write_response = [status = parsed.status, names = std::move(names)](JsonWriter& json,
                                                                             const Outcomes&) {
    json.Field("status", ToAdminName(status));
    json.ListField("symbols", names);
  };
  action.explain = ExplainDelisted;
  return action;
}

AdminAction MakeRules(const ActionRequest& request, ParameterReader& reader,
                      const RulesRequest& parsed) {
  if (parsed.symbol == nullptr) {
    return {};
  }
  CheckMaxPosition(request, reader, parsed.rules, parsed.symbol->filters.limits.max_position);
  if (reader.failed()) {
    return {};
  }
  AdminAction action =
      OneStep(request, AdminCommand::SetSymbolRules(parsed.symbol->id, parsed.rules, request.id),
              parsed.symbol->name);
  action.replaces = parsed.symbol->name;
  action.write_response = [symbol = parsed.symbol](JsonWriter& json, const Outcomes&) {
    WriteSymbolMembers(json, *symbol);
  };
  return action;
}

AdminAction MakeCreateAccount(const ActionRequest& request, ParameterReader& reader) {
  const AccountId account = ReadAccountId(reader);
  AdminAction action = OneStep(request, AdminCommand::CreateAccount(account, request.id),
                               "account " + std::to_string(account.value()));
  action.write_response = [account](JsonWriter& json, const Outcomes&) {
    json.Field("accountId", account.value());
    json.Field("status", ToAdminName(sbe::AccountStatus::ACTIVE));
  };
  return action;
}

// Disabling an account cancels all its orders: the cancel follows immediately, and the account
// cannot place an order in between.
AdminAction MakeAccountStatus(const ActionRequest& request, ParameterReader& reader) {
  const AccountId account = ReadAccountId(reader);
  const auto status = ReadAccountStatus(reader);
  AdminAction action = OneStep(request, AdminCommand::SetAccountStatus(account, status, request.id),
                               "account " + std::to_string(account.value()));
  const bool cancels = status == sbe::AccountStatus::DISABLED;
  if (cancels) {
    action.steps.push_back(
        {.command = AdminCommand::CancelAll(StepId(request.id, 1)), .account = account});
  }
  action.write_response = [account, status, cancels](JsonWriter& json, const Outcomes& outcomes) {
    json.Field("accountId", account.value());
    json.Field("status", ToAdminName(status));
    if (cancels) {
      json.Field("cancelledOrders", outcomes.back().count);
    }
  };
  return action;
}

AdminAction MakeBalanceAdjustment(const ActionRequest& request, ParameterReader& reader,
                                  const ReferenceData& reference) {
  const BalanceAdjustment adjustment = ReadBalanceAdjustment(reader, reference);
  if (reader.failed()) {
    return {};
  }
  AdminAction action = OneStep(request,
                               request.endpoint == AdminEndpointId::kDeposit
                                   ? AdminCommand::Deposit(adjustment, request.id)
                                   : AdminCommand::Withdraw(adjustment, request.id),
                               "account " + std::to_string(adjustment.account.value()));
  action.write_response = [adjustment, asset = *adjustment.asset](JsonWriter& json,
                                                                  const Outcomes& outcomes) {
    const StepOutcome& outcome = outcomes.front();
    json.Field("accountId", adjustment.account.value());
    json.Field("asset", asset.name);
    json.DecimalField("amount", adjustment.amount, asset.scale);
    json.Field("source", adjustment.source);
    json.Field("number", adjustment.number);
    json.Field("alreadyApplied", outcome.already_applied || outcome.replayed);
    if (outcome.balance) {
      json.DecimalField("free", outcome.balance->free, asset.scale);
      json.DecimalField("locked", outcome.balance->locked, asset.scale);
    }
  };
  return action;
}

}  // namespace

AdminAction OneStep(const ActionRequest& request, const AdminCommand& command, std::string what) {
  AdminAction action;
  action.steps.push_back({.command = command, .account = request.account});
  action.what = std::move(what);
  return action;
}

AdminAction MakeAction(const ActionRequest& request, ParameterReader& reader,
                       const ReferenceData& reference) {
  switch (request.endpoint) {
    case AdminEndpointId::kCreateAsset:
      return MakeCreateAsset(request, reader, reference);
    case AdminEndpointId::kCreateSymbol:
      return MakeCreateSymbol(request, reader, reference);
    case AdminEndpointId::kSymbolStatus:
      return MakeSymbolStatus(request, reader, reference);
    case AdminEndpointId::kSymbolFilters:
      return MakeRules(request, reader, ReadFilters(reader));
    case AdminEndpointId::kSymbolFees:
      return MakeRules(request, reader, ReadFees(reader));
    case AdminEndpointId::kCreateAccount:
      return MakeCreateAccount(request, reader);
    case AdminEndpointId::kAccountStatus:
      return MakeAccountStatus(request, reader);
    case AdminEndpointId::kDeposit:
    case AdminEndpointId::kWithdraw:
      return MakeBalanceAdjustment(request, reader, reference);
    case AdminEndpointId::kTransfer:
      return MakeTransfer(request, reader, reference);
    case AdminEndpointId::kShortfalls:
      return MakeShortfallStep(request, reader);
    case AdminEndpointId::kTransfersOut:
      return MakeTransfersOut(request, reader);
    case AdminEndpointId::kTransfersIn:
      return MakeTransfersIn(request, reader);
    case AdminEndpointId::kTransfersEnd:
      return MakeTransfersEnd(request, reader);
    case AdminEndpointId::kFeeTier:
      return MakeFeeTier(request, reader, reference);
    case AdminEndpointId::kAccountFees:
      return MakeAccountFees(request, reader);
    case AdminEndpointId::kTradeGroup:
      return MakeTradeGroup(request, reader);
    case AdminEndpointId::kContract:
      return MakeContract(request, reader);
    case AdminEndpointId::kDelistContract:
      return MakeContractDelisting(request, reader);
    case AdminEndpointId::kSymbolDelisting:
      return MakeSpotDelisting(request, reader);
    case AdminEndpointId::kRenameAsset:
      return MakeRenaming(request, reader, reference);
    case AdminEndpointId::kMigrationStep:
      return MakeMigrationStep(request, reader);
    case AdminEndpointId::kMigrationImport:
      return MakeMigrationImport(request, reader);
    case AdminEndpointId::kTimelineStep:
      return MakeTimelineStep(request, reader);
    case AdminEndpointId::kCancelOrders:
      return MakeCancelOrders(request, reader);
    case AdminEndpointId::kClosePositions:
      return MakeClosePositions(request, reader);
    default:
      return MakeCustodyAction(request, reader, reference);
  }
}

}  // namespace lockstep
