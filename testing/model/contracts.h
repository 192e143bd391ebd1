// The model's perpetual contracts: an implementation of docs/reference/futures-rules.md.
//
// Where to look: §2: contract_commands.cc. §3 and §4: contract_orders.cc and contract_exits.cc.
// §6 and §8: contract_seconds.cc and contract_funds.cc. §7: margin_checks.cc.
// §9: contract_queries.cc. Unsettled gains and haircuts: contract_gains.cc.
// Lifetime: the model creates a temporary instance for each call.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "lockstep_sbe/HoldingChange.h"
#include "testing/model/futures_ledger.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {

class Contracts {
 public:
  explicit Contracts(ModelEngine& engine)
      : engine_(engine), futures_(engine.futures_), ledger_(engine.futures_, engine.symbols_) {}

  // ---- contract_commands.cc ----
  void Dispatch(std::span<const std::byte> command);
  void BeginReview(std::uint32_t contract);
  // Called when rules 8 are activated.
  void BeginSafeguards();
  void ReplaceLegacyFees();
  void AfterStatus(const Symbol& symbol);
  // For the reversal of a deposit.
  [[nodiscard]] Wide Withdrawable(Holder holder) const { return ledger_.Withdrawable(holder); }
  void TakeFromWallet(Holder holder, std::int64_t amount);

  // ---- contract_orders.cc ----
  void NewOrder(Symbol& symbol, const OrderRequest& request);
  [[nodiscard]] Reason CheckReplacement(Symbol& symbol, const Order& before, const Order& after);
  // Activates the order at the front of Symbol::next.
  void ActivateNext(Symbol& symbol);
  [[nodiscard]] ModelEngine::Execution TryOnCopy(const Symbol& symbol, const Order& taker) const;
  // Whether the order may use the reserves for closing orders, or come from a restricted account.
  [[nodiscard]] bool IsClosing(const OrderRequest& request, std::uint64_t account) const;
  // Returns false if one of the two orders expired instead of matching.
  bool TryMatch(Symbol& symbol, Order& maker, Order& taker, std::int64_t lots);
  // Books the match, and stores its PnL, fee and funding in both orders for their reports.
  void BookMatch(const Symbol& symbol, Order& maker, Order& taker, std::int64_t lots);
  void AfterReports(Symbol& symbol, const Order& maker, const Order& taker);
  // Called when an incoming order of this account has finished matching.
  void AfterMatches(Symbol& symbol, std::uint64_t account);
  void AfterResting(const Order& order);
  void AfterLeavingBook(const Order& order);
  [[nodiscard]] OpenNotional OpenOfBothSides(const Order& order) const;

  // ---- contract_gains.cc ----
  [[nodiscard]] Wide HeldByFund(std::uint32_t id) const;

  // ---- contract_seconds.cc ----
  void BeginEntry(bool is_new_second);

  // ---- margin_checks.cc ----

  // Checks the conservation invariant, and that every unhealthy margin group will be checked.
  [[nodiscard]] Status Audit() const;

  // ---- contract_queries.cc ----

  // Both return the number of rows.
  std::uint32_t QueryPositions();
  std::uint32_t WriteDefinitions(bool image);
  // The mark price, rounded down for a trigger on a rise, and up for a trigger on a fall.
  [[nodiscard]] std::int64_t MarkTicks(const Symbol& symbol, bool is_rising) const;
  [[nodiscard]] Reason CheckD(const Symbol& symbol, const OrderRequest& request) const;

  // The order that a delisting cancels next; 0: none, or only deferred ones.
  [[nodiscard]] static std::uint64_t FirstToCancel(const Symbol& symbol);

 private:
  using Change = sbe::HoldingChange::Value;

