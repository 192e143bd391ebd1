#include "admin/money_reads.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/actions/admin_requests.h"
#include "admin/actions/custody_actions.h"
#include "admin/api/admin_endpoint.h"
#include "admin/risk_report.h"
#include "auth/permission_names.h"
#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/ledger/ledger_requests.h"
#include "gateway/ledger/payment_parameters.h"
#include "history/api/history.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/custody.h"
#include "protocol/decimal.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

std::string_view StateName(const Payment& payment) {
  return sbe::PaymentState::c_str(sbe::PaymentState::get(payment.state));
}

void WriteAllTerms(JsonWriter& json, const ReferenceData& reference,
                   const QueryResponse& response) {
  json.Objects(response.custody.terms, [&](const CustodyRows::Terms& row) {
    const AssetId asset(row.terms.asset);
    WriteTermsMembers(json, reference.assets().at(asset), reference.WithAssetLimits(row.terms),
                      reference.RulesOf(asset, row.terms.network));
    json.Field("unusedAddresses", row.unused_addresses);
  });
}

void WriteHouseFunds(JsonWriter& json, const ReferenceData& reference,
                     const QueryResponse& response) {
  json.BeginObject();
  json.ObjectsField("funds", response.custody.funds, [&](const CustodyRows::Fund& fund) {
    const AssetInfo& asset = reference.assets().at(fund.asset);
    json.Field("book", sbe::LedgerBook::c_str(fund.book));
    json.Field("asset", asset.name);
    if (const SymbolInfo* const contract = reference.FindSymbol(fund.contract)) {
      json.Field("symbol", contract->name);
    }
    json.DecimalField("balance", fund.balance, asset.scale);
    json.DecimalField("collectable", fund.collectable, asset.scale);
  });
  json.EndObject();
}

void WriteWithdrawalMembers(JsonWriter& json, const ReferenceData& reference,
                            const Payment& withdrawal) {
  const AssetInfo& asset = reference.assets().at(AssetId(withdrawal.asset));
  json.Field("id", withdrawal.id);
  json.Field("accountId", withdrawal.account);
  json.Field("asset", asset.name);
  WriteAddressMembers(json, withdrawal.address);
  json.DecimalField("amount", withdrawal.amount, asset.scale);
  json.DecimalField("fee", withdrawal.fee, asset.scale);
  json.Field("state", StateName(withdrawal));
  json.Field("approvalsMissing", int{withdrawal.approvals_missing});
  json.Field("claimant",
             withdrawal.state == sbe::PaymentState::CLAIMED ? withdrawal.counterparty : 0);
  json.TimeField("time", withdrawal.created_ns);
}

void WriteUncreditedFunds(JsonWriter& json, const ReferenceData& reference, const KeyStore& keys,
                          const CustodyRows& rows) {
  std::vector<CustodyRows::Balance> totals;
  std::vector<CustodyRows::Balance> shortfalls;
  for (const CustodyRows::Balance& row : rows.balances) {
    (row.account.IsNone() ? totals : shortfalls).push_back(row);
  }
  json.ObjectsField("assets", totals, [&](const CustodyRows::Balance& row) {
    const AssetInfo& asset = reference.assets().at(row.asset);
    json.Field("asset", asset.name);
    json.DecimalField("held", row.amounts.held, asset.scale);
    json.Field("dust", ExactAmountText({row.amounts.dust_units, row.amounts.dust}, asset.scale));
    json.DecimalField("shortfall", row.amounts.shortfall, asset.scale);
  });
  json.ObjectsField("shortfalls", shortfalls, [&](const CustodyRows::Balance& row) {
    const AssetInfo& asset = reference.assets().at(row.asset);
    json.Field("accountId", row.account.value());
    json.Field("asset", asset.name);
    json.DecimalField("amount", row.amounts.shortfall, asset.scale);
    json.Field("frozen", row.status != DebtorStatus::kActive);
    json.Field("restricted", row.status == DebtorStatus::kRestricted);
    const AccountId main_account = keys.MainAccountOf(row.account);
    std::vector<AccountId> others = keys.SubAccountsOf(main_account);
    others.push_back(main_account);
    std::erase(others, row.account);
    json.ObjectsField("otherAccounts", others,
                      [&](AccountId other) { json.Field("accountId", other.value()); });
  });
  json.ObjectsField("deposits", rows.deposits, [&](const Payment& deposit) {
    const AssetInfo& asset = reference.assets().at(AssetId(deposit.asset));
    json.Field("id", deposit.id);
    json.Field("externalId", deposit.external_id.view());
    json.Field("accountId", deposit.account);
    json.Field("asset", asset.name);
    WriteAddressMembers(json, deposit.address);
    json.DecimalField("amount", deposit.amount, asset.scale);
    json.TimeField("time", deposit.created_ns);
  });
}

void WriteAccountRow(JsonWriter& json, const ReferenceData& reference, const AccountRow& row) {
  json.Field("accountId", row.account.value());
  json.Field("status", sbe::AccountStatus::c_str(row.status));
  json.ObjectsField("balances", row.balances, [&](const AssetBalance& balance) {
    const AssetInfo& asset = reference.assets().at(balance.asset);
    json.Field("asset", asset.name);
    json.DecimalField("free", balance.free, asset.scale);
    json.DecimalField("locked", balance.locked, asset.scale);
  });
}

