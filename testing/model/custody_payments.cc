// docs/reference/matching.md §20: withdrawals and internal transfers.
#include <algorithm>
#include <string>

#include "base/limits.h"
#include "base/time_units.h"
#include "protocol/commands.h"
#include "testing/model/custody.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;
using sbe::PaymentKind;
using sbe::PaymentState;

namespace {

std::int64_t GrossOf(const Payment& payment) { return payment.amount + payment.fee; }

}  // namespace

bool Custody::HaveSameContent(const Payment& a, const Payment& b) const {
  return a.account == b.account && a.asset == b.asset && IsSameAddress(a.address, b.address) &&
         a.fee + Wide{a.amount} == b.fee + Wide{b.amount};
}

const Payment& Custody::Record(Payment payment) {
  payment.id = state_.payments.size() + 1;
  payment.created_ns = engine_.now_ns_;
  return state_.payments.emplace_back(payment);
}

Reason Custody::Respond(const Payment& payment) {
  engine_.events_.PaymentReport(payment);
  engine_.outcome_.order_id = payment.id;
  engine_.outcome_.cumulative_quantity = payment.state;
  return NONE;
}

Reason Custody::RespondToRepeat(Payment payment) {
  if (payment.state >= PaymentState::CONFIRMED) {
    const bool is_deposit = payment.kind == PaymentKind::DEPOSIT;
    payment = {.id = payment.id,
               .account = is_deposit ? payment.account : engine_.context_.account,
               .counterparty = static_cast<std::uint64_t>(
                   payment.state == PaymentState::REVERSED ? ShortfallOf(payment) : 0),
               .kind = payment.kind,
               .state = payment.state};
  }
  payment.is_repeat = 1;
  return Respond(payment);
}

Reason Custody::CheckFunds(std::uint32_t asset, std::int64_t amount) {
  const std::uint64_t account = engine_.context_.account;
  const Wide free =
      engine_.accounts_.contains(account) ? engine_.BalanceOf(account, asset).free : 0;
  if (free >= amount) {
    return NONE;
  }
  if (!engine_.context_.may_transfer) {
    return INSUFFICIENT_BALANCE;
  }
  engine_.events_.FundsMissing(engine_.ResponseAddress(), asset, Narrow(amount - free));
  return FUNDS_MISSING;
}

void Custody::ExpireReceipts() {
  const auto take_from = [&](auto& queue) {
    for (int count = 0; count < 4 && !queue.empty(); ++count) {
      const CustodyState::Expiring oldest = queue.front();
      if ((engine_.now_ns_ / kNsPerSecond - oldest.finished_s) / 86'400 >= 30 &&
          CountRows().receipts > 32 * PoolOfAccounts()) {
        state_.expired.insert(oldest.id);
        state_.horizon_s = std::max(state_.horizon_s, oldest.horizon_s);
        queue.pop_front();
      }
    }
  };
  if (state_.last_undated_ns == 0 || state_.last_dated_ns - state_.last_undated_ns > kNsPerDay) {
    take_from(state_.expiring_deposits);
  }
  take_from(state_.expiring_withdrawals);
}

Reason Custody::Request(Command command) {
  ExpireReceipts();
  auto codec = Decode<sbe::RequestWithdrawal>(command);
  const RawAddress raw = AddressIn(codec);
  const std::string client_id = codec.getClientIdAsString();
  const bool is_known =
      !client_id.empty() && std::ranges::any_of(state_.payments, [&](const Payment& known) {
        return known.account == engine_.context_.account && known.client_id.view() == client_id &&
               state_.KnowsIdOf(known);
      });
  if (const Reason reason = CheckSender(false); reason != NONE && !is_known) {
    return reason;
  }
  if (!raw.IsValid() || raw.address.empty()) {
    return INVALID_ADDRESS;
  }
  if (!IsText(client_id, 36)) {
    return INVALID_CLIENT_ORDER_ID;
  }
  const NetworkTerms* terms = FindTerms(codec.asset(), raw.Stored().network);
  if (terms == nullptr) {
    return UNKNOWN_NETWORK;
  }
  if (codec.amount() <= 0 || codec.amount() > limits::kMaxAmount) {
    return INVALID_AMOUNT;
  }
  const Payment withdrawal{.account = engine_.context_.account,
                           .owner = engine_.context_.account,
                           .amount = codec.amount() - terms->withdrawal_fee,
                           .fee = terms->withdrawal_fee,
                           .asset = codec.asset(),
                           .kind = PaymentKind::WITHDRAWAL,
                           .address = raw.Stored(),
                           .client_id = {client_id}};
  for (const Payment& known : state_.payments) {
    if (!client_id.empty() && known.account == withdrawal.account &&
        known.client_id == withdrawal.client_id && state_.KnowsIdOf(known)) {
      const bool knows_spelling = known.id > state_.payments_before_rules_9 ||
                                  known.address == withdrawal.address ||
                                  known.address == CanonicalAddress(withdrawal.address);
      return HaveSameContent(known, withdrawal) && knows_spelling ? RespondToRepeat(known)
                                                                  : PAYMENT_ID_REUSED;
    }
  }
  return Hold(withdrawal, *terms);
}

