// The commands that credit, hold and reverse deposits: "Deposits" in docs/reference/matching.md.
//
// For each asset, the custody holds the net deposits, the held deposits and the dust, less the
// shortfalls. Every command here keeps that sum exact.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/commands/free_funds.h"
#include "engine/commands/payment_handler.h"
#include "engine/matching/mass_cancels.h"

namespace lockstep {

class DepositCommands : public PaymentHandler {
 public:
  DepositCommands(EngineState& state, CurrentCommand& current, EventWriter& events,
                  Matcher& matcher, PerpetualMarkets& perpetuals)
      : PaymentHandler(state, current, events),
        cancels_(matcher.mass_cancels()),
        free_funds_(state, current, events, matcher, perpetuals) {}

  // Cost: one pass over the held deposits.
  [[gnu::cold]] RejectReason SetRules(std::span<const std::byte> command);
  // Takes a CreditDeposit or a CreditExactDeposit.
  RejectReason Credit(std::span<const std::byte> command);
  [[gnu::cold]] RejectReason Approve(std::span<const std::byte> command);
  [[gnu::cold]] RejectReason Reverse(std::span<const std::byte> command);

 private:
  // A deposit as the connector describes it.
  struct Report {
    Payment deposit{};  // without id, time and state
    std::int64_t dust = 0;
    std::uint32_t arrived_s = 0;
    TableKey key{};  // of its receipt
  };

  // Requires the report's dust and arrival, and sets the rest.
  template <class Codec>
  [[nodiscard]] RejectReason ReadReport(Codec codec, Report& report) const;
  [[nodiscard]] bool IsRepeatOf(const Report& report, const Receipt& receipt) const;
  [[nodiscard]] RejectReason CheckNew(const Report& report) const;
  [[nodiscard]] bool MustHold(const Payment& deposit) const;
  [[nodiscard]] bool FitsLedger(const Payment& deposit) const;
  RejectReason RespondToRepeat(const Report& report, std::uint64_t result);

  void AddHeld(const Payment& deposit, int sign);
  // Whole units of dust go to the fee account.
  void AddDust(const Payment& deposit, std::int64_t dust);
  void Book(const Payment& deposit);
  // Takes the deposit out of the table, in its new state.
  Payment EndHold(const TableKey& key, std::uint8_t state);
  // Books a held deposit. A lost timeline may have credited it and paid it out already, so the
  // deposit first pays off any shortfall that a repair has left.
  void Release(const Payment& deposit);
  // Like Collect, but first cancels orders and empties the futures wallet as needed.
  void Seize(const Payment& deposit, std::int64_t more);
  // Restricts the customer's accounts (before rules 10: freezes them), so that no trade can pass
  // their other funds to an accomplice.
  void FreezeCustomer(AccountSlot debtor);

  MassCancels& cancels_;
  FreeFunds free_funds_;
};

}  // namespace lockstep
