// The engine's state and the functions that change it. docs/matching.md describes each command. The
// functions are in order_checks.cc, order_commands.cc, matching.cc (the loop and settlement),
// admin_commands.cc, queries.cc, reporter.cc, order_table.cc, look_ahead.cc, engine_limits.cc,
// active_rules.cc, deduplicator.cc, transfer_commands.cc, migration_commands.cc, symbol_exporter.cc,
// symbol_importer.cc, migrated_requests.cc, fast_reprice.cc, stop_orders.cc, trailing_orders.cc,
// attribute_checks.cc, list_commands.cc, contingent_orders.cc, icebergs.cc, auctions.cc, mass_cancels.cc, terms_commands.cc,
// placement_checks.cc, saved_attributes.cc, saved_terms.cc, solvency.cc, snapshot_loader.cc and auditor.cc.
//
// Every handler validates everything first and then changes the state: a handler that returns a
// reason other than NONE has changed nothing.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "base/event_sink.h"
#include "base/os/large_buffer.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/time_units.h"
#include "engine/state/account_profiles.h"
#include "engine/state/applied_numbers.h"
#include "engine/book/order_book.h"
#include "engine/book/order_id_index.h"
#include "engine/book/order_lists.h"
#include "engine/book/records.h"
#include "engine/book/trail_index.h"
#include "engine/book/trigger_index.h"
#include "engine/state/countdowns.h"
#include "engine/events/event_writer.h"
#include "engine/state/ledger.h"
#include "engine/matching/spot_settlement.h"
#include "engine/matching_engine.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/slot_pool.h"
#include "engine/state/migration_table.h"
#include "engine/state/new_order.h"
#include "engine/state/pair_table.h"
#include "engine/state/request_outcome.h"
#include "engine/dedup/request_quota.h"
#include "engine/dedup/request_table.h"
#include "engine/config/safeguards.h"
#include "engine/dedup/sequenced_requests.h"
#include "engine/snapshot/snapshot_header.h"
#include "engine/snapshot/snapshot_records.h"
#include "engine/book/symbol.h"
#include "engine/state/transfer_table.h"
#include "lockstep_sbe/EndReason.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/query_kind.h"
#include "protocol/request_window.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"
#include "protocol/symbol_parts.h"
#include "protocol/transfers.h"

namespace lockstep {

using RejectReason = sbe::RejectReason::Value;
using EndReason = sbe::EndReason::Value;
using OrderStatus = sbe::OrderStatus::Value;
using ExecType = sbe::ExecType::Value;

// The result of the current command, for the request table.
//
// The amounts are not adjacent, although they are in the table. They are set just before they are
// copied there, and a wide load would have to wait for both stores.
struct MatchOutcome {
  std::int64_t cumulative_lots = 0;
  RejectReason reason = RejectReason::NONE;
  std::uint64_t order_id = 0;
  std::int64_t cumulative_quote = 0;
  std::uint8_t order_status = 0;
  RejectReason cancel_reason = RejectReason::NONE;  // for the cancel half of a CancelReplace
};

// What a taker would execute now, by the rules of matching, including self-trade prevention.
struct Executable {
  std::int64_t lots = 0;
  Int128 quote = 0;  // what a buyer would pay, or a seller would receive before fees
};

// The sizes that are in force while the log has not named any.
[[nodiscard]] PoolSizes SizesOfUnnamed(const EngineLimits& engine_limits);

class MatchingEngine::Impl {
 public:
  Impl(const EngineLimits& engine_limits, EventSink& sink);
  ~Impl();
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  // Replaces the whole state. The pools must be large enough for the header's sizes.
  Status LoadState(const SnapshotHeader& header, SnapshotReader& reader);
  void WriteImage();
  void Apply(std::int64_t position, std::int64_t timestamp_ns, std::span<const std::byte> entry);
  void OnLeadership(std::int64_t term) { term_ = term; }
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& writer) const;
  [[nodiscard]] std::uint64_t Digest() const {
    return digest_ + ledger_.digest() + counted_.digest() + transfers_.digest() + moves_.digest() +
           countdowns_.digest() + terms_.digest() + applied_numbers_.digest() + ContractsDigest();
  }
  [[nodiscard]] std::int64_t NextDeadlineNs() const {
    return HasReached() || (contracts_ != nullptr && HasContractWork())
               ? now_ns_
               : std::min({requests_.NextDeadlineNs(), counted_.NextDeadlineNs(),
                           countdowns_.NextDeadlineNs(),
                           has_auction_ || contracts_ != nullptr ? NextSecondNs() : INT64_MAX});
  }
  // The rules number of the state. Ask it wherever rules of docs/matching.md have changed.
  [[nodiscard]] std::uint32_t rules() const { return rules_; }
  [[nodiscard]] Safeguards safeguards() const {
    return Safeguards::OfRules(rules_).Without(limits_.omitted_safeguards);
  }
  void Query(std::span<const std::byte> query);
  [[nodiscard]] bool HasAccount(std::uint64_t id) const { return FindAccount(id) != 0; }

  [[nodiscard]] std::span<const std::byte> MemoryForRequests(std::size_t requests) const {
    return requests_.MemoryFor(requests);
  }

  [[nodiscard]] Status Audit() const;
  [[nodiscard]] std::vector<Debt> Debts() const;

  void ReadPools(PoolFills& pools) const;
  [[nodiscard]] const EngineLimits& engine_limits() const { return limits_; }
  [[nodiscard]] const PoolSizes& sizes() const { return sizes_; }
  // True: the log has named sizes for which these pools are too small. Apply no further entry to
  // this object.
  [[nodiscard]] bool is_outgrown() const { return is_outgrown_; }
  static std::size_t ArenaBytes(const EngineLimits& engine_limits);
  static std::size_t ContractsBytes(const EngineLimits& engine_limits);
  // Tables by the slot of an order have a spare one, for an order that trades while the pool is full.
  static std::size_t OrderSlots(const EngineLimits& engine_limits) {
    return std::size_t{engine_limits.max_orders} + 1;
  }

 private:
  // ---- contracts.h ----
  class Contracts;
  RejectReason DispatchContract(std::span<const std::byte> command);
  [[nodiscard]] bool HasContractWork() const;
  [[nodiscard]] std::uint64_t ContractsDigest() const;

  // ---- look_ahead.cc ----

  // A command that will soon be applied. What it says of the order is a guess.
  struct Upcoming {
    std::span<const std::byte> command;
    std::uint32_t request_hash;
    std::uint32_t series_hash;  // since rules 1
    std::uint32_t order_place;  // of the order that the command names, in the index by id
    std::uint32_t order;        // probably the slot of that order
  };
  std::span<const Upcoming> LookAhead(EntryReader& entry);
  template <bool kHasSeries>
  std::span<const Upcoming> LookAheadBy(EntryReader& entry);

