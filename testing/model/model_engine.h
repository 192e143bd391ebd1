// docs/matching.md as a program: a second engine, written independently of src/engine and as simply
// as possible, and compared with it event by event. If the two differ, the document decides.
//
// Shape: maps and lists of any size; every search goes through all elements.
// Where to look: requests and dispatch: model_engine.cc and counted_requests.cc. §4:
// order_checks.cc. §5: matching.cc. §6: order_commands.cc. §7: admin_commands.cc. §9 and §10:
// queries.cc. §11: transfers.cc. §13: triggers.cc. §14: lists.cc. §16: auctions.cc.
// Perpetual contracts: contracts.h.
// A test of the comparison overrides the virtual functions with wrong ones.
// Threads: one.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/TransferIn.h"
#include "protocol/order_attributes.h"
#include "testing/model/event_writer.h"
#include "testing/model/state.h"

namespace lockstep::model {

class ModelEngine {
 public:
  explicit ModelEngine(const EngineLimits& limits) : limits_(limits) {}
  virtual ~ModelEngine() = default;
  ModelEngine(const ModelEngine&) = default;
  ModelEngine& operator=(const ModelEngine&) = delete;
  ModelEngine(ModelEngine&&) = delete;
  ModelEngine& operator=(ModelEngine&&) = delete;

  // Applies one entry, like StateMachine::Apply, and returns its events.
  std::vector<Message> Apply(std::int64_t position, std::int64_t timestamp_ns,
                             std::span<const std::byte> entry);
  // The answer to one Query.
  std::vector<Message> Query(std::span<const std::byte> query);
  // The events that §10 requires after a snapshot was loaded.
  std::vector<Message> Image();
  // Checks conservation of each asset, and compares locks and books with the orders.
  [[nodiscard]] Status Audit();

  // For generators of commands that name existing things.
  [[nodiscard]] const std::map<std::uint32_t, Symbol>& symbols() const { return symbols_; }
  [[nodiscard]] const std::map<std::uint64_t, Account>& accounts() const { return accounts_; }
  [[nodiscard]] const std::map<std::uint32_t, Asset>& assets() const { return assets_; }
  [[nodiscard]] const std::vector<OtherCluster>& clusters() const { return clusters_; }
  [[nodiscard]] const Futures& futures() const { return futures_; }

 protected:
  // §2: what the buyer pays for a fill.
  [[nodiscard]] virtual Wide BuyerPays(const Symbol& symbol, std::int64_t price,
                                       std::int64_t quantity) const;
  // §5: adds an order to the queue of its price.
  virtual void JoinQueue(Queue& queue, std::uint64_t order_id) const;
  // §2: the fee on the received amount.
  [[nodiscard]] virtual Wide Fee(Wide received, std::int32_t fee_ppm) const;
  // §13: whether a trade at `price` reaches the trigger of the order.
  [[nodiscard]] virtual bool IsReached(const OrderRequest& order, std::int64_t price) const;
  // §3: whether a remembered request has expired.
  [[nodiscard]] virtual bool IsForgotten(const RememberedRequest& request) const;
  // The same for counted requests and their series, by the second of their last use.
  [[nodiscard]] virtual bool IsPast(std::int64_t second) const;

 private:
  friend class Contracts;

  // ---- model_engine.cc ----
  void ApplyCommand(std::span<const std::byte> command);
  void Dispatch(std::span<const std::byte> command);
  // Answers a repeated request.
  void AnswerAgain(RememberedRequest& first, std::span<const std::byte> command);
  // Executes a command and returns what is remembered of it.
  RememberedRequest Execute(std::span<const std::byte> command);

  // ---- counted_requests.cc: counted requests, and who may have how many places ----
  void ApplySequenced(std::span<const std::byte> command, const SeriesKey& key);
  void ReturnPastBlocks(Series& series) const;
  [[nodiscard]] std::uint64_t HolderOfRequest() const;
  [[nodiscard]] bool HasRoom(std::size_t places) const;
  void Reject(Reason reason, std::uint64_t order_id = 0);
  [[nodiscard]] EventPlace Place(std::uint64_t account, std::uint32_t symbol) const;
  [[nodiscard]] EventPlace AnswerPlace() const { return Place(context_.account, context_.symbol); }
  Symbol* FindSymbol(std::uint32_t id);

