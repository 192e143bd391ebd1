#include "engine/commands/transfer_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/limits.h"
#include "engine/book/slots.h"
#include "engine/checks/account_checks.h"
#include "engine/checks/share_checks.h"
#include "engine/config/pool_sizes.h"
#include "engine/events/event_writer.h"
#include "engine/state/crossing_journal.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/timeline_tables.h"
#include "engine/state/transfer_table.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/timeline/continuity_guards.h"
#include "protocol/timeline/timeline.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

using TransferState = sbe::TransferState;

CrossingKey ArrivalOf(const TransferResponse& transfer) {
  return {.peer = PeerKey(transfer.cluster),
          .number = transfer.number,
          .account = transfer.account,
          .asset = transfer.asset};
}

// Whether this cluster knows the number as another transfer's. `refused`: its slot, or 0.
bool IsNumberReused(const EngineState& state, const TransferResponse& repeat,
                    std::uint32_t refused) {
  if (state.rules() < kRulesOfTimelines || !HasGuard(ContinuityGuard::kTransferHash)) {
    return false;
  }
  if (refused != 0) {
    const Transfer& first = state.transfers[refused];
    return first.account != repeat.account || first.asset != repeat.asset ||
           first.amount != repeat.amount;
  }
  const CrossingKey key = ArrivalOf(repeat);
  return state.timeline != nullptr && !state.timeline->crossings.IsForgotten(key) &&
         state.timeline->crossings.AmountOf(key) != repeat.amount;
}

}  // namespace

