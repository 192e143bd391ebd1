// The perpetual contracts of an engine: docs/futures-rules.md has their rules. The order books belong to the
// engine; perpetual/ has the rules of accounts and prices. This class connects the two.
//
// Numbers: in perpetual/, an account has the number of its slot, and a contract that of its symbol.
// Shape: memory of its own, which is reserved when the first contract opens. So a spot market needs
// none. An order of a contract has terms (Order::is_extended), so that the loop of spot orders has no
// branch for contracts.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/status.h"
#include "engine/engine_core.h"
#include "engine/memory/arena.h"
#include "engine/perpetual/pricing/contract_prices.h"
#include "engine/perpetual/risk/fill_trial.h"
#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "protocol/contracts.h"

namespace lockstep {

class MatchingEngine::Impl::Contracts final : public FuturesHost {
 public:
  explicit Contracts(Impl& engine);
  static std::size_t ArenaBytes(const EngineLimits& limits);

  // ---- contract_commands.cc ----
  RejectReason SetContract(std::span<const std::byte> command);
  RejectReason PostPrice(std::span<const std::byte> command);
  RejectReason ChangeHolding(std::span<const std::byte> command);
  RejectReason Delist(std::span<const std::byte> command);
  // The symbol has other fees or filters.
  void TakeRules(std::uint32_t symbol);
  // The log has named other sizes of pools.
  void TakeSizes();
  // The log has named another rules number.
  void TakeRulesNumber();
  // Rules 8 begin, after TakeRulesNumber.
  void BeginSafeguards();
  // The symbol has another trading status.
  void TakeStatus(std::uint32_t symbol);
  void WriteDefinition(std::uint32_t symbol) const;
  // Whether this account shows the trades of a contract's fund.
  [[nodiscard]] bool IsAccountOfFund(std::uint32_t account) const;
  [[nodiscard]] Answer QueryPositions(std::uint32_t account) const;

  // ---- contract_orders.cc ----

  // For the current account and symbol.
  RejectReason NewOrder(OrderRequest request);
  [[nodiscard]] RejectReason CheckMargin(std::uint32_t account, const Symbol& symbol,
                                         const OrderRequest& request) const;
  // An order of the book will get another price or quantity: its margin is free until it rests again.
  // A refusal changes nothing.
  RejectReason BeginReplacement(std::uint32_t order, std::int64_t price_ticks, std::int64_t lots);
  // So many lots of an order need margin from now on, or no longer (below 0).
  void CountOpen(std::uint32_t order, std::int64_t lots);
  // An order is forgotten.
  void Forget(std::uint32_t order);
  // Books a match, and sets its amounts.
  void Settle(const Taker& taker, std::uint32_t maker, std::int64_t price_ticks, Settlement& s);
  // Behind the reports of the match.
  void EndFill(const Taker& taker, std::uint32_t maker);

  // The worst price of a MARKET order; 0: it has none.
  [[nodiscard]] std::int64_t MarketLimit(std::uint32_t symbol, std::uint8_t side) const;

  // ---- surplus_orders.cc ----

  // An order of this pair has come in, and has traded all that it could. Cancels the reducing orders
  // that the holdings of its owner and of its makers no longer cover.
  void EndMatches(std::uint32_t pair);
  void CancelExcessOrders(std::uint32_t account) override;

  // ---- match_simulator.cc ----

  // The side that cannot bear a match.
  enum class Bankrupt : std::uint8_t { kNobody, kMaker, kTaker };
  // Before a match. Ends the order of the account that cannot bear it.
  Bankrupt CheckMatch(Taker& taker, std::uint32_t maker, std::int64_t lots);
  // Whether all of a new order with a price would trade now. Requires kRulesOfEquity.
  [[nodiscard]] bool WouldBeFilled(std::uint32_t order) const;

  // ---- perpetual_checks.cc ----

  // The order's trigger was reached: it ends, and a new order without a trigger takes its place.
  void StartReached(std::uint32_t order);

  // ---- contract_seconds.cc ----

  // Before the commands of an entry. `is_new_second`: it is the first one of its second.
  void OpenEntry(bool is_new_second);
  // Whether something is left that the next entry continues with.
  [[nodiscard]] bool HasWork() const { return has_work_; }

