// The base of the classes that handle custody commands ("Custody" in docs/reference/matching.md),
// with the steps that they share.
//
// Each handler takes a command of valid shape. A handler that returns a reason other than NONE has
// changed nothing, except that old receipts may have expired; the caller writes the Reject.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/checks/account_checks.h"
#include "engine/commands/restrictions.h"
#include "engine/events/custody_events.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "protocol/custody.h"

namespace lockstep {

class PaymentHandler {
 public:
  // The arguments must outlive this object.
  PaymentHandler(EngineState& state, CurrentCommand& current, EventWriter& events)
      : state_(state), current_(current), events_(events), reporter_(state, current, events) {}

 protected:
  // Returns nullopt if the address or the tag is invalid. Either may be empty.
  template <class Codec>
  static std::optional<PaymentAddress> ReadAddress(Codec& codec) {
    const std::string_view address = codec.getAddressAsStringView();
    const std::string_view tag = codec.getTagAsStringView();
    if (!IsPaymentText(address, kMaxPaymentAddressBytes) ||
        !IsPaymentText(tag, kMaxAddressTagBytes)) {
      return std::nullopt;
    }
    return PaymentAddress{
        .network = codec.getNetworkAsStringView(), .address = address, .tag = tag};
  }

  // The sender must be active. `needs_row`: the command stores something for it.
  [[nodiscard]] RejectReason CheckSender(bool needs_row) const {
    const AccountSlot account = state_.accounts.Find(current_.context.account);
    if (account == kNoAccount) {
      return CheckAccountWithoutRow(state_, IsSenderRegistered(state_, current_.context),
                                    needs_row);
    }
    return state_.accounts[account].IsActive() ? RejectReason::NONE
                                               : RejectReason::ACCOUNT_DISABLED;
  }
  // The account in the command's body must have a row, or be able to get one.
  [[nodiscard]] RejectReason CheckTarget(std::uint64_t id) const {
    return state_.accounts.Find(id) != kNoAccount
               ? RejectReason::NONE
               : CheckAccountWithoutRow(state_, IsTargetRegistered(state_, current_.context, id),
                                        true);
  }
  // The sender's free balance must cover the amount. Reports a shortfall if a gateway can fetch it.
  [[nodiscard]] RejectReason CheckFunds(std::uint32_t asset, std::int64_t amount) const {
    const std::int64_t missing =
        amount - state_.ledger.Of(state_.accounts.Find(current_.context.account), asset).free;
    if (missing <= 0) {
      return RejectReason::NONE;
    }
    if (!current_.context.MayTransfer(state_.rules())) {
      return RejectReason::INSUFFICIENT_BALANCE;
    }
    events_.WriteFundsMissing(state_.assets[asset].id, missing);
    return RejectReason::FUNDS_MISSING;
  }
  [[nodiscard]] bool HasRoom(const auto& table, std::uint32_t rows = 1) const {
    return table.HasRoom(state_.Capacity(Pool::kAccounts), rows);
  }
  [[nodiscard]] const NetworkTerms* FindTerms(std::uint32_t asset_id,
                                              const NetworkName& network) const {
    return state_.custody == nullptr ? nullptr
                                     : state_.custody->terms.Find(NetworkKey(asset_id, network));
  }

  // Call before looking up a receipt.
  void ExpireReceipts() {
    if (state_.custody != nullptr) {
      state_.custody->ExpireReceipts(state_.Capacity(Pool::kAccounts), state_.clock.now_ns);
    }
  }
  // Requires that CheckSender or CheckTarget has passed.
  AccountSlot EnsureRow(std::uint64_t id) {
    AccountSlot account = state_.accounts.Find(id);
    state_.accounts.EnsureRow(id, account);
    return account;
  }
  // Debits as much of `owed` as the payment's account has free in its asset. Returns that amount.
  std::int64_t TakeBack(const Payment& payment, std::int64_t owed, sbe::LedgerReason::Value reason,
                        sbe::LedgerBook::Value counter_book) {
    const AccountSlot account = state_.accounts.Find(payment.account);
    const std::uint32_t asset = state_.assets.Find(payment.asset);
    const std::int64_t taken = std::min(owed, state_.ledger.Of(account, asset).free);
    if (taken != 0) {
      state_.ledger.AddDeposit(asset, -taken);
      reporter_.ChangeBalance({.reason = reason,
                               .account = account,
                               .counter_book = counter_book,
                               .asset = asset,
                               .amount = -taken,
                               .reference = payment.id,
                               .note = payment.external_id.view()});
    }
    return taken;
  }
  // Debits the account's shortfall plus `more` from its free balance. The rest stays owed.
  void Collect(const Payment& payment, std::int64_t more) {
    const std::int64_t owed = state_.custody->ShortfallOf(payment.account, payment.asset) + more;
    const std::int64_t taken =
        TakeBack(payment, owed, sbe::LedgerReason::DEPOSIT_REVERSAL, sbe::LedgerBook::CUSTODY);
    state_.custody->SetShortfall(payment.account, payment.asset, owed - taken);
    if (taken > more) {
      EndRestrictionsIfPaid(state_, reporter_, state_.accounts.Find(payment.account));
    }
  }
  // A repeat of the request gets the payment's id and state from the outcome.
  RejectReason Respond(const Payment& payment, bool is_repeat = false) {
    WritePaymentReport(events_, payment, is_repeat);
    current_.outcome.order_id = payment.id;
    current_.outcome.cumulative_lots = payment.state;
    return RejectReason::NONE;
  }

  EngineState& state_;
  CurrentCommand& current_;
  EventWriter& events_;
  Reporter reporter_;
};

}  // namespace lockstep