  // ---- matching_engine.cc ----
  void Reset();
  void TakeNewSizes();
  [[nodiscard]] std::uint32_t SizeOf(Pool pool) const { return lockstep::SizeOf(sizes_, pool); }
  void ApplyCommand(std::uint16_t index, const Upcoming& upcoming);
  void ReadContext(std::span<const std::byte> command);
  void RefuseMalformed(std::uint16_t index, std::span<const std::byte> command, ShapeError error);
  RejectReason Dispatch(std::span<const std::byte> command);
  void RememberOutcome(RequestOutcome& outcome) const;
  static void RememberMove(const Order& order, RequestOutcome& outcome);
  void RejectCommand(RejectReason reason, std::span<const std::byte> command);

  // For answers to the command as a whole: finds the symbol that the command names.
  void NameSymbol(std::span<const std::byte> command);
  // Of the current symbol; 0: there is none.
  [[nodiscard]] std::uint64_t SymbolSequence() const {
    return symbol_ == 0 ? 0 : symbols_[symbol_].record.sequence;
  }

  // ---- deduplicator.cc: step 3 of §3 in docs/matching.md ----

  // Decides whether the current command, which has a request id, is executed. Returns the place
  // that remembers its outcome; nullptr: it has been answered.
  RequestOutcome* AdmitRequest(const Upcoming& upcoming, std::span<const std::byte> command) {
    if (rules_ < kRulesOfSequencedRequests) {
      return AdmitByTable(upcoming.request_hash, command);
    }
    const SequencedRequests::Request request{.hash = upcoming.series_hash,
                                             .second = second_,
                                             .account = context_.account,
                                             .high = context_.request_id_high,
                                             .low = context_.request_id_low};
    const SequencedRequests::Place series = counted_.Find(request);
    RequestOutcome* const next = counted_.Next(series, request);
    return next != nullptr ? next : AdmitUnusual(upcoming, series, request, command);
  }
  RequestOutcome* AdmitByTable(std::uint32_t hash, std::span<const std::byte> command);
  [[gnu::noinline]] RequestOutcome* AdmitUnusual(const Upcoming& upcoming,
                                                 SequencedRequests::Place series,
                                                 const SequencedRequests::Request& request,
                                                 std::span<const std::byte> command);
  RequestOutcome* AdmitByNumber(const SequencedRequests::Request& request,
                                std::span<const std::byte> command);
  RequestOutcome* Remember(std::uint32_t hash, std::uint32_t vacancy, RequestPlaces::Holder holder);
  // Returns the place of the first outcome if the command is executed again, because its first
  // answer decided nothing.
  RequestOutcome* AnswerAgain(RequestOutcome& first, std::span<const std::byte> command);
  // The first answer decided nothing: the account may have the money, or the symbol may be, on
  // another cluster.
  [[nodiscard]] static bool IsUndecided(const RequestOutcome& first) {
    return first.reason == RejectReason::FUNDS_MISSING ||
           first.reason == RejectReason::SYMBOL_MOVES;
  }
  [[nodiscard]] RequestPlaces::Holder HolderOfRequest() const;
  // Whether the header says that the request id counts.
  [[nodiscard]] bool IsSequenced() const { return (context_.flags & kCommandIsSequenced) != 0; }
  // Forgets what has expired, if that is necessary.
  [[nodiscard]] bool HasRoom(RequestPlaces::Holder holder, std::uint32_t places);
  // How much each command forgets: more than it can add, so that memory shrinks under load.
  static constexpr std::size_t kForgetPerCommand = 8;
  void ForgetRequests(std::size_t limit);

  // ---- look-ups (order_table.cc); slot 0: none ----
  [[nodiscard]] std::uint32_t FindAccount(std::uint64_t id) const;
  [[nodiscard]] std::uint32_t FindSymbol(std::uint32_t id) const;
  [[nodiscard]] std::uint32_t FindAsset(std::uint32_t id) const;
  [[nodiscard]] std::uint32_t FindAccountSymbol(std::uint32_t account, std::uint32_t symbol) const;
  // Requires that the pair does not exist and that the pool is not full.
  std::uint32_t CreateAccountSymbol(std::uint32_t account, std::uint32_t symbol);
  [[nodiscard]] std::uint32_t FindOrder(std::uint32_t symbol, std::uint64_t id) const;
  // Whether this slot has the open order with this id.
  [[nodiscard]] bool IsOrder(std::uint32_t slot, std::uint32_t symbol, std::uint64_t id) const {
    const Order& order = book_.orders[slot];
    return order.id == id && order.symbol == symbol;
  }
  [[nodiscard]] std::uint32_t FindOrderByClientId(std::uint32_t account_symbol,
                                                  std::string_view client_id) const;
  [[nodiscard]] std::uint32_t ClientIdHash(std::uint32_t account_symbol,
                                           std::string_view client_id) const;

  // Finds an open order of the account by id, by client id or by both. Reason: NONE, UNKNOWN_ORDER
  // or ORDER_ID_MISMATCH.
  struct NamedOrder {
    std::uint32_t slot = 0;
    RejectReason reason = RejectReason::UNKNOWN_ORDER;
  };
  [[nodiscard]] NamedOrder FindNamedOrder(std::uint32_t account_symbol, std::uint32_t symbol,
                                          std::uint64_t id, std::string_view client_id) const;

  // ---- fast_reprice.cc ----

  // Applies a ReplaceOrder of the usual shape in a short way, if it only moves an order to another
  // price. Returns the order. nullptr: nothing has changed, and the command needs Dispatch.
  [[gnu::flatten]] const Order* RepriceFast(std::span<const std::byte> command);

