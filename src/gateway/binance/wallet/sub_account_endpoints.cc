#include "gateway/binance/wallet/sub_account_endpoints.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/history_range.h"
#include "gateway/binance/wallet/wallet_requests.h"
#include "history/api/books.h"
#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

AccountId SubAccountEndpoints::ReadOwnAccount(const ApiCall& call, ParameterReader& reader,
                                              std::string_view name) const {
  if (keys_.MainAccountOf(call.identity.account) != call.identity.account) {
    reader.Fail(MainAccountOnlyError());
  }
  const auto number = reader.Integer(name);
  const AccountId account(static_cast<std::uint64_t>(number.value_or(0)));
  if (number && keys_.MainAccountOf(account) != call.identity.account) {
    reader.Fail(MakeWalletError(sbe::RejectReason::UNKNOWN_ACCOUNT));
  }
  return account;
}

void SubAccountEndpoints::List(const ApiCall& call, ParameterReader& reader) {
  constexpr std::uint32_t kMaxSize = 200;
  const AccountId only = ReadOwnAccount(call, reader, "email");
  const std::uint32_t page = reader.Limit("page", 1, UINT32_MAX);
  const std::uint32_t size = reader.Limit("limit", kMaxSize, kMaxSize);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  std::vector<AccountId> accounts = keys_.SubAccountsOf(call.identity.account);
  std::erase_if(accounts, [&](AccountId account) { return !only.IsNone() && account != only; });
  call.SendObject([&](JsonWriter& json) {
    json.ObjectsField("subAccounts", PageOf(accounts, page, size), [&](AccountId account) {
      json.Field("subUserId", account.value());
      json.Field("email", std::to_string(account.value()));
    });
  });
}

void SubAccountEndpoints::AsPayer(const ApiCall& call, ParameterReader& reader,
                                  const std::function<void(const ApiCall&, const Request&)>& run) {
  const auto read_side = [&](std::string_view account_name, std::string_view type_name) {
    const AccountId account = ReadOwnAccount(call, reader, account_name);
    if (reader.Mandatory(type_name) != "SPOT") {
      reader.Fail(ErrorKind::kInvalidParameter, type_name);
    }
    return account.IsNone() ? call.identity.account : account;
  };
  ApiCall payer = call;
  payer.identity.account = read_side("fromEmail", "fromAccountType");
  const AccountId to = read_side("toEmail", "toAccountType");
  if (to == payer.identity.account) {
    reader.Fail(ErrorKind::kInvalidParameter, "toEmail");
  }
  const AssetInfo asset = ReadCoin(reader, state_.reference, "asset");
  const std::int64_t amount = ReadWalletAmount(reader, asset);
  if (ValidateParameters(call, reader) && !submitter_.RespondIfDuplicate(payer)) {
    run(payer, {.to = to, .asset = asset.id, .amount = amount});
  }
}

void SubAccountEndpoints::Transfer(const ApiCall& call, ParameterReader& reader) {
  const auto respond = [](const CommandOutcome& outcome) {
    const auto write_id = [&](JsonWriter& json) { json.Field("tranId", outcome.payment_id); };
    return WalletRejection(outcome).value_or(ApiResponse{.body = JsonObject(write_id)});
  };
  AsPayer(call, reader, [&](const ApiCall& payer, const Request& transfer) {
    const auto fill = [&](auto& codec) {
      codec.targetAccount(transfer.to.value()).owner(call.identity.account.value());
      codec.amount(transfer.amount).asset(transfer.asset.value());
    };
    submitter_.Submit(payer, SymbolId(),
                      CommandBytes::Of<sbe::InternalTransfer>(call.identity.request_id, fill),
                      respond);
  });
}

void SubAccountEndpoints::Transfers(const ApiCall& call, ParameterReader& reader) {
  const AccountId from = ReadOwnAccount(call, reader, "fromEmail");
  const AccountId to = ReadOwnAccount(call, reader, "toEmail");
  const std::uint32_t page = reader.Limit("page", 1, UINT32_MAX);
  PaymentQuery query = ReadPaymentQuery(reader, call.identity.account, sbe::PaymentKind::INTERNAL);
  const std::size_t size = std::exchange(query.limit, kMaxRows);
  query.matches = [from, to](const Payment& transfer) {
    return (from.IsNone() || from.value() == transfer.account) &&
           (to.IsNone() || to.value() == transfer.counterparty);
  };
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto respond = [this, page, size](const ApiCall& original,
                                          const std::vector<Payment>& transfers) {
    original.SendObject([&](JsonWriter& json) {
      json.ObjectsField("result", PageOf(transfers, page, size), [&](const Payment& transfer) {
        const AssetInfo& asset = state_.reference.assets().at(AssetId(transfer.asset));
        json.Field("tranId", transfer.id);
        json.Field("fromEmail", std::to_string(transfer.account));
        json.Field("toEmail", std::to_string(transfer.counterparty));
        json.Field("asset", asset.name);
        json.DecimalField("amount", transfer.amount, asset.scale);
        json.TimeField("createTimeStamp", transfer.created_ns);
        json.Field("fromAccountType", "SPOT");
        json.Field("toAccountType", "SPOT");
        json.Field("status", "SUCCESS");
      });
      json.Field("totalCount", transfers.size());
    });
  };
  history_.ReadPayments(call, query, respond);
}

}  // namespace lockstep
