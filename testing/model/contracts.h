// docs/futures-rules.md as a program: what the model does in a perpetual contract.
//
// Where to look: §2: contract_commands.cc. §3 and §4: contract_orders.cc. §6 and §8:
// contract_seconds.cc and contract_funds.cc. §7: margin_checks.cc. §9: contract_queries.cc.
// Lifetime: the model makes one for each call.
#pragma once

#include <cstdint>
#include <span>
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
  // Rules 8 begin.
  void BeginSafeguards();
  void AfterStatus(const Symbol& symbol);

  // ---- contract_orders.cc ----
  void NewOrder(Symbol& symbol, const OrderRequest& request);
  [[nodiscard]] Reason CheckReplacement(Symbol& symbol, const Order& before, const Order& after);
  // The first order that is next.
  void StartNext(Symbol& symbol);
  [[nodiscard]] bool WouldBeFilled(const Symbol& symbol, const Order& taker) const;
  // False: one of the orders has expired instead.
  bool TryMatch(Symbol& symbol, Order& maker, Order& taker, std::int64_t lots);
  // Sets what the reports of the match say, in the orders.
  void BookMatch(const Symbol& symbol, Order& maker, Order& taker, std::int64_t lots);
  void AfterReports(Symbol& symbol, const Order& maker, const Order& taker);
  // An order of this account has traded all that it could.
  void AfterMatches(Symbol& symbol, std::uint64_t account);
  void AfterResting(const Order& order);
  void AfterLeavingBook(const Order& order);
  [[nodiscard]] OpenNotional OpenOfBothSides(const Order& order) const;

  // ---- contract_seconds.cc ----
  void BeginEntry(bool is_new_second);

  // ---- margin_checks.cc ----

  // The law, and that no scope that is not healthy can escape its look. It goes through all scopes.
  [[nodiscard]] Status Audit() const;

  // ---- contract_queries.cc ----

  // Both return the number of rows.
  std::uint32_t AnswerHoldings();
  std::uint32_t WriteDefinitions(bool image);

 private:
  using Change = sbe::HoldingChange::Value;

  [[nodiscard]] Reason SetContract(std::span<const std::byte> command);
  [[nodiscard]] bool IsDefinition(const Symbol& symbol, const Contract& contract) const;
  [[nodiscard]] Reason PostPrice(std::span<const std::byte> command);
  [[nodiscard]] Reason Delist();
  [[nodiscard]] Reason ChangeHolding(std::span<const std::byte> command);
  [[nodiscard]] Reason SetLeverage(const PositionKey& key, std::int64_t leverage);
  [[nodiscard]] Reason SetMarginType(const PositionKey& key, bool is_isolated);
  [[nodiscard]] Reason SetPositionMode(Holder holder, bool is_hedged);
  // `contract`: 0 for all.
  [[nodiscard]] Reason WhatIsOpen(Holder holder, std::uint32_t contract) const;
  [[nodiscard]] Reason MoveMargin(const PositionKey& key, Wide amount);
  [[nodiscard]] Reason MoveWallet(Holder holder, std::int64_t amount);
  [[nodiscard]] Reason PayFund(const PositionKey& key, Wide amount);
  [[nodiscard]] bool HasRoom(const PositionKey& key) const;
  void ForgetEmpty(Holder holder, std::uint32_t contract);

  // The letters are those of §3.
  [[nodiscard]] Reason CheckAToB(const OrderRequest& request) const;
  [[nodiscard]] Reason CheckCToD(const Symbol& symbol, OrderRequest request) const;
  [[nodiscard]] Reason CheckD(const Symbol& symbol, const OrderRequest& request) const;
  [[nodiscard]] Reason CheckFToL(const Symbol& symbol, const Order& order) const;
  [[nodiscard]] Reason CheckKToL(const Order& order, Wide lots, Wide notional) const;
  [[nodiscard]] Reason CheckTriggered(const Symbol& symbol, const Order& order) const;
  // The fund trades under the id of its account.
  [[nodiscard]] PositionKey HeldBy(const Order& order) const;
  struct Bookings {
    Booking maker;
    Booking taker;
  };
  [[nodiscard]] Bookings BookingsOf(const Symbol& symbol, const Order& maker, const Order& taker,
                                    std::int64_t lots) const;
  [[nodiscard]] Order OrderOf(const OrderRequest& request, std::uint64_t account) const;
  // What the order would execute, without the makers that it would end instead.
  [[nodiscard]] ModelEngine::Execution DryRun(const Symbol& symbol, const Order& order) const;
  // What a reducing order can close, after the other ones that come before it.
  [[nodiscard]] Wide RoomToReduce(const Symbol& symbol, const Order& order) const;
  [[nodiscard]] std::vector<const Order*> OrdersOf(std::uint64_t account) const;
  void CancelUnasked(const Order& order, EndReason reason);
  void CancelLarger(std::uint64_t account, Symbol& symbol);
  void CancelUncovered(std::uint64_t account, Symbol& symbol);
  void CancelExcess(std::uint64_t account);
  // Returns the notional that has traded.
  Wide Force(const PositionKey& key, std::int64_t lots, Wide limit_ticks);
  // So many per cent from the mark, in ticks.
  [[nodiscard]] Wide BandLimit(std::uint32_t contract, bool is_buy, int percent) const;
  [[nodiscard]] Wide WorthOf(const PositionKey& key, Wide share) const;
  // The nearer of the worth and 1 % from the mark.
  [[nodiscard]] Wide LimitOf(const PositionKey& key, Wide share) const;

  // In the order in which their symbols were created.
  [[nodiscard]] std::vector<std::uint32_t> InOrder() const;
  [[nodiscard]] bool IsHalted(const Symbol& symbol) const;
  void OnSecond(std::uint32_t id);
  // These two return true when nothing is left.
  bool Visit(std::uint32_t id);
  bool Close(std::uint32_t id);
  // 0: there is none.
  [[nodiscard]] static std::uint64_t FirstToCancel(const Symbol& symbol);
  void EmptyPot(std::uint32_t id);
  void RunFund(std::uint32_t id);
  [[nodiscard]] Wide DeficitOf(std::uint32_t id) const;
  [[nodiscard]] Wide DebtOf(std::uint32_t id) const;
  // In the order of §8; at most 1,024.
  [[nodiscard]] std::vector<PositionKey> RankedAgainst(std::uint32_t id,
                                                       std::int64_t of_fund) const;
  // True: a second pass has closed lots.
  bool Deleverage(std::uint32_t id, std::int64_t wanted);
  void ReachByMark(std::uint32_t id);
  // Closes lots of a holding without a trade, and reports it. Unless it is delisted, the fund takes them.
  void Hand(const PositionKey& key, Change change, std::int64_t lots, Wide notional);

  // These three return true when nothing of their kind is left.
  bool TakeLooks();
  bool Settle();
  bool SendForcedOrders();
  // False: the entry takes no more.
  bool TakeLook(MarginGroup scope);
  [[nodiscard]] std::vector<PositionKey> CrossedRiskThresholds(std::uint32_t id) const;
  // True: it has taken a step of a liquidation.
  bool Look(const MarginGroup& scope);
  [[nodiscard]] Wide AboveTakeover(const Health& health) const;
  [[nodiscard]] std::vector<PositionKey> RiskThresholdsOf(const MarginGroup& scope) const;
  void RemoveRiskThresholds(const MarginGroup& scope);
  // False: the scope cannot be watched by alarms.
  bool SetRiskThresholds(const MarginGroup& scope, const Health& health, bool is_low);
  [[nodiscard]] bool WillBeLookedAt(const MarginGroup& scope) const;
  void CancelOrdersOf(const MarginGroup& scope);
  [[nodiscard]] bool Stays(const PositionKey& key) const;
  [[nodiscard]] std::vector<Wide> SharesOf(const std::vector<PositionKey>& keys,
                                           const Health& health) const;
  void TakeStep(const MarginGroup& scope);
  [[nodiscard]] std::int64_t LotsOfStep(const PositionKey& key, const Health& health) const;

  [[nodiscard]] PositionView ViewOf(const PositionKey& key) const;
  void Report(const PositionKey& key, const HoldingChange& change);
  // With the cancels that follow. A fund has no such reports.
  void ReportForced(const PositionKey& key, const HoldingChange& change);
  [[nodiscard]] Wide LiquidationPrice(const PositionKey& key) const;
  [[nodiscard]] std::uint8_t RankOf(const PositionKey& key) const;

  ModelEngine& engine_;
  Futures& futures_;
  FuturesLedger ledger_;
  // What this entry has done.
  std::uint32_t looks_ = 0;
  std::uint32_t steps_ = 0;
  std::size_t ranked_ = 0;  // holdings that deleveraging has visited
};

}  // namespace lockstep::model