  // ---- order_commands.cc ----
  [[gnu::flatten]] RejectReason NewOrder(std::span<const std::byte> command);
  [[gnu::flatten]] RejectReason CancelOrder(std::span<const std::byte> command);
  RejectReason AmendOrder(std::span<const std::byte> command);
  // Makes an order smaller, without its lock and its report. Returns its leaves before, as the book has
  // shown them.
  std::int64_t Shrink(std::uint32_t order, std::int64_t reduction);
  // `client_id`: the order's new one; empty: it keeps its own.
  void ReportAmended(std::uint32_t order, std::int64_t old_lots, std::int64_t reduction,
                     std::string_view client_id);
  [[gnu::flatten]] RejectReason ReplaceOrder(std::span<const std::byte> command);
  RejectReason CancelReplace(std::span<const std::byte> command);
  // Rejects the command. The Reject contains the client order id of the command and the order that
  // it named.
  [[gnu::noinline]] RejectReason Refuse(RejectReason reason, std::string_view client_id,
                                        std::uint32_t order = 0);
  // The same for a NewOrder, which may ask for money instead.
  [[gnu::noinline]] RejectReason RefuseNew(RejectReason reason, const OrderRequest& request);
  // The values of an order that replaces another one, after the checks.
  struct Replacement {
    std::int64_t price_ticks;
    std::int64_t quantity_lots;
    std::int64_t old_quantity_lots;
    std::int64_t leaves_lots;
    std::int64_t more_locked;
    bool crosses;
  };
  // Filters 13 to 21, as far as the order would change.
  [[nodiscard]] static RejectReason CheckReplacementFilters(const Symbol& symbol,
                                                            const Order& order,
                                                            const Replacement& replacement);
  // Requires that price and quantity are set; sets the other members.
  [[nodiscard]] RejectReason CheckReplacement(const Symbol& symbol, const Order& order,
                                              Replacement& replacement) const;
  // Sets account_, symbol_ and pair_ for an order command. Sets named_ to the order that the
  // command names by id, if it belongs to the account.
  RejectReason FindParties(std::uint32_t symbol, std::uint64_t order_id, bool needs_active);
  // The order that the current command names. Call FindParties first.
  [[nodiscard]] NamedOrder FindNamedOrder(std::uint64_t id, std::string_view client_id) const {
    return named_ != 0 && client_id.empty() ? NamedOrder{named_, RejectReason::NONE}
                                            : FindNamedOrder(pair_, symbol_, id, client_id);
  }
  // The order that a cancel or an amendment is about. `refusal`: what its parties have resulted in;
  // `client_id`: the new one.
  [[nodiscard]] NamedOrder FindOrderToChange(RejectReason refusal, std::uint64_t order_id,
                                             std::string_view original_id,
                                             std::string_view client_id) const;

  // ---- order_checks.cc: §4 of docs/matching.md ----
  [[nodiscard]] bool IsSelfTradeMode(std::uint8_t mode) const {
    return mode <= kDecrement || (mode == kTransfer && rules_ >= kRulesOfAccountProfiles);
  }
  // What is left of an order, as a request without a name.
  [[nodiscard]] static OrderRequest RequestOf(const Order& order) {
    return {.price_ticks = order.price_ticks,
            .quantity_lots = order.leaves_lots,
            .quote_quantity = 0,
            .side = order.side,
            .type = order.type,
            .time_in_force = order.time_in_force,
            .self_trade_prevention = order.self_trade_prevention,
            .client_id = {}};
  }
  [[nodiscard]] RejectReason CheckForm(const Symbol& symbol, const OrderRequest& request) const;
  // For the current account.
  [[nodiscard, gnu::noinline]] RejectReason CheckBudgetLots(const Symbol& symbol,
                                                            const OrderRequest& request) const;
  [[nodiscard]] static RejectReason CheckPriceFilters(const Symbol& symbol, std::int64_t price);
  [[nodiscard]] static RejectReason CheckQuantityFilters(const Symbol& symbol,
                                                         std::int64_t quantity);
  [[nodiscard]] static RejectReason CheckNotional(const Symbol& symbol, std::uint8_t side,
                                                  std::int64_t price, std::int64_t quantity);
  [[nodiscard]] static RejectReason CheckBand(const Symbol& symbol, std::uint8_t side,
                                              std::int64_t price);
  [[nodiscard]] static RejectReason CheckMinimumNotional(const Symbol& symbol, Int128 notional);
  // Filters 16, 18 and 19, for a quantity that only becomes smaller.
  [[nodiscard]] static RejectReason CheckAmendedQuantity(const Symbol& symbol, std::int64_t price,
                                                         std::int64_t quantity);
  [[nodiscard]] static bool IsValidClientId(std::string_view client_id);
  // Checks 22 to 26. `account_symbol` may be 0: the account has never had an order on this symbol.
  [[nodiscard]] RejectReason CheckPlacement(std::uint32_t account, std::uint32_t symbol,
                                            std::uint32_t account_symbol,
                                            const OrderRequest& request) const;
  [[nodiscard]] RejectReason CheckFunds(std::uint32_t account, const Symbol& symbol,
                                        const OrderRequest& request) const;
  // The free balance that a new order needs.
  [[nodiscard]] Int128 FundsFor(std::uint32_t account, const Symbol& symbol,
                                const OrderRequest& request) const;

  // ---- placement_checks.cc ----

  [[nodiscard]] static std::uint64_t LimitsDigest(const Symbol& symbol);
  void SetLimits(Symbol& symbol, const SymbolLimits& limits);
  // Whether an account with these open orders may have `orders`, too. More than one: they are a list.
  [[nodiscard]] RejectReason CheckLimits(std::uint32_t account, const Symbol& symbol,
                                         const OpenCounts& open,
                                         std::span<const OrderRequest> orders) const;
  [[nodiscard]] RejectReason CheckPosition(std::uint32_t account, const Symbol& symbol,
                                           Int128 purchases) const;
  // What the owner of an order has open without it.
  [[nodiscard]] OpenCounts CountsWithout(std::uint32_t order) const;
  // The leaves of an order that is in the list of its owner have changed.
  void NotePurchase(std::uint32_t order, std::int64_t change) {
    if (counts_purchases_) [[unlikely]] {
      CountPurchase(order, change);
    }
  }
  [[gnu::cold, gnu::noinline]] void CountPurchase(std::uint32_t order, std::int64_t change);
  // An order with an entry in the tables of triggers comes (sign 1) or goes (-1).
  void CountTerms(std::uint32_t order, int sign);
  [[nodiscard]] Status AuditCounts(std::uint32_t pair) const;
  [[nodiscard]] std::uint32_t LimitsCount() const;
  [[nodiscard]] bool WriteLimits(SnapshotWriter& writer) const;
  Status LoadLimits(const SnapshotHeader& header, SnapshotReader& reader);

  // ---- stop_orders.cc ----

