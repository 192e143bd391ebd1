#include "gateway/binance/wallet/payment_history_endpoints.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "base/time_units.h"
#include "gateway/binance/wallet/wallet_requests.h"
#include "gateway/ledger/payment_parameters.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMaxPaymentOffset = 10'000;

int BinanceStatusOf(const Payment& payment) {
  // By PaymentState. 1: cancelled, 2: awaiting approval, 3: rejected, 4: processing, 5: failed,
  // 6: completed.
  constexpr std::array kOfWithdrawal = {0, 2, 4, 4, 6, 1, 3, 5};
  return payment.kind == sbe::PaymentKind::DEPOSIT ? 1 : kOfWithdrawal.at(payment.state);
}

// "2026-10-12 11:12:02", in UTC.
std::string DateTimeText(std::int64_t time_ns) {
  const std::time_t seconds = time_ns / kNsPerSecond;
  std::tm parts{};
  std::array<char, 32> text{};
  return {text.data(),
          std::strftime(text.data(), text.size(), "%F %T", gmtime_r(&seconds, &parts))};
}

// An empty member selects all payments.
struct PaymentFilter {
  AssetId asset{};
  std::optional<std::int64_t> status{};
  std::string external_id{};
  std::string client_id{};
  std::set<std::uint64_t> ids{};

  bool operator()(const Payment& payment) const {
    return (asset.IsNone() || asset.value() == payment.asset) &&
           (!status || *status == BinanceStatusOf(payment)) &&
           (external_id.empty() || external_id == payment.external_id.view()) &&
           (client_id.empty() || client_id == payment.client_id.view()) &&
           (ids.empty() || ids.contains(payment.id));
  }
};

std::set<std::uint64_t> ReadIdList(ParameterReader& reader) {
  std::set<std::uint64_t> ids;
  if (const auto list = reader.Optional("idList")) {
    for (const std::string_view text : SplitAt(*list, ',')) {
      std::uint64_t id = 0;
      if (!ParseExact(text, id)) {
        reader.Fail(ErrorKind::kInvalidParameter, "idList");
      }
      ids.insert(id);
    }
  }
  return ids;
}

// Reads the parameters that both histories have.
PaymentQuery ReadFilteredQuery(ParameterReader& reader, const ReferenceData& reference,
                               AccountId account, sbe::PaymentKind::Value kind,
                               PaymentFilter filter) {
  filter.asset = reader.Has("coin") ? ReadCoin(reader, reference, "coin").id : AssetId();
  filter.status = reader.Integer("status");
  const std::int64_t offset = reader.Integer("offset").value_or(0);
  if (offset > kMaxPaymentOffset) {
    reader.Fail(ErrorKind::kInvalidParameter, "offset");
  }
  PaymentQuery query = ReadPaymentQuery(reader, account, kind);
  query.skip = static_cast<std::size_t>(offset);
  query.matches = std::move(filter);
  return query;
}

void WritePayment(JsonWriter& json, const ReferenceData& reference, const Payment& payment) {
  const AssetInfo& asset = reference.assets().at(AssetId(payment.asset));
  json.BeginObject();
  json.Field("id", std::to_string(payment.id));
  json.DecimalField("amount", payment.amount, asset.scale);
  json.Field("coin", asset.name);
  json.Field("status", BinanceStatusOf(payment));
  WriteAddressMembers(json, payment.address);
  if (!payment.external_id.view().empty()) {
    json.Field("txId", payment.external_id.view());
  }
  json.Field("transferType", 0);
  json.Field("walletType", 0);
  if (payment.kind == sbe::PaymentKind::DEPOSIT) {
    json.TimeField("insertTime", payment.created_ns);
    json.TimeField("completeTime", payment.created_ns);
  } else {
    json.DecimalField("transactionFee", payment.fee, asset.scale);
    json.Field("applyTime", DateTimeText(payment.created_ns));
    if (payment.state == sbe::PaymentState::CONFIRMED) {
      json.Field("completeTime", DateTimeText(payment.updated_ns));
    }
    if (!payment.client_id.view().empty()) {
      json.Field("withdrawOrderId", payment.client_id.view());
    }
  }
  json.EndObject();
}

void RespondWithPayments(HistoryAccess& history, const ReferenceData& reference,
                         const ApiCall& original, const PaymentQuery& query) {
  history.ReadPayments(
      original, query, [&reference](const ApiCall& call, const std::vector<Payment>& payments) {
        call.SendJson([&](JsonWriter& json) {
          json.List(payments,
                    [&](const Payment& payment) { WritePayment(json, reference, payment); });
        });
      });
}

}  // namespace

void PaymentHistoryEndpoints::Deposits(const ApiCall& call, ParameterReader& reader) {
  const PaymentQuery query =
      ReadFilteredQuery(reader, state_.reference, call.identity.account, sbe::PaymentKind::DEPOSIT,
                        {.external_id = std::string(reader.Optional("txId").value_or(""))});
  if (ValidateParameters(call, reader)) {
    RespondWithPayments(history_, state_.reference, call, query);
  }
}

void PaymentHistoryEndpoints::Withdrawals(const ApiCall& call, ParameterReader& reader) {
  const PaymentQuery query = ReadFilteredQuery(
      reader, state_.reference, call.identity.account, sbe::PaymentKind::WITHDRAWAL,
      {.client_id = std::string(reader.Optional("withdrawOrderId").value_or("")),
       .ids = ReadIdList(reader)});
  if (ValidateParameters(call, reader)) {
    RespondWithPayments(history_, state_.reference, call, query);
  }
}

void PaymentHistoryEndpoints::WalletTransfers(const ApiCall& call, ParameterReader& reader,
                                              bool to_futures) {
  const std::uint32_t page = reader.Limit("current", 1, UINT32_MAX);
  const std::uint32_t size = reader.Limit("size", 10, 100);
  const PaymentQuery query =
      ReadPaymentQuery(reader, call.identity.account,
                       to_futures ? sbe::PaymentKind::TO_FUTURES : sbe::PaymentKind::FROM_FUTURES);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto respond = [this, page, size, to_futures](const ApiCall& original,
                                                      const std::vector<Payment>& transfers) {
    original.SendObject([&](JsonWriter& json) {
      json.Field("total", transfers.size());
      json.ObjectsField("rows", PageOf(transfers, page, size), [&](const Payment& transfer) {
        const AssetInfo& asset = state_.reference.assets().at(AssetId(transfer.asset));
        json.Field("asset", asset.name);
        json.DecimalField("amount", transfer.amount, asset.scale);
        json.Field("type", to_futures ? "MAIN_UMFUTURE" : "UMFUTURE_MAIN");
        json.Field("status", "CONFIRMED");
        json.Field("tranId", transfer.id);
        json.TimeField("timestamp", transfer.created_ns);
      });
    });
  };
  history_.ReadPayments(call, query, respond);
}

}  // namespace lockstep