  // ---- order_checks.cc: §4; NONE: all checks have passed ----
  [[nodiscard]] Reason CheckSteps1To21(OrderRequest& request);
  [[nodiscard]] StpMode HighestMode() const {
    return rules_ < 6 ? sbe::SelfTradePrevention::DECREMENT : sbe::SelfTradePrevention::TRANSFER;
  }
  // `pending`: without what depends on the last price.
  [[nodiscard]] Reason CheckSteps5To21(const Symbol& symbol, OrderRequest& request,
                                       bool pending) const;
  // The same without §15, and §15.
  [[nodiscard]] Reason CheckVisible(const Symbol& symbol, OrderRequest& request,
                                    bool pending) const;
  // The same without §18, too.
  [[nodiscard]] Reason CheckPlain(const Symbol& symbol, OrderRequest& request, bool pending) const;
  [[nodiscard]] Reason CheckDisplay(const Symbol& symbol, const OrderRequest& request) const;
  // `without`: an order that is about to be cancelled; 0: none.
  [[nodiscard]] Reason CheckStep22(const Symbol& symbol, const OrderRequest& request,
                                   std::uint64_t without);
  // The limits of an account. Several requests are a list.
  [[nodiscard]] Reason CheckLimits(const Symbol& symbol, const std::vector<OrderRequest>& requests,
                                   std::uint64_t without);
  // `purchases`: lots of all open ones, with the new one.
  [[nodiscard]] Reason CheckPosition(const Symbol& symbol, Wide purchases);
  [[nodiscard]] Reason CheckSteps23To26(Symbol& symbol, const OrderRequest& request);
  [[nodiscard]] Reason CheckSteps23To24(const Symbol& symbol, const OrderRequest& request) const;
  [[nodiscard]] Reason CheckStep26(const Symbol& symbol, bool needs_place = true) const;
  [[nodiscard]] std::size_t AllOpenOrders() const;
  [[nodiscard]] Reason CheckPriceFilters(const Symbol& symbol, std::int64_t price) const;
  [[nodiscard]] Reason CheckQuantityFilters(const Symbol& symbol, std::int64_t quantity) const;
  [[nodiscard]] Reason CheckNotional(const Symbol& symbol, const OrderRequest& request) const;
  // `last`: the price around which the band lies.
  [[nodiscard]] Reason CheckBand(const Symbol& symbol, bool buy, std::int64_t price,
                                 std::int64_t last) const;
  [[nodiscard]] Wide FundsFor(const Symbol& symbol, const OrderRequest& request);
  [[nodiscard]] Wide FreeFor(const Symbol& symbol, const OrderRequest& request);
  [[nodiscard]] std::size_t OpenOrders(const Symbol& symbol, std::uint64_t account) const;
  [[nodiscard]] const Order* FindByClientId(const Symbol& symbol, std::uint64_t account,
                                            const std::string& client_order_id) const;