void ListAccounts(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
                  EngineQueries& queries) {
  const auto from = static_cast<std::uint64_t>(reader.Integer("from").value_or(0));
  const bool only_disabled = reader.Boolean("disabled").value_or(false);
  const auto respond = [call, from, &reference](const QueryResponse& response) {
    call.SendObject([&](JsonWriter& json) {
      json.ObjectsField("accounts", response.accounts,
                        [&](const AccountRow& row) { WriteAccountRow(json, reference, row); });
      if (response.more) {
        json.Field("next", from + response.rows);
      }
    });
  };
  if (ValidateParameters(call, reader) &&
      !queries.QueryAccountList(from, only_disabled, call.received_ns, respond)) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void ShowOperator(const ApiCall& call, ParameterReader& reader, std::string_view cluster) {
  if (ValidateParameters(call, reader)) {
    call.SendObject([&](JsonWriter& json) {
      json.Field("accountId", call.identity.account.value());
      json.ListField("permissions", PermissionNames(call.identity.permissions));
      json.Field("cluster", cluster);
    });
  }
}

}  // namespace

bool MoneyReads::TryHandle(AdminEndpointId endpoint, const ApiCall& call, ParameterReader& reader) {
  const std::string cluster = deps_.partition == nullptr ? "" : deps_.partition->own();
  switch (endpoint) {
    case AdminEndpointId::kCustodyTerms:
      AskEngine(call, reader, QueryKind::kCustodyTerms, 0, WriteAllTerms);
      return true;
    case AdminEndpointId::kHouseFunds:
      AskEngine(call, reader, QueryKind::kHouseFunds, 0, WriteHouseFunds);
      return true;
    case AdminEndpointId::kAccountList:
      ListAccounts(call, reader, deps_.shared.reference, queries_);
      return true;
    case AdminEndpointId::kRiskReport:
      ShowRisk(call, reader, deps_.shared.reference, queries_);
      return true;
    case AdminEndpointId::kOperator:
      ShowOperator(call, reader, cluster);
      return true;
    case AdminEndpointId::kWithdrawals:
      Withdrawals(call, reader);
      return true;
    case AdminEndpointId::kUncreditedFunds:
      UncreditedFunds(call, reader);
      return true;
    case AdminEndpointId::kLedger: {
      const auto account =
          reader.Has("accountId") ? std::optional(ReadAccountId(reader)) : std::nullopt;
      AskHistory(call, reader, ReadStatementRequest(reader, account, cluster));
      return true;
    }
    case AdminEndpointId::kTrialBalance:
      AskHistory(call, reader, ReadTrialBalanceRequest(reader, cluster));
      return true;
    default:
      return false;
  }
}

void MoneyReads::Withdrawals(const ApiCall& call, ParameterReader& reader) {
  const std::string state(reader.Optional("state").value_or(""));
  if (!state.empty() && state != "HELD" && state != "APPROVED" && state != "CLAIMED") {
    reader.Fail(ErrorKind::kInvalidParameter, "state");
  }
  const auto from = static_cast<std::uint64_t>(reader.Integer("from").value_or(0));
  const auto write = [state, from](JsonWriter& json, const ReferenceData& reference,
                                   const QueryResponse& response) {
    std::vector<Payment> rows = response.custody.withdrawals;
    std::erase_if(rows,
                  [&](const Payment& row) { return !state.empty() && StateName(row) != state; });
    std::ranges::sort(rows, {}, &Payment::id);
    json.BeginObject();
    json.ObjectsField("withdrawals", rows,
                      [&](const Payment& row) { WriteWithdrawalMembers(json, reference, row); });
    if (response.more) {
      json.Field("next", from + response.rows);
    }
    json.EndObject();
  };
  AskEngine(call, reader, QueryKind::kWithdrawals, from, write);
}

void MoneyReads::UncreditedFunds(const ApiCall& call, ParameterReader& reader) {
  const auto from = static_cast<std::uint64_t>(reader.Integer("from").value_or(0));
  const bool only_shortfalls = reader.Boolean("onlyShortfalls").value_or(false);
  const auto write = [this, from](JsonWriter& json, const ReferenceData& reference,
                                  const QueryResponse& response) {
    json.BeginObject();
    WriteUncreditedFunds(json, reference, deps_.keys, response.custody);
    if (response.more) {
      json.Field("next", from + response.rows);
    }
    json.EndObject();
  };
  AskEngine(call, reader, only_shortfalls ? QueryKind::kShortfalls : QueryKind::kUncredited, from,
            write);
}

void MoneyReads::AskEngine(const ApiCall& call, ParameterReader& reader, QueryKind kind,
                           std::uint64_t skip, Write write) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto respond = [this, call, write = std::move(write)](const QueryResponse& response) {
    call.SendJson([&](JsonWriter& json) { write(json, deps_.shared.reference, response); });
  };
  const bool is_sent = queries_.QueryCustody(kind, AccountId(), skip, call.received_ns, respond);
  if (!is_sent) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void MoneyReads::AskHistory(const ApiCall& call, ParameterReader& reader,
                            BooksLookup lookup) const {
  if (deps_.read_history == nullptr) {
    reader.Fail(ErrorKind::kUnsupportedOperation);
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  deps_.read_history([&loop = deps_.trading, reply = call.reply,
                      lookup = std::move(lookup)](const HistoryView& view) mutable {
    ApiResponse response = lookup(view);
    if (!view.status().ok()) {
      response = ErrorResponse(MakeError(ErrorKind::kDisconnected));
    }
    // The reply is moved, so that the loop destroys it.
    loop.Post([reply = std::move(reply), response = std::move(response)]() mutable {
      reply->Send(std::move(response));
    });
  });
}

}  // namespace lockstep
