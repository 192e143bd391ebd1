// The money of docs/futures-rules.md: the arithmetic of §1, the booking of §4, and the notes of §7.
// Nothing is kept that can be calculated: each sum goes through all orders or holdings.
//
// Lifetime: a view of a state, which must outlive it.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "base/status.h"
#include "testing/model/futures_state.h"
#include "testing/model/state.h"

namespace lockstep::model {

struct Health {
  Wide equity = 0;
  Wide maintenance = 0;
  std::int64_t holdings = 0;
  std::int64_t frozen = 0;  // of these
  Wide frozen_margin = 0;

  [[nodiscard]] bool IsHealthy() const { return holdings == 0 || equity > maintenance; }
};

struct OpenNotional {
  Wide buys = 0;
  Wide sells = 0;
};

// One side of a trade.
struct Booking {
  PositionKey key;
  std::int64_t lots = 0;  // below 0: sold
  Wide notional = 0;
  Wide fee = 0;
  bool is_liquidation = false;
};

struct Booked {
  Wide profit = 0;
  Wide funding = 0;        // paid
  bool overdraws = false;  // closing an isolated holding has taken money from the wallet
};

class FuturesLedger {
 public:
  FuturesLedger(Futures& futures, const std::map<std::uint32_t, Symbol>& symbols)
      : futures_(futures), symbols_(symbols) {}

  // ---- stakes ----
  [[nodiscard]] ContractAccount* FindContractAccount(Holder holder, std::uint32_t contract) const;
  ContractAccount& OpenContractAccount(Holder holder, std::uint32_t contract);
  // An empty one if there is no stake.
  [[nodiscard]] const Holding& PositionOf(const PositionKey& key) const;
  [[nodiscard]] std::int32_t LeverageOf(Holder holder, std::uint32_t contract) const;
  [[nodiscard]] bool IsIsolated(const PositionKey& key) const;
  [[nodiscard]] bool IsEmpty(Holder holder, const ContractAccount& contract_account) const;
  [[nodiscard]] MarginGroup MarginGroupOf(const PositionKey& key) const;
  [[nodiscard]] HoldingSide SideOf(const PositionKey& key) const;
  [[nodiscard]] Finding& FindingOf(const MarginGroup& scope) const;
  // Those with lots: of a scope, and of a contract in the order of opening.
  [[nodiscard]] std::vector<PositionKey> PositionsOf(const MarginGroup& scope) const;
  [[nodiscard]] std::vector<PositionKey> PositionsIn(std::uint32_t contract) const;
  // Calls visit(key, holding) for all holdings of a contract, also the empty ones.
  template <class Visit>
  void ForEachPosition(std::uint32_t contract, Visit&& visit) const {
    for (const auto& [holder, wallet] : futures_.wallets) {
      for (const ContractAccount& contract_account : wallet.contract_accounts) {
        if (contract_account.contract == contract) {
          visit(PositionKey{holder, contract, false}, contract_account.holdings[0]);
          visit(PositionKey{holder, contract, true}, contract_account.holdings[1]);
        }
      }
    }
  }
  // The number of the holding that was opened after this one; 0: none.
  [[nodiscard]] std::uint64_t OpenedAfter(std::uint32_t contract, std::uint64_t number) const;

  // ---- §1 ----
  [[nodiscard]] Wide UnitOf(std::uint32_t contract) const;
  [[nodiscard]] Wide Value(std::uint32_t contract, Wide lots) const;
  [[nodiscard]] const TierRow& TierOf(std::uint32_t contract, Wide notional) const;
  [[nodiscard]] Wide DeductionOf(std::uint32_t contract, const TierRow& tier) const;
  [[nodiscard]] Wide Maintenance(std::uint32_t contract, Wide lots) const;
  [[nodiscard]] Wide Profit(const PositionKey& key) const;
  // Since the settled mark.
  [[nodiscard]] Wide Gain(const PositionKey& key) const;
  [[nodiscard]] Wide Owed(const PositionKey& key) const;
  [[nodiscard]] Wide AverageOf(const PositionKey& key) const;
  [[nodiscard]] OpenNotional OpenOf(const PositionKey& key) const;
  [[nodiscard]] Wide InitialMargin(const PositionKey& key, const OpenNotional& open,
                                   std::int32_t leverage) const;
  [[nodiscard]] Health HealthOf(const MarginGroup& scope) const;
  [[nodiscard]] Wide Available(Holder holder) const;
  [[nodiscard]] Wide MayLeave(Holder holder) const;
  // What rules 8 let leave a scope at most.
  [[nodiscard]] Wide Spare(const MarginGroup& scope) const;
  [[nodiscard]] Wide AllowanceOf(Holder holder) const;
  // How many lots an order can close.
  [[nodiscard]] std::int64_t Closable(const PositionKey& key, bool is_buy) const;
  [[nodiscard]] Status CheckConservation() const;

  // ---- changes ----
  void Note(const MarginGroup& scope);
  void Unnote(const MarginGroup& scope);
  [[nodiscard]] bool IsNoted(const MarginGroup& scope) const;
  void AddMoney(Holder holder, Wide amount);
  void AddIsolated(const PositionKey& key, Wide amount);
  // From the isolated margin if lots are held, else from the wallet.
  void Pay(const PositionKey& key, Wide amount);
  // Returns what was paid.
  Wide BookFunding(const PositionKey& key);
  Booked Book(const Booking& booking);

 private:
  void AddLots(const PositionKey& key, std::int64_t lots, Wide cost);

  Futures& futures_;
  const std::map<std::uint32_t, Symbol>& symbols_;
};

[[nodiscard]] inline PositionKey KeyOf(const Order& order) {
  return {order.account, order.symbol, order.holding_side == sbe::HoldingSide::SHORT};
}

}  // namespace lockstep::model
