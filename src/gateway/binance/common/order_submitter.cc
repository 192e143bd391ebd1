#include "gateway/binance/common/order_submitter.h"

#include <utility>

#include "auth/crypto/hex.h"
#include "gateway/event_headers.h"
#include "lockstep_sbe/CancelAllAfter.h"
#include "lockstep_sbe/ChangeHolding.h"
#include "lockstep_sbe/PostPrice.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

// As for a change of leader: some clients give up after 1 s.
constexpr std::int64_t kHoldMovingNs = 800'000'000;

}  // namespace

OrderDesk::OrderDesk(SessionId session, const OrderDeskLimits& limits, IngressAdapter& ingress,
                     EgressPublisher& egress, OutcomeRebuilder& rebuilder, const Clock& clock,
                     GatewayCounters& counters, CommandsInFlight& in_flight, LeaderGate& gate,
                     SymbolGate& symbol_gate)
    : session_(session),
      limits_(limits),
      ingress_(ingress),
      egress_(egress),
      rebuilder_(rebuilder),
      counters_(counters),
      in_flight_(in_flight),
      gate_(gate),
      symbol_gate_(symbol_gate),
      clock_(clock),
      orders_(in_flight, *this, limits.answer_bytes, clock) {
  egress_.Register(session_, *this);
}

OrderDesk::~OrderDesk() { egress_.Remove(session_); }

void OrderDesk::Expect(std::string_view signature) const {
  RequestId id;
  const auto start = std::as_writable_bytes(std::span(&id.high, 1));
  if (HexDecode(signature.substr(0, 2 * start.size()), start)) {
    orders_.Expect(id);
  }
}

bool OrderDesk::Submit(const ApiCall& call, SymbolId symbol, CommandBytes command,
                       AnswerMaker make_answer) {
  if (refusal_) {
    call.Refuse(MakeError(*refusal_));
    return false;
  }
  WrittenCommand written;
  const auto was_written = in_flight_.Send(written, [&] {
    return orders_.in_flight() < limits_.max_in_flight &&
           ingress_.SubmitCommand(command.bytes(),
                                  {session_, call.identity.account,
                                   call.may_transfer ? kCommandMayTransfer : std::uint16_t{0}},
                                  call.received_ns);
  });
  switch (was_written) {
    case CommandsInFlight::Written::kYes:
      break;
    case CommandsInFlight::Written::kNotLeading:  // since the gate let the request pass
      LeaveToTheGate(call, symbol, command, std::move(make_answer), INT64_MAX);
      return false;
    case CommandsInFlight::Written::kRingFull:
      Count(counters_.back_pressured);
      call.Refuse(MakeError(ErrorKind::kBusy));
      return false;
  }
  Count(counters_.commands_accepted);
  OrderInFlight& order = *orders_.Add(call);
  static_cast<WrittenCommand&>(order) = written;
  order.make_answer = std::move(make_answer);
  order.symbol = symbol;
  if (gate_.is_clustered() || symbol_gate_.partition() != nullptr) {
    order.again = std::make_unique<OrderAgain>(OrderAgain{.call = call, .command = command});
  }
  return true;
}

void OrderDesk::OnPrivateEvent(const PrivateEvent& event) {
  if (!event.own) {
    return;
  }
  const auto order = orders_.Find({event.account.value(), RequestIdOfEvent(event.message())});
  if (order == orders_.end()) {
    return;  // it was answered as unknown
  }
  order->outcome.Add(event.template_id, event.message());
  if (order->result == WrittenCommand::Result::kNone) {
    order->result = WrittenCommand::Result::kWhole;
    order->log = {.position = event.position,
                  .sequenced_ns = EventHeaderOf(event.message()).timestampNs(),
                  .matched_ns = ReplyHeaderOf(event.message()).matchedNs()};
    touched_.push_back(order);
  }
}

// All events of a command come in one log entry, and those of one entry are handed over together.
void OrderDesk::FlushEvents() {
  for (const Orders::Place order : touched_) {
    Complete(order);
  }
  touched_.clear();
}

