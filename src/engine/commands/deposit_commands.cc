#include "engine/commands/deposit_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/limits.h"
#include "base/time_units.h"
#include "engine/book/slots.h"
#include "engine/commands/restrictions.h"
#include "engine/commands/second_operator.h"
#include "engine/config/pool_sizes.h"
#include "engine/events/custody_events.h"
#include "engine/memory/hash.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/current_command.h"
#include "engine/state/custody_tables.h"
#include "engine/state/timeline_tables.h"
#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/ApproveDeposit.h"
#include "lockstep_sbe/CreditDeposit.h"
#include "lockstep_sbe/CreditExactDeposit.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/ReverseDeposit.h"
#include "lockstep_sbe/SetNetworkRules.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// The most held deposits that one SetNetworkRules credits.
constexpr std::uint32_t kMaxReleasedDeposits = 500;

bool IsPatternText(std::string_view text, std::size_t max_bytes) {
  return text.size() <= max_bytes &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

bool IsExternalId(std::string_view text) {
  return !text.empty() && IsPaymentText(text, kMaxExternalIdBytes);
}

std::uint64_t ContentOfDeposit(const Payment& deposit, const PaymentAddress& spelling,
                               std::int64_t dust) {
  const std::uint64_t content = ContentOf(deposit, spelling);
  return dust == 0 ? content : Mix(content, static_cast<std::uint64_t>(dust));
}

// Dust can complete one more unit.
std::int64_t UnitsAtMost(const Payment& deposit, std::int64_t dust) {
  return deposit.amount + (dust != 0 ? 1 : 0);
}

}  // namespace

