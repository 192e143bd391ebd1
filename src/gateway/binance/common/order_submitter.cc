#include "gateway/binance/common/order_submitter.h"

#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <utility>

#include "base/clock.h"
#include "base/counter.h"
#include "base/hex.h"
#include "base/strong_id.h"
#include "client/routing/partition_view.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/signed_requests.h"
#include "gateway/api/symbol_router.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/long_responses.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/event_headers.h"
#include "gateway/funding/funds_wait.h"
#include "gateway/gateway_counters.h"
#include "gateway/ingress_adapter.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllAfter.h"
#include "lockstep_sbe/ChangeHolding.h"
#include "lockstep_sbe/FundsMissing.h"
#include "lockstep_sbe/PostPrice.h"
#include "protocol/command_senders.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

// The same as for a leader change: some clients time out after 1 s.
constexpr std::int64_t kHoldMigratingNs = 800'000'000;

}  // namespace

OrderSubmitter::OrderSubmitter(SessionId session, const OrderSubmitterLimits& limits,
                               IngressAdapter& ingress, EgressPublisher& egress,
                               OutcomeRebuilder& rebuilder, const Clock& clock,
                               GatewayCounters& counters, CommandsInFlight& in_flight,
                               LeaderRouter& leader_router, SymbolRouter& symbol_router)
    : session_(session),
      limits_(limits),
      ingress_(ingress),
      egress_(egress),
      rebuilder_(rebuilder),
      counters_(counters),
      in_flight_(in_flight),
      leader_router_(leader_router),
      symbol_router_(symbol_router),
      clock_(clock),
      orders_(in_flight, *this, limits.response_bytes, clock) {
  egress_.Register(session_, *this);
}

OrderSubmitter::~OrderSubmitter() { egress_.Remove(session_); }

void OrderSubmitter::Prefetch(std::string_view signature) const {
  RequestId id;
  const auto start = std::as_writable_bytes(std::span(&id.high, 1));
  if (HexDecode(signature.substr(0, 2 * start.size()), start)) {
    orders_.Prefetch(id);
  }
}

void OrderSubmitter::Submit(const ApiCall& call, SymbolId symbol, CommandBytes command,
                            ResponseBuilder build_response) {
  if (!CustomerMaySend(command.bytes(), call.identity.permissions)) {
    return call.Reject(MakeError(ErrorKind::kRejectedApiKey));
  }
  if (refusal_) {
    return call.Reject(MakeError(*refusal_));
  }
  WrittenCommand written;
  const PartitionView* const partition = symbol_router_.partition();
  const bool may_wait = partition != nullptr && partition->shortfalls().has_sources() &&
                        MayLackFunds(command.bytes());
  const auto was_written = orders_.in_flight() < limits_.max_in_flight
                               ? Write(written, call, command, may_wait, call.received_ns)
                               : CommandsInFlight::Written::kRingFull;
  switch (was_written) {
    case CommandsInFlight::Written::kYes:
      break;
    case CommandsInFlight::Written::kNotLeading:  // leadership was lost after the router's check
      PassToLeaderRouter(call, symbol, command, std::move(build_response), INT64_MAX);
      return;
    case CommandsInFlight::Written::kRingFull:
      Count(counters_.back_pressured);
      call.Reject(MakeError(ErrorKind::kBusy));
      return;
  }
  Count(counters_.commands_accepted);
  OrderInFlight& order = *orders_.Add(call);
  static_cast<WrittenCommand&>(order) = written;
  order.build_response = std::move(build_response);
  order.symbol = symbol;
  order.is_cancel_all =
      ReadMessageHeader(command.bytes()).template_id == sbe::CancelAll::sbeTemplateId();
  if (order.is_cancel_all) {
    order.result = WrittenCommand::Result::kPart;  // it may begin without an event
  }
  if (leader_router_.is_clustered() || partition != nullptr) {
    order.retry = std::make_unique<OrderRetry>(OrderRetry{.call = call, .command = command});
  }
}

CommandsInFlight::Written OrderSubmitter::Write(WrittenCommand& record, const ApiCall& call,
                                                CommandBytes& command, bool may_wait,
                                                std::int64_t received_ns) {
  return in_flight_.Send(record, [&] {
    return ingress_.SubmitCommand(
        command.bytes(),
        {session_, call.identity.account, may_wait ? kCommandMayTransfer : std::uint16_t{0}},
        received_ns);
  });
}