  // ---- matching.cc: §5 ----
  struct Execution {
    std::int64_t quantity = 0;
    Wide cost = 0;  // what a buyer would pay
  };
  // A part of an order in the book.
  struct Part {
    std::uint64_t order;
    std::int64_t lots;
  };
  // The parts of one side, in the order in which a taker would meet them.
  [[nodiscard]] static std::vector<Part> PartsInPriority(const Symbol& symbol, bool buy);
  // What the taker would trade if it were placed now. Changes nothing.
  [[nodiscard]] Execution WouldExecute(const Symbol& symbol, const Order& taker) const;
  // The largest quantity that a budget buys or sells at a price.
  [[nodiscard]] Wide BudgetLots(const Symbol& symbol, const Order& taker, std::int64_t price) const;
  void PlaceOrder(Symbol& symbol, const OrderRequest& request);
  // Gives a new order its id, and matches it.
  void ComeIn(Symbol& symbol, Order& order);
  [[nodiscard]] bool IsSelfTradePrevented(const Order& maker, const Order& taker) const;
  // Whether the accounts of two orders that do not trade exchange what both lose.
  [[nodiscard]] static bool DoExchange(const Order& maker, const Order& taker);
  // Matches the taker, then lets the rest of it rest or expire. The taker must not be in the book.
  void MatchAndRest(Symbol& symbol, Order& taker);
  void Fill(Symbol& symbol, Order& maker, Order& taker, std::int64_t quantity, std::int64_t price);
  struct FillFees {
    Wide buyer = 0;
    Wide seller = 0;
  };
  FillFees SettleSpot(Symbol& symbol, Order& maker, Order& taker, std::int64_t quantity,
                      std::int64_t price);
  // The taker has met an order of its own account and does not trade with it. True: the taker has
  // ended.
  bool Prevent(Symbol& symbol, Order& maker, Order& taker);
  void Rest(Symbol& symbol, Order order);
  // §15: an order in the book has nothing to show any more, but more to trade.
  void ShowNext(Symbol& symbol, std::uint64_t order_id);
  void RemoveFromBook(Symbol& symbol, const Order& order);
  Order* BestMaker(Symbol& symbol, const Order& taker);
  // After a fill: the budget is too small for one lot at the next price or, if the book is empty,
  // at the last one.
  [[nodiscard]] bool BudgetIsSpent(Symbol& symbol, const Order& taker);

  [[nodiscard]] Wide LockPerLot(const Symbol& symbol, const Order& order) const;
  Balance& BalanceOf(std::uint64_t account, std::uint32_t asset);
  Balance& LockedIn(const Symbol& symbol, const Order& order);
  // Moves the amount locked for `lots` of the order from free to locked; Release does the reverse.
  // MARKET orders lock nothing.
  void Lock(const Symbol& symbol, const Order& order, std::int64_t lots);
  void Release(const Symbol& symbol, const Order& order, std::int64_t lots);

  void AddOpenNotional(const Order& order, ReportDetails& details);
  void Report(Symbol& symbol, const Order& order, ReportDetails details);
  void Book(Symbol& symbol, const BookChange& change);
  void ReportEnd(Symbol& symbol, Order& order, ExecType exec_type, OrderStatus status,
                 EndReason reason, const std::string& request_client_order_id = {});
  void Remember(const Order& order);

  // ---- triggers.cc: §13 ----
  void ReadTerms(const OrderAttributes& terms, OrderRequest& request) const;
  // Checks 7 to 21, and those of the trigger. Sets the price of an order that names none.
  [[nodiscard]] Reason CheckTriggered(const Symbol& symbol, OrderRequest& request,
                                      bool pending) const;
  void PlaceWaiting(Symbol& symbol, const OrderRequest& request);
  // §18. Sets the price.
  [[nodiscard]] Reason CheckPegged(const Symbol& symbol, OrderRequest& request, bool pending) const;
  // 0: the book has no such level.
  [[nodiscard]] static std::int64_t PriceOfPeg(const Symbol& symbol, const OrderRequest& request);
  void TakePegPrice(Symbol& symbol, Order& order);
  // Looks at the prices of the last taker.
  void LookAtTrades(Symbol& symbol);
  void LookAt(Symbol& symbol, std::int64_t price);
  void TradeNext(Symbol& symbol);
  // After a command that may have traded.
  void FollowTrades(Symbol& symbol);
  void BeginEntry(std::int64_t before_ns);

  // ---- auctions.cc: §16 ----
  [[nodiscard]] bool IsInRange(const Symbol& symbol, std::int64_t price) const;
  void ReportAuction(const Symbol& symbol, sbe::AuctionState::Value state,
                     const Clearing& clearing);
  void BeginAuction(Symbol& symbol);
  void CallByTrade(Symbol& symbol);
  void OnSecond(std::int64_t before_ns);
  void EndCall(Symbol& symbol, const Clearing& found);
  [[nodiscard]] Clearing FindClearing(const Symbol& symbol) const;
  // False: no pair trades at this price.
  bool TradeFirstPair(Symbol& symbol, std::int64_t price);