  void CancelOrders(const MarginGroup& scope) override;
  void Trade(const ForcedOrder& order, ForcedTrades& trades) override;
  void CallMargin(const MarginGroup& scope) override;
  void Report(const PositionReport& report) override;

  // ---- saved_perpetuals.cc ----
  [[nodiscard]] std::uint32_t count() const;
  [[nodiscard]] std::uint64_t Digest() const;
  [[nodiscard]] Status Audit() const;
  void AppendDebts(std::vector<Debt>& debts) const;
  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  [[nodiscard]] Status Read(SnapshotReader& reader, std::uint32_t count);

  // What the accounts have paid in, in the asset of all contracts. The ledger does not have it.
  [[nodiscard]] Int128 PaidIn() const { return state_.sums().paid_in; }
  [[nodiscard]] std::uint32_t asset() const { return asset_; }

 private:
  // What a contract has besides its symbol and its FuturesContract.
  struct Contract {
    ContractPrices prices;
    FundingTerms funding;
    TierRows tiers;
    FeedRows feeds;
    std::int64_t closes_ns;  // 0: it is not delisted
    std::uint32_t fund;      // the account that shows the trades of the fund: slot
    std::uint32_t reserved;
  };
  static_assert(std::has_unique_object_representations_v<Contract>);

  [[nodiscard]] RejectReason CheckContract(const Symbol& symbol, const Contract& terms,
                                           ContractSpec& futures) const;
  [[nodiscard]] bool IsContract(std::uint32_t symbol) const {
    return symbol != 0 && engine_.symbols_[symbol].is_contract;
  }
  RejectReason MoveWallet(std::int64_t amount);
  RejectReason PayFund(std::uint32_t symbol, std::int64_t amount);
  void MakeContract(std::uint32_t symbol);

  [[nodiscard]] static RejectReason ReasonOf(FuturesRefusal refusal);
  [[nodiscard]] RejectReason CheckForm(const Symbol& symbol, const OrderRequest& request) const;
  // Checks f to l for an order that brings so many lots for this notional.
  [[nodiscard]] RejectReason CheckAmounts(std::uint32_t account, std::uint32_t symbol,
                                          const OrderRequest& request, const Executable& all,
                                          std::int64_t slippage = 0) const;
  // Whether an order that trades at once passes them whatever it gets within its limit.
  [[nodiscard]] bool PassesAtWorst(std::uint32_t account, std::uint32_t symbol,
                                   const OrderRequest& request, std::int64_t limit_ticks) const;
  [[nodiscard]] static bool IsReducing(const OrderRequest& request) {
    return request.is_reduce_only || !MayOpen(request.holding_side, request.side == kBuy);
  }
  // The checks of all orders that spot does not have.
  [[nodiscard]] static RejectReason CheckTerms(const OrderRequest& request);
  // Makes a checked request an order of the current symbol. `other_id`: see ContractOrder.
  std::uint32_t Take(std::uint32_t account, const OrderRequest& request, std::uint64_t other_id);
  Taker Place(std::uint32_t account, const OrderRequest& request, std::uint64_t other_id = 0);
  RejectReason NewWithTrigger(OrderRequest request);
  [[nodiscard]] RejectReason CheckWithTrigger(const Symbol& symbol,
                                              const OrderRequest& request) const;
  // The order that takes the place of one whose trigger was reached, without its client order id.
  [[nodiscard]] OrderRequest RequestOfReached(std::uint32_t order) const;
  // The mark in ticks, rounded so that a trigger is reached exactly if the mark has reached it.
  [[nodiscard]] std::int64_t MarkTicks(std::uint32_t symbol, bool is_rising) const;
  void ReachByMark(std::uint32_t symbol);
  // Whether the account has open orders in this contract; 0: in any.
  [[nodiscard]] bool HasOrders(std::uint32_t account, std::uint32_t symbol) const;
  [[nodiscard]] FuturesOrder WithoutAmounts(std::uint32_t order) const;
  [[nodiscard]] std::int64_t Reducible(std::uint32_t order) const;
  // How many lots of its holding the reducing orders of a pair close before a new one that may rest:
  // those at its price or better, except for the order `without`. 0 before rules 8.
  [[nodiscard]] std::int64_t LotsAhead(std::uint32_t pair, const OrderRequest& request,
                                       std::uint32_t without) const;
  // These two are for the current account and symbol.
  [[nodiscard]] RejectReason CutToPosition(OrderRequest& request) const;
  [[nodiscard]] RejectReason CheckPlacement(const OrderRequest& request) const;
  // Cancels the orders of an account that may only reduce a holding and are larger than it.
  void CancelLarger(std::uint32_t pair, std::uint32_t taker);
  // Cancels its last reducing orders until the others together are not larger than the holding.
  void CancelUncovered(std::uint32_t pair);
  // Answers to the current command do not mention these orders.
  void CancelUnasked(std::span<const std::uint32_t> orders, EndReason reason);
  struct Change {
    sbe::HoldingChange::Value what;
    std::int64_t profit = 0;
    std::int64_t amount = 0;
    std::int64_t funding = 0;
    std::int64_t closed_lots = 0;
    std::int64_t closed_notional = 0;
    std::uint64_t trade_id = 0;
    bool is_response = false;
  };
  // The number in perpetual/ of an account: the one that shows a fund's trades stands for the fund.
  [[nodiscard]] std::uint32_t HolderOf(std::uint32_t account, std::uint32_t symbol) const {
    return symbol != 0 && contracts_[symbol].fund == account ? FuturesState::FundOf(symbol)
                                                             : account;
  }
  void ReportPosition(std::uint32_t account, std::uint32_t symbol, HoldingSide side,
                      const Change& change) const;