  [[nodiscard]] bool IsConditional(const OrderRequest& request) const {
    return request.HasTrigger() && rules_ >= kRulesOfTriggers;
  }
  // Whether the order needs an entry in the tables of triggers.
  [[nodiscard]] bool HasTerms(const OrderRequest& request) const {
    return IsConditional(request) || request.display_lots != 0 || request.peg != 0;
  }
  [[gnu::noinline]] RejectReason NewExtended(std::uint32_t symbol, OrderRequest request);
  [[gnu::noinline]] void ReadTerms(const OrderAttributes& terms, OrderRequest& request) const;
  // Places a checked order of the current account and symbol. One with a trigger then waits.
  void PlaceExtended(const OrderRequest& request);
  [[nodiscard]] static RejectReason CheckTrigger(const Symbol& symbol, const OrderRequest& request);
  // Checks 4 to 21 for an order with a trigger, without those that depend on the last price if it is
  // `pending`. Sets the price of one that names none.
  [[nodiscard]] RejectReason CheckConditional(const Symbol& symbol, OrderRequest& request,
                                              bool pending) const;
  // The same for a new order of any kind.
  [[nodiscard]] RejectReason CheckOrder(const Symbol& symbol, OrderRequest& request,
                                        bool pending) const;
  [[nodiscard]] static RejectReason CheckBandAround(const Symbol& symbol, std::uint8_t side,
                                                    std::int64_t price, std::int64_t reference);
  // The worst price of an order that names none, when its trigger is reached.
  [[nodiscard]] static std::int64_t ProtectedPrice(const Symbol& symbol, std::uint8_t side,
                                                   std::int64_t trigger);
  struct TriggerState {
    std::int64_t stop_ticks = 0;
    std::int64_t working_ns = 0;
    Stage stage = Stage::kWaiting;
    std::uint32_t trailing_delta = 0;
    std::int64_t trailing_ns = 0;    // since when it follows the price; 0: not yet, or not any more
    std::int64_t extreme_ticks = 0;  // only while it does
    std::uint32_t list = 0;          // slot
    std::int64_t display_lots = 0;
    std::uint8_t peg = 0;
    std::int64_t named_ticks = 0;
    bool is_on_mark = false;
  };
  // Gives an order its entry in the tables of triggers, and its place if that is not the book. Requires
  // that the other fields of the order are set.
  void AddTerms(std::uint32_t order, const TriggerState& state);
  // Requires that its place is free again.
  void RemoveTerms(std::uint32_t order);
  [[nodiscard]] TriggerState TriggerOf(std::uint32_t order) const;
  // Takes an order that is not in the book from the place where it waits.
  void StopWaiting(Symbol& symbol, std::uint32_t order);
  // Looks at the prices of a taker that is done, and lets all trade whose triggers they have reached.
  [[gnu::noinline]] void FollowTrades(const Taker& taker);
  void ReachByTrades(const Taker& taker);
  void Reach(Symbol& symbol, std::int64_t price_ticks);
  // The same if no trigger follows the price.
  void ReachFixed(Symbol& symbol, std::int64_t price_ticks);
  void ReachIn(Symbol& symbol, TriggerTree& tree, std::int64_t price_ticks);
  [[nodiscard]] Range QuietPrices(const Symbol& symbol) const;

  // ---- trailing_orders.cc ----

  // The trigger of an order that begins to follow the price now; without a delta: the trigger.
  [[nodiscard]] static std::int64_t FirstTrigger(const Symbol& symbol, const OrderRequest& request);
  // The same as Reach if triggers of the symbol follow the price.
  void ReachAndFollow(Symbol& symbol, std::int64_t price_ticks);
  void BeginTrail(Symbol& symbol, std::uint32_t order, std::int64_t extreme_ticks);
  // Gives an order that names no limit the one that belongs to its trigger.
  void SetProtectedPrice(const Symbol& symbol, std::uint32_t order, std::int64_t trigger);
  // Changes the price of an order outside the book, and what is locked for it.
  void SetPrice(const Symbol& symbol, std::uint32_t order, std::int64_t price_ticks);
  void RunTriggered(Symbol& symbol);
  void StartReached(Symbol& symbol, std::uint32_t order);
  // Lets an order trade that is in all indexes but the book, and has its lock.
  Taker Work(Symbol& symbol, std::uint32_t order);
  // Puts it at the end of the queue of those that trade next.
  void Enqueue(Symbol& symbol, std::uint32_t order, Stage stage);
  void Dequeue(Symbol& symbol, std::uint32_t order);
  // Before the commands of an entry: what time has brought since the last one, which was in the second
  // `before`, and the rest of what earlier entries have reached.
  [[gnu::cold, gnu::noinline]] void OpenEntry(std::uint32_t before);
  // Whether there is any that may trade now. The next entry continues with them.
  [[nodiscard]] bool HasReached() const;
  // Visits the orders of a symbol that are not in the book: those that wait, then those in the queue.
  template <class Visitor>
  bool ForEachWaiting(const Symbol& symbol, Visitor&& visitor) const;

  // ---- attribute_checks.cc: §18 of docs/matching.md ----

  // Checks 5 to 21 for a pegged order. Sets its price.
  [[nodiscard]] RejectReason CheckPegged(const Symbol& symbol, OrderRequest& request,
                                         bool pending) const;
  // The price of that level now; 0: the book has no such level.
  [[nodiscard]] std::int64_t PriceOfPeg(const Symbol& symbol, std::uint8_t side,
                                        std::uint8_t peg) const;
  // An order that was outside the book comes in: it takes its price, but none that is worse than before.
  [[gnu::cold, gnu::noinline]] void TakePegPrice(const Symbol& symbol, std::uint32_t order);
  [[nodiscard]] bool IsPegged(std::uint32_t order) const {
    return book_.orders[order].is_extended && trails_[order].peg != 0;
  }
  // Whether a move needs a second part for the order.
  [[nodiscard]] bool HasRest(std::uint32_t order) const {
    return IsIceberg(order) || IsPegged(order);
  }
  // Whether the order has a price that its owner has chosen.
  [[nodiscard]] bool NamesLimit(std::uint32_t order) const;

  // ---- list_commands.cc: §14 of docs/matching.md ----

  struct ListRequest {
    std::array<OrderRequest, kMaxListed> orders{};
    std::size_t count = 0;
    bool has_working = false;
    bool pays = false;  // the working order buys what the others sell
    std::string_view client_id{};

    // Those of which one may expire because of the other, or the one that waits for the first.
    [[nodiscard]] std::span<OrderRequest> Legs() {
      return std::span(orders).first(count).subspan(has_working ? 1 : 0);
    }
    // Those that do not wait for another one.
    [[nodiscard]] std::span<OrderRequest> Now() {
      return std::span(orders).first(has_working ? 1 : count);
    }
  };
  RejectReason PlaceOrderList(std::span<const std::byte> command);
  RejectReason CancelOrderList(std::span<const std::byte> command);
  [[nodiscard]] RejectReason CheckList(const Symbol& symbol, ListRequest& list) const;
  [[nodiscard]] static RejectReason CheckLegs(const Symbol& symbol, ListRequest& list);
  // Gives a MARKET order that will come in later the worst price that it may have.
  [[nodiscard]] static RejectReason PriceMarketLeg(const Symbol& symbol, OrderRequest& request);
  [[nodiscard]] RejectReason CheckListPlacement(const Symbol& symbol, ListRequest& list) const;
  std::uint32_t CreateList(Symbol& symbol, const ListRequest& list);
  void StartPair(Symbol& symbol, std::uint32_t list);
  void StartWorking(Symbol& symbol, std::uint32_t list);

  // ---- contingent_orders.cc: the same section ----

