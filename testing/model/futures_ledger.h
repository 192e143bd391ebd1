// The accounting of docs/reference/futures-rules.md: arithmetic (§1), booking (§4) and the
// scheduling of margin checks (§7). Nothing is cached: each sum iterates over all orders or
// positions.
//
// Lifetime: the ledger is a view; the state must outlive it.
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
  std::int64_t positions = 0;
  std::int64_t frozen = 0;  // number of frozen positions
  Wide frozen_margin = 0;

  [[nodiscard]] bool IsHealthy() const { return positions == 0 || equity > maintenance; }
};

struct OpenNotional {
  Wide buys = 0;
  Wide sells = 0;
};

// One side of a trade.
struct Booking {
  PositionKey key;
  std::int64_t lots = 0;  // negative for a sell
  Wide notional = 0;
  Wide fee = 0;
  bool is_liquidation = false;
  Wide fee_credit = 0;
  bool is_restricted = false;
};

struct Booked {
  Wide profit = 0;
  Wide funding = 0;        // paid
  bool overdraws = false;  // closing an isolated position debited the wallet
  Wide fee_credit = 0;     // of the closed lots
};

class FuturesLedger {
 public:
  FuturesLedger(Futures& futures, const std::map<std::uint32_t, Symbol>& symbols)
      : futures_(futures), symbols_(symbols) {}

  // ---- contract accounts ----
  [[nodiscard]] ContractAccount* FindContractAccount(Holder holder, std::uint32_t contract) const;
  ContractAccount& OpenContractAccount(Holder holder, std::uint32_t contract);
  // Returns an empty position if there is no contract account.
  [[nodiscard]] const Position& PositionOf(const PositionKey& key) const;
  [[nodiscard]] std::int32_t LeverageOf(Holder holder, std::uint32_t contract) const;
  [[nodiscard]] bool IsIsolated(const PositionKey& key) const;
  [[nodiscard]] bool IsEmpty(Holder holder, const ContractAccount& contract_account) const;
  [[nodiscard]] MarginGroup MarginGroupOf(const PositionKey& key) const;
  [[nodiscard]] PositionSide SideOf(const PositionKey& key) const;
  [[nodiscard]] MarginStatus& MarginStatusOf(const MarginGroup& group) const;
  // The open positions of a margin group, or of a contract in the order of opening.
  [[nodiscard]] std::vector<PositionKey> PositionsOf(const MarginGroup& group) const;
  [[nodiscard]] std::vector<PositionKey> PositionsIn(std::uint32_t contract) const;
  // Calls visit(key, position) for all positions in a contract, including empty ones.
  template <class Visit>
  void ForEachPosition(std::uint32_t contract, Visit&& visit) const {
    for (const auto& [holder, wallet] : futures_.wallets) {
      for (const ContractAccount& contract_account : wallet.contract_accounts) {
        if (contract_account.contract == contract) {
          visit(PositionKey{holder, contract, false}, contract_account.positions[0]);
          visit(PositionKey{holder, contract, true}, contract_account.positions[1]);
        }
      }
    }
  }
  // The number of the first open position after `number`, or 0.
  [[nodiscard]] std::uint64_t OpenedAfter(std::uint32_t contract, std::uint64_t number) const;

  // ---- §1 ----
  [[nodiscard]] Wide UnitOf(std::uint32_t contract) const;
  [[nodiscard]] Wide Value(std::uint32_t contract, Wide lots) const;
  [[nodiscard]] const TierRow& TierOf(std::uint32_t contract, Wide notional) const;
  [[nodiscard]] Wide DeductionOf(std::uint32_t contract, const TierRow& tier) const;
  [[nodiscard]] Wide Maintenance(std::uint32_t contract, Wide lots) const;
  [[nodiscard]] Wide Profit(const PositionKey& key) const;
  // PnL since the settled mark.
  [[nodiscard]] Wide Gain(const PositionKey& key) const;
  [[nodiscard]] Wide Owed(const PositionKey& key) const;
  [[nodiscard]] Wide AverageOf(const PositionKey& key) const;
  [[nodiscard]] Wide ScoreOf(const PositionKey& key) const;
  [[nodiscard]] OpenNotional OpenOf(const PositionKey& key) const;
  [[nodiscard]] Wide InitialMargin(const PositionKey& key, const OpenNotional& open,
                                   std::int32_t leverage) const;
  [[nodiscard]] Health HealthOf(const MarginGroup& group) const;
  [[nodiscard]] Wide Available(Holder holder) const;
  [[nodiscard]] Wide Withdrawable(Holder holder) const;
  // The max amount that rules 8 allow to leave a margin group.
  [[nodiscard]] Wide Spare(const MarginGroup& group) const;
  [[nodiscard]] Wide AllowanceOf(Holder holder) const;
  // How many lots an order can close.
  [[nodiscard]] std::int64_t Closable(const PositionKey& key, bool is_buy) const;
  [[nodiscard]] Status CheckConservation() const;

  // ---- unsettled gains: contract_gains.cc ----
  // Returns zeros if the position has no record.
  [[nodiscard]] Unsettled UnsettledOf(const PositionKey& key) const;
  Unsettled& OpenUnsettled(const PositionKey& key);
  [[nodiscard]] Wide RecentGain(const PositionKey& key) const {
    return UnsettledOf(key).gain + Gain(key);
  }
  // What the cross margin group holds for the position.
  [[nodiscard]] Wide HeldFor(const PositionKey& key) const;
  [[nodiscard]] Wide Held(const MarginGroup& group) const;

  // ---- changes ----
  void ScheduleCheck(const MarginGroup& group);
  void UnscheduleCheck(const MarginGroup& group);
  [[nodiscard]] bool IsCheckScheduled(const MarginGroup& group) const;
  void AddBalance(Holder holder, Wide amount);
  void AddIsolated(const PositionKey& key, Wide amount);
  // Debits the isolated margin of an open isolated position, otherwise the wallet.
  void Pay(const PositionKey& key, Wide amount);
  // Returns the funding paid.
  Wide BookFunding(const PositionKey& key);
  Booked Book(const Booking& booking);

 private:
  void AddLots(const PositionKey& key, std::int64_t lots, Wide cost);

  Futures& futures_;
  const std::map<std::uint32_t, Symbol>& symbols_;
};

[[nodiscard]] inline PositionKey KeyOf(const Order& order) {
  return {order.account, order.symbol, order.position_side == sbe::HoldingSide::SHORT};
}

}  // namespace lockstep::model