void OrderDesk::Complete(Orders::Place order) {
  CommandOutcome& outcome = order->outcome;
  if (outcome.replayed) {
    const Replayed replayed = *outcome.replayed;
    const bool was_rejected = replayed.reason != sbe::RejectReason::NONE &&
                              replayed.status == sbe::OrderStatus::NONE &&
                              replayed.cancel_reason == sbe::RejectReason::NONE;
    if (was_rejected) {
      outcome.rejects.push_back(replayed.reason);
    } else if (replayed.command_template_id == sbe::TransferOut::sbeTemplateId()) {
      outcome.transfer = {.number = replayed.order_id.value(),
                          .amount = replayed.cumulative_quantity};
    } else if (replayed.command_template_id == sbe::ChangeHolding::sbeTemplateId()) {
      outcome.holding = ChangedHolding{.leverage = 0, .position = replayed.first_position};
    } else if (replayed.command_template_id == sbe::PostPrice::sbeTemplateId()) {
      outcome.has_posted = true;
    } else if (replayed.command_template_id != sbe::CancelAllAfter::sbeTemplateId()) {
      rebuilder_.Rebuild(AccountId(order->key.account), order->symbol, replayed,
                         [this, key = order->key](const CommandOutcome& rebuilt) {
                           if (const auto waiting = orders_.Find(key); waiting != orders_.end()) {
                             Answer(waiting, rebuilt);
                           }
                         });
      return;
    }
  }
  if (order->again != nullptr && !outcome.rejects.empty() &&
      outcome.rejects.front() == sbe::RejectReason::SYMBOL_MOVES) {
    return HoldMoving(order);
  }
  Answer(order, outcome);
}

void OrderDesk::Answer(Orders::Place order, const CommandOutcome& outcome) {
  ApiAnswer answer = order->make_answer(outcome);
  answer.log = order->log;
  orders_.Answer(order, std::move(answer));
}

// ---- when the symbol is moving to another cluster ----

void OrderDesk::HoldMoving(Orders::Place order) {
  const std::int64_t until_ns = clock_.MonotonicNs() + kHoldMovingNs;
  for (const auto& waiter : orders_.Release(*order)) {
    ApiCall call = order->again->call;
    call.reply = waiter;
    moving_.push_back({.call = std::move(call),
                       .symbol = order->symbol,
                       .command = order->again->command,
                       .make_answer = order->make_answer,
                       .until_ns = until_ns});
  }
  orders_.Remove(order);
}

void OrderDesk::ReviewMoving() {
  for (Moving& one : std::exchange(moving_, {})) {
    if (!symbol_gate_.Admits(one.call, one.symbol)) {
      continue;
    }
    if (!symbol_gate_.IsMoving(one.symbol)) {
      if (!AnswerKnown(one.call)) {
        Submit(one.call, one.symbol, one.command, std::move(one.make_answer));
      }
    } else if (clock_.MonotonicNs() < one.until_ns) {
      moving_.push_back(std::move(one));
    } else {
      one.call.Refuse(MakeError(ErrorKind::kOwnerNotKnown));
    }
  }
}

// ---- when this node has stopped leading, or its storage has failed ----

void OrderDesk::OnFate(Fate fate, Orders::Table::Commands& orders) {
  for (OrderInFlight& order : orders) {
    const Waiters waiters = orders_.Release(order);
    if (fate != Fate::kNeverHappened) {
      SendToAll(waiters, AnswerOf(MakeError(ErrorKind::kTimeout)));
      continue;
    }
    const std::int64_t until_ns = in_flight_.HeldUntil(order);
    for (const auto& waiter : waiters) {
      ApiCall call = order.again->call;
      call.reply = waiter;
      LeaveToTheGate(call, order.symbol, order.again->command, order.make_answer, until_ns);
    }
  }
}

void OrderDesk::LeaveToTheGate(const ApiCall& call, SymbolId symbol, const CommandBytes& command,
                               AnswerMaker make_answer, std::int64_t until_ns) {
  gate_.Divert(
      call, LeaderGate::Need::kCommands,
      [this, call, symbol, command, make_answer = std::move(make_answer)] {
        if (!AnswerKnown(call)) {
          Submit(call, symbol, command, make_answer);
        }
      },
      until_ns);
}

}  // namespace lockstep
