// docs/futures-rules.md §4: books matches on a copy of the state, to find the matches that an
// account cannot afford.
//
// Lifetime: the state and the symbols must outlive the trial.
#pragma once

#include <cstdint>
#include <map>

#include "testing/model/futures_ledger.h"

namespace lockstep::model {

class FuturesTrial {
 public:
  FuturesTrial(const Futures& futures, const std::map<std::uint32_t, Symbol>& symbols)
      : real_(futures), ledger_(copy_, symbols) {
    copy_.contracts = futures.contracts;
    copy_.has_safeguards = futures.has_safeguards;
  }
  FuturesTrial(const FuturesTrial&) = delete;
  FuturesTrial& operator=(const FuturesTrial&) = delete;

  // Whether the maker is a reducing order that now exceeds its position.
  bool HasCancelled(const Order& maker) {
    WalletOf(maker.account);
    return maker.IsReducing() && maker.leaves > ledger_.Closable(KeyOf(maker), maker.IsBuy());
  }

  Booked Book(const Booking& booking) {
    WalletOf(booking.key.holder);
    return ledger_.Book(booking);
  }

  // Books the match if the account can afford it; otherwise returns false.
  bool CanAfford(const Booking& booking) {
    Wallet& wallet = WalletOf(booking.key.holder);
    const Wallet before = wallet;
    const bool overdraws = Book(booking).overdraws && copy_.has_safeguards;
    const bool opens = Wide{booking.lots} * ledger_.PositionOf(booking.key).lots > 0;
    const bool can_afford =
        !overdraws && HasEnough(ledger_.MarginGroupOf(booking.key), opens) &&
        (wallet.balance >= before.balance || HasEnough({booking.key.holder}, opens));
    if (!can_afford) {
      wallet = before;
    }
    return can_afford;
  }

 private:
  Wallet& WalletOf(Holder holder) {
    if (const auto real = real_.wallets.find(holder); real != real_.wallets.end()) {
      copy_.wallets.insert(*real);
    }
    return copy_.wallets[holder];
  }

  [[nodiscard]] bool HasEnough(const MarginGroup& group, bool opens) const {
    const Health health = ledger_.HealthOf(group);
    return copy_.has_safeguards && health.positions != 0
               ? health.equity > health.maintenance + (opens ? health.frozen_margin : 0)
               : health.equity >= 0;
  }

  const Futures& real_;
  Futures copy_;
  FuturesLedger ledger_;
};

}  // namespace lockstep::model
