#include "engine/timeline/money_repairs.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/limits.h"
#include "engine/book/slots.h"
#include "engine/commands/second_operator.h"
#include "engine/commands/transfer_commands.h"
#include "engine/config/pool_sizes.h"
#include "engine/state/crossing_journal.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/timeline_tables.h"
#include "engine/timeline/timeline_facts.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

CrossingKey CrossingOf(const TimelineRequest& step, bool is_sent) {
  return {.peer = PeerKey(step.peer.view()),
          .number = step.number,
          .account = step.account,
          .asset = step.asset,
          .symbol = step.kind == sbe::TimelineStepKind::CORRECT ? step.symbol : 0,
          .is_sent = is_sent ? 1U : 0U};
}

}  // namespace

RejectReason MoneyRepairs::Execute(const TimelineRequest& step, std::span<const std::byte> command,
                                   std::int64_t& result) {
  using Kind = sbe::TimelineStepKind;
  const bool has_peer =
      step.kind != Kind::PAYOUT && (step.kind != Kind::COLLECT || step.peer.size() != 0);
  if (const RejectReason reason = has_peer ? CheckPeer(step) : RejectReason::NONE;
      reason != RejectReason::NONE) {
    return reason;
  }
  if (step.kind == Kind::END) {
    TransferCommands(state_, current_, reporter_.events())
        .EndTransfer(step.peer.view(), step.number, (step.options & kTimelineCredited) != 0);
    return RejectReason::NONE;
  }
  if (step.kind == Kind::AGREE) {
    state_.transfers.SkipTo(EnsurePair(step), step.number, (step.options & kTimelineSent) != 0);
    return RejectReason::NONE;
  }
  if (step.account == 0 || step.amount <= 0 || step.amount > limits::kMaxAmount) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (state_.assets.Find(step.asset) == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  return step.kind == Kind::CORRECT   ? Correct(step, command)
         : step.kind == Kind::COLLECT ? Collect(step, result)
                                      : Payout(step, command);
}

RejectReason MoneyRepairs::CheckPeer(const TimelineRequest& step) const {
  const bool is_migration = step.kind == sbe::TimelineStepKind::CORRECT && step.symbol != 0;
  if (step.peer.size() == 0 || step.number == 0 ||
      (!is_migration && step.number > kMaxTransferNumber)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (is_migration) {
    return state_.migrations.Find(step.symbol) != 0 ? RejectReason::NONE
                                                    : RejectReason::UNKNOWN_SYMBOL;
  }
  return state_.transfers.FindPair(step.peer.view()) != 0 ||
                 state_.transfers.pair_count() < state_.Capacity(Pool::kSources)
             ? RejectReason::NONE
             : RejectReason::TOO_MANY_SOURCES;
}

std::uint32_t MoneyRepairs::EnsurePair(const TimelineRequest& step) {
  const std::uint32_t pair = state_.transfers.FindPair(step.peer.view());
  return pair != 0 ? pair : state_.transfers.AddPair(step.peer.view());
}

std::int64_t MoneyRepairs::ShortfallOf(const TimelineRequest& step) const {
  const std::int64_t* const owed = state_.timeline->shortfalls.Find({step.account, step.asset});
  return owed == nullptr ? 0 : *owed;
}

RejectReason MoneyRepairs::AdmitBooking(const TimelineRequest& step,
                                        std::span<const std::byte> command, std::int64_t change) {
  const TimelineTables& tables = *state_.timeline;
  const std::int64_t total = state_.ledger.Totals(state_.assets.Find(step.asset)).net_deposits;
  if (change > limits::kMaxAmount - total || -change > limits::kMaxAmount - ShortfallOf(step)) {
    return RejectReason::INVALID_AMOUNT;
  }
  const bool has_room =
      change > 0 ? state_.accounts.Find(step.account) != kNoAccount || state_.HasRoomForAccount()
                 : ShortfallOf(step) != 0 || tables.shortfalls.HasRoom(tables.max_repairs);
  return has_room ? AdmitOperatorAction(state_, command, step.asset, std::max(change, -change))
                  : RejectReason::EXCHANGE_FULL;
}

void MoneyRepairs::Book(const TimelineRequest& step, std::int64_t change) {
  AccountSlot account = state_.accounts.Find(step.account);
  const std::uint32_t asset = state_.assets.Find(step.asset);
  const std::int64_t due = ShortfallOf(step) - change;
  const std::int64_t taken = std::min(due, state_.ledger.Of(account, asset).free);
  if (due != taken) {
    state_.timeline->shortfalls.Put({step.account, step.asset}, due - taken);
  } else if (ShortfallOf(step) != 0) {
    state_.timeline->shortfalls.Erase({step.account, step.asset});
  }
  if (taken == 0) {
    return;
  }
  if (account == kNoAccount) {
    account = state_.accounts.Add(step.account, sbe::AccountStatus::ACTIVE);
    reporter_.ReportAccount(account);
  }
  state_.ledger.AddDeposit(asset, -taken);
  reporter_.ChangeBalance({.reason = sbe::LedgerReason::RECONCILIATION,
                           .account = account,
                           .counter_book = sbe::LedgerBook::CLUSTERS,
                           .asset = asset,
                           .amount = -taken,
                           .reference = step.number,
                           .note = step.peer.view()});
}

RejectReason MoneyRepairs::Correct(const TimelineRequest& step,
                                   std::span<const std::byte> command) {
  CrossingJournal& crossings = state_.timeline->crossings;
  const CrossingKey key = CrossingOf(step, (step.options & kTimelineSent) != 0);
  const std::int64_t missing = step.amount - crossings.AmountOf(key);
  if (missing <= 0) {
    return RejectReason::NONE;
  }
  const std::int64_t change = key.is_sent != 0 ? -missing : missing;
  const RejectReason reason =
      crossings.IsForgotten(key) ? RejectReason::STALE_REPAIR : AdmitBooking(step, command, change);
  if (reason == RejectReason::NONE) {
    if (key.symbol == 0) {
      EnsurePair(step);
    }
    crossings.Add(key, missing);
    Book(step, change);
  }
  return reason;
}

// For a peer, the funds leave as a finished transfer. The peer lacks its twin, and a CORRECT books it.
RejectReason MoneyRepairs::Collect(const TimelineRequest& step, std::int64_t& taken) {
  const AccountSlot account = state_.accounts.Find(step.account);
  const std::uint32_t asset = state_.assets.Find(step.asset);
  if (step.peer.size() == 0) {
    taken = free_funds_.Raise(account, asset, ShortfallOf(step));
    Book(step, 0);
    return RejectReason::NONE;
  }
  Transfers& transfers = state_.transfers;
  if (step.number != transfers.PairAt(transfers.FindPair(step.peer.view())).last_sent + 1) {
    return RejectReason::STALE_REPAIR;
  }
  taken = ShortfallOf(step) != 0 ? 0 : free_funds_.Raise(account, asset, step.amount);
  if (taken != 0) {
    transfers.SkipTo(EnsurePair(step), step.number, true);
    state_.timeline->crossings.Add(CrossingOf(step, true), taken);
    Book(step, -taken);
  }
  return RejectReason::NONE;
}

RejectReason MoneyRepairs::Payout(const TimelineRequest& step, std::span<const std::byte> command) {
  TimelineTables& tables = *state_.timeline;
  if (tables.payouts.Find({step.number, step.account}) != nullptr) {
    return RejectReason::NONE;
  }
  const RejectReason reason = tables.payouts.HasRoom(tables.max_repairs)
                                  ? AdmitBooking(step, command, -step.amount)
                                  : RejectReason::EXCHANGE_FULL;
  if (reason == RejectReason::NONE) {
    tables.payouts.Put({step.number, step.account}, step.amount);
    reporter_.Post({.reason = sbe::LedgerReason::RECONCILIATION,
                    .book = sbe::LedgerBook::CLUSTERS,
                    .counter_book = sbe::LedgerBook::CUSTODY,
                    .asset = state_.assets.Find(step.asset),
                    .amount = -step.amount,
                    .reference = step.number});
    Book(step, -step.amount);
  }
  return reason;
}

}  // namespace lockstep
