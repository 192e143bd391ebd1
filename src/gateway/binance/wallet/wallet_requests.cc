#include "gateway/binance/wallet/wallet_requests.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/history_range.h"
#include "gateway/ledger/address_patterns.h"
#include "history/api/books.h"
#include "history/api/history.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/decimal.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

struct WalletError {
  sbe::RejectReason::Value reason;
  int code;
  std::string_view text;
};

constexpr auto kWalletErrors = std::to_array<WalletError>({
    {sbe::RejectReason::UNKNOWN_ASSET, -4018, "We don't have this asset."},
    {sbe::RejectReason::UNKNOWN_NETWORK, -4019, "The asset is not offered on this network."},
    {sbe::RejectReason::WITHDRAWALS_SUSPENDED, -4019, "Current asset is not open for withdrawal."},
    {sbe::RejectReason::UNKNOWN_ACCOUNT, -4039, "The account does not exist."},
    {sbe::RejectReason::ACCOUNT_DISABLED, -4015, "This action is disabled on this account."},
    {sbe::RejectReason::BELOW_MIN_WITHDRAWAL, -4022,
     "The amount must reach the minimum and exceed the fee."},
    {sbe::RejectReason::WITHDRAWAL_STEP, -4021,
     "The amount must be a multiple of the network's withdrawIntegerMultiple."},
    {sbe::RejectReason::HAS_SHORTFALL, -4025,
     "A deposit was reversed after you had spent it. Deposit that amount again to withdraw."},
    {sbe::RejectReason::DAILY_LIMIT_REACHED, -4023,
     "The withdrawal exceeds today's limit on the amount or the number."},
    {sbe::RejectReason::INSUFFICIENT_BALANCE, -4026, "You have insufficient balance."},
    {sbe::RejectReason::UNKNOWN_WITHDRAWAL, -4029, "The account has no such open withdrawal."},
    {sbe::RejectReason::WRONG_WITHDRAWAL_STATE, -4031,
     "Cancellation failed: the withdrawal is being paid."},
    {sbe::RejectReason::UNKNOWN_ADDRESS, -4035, "This address is not on the whitelist."},
    {sbe::RejectReason::ADDRESS_TOO_NEW, -4036,
     "The address is too new; the address list shows its usableTime."},
    {sbe::RejectReason::TOO_MANY_ADDRESSES, -4001, "The address list is full."},
    {sbe::RejectReason::PAYMENT_ID_REUSED, -4001,
     "This withdrawOrderId belongs to a different withdrawal."},
    {sbe::RejectReason::NO_UNUSED_ADDRESS, -4041,
     "No deposit address is available. Please try again in one minute."},
});

// ccxt asks fiat/orders, and no other endpoint, for the deposits and withdrawals of these.
constexpr auto kFiatCodes = std::to_array<std::string_view>(
    {"AED", "ARS", "AUD", "BRL", "CAD", "CHF", "CZK", "DKK", "EUR", "GBP", "GHS",
     "HKD", "HUF", "INR", "JPY", "KES", "KZT", "MXN", "NGN", "NOK", "NZD", "PEN",
     "PHP", "PLN", "RUB", "SEK", "TRY", "UAH", "UGX", "USD", "VND", "ZAR"});

}  // namespace

ApiError MakeWalletError(sbe::RejectReason::Value reason) {
  if (reason == sbe::RejectReason::MEMO_REQUIRED) {
    return MissingMemoError();
  }
  const auto* const known = std::ranges::find(kWalletErrors, reason, &WalletError::reason);
  return known == kWalletErrors.end()
             ? MakeError(reason, RejectedAction::kPlace)
             : ApiError{.code = known->code, .message = std::string(known->text)};
}

ApiError MainAccountOnlyError() { return {.code = -4006, .message = "Support main account only."}; }

ApiError SecondFactorError() {
  return {.code = -4013,
          .message =
              "An API key cannot add an address. Log in with your authenticator and the WITHDRAW "
              "permission."};
}

std::optional<ApiResponse> WalletRejection(const CommandOutcome& outcome) {
  if (outcome.WasRejected()) {
    return ErrorResponse(MakeWalletError(outcome.rejects.back()));
  }
  return std::nullopt;
}

bool IsFiat(const AssetInfo& asset) { return std::ranges::binary_search(kFiatCodes, asset.name); }

AssetInfo ReadCoin(ParameterReader& reader, const ReferenceData& reference, std::string_view name) {
  const AssetInfo* const asset = reference.FindAsset(reader.Mandatory(name));
  if (asset == nullptr) {
    reader.Fail(MakeWalletError(sbe::RejectReason::UNKNOWN_ASSET));
    return {};
  }
  return *asset;
}

std::int64_t ReadWalletAmount(ParameterReader& reader, const AssetInfo& asset) {
  std::int64_t amount = 0;
  if (ParseDecimal(reader.Mandatory("amount"), asset.scale, amount) == DecimalError::kTooPrecise) {
    reader.Fail(ErrorKind::kTooPrecise, "amount");
  } else if (amount <= 0 || amount > limits::kMaxAmount) {
    reader.Fail(ErrorKind::kInvalidParameter, "amount");
  }
  return amount;
}

PaymentQuery ReadPaymentQuery(ParameterReader& reader, AccountId account,
                              sbe::PaymentKind::Value kind) {
  const HistoryRange range = ReadRange(reader, {.default_limit = kMaxRows});
  PaymentQuery query;
  query.account = account;
  query.kind = kind;
  query.start_ns = range.start_ns.value_or(0);
  query.end_ns = range.end_ns.value_or(INT64_MAX);
  query.limit = range.limit;
  return query;
}

}  // namespace lockstep