bool Custody::Owes(std::uint64_t account) const {
  return engine_.accounts_.contains(account) &&
         std::ranges::any_of(state_.shortfalls, [&](const CustodyState::Shortfall& owed) {
           return engine_.CustomerOf(owed.account) == engine_.CustomerOf(account);
         });
}

Reason Custody::CheckPayable(const Payment& withdrawal) const {
  if (Owes(withdrawal.account)) {
    return HAS_SHORTFALL;
  }
  const NetworkRules rules = RulesOf(withdrawal.asset, withdrawal.address.network);
  if (withdrawal.amount % rules.funds.withdrawal_step != 0) {
    return WITHDRAWAL_STEP;
  }
  return rules.addresses.memo_required == 1 && withdrawal.address.tag.size() == 0 ? MEMO_REQUIRED
                                                                                  : NONE;
}

Reason Custody::Hold(Payment withdrawal, const NetworkTerms& terms) {
  const std::int64_t gross = GrossOf(withdrawal);
  if (terms.withdraw_enabled == 0) {
    return WITHDRAWALS_SUSPENDED;
  }
  if (gross < terms.min_withdrawal || gross <= terms.withdrawal_fee) {
    return BELOW_MIN_WITHDRAWAL;
  }
  if (const Reason reason = CheckPayable(withdrawal); reason != NONE) {
    return reason;
  }
  const CustodyState::Allowlist& allowlist = state_.allowlists[withdrawal.account];
  const auto* listed = std::ranges::find_if(allowlist, [&](const auto& any) {
    return any && IsSameAddress(any->address, withdrawal.address);
  });
  if (listed == allowlist.end()) {
    return UNKNOWN_ADDRESS;
  }
  if ((engine_.now_ns_ - (*listed)->listed_ns) / 1'000'000'000 < terms.address_delay_s) {
    return ADDRESS_TOO_NEW;
  }
  const auto day_of = [](std::int64_t ns) { return ns / 86'400'000'000'000; };
  bool is_first = true;
  Wide count = 1;
  Wide total = gross;
  for (const Payment& known : state_.payments) {
    if (known.kind == PaymentKind::WITHDRAWAL && known.account == withdrawal.account &&
        known.asset == withdrawal.asset) {
      is_first = false;
      if (day_of(known.created_ns) == day_of(engine_.now_ns_)) {
        ++count;
        total += GrossOf(known);
      }
    }
  }
  const auto on_some_network = [&](const auto& is_exceeded) {
    return std::ranges::any_of(state_.terms, [&](const NetworkTerms& any) {
      return (engine_.rules_ >= 9 ? any.asset == terms.asset : &any == &terms) && is_exceeded(any);
    });
  };
  if (total > limits::kMaxAmount || on_some_network([&](const NetworkTerms& any) {
        return count > any.daily_count || (any.daily_limit != 0 && total > any.daily_limit);
      })) {
    return DAILY_LIMIT_REACHED;
  }
  const Rows rows = CountRows();
  if (state_.open.size() >= PoolOfAccounts() || rows.receipts + 2 > 64 * PoolOfAccounts() ||
      (is_first && rows.totals >= 8 * PoolOfAccounts())) {
    return EXCHANGE_FULL;
  }
  if (const Reason reason = CheckFunds(withdrawal.asset, gross); reason != NONE) {
    return reason;
  }
  withdrawal.state = PaymentState::HELD;
  if (on_some_network([&](const auto& any) { return total > any.second_approval_above; })) {
    withdrawal.approvals_missing = 2;
  } else if (on_some_network([&](const auto& any) { return total > any.approval_above; })) {
    withdrawal.approvals_missing = 1;
  } else {
    withdrawal.state = PaymentState::APPROVED;
  }
  withdrawal = Record(withdrawal);
  state_.open.push_back(withdrawal.id);
  engine_.ApplyTransfer(withdrawal.account, withdrawal.asset, -gross, withdrawal.id);
  return Respond(withdrawal);
}