  // ---- lists.cc: §14 ----
  struct ListRequest {
    std::vector<OrderRequest> orders;
    bool has_working = false;
    bool pays = false;
    std::string client_id;
  };
  void PlaceOrderList(std::span<const std::byte> command);
  void CancelOrderList(std::span<const std::byte> command);
  [[nodiscard]] Reason CheckList(Symbol& symbol, ListRequest& request);
  [[nodiscard]] Reason CheckPlaceOfList(Symbol& symbol, const ListRequest& request);
  void ReportList(Symbol& symbol, const OrderList& list, bool is_done);
  // The list of an order; null: it has none.
  [[nodiscard]] OrderList* ListOf(Symbol& symbol, const Order& order) const;
  [[nodiscard]] Wide NeedOfLegs(const Symbol& symbol, const OrderList& list) const;
  // Locks this amount for the list instead of what it has locked.
  void SetListLock(Symbol& symbol, OrderList& list, Wide amount);
  // An order of a pair takes the lock for itself; then the other one expires.
  void TakeListLock(Symbol& symbol, Order& order);
  void ExpireOther(Symbol& symbol, const Order& order);
  void KeepForLegs(Symbol& symbol, const Order& order, Wide received);
  // After the end of an order that was in a list.
  void FollowEnd(Symbol& symbol, const Order& order);
  void ReleaseLegs(Symbol& symbol, OrderList& list);
  // Sets their quantity. False: what has come in is too little to sell.
  [[nodiscard]] static bool SellReceived(const Symbol& symbol, const OrderList& list,
                                         const std::vector<Order*>& legs);
  void BeginWaiting(Symbol& symbol, std::uint64_t order_id);
  void EndRest(Symbol& symbol, std::uint64_t list, ExecType exec_type, OrderStatus status,
               EndReason reason, const std::string& request_client_order_id = {});
  void EndOpen(Symbol& symbol, std::uint64_t order_id, ExecType exec_type, OrderStatus status,
               EndReason reason, const std::string& request_client_order_id);
  // A maker without a lock of its own loses `lots` to a prevented match, and so does the other order.
  void ShrinkPair(Symbol& symbol, Order& maker, std::int64_t lots);
  void ReportShrunkPair(Symbol& symbol, const Order& maker, std::int64_t lots,
                        std::uint64_t taker_id);
  void AmendLegs(Symbol& symbol, Order& order, std::int64_t difference,
                 const std::string& new_client_id);
  void ReportAmended(Symbol& symbol, Order& order, std::int64_t difference,
                     const std::string& new_client_id);

  // ---- order_commands.cc: §6 ----
  struct Named {
    Order* order = nullptr;
    Reason reason = sbe::RejectReason::NONE;
  };
  [[nodiscard]] Named LookUp(Symbol& symbol, std::uint64_t order_id,
                             const std::string& client_order_id);
  // The first checks of all commands on an existing order.
  [[nodiscard]] Reason CheckAccountAndSymbol(bool disabled_may);
  void NewOrder(std::span<const std::byte> command);
  void CancelOrder(std::span<const std::byte> command);
  void CancelAll(std::span<const std::byte> command);
  std::int64_t CancelOrdersOf(std::uint64_t account, const std::vector<Symbol*>& symbols, Side side,
                              EndReason reason, OrderGroup group = OrderGroup::kAll);
  void CancelAllAfter(std::span<const std::byte> command);
  void EndCountdowns();
  void AmendOrder(std::span<const std::byte> command);
  [[nodiscard]] static Reason CheckSmallerQuantity(const Symbol& symbol, std::int64_t price,
                                                   std::int64_t quantity);
  void ReplaceOrder(std::span<const std::byte> command);
  void CancelReplace(std::span<const std::byte> command);
  void CancelResting(Symbol& symbol, std::uint64_t order_id, EndReason reason,
                     const std::string& request_client_order_id);
  // Requires that the order belongs to no list. Returns it as it has ended.
  Order EndResting(Symbol& symbol, std::uint64_t order_id, ExecType exec_type, OrderStatus status,
                   EndReason reason, const std::string& request_client_order_id);

