// A log that may have lost entries continues on a new timeline. These records describe it, and the
// steps and facts of its reconciliation: "Timelines" in docs/reference/matching.md.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/time_units.h"
#include "lockstep_sbe/TimelineRowKind.h"
#include "lockstep_sbe/TimelineStep.h"
#include "lockstep_sbe/TimelineStepKind.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "protocol/transfers.h"

namespace lockstep {

// Parks a withdrawal: with this claimant, no connector pays it, and its customer cannot cancel it.
inline constexpr std::uint64_t kParkingClaimant = 999'999'999'999;

enum class TimelineCause : std::uint8_t {
  kNone,
  kPromotion,
  kRestore,
  kRecovery,
  kNewLog,
  kCopiedData,
  kPowerLoss,
  kLostDisks,
  kWitness,
};
inline constexpr auto kTimelineCauseNames =
    std::to_array<std::string_view>({"NONE", "PROMOTION", "RESTORE", "RECOVERY", "NEW_LOG",
                                     "COPIED_DATA", "POWER_LOSS", "LOST_DISKS", "WITNESS"});
[[nodiscard]] constexpr std::string_view NameOf(TimelineCause cause) {
  const auto index = static_cast<std::size_t>(cause);
  return kTimelineCauseNames[index < kTimelineCauseNames.size() ? index : 0];
}

// The options of a TimelineStep.
inline constexpr std::uint8_t kTimelineClosesMarkets = 1;       // BEGIN, HOLD
inline constexpr std::uint8_t kTimelineResumesWithdrawals = 2;  // RESUME
inline constexpr std::uint8_t kTimelineSent = 4;         // AGREE, CORRECT: sent, not received
inline constexpr std::uint8_t kTimelineCredited = 8;     // END
inline constexpr std::uint8_t kTimelineAfterStart = 16;  // RUN; PROCEED: lease the addresses
// The witnesses for which RUN begins to wait, and for which PROCEED ends the wait.
inline constexpr std::uint8_t kTimelineCoordinator = 32;
inline constexpr std::uint8_t kTimelineSecondSite = 64;
inline constexpr std::uint8_t kTimelineWitnesses = kTimelineCoordinator | kTimelineSecondSite;
// Awaited like a witness, but this wait holds back API keys instead of the markets.
inline constexpr std::uint8_t kTimelineRevocations = 128;
inline constexpr std::uint8_t kTimelineWaits = kTimelineWitnesses | kTimelineRevocations;

// Snapshots store the next two records byte for byte.
struct TimelineState {
  std::uint64_t id = 0;         // 0: the log has lost nothing
  std::int64_t lost_after = 0;  // a log position
  std::uint64_t lost_run = 0;   // the run of the point that showed the loss, if any
  std::int64_t began_position = 0;
  std::int64_t began_ns = 0;
  std::uint64_t id_floor = 0;     // new ids are higher; a time in microseconds
  std::uint64_t last_action = 0;  // of the Coordinator's queue
  std::uint32_t closed_markets = 0;
  TimelineCause cause = TimelineCause::kNone;
  std::uint8_t money_waits = 0;        // the timeline has not been compared with the other clusters
  std::uint8_t is_held = 0;            // a difference is known, or a reconciliation is under way
  std::uint8_t awaited_witnesses = 0;  // bits of kTimelineWaits

  // While this is true, any closed markets were closed by a start, and not by a loss.
  [[nodiscard]] bool AwaitsWitness() const { return (awaited_witnesses & kTimelineWitnesses) != 0; }
  [[nodiscard]] bool AwaitsRevocations() const {
    return (awaited_witnesses & kTimelineRevocations) != 0;
  }
  void DismissWitnesses() { awaited_witnesses &= kTimelineRevocations; }
  [[nodiscard]] bool HasMarketsClosedByLoss() const {
    return closed_markets != 0 && !AwaitsWitness();
  }
  [[nodiscard]] bool AwaitsReconciliation() const {
    return money_waits != 0 || is_held != 0 || HasMarketsClosedByLoss();
  }
  // Whether API keys are on hold. A start that stops waiting for the Coordinator ends the hold, but
  // only if no loss is known.
  [[nodiscard]] bool HoldsKeys() const {
    return AwaitsRevocations() && ((awaited_witnesses & kTimelineCoordinator) != 0 ||
                                   money_waits != 0 || HasMarketsClosedByLoss());
  }
  [[nodiscard]] bool SuspendsWithdrawals() const { return is_held != 0 || AwaitsWitness(); }
};

// The part of a log that one leader wrote in one term or process.
struct LogRun {
  std::uint64_t id = 0;
  std::int64_t position = 0;  // of the entry before its first one
};

// Where a run or a timeline began. The log has no entry between the two times, so an entry that a
// reader saw with such a time was lost. Snapshots store this record byte for byte.
struct LogBreak {
  std::int64_t position = 0;  // of the entry before it
  std::int64_t before_ns = 0;
  std::int64_t after_ns = 0;
};

// The connector with this lease learns of each new deposit address before the customer does, so it
// can tell whether a start has lost one. Snapshots store this record byte for byte.
struct AddressLease {
  static constexpr std::int64_t kLengthNs = 600 * kNsPerSecond;

