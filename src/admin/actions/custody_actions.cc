#include "admin/actions/custody_actions.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/actions/action_commands.h"
#include "admin/actions/admin_action.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/admin_requests.h"
#include "admin/api/admin_endpoint.h"
#include "base/limits.h"
#include "base/strong_id.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/ledger/address_patterns.h"
#include "gateway/ledger/payment_parameters.h"
#include "lockstep_sbe/AddDepositAddress.h"
#include "lockstep_sbe/AdvanceWithdrawal.h"
#include "lockstep_sbe/ApproveDeposit.h"
#include "lockstep_sbe/ChangeDepositAddress.h"
#include "lockstep_sbe/CollectFunds.h"
#include "lockstep_sbe/CreditDeposit.h"
#include "lockstep_sbe/CreditExactDeposit.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/ListWithdrawalAddress.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/ReverseDeposit.h"
#include "lockstep_sbe/SetCustodyTerms.h"
#include "lockstep_sbe/SetNetworkRules.h"
#include "protocol/custody.h"
#include "protocol/decimal.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"
#include "protocol/text/json_writer.h"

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

template <std::size_t kBytes>
void SetPattern(ParameterReader& reader, std::string_view name, FixedText<kBytes>& to) {
  const auto pattern = reader.OptionalOrEmpty(name);
  if (!pattern) {
    return;
  }
  if (const std::string_view problem = ProblemOfPattern(*pattern, kBytes); !problem.empty()) {
    reader.Fail(ErrorKind::kIllegalCharacters, name,
                "a pattern of up to " + std::to_string(kBytes) + " characters, but this one " +
                    std::string(problem));
  }
  to = *pattern;
}

// Returns whether the request names any of the rules.
bool SetNetworkRules(ParameterReader& reader, int scale, NetworkRules& rules) {
  auto& [funds, addresses] = rules;
  funds.min_deposit =
      ReadUnits(reader, "minDeposit", scale, 0, limits::kMaxAmount).value_or(funds.min_deposit);
  funds.withdrawal_step = ReadUnits(reader, "withdrawalStep", scale, 1, limits::kMaxAmount)
                              .value_or(funds.withdrawal_step);
  funds.deposit_enabled =
      reader.Boolean("depositEnable").value_or(funds.deposit_enabled != 0) ? 1 : 0;
  addresses.memo_required =
      reader.Boolean("memoRequired").value_or(addresses.memo_required != 0) ? 1 : 0;
  SetPattern(reader, "addressRegex", addresses.address_pattern);
  SetPattern(reader, "memoRegex", addresses.memo_pattern);
  return std::ranges::any_of(std::array{"minDeposit", "withdrawalStep", "depositEnable",
                                        "memoRequired", "addressRegex", "memoRegex"},
                             [&](std::string_view name) { return reader.Has(name); });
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
  NetworkRules rules = reference.RulesOf(asset->id, network);
  const bool sets_rules = SetNetworkRules(reader, asset->scale, rules);
  if (sets_rules && reference.rules() < kRulesOfNetworks) {
    reader.Fail(MakeAdminError(AdminErrorKind::kUnderOlderRules));
  }
  // Otherwise no amount that a client rounds to the step could be paid.
  if (terms.withdrawal_fee % rules.funds.withdrawal_step != 0) {
    reader.Fail(MakeAdminError(AdminErrorKind::kInvalidDefinition,
                               "withdrawalFee must be a multiple of withdrawalStep"));
  }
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
  // The rules go first, so that an asset is never offered without them.
  if (sets_rules) {
    constexpr std::size_t kStepOfRules = std::size_t{1} << 32U;
    const auto fill = [&](auto& codec) { PutNetworkRules(codec, rules); };
    action.steps.insert(action.steps.begin(), {.command = AdminCommand::Of<sbe::SetNetworkRules>(
                                                   StepId(request.id, kStepOfRules), fill),
                                               .account = request.account});
  }
  action.replaces = "the terms of " + asset->name;
  action.write_response = [=](JsonWriter& json, const std::vector<StepOutcome>& outcomes) {
    WriteTermsMembers(json, *asset, terms, rules);
    if (sets_rules && outcomes.front().count != 0) {
      json.Field("dueDeposits", outcomes.front().count);
    }
  };
  return action;
}

