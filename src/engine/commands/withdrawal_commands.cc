#include "engine/commands/withdrawal_commands.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/limits.h"
#include "base/time_units.h"
#include "engine/book/slots.h"
#include "engine/checks/share_checks.h"
#include "engine/commands/restrictions.h"
#include "engine/memory/hash.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/current_command.h"
#include "engine/state/custody_tables.h"
#include "engine/state/engine_state.h"
#include "lockstep_sbe/AdvanceWithdrawal.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/RequestWithdrawal.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

using PaymentState = sbe::PaymentState;

// The thresholds apply to the day's total, so splitting a withdrawal avoids no approval.
std::uint8_t ApprovalsFor(const NetworkTerms& terms, std::int64_t daily_total) {
  if (daily_total > terms.second_approval_above) {
    return 2;
  }
  return daily_total > terms.approval_above ? 1 : 0;
}

}  // namespace

NetworkTerms WithdrawalCommands::WithAssetLimits(NetworkTerms terms) const {
  if (state_.rules() >= kRulesOfAssetLimits) {
    for (const auto& [key, other] : state_.custody->terms.rows()) {
      if (other.asset == terms.asset) {
        TightenLimits(terms, other);
      }
    }
  }
  return terms;
}

RejectReason WithdrawalCommands::CheckPayable(const Payment& withdrawal) const {
  const CustodyTables& custody = *state_.custody;
  // The funds of a reversed deposit may have gone to any account of the customer.
  if (OwesShortfall(state_, state_.accounts.Find(withdrawal.account))) {
    return RejectReason::HAS_SHORTFALL;
  }
  const NetworkRules rules = custody.RulesOf(withdrawal.asset, withdrawal.address.network);
  if (withdrawal.amount % rules.funds.withdrawal_step != 0) {
    return RejectReason::WITHDRAWAL_STEP;
  }
  return rules.addresses.memo_required != 0 && withdrawal.address.tag.view().empty()
             ? RejectReason::MEMO_REQUIRED
             : RejectReason::NONE;
}

RejectReason WithdrawalCommands::CheckTerms(const Payment& withdrawal, const NetworkTerms& terms,
                                            const DailyUsage& usage) const {
  const std::int64_t gross = withdrawal.amount + withdrawal.fee;
  if (terms.withdraw_enabled == 0 || TimelineOf(state_).SuspendsWithdrawals()) {
    return RejectReason::WITHDRAWALS_SUSPENDED;
  }
  if (gross < terms.min_withdrawal || withdrawal.amount <= 0) {
    return RejectReason::BELOW_MIN_WITHDRAWAL;
  }
  if (const RejectReason reason = CheckPayable(withdrawal); reason != RejectReason::NONE) {
    return reason;
  }
  const CustodyTables& custody = *state_.custody;
  const ListedAddress* const listed = custody.allowlists.Find(
      {withdrawal.account,
       custody.PlaceOf(withdrawal.account, withdrawal.address, state_.rules())});
  if (listed == nullptr) {
    return RejectReason::UNKNOWN_ADDRESS;
  }
  if (state_.clock.now_ns - listed->listed_ns < terms.address_delay_s * kNsPerSecond) {
    return RejectReason::ADDRESS_TOO_NEW;
  }
  const std::int64_t limit = terms.daily_limit == 0 ? limits::kMaxAmount : terms.daily_limit;
  return usage.count >= terms.daily_count || usage.amount + gross > limit
             ? RejectReason::DAILY_LIMIT_REACHED
             : RejectReason::NONE;
}

