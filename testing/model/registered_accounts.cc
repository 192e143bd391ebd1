// docs/reference/matching.md, "Registered accounts", since rules 8.
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

// The account that a command is about.
struct Subject {
  std::uint64_t account = 0;
  bool is_registered = false;
  bool needs_room = false;  // the command is rejected if the account could not get a row
};

Subject SubjectOf(const CommandContext& context, std::span<const std::byte> command,
                  std::uint32_t rules) {
  const auto sender = [&](bool needs_room) {
    return Subject{context.account, context.is_sender_registered, needs_room};
  };
  const auto target = [&](std::uint64_t account, bool needs_room) {
    return Subject{account, context.is_target_registered, needs_room};
  };
  switch (context.template_id) {
    case sbe::NewOrder::SBE_TEMPLATE_ID:
    case sbe::AmendOrder::SBE_TEMPLATE_ID:
    case sbe::ReplaceOrder::SBE_TEMPLATE_ID:
    case sbe::CancelReplace::SBE_TEMPLATE_ID:
    case sbe::PlaceOrderList::SBE_TEMPLATE_ID:
    case sbe::ChangeHolding::SBE_TEMPLATE_ID:
      return sender(true);
    case sbe::CancelOrder::SBE_TEMPLATE_ID:
    case sbe::CancelOrderList::SBE_TEMPLATE_ID:
    case sbe::CancelAll::SBE_TEMPLATE_ID:
    case sbe::TransferOut::SBE_TEMPLATE_ID:
      return sender(false);
    case sbe::CancelAllAfter::SBE_TEMPLATE_ID:
      return sender(Decode<sbe::CancelAllAfter>(command).countdownMs() != 0);
    case sbe::Deposit::SBE_TEMPLATE_ID:
      return target(Decode<sbe::Deposit>(command).targetAccount(), true);
    case sbe::SetAccountTerms::SBE_TEMPLATE_ID:
      return target(Decode<sbe::SetAccountTerms>(command).targetAccount(), true);
    case sbe::Withdraw::SBE_TEMPLATE_ID:
      return target(Decode<sbe::Withdraw>(command).targetAccount(), false);
    case sbe::CreateAccount::SBE_TEMPLATE_ID:
      return target(Decode<sbe::CreateAccount>(command).newAccount(), false);
    case sbe::SetContract::SBE_TEMPLATE_ID:
      return target(Decode<sbe::SetContract>(command).fundAccount(), false);
    case sbe::SetAccountStatus::SBE_TEMPLATE_ID: {
      const auto codec = Decode<sbe::SetAccountStatus>(command);
      return target(codec.targetAccount(),
                    codec.statusRaw() == sbe::AccountStatus::DISABLED ||
                        (rules >= 10 && codec.statusRaw() == sbe::AccountStatus::RESTRICTED));
    }
    default:
      return {};
  }
}

}  // namespace

bool ModelEngine::LacksRow(std::uint64_t account, bool is_registered) const {
  return rules_ >= 8 && is_registered && account != 0 && !accounts_.contains(account);
}

// Since rules 9.
void ModelEngine::InheritFreeze(std::span<const std::byte> command) {
  const std::uint64_t target = TargetAccountOf(command);
  const std::uint64_t account = target != 0 ? target : context_.account;
  const auto owner = accounts_.find(context_.main_account);
  if (rules_ >= 9 && account != 0 && !accounts_.contains(account) && owner != accounts_.end() &&
      owner->second.status == sbe::AccountStatus::DISABLED &&
      accounts_.size() < limits_.max_accounts) {
    AddAccount(account);
    accounts_.at(account).status = sbe::AccountStatus::DISABLED;
    accounts_.at(account).is_restricted = owner->second.is_restricted;
  }
}

bool ModelEngine::FindCapacity(std::size_t slots) {
  if (!HasCapacity(slots) && LacksRow(context_.account, context_.is_sender_registered) &&
      accounts_.size() < limits_.max_accounts) {
    AddAccount(context_.account);
  }
  return HasCapacity(slots);
}

void ModelEngine::DispatchWithRow(std::span<const std::byte> command) {
  const Subject subject = SubjectOf(context_, command, rules_);
  const bool is_holding_change = context_.template_id == sbe::ChangeHolding::SBE_TEMPLATE_ID;
  if (!LacksRow(subject.account, subject.is_registered) ||
      (is_holding_change && futures_.contracts.empty())) {
    return Dispatch(command);
  }
  if (subject.needs_room && accounts_.size() >= limits_.max_accounts) {
    return Reject(EXCHANGE_FULL);
  }
  const Account& account = AddAccount(subject.account);
  Dispatch(command);
  const Reason reason = outcome_.reason;
  const bool is_used =
      account.private_sequence != 0 || (subject.needs_room && reason == NONE) ||
      (is_holding_change && (reason == INVALID_LEVERAGE || reason == TOO_MANY_HOLDINGS));
  if (!is_used) {
    DropRow(subject.account);
  }
}

void ModelEngine::DropRow(std::uint64_t account) {
  accounts_.erase(account);
  futures_.wallets.erase(account);
  account_symbols_.erase(account_symbols_.lower_bound({account, 0}),
                         account_symbols_.upper_bound({account, UINT32_MAX}));
}

}  // namespace lockstep::model
