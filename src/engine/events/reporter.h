// Reports an event: advances its symbol sequence, private sequence or execution id, and writes it.
//
// A Reporter only refers to its three arguments, so each part keeps its own copy.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/events/event_writer.h"
#include "engine/events/postings.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// The status of an order that has leaves and may trade.
inline OrderStatus OpenStatus(const Order& order) {
  return order.CumulativeLots() > 0 ? OrderStatus::PARTIALLY_FILLED : OrderStatus::NEW;
}

// The status of any open order, including a leg that waits for its working order.
inline OrderStatus CurrentStatus(const EngineState& state, const Order& order) {
  // An attached exit changes its stage without a report, so it stays NEW.
  if (order.stage == Stage::kBook || state.symbols[order.symbol].is_contract) {
    return OpenStatus(order);
  }
  return order.stage == Stage::kPending || order.stage == Stage::kReleased ||
                 (order.stage == Stage::kDeferred && !order.HasTrigger())
             ? OrderStatus::PENDING_NEW
             : OpenStatus(order);
}

// The status of an order whose last lot has traded.
inline OrderStatus DoneStatus(const Order& order) {
  return order.prevented_lots > 0 ? OrderStatus::EXPIRED_IN_MATCH : OrderStatus::FILLED;
}

class Reporter {
 public:
  Reporter(EngineState& state, CurrentCommand& current, EventWriter& events)
      : state_(state), current_(current), events_(events) {}

  // For events that need no counter.
  [[nodiscard]] EventWriter& events() const { return events_; }

  // Calls `work`. Its events are not responses to the current command, and it leaves the command's
  // outcome unchanged. Calls may nest.
  template <class Work>
  void Unsolicited(Work&& work) const {
    const ExecutionOutcome outcome = current_.outcome;
    const CommandContext* const context = events_.RespondTo(&EventWriter::kNoCommand);
    work();
    events_.RespondTo(context);
    current_.outcome = outcome;
  }

  // ---- orders ----

  void ReportOrder(Symbol& symbol, const Order& order, const OrderReport& report) const;
  // Writes a BookUpdate with the order's current price and leaves. Not for removals.
  void ReportBook(Symbol& symbol, std::uint8_t action, const Order& order,
                  std::int64_t old_price_ticks, std::int64_t old_lots) const;
  void ReportRemoval(Symbol& symbol, const Order& order, std::int64_t old_price_ticks,
                     std::int64_t old_lots) const;
  // Assigns the trade ids, sets the last price and writes the Trade.
  void ReportTrade(Symbol& symbol, const Order& taker, const Order& maker, std::int64_t price_ticks,
                   std::int64_t lots, bool starts_aggregate) const;
  // `status`: an OrderListStatus.
  void ReportList(std::uint32_t list, std::uint8_t status) const;

  // ---- rejections; both return the reason that they report ----

  // Rejects an order command. The Reject carries the command's client order id, and the id of the
  // order that the command named. A symbol that has migrated away gives SYMBOL_MOVES instead.
  [[gnu::noinline]] RejectReason RejectOrder(RejectReason reason, std::string_view client_id,
                                             OrderSlot order = kNoOrder) const;
  RejectReason RejectCommand(RejectReason reason) const;
  // The sequence of the command's symbol; 0 if it names none.
  [[nodiscard]] std::uint64_t SymbolSequence() const {
    return state_.symbols[current_.parties.symbol].record.sequence;
  }

  // ---- symbols and accounts ----

  // Writes the definition as a public event with a new symbol sequence.
  void PublishDefinition(Symbol& symbol) const;
  // Writes the definition without advancing the sequence.
  void WriteDefinition(const Symbol& symbol) const;
  void Post(const PostedChange& change) const { WritePosting(state_, events_, change); }
  // Changes the account's free balance, and writes the Posting and a BalanceUpdate.
  void ChangeBalance(const PostedChange& change, std::uint64_t source = 0) const;
  void ReportAccount(AccountSlot account) const;
  void ReportProfile(AccountSlot account) const;

 private:
  EngineState& state_;
  CurrentCommand& current_;
  EventWriter& events_;
};

}  // namespace lockstep