  std::uint64_t claimant = 0;  // of the custody connector that holds it; 0: there never was a lease
  std::int64_t until_ns = 0;
  std::int64_t assigned_position = 0;  // of the last assignment under this holder
  std::int64_t held_ns = 0;            // time of the last start; 0 once the holder has called
};

struct TimelineView {
  static constexpr std::size_t kMaxRuns = 256;

  TimelineState state;
  AddressLease address_lease{};
  std::uint64_t dropped_runs = 0;
  std::uint64_t run_count = 0;
  std::array<LogRun, kMaxRuns> run_slots{};
  std::array<LogBreak, kMaxRuns> breaks{};  // the last ones, in any order; the others are empty

  // Oldest first.
  [[nodiscard]] std::span<const LogRun> runs() const { return {run_slots.data(), run_count}; }
};

using ClusterName = FixedText<kMaxClusterNameBytes>;

// The fields of a TimelineStep.
struct TimelineRequest {
  sbe::TimelineStepKind::Value kind = sbe::TimelineStepKind::NONE;
  std::uint64_t timeline = 0;  // BEGIN: the new id. Other kinds: the current id
  std::uint64_t number = 0;
  std::uint64_t expected = 0;
  std::int64_t position = 0;  // lostAfter
  std::uint64_t account = 0;
  std::int64_t amount = 0;
  std::uint32_t asset = 0;
  std::uint32_t symbol = 0;
  std::uint8_t options = 0;
  TimelineCause cause = TimelineCause::kNone;
  ClusterName peer{};
};

inline void PutTimelineRequest(sbe::TimelineStep& codec, const TimelineRequest& step) {
  codec.timeline(step.timeline).number(step.number).expected(step.expected);
  codec.lostAfter(step.position).targetAccount(step.account).amount(step.amount);
  codec.asset(step.asset).symbol(step.symbol).kind(step.kind).options(step.options);
  codec.cause(static_cast<std::uint8_t>(step.cause));
  codec.putPeer(step.peer.bytes.data(), step.peer.size());
}

// Returns the command, without a request id. Requires a zeroed buffer of limits::kMaxCommandBytes.
inline std::span<std::byte> EncodeTimelineStep(const TimelineRequest& step,
                                               std::span<std::byte> buffer) {
  auto codec = Encode<sbe::TimelineStep>(buffer.data(), buffer.size());
  PutTimelineRequest(codec, step);
  return buffer.first(kMessageHeaderBytes + codec.encodedLength());
}

// Stands for a cluster's name in records: the top 52 bits of its FNV-1a hash, after one more round.
[[nodiscard]] constexpr std::uint64_t PeerKey(std::string_view cluster) {
  constexpr std::uint64_t kPrime = 0x100'0000'01b3;
  std::uint64_t hash = 0xcbf2'9ce4'8422'2325;
  for (const char c : cluster) {
    hash = (hash ^ static_cast<std::uint8_t>(c)) * kPrime;
  }
  return hash * kPrime >> 12U;
}

// One row of what a cluster reports for a reconciliation. The fields in use, by kind:
//   PAIR        peer, name; state 1: sent, 0: received; the last number; detail: the settled number
//   ASSET       asset, name; detail: its scale; amount: the net deposits. After all assets come
//               their former names, each as a row with state 1 and amount 0
//   SYMBOL      symbol, name; state: a SymbolRole; the last migration's peer, number and (detail) parts
//   OPEN        a transfer under way: peer, number, account, asset, amount
//   REFUSED     the same for a transfer that this cluster has refused
//   CROSSING    the same for funds that have left (state 1) or arrived; a migration's have a symbol
//   HORIZON     the crossings of a symbol, or of a peer and state, are unknown up to `number`
//   SHORTFALL   what a correction could not take from an account: account, asset, amount
//   PAYOUT      a lost withdrawal that has been debited again: number, account
//   WITHDRAWAL  an open one: number, account, asset, amount; its PaymentState; detail: the claimant
//   RECEIPT     a WITHDRAWAL, or only the state of a finished payment; NONE: unknown
struct TimelineFact {
  sbe::TimelineRowKind::Value kind = sbe::TimelineRowKind::NONE;
  std::uint8_t state = 0;
  std::uint64_t peer = 0;  // a PeerKey
  std::uint64_t number = 0;
  std::uint64_t detail = 0;
  std::uint64_t account = 0;
  std::int64_t amount = 0;
  std::uint32_t asset = 0;
  std::uint32_t symbol = 0;
  ClusterName name{};
};

}  // namespace lockstep