  [[nodiscard]] std::uint32_t ListOf(std::uint32_t order) const {
    return book_.orders[order].is_extended ? triggers_[order].list : 0;
  }
  // Whether the lock of the order is one with that of others.
  [[nodiscard]] bool SharesLock(std::uint32_t order) const {
    const std::uint32_t list = ListOf(order);
    return list != 0 && (lists_[list].shares || book_.orders[order].stage == Stage::kPending);
  }
  // What the order has locked itself.
  [[nodiscard]] std::int64_t OwnLock(const Symbol& symbol, std::uint32_t order) const {
    const Order& locks = book_.orders[order];
    return locks.is_extended && SharesLock(order)
               ? 0
               : symbol.Lock(locks.side, locks.price_ticks, OpenLots(order));
  }
  // The same; the last order of a list has also what that has locked. So the sum over all orders is what
  // is locked.
  [[nodiscard]] std::int64_t HeldBy(const Symbol& symbol, std::uint32_t order) const;
  // Locks `amount` for the list, instead of what it has locked before. `shares`: as in OrderList.
  void SetListLock(std::uint32_t list, std::int64_t amount, bool shares);
  void NoteListLock(std::uint32_t list, std::int64_t amount, bool shares);
  // What the open orders need that are not the working one.
  [[nodiscard]] Int128 NeedOfLegs(const OrderList& list) const;
  // An order of a pair trades, or will trade next: it takes the lock, and the other one expires.
  void TakeListLock(std::uint32_t order);
  void ExpireOther(std::uint32_t order);
  void LeavePair(std::uint32_t order);
  // Settles a match with an order that has terms. Before its reports.
  [[gnu::cold, gnu::noinline]] void SettleExtended(const Taker& taker, std::uint32_t maker,
                                                   std::int64_t price_ticks, Settlement& s);
  void KeepForLegs(std::uint32_t working, std::int64_t received);
  // The rest of a fill, after its reports.
  [[gnu::cold, gnu::noinline]] void EndFill(const Taker& taker, std::uint32_t maker);
  // The working order is filled: the others come in.
  void Release(std::uint32_t list);
  bool SellReceived(const Symbol& symbol, const OrderList& list);
  void BeginWaiting(Symbol& symbol, std::uint32_t order);
  // Removes an order that is ending from its place, unlocks the amount, and reports the end.
  void EndOrder(std::uint32_t order, std::int64_t locked, const OrderReport& report);
  // Ends what is still open of a list.
  void EndList(std::uint32_t list, const OrderReport& report);
  void FinishList(std::uint32_t list);
  [[gnu::cold, gnu::noinline]] void CancelExtended(std::uint32_t order, EndReason reason,
                                                   std::string_view request_client_id);
  [[gnu::cold, gnu::noinline]] void ForgetExtended(std::uint32_t order);
  // A maker that shares its lock loses lots to a prevented match.
  void UnlockPrevented(std::uint32_t maker, std::int64_t lots);
  void ReportPreventedPair(const Taker& taker, std::uint32_t maker, std::int64_t lots);
  void AmendLegs(std::uint32_t order, std::int64_t reduction, std::string_view client_id);
  void ReportList(std::uint32_t list, std::uint8_t status);
  [[nodiscard]] static std::uint64_t ListDigest(const OrderList& list);
  // The part of the digest for the highest id of a list; 0: there was none.
  [[nodiscard]] static std::uint64_t ListIdDigest(std::uint64_t id);
  // Visits the lists of a symbol, in an order that is the same for all replicas.
  template <class Visitor>
  bool ForEachList(const Symbol& symbol, Visitor&& visitor) const;

  // ---- icebergs.cc: §15 of docs/matching.md ----

  [[nodiscard]] RejectReason CheckDisplay(const Symbol& symbol, const OrderRequest& request) const;
  [[nodiscard]] bool IsIceberg(std::uint32_t order) const {
    return book_.orders[order].is_extended && triggers_[order].display_lots != 0;
  }
  // What an order in the book has besides what it shows.
  [[nodiscard]] std::int64_t HiddenLots(std::uint32_t order) const {
    return book_.orders[order].is_extended ? triggers_[order].hidden_lots : 0;
  }
  // The leaves of an order, with what it hides.
  [[nodiscard]] std::int64_t OpenLots(std::uint32_t order) const {
    return book_.orders[order].leaves_lots + HiddenLots(order);
  }
  // The next two change the order, of which the digest must not have its part meanwhile.
  // Hides all but `most` lots of an order in the book. 0: it shows all.
  void HideRest(std::uint32_t order, std::int64_t most);
  // The order has everything again. Returns what it has shown until now.
  std::int64_t ShowAll(std::uint32_t order) {
    return HiddenLots(order) == 0 ? book_.orders[order].leaves_lots : ShowHidden(order);
  }
  [[gnu::cold, gnu::noinline]] std::int64_t ShowHidden(std::uint32_t order);
  // For an order that has come from elsewhere, with what it shows.
  [[nodiscard]] bool IsValidIceberg(std::uint32_t order, Stage stage, std::int64_t display_lots,
                                    std::int64_t hidden_lots) const;
  void AddHidden(std::uint32_t order, std::int64_t lots);
  // What the order has shown is used up.
  [[gnu::cold, gnu::noinline]] void ShowNext(std::uint32_t order);

  // ---- mass_cancels.cc ----
  RejectReason CancelAll(std::span<const std::byte> command);
  RejectReason CancelAllAfter(std::span<const std::byte> command);
  std::uint64_t CancelOrdersOf(std::uint32_t account, std::uint32_t only, std::uint8_t side,
                               EndReason reason, OrderGroup group);
  void EndCountdowns();

  // ---- auctions.cc: §16 of docs/matching.md ----

  void SetAuction(Symbol& symbol, const AuctionTimes& auction);
  void SetReference(Symbol& symbol, std::int64_t price_ticks);
  [[nodiscard]] static std::uint64_t AuctionDigest(const Symbol& symbol);
  // Requires that the symbol has the status of a call.
  void BeginAuction(Symbol& symbol);
  [[gnu::cold, gnu::noinline]] void CallByTrade(Symbol& symbol);
  // An entry is the first one of its second. `before`: that of the last entry.
  void OnSecond(std::uint32_t before);
  void PassSecondOfCall(Symbol& symbol);
  // All that can trade does so at one price, and then continuous trading begins.
  void EndCall(Symbol& symbol, const Clearing& found);
  [[nodiscard]] Clearing FindClearing(const Symbol& symbol) const;
  void TradeAtOnePrice(Symbol& symbol, std::int64_t price_ticks);
  void TradePair(Symbol& symbol, std::uint32_t taker, std::uint32_t maker,
                 std::int64_t price_ticks);
  // Whether an order has come into the book after another one.
  [[nodiscard]] bool IsLater(std::uint32_t order, std::uint32_t than) const;
  [[nodiscard]] std::int64_t NextSecondNs() const {
    return (std::int64_t{second_} + 1) * kNsPerSecond;
  }

