#include "engine/timeline/loss_guards.h"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "base/time_units.h"
#include "engine/state/timeline_tables.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/rules.h"
#include "protocol/timeline/continuity_guards.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

// Microseconds pass faster than ids are used, and still fit JavaScript's integers.
std::uint64_t IdOfTime(std::int64_t time_ns) {
  return static_cast<std::uint64_t>(time_ns / kNsPerUs);
}

bool HasCustody(const EngineState& state) {
  return state.custody != nullptr && !state.custody->terms.rows().empty();
}

void GuardCustody(EngineState& state) {
  CustodyTables& custody = *state.custody;
  // A lost withdrawal is back in its account, and could be withdrawn again.
  for (auto [key, terms] : custody.terms.rows()) {
    if (terms.withdraw_enabled != 0 && state.rules() >= kRulesOfTimelines) {
      OpenTimeline(state).suspended_terms.Put(key, 1);
    }
    terms.withdraw_enabled = 0;
    custody.terms.Put(key, terms);
  }
  // An unclaimed withdrawal may have been paid, and a cancel would refund it.
  for (auto [key, withdrawal] : custody.withdrawals.rows()) {
    if (withdrawal.state != sbe::PaymentState::CLAIMED) {
      withdrawal.state = sbe::PaymentState::CLAIMED;
      withdrawal.approvals_missing = 0;
      withdrawal.counterparty = kParkingClaimant;
      custody.withdrawals.Put(key, withdrawal);
    }
  }
  // An unused address may have been given to a customer, whose deposits would reach another.
  custody.WithdrawUnusedAddresses(std::nullopt);
}

// A contract's order ids have only twelve digits, because an algo id also holds the contract. They
// advance by 100 for each second since the last jump, and by 100,000 for each second without entries.
// The second term takes at most one of `shares` parts of the remaining ids.
std::uint64_t JumpedContractOrderId(const EngineState& state, std::uint64_t last,
                                    std::uint64_t since_last_jump_us, std::uint64_t shares) {
  constexpr std::uint64_t kEnd = 1'000'000'000'000;
  const std::uint64_t remaining = kEnd - std::min(last, kEnd);
  const std::uint64_t jump =
      since_last_jump_us / kMicrosecondsPerContractOrder +
      std::min(IdOfTime(state.clock.now_ns - state.clock.previous_ns) / 10, remaining / shares);
  return last + std::min(jump, remaining / 2);
}

void RaiseIdFloor(EngineState& state, std::uint64_t contract_shares) {
  std::uint64_t& floor = OpenTimeline(state).current.id_floor;
  const std::uint64_t previous = floor;
  floor = std::max(previous + 1, IdOfTime(state.clock.now_ns));
  for (const SymbolSlot slot : state.symbols.slots()) {
    Symbol& symbol = state.symbols[slot];
    const std::uint64_t last_order = symbol.record.last_order_id;
    // The hash of a frozen symbol covers its ids, so they jump when it opens.
    if (!state.migrations.IsElsewhere(symbol.record.id)) {
      state.symbols.RaiseIds(symbol, floor);
    }
    if (symbol.is_contract) {
      state.symbols.SetLastOrderId(
          symbol, JumpedContractOrderId(state, last_order, floor - previous, contract_shares));
    }
  }
  if (state.custody != nullptr) {
    state.custody->last_payment_id = std::max(state.custody->last_payment_id, floor);
  }
}

}  // namespace

GuardedParts GuardLostTail(EngineState& state) {
  const GuardedParts guarded{
      .custody = HasCustody(state),
      .sessions = state.sessions != nullptr && !state.sessions->sessions.rows().empty()};
  if (guarded.custody && HasGuard(ContinuityGuard::kTimelineCustody)) {
    GuardCustody(state);
  }
  // A connector would take a reused id as paid.
  if (guarded.custody && HasGuard(ContinuityGuard::kTimelineIds)) {
    state.custody->last_payment_id =
        std::max(state.custody->last_payment_id, IdOfTime(state.clock.now_ns));
  }
  // A client may have seen numbers that now go to other messages, and would skip those.
  if (guarded.sessions) {
    for (auto [key, session] : state.sessions->sessions.rows()) {
      session.needs_reset = 1;
      state.sessions->sessions.Put(key, session);
    }
  }
  return guarded;
}

void JumpIds(EngineState& state) {
  if (HasGuard(ContinuityGuard::kTimelineIds)) {
    RaiseIdFloor(state, 2);
  }
}

void NoteBreak(EngineState& state, bool is_new_log) {
  if (state.rules() >= kRulesOfLogBreaks) {
    state.timeline->AddBreak({.position = is_new_log ? 0 : state.clock.previous_position,
                              .before_ns = is_new_log ? 0 : state.clock.previous_ns,
                              .after_ns = state.clock.now_ns});
  }
}

GuardedParts GuardStart(EngineState& state) {
  // An exchange that is stopped every night must not use up a contract's ids.
  constexpr std::uint64_t kContractShares = 4'096;
  if (HasGuard(ContinuityGuard::kStartIds)) {
    RaiseIdFloor(state, kContractShares);
  }
  const GuardedParts guarded{.custody = HasCustody(state)};
  if (guarded.custody && HasGuard(ContinuityGuard::kStartAddresses)) {
    AddressLease& lease = state.custody->address_lease;
    const bool holds = state.clock.now_ns < lease.until_ns;
    lease.held_ns = holds ? state.clock.now_ns : 0;
    state.custody->WithdrawUnusedAddresses(holds ? std::optional(lease.held_ns) : std::nullopt);
  }
  return guarded;
}

GuardedParts LeaseAddresses(EngineState& state, std::uint64_t claimant, std::int64_t seen_ns) {
  if (!HasCustody(state) || claimant == 0) {
    return {};
  }
  AddressLease& lease = state.custody->address_lease;
  const bool is_holder = claimant == lease.claimant;
  if (!is_holder && state.clock.now_ns < lease.until_ns) {
    return {};
  }
  const GuardedParts guarded{.custody = lease.held_ns != 0};
  if (guarded.custody) {
    state.custody->ReturnHeldAddresses(is_holder ? seen_ns : INT64_MAX);
  }
  lease = {.claimant = claimant,
           .until_ns = state.clock.now_ns + AddressLease::kLengthNs,
           .assigned_position = is_holder ? lease.assigned_position : 0};
  return guarded;
}

}  // namespace lockstep