void OrderSubmitter::OnPrivateEvent(const PrivateEvent& event) {
  if (!event.own) {
    return;
  }
  const auto order = orders_.Find({event.account.value(), RequestIdOfEvent(event.message())});
  if (order == orders_.end()) {
    return;  // the outcome was already reported as unknown
  }
  if (event.template_id == sbe::FundsMissing::sbeTemplateId()) {
    if (order->funds == nullptr) {
      order->funds = std::make_unique<FundsWait>(symbol_router_.partition()->shortfalls(),
                                                 clock_.WallNs(), FundsWait::Search::kFresh);
    }
    return order->funds->Ask(event.message(), clock_.WallNs());
  }
  order->outcome.Add(event.template_id, event.message());
  if (!order->is_cancel_all || order->outcome.EndsCancelAll()) {
    order->result = WrittenCommand::Result::kWhole;
  }
  if (!std::exchange(order->is_touched, true)) {
    order->log = {.position = event.position,
                  .sequenced_ns = EventHeaderOf(event.message()).timestampNs(),
                  .matched_ns = ReplyHeaderOf(event.message()).matchedNs()};
    touched_.push_back(order);
  }
}

// The publisher delivers an entry's events together. Only a CancelAll has events in several entries.
void OrderSubmitter::FlushEvents() {
  for (const Orders::Place order : touched_) {
    if (order->result == WrittenCommand::Result::kWhole) {
      Complete(order);
    } else {
      order->build_response(std::exchange(order->outcome, {}));
      order->is_touched = false;
    }
  }
  touched_.clear();
}

void OrderSubmitter::Complete(Orders::Place order) {
  CommandOutcome& outcome = order->outcome;
  if (outcome.replayed) {
    const ReplayedRequest replayed = *outcome.replayed;
    const bool was_rejected = replayed.reason != sbe::RejectReason::NONE &&
                              replayed.status == sbe::OrderStatus::NONE &&
                              replayed.cancel_reason == sbe::RejectReason::NONE;
    if (was_rejected) {
      outcome.rejects.push_back(replayed.reason);
    } else if (replayed.command_template_id == sbe::TransferOut::sbeTemplateId()) {
      outcome.transfer = {.number = replayed.order_id.value(),
                          .amount = replayed.cumulative_quantity,
                          .timeline_tag = static_cast<std::uint16_t>(replayed.cumulative_quote)};
    } else if (replayed.command_template_id == sbe::ChangeHolding::sbeTemplateId()) {
      outcome.position_change =
          ChangedPosition{.leverage = 0, .log_position = replayed.first_position};
    } else if (FamilyOf(replayed.command_template_id) == CommandFamily::kCustody) {
      outcome.payment_id = replayed.order_id.value();
    } else if (replayed.command_template_id == sbe::PostPrice::sbeTemplateId()) {
      outcome.has_posted_price = true;
    } else if (order->is_cancel_all && replayed.cumulative_quantity > kMaxRebuiltCancels) {
      outcome.cancelled_count = static_cast<std::uint64_t>(replayed.cumulative_quantity);
    } else if (replayed.command_template_id != sbe::CancelAllAfter::sbeTemplateId()) {
      rebuilder_.Rebuild(AccountId(order->key.account), order->symbol, replayed,
                         [this, key = order->key](const CommandOutcome& rebuilt) {
                           if (const auto waiting = orders_.Find(key); waiting != orders_.end()) {
                             Respond(waiting, rebuilt);
                           }
                         });
      return;
    }
  }
  if (order->retry != nullptr && !outcome.rejects.empty() &&
      outcome.rejects.front() == sbe::RejectReason::SYMBOL_MOVES) {
    return HoldMigrating(order);
  }
  if (order->funds != nullptr && outcome.WasRejected() &&
      outcome.rejects.back() == sbe::RejectReason::FUNDS_MISSING) {
    order->awaits_funds = true;
    if (AwaitFunds(order)) {
      unfunded_.push_back(order->key);
    }
    return;
  }
  Respond(order, outcome);
}

void OrderSubmitter::Respond(Orders::Place order, const CommandOutcome& outcome) {
  ApiResponse response = order->build_response(outcome);
  response.log = order->log;
  if (outcome.cancelled_count && response.body.size() > kMaxCopiedResponseBytes) {
    // The list goes to the latest attempt, because the client has probably given up the others.
    const auto latest = std::move(order->waiters.back());
    order->waiters.pop_back();
    orders_.Respond(order, CancelledWithoutList(*outcome.cancelled_count));
    latest->Send(std::move(response));
    return;
  }
  orders_.Respond(order, std::move(response));
}