  // ---- saved_attributes.cc ----
  Status LoadWaiting(const SnapshotHeader& header, SnapshotReader& reader);
  Status LoadTriggers(const SnapshotHeader& header, SnapshotReader& reader);
  Status LoadLists(const SnapshotHeader& header, SnapshotReader& reader);
  Status LoadAuctions(const SnapshotHeader& header, SnapshotReader& reader);
  // Adds a list whose orders are there. False: they cannot be its orders. open_places: as in SavedList.
  bool AddList(OrderList list, std::uint32_t open_places);
  [[nodiscard]] bool WriteTriggers(SnapshotWriter& writer) const;
  [[nodiscard]] bool WriteLists(SnapshotWriter& writer) const;
  [[nodiscard]] bool WriteCountdowns(SnapshotWriter& writer) const;
  Status LoadCountdowns(const SnapshotHeader& header, SnapshotReader& reader);
  [[nodiscard]] bool WriteAuctions(SnapshotWriter& writer) const;
  [[nodiscard]] std::uint32_t AuctionCount() const;
  [[nodiscard]] std::uint32_t WaitingCount() const;
  [[nodiscard]] std::uint64_t TriggerDigest(std::uint32_t order) const;

  // ---- saved_terms.cc ----
  [[nodiscard]] std::uint32_t AccountProfileCount() const;
  [[nodiscard]] bool WriteAccountTerms(SnapshotWriter& writer) const;
  Status LoadAccountProfiles(const SnapshotHeader& header, SnapshotReader& reader);

  // ---- solvency.cc ----
  void BeginSafeguards();
  [[nodiscard]] bool WriteSolvency(SnapshotWriter& writer) const;
  Status LoadSolvency(SnapshotReader& reader);

  // ---- matching.cc ----

  // Takes a slot for a checked order and gives it the next id.
  std::uint32_t TakeOrder(std::uint32_t account, std::uint32_t symbol, const OrderRequest& request);

  // Places a checked order: reports NEW, matches it, and lets it rest or ends it. Sets outcome_.
  void Place(std::uint32_t account, std::uint32_t symbol, const OrderRequest& request);
  [[gnu::noinline, gnu::flatten]] void Match(Taker& taker);
  void Fill(Taker& taker, std::uint32_t maker_slot, std::int64_t lots, std::int64_t price);
  void Settle(const Taker& taker, const Order& maker, const Settlement& s);
  // True: the taker has ended.
  bool PreventSelfTrade(Taker& taker, std::uint32_t maker_slot);
  struct PreventedMatch {
    std::uint64_t id = 0;
    std::int64_t maker_lots = 0;    // that the maker loses
    std::uint32_t trade_group = 0;  // 0: both orders are of one account
    Settlement transfer{};          // lots 0: nothing changes hands
  };
  void PreventMaker(const Taker& taker, std::uint32_t maker_slot, const PreventedMatch& match);
  // Whether a taker of this account, with this mode, exchanges with the maker what they do not trade.
  [[nodiscard]] bool ExchangesWith(std::uint32_t maker_slot, std::uint32_t account,
                                   std::uint8_t mode) const;
  void FinishTaker(Taker& taker);
  // Lets an order rest, with what is left of it.
  void RestOrder(Symbol& symbol, std::uint32_t order, bool is_attached);
  void ExpireTaker(Taker& taker, EndReason reason);
  void EndTaker(Taker& taker, OrderStatus status);
  void UnlockTaker(const Taker& taker, std::int64_t lots);
  // Whether the order belongs to the account, or to another one of its trade group.
  [[nodiscard]] bool IsOwn(std::uint32_t order, std::uint32_t account) const {
    const std::uint32_t owner = book_.orders[order].account;
    return owner == account || (terms_.HasGroups() && terms_.AreInOneGroup(owner, account));
  }
  [[nodiscard]] bool BudgetIsSpent(const Taker& taker, std::int64_t last_price_ticks) const;
  [[nodiscard]] Executable Probe(std::uint32_t account, const Symbol& symbol,
                                 const OrderRequest& request) const;

  // Ends a resting order without a trade: removes it from the book, unlocks its funds and writes
  // the report and the BookUpdate.
  void CancelResting(std::uint32_t order, EndReason reason, std::string_view request_client_id);
  // Removes an ended order from all indexes and frees its slot. What else is in its list may end too.
  void ForgetOrder(std::uint32_t order) {
    if (book_.orders[order].is_extended) [[unlikely]] {
      ForgetExtended(order);
    } else {
      RemoveOrder(order);
    }
  }
  void RemoveOrder(std::uint32_t order);
  void FreeOrder(std::uint32_t order);
  void AttachOrder(std::uint32_t order);
  void SetClientId(std::uint32_t order, std::string_view client_id);

  // ---- reports (reporter.cc) ----
  void ReportOrder(Symbol& symbol, const Order& order, const OrderReport& report);
  void ReportBook(Symbol& symbol, std::uint8_t action, const Order& order,
                  std::int64_t old_price_ticks, std::int64_t old_lots);
  // Writes BookUpdate(REMOVE) for an order whose price and leaves have already changed.
  void ReportRemoval(Symbol& symbol, const Order& order, std::int64_t old_price_ticks,
                     std::int64_t old_lots);
  [[nodiscard]] static OrderStatus OpenStatus(const Order& order) {
    return order.CumulativeLots() > 0 ? OrderStatus::PARTIALLY_FILLED : OrderStatus::NEW;
  }
  // The same for an order that may still wait for another one of its list.
  [[nodiscard]] static OrderStatus StatusOf(const Order& order) {
    return order.stage == Stage::kPending || order.stage == Stage::kReleased ||
                   (order.stage == Stage::kDeferred && !order.HasTrigger())
               ? OrderStatus::PENDING_NEW
               : OpenStatus(order);
  }
  // The status of an order whose last lot was traded.
  [[nodiscard]] static OrderStatus DoneStatus(const Order& order) {
    return order.prevented_lots > 0 ? OrderStatus::EXPIRED_IN_MATCH : OrderStatus::FILLED;
  }
  void RememberOrder(const Order& order, OrderStatus status);
  // The order's part of the digest, while it rests.
  [[nodiscard]] static std::uint64_t OrderDigest(const Order& order) {
    return OrderDigest(order, order.price_ticks);
  }
  // The same, if it rested at this price.
  [[nodiscard]] static std::uint64_t OrderDigest(const Order& order, std::int64_t price_ticks);
  void AddPublicEvent(Symbol& symbol, std::uint64_t what, std::uint64_t detail);
  void UnlockResting(const Symbol& symbol, const Order& order, std::int64_t lots);
  static std::uint64_t PrivateSequenceKey(std::uint32_t account) {
    return Mix(account, 0x70726976) | 1;
  }

