// A second engine that implements docs/reference/matching.md as simply as possible, independently
// of src/engine. Tests compare the two event by event. If they differ, the document decides.
//
// Shape: unbounded maps and lists; every search is linear.
// Where to look: requests and dispatch: model_engine.cc and sequenced_requests.cc. §4:
// order_checks.cc. §5: matching.cc. §6: order_commands.cc. §7: admin_commands.cc. §9 and §10:
// queries.cc. §11: transfers.cc. §13: triggers.cc. §14: lists.cc. §16: auctions.cc.
// Perpetual contracts: contracts.h. §20: custody.h. §21: durable_sessions.h.
// Tests of the comparison itself override the virtual functions with wrong rules.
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
#include "testing/model/custody_state.h"
#include "testing/model/event_writer.h"
#include "testing/model/session_state.h"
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
  std::vector<Message> Apply(std::int64_t log_position, std::int64_t timestamp_ns,
                             std::span<const std::byte> entry);
  // Returns the response to one Query.
  std::vector<Message> Query(std::span<const std::byte> query);
  // The events that §10 requires after a snapshot was loaded.
  std::vector<Message> Image();
  // Checks conservation of each asset, and compares locks and books with the orders.
  [[nodiscard]] Status Audit();

  // Lets command generators refer to existing objects.
  [[nodiscard]] const std::map<std::uint32_t, Symbol>& symbols() const { return symbols_; }
  [[nodiscard]] const std::map<std::uint64_t, Account>& accounts() const { return accounts_; }
  [[nodiscard]] const std::map<std::uint32_t, Asset>& assets() const { return assets_; }
  [[nodiscard]] const std::vector<PeerCluster>& clusters() const { return clusters_; }
  [[nodiscard]] const Futures& futures() const { return futures_; }
  [[nodiscard]] const CustodyState& custody() const { return custody_; }
  [[nodiscard]] const SessionState& sessions() const { return sessions_; }

 protected:
  // §2: what the buyer pays for a fill.
  [[nodiscard]] virtual Wide BuyerPays(const Symbol& symbol, const Order& buyer, std::int64_t price,
                                       std::int64_t quantity) const;
  // §5: adds an order to the queue of its price.
  virtual void JoinQueue(Queue& queue, std::uint64_t order_id) const;
  // §2: the fee on the received amount.
  [[nodiscard]] virtual Wide Fee(Wide received, std::int32_t fee_ppm) const;
  // §13: whether a trade at `price` triggers the order.
  [[nodiscard]] virtual bool IsTriggeredAt(const OrderRequest& order, std::int64_t price) const;
  // §3: whether a remembered request has expired.
  [[nodiscard]] virtual bool IsForgotten(const RememberedRequest& request) const;
  // §3: whether a sequenced request or series that was last used in `second` has expired.
  [[nodiscard]] virtual bool IsPast(std::int64_t second) const;

 private:
  friend class Contracts;
  friend class Custody;
  friend class DurableSessions;

  // ---- model_engine.cc ----
  void ApplyCommand(std::span<const std::byte> command);
  void Dispatch(std::span<const std::byte> command);
  // Runs the command of a SessionStep under the step's header.
  void DispatchPayload(std::span<const std::byte> command);
  // Responds to a repeated request.
  void RespondToDuplicate(RememberedRequest& first, std::span<const std::byte> command);
  // Executes a command and returns the result to remember.
  RememberedRequest Execute(std::span<const std::byte> command);

  // ---- sequenced_requests.cc: sequenced requests, and quotas in the request table ----
  void ApplySequenced(std::span<const std::byte> command, const SeriesKey& key);
  void FreeExpiredBlocks(Series& series) const;
  [[nodiscard]] std::uint64_t HolderOfRequest() const;
  [[nodiscard]] bool HasCapacity(std::size_t slots) const;
  void Reject(Reason reason, std::uint64_t order_id = 0);
  [[nodiscard]] EventAddress AddressOf(std::uint64_t account, std::uint32_t symbol) const;
  [[nodiscard]] EventAddress ResponseAddress() const {
    return AddressOf(context_.account, context_.symbol);
  }
  Symbol* FindSymbol(std::uint32_t id);

  // ---- order_checks.cc: §4. NONE means that all checks have passed ----
  [[nodiscard]] Reason CheckSteps1To21(OrderRequest& request);
  [[nodiscard]] StpMode HighestMode() const {
    return rules_ < 6 ? sbe::SelfTradePrevention::DECREMENT : sbe::SelfTradePrevention::TRANSFER;
  }
  // `pending` skips the checks that depend on the last price.
  [[nodiscard]] Reason CheckSteps5To21(const Symbol& symbol, OrderRequest& request,
                                       bool pending) const;
  // Steps 5 to 21 without the iceberg checks (§15), which are in CheckDisplay.
  [[nodiscard]] Reason CheckVisible(const Symbol& symbol, OrderRequest& request,
                                    bool pending) const;
  // Like CheckVisible, but also without the peg checks (§18).
  [[nodiscard]] Reason CheckPlain(const Symbol& symbol, OrderRequest& request, bool pending) const;
  [[nodiscard]] Reason CheckDisplay(const Symbol& symbol, const OrderRequest& request) const;
  // `without`: an order that is about to be cancelled; 0: none.
  [[nodiscard]] Reason CheckStep22(const Symbol& symbol, const OrderRequest& request,
                                   std::uint64_t without);
  // Checks the per-account limits. Multiple requests form an order list.
  [[nodiscard]] Reason CheckLimits(const Symbol& symbol, const std::vector<OrderRequest>& requests,
                                   std::uint64_t without);
  // `buy_lots`: the total of all open buy orders, including the new one.
  [[nodiscard]] Reason CheckPosition(const Symbol& symbol, Wide buy_lots);
  [[nodiscard]] Reason CheckSteps23To26(Symbol& symbol, const OrderRequest& request);
  [[nodiscard]] Reason CheckSteps23To24(const Symbol& symbol, const OrderRequest& request) const;
  [[nodiscard]] Reason CheckStep26(const Symbol& symbol, bool needs_slot = true) const;
  [[nodiscard]] std::size_t AllOpenOrders() const;
  [[nodiscard]] Reason CheckPriceFilters(const Symbol& symbol, std::int64_t price) const;
  [[nodiscard]] Reason CheckQuantityFilters(const Symbol& symbol, std::int64_t quantity) const;
  [[nodiscard]] Reason CheckNotional(const Symbol& symbol, const OrderRequest& request) const;
  // `last`: the reference price of the band.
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
    Wide cost = 0;        // what a buyer would pay
    bool is_cut = false;  // by the limit of fills
  };
  // A visible slice of a resting order.
  struct Part {
    std::uint64_t order;
    std::int64_t lots;
  };
  // The slices on one side, in matching priority.
  [[nodiscard]] static std::vector<Part> PartsInPriority(const Symbol& symbol, bool buy);
  // What the taker would trade if it were placed now. Changes nothing.
  // With `is_check`, the run ends once the account could not pay for it.
  [[nodiscard]] Execution WouldExecute(const Symbol& symbol, const Order& taker,
                                       bool is_check = false) const;
  [[nodiscard]] std::uint64_t MaxFills() const {
    return rules_ >= 9 ? limits_.fills_per_order : UINT64_MAX;
  }
  // Why a FOK order expires; NONE for one that is filled, and for any other order.
  [[nodiscard]] EndReason KillReason(const Symbol& symbol, const Order& order);
  // The largest quantity that a budget buys or sells at a price.
  [[nodiscard]] Wide BudgetLots(const Symbol& symbol, const Order& taker, std::int64_t price) const;
  void PlaceOrder(Symbol& symbol, const OrderRequest& request);
  // Assigns the order id, reports the order as new, and matches it.
  void AcceptAndMatch(Symbol& symbol, Order& order);
  [[nodiscard]] bool IsSelfTradePrevented(const Order& maker, const Order& taker) const;
  // Whether a prevented match transfers its quantity between the two accounts (mode TRANSFER).
  [[nodiscard]] static bool IsStpTransfer(const Order& maker, const Order& taker);
  // Matches the taker; its remainder rests or expires. The taker must not be in the book.
  void MatchAndRest(Symbol& symbol, Order& taker);
  void Fill(Symbol& symbol, Order& maker, Order& taker, std::int64_t quantity, std::int64_t price);
  struct FillFees {
    Wide buyer = 0;
    Wide seller = 0;
  };
  FillFees SettleSpot(Symbol& symbol, Order& maker, Order& taker, std::int64_t quantity,
                      std::int64_t price);
  // Applies self-trade prevention to one match. Returns true if the taker has expired.
  bool Prevent(Symbol& symbol, Order& maker, Order& taker);
  void Rest(Symbol& symbol, Order order);
  // §15: replenishes an iceberg whose visible quantity is used up.
  void ReplenishIceberg(Symbol& symbol, std::uint64_t order_id);
  void RemoveFromBook(Symbol& symbol, const Order& order);
  Order* BestMaker(Symbol& symbol, const Order& taker);
  // After a fill: the budget is too small for one lot at the next price or, if the book is empty,
  // at the last one.
  [[nodiscard]] bool BudgetIsSpent(Symbol& symbol, const Order& taker);

  // §2: whether a new order's totals are rounded once.
  [[nodiscard]] bool RoundsOnce(const Symbol& symbol) const;
  // Computes both sides of a spot fill or transfer. `due` is `gets`, unless a unit is withheld.
  struct FillAmounts {
    Wide pays = 0;
    Wide gets = 0;
    Wide due = 0;
  };
  [[nodiscard]] FillAmounts AmountsOf(const Symbol& symbol, const Order& maker, const Order& taker,
                                      std::int64_t price, std::int64_t quantity) const;
  // Adds a fill to both orders' totals, and releases its part of their locks.
  void Consume(const Symbol& symbol, Order& maker, Order& taker, std::int64_t price,
               std::int64_t quantity);
  [[nodiscard]] bool IsLevelFull(const Symbol& symbol, const Order& order,
                                 std::uint64_t without = 0) const;
  [[nodiscard]] Reason CheckRoomAtPrice(const Symbol& symbol, const OrderRequest& request) const;
  [[nodiscard]] Wide LockFor(const Symbol& symbol, const Order& order, Wide lots) const;
  Balance& BalanceOf(std::uint64_t account, std::uint32_t asset);
  Balance& LockedIn(const Symbol& symbol, const Order& order);
  // Lock moves what the order's leaves need from free to locked. Release frees `lots` of them.
  // MARKET orders lock nothing.
  void Lock(const Symbol& symbol, const Order& order);
  void Release(const Symbol& symbol, const Order& order, std::int64_t lots);

  void AddOpenNotional(const Order& order, ReportDetails& details);
  void Report(Symbol& symbol, const Order& order, ReportDetails details);
  void Book(Symbol& symbol, const BookChange& change);
  void ReportEnd(Symbol& symbol, Order& order, ExecType exec_type, OrderStatus status,
                 EndReason reason, const std::string& request_client_order_id = {});
  void RecordOutcome(const Order& order);

  // ---- triggers.cc: §13 ----
  void ReadAttributes(const OrderAttributes& attributes, OrderRequest& request) const;
  // Steps 7 to 21, and the trigger checks. Sets the price if the order has no limit price.
  [[nodiscard]] Reason CheckConditional(const Symbol& symbol, OrderRequest& request,
                                        bool pending) const;
  void PlaceConditional(Symbol& symbol, const OrderRequest& request);
  // §18. Sets the price.
  [[nodiscard]] Reason CheckPegged(const Symbol& symbol, OrderRequest& request, bool pending) const;
  // Returns 0 if the book has no such level.
  [[nodiscard]] static std::int64_t PriceOfPeg(const Symbol& symbol, const OrderRequest& request);
  void ApplyPegPrice(Symbol& symbol, Order& order);
  void MakeMarketOrder(const Symbol& symbol, Order& order);
  // Checks the triggers against the first and last price of the last taker.
  void CheckTriggersOnTrades(Symbol& symbol);
  void CheckTriggers(Symbol& symbol, std::int64_t trade_price, bool on_mark = false);
  void RunTriggered(Symbol& symbol);
  // Called after a command that may have traded.
  void AfterTrades(Symbol& symbol);
  void BeginEntry(const EntryWriter& writer, std::int64_t before_ns);
  void BeginOwnWork();

  // ---- auctions.cc: §16 ----
  [[nodiscard]] bool IsInRange(const Symbol& symbol, std::int64_t price) const;
  void ReportAuction(const Symbol& symbol, sbe::AuctionState::Value state,
                     const Clearing& clearing);
  void BeginAuction(Symbol& symbol);
  void BeginVolatilityAuction(Symbol& symbol);
  void OnSecond(std::int64_t before_ns);
  void EndAuction(Symbol& symbol, const Clearing& found);
  // Returns true if the auction has too many trades for this entry.
  bool PostponeAuction(Symbol& symbol, const Clearing& found);
  void ContinueAuction();
  [[nodiscard]] Clearing FindClearing(const Symbol& symbol) const;
  // Returns false if no two orders match at this price.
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
  [[nodiscard]] Reason CheckListPlacement(Symbol& symbol, const ListRequest& request);
  void ReportList(Symbol& symbol, const OrderList& list, bool is_done);
  // Returns null if the order is not in an order list.
  [[nodiscard]] OrderList* ListOf(Symbol& symbol, const Order& order) const;
  [[nodiscard]] Wide LockForLegs(const Symbol& symbol, const OrderList& list) const;
  // These take a working order, and then its pending legs.
  [[nodiscard]] Wide LockOfLegsAt(const Symbol& symbol, const std::vector<OrderRequest>& orders,
                                  std::int64_t fill_price) const;
  [[nodiscard]] Wide ReserveOfLegs(const Symbol& symbol,
                                   const std::vector<OrderRequest>& orders) const;
  [[nodiscard]] Wide MaxLockWhilePending(const Symbol& symbol, const OrderList& list,
                                         const Order& working) const;
  // Both do nothing unless the order is a working order.
  [[nodiscard]] Wide MissingReserve(Symbol& symbol, const Order& order,
                                    std::int64_t reduction) const;
  void LockReserve(Symbol& symbol, const Order& order);
  // Changes the order list's lock to `amount`.
  void SetListLock(Symbol& symbol, OrderList& list, Wide amount);
  // One leg of an OCO pair takes over the shared lock; ExpireOther then expires the other leg.
  void TakeListLock(Symbol& symbol, Order& order);
  void ExpireOther(Symbol& symbol, const Order& order);
  void KeepForLegs(Symbol& symbol, const Order& order, Wide received);
  // Updates the order's list, if any, once the order has ended.
  void AfterOrderEnds(Symbol& symbol, const Order& order);
  void ReleaseLegs(Symbol& symbol, OrderList& list);
  // Sizes the legs to the quantity received. Returns false if that quantity is too small to sell.
  [[nodiscard]] static bool SellReceived(const Symbol& symbol, const OrderList& list,
                                         const std::vector<Order*>& legs);
  void ArmTrigger(Symbol& symbol, std::uint64_t order_id);
  void EndList(Symbol& symbol, std::uint64_t list, ExecType exec_type, OrderStatus status,
               EndReason reason, const std::string& request_client_order_id = {});
  void EndOpen(Symbol& symbol, std::uint64_t order_id, ExecType exec_type, OrderStatus status,
               EndReason reason, const std::string& request_client_order_id);
  // A prevented match reduces both legs of the maker's OCO pair by `lots`.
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
                             const std::string& client_order_id, std::uint32_t only_in_status = 0);
  // The first checks of all commands on an existing order.
  [[nodiscard]] Reason CheckAccountAndSymbol(bool allow_disabled);
  void NewOrder(std::span<const std::byte> command);
  void CancelOrder(std::span<const std::byte> command);
  void CancelAll(std::span<const std::byte> command);
  std::int64_t CancelOrdersOf(std::uint64_t account, const std::vector<Symbol*>& symbols, Side side,
                              EndReason reason, OrderGroup group = OrderGroup::kAll);
  // Cancels the orders that a disabled account may not keep.
  void CancelForbiddenOrders(std::uint64_t account, Symbol& symbol);
  [[nodiscard]] bool IsRestricted(std::uint64_t account) const {
    return accounts_.contains(account) && accounts_.at(account).is_restricted;
  }
  [[nodiscard]] std::uint64_t CustomerOf(std::uint64_t account) const {
    return owners_.contains(account) ? owners_.at(account) : account;
  }
  void Restrict(std::uint64_t account);
  void SetRestriction(std::uint64_t account, bool restricts);
  void CancelAllAfter(std::span<const std::byte> command);
  void EndCountdowns();
  // A `contract` of 0 stands for all symbols. Returns the number of cancelled orders.
  std::int64_t CancelOnDisconnect(std::uint64_t account, std::uint32_t contract);
  // order_guards.cc. Returns false if the command must not run.
  bool BeginGuardedCommand(std::uint16_t flags);
  void EndGuardedConnections();
  std::int64_t EndConnection(std::uint64_t account, bool only_own);
  void CancelWaiting(std::uint64_t account, std::uint32_t symbol, Side side);
  [[nodiscard]] bool IsCancelledInWait(Side side) const;
  static bool IsLevel(std::uint8_t peg) { return peg <= 101 || (peg >= 128 && peg <= 228); }
  void AmendOrder(std::span<const std::byte> command);
  // AmendOrder from check 4 on.
  void Shrink(Symbol& symbol, Order& order, std::int64_t new_quantity,
              const std::string& new_client_id);
  [[nodiscard]] static Reason CheckSmallerQuantity(const Symbol& symbol, std::int64_t price,
                                                   std::int64_t quantity);
  void ReplaceOrder(std::span<const std::byte> command);
  void CancelReplace(std::span<const std::byte> command);
  void CancelResting(Symbol& symbol, std::uint64_t order_id, EndReason reason,
                     const std::string& request_client_order_id);
  // Requires that the order is not in an order list. Returns its final state.
  Order EndResting(Symbol& symbol, std::uint64_t order_id, ExecType exec_type, OrderStatus status,
                   EndReason reason, const std::string& request_client_order_id);

  // ---- admin_commands.cc: §7 ----
  Account& AddAccount(std::uint64_t id);
  void CreateAsset(std::span<const std::byte> command);
  void RenameAsset(std::span<const std::byte> command);
  void CreateSymbol(std::span<const std::byte> command);
  void SetSymbolStatus(std::span<const std::byte> command);
  void SetSymbolRules(std::span<const std::byte> command);
  void CreateAccount(std::span<const std::byte> command);
  void SetAccountStatus(std::span<const std::byte> command);
  void Deposit(std::span<const std::byte> command);
  void Withdraw(std::span<const std::byte> command);
  void SetPoolSizes(std::span<const std::byte> command);
  void ActivateRules(std::span<const std::byte> command);

  // ---- delistings.cc: §7 ----
  void DelistSymbol(std::span<const std::byte> command);
  [[nodiscard]] bool IsDelisted(const Symbol& symbol) const {
    return symbol.delist_ns != 0 && symbol.delist_ns <= now_ns_;
  }
  // §6.
  [[nodiscard]] bool AcceptsCancels(const Symbol& symbol) const {
    return symbol.status != sbe::TradingStatus::CLOSED || (rules_ >= 9 && !symbol.is_contract);
  }
  void CloseDelisted(Symbol& symbol);
  void BeginDelistings();
  void CancelDelistedOrders(Symbol& symbol);

  // ---- registered_accounts.cc ----
  [[nodiscard]] bool LacksRow(std::uint64_t account, bool is_registered) const;
  // Like HasCapacity, but gives a registered account a row if the shared quota is used up.
  [[nodiscard]] bool FindCapacity(std::size_t slots);
  // Runs the command with an empty row for a registered account, and drops the row if it is unused.
  void InheritFreeze(std::span<const std::byte> command);
  void LearnOwner(std::uint64_t account, std::uint64_t owner);
  // Whether the account belongs to the sender's customer.
  [[nodiscard]] bool IsOfSender(std::uint64_t account) const;
  [[nodiscard]] bool IsSenderFunded() const;
  [[nodiscard]] bool HasRoomForSession(bool is_drop_copy) const;
  [[nodiscard]] bool HasRoomForLinkedAccount() const;
  [[nodiscard]] bool HasRoomForOrders(std::size_t wanted) const;
  [[nodiscard]] bool HasPlaceInQueue(std::size_t queued, std::uint8_t starter) const;
  [[nodiscard]] bool IsOperatorsCommand(std::span<const std::byte> command) const;
  [[nodiscard]] bool IsClosingOrder(std::span<const std::byte> command);
  // The holder to charge for the request's slots; nullopt if there is no room.
  [[nodiscard]] std::optional<std::uint64_t> FindHolder(std::size_t slots,
                                                        std::span<const std::byte> command);
  void ApplyWithoutSlot(std::span<const std::byte> command);
  void DispatchWithRow(std::span<const std::byte> command);
  void DropRow(std::uint64_t account);

  // ---- account_profiles.cc: §17 ----
  void SetFeeTier(std::span<const std::byte> command);
  void SetAccountProfile(std::span<const std::byte> command);
  [[nodiscard]] std::int64_t VolumeOf(const Account& account) const;
  [[nodiscard]] int TierOf(const Account& account) const;  // 0: none
  [[nodiscard]] Fees FeesOf(const Account& account, const Symbol& symbol) const;
  void CountVolume(const Symbol& symbol, const Order& maker, const Order& taker, Wide quote,
                   Wide base_units);
  void ReportProfile(std::uint64_t account);

  // ---- transfers.cc: §11 ----
  void TransferOut(std::span<const std::byte> command);
  void TransferIn(std::span<const std::byte> command);
  void TransferDone(std::span<const std::byte> command);
  void TransferBack(std::span<const std::byte> command);
  void EndTransfer(const std::string& target, std::uint64_t number, bool credited);
  [[nodiscard]] Reason WhyNotCredited(const sbe::TransferIn& codec) const;
  void ApplyTransfer(std::uint64_t account, std::uint32_t asset, std::int64_t change,
                     std::uint64_t number);
  [[nodiscard]] PeerCluster* FindCluster(const std::string& name);
  [[nodiscard]] std::size_t CountTransfers(
      std::map<std::uint64_t, Transfer> PeerCluster::* kind) const;
  // `freed`: what the command would release before it places the order.
  void ReportMissingFunds(const Symbol& symbol, const OrderRequest& request, Wide freed = 0);
  void ReportShortfall(const Symbol& symbol, Side side, Wide missing, std::uint64_t order_id = 0);
  // What cancelling the order, and with it its list, releases for an order of `side`.
  [[nodiscard]] Wide FreedByCancel(Symbol& symbol, const Order& cancelled, Side side) const;
  // Writes the query's rows and returns their number.
  std::uint32_t QueryTransfers(const std::string& only, std::uint64_t after, std::uint32_t max_rows,
                               bool& more);

  template <class Codec>
  void AdjustBalance(std::span<const std::byte> command, bool deposit);
  void RespondWithSymbol(Symbol& symbol);

  EngineLimits limits_;
  std::optional<EngineLimits> next_limits_;  // from the next entry on
  std::uint32_t rules_ = 0;                  // protocol/rules.h
  std::uint32_t next_rules_ = 0;             // from the next entry on
  std::map<std::uint32_t, Asset> assets_;
  std::map<std::uint32_t, Symbol> symbols_;
  std::map<std::uint64_t, Account> accounts_;
  std::map<std::uint64_t, std::uint64_t> sources_;  // last number of each source
  // Since rules 8, by source: the last number before activation, then the number, account, asset
  // and amount of each deposit or withdrawal.
  std::map<std::uint64_t, std::vector<std::array<Wide, 4>>> applied_;
  // Cancel deadlines, by account and contract. Contract 0 stands for all symbols.
  std::map<std::pair<std::uint64_t, std::uint32_t>, std::int64_t> countdowns_;
  std::set<std::uint64_t> legacy_countdowns_;  // accounts
  std::vector<PeerCluster> clusters_;          // in the order of first use
  std::map<RequestKey, RememberedRequest> requests_;
  std::map<SeriesKey, Series> series_;
  // Every (account, symbol) pair that has ever had an order.
  std::set<std::pair<std::uint64_t, std::uint32_t>> account_symbols_;
  std::map<std::uint64_t, std::uint64_t> owners_;  // by sub-account
  // Auctions whose trades go on, by symbol, each with the status that follows.
  std::map<std::uint32_t, std::pair<Clearing, TradingStatus>> uncrossing_;
  std::set<std::uint32_t> delisting_;  // symbols whose orders are being cancelled
  Futures futures_;
  CustodyState custody_;
  SessionState sessions_;
  std::int64_t now_ns_ = 0;
  std::int64_t log_position_ = 0;

  std::uint32_t fee_asset_ = 0;  // the asset of fee tier volumes; 0: none
  std::map<int, FeeTier> fee_tiers_;

  std::uint64_t last_list_ = 0;           // the highest order list id
  int activations_left_ = 0;              // remaining order activations in this entry
  std::uint64_t activation_reports_ = 0;  // in this entry
  bool was_cut_ = false;                  // the last taker reached the limit of fills
  std::int64_t first_price_ = 0;          // the last taker's first trade price; 0: no trade
  std::int64_t last_price_ = 0;

  CommandContext context_;  // of the current command
  Outcome outcome_;         // of the current command
  EventWriter events_;
};

// The implicit limit price of a conditional order: 5 % beyond the trigger, rounded toward it.
[[nodiscard]] std::int64_t LimitOf(const Symbol& symbol, const OrderRequest& request,
                                   std::int64_t trigger);
// Prices a pending leg that takes its limit from the last price when its working order is filled.
void PriceReleasedLeg(const Symbol& symbol, OrderRequest& leg, std::int64_t last_price);

// §4 step 10.
[[nodiscard]] bool IsClientOrderId(const std::string& text);

}  // namespace lockstep::model