// ---- funds on other clusters ----

void OrderSubmitter::ReviewUnfunded() {
  for (const RequestKey& key : std::exchange(unfunded_, {})) {
    if (const auto order = orders_.Find(key);
        order != orders_.end() && order->awaits_funds && AwaitFunds(order)) {
      unfunded_.push_back(key);
    }
  }
}

// The log has the request as undecided, so any node may execute it again.
bool OrderSubmitter::AwaitFunds(Orders::Place order) {
  const std::int64_t now_ns = clock_.WallNs();
  const FundsWait::Progress progress = order->funds->Check(now_ns);
  if (progress == FundsWait::Progress::kUnderWay && in_flight_.AcceptsCommands() && !refusal_) {
    return true;
  }
  OrderRetry& retry = *order->retry;
  WrittenCommand written;
  const auto was_written = refusal_ ? CommandsInFlight::Written::kNotLeading
                                    : Write(written, retry.call, retry.command,
                                            progress != FundsWait::Progress::kFailed, now_ns);
  if (was_written == CommandsInFlight::Written::kYes) {
    static_cast<WrittenCommand&>(*order) = written;
    order->outcome = {};
    order->is_touched = false;
    order->awaits_funds = false;
  } else if (was_written == CommandsInFlight::Written::kNotLeading && !refusal_) {
    PassWaiters(*order, INT64_MAX);
    orders_.Remove(order);
  } else if (refusal_ || order->funds->IsOverdue(now_ns)) {
    orders_.Respond(order, ErrorResponse(MakeError(refusal_.value_or(ErrorKind::kBusy))));
  } else {
    return true;
  }
  return false;
}

// ---- symbol migration ----

void OrderSubmitter::HoldMigrating(Orders::Place order) {
  const std::int64_t until_ns = clock_.MonotonicNs() + kHoldMigratingNs;
  for (const auto& waiter : orders_.Release(*order)) {
    ApiCall call = order->retry->call;
    call.reply = waiter;
    migrating_.push_back({.call = std::move(call),
                          .symbol = order->symbol,
                          .command = order->retry->command,
                          .build_response = order->build_response,
                          .until_ns = until_ns});
  }
  orders_.Remove(order);
}

void OrderSubmitter::ReviewMigrating() {
  for (MigratingOrder& one : std::exchange(migrating_, {})) {
    if (!symbol_router_.Admits(one.call, one.symbol)) {
      continue;
    }
    if (!symbol_router_.IsMigrating(one.symbol)) {
      if (!RespondIfDuplicate(one.call)) {
        Submit(one.call, one.symbol, one.command, std::move(one.build_response));
      }
    } else if (clock_.MonotonicNs() < one.until_ns) {
      migrating_.push_back(std::move(one));
    } else {
      one.call.Reject(MakeError(ErrorKind::kOwnerUnknown));
    }
  }
}

// ---- lost leadership or failed storage ----

void OrderSubmitter::OnResolution(Resolution resolution, Orders::Table::Commands& orders) {
  for (OrderInFlight& order : orders) {
    if (resolution == Resolution::kNeverHappened) {
      PassWaiters(order, in_flight_.HeldUntil(order));
    } else {
      SendToAll(orders_.Release(order), ErrorResponse(MakeError(ErrorKind::kTimeout)));
    }
  }
}

void OrderSubmitter::PassWaiters(OrderInFlight& order, std::int64_t until_ns) {
  for (const auto& waiter : orders_.Release(order)) {
    ApiCall call = order.retry->call;
    call.reply = waiter;
    PassToLeaderRouter(call, order.symbol, order.retry->command, order.build_response, until_ns);
  }
}

void OrderSubmitter::PassToLeaderRouter(const ApiCall& call, SymbolId symbol,
                                        const CommandBytes& command, ResponseBuilder build_response,
                                        std::int64_t until_ns) {
  leader_router_.Divert(
      call, LeaderRouter::Need::kCommands,
      [this, call, symbol, command, build_response = std::move(build_response)] {
        if (!RespondIfDuplicate(call)) {
          Submit(call, symbol, command, build_response);
        }
      },
      until_ns);
}

}  // namespace lockstep