RejectReason WithdrawalCommands::Request(std::span<const std::byte> command) {
  ExpireReceipts();
  auto codec = Decode<sbe::RequestWithdrawal>(command);
  const auto address = ReadAddress(codec);
  const std::string_view client_id = codec.getClientIdAsStringView();
  const std::uint64_t account = current_.context.account;
  const std::int64_t gross = codec.amount();
  const TableKey client_key = PaymentIdKey(account, client_id);
  const Receipt* const receipt = state_.custody == nullptr || account == 0
                                     ? nullptr
                                     : state_.custody->receipts.Find(client_key);
  // A customer who has been frozen since must still learn that the first request succeeded.
  if (const RejectReason reason = CheckSender(false);
      reason != RejectReason::NONE && receipt == nullptr) {
    return reason;
  }
  if (!address || address->address.view().empty()) {
    return RejectReason::INVALID_ADDRESS;
  }
  if (!IsPaymentText(client_id, limits::kMaxClientOrderIdBytes)) {
    return RejectReason::INVALID_CLIENT_ORDER_ID;
  }
  const NetworkTerms* const terms = FindTerms(codec.asset(), address->network);
  if (terms == nullptr) {
    return RejectReason::UNKNOWN_NETWORK;
  }
  if (gross <= 0 || gross > limits::kMaxAmount) {
    return RejectReason::INVALID_AMOUNT;
  }
  CustodyTables& custody = *state_.custody;
  Payment withdrawal{.id = custody.last_payment_id + 1,
                     .account = account,
                     .owner = account,
                     .amount = gross - terms->withdrawal_fee,
                     .fee = terms->withdrawal_fee,
                     .created_ns = state_.clock.now_ns,
                     .asset = codec.asset(),
                     .kind = sbe::PaymentKind::WITHDRAWAL,
                     .address = *address,
                     .client_id = client_id};
  const std::uint64_t content = ContentOf(withdrawal, ComparedAddress(*address, state_.rules()));
  if (receipt != nullptr) {
    // Older rules have hashed the spelling of the request.
    return receipt->content == content || receipt->content == ContentOf(withdrawal, *address)
               ? RespondToRepeat(receipt->result)
               : RejectReason::PAYMENT_ID_REUSED;
  }
  const std::uint32_t today = state_.clock.Today();
  const DailyUsage* const last = custody.usage.Find({account, withdrawal.asset});
  const DailyUsage usage = last != nullptr && last->day == today ? *last : DailyUsage{};
  const std::uint32_t asset = state_.assets.Find(withdrawal.asset);
  const NetworkTerms in_force = WithAssetLimits(*terms);
  if (const RejectReason reason = CheckTerms(withdrawal, in_force, usage);
      reason != RejectReason::NONE) {
    return reason;
  }
  if (!HasRoom(custody.withdrawals) || !HasRoom(custody.receipts, 2) ||
      (last == nullptr && !HasRoom(custody.usage))) {
    return RejectReason::EXCHANGE_FULL;
  }
  if (const RejectReason reason = CheckFunds(asset, gross); reason != RejectReason::NONE) {
    return reason;
  }

  const AccountSlot slot = state_.accounts.Find(account);
  if (!HasShareOfWithdrawals(state_, slot)) {
    return RejectReason::EXCHANGE_FULL;
  }
  ++state_.customers.Payments(slot).withdrawals;
  withdrawal.approvals_missing = ApprovalsFor(in_force, usage.amount + gross);
  withdrawal.state =
      withdrawal.approvals_missing == 0 ? PaymentState::APPROVED : PaymentState::HELD;
  custody.last_payment_id = withdrawal.id;
  custody.AddWithdrawing(withdrawal, 1);
  custody.withdrawals.Put({withdrawal.id}, withdrawal);
  custody.usage.Put({account, withdrawal.asset}, {today, usage.count + 1, usage.amount + gross});
  custody.receipts.Put(OutcomeKey(withdrawal.id), {});  // so that finishing needs no room
  if (!client_id.empty()) {
    custody.receipts.Put(client_key, {withdrawal.id, content});
  }
  reporter_.ChangeBalance({.reason = sbe::LedgerReason::WITHDRAWAL,
                           .account = slot,
                           .counter_book = sbe::LedgerBook::WITHDRAWALS,
                           .asset = asset,
                           .amount = -gross,
                           .reference = withdrawal.id,
                           .note = client_id});
  return Respond(withdrawal);
}

