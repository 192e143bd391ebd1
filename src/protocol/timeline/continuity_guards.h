// The waits and guards that keep money and identities right when a part of the exchange loses state.
//
// The code tests each one by name, so that testing/continuity can omit a single guard and show that
// it is needed. No setting omits a guard.
// Threads: any thread may call HasGuard. A test sets the omission before it starts any thread.
#pragma once

#include <cstdint>

namespace lockstep {

enum class ContinuityGuard : std::uint8_t {
  kNone,

  // Responses that wait for the off-site position.
  kHoldClaim,           // a claim, and the list of claimed withdrawals
  kHoldDeposit,         // a credited deposit
  kHoldOpenTransfers,   // the source's open transfers, and its `settled` mark
  kHoldTransferResult,  // the target's result for a transfer
  kHoldMigration,       // each migration step and state
  kHoldDepositAddress,  // a customer's new deposit address
  kHoldAdminPayment,    // `admin deposit` and `admin withdraw`

  // What a new timeline does.
  kTimelineCustody,  // suspends withdrawals, holds those under way and retires unused addresses
  kTimelineIds,      // moves ids beyond any that may be lost
  kTimelineMoney,    // suspends transfers and migrations
  kTimelineMarkets,  // closes the markets

  // Precautions after all nodes have started, because their disks may have been rolled back.
  kStartIds,          // moves ids beyond any that may be lost
  kStartAddresses,    // holds unused addresses back
  kStartWitnesses,    // keeps markets and money closed until the witnesses have compared the log
  kStartRevocations,  // holds API keys until the peers have handed over their revocations

  // Witnesses of a silent rollback.
  kPointCheck,    // a cluster that lacks the caller's point executes nothing
  kOffsiteFork,   // a standby or backup store that is ahead or has forked confirms nothing
  kTransferHash,  // a reused transfer number is never reported as credited

  // The Coordinator.
  kAdoptNewerMap,  // it adopts a newer map from the nodes
  kActionOnce,     // a cluster executes no queued action twice
  kRepeatFreezes,  // it repeats the freezes that a cluster has lost

  // The Auth service.
  kAccountIdFloor,   // it continues above every account id that may be in use
  kKeepRevocations,  // a node never replaces its keys with an older store's
};

// Only tests set it.
inline ContinuityGuard omitted_continuity_guard = ContinuityGuard::kNone;

[[nodiscard]] inline bool HasGuard(ContinuityGuard guard) {
  return guard != omitted_continuity_guard;
}

}  // namespace lockstep