  // ---- admin_commands.cc ----
  RejectReason DispatchAdmin(std::span<const std::byte> command);
  RejectReason CreateAsset(std::span<const std::byte> command);
  RejectReason CreateSymbol(std::span<const std::byte> command);
  RejectReason SetSymbolStatus(std::span<const std::byte> command);
  RejectReason SetSymbolRules(std::span<const std::byte> command);
  RejectReason CreateAccount(std::span<const std::byte> command);
  // Requires that there is no such account, and room for it. Returns its slot.
  std::uint32_t AddAccount(std::uint64_t id, std::uint8_t status);
  RejectReason SetAccountStatus(std::span<const std::byte> command);
  RejectReason AdjustBalance(std::uint64_t target, std::uint32_t asset_id, std::int64_t amount,
                             std::uint64_t source, std::uint64_t number, bool is_deposit);
  RejectReason SetPoolSizes(std::span<const std::byte> command);
  [[nodiscard]] bool IsTradingStatus(std::uint8_t status) const;
  [[nodiscard]] bool IsValidDefinition(const SymbolRecord& record) const;
  void DefineSymbol(Symbol& symbol);
  void IndexSymbol(std::uint32_t slot);

  // ---- terms_commands.cc: §17 of docs/matching.md ----
  RejectReason SetFeeTier(std::span<const std::byte> command);
  RejectReason SetAccountTerms(std::span<const std::byte> command);
  void ReportTerms(std::uint32_t account);
  // Replaces the fees of a trade by those of the two accounts, and counts it for them. Since rules 8,
  // it also pays a rebate.
  [[gnu::cold, gnu::noinline]] void ChargeAccounts(const Taker& taker, const Order& maker,
                                                   Settlement& s);
  void PayRebate(const Taker& taker, const Order& maker, const FeeRates& rates, Settlement& s);
  // Lets the report of the side that has got the rebate name it, instead of a fee.
  [[gnu::cold, gnu::noinline]] void NameRebate(const Symbol& symbol, const Order& order,
                                               const Settlement& s, OrderReport& report) const;
  [[nodiscard]] std::uint32_t Today() const {
    return second_ / AccountProfileTable::kSecondsPerDay;
  }

  // ---- active_rules.cc ----
  RejectReason ActivateRules(std::span<const std::byte> command);
  // Between two entries. The place to convert state that has another form under the new rules.
  void TakeNewRules();
  [[nodiscard]] static std::uint64_t ActiveRulesDigest(std::uint32_t rules);

  // ---- transfer_commands.cc ----
  // The shape of a command that is not HasUsualShape.
  [[nodiscard]] ShapeError CheckUnusualShape(std::span<const std::byte> command) const;
  RejectReason DispatchTransfer(std::span<const std::byte> command);
  RejectReason TransferOut(std::span<const std::byte> command);
  RejectReason TransferIn(std::span<const std::byte> command);
  [[nodiscard]] RejectReason CheckCredit(const sbe::TransferIn& codec, std::uint32_t account) const;
  void Credit(const sbe::TransferIn& codec, std::uint32_t pair, TransferResponse& response);
  void EndTransfer(std::string_view target, std::uint64_t number, bool is_credited);
  void MoveTransferred(std::uint32_t account, std::uint32_t asset, std::int64_t change,
                       std::uint64_t number);
  [[nodiscard]] bool MayTransfer() const {
    return (context_.flags & kCommandMayTransfer) != 0 && rules_ >= kRulesOfTransfers;
  }
  // Refuses an order for which the free balance is too small, but says how much is missing.
  [[gnu::noinline]] RejectReason AskForFunds(const OrderRequest& request);

  // ---- queries.cc ----
  struct Answer {
    std::uint32_t rows = 0;
    bool more = false;
    RejectReason reason = RejectReason::NONE;
  };

  // ---- migration_commands.cc ----
  // The parts of a symbol: its definition, its filters and its open orders.
  struct Parts {
    std::uint32_t count = 0;
    std::uint64_t hash = 0;

    friend bool operator==(const Parts&, const Parts&) = default;
  };
  RejectReason DispatchMigration(std::span<const std::byte> command);
  std::uint32_t MoveOf(std::uint32_t symbol);
  void NoteNewSymbol(std::uint32_t symbol);
  RejectReason MoveSymbol(std::span<const std::byte> command);
  void SetStatus(Symbol& symbol, std::uint8_t status);
  void ShowDefinition(const Symbol& symbol);
  void Freeze(SymbolMove& move);
  RejectReason OpenImported(SymbolMove& move, const Parts& wanted);
  void OpenAgain(SymbolMove& move);
  void AddLock(const Symbol& symbol, std::uint32_t order, int sign);
  std::uint32_t RemoveOrders(Symbol& symbol, std::uint32_t most, bool are_locked);
  [[nodiscard]] std::int64_t LockedForOthers(std::uint32_t account, std::uint32_t asset) const;
  // Returns how many parts it had: an order is the last one of its list, or not.
  std::uint32_t RemoveQuietly(Symbol& symbol, std::uint32_t slot);

  // ---- symbol_exporter.cc ----
  [[nodiscard]] MigratedSymbol MovedOf(const Symbol& symbol, std::uint8_t status) const;
  [[nodiscard]] MigratedOrder MovedOf(const Symbol& symbol, std::uint32_t order) const;
  [[nodiscard]] MigratedIceberg MigratedIcebergOf(std::uint32_t order) const;
  [[nodiscard]] static MigratedAuction MigratedAuctionOf(const Symbol& symbol);
  [[nodiscard]] MigratedList MovedOf(std::uint32_t list) const;
  template <class Visitor>
  bool ForEachPart(const Symbol& symbol, std::uint8_t status, Visitor&& visitor) const;
  // Id of the order before it in the queue of its price, or of those that trade next; 0: none.
  [[nodiscard]] std::uint64_t IdBefore(std::uint32_t order) const;
  // `locked`: what all purchases and all sales hold, by side.
  struct SidesLocked {
    Int128 of[2] = {0, 0};
  };
  [[nodiscard]] Parts PartsOf(const Symbol& symbol, std::uint8_t status, SidesLocked& locked) const;
  template <class Visitor>
  bool ForEachOther(const Symbol& symbol, const SymbolMove& move, Visitor&& visitor) const;
  Answer QuerySymbolParts(QueryKind kind, std::uint64_t after, std::uint32_t max_rows);

  // ---- symbol_importer.cc ----
  RejectReason ImportChunk(std::span<const std::byte> command);
  RejectReason ImportSymbol(std::span<const std::byte> part, SymbolMove& move);
  RejectReason ImportFilters(std::span<const std::byte> part);
  [[nodiscard]] bool IsValidMoved(const Symbol& symbol, const MigratedOrder& moved) const;
  RejectReason ImportOrder(std::span<const std::byte> part);
  RejectReason ImportIceberg(std::span<const std::byte> part);
  RejectReason ImportAuction(std::span<const std::byte> part);
  RejectReason ImportList(std::span<const std::byte> part);
  [[nodiscard]] bool MayBecome(const Order& order, const MigratedOrder& moved) const;
  void DisableUnused(std::uint32_t slot);
  std::uint32_t AddMoved(Symbol& symbol, std::uint32_t pair, const MigratedOrder& moved);
  void ChangeMoved(Symbol& symbol, std::uint32_t slot, const MigratedOrder& moved);
  static void SetAmounts(Order& order, const MigratedOrder& moved);
  void SortNewest(std::uint32_t slot);
  void PlaceMoved(const Symbol& symbol, std::uint32_t slot, std::uint64_t before_id);
  void ShowMoved(const Symbol& symbol, const Order& order, std::uint8_t action,
                 std::int64_t old_price_ticks, std::int64_t old_lots);