  // `taker`: 0 for an order of nobody.
  [[nodiscard]] FeeRates RatesOf(const Order& maker, std::uint32_t taker) const;
  struct TriedMatch {
    FillTrial::Fill maker;
    FillTrial::Fill taker;
  };
  [[nodiscard]] TriedMatch MatchWith(std::uint32_t maker, const FuturesParty& taker,
                                     std::int64_t lots) const;
  // What a dry run has done to an account. It is not part of the state.
  struct Trial {
    std::uint64_t number;  // of the dry run
    FillTrial copy;
  };
  [[nodiscard]] FillTrial& TrialOf(const Order& order) const;
  // Whether an earlier match of the dry run has cancelled this order.
  [[nodiscard]] bool IsCancelled(std::uint32_t maker, const FillTrial& trial) const;
  // What the order would trade now, without the makers that it would end instead. The request's price
  // is its limit. `tries_taker`: it ends at a match that it cannot bear.
  [[nodiscard]] Executable DryRun(std::uint32_t account, std::uint32_t symbol,
                                  const OrderRequest& request, bool tries_taker) const;
  // The impact price of one side of the book; 0: the side is too small.
  [[nodiscard]] std::int64_t ImpactOf(std::uint32_t symbol, std::uint8_t side) const;

  // Whether the market's status freezes the contract.
  [[nodiscard]] bool IsHalted(std::uint32_t symbol) const;
  // `is_behind`: the looks of the second before are not finished.
  void OnSecond(std::uint32_t symbol, bool is_behind);
  [[nodiscard]] ContractBook BookOf(std::uint32_t symbol) const;
  // Returns true when nothing of it is left.
  bool ContinueClosing(std::uint32_t symbol);

  [[nodiscard]] Status ReadOrders(SnapshotReader& reader, std::uint32_t contract);

  Impl& engine_;
  Arena arena_;
  FuturesState state_;
  Contract* contracts_;    // by symbol
  ContractOrder* orders_;  // by the slot of the order
  std::uint32_t*
      reducing_;   // by account and symbol: how many open orders may only reduce a holding
  Trial* trials_;  // by account and symbol
  mutable std::uint64_t last_trial_ = 0;
  std::uint32_t* open_orders_;  // by account: in all contracts, with those that wait for a trigger
  std::uint32_t* met_;          // the pairs of the makers that EndMatches must visit
  std::uint32_t met_count_ = 0;
  std::uint32_t asset_ = 0;             // slot; 0: there is no contract yet
  ForcedTrades* forced_ = nullptr;      // of the forced order that trades now
  std::array<std::int64_t, 2> fees_{};  // of the match that is being reported: maker, taker
  bool has_work_ = false;
  bool awaits_funds_ = false;  // the funds have not had their turn in this second
};

}  // namespace lockstep