// The amount stays in the asset's totals until the transfer ends, so it can always be returned.
RejectReason TransferCommands::TransferOut(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TransferOut>(command);
  const std::string_view target = codec.getTargetAsStringView();
  const AccountSlot account = state_.accounts.Find(current_.context.account);
  if (account == 0 && !IsSenderRegistered(state_, current_.context)) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  if (account != 0 && !state_.accounts[account].IsActive()) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  const std::uint32_t asset = state_.assets.Find(codec.asset());
  if (asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (!IsClusterName(target)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (codec.amount() <= 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  const std::int64_t free = state_.ledger.Of(account, asset).free;
  if (free < codec.amount() && (free == 0 || codec.mayBeLess() == 0)) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  std::uint32_t pair = state_.transfers.FindPair(target);
  if (pair == 0 && state_.transfers.pair_count() >= state_.Capacity(Pool::kSources)) {
    return RejectReason::TOO_MANY_SOURCES;
  }
  if (!HasShareOfTransfers(state_, account) ||
      !HasShareOfTransferQueue(state_, account, pair, TransferStarter{codec.reserved8()})) {
    return RejectReason::EXCHANGE_FULL;
  }
  ++state_.customers.Payments(account).transfers;
  pair = pair == 0 ? state_.transfers.AddPair(target) : pair;
  std::int64_t amount = std::min(free, codec.amount());
  if (codec.mayBeLess() == kTransferSplitsRest && state_.rules() >= kRulesOfFundedSessions) {
    amount += (free - amount) / 2;
  }
  const std::uint64_t id_floor = TimelineOf(state_).id_floor;
  const auto tag = static_cast<std::uint16_t>(id_floor == 0 ? 0 : id_floor % UINT16_MAX + 1);
  const std::uint64_t number =
      state_.transfers.Send({.number = 0,
                             .account = current_.context.account,
                             .amount = amount,
                             .sent_log_position = state_.clock.log_position,
                             .sent_ns = state_.clock.now_ns,
                             .asset = codec.asset(),
                             .pair = pair,
                             .older = 0,
                             .newer = 0,
                             .reason = 0,
                             .timeline_tag = tag,
                             .reserved2 = 0});
  reporter_.ChangeBalance({.reason = sbe::LedgerReason::CLUSTER_TRANSFER,
                           .account = account,
                           .counter_book = sbe::LedgerBook::IN_TRANSIT,
                           .asset = asset,
                           .amount = -amount,
                           .reference = number,
                           .note = target});
  reporter_.events().WriteTransferReport({.state = TransferState::SENT,
                                          .number = number,
                                          .next_number = tag,
                                          .account = current_.context.account,
                                          .amount = amount,
                                          .sent_log_position = state_.clock.log_position,
                                          .sent_ns = state_.clock.now_ns,
                                          .asset = codec.asset(),
                                          .cluster = target});
  current_.outcome.order_id = number;
  current_.outcome.cumulative_lots = amount;
  current_.outcome.cumulative_quote = tag;
  return RejectReason::NONE;
}

RejectReason TransferCommands::CheckCredit(const sbe::TransferIn& codec,
                                           AccountSlot account) const {
  // The source may not have renamed the asset yet.
  const std::uint32_t asset = state_.assets.Find(codec.asset());
  if (asset == 0 || state_.assets[asset].scale != codec.assetScale() ||
      !state_.assets.IsKnownAs(asset, codec.assetName())) {
    return RejectReason::UNKNOWN_ASSET;
  }
  const std::uint8_t status =
      account == 0 ? codec.accountStatusRaw() : state_.accounts[account].status;
  if (status != sbe::AccountStatus::ACTIVE) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  if (account == 0 && !MayAddAccount(state_, true)) {
    return RejectReason::EXCHANGE_FULL;
  }
  return codec.amount() > limits::kMaxAmount - state_.ledger.Totals(asset).net_deposits
             ? RejectReason::INVALID_AMOUNT
             : RejectReason::NONE;
}

RejectReason TransferCommands::TransferIn(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TransferIn>(command);
  const std::string_view source = codec.getSourceAsStringView();
  const std::uint64_t number = codec.number();
  const std::uint8_t status = codec.accountStatusRaw();
  if (!IsClusterName(source) || codec.targetAccount() == 0 || number == 0 ||
      codec.settled() >= number ||
      (status != sbe::AccountStatus::ACTIVE && status != sbe::AccountStatus::DISABLED)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (codec.amount() <= 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  std::uint32_t pair = state_.transfers.FindPair(source);
  if (pair == 0) {
    if (state_.transfers.pair_count() >= state_.Capacity(Pool::kSources)) {
      return RejectReason::TOO_MANY_SOURCES;
    }
    pair = state_.transfers.AddPair(source);
  }
  state_.transfers.Settle(pair, codec.settled());
  const std::uint64_t next = state_.transfers.PairAt(pair).last_received + 1;
  TransferResponse response{.state = TransferState::CREDITED,
                            .number = number,
                            .next_number = next,
                            .account = codec.targetAccount(),
                            .amount = codec.amount(),
                            .asset = codec.asset(),
                            .cluster = source};
  if (number <= state_.transfers.PairAt(pair).settled) {
    response.state = TransferState::SETTLED;
  } else if (number > next) {
    response.state = TransferState::NOT_NEXT;
  } else if (number < next) {
    const std::uint32_t refused = state_.transfers.FindRefused(pair, number);
    response.state = IsNumberReused(state_, response, refused) ? TransferState::CONFLICT
                     : refused == 0                            ? TransferState::CREDITED
                                                               : TransferState::REFUSED;
    response.reason = state_.transfers[refused].reason;
  } else {
    Credit(codec, pair, response);
  }
  reporter_.events().WriteTransferReport(response);
  return RejectReason::NONE;
}

void TransferCommands::Credit(const sbe::TransferIn& codec, std::uint32_t pair,
                              TransferResponse& response) {
  AccountSlot account = state_.accounts.Find(response.account);
  const RejectReason reason = CheckCredit(codec, account);
  if (reason == RejectReason::NONE) {
    const std::uint32_t asset = state_.assets.Find(response.asset);
    if (account == 0) {
      account = state_.accounts.Add(response.account, sbe::AccountStatus::ACTIVE);
      reporter_.ReportAccount(account);
    }
    state_.transfers.Receive(pair);
    if (state_.rules() >= kRulesOfTimelines) {
      OpenTimeline(state_).crossings.Add(ArrivalOf(response), response.amount);
    }
    state_.ledger.AddDeposit(asset, response.amount);
    reporter_.ChangeBalance({.reason = sbe::LedgerReason::CLUSTER_TRANSFER,
                             .account = account,
                             .counter_book = sbe::LedgerBook::CLUSTERS,
                             .asset = asset,
                             .amount = response.amount,
                             .reference = response.number,
                             .note = response.cluster});
  } else if (state_.transfers.refused_count() < state_.Capacity(Pool::kAccounts)) {
    state_.transfers.Refuse({.number = 0,
                             .account = response.account,
                             .amount = response.amount,
                             .sent_log_position = 0,
                             .sent_ns = 0,
                             .asset = response.asset,
                             .pair = pair,
                             .older = 0,
                             .newer = 0,
                             .reason = static_cast<std::uint16_t>(reason),
                             .timeline_tag = 0,
                             .reserved2 = 0});
    response.state = TransferState::REFUSED;
    response.reason = reason;
  } else {
    response.state = TransferState::NOT_NEXT;
    return;
  }
  ++response.next_number;
}

void TransferCommands::EndTransfer(std::string_view target, std::uint64_t number,
                                   bool is_credited) {
  const std::uint32_t slot = state_.transfers.FindOpen(state_.transfers.FindPair(target), number);
  if (slot == 0) {
    reporter_.events().WriteTransferReport({.state = TransferState::NOT_OPEN,
                                            .number = number,
                                            .account = current_.context.account,
                                            .cluster = target});
    return;
  }
  const Transfer transfer = state_.transfers[slot];
  const std::uint32_t asset = state_.assets.Find(transfer.asset);
  state_.transfers.Finish(slot);
  --state_.customers.Payments(state_.accounts.Find(transfer.account)).transfers;
  if (is_credited) {
    if (state_.rules() >= kRulesOfTimelines) {
      OpenTimeline(state_).crossings.Add({.peer = PeerKey(target),
                                          .number = number,
                                          .account = transfer.account,
                                          .asset = transfer.asset,
                                          .is_sent = 1},
                                         transfer.amount);
    }
    state_.ledger.AddDeposit(asset, -transfer.amount);
    reporter_.Post({.reason = sbe::LedgerReason::CLUSTER_TRANSFER,
                    .book = sbe::LedgerBook::IN_TRANSIT,
                    .counter_book = sbe::LedgerBook::CLUSTERS,
                    .asset = asset,
                    .amount = -transfer.amount,
                    .reference = number,
                    .note = target});
  } else {
    reporter_.ChangeBalance({.reason = sbe::LedgerReason::CLUSTER_TRANSFER,
                             .account = state_.accounts.Find(transfer.account),
                             .counter_book = sbe::LedgerBook::IN_TRANSIT,
                             .asset = asset,
                             .amount = transfer.amount,
                             .reference = number,
                             .note = target});
  }
  reporter_.events().WriteTransferReport(
      {.state = is_credited ? TransferState::FINISHED : TransferState::RETURNED,
       .number = number,
       .next_number = transfer.timeline_tag,
       .account = transfer.account,
       .amount = transfer.amount,
       .sent_log_position = transfer.sent_log_position,
       .sent_ns = transfer.sent_ns,
       .asset = transfer.asset,
       .cluster = target});
}

}  // namespace lockstep
