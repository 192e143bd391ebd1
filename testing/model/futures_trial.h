// docs/reference/futures-rules.md §4: books matches on a copy of the state, to find the matches
// that an account cannot afford.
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
    copy_.holds_gains = futures.holds_gains;
    copy_.unsettled = futures.unsettled;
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
    if (booking.is_restricted && !ClosesNearMark(booking)) {
      return false;
    }
    const Wallet before = wallet;
    const std::vector<Unsettled> unsettled = copy_.unsettled;
    const auto unheld = [&] { return wallet.balance - ledger_.Held({booking.key.holder}); };
    const Wide unheld_before = unheld();
    const Exposure exposed = ExposureOf(booking.key);
    const bool overdraws = Book(booking).overdraws && copy_.has_safeguards;
    const bool opens = Wide{booking.lots} * ledger_.PositionOf(booking.key).lots > 0;
    const bool can_afford =
        !overdraws && (opens || !real_.is_fair || IsNoRiskier(exposed, ExposureOf(booking.key))) &&
        HasEnough(ledger_.MarginGroupOf(booking.key), opens) &&
        (unheld() >= unheld_before || HasEnough({booking.key.holder}, opens));
    if (!can_afford) {
      wallet = before;
      copy_.unsettled = unsettled;
    }
    return can_afford;
  }

 private:
  // Of a position's margin group, to the moves that frozen marks hide.
  struct Exposure {
    Wide cover = 0;
    Wide margin = 0;
    Wide net_lots = 0;
  };

  [[nodiscard]] bool ClosesNearMark(const Booking& booking) const {
    const Wide value = ledger_.Value(booking.key.contract, Absolute(booking.lots));
    return Absolute(booking.lots) <= ledger_.Closable(booking.key, booking.lots > 0) &&
           100 * (booking.lots > 0 ? booking.notional - value : value - booking.notional) <= value;
  }
  [[nodiscard]] Exposure ExposureOf(const PositionKey& traded) const {
    const MarginGroup group = ledger_.MarginGroupOf(traded);
    Exposure exposure{.cover = ledger_.HealthOf(group).equity};
    for (const PositionKey& key : ledger_.PositionsOf(group)) {
      const Wide lots = ledger_.PositionOf(key).lots;
      if (!copy_.contracts.at(key.contract).prices.is_stale) {
        exposure.cover -= ledger_.Maintenance(key.contract, lots);
      } else if (key.contract == traded.contract) {
        exposure.net_lots += lots;
      } else {
        exposure.margin += Absolute(ledger_.Value(key.contract, lots)) / 5;
      }
    }
    exposure.margin += Absolute(ledger_.Value(traded.contract, exposure.net_lots)) / 5;
    return exposure;
  }
  static bool IsNoRiskier(const Exposure& before, const Exposure& after) {
    return after.cover >= after.margin ||
           (after.net_lots * before.net_lots >= 0 &&
            Absolute(after.net_lots) <= Absolute(before.net_lots) &&
            (after.cover + 4) * before.margin >= before.cover * after.margin);
  }

  Wallet& WalletOf(Holder holder) {
    if (const auto real = real_.wallets.find(holder); real != real_.wallets.end()) {
      copy_.wallets.insert(*real);
    }
    return copy_.wallets[holder];
  }

  [[nodiscard]] bool HasEnough(const MarginGroup& group, bool opens) const {
    Health health = ledger_.HealthOf(group);
    health.equity -= group.contract == 0 ? ledger_.Held(group) : 0;
    return copy_.has_safeguards && health.positions != 0
               ? health.equity > health.maintenance + (opens ? health.frozen_margin : 0)
               : health.equity >= 0;
  }

  const Futures& real_;
  Futures copy_;
  FuturesLedger ledger_;
};

}  // namespace lockstep::model