RejectReason DepositCommands::SetRules(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetNetworkRules>(command);
  const NetworkRules rules = TakeNetworkRules(codec);
  const NetworkRules::OfAsset& funds = rules.funds;
  const std::string_view address_pattern = codec.getAddressPatternAsStringView();
  const std::string_view memo_pattern = codec.getMemoPatternAsStringView();
  if (state_.assets.Find(funds.asset) == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (funds.min_deposit < 0 || funds.withdrawal_step <= 0 ||
      std::max(funds.min_deposit, funds.withdrawal_step) > limits::kMaxAmount ||
      funds.deposit_enabled > 1 || rules.addresses.memo_required > 1 ||
      funds.network.view().empty() || !IsPaymentText(funds.network.view(), kMaxNetworkBytes) ||
      !IsPatternText(address_pattern, kMaxAddressPatternBytes) ||
      !IsPatternText(memo_pattern, kMaxMemoPatternBytes)) {
    return RejectReason::INVALID_DEFINITION;
  }
  CustodyTables& custody = state_.OpenCustody();
  const TableKey key = NetworkKey(funds.asset, funds.network);
  if (custody.asset_rules.Find(key) == nullptr && !HasRoom(custody.asset_rules)) {
    return RejectReason::EXCHANGE_FULL;
  }

  custody.asset_rules.Put(key, funds);
  custody.address_rules.Put(NetworkKey(0, funds.network), rules.addresses);
  std::uint32_t credited = 0;
  std::uint64_t due = 0;
  for (std::size_t at = 0;
       funds.deposit_enabled != 0 && at < custody.held_deposits.rows().size();) {
    const auto& row = custody.held_deposits.rows()[at];
    const bool is_due = row.value.asset == funds.asset &&
                        row.value.address.network == funds.network &&
                        row.value.amount >= funds.min_deposit;
    if (!is_due || credited == kMaxReleasedDeposits || !FitsLedger(row.value)) {
      due += is_due ? 1 : 0;
      ++at;
      continue;
    }
    ++credited;
    const Payment deposit = EndHold(TableKey(row.key), sbe::PaymentState::CONFIRMED);
    reporter_.Unsolicited([&] {
      Release(deposit);
      WritePaymentReport(events_, deposit, false);
    });
  }
  current_.outcome.cumulative_lots = static_cast<std::int64_t>(due);
  WriteNetworkRules(events_, rules, due);
  return RejectReason::NONE;
}

// ---- checks ----

template <class Codec>
RejectReason DepositCommands::ReadReport(Codec codec, Report& report) const {
  const auto address = ReadAddress(codec);
  const std::string_view external_id = codec.getExternalIdAsStringView();
  if (!address) {
    return RejectReason::INVALID_ADDRESS;
  }
  if (!IsExternalId(external_id) ||
      report.arrived_s * kNsPerSecond - kNsPerDay > state_.clock.now_ns) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (FindTerms(codec.asset(), address->network) == nullptr) {
    return RejectReason::UNKNOWN_NETWORK;
  }
  const std::uint64_t account = codec.targetAccount() != 0
                                    ? codec.targetAccount()
                                    : state_.custody->OwnerOf(*address, state_.rules());
  report.deposit = {.account = account,
                    .owner = account,
                    .amount = codec.amount(),
                    .asset = codec.asset(),
                    .kind = sbe::PaymentKind::DEPOSIT,
                    .address = *address,
                    .external_id = external_id};
  report.key = PaymentIdKey(0, external_id);
  return RejectReason::NONE;
}

// Older rules have hashed the spelling of the report, which then had to be the pool's.
bool DepositCommands::IsRepeatOf(const Report& report, const Receipt& receipt) const {
  const PaymentAddress& address = report.deposit.address;
  const auto was_spelled = [&](const PaymentAddress& spelling) {
    return receipt.content == ContentOfDeposit(report.deposit, spelling, report.dust);
  };
  const DepositAddress* const supplied = state_.custody->FindAddress(address, state_.rules());
  return was_spelled(ComparedAddress(address, state_.rules())) || was_spelled(address) ||
         (supplied != nullptr && was_spelled(supplied->address));
}

RejectReason DepositCommands::CheckNew(const Report& report) const {
  const CustodyTables& custody = *state_.custody;
  const Payment& deposit = report.deposit;
  if (custody.MayHaveExpired(report.arrived_s)) {
    return RejectReason::NUMBER_FORGOTTEN;
  }
  if (deposit.account == 0) {
    return RejectReason::UNKNOWN_ADDRESS;
  }
  if (const Receipt* const cutoff = custody.receipts.Find(DepositCutoffKey(deposit.account));
      cutoff != nullptr && report.arrived_s <= cutoff->result) {
    return RejectReason::NUMBER_FORGOTTEN;
  }
  if (const RejectReason reason = CheckTarget(deposit.account); reason != RejectReason::NONE) {
    return reason;
  }
  const std::int64_t room = limits::kMaxAmount - custody.UncreditedOf(deposit.asset).held -
                            state_.ledger.Totals(state_.assets.Find(deposit.asset)).net_deposits;
  if (deposit.amount < 0 || deposit.amount > room || report.dust < 0 ||
      report.dust >= kDustPerUnit || UnitsAtMost(deposit, report.dust) == 0 ||
      UnitsAtMost(deposit, report.dust) > room) {
    return RejectReason::INVALID_AMOUNT;
  }
  // Undated deposits leave room for withdrawals, and for the dated ones that let receipts expire.
  const std::uint32_t pool = state_.Capacity(Pool::kAccounts);
  const bool is_undated = state_.rules() >= kRulesOfExpiringReceipts && report.arrived_s == 0;
  return custody.receipts.HasRoom(is_undated ? pool - pool / 8 : pool) &&
                 (!MustHold(deposit) || HasRoom(custody.held_deposits))
             ? RejectReason::NONE
             : RejectReason::EXCHANGE_FULL;
}

// Anybody can send small deposits, so they must not take the room that a suspension needs.
bool DepositCommands::MustHold(const Payment& deposit) const {
  const CustodyTables& custody = *state_.custody;
  const auto* const rules =
      custody.asset_rules.Find(NetworkKey(deposit.asset, deposit.address.network));
  return rules != nullptr && deposit.amount != 0 &&
         (rules->deposit_enabled == 0 ||
          (deposit.amount < rules->min_deposit &&
           custody.held_deposits.HasRoom(state_.Capacity(Pool::kAccounts) / 2)));
}

bool DepositCommands::FitsLedger(const Payment& deposit) const {
  return deposit.amount <=
         limits::kMaxAmount - state_.ledger.Totals(state_.assets.Find(deposit.asset)).net_deposits;
}

// ---- commands ----

// The funds have arrived, so a disabled account is credited too.
RejectReason DepositCommands::Credit(std::span<const std::byte> command) {
  ExpireReceipts();
  const bool expires = state_.rules() >= kRulesOfExpiringReceipts;
  Report report;
  RejectReason reason = RejectReason::NONE;
  if (ReadMessageHeader(command).template_id == sbe::CreditDeposit::sbeTemplateId()) {
    const auto codec = Decode<sbe::CreditDeposit>(command);
    report.arrived_s = expires ? codec.reserved() : 0;
    reason = ReadReport(codec, report);
  } else {
    const auto codec = Decode<sbe::CreditExactDeposit>(command);
    report.dust = codec.dust();
    report.arrived_s = codec.arrivalSeconds();
    reason = ReadReport(codec, report);
  }
  if (reason != RejectReason::NONE) {
    return reason;
  }
  CustodyTables& custody = *state_.custody;
  if (const Receipt* const receipt = custody.receipts.Find(report.key)) {
    return IsRepeatOf(report, *receipt) ? RespondToRepeat(report, receipt->result)
                                        : RejectReason::PAYMENT_ID_REUSED;
  }
  Payment& deposit = report.deposit;
  reason = CheckNew(report);
  if (reason == RejectReason::NONE) {
    reason = AdmitOperatorAction(state_, command, deposit.asset, UnitsAtMost(deposit, report.dust));
  }
  if (reason != RejectReason::NONE) {
    return reason;
  }

  deposit.id = ++custody.last_payment_id;
  deposit.created_ns = state_.clock.now_ns;
  deposit.state = MustHold(deposit) ? sbe::PaymentState::HELD : sbe::PaymentState::CONFIRMED;
  const PaymentAddress spelling = ComparedAddress(deposit.address, state_.rules());
  custody.receipts.Put(report.key, {deposit.id, ContentOfDeposit(deposit, spelling, report.dust)});
  if (expires) {
    custody.NoteDeposit(report.arrived_s != 0, state_.clock.now_ns);
  }
  EnsureRow(deposit.account);
  AddDust(deposit, report.dust);
  if (deposit.state == sbe::PaymentState::HELD) {
    custody.held_deposits.Put(report.key, deposit);
    AddHeld(deposit, 1);
    return Respond(deposit);
  }
  if (expires) {
    custody.LetExpire({.id_key = report.key}, state_.clock.now_ns);
  }
  Book(deposit);
  return Respond(deposit);
}

RejectReason DepositCommands::Approve(std::span<const std::byte> command) {
  const std::string_view external_id =
      Decode<sbe::ApproveDeposit>(command).getExternalIdAsStringView();
  if (!IsExternalId(external_id)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const TableKey key = PaymentIdKey(0, external_id);
  const Receipt* const receipt =
      state_.custody == nullptr ? nullptr : state_.custody->receipts.Find(key);
  if (receipt == nullptr || (receipt->result & kReversedDeposit) != 0) {
    return RejectReason::UNKNOWN_DEPOSIT;
  }
  const Payment* const held = state_.custody->held_deposits.Find(key);
  if (held == nullptr) {
    return RespondToRepeat({.key = key}, receipt->result);
  }
  if (!FitsLedger(*held)) {
    return RejectReason::INVALID_AMOUNT;
  }
  const Payment deposit = EndHold(key, sbe::PaymentState::CONFIRMED);
  Release(deposit);
  return Respond(deposit);
}

RejectReason DepositCommands::Reverse(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::ReverseDeposit>(command);
  Report report{.dust = codec.dust()};
  if (const RejectReason reason = ReadReport(codec, report); reason != RejectReason::NONE) {
    return reason;
  }
  CustodyTables& custody = *state_.custody;
  const Receipt* const found = custody.receipts.Find(report.key);
  if (found == nullptr) {
    return RejectReason::UNKNOWN_DEPOSIT;
  }
  const Receipt receipt = *found;
  Payment deposit = report.deposit;
  // The hash alone must not decide that an amount is in range.
  if (!IsRepeatOf(report, receipt) || deposit.amount < 0 || report.dust < 0 ||
      report.dust >= kDustPerUnit || state_.accounts.Find(deposit.account) == kNoAccount) {
    return RejectReason::PAYMENT_ID_REUSED;
  }
  deposit.id = receipt.result & ~kReversedDeposit;
  if ((receipt.result & kReversedDeposit) != 0) {
    Seize(deposit, 0);
    return RespondToRepeat(report, receipt.result);
  }
  const bool is_held = custody.held_deposits.Find(report.key) != nullptr;
  if (!is_held &&
      deposit.amount > limits::kMaxAmount - custody.UncreditedOf(deposit.asset).shortfall) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (!is_held && custody.ShortfallOf(deposit.account, deposit.asset) == 0 &&
      !HasRoom(custody.shortfalls)) {
    return RejectReason::EXCHANGE_FULL;
  }
  if (const RejectReason reason =
          AdmitOperatorAction(state_, command, deposit.asset, deposit.amount);
      reason != RejectReason::NONE) {
    return reason;
  }

  custody.receipts.Put(report.key, {receipt.result | kReversedDeposit, receipt.content});
  AddDust(deposit, -report.dust);
  if (is_held) {
    deposit = EndHold(report.key, sbe::PaymentState::REVERSED);
  } else {
    deposit.state = sbe::PaymentState::REVERSED;
    Seize(deposit, deposit.amount);
    if (custody.ShortfallOf(deposit.account, deposit.asset) != 0) {
      reporter_.Unsolicited([&] { FreezeCustomer(state_.accounts.Find(deposit.account)); });
    }
  }
  deposit.counterparty =
      static_cast<std::uint64_t>(custody.ShortfallOf(deposit.account, deposit.asset));
  return Respond(deposit);
}

RejectReason DepositCommands::RespondToRepeat(const Report& report, std::uint64_t result) {
  const CustodyTables& custody = *state_.custody;
  if (const Payment* const held = custody.held_deposits.Find(report.key)) {
    return Respond(*held, true);
  }
  Payment ended{.id = result & ~kReversedDeposit,
                .account = report.deposit.account,
                .kind = sbe::PaymentKind::DEPOSIT,
                .state = sbe::PaymentState::CONFIRMED};
  if ((result & kReversedDeposit) != 0) {
    ended.state = sbe::PaymentState::REVERSED;
    ended.counterparty =
        static_cast<std::uint64_t>(custody.ShortfallOf(ended.account, report.deposit.asset));
  }
  return Respond(ended, true);
}

// ---- bookings ----

void DepositCommands::AddHeld(const Payment& deposit, int sign) {
  CustodyBalance totals = state_.custody->UncreditedOf(deposit.asset);
  totals.held += sign * deposit.amount;
  state_.custody->uncredited.Put({deposit.asset}, totals);
}

void DepositCommands::AddDust(const Payment& deposit, std::int64_t dust) {
  if (dust == 0) {
    return;
  }
  CustodyBalance totals = state_.custody->UncreditedOf(deposit.asset);
  totals.dust += dust;
  const std::int64_t carry = (totals.dust >= kDustPerUnit ? 1 : 0) - (totals.dust < 0 ? 1 : 0);
  totals.dust -= carry * kDustPerUnit;
  // A reversal leaves the fee account alone, which may be empty. Later dust makes up for it.
  totals.dust_units += carry;
  if (totals.dust_units > 0) {
    totals.dust_units = 0;
    const std::uint32_t asset = state_.assets.Find(deposit.asset);
    state_.ledger.AddDeposit(asset, 1);
    state_.ledger.AddFee(asset, 1);
    reporter_.Post({.reason = sbe::LedgerReason::ROUNDING,
                    .book = sbe::LedgerBook::SPOT_FEES,
                    .counter_book = sbe::LedgerBook::CUSTODY,
                    .asset = asset,
                    .amount = 1,
                    .reference = deposit.id,
                    .note = deposit.external_id.view()});
  }
  state_.custody->uncredited.Put({deposit.asset}, totals);
}

void DepositCommands::Book(const Payment& deposit) {
  if (deposit.amount == 0) {
    return;
  }
  const std::uint32_t asset = state_.assets.Find(deposit.asset);
  state_.ledger.AddDeposit(asset, deposit.amount);
  reporter_.ChangeBalance({.reason = sbe::LedgerReason::DEPOSIT,
                           .account = state_.accounts.Find(deposit.account),
                           .counter_book = sbe::LedgerBook::CUSTODY,
                           .asset = asset,
                           .amount = deposit.amount,
                           .reference = deposit.id,
                           .note = deposit.external_id.view()});
  Collect(deposit, 0);
}

Payment DepositCommands::EndHold(const TableKey& key, std::uint8_t state) {
  Payment deposit = *state_.custody->held_deposits.Find(key);
  deposit.state = state;
  state_.custody->held_deposits.Erase(key);
  state_.custody->LetExpire({.id_key = key}, state_.clock.now_ns);
  AddHeld(deposit, -1);
  return deposit;
}

void DepositCommands::Release(const Payment& deposit) {
  Book(deposit);
  const TableKey key{deposit.account, deposit.asset};
  const std::int64_t* const debt =
      state_.timeline == nullptr ? nullptr : state_.timeline->shortfalls.Find(key);
  if (debt == nullptr) {
    return;
  }
  const std::int64_t owed = *debt;
  const std::int64_t left =
      owed - TakeBack(deposit, owed, sbe::LedgerReason::RECONCILIATION, sbe::LedgerBook::CLUSTERS);
  if (left == 0) {
    state_.timeline->shortfalls.Erase(key);
  } else {
    state_.timeline->shortfalls.Put(key, left);
  }
}

void DepositCommands::Seize(const Payment& deposit, std::int64_t more) {
  const std::int64_t owed = state_.custody->ShortfallOf(deposit.account, deposit.asset) + more;
  reporter_.Unsolicited([&] {
    free_funds_.Raise(state_.accounts.Find(deposit.account), state_.assets.Find(deposit.asset),
                      owed);
  });
  Collect(deposit, more);
}

void DepositCommands::FreezeCustomer(AccountSlot debtor) {
  std::uint64_t budget = cancels_.Budget();
  ForEachAccountById(state_, debtor, [&](AccountSlot account) {
    if (!state_.accounts[account].IsActive()) {
      return;
    }
    state_.accounts.SetStatus(account, sbe::AccountStatus::DISABLED);
    reporter_.ReportAccount(account);
    if (state_.rules() >= kRulesOfRestrictions) {
      Restrict(state_, cancels_, budget, account);
    } else {
      cancels_.CancelWithin(budget, account, {}, EndReason::CANCEL_ALL);
    }
  });
}

}  // namespace lockstep
