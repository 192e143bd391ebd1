#include "gateway/binance/wallet/payment_history_endpoints.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"
#include "gateway/binance/wallet/wallet_requests.h"
#include "gateway/ledger/payment_parameters.h"
#include "history/api/books.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMaxPaymentOffset = 10'000;

int BinanceStatusOf(const Payment& payment) {
  // By PaymentState. 1: cancelled, 2: awaiting approval, 3: rejected, 4: processing, 5: failed,
  // 6: completed.
  constexpr std::array kOfWithdrawal = {0, 2, 4, 4, 6, 1, 3, 5};
  // 0: pending, 1: success, 2: rejected.
  const int of_deposit = payment.state == sbe::PaymentState::HELD       ? 0
                         : payment.state == sbe::PaymentState::REVERSED ? 2
                                                                        : 1;
  return payment.kind == sbe::PaymentKind::DEPOSIT ? of_deposit : kOfWithdrawal.at(payment.state);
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

// Reads the parameters of fiat/orders, except the page.
PaymentQuery ReadFiatQuery(ParameterReader& reader, const ReferenceData& reference,
                           AccountId account) {
  const std::int64_t type = reader.MandatoryInteger("transactionType");
  if (type > 1) {
    reader.Fail(ErrorKind::kInvalidParameter, "transactionType");
  }
  reader.Ignore("fiat");  // ccxt's own option, which it sends along
  reader.Forbid("limit");
  // Binance's name is beginTime, but rotki sends startTime.
  PaymentQuery query = ReadPaymentQuery(
      reader, account, type == 0 ? sbe::PaymentKind::DEPOSIT : sbe::PaymentKind::WITHDRAWAL);
  query.start_ns = reader.TimeNs("beginTime").value_or(query.start_ns);
  if (query.start_ns > query.end_ns) {
    reader.Fail(ErrorKind::kInvalidParameter, "beginTime");
  }
  std::set<std::uint32_t> fiat;
  for (const auto& [id, asset] : reference.assets()) {
    if (IsFiat(asset)) {
      fiat.insert(id.value());
    }
  }
  query.matches = [fiat = std::move(fiat)](const Payment& payment) {
    return fiat.contains(payment.asset);
  };
  return query;
}

// The request has reached the cluster that `cluster` names, unless no cluster has that name.
void ReadOwnCluster(ParameterReader& reader, const GatewayState& state) {
  const auto cluster = reader.Optional("cluster");
  if (cluster && (state.partition == nullptr || *cluster != state.partition->own())) {
    reader.Fail(ErrorKind::kInvalidParameter, "cluster");
  }
}

void WriteFiatOrder(JsonWriter& json, const AssetInfo& asset, const Payment& payment) {
  const bool is_open = payment.state < sbe::PaymentState::CONFIRMED;
  const bool is_paid = payment.state == sbe::PaymentState::CONFIRMED;
  json.Field("orderNo", std::to_string(payment.id));
  json.Field("fiatCurrency", asset.name);
  json.DecimalField("indicatedAmount", payment.amount + payment.fee, asset.scale);
  json.DecimalField("amount", payment.amount, asset.scale);
  json.DecimalField("totalFee", payment.fee, asset.scale);
  json.Field("method", payment.address.network.view());
  json.Field("status", std::string_view(is_open   ? "Processing"
                                        : is_paid ? "Successful"
                                                  : "Refunded"));
  json.TimeField("createTime", payment.created_ns);
  json.TimeField("updateTime", payment.updated_ns);
}

void WritePayment(JsonWriter& json, const AssetInfo& asset, const Payment& payment) {
  json.Field("id", std::to_string(payment.id));
  json.DecimalField("amount", payment.amount, asset.scale);
  json.Field("coin", asset.name);
  json.Field("status", BinanceStatusOf(payment));
  WriteAddressMembers(json, payment.address);
  if (!payment.external_id.view().empty()) {
    json.Field("txId", payment.external_id.view());
  }
  json.Field("transferType", payment.id >= kFirstManualPaymentId ? 1 : 0);
  json.Field("walletType", 0);
  if (payment.kind == sbe::PaymentKind::DEPOSIT) {
    json.TimeField("insertTime", payment.created_ns);
    if (payment.state == sbe::PaymentState::CONFIRMED) {
      json.TimeField("completeTime", payment.updated_ns);
    }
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
}

void WritePaymentWithSource(JsonWriter& json, const AssetInfo& asset, const Payment& payment) {
  WritePayment(json, asset, payment);
  json.Field("sourceAddress", "");  // the custody system reports no sender
}

// Which of a query's results a response shows, and how.
struct PaymentPage {
  std::size_t skip = 0;
  std::size_t limit = 0;
  void (*write_members)(JsonWriter&, const AssetInfo&, const Payment&) = &WritePayment;
};

void WritePayments(JsonWriter& json, const ReferenceData& reference, const PaymentPage& page,
                   std::span<const Payment> payments) {
  json.Objects(payments, [&](const Payment& payment) {
    page.write_members(json, reference.assets().at(AssetId(payment.asset)), payment);
  });
}

// Responds to an edge: see kPartHeader.
void RespondWithPart(HistoryAccess& history, const ReferenceData& reference,
                     const ApiCall& original, PaymentQuery query, const PaymentPage& page) {
  query.limit += std::exchange(query.skip, 0);
  const auto respond = [&reference, page, depth = query.limit](
                           const ApiCall& call, const std::vector<Payment>& payments) {
    call.SendObject([&](JsonWriter& json) {
      json.Field("skip", page.skip);
      json.Field("limit", page.limit);
      json.Field("depth", depth);
      json.ListField("times", payments,
                     [&](const Payment& payment) { json.Value(payment.created_ns); });
      json.Key("rows");
      WritePayments(json, reference, page, payments);
    });
  };
  history.ReadPayments(original, query, respond);
}

void RespondWithPayments(HistoryAccess& history, const ReferenceData& reference,
                         const ApiCall& original, const PaymentQuery& query, bool with_source) {
  const PaymentPage page{.skip = query.skip,
                         .limit = query.limit,
                         .write_members = with_source ? &WritePaymentWithSource : &WritePayment};
  if (original.wants_part) {
    return RespondWithPart(history, reference, original, query, page);
  }
  history.ReadPayments(
      original, query,
      [&reference, page](const ApiCall& call, const std::vector<Payment>& payments) {
        call.SendJson([&](JsonWriter& json) { WritePayments(json, reference, page, payments); });
      });
}

}  // namespace

void PaymentHistoryEndpoints::Deposits(const ApiCall& call, ParameterReader& reader) {
  ReadOwnCluster(reader, state_);
  const PaymentQuery query =
      ReadFilteredQuery(reader, state_.reference, call.identity.account, sbe::PaymentKind::DEPOSIT,
                        {.external_id = std::string(reader.Optional("txId").value_or(""))});
  const bool with_source = reader.Boolean("includeSource").value_or(false);
  if (ValidateParameters(call, reader)) {
    RespondWithPayments(history_, state_.reference, call, query, with_source);
  }
}

void PaymentHistoryEndpoints::Withdrawals(const ApiCall& call, ParameterReader& reader) {
  ReadOwnCluster(reader, state_);
  const PaymentQuery query = ReadFilteredQuery(
      reader, state_.reference, call.identity.account, sbe::PaymentKind::WITHDRAWAL,
      {.client_id = std::string(reader.Optional("withdrawOrderId").value_or("")),
       .ids = ReadIdList(reader)});
  if (ValidateParameters(call, reader)) {
    RespondWithPayments(history_, state_.reference, call, query, /*with_source=*/false);
  }
}

void PaymentHistoryEndpoints::FiatOrders(const ApiCall& call, ParameterReader& reader) {
  ReadOwnCluster(reader, state_);
  const PaymentQuery query = ReadFiatQuery(reader, state_.reference, call.identity.account);
  const std::size_t number = reader.Limit("page", 1, UINT32_MAX);
  const std::size_t size = reader.Limit("rows", 100, 500);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const PaymentPage page{
      .skip = (number - 1) * size, .limit = size, .write_members = &WriteFiatOrder};
  if (call.wants_part) {
    return RespondWithPart(history_, state_.reference, call, query, page);
  }
  const auto respond = [this, page, number](const ApiCall& original,
                                            const std::vector<Payment>& payments) {
    original.SendObject([&](JsonWriter& json) {
      json.Field("code", "000000");
      json.Field("message", "success");
      json.Key("data");
      WritePayments(json, state_.reference, page, PageOf(payments, number, page.limit));
      json.Field("total", payments.size());
      json.Field("success", true);
    });
  };
  history_.ReadPayments(call, query, respond);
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