  // ---- migrated_requests.cc ----
  RejectReason ImportAhead(std::span<const std::byte> command);
  RejectReason RememberMoved(const MigratedRequest& moved);
  // `since`: only results of commands after this position.
  Answer QuerySymbolRequests(std::int64_t since, std::uint64_t after, std::uint32_t max_rows);

  Answer QueryOrder(std::uint64_t order_id, std::string_view client_id);
  Answer QueryOpenOrders(std::uint32_t symbol, std::uint64_t after, std::uint32_t max_rows);
  Answer QueryBalances();
  Answer QueryReference();
  Answer QueryTransfers(std::string_view cluster, std::uint64_t after, std::uint32_t max_rows);
  void ReportStatus(std::uint32_t order);
  // Returns how many.
  std::uint32_t WriteDefinitions();
  [[nodiscard]] std::uint32_t NextAssetById(std::uint32_t asset) const;

  // ---- snapshot_loader.cc, auditor.cc ----
  [[nodiscard]] static std::uint64_t AssetDigest(const Asset& asset);
  [[nodiscard]] static std::uint64_t RulesDigest(const Symbol& symbol);
  [[nodiscard]] static std::uint64_t AccountDigest(std::uint32_t slot, const Account& account);
  [[nodiscard]] static std::uint64_t CountersDigest(const Symbol& symbol);
  [[nodiscard]] static std::uint64_t SourceDigest(std::uint64_t id, std::uint64_t number);
  [[nodiscard]] std::uint64_t FullDigest() const;
  Status LoadRecords(const SnapshotHeader& header, SnapshotReader& reader);
  [[nodiscard]] bool IsValid(const SavedOrder& saved) const;
  // Takes a slot for the order, which is in no book yet. 0: there is one with this id.
  std::uint32_t LoadOrder(const SavedOrder& saved);
  void RelinkOwners();
  [[nodiscard]] Status AuditBook(const Symbol& symbol, std::uint8_t side,
                                 std::uint32_t& orders_seen) const;
  [[nodiscard]] Status AuditFunds(std::uint32_t account, std::uint32_t asset) const;
  [[nodiscard]] Status AuditConservation(std::uint32_t asset) const;

  // Visits the resting orders of one symbol: first bids, then asks, each from the best level and in
  // the order of the queue. Stops when `visitor(slot)` returns false.
  template <class Visitor>
  bool ForEachResting(const Symbol& symbol, Visitor&& visitor) const;
  // The same for all open orders: those that are not in the book come last.
  template <class Visitor>
  bool ForEachOpen(const Symbol& symbol, Visitor&& visitor) const;

  // Visits all open orders, several queues at once, because each step along a queue of a large book
  // waits for memory. The orders of one queue come in their order. `highest`: the highest id before
  // the order in its queue. Stops when `visitor(slot, highest)` returns false.
  template <class Visitor>
  bool VisitQueues(const Symbol& symbol, Visitor&& visitor) const;

  struct Source {
    std::uint64_t id;
    std::uint64_t last_number;
  };

  EngineLimits limits_;  // the size of the pools
  PoolSizes sizes_;      // in force
  PoolSizes new_sizes_;  // in force from the next entry on, if has_new_sizes_
  bool has_new_sizes_ = false;
  bool log_names_sizes_ = false;
  bool is_outgrown_ = false;
  std::uint32_t rules_ = 0;      // in force
  std::uint32_t new_rules_ = 0;  // in force from the next entry on
  Arena arena_;
  OrderBook book_;
  TriggerIndex triggers_;
  TrailIndex trails_;
  OrderLists lists_;
  OrderIdIndex orders_by_id_;
  HashIndex orders_by_client_id_;
  SlotPool<Account> accounts_;
  HashIndex accounts_by_id_;
  SlotPool<AccountSymbol> account_symbols_;
  HashIndex account_symbols_by_key_;
  OpenCounts* open_counts_;       // by the slot of the AccountSymbol
  Asset* assets_;                 // slots from 1 in order of creation
  Symbol* symbols_;               // slots from 1 in order of creation
  std::uint32_t* symbols_by_id_;  // slots, ascending id
  HashIndex symbols_index_;
  Source* sources_;  // slots from 0 in order of first use
  AppliedNumbers applied_numbers_;
  Ledger ledger_;
  RequestPlaces request_places_;
  RequestTable requests_;
  SequencedRequests counted_;
  Transfers transfers_;
  Migrations moves_;
  Countdowns countdowns_;
  AccountProfileTable terms_;
  std::unique_ptr<Contracts> contracts_;  // null: there is no perpetual contract
  std::uint32_t* scratch_;                // room for all orders, for one function at a time
  std::uint32_t asset_count_ = 0;
  std::uint32_t symbol_count_ = 0;
  std::uint32_t account_count_ = 0;
  std::uint32_t source_count_ = 0;

  // Of all symbols. How many may still trade in this entry.
  std::uint32_t trigger_count_ = 0;  // open orders with an entry in the tables of triggers
  std::uint32_t trail_count_ = 0;    // of those: with one that follows the price, now or later
  std::uint32_t iceberg_count_ = 0;  // and icebergs
  std::uint32_t peg_count_ = 0;      // and pegged ones, and MARKET orders
  std::uint32_t reached_count_ = 0;
  std::uint32_t may_start_ = 0;
  bool counts_purchases_ = false;  // whether a symbol may have a maximum position

  std::uint64_t last_list_id_ = 0;
  bool has_auction_ =
      false;  // whether a symbol may have a call, which needs an entry in each second

  EventWriter events_;
  std::uint64_t digest_ = 0;  // of everything except the ledger
  std::int64_t now_ns_ = 0;
  std::uint32_t second_ = 0;  // of now_ns_, for counted_
  std::int64_t position_ = 0;
  std::int64_t term_ = 0;

  // The next commands of the current entry.
  static constexpr std::size_t kLookAhead = 32;
  Upcoming upcoming_[kLookAhead] = {};

  // The current command.
  CommandContext context_{};
  MatchOutcome outcome_;
  std::uint32_t account_ = 0;  // slots
  std::uint32_t symbol_ = 0;
  std::uint32_t pair_ = 0;
  std::uint32_t named_ = 0;
  std::uint32_t expected_order_ = 0;  // Upcoming::order
  // Named by the last order command; probably the next command names it too.
  std::uint32_t last_symbol_ = 0;
};

}  // namespace lockstep
