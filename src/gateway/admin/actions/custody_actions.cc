#include "gateway/admin/actions/custody_actions.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "gateway/admin/actions/admin_error.h"
#include "gateway/admin/actions/admin_requests.h"
#include "gateway/ledger/payment_parameters.h"
#include "lockstep_sbe/AddDepositAddress.h"
#include "lockstep_sbe/AdvanceWithdrawal.h"
#include "lockstep_sbe/CollectFunds.h"
#include "lockstep_sbe/CreditDeposit.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/ListWithdrawalAddress.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/SetCustodyTerms.h"

namespace lockstep {
namespace {

constexpr std::array<std::pair<std::string_view, std::int64_t NetworkTerms::*>, 5> kAmountTerms = {{
    {"minWithdrawal", &NetworkTerms::min_withdrawal},
    {"withdrawalFee", &NetworkTerms::withdrawal_fee},
    {"dailyLimit", &NetworkTerms::daily_limit},
    {"approvalAbove", &NetworkTerms::approval_above},
    {"secondApprovalAbove", &NetworkTerms::second_approval_above},
}};

template <class Codec>
AdminAction CustodyStep(const ActionRequest& request, std::string_view what, const auto& fill) {
  return OneStep(request, AdminCommand::Of<Codec>(request.id, fill), std::string(what));
}

void WritePaymentOutcome(JsonWriter& json, const std::vector<StepOutcome>& outcomes) {
  const StepOutcome& outcome = outcomes.front();
  json.Field("id", outcome.payment_id);
  json.Field("state",
             sbe::PaymentState::c_str(static_cast<sbe::PaymentState::Value>(outcome.count)));
  json.Field("alreadyApplied", outcome.already_applied || outcome.replayed);
}

NetworkTerms WithLimitsOf(const NetworkTerms& source, NetworkTerms terms) {
  terms.daily_limit = source.daily_limit;
  terms.daily_count = source.daily_count;
  terms.approval_above = source.approval_above;
  terms.second_approval_above = source.second_approval_above;
  return terms;
}

AdminAction MakeTerms(const ActionRequest& request, ParameterReader& reader,
                      const ReferenceData& reference) {
  const AssetInfo* const asset = ReadAsset(reader, reference, "asset");
  const NetworkName network = ReadNetwork(reader);
  if (asset == nullptr) {
    return {};
  }
  const NetworkTerms* const current = reference.FindTerms(asset->id, network.view());
  const NetworkTerms* const any = reference.FindTerms(asset->id, {});
  NetworkTerms terms =
      current != nullptr ? *current : NetworkTerms{.asset = asset->id.value(), .network = network};
  if (any != nullptr) {
    terms = WithLimitsOf(reference.WithAssetLimits(*any), terms);
  }
  for (const auto& [name, member] : kAmountTerms) {
    terms.*member =
        ReadUnits(reader, name, asset->scale, 0, limits::kMaxAmount).value_or(terms.*member);
  }
  SetCount(reader, "dailyCount", UINT32_MAX, terms.daily_count);
  SetCount(reader, "addressDelaySeconds", UINT32_MAX, terms.address_delay_s);
  terms.withdraw_enabled =
      reader.Boolean("withdrawEnable").value_or(terms.withdraw_enabled != 0) ? 1 : 0;
  AdminAction action = CustodyStep<sbe::SetCustodyTerms>(
      request, asset->name, [&](auto& codec) { PutNetworkTerms(codec, terms); });
  // The limits belong to the asset. A step is numbered by its network, so that a retry agrees.
  std::size_t step = 0;
  for (const NetworkTerms& other : reference.custody_terms()) {
    ++step;
    if (const NetworkTerms changed = WithLimitsOf(terms, other);
        other.asset == terms.asset && other.network != network && changed != other) {
      const auto fill = [&](auto& codec) { PutNetworkTerms(codec, changed); };
      action.steps.push_back(
          {.command = AdminCommand::Of<sbe::SetCustodyTerms>(StepId(request.id, step), fill),
           .account = request.account});
    }
  }
  action.replaces = "the terms of " + asset->name;
  action.write_response = [asset, terms](JsonWriter& json, const auto& /*outcomes*/) {
    WriteTermsMembers(json, *asset, terms);
  };
  return action;
}

AdminAction MakeDepositAddress(const ActionRequest& request, ParameterReader& reader) {
  const PaymentAddress address = ReadPaymentAddress(reader, ReadNetwork(reader));
  AdminAction action = CustodyStep<sbe::AddDepositAddress>(
      request, "address", [&](auto& codec) { PutPaymentAddress(codec, address); });
  action.write_response = [address](JsonWriter& json, const auto& /*outcomes*/) {
    WriteAddressMembers(json, address);
  };
  return action;
}

AdminAction MakeAllowlistChange(const ActionRequest& request, ParameterReader& reader) {
  const AccountId account = ReadAccountId(reader);
  const PaymentAddress address = ReadPaymentAddress(reader, ReadNetwork(reader));
  AdminAction action =
      CustodyStep<sbe::ListWithdrawalAddress>(request, "address", [&](auto& codec) {
        codec.targetAccount(account.value());
        codec.isRemoval(request.endpoint == AdminEndpointId::kDisallowAddress ? 1 : 0);
        PutPaymentAddress(codec, address);
      });
  action.write_response = [account, address](JsonWriter& json, const auto& /*outcomes*/) {
    json.Field("accountId", account.value());
    WriteAddressMembers(json, address);
  };
  return action;
}

AdminAction MakeDeposit(const ActionRequest& request, ParameterReader& reader,
                        const ReferenceData& reference) {
  const std::string external_id(MandatoryPaymentText(reader, "externalId", kMaxExternalIdBytes));
  const AssetAmount funds = ReadAssetAmount(reader, reference);
  PaymentAddress address{.network = ReadNetwork(reader)};
  std::uint32_t arrived_s = 0;
  SetCount(reader, "arrivalSeconds", UINT32_MAX, arrived_s);
  AccountId account;
  if (reader.Has("accountId")) {
    account = ReadAccountId(reader);
    reader.Forbid("address");
  } else {
    address = ReadPaymentAddress(reader, address.network);
  }
  if (reader.failed()) {
    return {};
  }
  AdminAction action = CustodyStep<sbe::CreditDeposit>(request, "deposit", [&](auto& codec) {
    codec.targetAccount(account.value()).amount(funds.amount).asset(funds.asset->id.value());
    codec.reserved(arrived_s);
    PutPaymentAddress(codec, address);
    codec.putExternalId(external_id);
  });
  action.write_response = [](JsonWriter& json, const std::vector<StepOutcome>& outcomes) {
    WritePaymentOutcome(json, outcomes);
    if (outcomes.front().payment_account != 0) {
      json.Field("accountId", outcomes.front().payment_account);
    }
  };
  return action;
}

AdminAction MakeWithdrawalStep(const ActionRequest& request, ParameterReader& reader,
                               sbe::PaymentState::Value state) {
  using State = sbe::PaymentState;
  const auto read_id = [&](std::string_view name) {
    return static_cast<std::uint64_t>(MandatoryInteger(reader, name, 1, INT64_MAX));
  };
  const std::uint64_t id = read_id("id");
  std::uint64_t actor = 0;
  if (state == State::APPROVED) {
    actor = request.main_account.value();
  } else if (state != State::REJECTED) {
    actor = read_id("claimant");
  }
  const std::string external_id(
      state == State::CONFIRMED ? MandatoryPaymentText(reader, "txId", kMaxExternalIdBytes) : "");
  AdminAction action = CustodyStep<sbe::AdvanceWithdrawal>(request, "withdrawal", [&](auto& codec) {
    codec.withdrawalId(id).actor(actor).state(state).putExternalId(external_id);
  });
  action.write_response = WritePaymentOutcome;
  // The log may know these bytes from the twin endpoint, and then returns that one's result.
  action.explain = [state](const StepOutcome& outcome) -> std::optional<ApiError> {
    const bool is_own =
        outcome.count == state || (state == State::APPROVED && outcome.count == State::HELD);
    if (!outcome.replayed || outcome.reason != sbe::RejectReason::NONE || is_own) {
      return std::nullopt;
    }
    return MakeAdminError(AdminErrorKind::kWrongWithdrawalState);
  };
  return action;
}

sbe::LedgerBook::Value ReadCollectedBook(ParameterReader& reader) {
  using Book = sbe::LedgerBook;
  const std::string_view name = reader.Mandatory("book");
  for (const Book::Value book : {Book::SPOT_FEES, Book::FUTURES_FEES, Book::INSURANCE}) {
    if (name == Book::c_str(book)) {
      return book;
    }
  }
  reader.Fail(ErrorKind::kInvalidParameter, "book");
  return Book::NONE;
}

AdminAction MakeCollection(const ActionRequest& request, ParameterReader& reader,
                           const ReferenceData& reference) {
  const sbe::LedgerBook::Value book = ReadCollectedBook(reader);
  const SymbolInfo* const contract = book == sbe::LedgerBook::INSURANCE ? reader.Symbol() : nullptr;
  const AssetInfo* const asset =
      contract != nullptr ? &contract->quote : ReadAsset(reader, reference, "asset");
  if (book == sbe::LedgerBook::FUTURES_FEES && asset != reference.FindMarginAsset()) {
    reader.Fail(ErrorKind::kInvalidParameter, "asset");
  }
  const AccountId account = ReadAccountId(reader);
  static_cast<void>(reader.Mandatory("amount"));
  if (asset == nullptr) {
    return {};
  }
  const std::int64_t amount =
      ReadUnits(reader, "amount", asset->scale, 1, limits::kMaxAmount).value_or(0);
  AdminAction action = CustodyStep<sbe::CollectFunds>(request, kCollectableFunds, [&](auto& codec) {
    codec.targetAccount(account.value()).amount(amount).asset(asset->id.value()).book(book);
    codec.symbol(contract == nullptr ? 0 : contract->id.value());
  });
  action.write_response = [=](JsonWriter& json, const auto& /*outcomes*/) {
    json.Field("book", sbe::LedgerBook::c_str(book));
    json.Field("asset", asset->name);
    json.DecimalField("amount", amount, asset->scale);
    json.Field("accountId", account.value());
  };
  return action;
}

}  // namespace

void WriteTermsMembers(JsonWriter& json, const AssetInfo& asset, const NetworkTerms& terms) {
  json.Field("asset", asset.name);
  json.Field("network", terms.network.view());
  for (const auto& [name, member] : kAmountTerms) {
    json.DecimalField(name, terms.*member, asset.scale);
  }
  json.Field("dailyCount", terms.daily_count);
  json.Field("addressDelaySeconds", terms.address_delay_s);
  json.Field("withdrawEnable", terms.withdraw_enabled != 0);
}

AdminAction MakeCustodyAction(const ActionRequest& request, ParameterReader& reader,
                              const ReferenceData& reference) {
  switch (request.endpoint) {
    case AdminEndpointId::kSetCustodyTerms:
      return MakeTerms(request, reader, reference);
    case AdminEndpointId::kAddDepositAddress:
      return MakeDepositAddress(request, reader);
    case AdminEndpointId::kAllowAddress:
    case AdminEndpointId::kDisallowAddress:
      return MakeAllowlistChange(request, reader);
    case AdminEndpointId::kCreditDeposit:
      return MakeDeposit(request, reader, reference);
    case AdminEndpointId::kApproveWithdrawal:
      return MakeWithdrawalStep(request, reader, sbe::PaymentState::APPROVED);
    case AdminEndpointId::kRejectWithdrawal:
      return MakeWithdrawalStep(request, reader, sbe::PaymentState::REJECTED);
    case AdminEndpointId::kClaimWithdrawal:
      return MakeWithdrawalStep(request, reader, sbe::PaymentState::CLAIMED);
    case AdminEndpointId::kConfirmWithdrawal:
      return MakeWithdrawalStep(request, reader, sbe::PaymentState::CONFIRMED);
    case AdminEndpointId::kReleaseWithdrawal:
      return MakeWithdrawalStep(request, reader, sbe::PaymentState::RELEASED);
    case AdminEndpointId::kCollectFunds:
      return MakeCollection(request, reader, reference);
    default:
      reader.Fail(ErrorKind::kUnsupportedOperation);
      return {};
  }
}

}  // namespace lockstep
