// The admin endpoints whose responses make a caller do something irreversible, such as a payout.
// These responses wait for the second site: docs/recover/standby.md#payments-wait.
#pragma once

#include <array>

#include "admin/api/admin_endpoint.h"
#include "gateway/ledger/offsite_replies.h"
#include "protocol/timeline/continuity_guards.h"

namespace lockstep {

struct IrreversibleAct {
  AdminEndpointId endpoint;
  ContinuityGuard guard;
  HeldBodies bodies = HeldBodies::kAll;
};

inline constexpr auto kIrreversibleActs = [] {
  using Id = AdminEndpointId;
  using Guard = ContinuityGuard;
  return std::to_array<IrreversibleAct>({
      {Id::kClaimWithdrawal, Guard::kHoldClaim},
      {Id::kConfirmWithdrawal, Guard::kHoldClaim},
      {Id::kReleaseWithdrawal, Guard::kHoldClaim},
      {Id::kWithdrawals, Guard::kHoldClaim, HeldBodies::kChangedClaims},
      {Id::kCreditDeposit, Guard::kHoldDeposit},
      {Id::kReverseDeposit, Guard::kHoldDeposit},
      // Only this list shows the `settled` mark, so the end of a transfer need not wait.
      {Id::kTransfers, Guard::kHoldOpenTransfers, HeldBodies::kChanged},
      {Id::kTransfersIn, Guard::kHoldTransferResult},
      {Id::kMigrations, Guard::kHoldMigration},
      {Id::kMigrationStep, Guard::kHoldMigration},
      {Id::kMigrationImport, Guard::kHoldMigration},
      {Id::kDeposit, Guard::kHoldAdminPayment},
      {Id::kWithdraw, Guard::kHoldAdminPayment},
      {Id::kImportBalances, Guard::kHoldAdminPayment},
  });
}();

// Returns null if the endpoint's responses do not wait.
[[nodiscard]] inline const IrreversibleAct* FindIrreversibleAct(AdminEndpointId endpoint) {
  for (const IrreversibleAct& act : kIrreversibleActs) {
    if (act.endpoint == endpoint && HasGuard(act.guard)) {
      return &act;
    }
  }
  return nullptr;
}

}  // namespace lockstep
