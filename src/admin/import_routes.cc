#include "admin/import_routes.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "admin/actions/admin_error.h"
#include "admin/actions/admin_requests.h"
#include "admin/opening_plan.h"
#include "base/hex.h"
#include "base/strings.h"
#include "gateway/ledger/address_patterns.h"
#include "gateway/ledger/payment_parameters.h"
#include "lockstep_sbe/ApproveOpening.h"
#include "lockstep_sbe/ChangeDepositAddress.h"
#include "lockstep_sbe/CreditOpening.h"
#include "lockstep_sbe/OpeningFact.h"
#include "lockstep_sbe/SetDepositCutoff.h"
#include "protocol/custody.h"
#include "protocol/query_kind.h"

namespace lockstep {
namespace {

void PutPlan(auto& codec, const PlanHash& plan) {
  std::array<std::uint64_t, 2> words{};
  std::memcpy(words.data(), plan.data(), plan.size());
  codec.planHigh(words[0]).planLow(words[1]);
}

// Reads `rows`, such as "7,BTC,0.5;8,ETH,2". `make(row_reader, id)` builds one row's command from
// parameters with these names; an empty field is an absent parameter.
AdminAction MakeImportBatch(const ActionRequest& request, ParameterReader& reader,
                            const ReferenceData& reference, std::span<const std::string_view> names,
                            const auto& make) {
  const auto rows = SplitAt(reader.Mandatory("rows"), ';');
  AdminAction action;
  for (const std::string_view row : rows) {
    const auto fields = SplitAt(row, ',');
    if (fields.size() != names.size() || rows.size() > kMaxImportBatchRows) {
      reader.Fail(ErrorKind::kInvalidParameter, "rows");
    }
    if (reader.failed()) {
      return {};
    }
    Parameters parameters;
    for (std::size_t i = 0; i < fields.size(); ++i) {
      static_cast<void>(fields[i].empty() || parameters.AddCopy(names[i], fields[i]));
    }
    ParameterReader row_reader(parameters, reference);
    action.steps.push_back({.command = make(row_reader, StepId(request.id, action.steps.size())),
                            .account = request.account});
    if (row_reader.failed()) {
      ApiError error = *row_reader.error();
      error.message = "Row " + std::to_string(action.steps.size()) + ": " + error.message;
      reader.Fail(std::move(error));
    }
  }
  action.what = "a row of the import";
  action.write_response = [](JsonWriter& json, const std::vector<StepOutcome>& outcomes) {
    json.Field("rows", outcomes.size());
  };
  return action;
}

std::optional<ApiError> ExplainOpening(const StepOutcome& outcome) {
  if (outcome.reason != sbe::RejectReason::NEEDS_OTHER_APPROVER &&
      outcome.reason != sbe::RejectReason::PAYMENT_ID_REUSED) {
    return std::nullopt;
  }
  ApiError error = MakeAdminError(outcome.reason, "");
  error.message = outcome.reason == sbe::RejectReason::NEEDS_OTHER_APPROVER
                      ? "These rows are not part of an approved plan."
                      : "An account already has another opening balance in this asset.";
  return error;
}

AdminAction MakeImportApproval(const ActionRequest& request, ParameterReader& reader) {
  PlanHash plan{};
  if (!HexDecode(reader.Mandatory("plan"), plan)) {
    reader.Fail(ErrorKind::kInvalidParameter, "plan");
  }
  const auto fill = [&](auto& codec) { PutPlan(codec, plan); };
  AdminAction action =
      OneStep(request, AdminCommand::Of<sbe::ApproveOpening>(request.id, fill), "plan");
  action.write_response = [plan](JsonWriter& json, const auto& /*outcomes*/) {
    json.Field("plan", HexEncode(plan));
  };
  return action;
}

AdminAction MakeOpeningBalances(const ActionRequest& request, ParameterReader& reader,
                                const ReferenceData& reference) {
  static constexpr std::array<std::string_view, 3> kFields = {"accountId", "asset", "amount"};
  const NetworkName name = MandatoryPaymentText(reader, "name", sizeof(NetworkName));
  const std::string_view rows = reader.Mandatory("rows");
  const auto plan = PlanOfBatch(name.view(), rows, reader.Optional("proof").value_or(""));
  if (!plan) {
    reader.Fail(ErrorKind::kInvalidParameter, "proof");
    return {};
  }
  const auto make = [&](ParameterReader& row, const RequestId& id) {
    const AccountId account = ReadAccountId(row);
    const AssetAmount funds = ReadAssetAmount(row, reference);
    return AdminCommand::Of<sbe::CreditOpening>(id, [&](auto& codec) {
      PutPlan(codec, *plan);
      codec.targetAccount(account.value()).amount(funds.amount);
      codec.asset(funds.asset == nullptr ? 0 : funds.asset->id.value()).putName(name.bytes.data());
    });
  };
  AdminAction action = MakeImportBatch(request, reader, reference, kFields, make);
  action.explain = ExplainOpening;
  return action;
}

AdminAction MakeImportedAddresses(const ActionRequest& request, ParameterReader& reader,
                                  const ReferenceData& reference) {
  static constexpr std::array<std::string_view, 4> kFields = {"accountId", "network", "address",
                                                              "addressTag"};
  const auto make = [&](ParameterReader& row, const RequestId& id) {
    const AccountId account = ReadAccountId(row);
    const PaymentAddress address = ReadPaymentAddress(row, ReadNetwork(row));
    CheckPatterns(row, reference.RulesOf({}, address.network).addresses, address);
    return AdminCommand::Of<sbe::ChangeDepositAddress>(id, [&](auto& codec) {
      codec.targetAccount(account.value());
      PutPaymentAddress(codec, address);
    });
  };
  return MakeImportBatch(request, reader, reference, kFields, make);
}

AdminAction MakeDepositCutoffs(const ActionRequest& request, ParameterReader& reader,
                               const ReferenceData& reference) {
  static constexpr std::array<std::string_view, 1> kFields = {"accountId"};
  const std::int64_t arrived_s = MandatoryInteger(reader, "arrivalSeconds", 1, UINT32_MAX);
  const auto make = [&](ParameterReader& row, const RequestId& id) {
    const AccountId account = ReadAccountId(row);
    return AdminCommand::Of<sbe::SetDepositCutoff>(id, [&](auto& codec) {
      codec.targetAccount(account.value()).arrivalSeconds(static_cast<std::uint32_t>(arrived_s));
    });
  };
  return MakeImportBatch(request, reader, reference, kFields, make);
}

void WriteImportRoom(JsonWriter& json, const ReferenceData& reference,
                     const QueryResponse& response) {
  using Fact = sbe::OpeningFact;
  constexpr std::array<std::pair<Fact::Value, std::string_view>, 5> kPoolNames = {
      {{Fact::ACCOUNT_ROOM, "accounts"},
       {Fact::RECEIPT_ROOM, "receipts"},
       {Fact::ADDRESS_ROOM, "addressRows"},
       {Fact::ASSET_ROOM, "assets"},
       {Fact::SYMBOL_ROOM, "symbols"}}};
  json.Field("rules", reference.rules());
  for (const auto& [fact, name] : kPoolNames) {
    const auto row = std::ranges::find(response.opening, fact, &OpeningRow::fact);
    json.Field(name, row == response.opening.end() ? 0 : row->amount);
  }
  std::vector<OpeningRow> deposits = response.opening;
  std::erase_if(deposits, [](const OpeningRow& row) { return row.fact != Fact::DEPOSIT_ROOM; });
  json.ObjectsField("deposits", deposits, [&](const OpeningRow& row) {
    const AssetInfo& asset = reference.assets().at(row.asset);
    json.Field("asset", asset.name);
    json.DecimalField("amount", row.amount, asset.scale);
  });
}

void WriteImportRows(JsonWriter& json, const ReferenceData& reference, QueryKind kind,
                     const QueryResponse& response) {
  if (kind == QueryKind::kOpeningRoom) {
    WriteImportRoom(json, reference, response);
  } else if (kind == QueryKind::kOpeningBalances) {
    json.ObjectsField("balances", response.opening, [&](const OpeningRow& row) {
      const AssetInfo& asset = reference.assets().at(row.asset);
      json.Field("accountId", row.account.value());
      json.Field("asset", asset.name);
      json.DecimalField("amount", row.amount, asset.scale);
    });
  } else {
    json.ObjectsField("addresses", response.custody.addresses, [&](const auto& row) {
      json.Field("accountId", row.account.value());
      WriteAddressMembers(json, row.address);
    });
  }
}

}  // namespace

bool IsImportAction(AdminEndpointId endpoint) {
  return endpoint == AdminEndpointId::kApproveImport ||
         endpoint == AdminEndpointId::kImportBalances ||
         endpoint == AdminEndpointId::kImportAddresses ||
         endpoint == AdminEndpointId::kImportCutoffs;
}

AdminAction MakeImportAction(const ActionRequest& request, ParameterReader& reader,
                             const ReferenceData& reference) {
  switch (request.endpoint) {
    case AdminEndpointId::kApproveImport:
      return MakeImportApproval(request, reader);
    case AdminEndpointId::kImportBalances:
      return MakeOpeningBalances(request, reader, reference);
    case AdminEndpointId::kImportCutoffs:
      return MakeDepositCutoffs(request, reader, reference);
    default:
      return MakeImportedAddresses(request, reader, reference);
  }
}

void ShowImportState(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
                     EngineQueries& queries) {
  const std::string_view what = reader.Optional("what").value_or("ROOM");
  QueryKind kind = QueryKind::kOpeningRoom;
  std::string_view name;
  if (what == "BALANCES") {
    kind = QueryKind::kOpeningBalances;
    name = reader.Has("name") ? MandatoryPaymentText(reader, "name", sizeof(NetworkName)) : "";
  } else if (what == "ADDRESSES") {
    kind = QueryKind::kDepositAddresses;
  } else if (what != "ROOM") {
    reader.Fail(ErrorKind::kInvalidParameter, "what");
  }
  const auto from = static_cast<std::uint64_t>(
      kind == QueryKind::kOpeningRoom ? 0 : reader.Integer("from").value_or(0));
  const auto respond = [call, kind, from, &reference](const QueryResponse& response) {
    call.SendObject([&](JsonWriter& json) {
      WriteImportRows(json, reference, kind, response);
      if (response.more) {
        json.Field("next", from + response.rows);
      }
    });
  };
  if (ValidateParameters(call, reader) &&
      !queries.QueryOpening(kind, name, from, call.received_ns, respond)) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace lockstep
