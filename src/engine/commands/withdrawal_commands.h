// The life of a withdrawal:
//
//   HELD ──► APPROVED ──► CLAIMED ──► CONFIRMED or RELEASED
//     └─────────┴──► CANCELED or REJECTED
//
// A claimed withdrawal may have been paid, so only its claimant can end it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/commands/payment_handler.h"

namespace lockstep {

class WithdrawalCommands : public PaymentHandler {
 public:
  using PaymentHandler::PaymentHandler;

  RejectReason Request(std::span<const std::byte> command);
  RejectReason Advance(std::span<const std::byte> command);

 private:
  // What must hold at the request, and again at the claim.
  [[nodiscard]] RejectReason CheckPayable(const Payment& withdrawal) const;
  // Applies the strictest limits of all the asset's networks. Cost: linear in the number of terms,
  // which only the operator adds.
  [[nodiscard]] NetworkTerms WithAssetLimits(NetworkTerms terms) const;
  // Checks a new withdrawal against the terms and the allowlist. `usage` excludes it.
  [[nodiscard]] RejectReason CheckTerms(const Payment& withdrawal, const NetworkTerms& terms,
                                        const DailyUsage& usage) const;
  RejectReason Approve(Payment withdrawal, std::uint64_t approver);
  RejectReason Claim(Payment withdrawal, std::uint64_t claimant);
  // Books the final state that `withdrawal` has. A repeat of the step must have this `content`.
  RejectReason Finish(const Payment& withdrawal, std::uint64_t content);
  RejectReason RespondToRepeat(std::uint64_t id);
};

}  // namespace lockstep