  // ---- admin_commands.cc: §7 ----
  Account& AddAccount(std::uint64_t id);
  void CreateAsset(std::span<const std::byte> command);
  void CreateSymbol(std::span<const std::byte> command);
  void SetSymbolStatus(std::span<const std::byte> command);
  void SetSymbolRules(std::span<const std::byte> command);
  void CreateAccount(std::span<const std::byte> command);
  void SetAccountStatus(std::span<const std::byte> command);
  void Deposit(std::span<const std::byte> command);
  void Withdraw(std::span<const std::byte> command);
  void SetPoolSizes(std::span<const std::byte> command);
  void ActivateRules(std::span<const std::byte> command);

  // ---- account_terms.cc: §17 ----
  void SetFeeTier(std::span<const std::byte> command);
  void SetAccountTerms(std::span<const std::byte> command);
  [[nodiscard]] std::int64_t VolumeOf(const Account& account) const;
  [[nodiscard]] int TierOf(const Account& account) const;  // 0: none
  [[nodiscard]] Fees FeesOf(const Account& account, const Symbol& symbol) const;
  void CountVolume(const Symbol& symbol, const Order& maker, const Order& taker, Wide quote,
                   Wide base_units);
  void ReportTerms(std::uint64_t account);

  // ---- transfers.cc: §11 ----
  void TransferOut(std::span<const std::byte> command);
  void TransferIn(std::span<const std::byte> command);
  void TransferDone(std::span<const std::byte> command);
  void TransferBack(std::span<const std::byte> command);
  void EndTransfer(const std::string& target, std::uint64_t number, bool credited);
  [[nodiscard]] Reason WhyNotCredited(const sbe::TransferIn& codec) const;
  void MoveTransferred(std::uint64_t account, std::uint32_t asset, std::int64_t change,
                       std::uint64_t number);
  [[nodiscard]] OtherCluster* FindCluster(const std::string& name);
  [[nodiscard]] std::size_t CountTransfers(
      std::map<std::uint64_t, Transfer> OtherCluster::* kind) const;
  void AskForFunds(const Symbol& symbol, const OrderRequest& request);
  // The rows of the query; returns their number.
  std::uint32_t AnswerTransfers(const std::string& only, std::uint64_t after, std::uint32_t most,
                                bool& more);

  template <class Codec>
  void AdjustBalance(const Codec& command, bool deposit);
  void AnswerWithSymbol(Symbol& symbol);

  EngineLimits limits_;
  std::optional<EngineLimits> next_limits_;  // from the next entry on
  std::uint32_t rules_ = 0;                  // protocol/rules.h
  std::uint32_t next_rules_ = 0;             // from the next entry on
  std::map<std::uint32_t, Asset> assets_;
  std::map<std::uint32_t, Symbol> symbols_;
  std::map<std::uint64_t, Account> accounts_;
  std::map<std::uint64_t, std::uint64_t> sources_;  // last number of each source
  // Since rules 8, by source: the last number before them, then number, account, asset and amount of all.
  std::map<std::uint64_t, std::vector<std::array<Wide, 4>>> applied_;
  std::map<std::uint64_t, std::int64_t> countdowns_;  // when the orders of an account are cancelled
  std::vector<OtherCluster> clusters_;                // in the order of their first use
  std::map<RequestKey, RememberedRequest> requests_;
  std::map<SeriesKey, Series> series_;
  // Pairs that have ever had an order.
  std::set<std::pair<std::uint64_t, std::uint32_t>> account_symbols_;
  Futures futures_;
  std::int64_t now_ns_ = 0;
  std::int64_t position_ = 0;

  std::uint32_t fee_asset_ = 0;  // in which volume counts; 0: none
  std::map<int, FeeTier> fee_tiers_;

  std::uint64_t last_list_ = 0;   // the highest id of a list
  int may_trade_ = 0;             // how many orders that are next may still trade in this entry
  std::int64_t first_price_ = 0;  // of the trades of the last taker; 0: it has not traded
  std::int64_t last_price_ = 0;

  CommandContext context_;  // of the current command
  Outcome outcome_;         // of the current command
  EventWriter events_;
};

// The limit price of an order that names none: 5 % beyond the trigger, rounded toward it.
[[nodiscard]] std::int64_t LimitOf(const Symbol& symbol, const OrderRequest& request,
                                   std::int64_t trigger);

// §4 step 10.
[[nodiscard]] bool IsClientOrderId(const std::string& text);

}  // namespace lockstep::model
