#include "engine/commands/cancel_sweeps.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "engine/events/session_reporter.h"

namespace lockstep {

bool DeferResponse(PendingWork& pending, const PendingCancel& request) {
  const std::uint64_t account = request.header.account;
  CancelSweep sweep = *pending.sweeps.Find({account});
  if (sweep.requests == PendingWork::kMaxRequestsOfAccount ||
      (sweep.requests != 0 && pending.requests.rows().size() >= PendingWork::kMaxSharedRequests)) {
    return false;
  }
  pending.requests.Put({account, sweep.requests++}, request);
  pending.sweeps.Put({account}, sweep);
  return true;
}

void CancelSweeps::Continue() {
  PendingWork& pending = *state_.pending;
  if (pending.sweeps.rows().empty()) {
    return;
  }
  const std::uint64_t account = pending.sweeps.rows()[pending.turn].key[0];
  CancelSweep sweep = pending.sweeps.rows()[pending.turn].value;
  std::array<PendingCancel, PendingWork::kMaxRequestsOfAccount> all;
  std::span requests(all.data(), sweep.requests);
  for (std::size_t place = 0; place < requests.size(); ++place) {
    requests[place] = *pending.requests.Find({account, place});
    pending.requests.Erase({account, place});
  }

  if (sweep.symbol_id == 0) {
    sweep.covered = sweep.requests;
    sweep.needs_pass = 0;
  }
  const bool has_ended = Sweep(state_.accounts.Find(account), sweep, requests);
  if (has_ended) {
    for (const PendingCancel& request : requests.first(sweep.covered)) {
      Respond(request);
    }
    requests = requests.subspan(std::exchange(sweep.covered, std::uint8_t{0}));
    sweep.requests = static_cast<std::uint8_t>(requests.size());
  }

  for (std::size_t place = 0; place < requests.size(); ++place) {
    pending.requests.Put({account, place}, requests[place]);
  }
  if (has_ended && sweep.needs_pass == 0) {
    pending.sweeps.Erase({account});
  } else {
    pending.sweeps.Put({account}, sweep);
  }
  // Downwards, because new rows come last and must not overtake the others.
  const std::uint64_t above = pending.turn != 0 ? pending.turn : pending.sweeps.rows().size();
  pending.turn = above == 0 ? 0 : above - 1;
}

bool CancelSweeps::Sweep(AccountSlot account, CancelSweep& sweep,
                         std::span<PendingCancel> requests) {
  const OrderTable& orders = state_.orders;
  auto& all_marks = state_.pending->marks;
  const auto id_of = [&](SymbolSlot symbol) { return state_.symbols[symbol].record.id; };
  const std::span<const SymbolSlot> symbols = state_.symbols.by_id();
  std::uint64_t budget = state_.engine_limits().cancels_in_entry;
  for (auto at = std::ranges::lower_bound(symbols, sweep.symbol_id, {}, id_of); at != symbols.end();
       ++at) {
    // If the next order has ended meanwhile, the symbol begins again.
    const OrderSlot resumed =
        sweep.next_order_id == 0 ? kNoOrder : orders.Find(*at, sweep.next_order_id);
    sweep.next_order_id = 0;
    const std::uint32_t pair = orders.pairs.Find(account, *at);
    const CancelMarks* const marks = pair == 0 ? nullptr : all_marks.Find({pair});
    if (marks == nullptr) {
      continue;
    }
    const auto cancel = [&](OrderSlot slot) {
      if (state_.IsMarked(slot)) {
        Cancel(slot, requests);
      }
    };
    const std::uint8_t resumed_side = resumed == kNoOrder ? 0 : orders[resumed].side;
    for (const std::uint8_t side : {kBuy, kSell}) {
      if (marks->LastId(side) == 0 || (side == kBuy && resumed_side == kSell)) {
        continue;
      }
      PairCursor cursor = PairCursor::AtStart(orders.pairs[pair], side);
      OrderSlot& next = cursor.next[side & 1U];
      next = side == resumed_side ? resumed : next;
      cursor = VisitToCancel(orders, cursor, budget, cancel);
      if (next != kNoOrder && orders[next].id <= marks->LastId(side)) {
        sweep.symbol_id = id_of(*at);
        sweep.next_order_id = orders[next].id;
        return false;
      }
    }
    if (sweep.needs_pass == 0) {
      all_marks.Erase({pair});
    }
  }
  sweep.symbol_id = 0;
  return true;
}

void CancelSweeps::Cancel(OrderSlot slot, std::span<PendingCancel> requests) {
  const Order& order = state_.orders[slot];
  const auto request = std::ranges::find_if(
      requests, [&](const PendingCancel& waiting) { return waiting.filter.Has(order); });
  if (request == requests.end()) {
    matcher_.mass_cancels().CancelEarly(slot);
    return;
  }
  const AccountSymbol& pair = state_.orders.pairs[order.account_symbol];
  const std::uint32_t before = pair.open_count;
  const CommandContext context = ContextOf(*request);
  const CommandContext* const previous = events_.RespondTo(&context);
  matcher_.Cancel(slot, static_cast<EndReason>(request->reason));
  events_.RespondTo(previous);
  request->count += before - pair.open_count;
}

void CancelSweeps::Respond(const PendingCancel& request) {
  const CommandContext context = ContextOf(request);
  const CommandContext* const previous = events_.RespondTo(&context);
  events_.WriteCancelAllReport(
      state_.symbols[static_cast<SymbolSlot>(request.filter.symbol)].record.sequence,
      request.count);
  const TableKey key = {context.account, request.session_place};
  const SessionRow* const session =
      request.stream == 0 ? nullptr : state_.sessions->sessions.Find(key);
  if (session != nullptr && session->stream == request.stream) {
    SessionReporter(state_, events_)
        .Send(key, {.kind = SessionEventKind::CANCELED_ALL,
                    .count = static_cast<std::uint32_t>(request.count),
                    .note = {request.note.data(), request.note_bytes}});
  }
  events_.RespondTo(previous);
  RequestOutcome* const outcome = deduplicator_.FindOutcome(request.header);
  if (outcome != nullptr && outcome->template_id == context.template_id) {
    outcome->cumulative_lots = static_cast<std::int64_t>(request.count);
  }
}

CommandContext CancelSweeps::ContextOf(const PendingCancel& request) const {
  return {request.header, state_.symbols[static_cast<SymbolSlot>(request.filter.symbol)].record.id,
          sbe::CancelAll::sbeTemplateId()};
}

bool CancelSweeps::RedirectResponse() {
  const CommandContext& repeat = current_.context;
  if (!state_.HasPendingWork() || repeat.template_id != sbe::CancelAll::sbeTemplateId()) {
    return false;
  }
  auto& requests = state_.pending->requests;
  for (std::uint64_t place = 0; const PendingCancel* found = requests.Find({repeat.account, place});
       ++place) {
    if (found->header.request_id_high == repeat.request_id_high &&
        found->header.request_id_low == repeat.request_id_low) {
      PendingCancel redirected = *found;
      redirected.header = static_cast<const CommandHeaderView&>(repeat);
      requests.Update(found, redirected);
      return true;
    }
  }
  return false;
}

}  // namespace lockstep