  [[nodiscard]] Reason SetContract(std::span<const std::byte> command);
  [[nodiscard]] bool IsValidDefinition(const Symbol& symbol, const Contract& contract) const;
  [[nodiscard]] Reason PostPrice(std::span<const std::byte> command);
  [[nodiscard]] Reason Delist();
  [[nodiscard]] Reason ChangePosition(std::span<const std::byte> command);
  [[nodiscard]] Reason SetLeverage(const PositionKey& key, std::int64_t leverage);
  [[nodiscard]] Reason SetMarginType(const PositionKey& key, bool is_isolated);
  [[nodiscard]] Reason SetPositionMode(Holder holder, bool is_hedged);
  // `contract` 0 means all contracts.
  [[nodiscard]] Reason CheckNothingOpen(Holder holder, std::uint32_t contract) const;
  [[nodiscard]] Reason AdjustMargin(const PositionKey& key, Wide amount);
  [[nodiscard]] Reason TransferWallet(Holder holder, std::int64_t amount);
  [[nodiscard]] Reason PayFund(const PositionKey& key, Wide amount);
  [[nodiscard]] bool HasCapacity(const PositionKey& key) const;
  void ForgetEmpty(Holder holder, std::uint32_t contract);

  // The letters refer to the checks of §3.
  [[nodiscard]] Reason CheckAToB(const OrderRequest& request) const;
  [[nodiscard]] Reason CheckLifetimeAndPeg(const Symbol& symbol, OrderRequest& request) const;
  [[nodiscard]] Reason CheckCToD(const Symbol& symbol, OrderRequest request) const;
  [[nodiscard]] Reason CheckFToL(const Symbol& symbol, const Order& order) const;
  [[nodiscard]] Reason CheckKToL(const Order& order, Wide lots, Wide notional) const;
  [[nodiscard]] Reason CheckConditional(const Symbol& symbol, const Order& order) const;
  // The position that the order changes. An insurance fund trades under its account's id.
  [[nodiscard]] PositionKey PositionKeyFor(const Order& order) const;
  struct Bookings {
    Booking maker;
    Booking taker;
  };
  [[nodiscard]] Bookings BookingsOf(const Symbol& symbol, const Order& maker, const Order& taker,
                                    std::int64_t lots) const;
  [[nodiscard]] Order OrderOf(const OrderRequest& request, std::uint64_t account) const;
  // What the order would execute, skipping makers that would expire or be cancelled.
  [[nodiscard]] ModelEngine::Execution DryRun(const Symbol& symbol, const Order& order,
                                              std::uint64_t max_fills) const;
  // Checks f to l for what trades `now`, and the lots that rest `later`.
  [[nodiscard]] Reason CheckPart(const Symbol& symbol, const Order& order,
                                 const ModelEngine::Execution& now, std::int64_t later) const;
  // Lots that a reducing order can close after the reducing orders ahead of it.
  [[nodiscard]] Wide ReducibleLots(const Symbol& symbol, const Order& order) const;
  [[nodiscard]] std::vector<const Order*> OrdersOf(std::uint64_t account) const;
  void CancelUnsolicited(const Order& order, EndReason reason);
  void CancelLarger(std::uint64_t account, Symbol& symbol);
  void CancelUncovered(std::uint64_t account, Symbol& symbol);
  void CancelExcess(std::uint64_t account);
  // Returns the executed notional.
  Wide SendForcedOrder(const PositionKey& key, std::int64_t lots, Wide limit_ticks);
  // The price `percent` % away from the mark, in ticks.
  [[nodiscard]] Wide BandLimit(std::uint32_t contract, bool is_buy, int percent) const;
  [[nodiscard]] Wide WorthOf(const PositionKey& key, Wide share) const;
  // The bankruptcy price or 1 % from the mark, whichever is closer to the mark.
  [[nodiscard]] Wide LimitOf(const PositionKey& key, Wide share) const;

  // The client order id of an exit's opening order; empty for any other order.
  [[nodiscard]] std::string OpeningNamedBy(const Order& order) const;
  [[nodiscard]] Reason CheckTie(const Symbol& symbol, const Order& order) const;
  void TieStop(Symbol& symbol, Order& stop);
  // Called just before the order gets its id.
  [[nodiscard]] static Reason CheckWaitingExits(const Symbol& symbol, const Order& order);
  void ClaimExits(Symbol& symbol, const Order& opening);
  void AddExitLots(Symbol& symbol, std::uint64_t opening_id, std::int64_t lots);
  static void SetExitLots(Symbol& symbol, Order& exit, std::int64_t lots);
  // The second at which the order ends; 0: never.
  [[nodiscard]] static std::int64_t ExpiryOf(const Symbol& symbol, const Order& order);