AdminAction MakeDepositAddress(const ActionRequest& request, ParameterReader& reader,
                               const ReferenceData& reference) {
  const PaymentAddress address = ReadPaymentAddress(reader, ReadNetwork(reader));
  const bool retires = request.endpoint == AdminEndpointId::kRetireDepositAddress;
  const AccountId account =
      !retires && reader.Has("accountId") ? ReadAccountId(reader) : AccountId();
  if (!retires) {
    CheckPatterns(reader, reference.RulesOf({}, address.network).addresses, address);
  }
  const auto put_address = [&](auto& codec) { PutPaymentAddress(codec, address); };
  const auto put_change = [&](auto& codec) { put_address(codec.targetAccount(account.value())); };
  AdminAction action = retires || !account.IsNone()
                           ? CustodyStep<sbe::ChangeDepositAddress>(request, "address", put_change)
                           : CustodyStep<sbe::AddDepositAddress>(request, "address", put_address);
  action.write_response = [account, address](JsonWriter& json, const auto& /*outcomes*/) {
    if (!account.IsNone()) {
      json.Field("accountId", account.value());
    }
    WriteAddressMembers(json, address);
  };
  return action;
}

AdminAction MakeAllowlistChange(const ActionRequest& request, ParameterReader& reader,
                                const ReferenceData& reference) {
  const AccountId account = ReadAccountId(reader);
  const PaymentAddress address = ReadPaymentAddress(reader, ReadNetwork(reader));
  if (request.endpoint == AdminEndpointId::kAllowAddress) {
    CheckWithdrawalAddress(reader, reference.RulesOf({}, address.network).addresses, address);
  }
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

ExactAmount ReadDepositAmount(ParameterReader& reader, const AssetInfo* asset) {
  const std::string_view text = reader.Mandatory("amount");
  ExactAmount amount;
  if (asset != nullptr &&
      (ParseExactAmount(text, asset->scale, amount) != DecimalError::kNone || amount.dust == 0)) {
    // Any error is that of an amount without dust.
    amount = {.units = ReadUnits(reader, "amount", asset->scale, 1, INT64_MAX).value_or(0)};
  }
  return amount;
}

// Credits a deposit, or reverses it.
AdminAction MakeDeposit(const ActionRequest& request, ParameterReader& reader,
                        const ReferenceData& reference) {
  const std::string external_id(MandatoryPaymentText(reader, "externalId", kMaxExternalIdBytes));
  const AssetInfo* const asset = ReadAsset(reader, reference, "asset");
  const ExactAmount amount = ReadDepositAmount(reader, asset);
  PaymentAddress address{.network = ReadNetwork(reader)};
  const bool reverses = request.endpoint == AdminEndpointId::kReverseDeposit;
  std::uint32_t arrived_s = 0;
  if (!reverses) {
    SetCount(reader, "arrivalSeconds", UINT32_MAX, arrived_s);
  }
  AccountId account;
  if (reader.Has("accountId")) {
    account = ReadAccountId(reader);
    reader.Forbid("address");
  } else {
    address = ReadPaymentAddress(reader, address.network);
  }
  if (reader.failed() || asset == nullptr) {
    return {};
  }
  const auto put = [&](auto& codec) {
    codec.targetAccount(account.value()).amount(amount.units).asset(asset->id.value());
    PutPaymentAddress(codec, address);
    codec.putExternalId(external_id);
  };
  AdminAction action;
  if (reverses) {
    action = CustodyStep<sbe::ReverseDeposit>(request, "deposit",
                                              [&](auto& codec) { put(codec.dust(amount.dust)); });
  } else if (amount.dust != 0) {
    action = CustodyStep<sbe::CreditExactDeposit>(request, "deposit", [&](auto& codec) {
      put(codec.dust(amount.dust).arrivalSeconds(arrived_s));
    });
  } else {
    action = CustodyStep<sbe::CreditDeposit>(request, "deposit",
                                             [&](auto& codec) { put(codec.reserved(arrived_s)); });
  }
  action.explain = [](const StepOutcome& outcome) -> std::optional<ApiError> {
    if (outcome.reason != sbe::RejectReason::NUMBER_FORGOTTEN) {
      return std::nullopt;
    }
    ApiError error = MakeAdminError(outcome.reason, "");
    error.message =
        "arrivalSeconds is missing or too old: this deposit may be part of an imported balance, or "
        "its receipt may have expired. Check the books.";
    return error;
  };
  action.write_response = [amount, scale = asset->scale](JsonWriter& json,
                                                         const std::vector<StepOutcome>& outcomes) {
    const StepOutcome& outcome = outcomes.front();
    WritePaymentOutcome(json, outcomes);
    if (outcome.payment_account != 0) {
      json.Field("accountId", outcome.payment_account);
    }
    if (amount.dust != 0) {
      json.Field("dust", ExactAmountText({.dust = amount.dust}, scale));
    }
    if (outcome.count == sbe::PaymentState::REVERSED && !outcome.replayed) {
      json.DecimalField("shortfall", outcome.shortfall, scale);
    }
  };
  return action;
}

AdminAction MakeDepositApproval(const ActionRequest& request, ParameterReader& reader) {
  const std::string external_id(MandatoryPaymentText(reader, "externalId", kMaxExternalIdBytes));
  AdminAction action = CustodyStep<sbe::ApproveDeposit>(
      request, "deposit", [&](auto& codec) { codec.putExternalId(external_id); });
  action.write_response = WritePaymentOutcome;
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

void WriteTermsMembers(JsonWriter& json, const AssetInfo& asset, const NetworkTerms& terms,
                       const NetworkRules& rules) {
  json.Field("asset", asset.name);
  json.Field("network", terms.network.view());
  for (const auto& [name, member] : kAmountTerms) {
    json.DecimalField(name, terms.*member, asset.scale);
  }
  json.Field("dailyCount", terms.daily_count);
  json.Field("addressDelaySeconds", terms.address_delay_s);
  json.Field("withdrawEnable", terms.withdraw_enabled != 0);
  json.DecimalField("withdrawalStep", rules.funds.withdrawal_step, asset.scale);
  json.Field("depositEnable", rules.funds.deposit_enabled != 0);
  json.DecimalField("minDeposit", rules.funds.min_deposit, asset.scale);
  json.Field("memoRequired", rules.addresses.memo_required != 0);
  json.Field("addressRegex", rules.addresses.address_pattern.view());
  json.Field("memoRegex", rules.addresses.memo_pattern.view());
}

AdminAction MakeCustodyAction(const ActionRequest& request, ParameterReader& reader,
                              const ReferenceData& reference) {
  switch (request.endpoint) {
    case AdminEndpointId::kSetCustodyTerms:
      return MakeTerms(request, reader, reference);
    case AdminEndpointId::kAddDepositAddress:
    case AdminEndpointId::kRetireDepositAddress:
      return MakeDepositAddress(request, reader, reference);
    case AdminEndpointId::kAllowAddress:
    case AdminEndpointId::kDisallowAddress:
      return MakeAllowlistChange(request, reader, reference);
    case AdminEndpointId::kCreditDeposit:
    case AdminEndpointId::kReverseDeposit:
      return MakeDeposit(request, reader, reference);
    case AdminEndpointId::kApproveDeposit:
      return MakeDepositApproval(request, reader);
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