Reason Custody::Advance(Command command) {
  auto codec = Decode<sbe::AdvanceWithdrawal>(command);
  const std::string external_id = codec.getExternalIdAsString();
  const std::uint64_t id = codec.withdrawalId();
  const std::uint64_t actor = codec.actor();
  const std::uint8_t wanted = codec.stateRaw();
  const bool is_by_claimant = wanted == PaymentState::CLAIMED ||
                              wanted == PaymentState::CONFIRMED || wanted == PaymentState::RELEASED;
  const bool has_valid_actor =
      actor != 0 ? is_by_claimant || wanted == PaymentState::APPROVED
                 : wanted == PaymentState::CANCELED || wanted == PaymentState::REJECTED;
  const bool has_valid_id = wanted == PaymentState::CONFIRMED
                                ? !external_id.empty() && IsText(external_id, 100)
                                : external_id.empty();
  if (!has_valid_actor || !has_valid_id) {
    return INVALID_DEFINITION;
  }
  if (id == 0 || state_.expired.contains(id) || id > state_.payments.size() ||
      state_.payments[id - 1].kind != PaymentKind::WITHDRAWAL) {
    return UNKNOWN_WITHDRAWAL;
  }
  Payment& withdrawal = state_.payments[id - 1];
  if (wanted == PaymentState::CANCELED &&
      (withdrawal.account != engine_.context_.account ||
       (withdrawal.state > PaymentState::CLAIMED && withdrawal.state != wanted))) {
    return UNKNOWN_WITHDRAWAL;
  }
  if (withdrawal.state == wanted && wanted != PaymentState::APPROVED &&
      (!is_by_claimant || withdrawal.counterparty == actor) &&
      withdrawal.external_id.view() == external_id) {
    return RespondToRepeat(withdrawal);
  }
  if (wanted == PaymentState::APPROVED && withdrawal.state == PaymentState::HELD) {
    if (actor == withdrawal.account || actor == withdrawal.counterparty) {
      return NEEDS_OTHER_APPROVER;
    }
    withdrawal.counterparty = actor;
    if (--withdrawal.approvals_missing == 0) {
      withdrawal.state = wanted;
      withdrawal.counterparty = 0;
    }
    return Respond(withdrawal);
  }
  if (wanted == PaymentState::CLAIMED && withdrawal.state == PaymentState::APPROVED) {
    if (IsDisabled(withdrawal.account)) {
      return ACCOUNT_DISABLED;
    }
    const NetworkTerms* terms = FindTerms(withdrawal.asset, withdrawal.address.network);
    if (terms == nullptr || terms->withdraw_enabled == 0) {
      return WITHDRAWALS_SUSPENDED;
    }
    if (const Reason reason = CheckPayable(withdrawal); reason != NONE) {
      return reason;
    }
    withdrawal.state = wanted;
    withdrawal.counterparty = actor;
    return Respond(withdrawal);
  }
  if (is_by_claimant && withdrawal.state == PaymentState::CLAIMED &&
      withdrawal.counterparty == actor) {
    withdrawal.external_id = {external_id};
    return End(withdrawal, wanted);
  }
  return actor == 0 && withdrawal.state < PaymentState::CLAIMED ? End(withdrawal, wanted)
                                                                : WRONG_WITHDRAWAL_STATE;
}

Reason Custody::End(Payment& withdrawal, std::uint8_t state) {
  withdrawal.state = state;
  if (engine_.rules_ >= 9) {
    state_.expiring_withdrawals.push_back({withdrawal.id, engine_.now_ns_ / kNsPerSecond});
  }
  *std::ranges::find(state_.open, withdrawal.id) = state_.open.back();
  state_.open.pop_back();
  if (state == PaymentState::CONFIRMED) {
    Asset& asset = engine_.assets_.at(withdrawal.asset);
    asset.deposits_less_withdrawals -= withdrawal.amount;
    asset.fee_account += withdrawal.fee;
  } else {
    engine_.ApplyTransfer(withdrawal.account, withdrawal.asset, GrossOf(withdrawal), withdrawal.id);
    TakeBack(withdrawal, 0);
  }
  return Respond(withdrawal);
}

Reason Custody::TransferInternally(Command command) {
  const auto codec = Decode<sbe::InternalTransfer>(command);
  const std::uint64_t from = engine_.context_.account;
  const std::uint64_t to = codec.targetAccount();
  engine_.LearnOwner(from, codec.owner() <= UINT32_MAX ? codec.owner() : 0);
  for (const Reason reason : {CheckSender(false), CheckTarget(to)}) {
    if (reason != NONE) {
      return reason;
    }
  }
  if (IsDisabled(to) || IsDisabled(codec.owner())) {
    return ACCOUNT_DISABLED;
  }
  if (from == to || codec.owner() == 0) {
    return INVALID_DEFINITION;
  }
  if (!engine_.assets_.contains(codec.asset())) {
    return UNKNOWN_ASSET;
  }
  if (codec.amount() <= 0 || codec.amount() > limits::kMaxAmount) {
    return INVALID_AMOUNT;
  }
  if (const Reason reason = CheckFunds(codec.asset(), codec.amount()); reason != NONE) {
    return reason;
  }
  const Payment& transfer = Record({.account = from,
                                    .owner = codec.owner(),
                                    .counterparty = to,
                                    .amount = codec.amount(),
                                    .asset = codec.asset(),
                                    .kind = PaymentKind::INTERNAL,
                                    .state = PaymentState::CONFIRMED});
  EnsureRow(to);
  engine_.ApplyTransfer(from, transfer.asset, -transfer.amount, transfer.id);
  engine_.ApplyTransfer(to, transfer.asset, transfer.amount, transfer.id);
  return Respond(transfer);
}

}  // namespace lockstep::model
