// docs/futures-rules.md §4: books matches on a copy, to find those that an account cannot bear.
//
// Lifetime: the state and the symbols must outlive it.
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

  // Whether it is a reducing order that has become larger than its holding.
  bool HasCancelled(const Order& maker) {
    WalletOf(maker.account);
    return maker.IsReducing() && maker.leaves > ledger_.Closable(KeyOf(maker), maker.IsBuy());
  }

  Booked Book(const Booking& booking) {
    WalletOf(booking.key.holder);
    return ledger_.Book(booking);
  }

  // False: nothing was booked.
  bool Bears(const Booking& booking) {
    Wallet& wallet = WalletOf(booking.key.holder);
    const Wallet before = wallet;
    const bool overdraws = Book(booking).overdraws && copy_.has_safeguards;
    const bool opens = Wide{booking.lots} * ledger_.PositionOf(booking.key).lots > 0;
    const bool bears = !overdraws && HasEnough(ledger_.MarginGroupOf(booking.key), opens) &&
                       (wallet.money >= before.money || HasEnough({booking.key.holder}, opens));
    if (!bears) {
      wallet = before;
    }
    return bears;
  }

 private:
  Wallet& WalletOf(Holder holder) {
    if (const auto real = real_.wallets.find(holder); real != real_.wallets.end()) {
      copy_.wallets.insert(*real);
    }
    return copy_.wallets[holder];
  }

  [[nodiscard]] bool HasEnough(const MarginGroup& scope, bool opens) const {
    const Health health = ledger_.HealthOf(scope);
    return copy_.has_safeguards && health.holdings != 0
               ? health.equity > health.maintenance + (opens ? health.frozen_margin : 0)
               : health.equity >= 0;
  }

  const Futures& real_;
  Futures copy_;
  FuturesLedger ledger_;
};

}  // namespace lockstep::model