  // Contract ids, in the order in which their symbols were created.
  [[nodiscard]] std::vector<std::uint32_t> InOrder() const;
  [[nodiscard]] bool IsHalted(const Symbol& symbol) const;
  void OnSecond(std::uint32_t id, bool marks_wait);
  // Both return true when no work is left.
  bool Visit(std::uint32_t id);
  bool Close(std::uint32_t id);
  // Returns 0 if there is no open order.
  void EmptyPot(std::uint32_t id);
  void RunFund(std::uint32_t id);
  [[nodiscard]] Wide DeficitOf(std::uint32_t id) const;
  [[nodiscard]] Wide DebtOf(std::uint32_t id) const;
  // The auto-deleveraging (ADL) ranking of §8; at most 1,024 positions.
  [[nodiscard]] std::vector<PositionKey> RankedAgainst(std::uint32_t id, std::int64_t fund_lots);
  // The fund's lots beyond those that it may keep; may be negative.
  [[nodiscard]] Wide ExcessOf(std::uint32_t id) const;
  enum class Spared : std::uint8_t { kNobody, kEarlyTrades, kAllButGains };
  // Returns true if the second pass closed any lots.
  bool Deleverage(std::uint32_t id, std::int64_t wanted, Spared spared);
  // Returns true if margin checks must follow.
  bool RecoverDeficit(std::uint32_t id);
  bool TakeHaircuts(std::uint32_t id, Wide due, bool counts_carried);
  void PayHaircut(const PositionKey& key, Wide from_wallet, Wide from_margin);
  void SurrenderGains(Holder holder);
  // What the position takes along in a takeover.
  [[nodiscard]] Wide OwnPnlOf(const PositionKey& key) const;
  void CarryEarlyTrade(const Bookings& match);
  void SettleTrades();
  // Returns false if more orders are due.
  bool ExpireOrders();
  // Closes lots without a trade, and reports the change. The insurance fund is the counterparty,
  // except in a delisting.
  void CloseOffBook(const PositionKey& key, Change change, std::int64_t lots, Wide notional);

  // Each returns true when it has no work left.
  bool CheckMargins();
  bool Settle();
  bool SendForcedOrders();
  // Returns false once this entry has used up its budget of checks or steps.
  bool RunCheck(MarginGroup group);
  [[nodiscard]] std::vector<PositionKey> CrossedRiskThresholds(std::uint32_t id) const;
  // Returns true if it performed a liquidation step.
  bool CheckMarginGroup(const MarginGroup& group);
  [[nodiscard]] Wide AboveTakeover(const Health& health) const;
  [[nodiscard]] std::vector<PositionKey> RiskThresholdsOf(const MarginGroup& group) const;
  void RemoveRiskThresholds(const MarginGroup& group);
  // Returns false if risk thresholds cannot cover the margin group.
  bool SetRiskThresholds(const MarginGroup& group, const Health& health, bool is_low);
  [[nodiscard]] bool WillBeChecked(const MarginGroup& group) const;
  void CancelOrdersOf(const MarginGroup& group);
  [[nodiscard]] bool IsFrozen(const PositionKey& key) const;
  [[nodiscard]] std::vector<Wide> SharesOf(const std::vector<PositionKey>& keys,
                                           const Health& health) const;
  // Returns true if the step must be repeated.
  bool RunLiquidationStep(const MarginGroup& group);
  // Returns true if the liquidation order traded.
  bool Liquidate(const PositionKey& key, const Health& health);
  [[nodiscard]] std::int64_t LotsOfStep(const PositionKey& key, const Health& health) const;

  [[nodiscard]] PositionView ViewOf(const PositionKey& key) const;
  void Report(const PositionKey& key, const PositionChange& change);
  // Also cancels excess reducing orders. Does nothing for an insurance fund.
  void ReportForced(const PositionKey& key, const PositionChange& change);
  [[nodiscard]] Wide LiquidationPrice(const PositionKey& key) const;
  [[nodiscard]] std::uint8_t RankOf(const PositionKey& key) const;

  ModelEngine& engine_;
  Futures& futures_;
  FuturesLedger ledger_;
  // Work done in the current entry.
  std::uint32_t checks_ = 0;
  std::uint32_t steps_ = 0;
  std::size_t ranked_ = 0;  // positions visited by ADL
};

}  // namespace lockstep::model