RejectReason WithdrawalCommands::Advance(std::span<const std::byte> command) {
  auto codec = Decode<sbe::AdvanceWithdrawal>(command);
  const std::uint64_t id = codec.withdrawalId();
  const std::uint8_t wanted = codec.stateRaw();
  const std::string_view external_id = codec.getExternalIdAsStringView();
  const bool is_cancel = wanted == PaymentState::CANCELED;
  const bool needs_actor = !is_cancel && wanted != PaymentState::REJECTED;
  if (wanted <= PaymentState::HELD || wanted > PaymentState::RELEASED ||
      needs_actor != (codec.actor() != 0) ||
      (wanted == PaymentState::CONFIRMED) == external_id.empty() ||
      !IsPaymentText(external_id, kMaxExternalIdBytes)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const Receipt* const outcome =
      state_.custody == nullptr ? nullptr : state_.custody->receipts.Find(OutcomeKey(id));
  if (outcome == nullptr) {
    return RejectReason::UNKNOWN_WITHDRAWAL;
  }
  const std::uint64_t actor = is_cancel ? current_.context.account : codec.actor();
  const std::uint64_t content = Mix(actor, PaymentIdKey(0, external_id)[2]);
  const Payment* const open = state_.custody->withdrawals.Find({id});
  if (outcome->result == wanted && outcome->content == content) {
    return RespondToRepeat(id);
  }
  // A customer learns nothing about the withdrawals of others.
  if (is_cancel && (open == nullptr || open->account != actor)) {
    return RejectReason::UNKNOWN_WITHDRAWAL;
  }
  if (open == nullptr) {
    return RejectReason::WRONG_WITHDRAWAL_STATE;
  }
  if (wanted == PaymentState::APPROVED) {
    return Approve(*open, actor);
  }
  if (wanted == PaymentState::CLAIMED) {
    return Claim(*open, actor);
  }
  const bool is_claimed = open->state == PaymentState::CLAIMED;
  if (is_claimed != needs_actor || (is_claimed && open->counterparty != actor)) {
    return RejectReason::WRONG_WITHDRAWAL_STATE;
  }
  Payment withdrawal = *open;
  withdrawal.state = wanted;
  withdrawal.external_id = external_id;
  return Finish(withdrawal, content);
}

RejectReason WithdrawalCommands::Approve(Payment withdrawal, std::uint64_t approver) {
  if (withdrawal.state != PaymentState::HELD) {
    return RejectReason::WRONG_WITHDRAWAL_STATE;
  }
  if (approver == withdrawal.account || approver == withdrawal.counterparty) {
    return RejectReason::NEEDS_OTHER_APPROVER;
  }
  const bool is_last = --withdrawal.approvals_missing == 0;
  withdrawal.state = is_last ? PaymentState::APPROVED : PaymentState::HELD;
  withdrawal.counterparty = is_last ? 0 : approver;
  state_.custody->withdrawals.Put({withdrawal.id}, withdrawal);
  return Respond(withdrawal);
}

RejectReason WithdrawalCommands::Claim(Payment withdrawal, std::uint64_t claimant) {
  if (withdrawal.state == PaymentState::CLAIMED && withdrawal.counterparty == claimant) {
    return Respond(withdrawal, true);
  }
  if (withdrawal.state != PaymentState::APPROVED) {
    return RejectReason::WRONG_WITHDRAWAL_STATE;
  }
  if (!state_.accounts[state_.accounts.Find(withdrawal.account)].IsActive()) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  const NetworkTerms* const terms = FindTerms(withdrawal.asset, withdrawal.address.network);
  if (terms == nullptr || terms->withdraw_enabled == 0 ||
      TimelineOf(state_).SuspendsWithdrawals()) {
    return RejectReason::WITHDRAWALS_SUSPENDED;
  }
  if (const RejectReason reason = CheckPayable(withdrawal); reason != RejectReason::NONE) {
    return reason;
  }
  withdrawal.state = PaymentState::CLAIMED;
  withdrawal.counterparty = claimant;
  state_.custody->withdrawals.Put({withdrawal.id}, withdrawal);
  return Respond(withdrawal);
}

RejectReason WithdrawalCommands::Finish(const Payment& withdrawal, std::uint64_t content) {
  --state_.customers.Payments(state_.accounts.Find(withdrawal.account)).withdrawals;
  state_.custody->AddWithdrawing(withdrawal, -1);
  state_.custody->withdrawals.Erase({withdrawal.id});
  state_.custody->receipts.Put(OutcomeKey(withdrawal.id), {withdrawal.state, content});
  if (state_.rules() >= kRulesOfExpiringReceipts) {
    const TableKey id_key = PaymentIdKey(withdrawal.account, withdrawal.client_id.view());
    state_.custody->LetExpire({.id_key = id_key, .withdrawal = withdrawal.id}, state_.clock.now_ns);
  }
  const std::uint32_t asset = state_.assets.Find(withdrawal.asset);
  if (withdrawal.state != PaymentState::CONFIRMED) {
    reporter_.ChangeBalance({.reason = sbe::LedgerReason::WITHDRAWAL_REFUND,
                             .account = state_.accounts.Find(withdrawal.account),
                             .counter_book = sbe::LedgerBook::WITHDRAWALS,
                             .asset = asset,
                             .amount = withdrawal.amount + withdrawal.fee,
                             .reference = withdrawal.id,
                             .note = withdrawal.client_id.view()});
    Collect(withdrawal, 0);
    return Respond(withdrawal);
  }
  state_.ledger.AddDeposit(asset, -withdrawal.amount);
  state_.ledger.AddFee(asset, withdrawal.fee);
  const auto pay = [&](sbe::LedgerReason::Value reason, sbe::LedgerBook::Value to,
                       std::int64_t amount) {
    reporter_.Post({.reason = reason,
                    .book = sbe::LedgerBook::WITHDRAWALS,
                    .counter_book = to,
                    .asset = asset,
                    .amount = -amount,
                    .reference = withdrawal.id,
                    .note = withdrawal.external_id.view()});
  };
  pay(sbe::LedgerReason::WITHDRAWAL, sbe::LedgerBook::CUSTODY, withdrawal.amount);
  pay(sbe::LedgerReason::WITHDRAWAL_FEE, sbe::LedgerBook::SPOT_FEES, withdrawal.fee);
  return Respond(withdrawal);
}

RejectReason WithdrawalCommands::RespondToRepeat(std::uint64_t id) {
  if (const Payment* const open = state_.custody->withdrawals.Find({id})) {
    return Respond(*open, true);
  }
  // A withdrawal's two receipts expire together.
  const std::uint64_t ended = state_.custody->receipts.Find(OutcomeKey(id))->result;
  return Respond({.id = id,
                  .account = current_.context.account,
                  .kind = sbe::PaymentKind::WITHDRAWAL,
                  .state = static_cast<std::uint8_t>(ended)},
                 true);
}

}  // namespace lockstep
