#include "gateway/fix/durable/order_intake.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <utility>

#include "base/assert.h"
#include "base/counter.h"
#include "base/status.h"
#include "base/time_units.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/durable/session_note.h"
#include "gateway/fix/durable/step_submitter.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/standard/order_lookup.h"
#include "gateway/fix/standard/order_requests.h"
#include "gateway/fix/standard/request_note.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/demand.h"
#include "history/api/history.h"
#include "history/api/session_messages.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/SessionEvent.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"

namespace lockstep::fix {
namespace {

struct OrderLookup {
  std::optional<StoredOrder> order;
  bool is_complete = false;
};

// A replace that keeps its order's ClOrdID cannot be recognised, but repeating it changes nothing.
bool MayBeRepeated(const Message& request) {
  return request.Flag(tag::kPossResend) &&
         (request.type() == MsgType::kNewOrderSingle ||
          (request.type() == MsgType::kOrderCancelReplaceRequest &&
           request.Text(tag::kClOrdId) != request.Text(tag::kOrigClOrdId)));
}

bool HasRefusal(const SessionWindow& window, const Message& order) {
  for (std::size_t i = 0; i < window.size(); ++i) {
    if (ReadMessageHeader(window[i]).template_id == sbe::SessionEvent::sbeTemplateId() &&
        RefusesOrder(DecodeSessionEvent(window[i]), order)) {
      return true;
    }
  }
  return false;
}

}  // namespace

OrderIntake::OrderIntake(const SessionContext& context, StepSubmitter& steps,
                         std::function<void()> on_idle)
    : context_(context), steps_(steps), on_idle_(std::move(on_idle)), read_(context.services) {}

bool OrderIntake::Admits(MsgType type) const {
  return awaited_ == Awaited::kNothing && (type != MsgType::kOrderMassStatusRequest ||
                                           context_.services.monotonic_ns >= next_mass_status_ns_);
}

AccountId OrderIntake::AccountOf(const Message& request) const {
  const AccountId own = context_.logon.account;
  const bool is_status = request.type() == MsgType::kOrderStatusRequest ||
                         request.type() == MsgType::kOrderMassStatusRequest;
  if (!context_.logon.includes_sub_accounts || !is_status) {
    return own;
  }
  const AccountId named(static_cast<std::uint64_t>(request.Int(tag::kAccount).value_or(0)));
  return context_.services.keys.MainAccountOf(named) == own ? named : own;
}

void OrderIntake::Take(const Message& request, std::uint64_t number, bool is_stale) {
  number_ = number;
  account_ = AccountOf(request);
  RequestContext translation{.reference = context_.services.reference,
                             .partition = context_.services.partition,
                             .is_drop_copy = context_.logon.is_drop_copy,
                             .is_stale = is_stale,
                             .account = account_,
                             .chains = &chains_};
  if (context_.logon.only_cancels) {
    translation.why_only_cancels = "NOT_PERMITTED: only cancels while the Auth service is down";
  }
  TranslateRequest(request, translation, step_);
  if (step_.kind() == StepKind::EXECUTE &&
      context_.services.LacksDiskRoom(context_.logon.account, step_.payload())) {
    translation.why_only_cancels = "EXCHANGE_FULL: today's share of the disk is used up";
    TranslateRequest(request, translation, step_);
  }
  const MsgType type = request.type();
  if (CustomerShares* const shares = context_.services.shares;
      shares != nullptr && type == MsgType::kNewOrderSingle && !step_.is_refused &&
      shares->Of(context_.logon.account)
          .orders()
          .Take(1, ClaimsToClose(step_.payload()), context_.services.wall_ns)) {
    translation.is_over_limit = true;
    TranslateRequest(request, translation, step_);
  }
  if (context_.logon.includes_sub_accounts && step_.kind() == StepKind::EXECUTE &&
      request.Has(tag::kAccount)) {
    // A drop copy executes only queries.
    Decode<sbe::Query>(step_.payload()).header().account(account_.value());
  }
  if (MayBeRepeated(request)) {
    steps_.Submit({.kind = StepKind::BARRIER});
    AwaitEngine(request);
  } else if (type == MsgType::kOrderStatusRequest && step_.kind() == StepKind::EXECUTE) {
    SubmitStep(kStepOnlyIfOpen);
    AwaitEngine(request);
  } else if (type == MsgType::kOrderMassStatusRequest) {
    SubmitStep();
    AwaitEngine(request);
  } else {
    SubmitStep();
  }
}

void OrderIntake::SubmitStep(std::uint8_t options) {
  const std::uint64_t account = account_.value();
  const bool names_account = step_.kind() == StepKind::SEND && account_ != context_.logon.account;
  steps_.Submit({.kind = step_.kind(),
                 .options = options,
                 .number = number_,
                 .payload = names_account ? std::as_bytes(std::span(&account, 1)) : step_.payload(),
                 .note = step_.note()});
}

void OrderIntake::AwaitEngine(const Message& request) {
  awaited_ = Awaited::kEngine;
  request_bytes_ = request.bytes();
  const bool is_parsed = request_.Parse(request_bytes_);
  LOCKSTEP_ASSERT(is_parsed);
}

void OrderIntake::OnSessionEvent(const SessionEvent& event) {
  if (awaited_ != Awaited::kEngine) {
    return;
  }
  const std::int64_t now_ns = context_.services.monotonic_ns;
  if (event.next_in > number_) {
    awaited_ = Awaited::kNothing;
    if (request_.type() == MsgType::kOrderMassStatusRequest) {
      // A firm's request searches every symbol of every account, even if no order is open.
      constexpr std::int64_t kReportsPerFirmSearch = 1'000;
      const bool is_whole_firm =
          context_.logon.includes_sub_accounts && !request_.Has(tag::kAccount);
      const std::int64_t reports = event.count + (is_whole_firm ? kReportsPerFirmSearch : 0);
      next_mass_status_ns_ = now_ns + reports * (kNsPerSecond / kMaxStatusReportsPerSecond);
    }
    return;
  }
  if (event.kind != SessionEventKind::STATE ||
      DecodeSessionNote(event.note).type == NoteType::kStartResend) {
    return;
  }
  awaited_ = Awaited::kHistory;
  lookup_position_ = event.log_position;
  lookup_deadline_ns_ = now_ns + kMaxLookupNs;
  if (request_.type() == MsgType::kOrderStatusRequest) {
    return FindEndedOrder();
  }
  const std::uint64_t last = event.next_out - 1;
  FindEarlierOrder({.account = context_.logon.account,
                    .stream = event.stream,
                    .first = event.next_out - std::min(last, kRefusalsSearched),
                    .last = last});
}

void OrderIntake::OnTick() {
  if (awaited_ == Awaited::kHistory && context_.services.monotonic_ns >= lookup_deadline_ns_) {
    GiveUp();
  }
}

// ---- history lookups ----

void OrderIntake::FindEndedOrder() {
  const auto done = read_.Start([this](const OrderLookup& found) {
    if (!found.is_complete) {
      return GiveUp();
    }
    if (found.order && !found.order->is_open) {
      AnswerFromHistory(*found.order, step_);
    } else if (found.order && found.order->order_id != step_.order_id) {
      // The order is open under another id, and may end before the engine gets this step.
      AskByOrderId(found.order->order_id, step_);
      awaited_ = Awaited::kEngine;
      return SubmitStep(kStepOnlyIfOpen);
    }
    Proceed();
  });
  if (context_.services.history == nullptr) {
    return done(OrderLookup{.order = std::nullopt, .is_complete = true});
  }
  OrderName name(account_, *DecodeRequestNote(step_.note()));
  name.order_id = step_.order_id;
  context_.services.history->Ask(lookup_position_, [done, name](const HistoryView& view) {
    done(OrderLookup{.order = FindNamedOrder(view, name), .is_complete = view.status().ok()});
  });
}

void OrderIntake::FindEarlierOrder(const SessionWindowQuery& recent) {
  if (step_.symbol.IsNone()) {
    return FindRefusal(recent);
  }
  context_.services.session_history->WasClientIdUsed(
      lookup_position_, recent.account, step_.symbol, request_.Text(tag::kClOrdId),
      read_.Start([this, recent](const Result<bool>& was_used) {
        if (!was_used) {
          GiveUp();
        } else if (*was_used) {
          Ignore();
        } else {
          FindRefusal(recent);
        }
      }));
}

// No order has had this ClOrdID. So if history fails now, nothing can be executed twice.
void OrderIntake::FindRefusal(const SessionWindowQuery& recent) {
  context_.services.session_history->ReadSessionWindow(
      lookup_position_, recent, read_.Start([this, recent](const Result<SessionWindow>& window) {
        if (window && HasRefusal(*window, request_)) {
          return Ignore();
        }
        if (!window || recent.first + window->size() > recent.last) {
          return Proceed();
        }
        SessionWindowQuery rest = recent;
        rest.first += window->size();
        FindRefusal(rest);
      }));
}

void OrderIntake::Proceed() {
  SubmitStep();
  EndLookup();
}

void OrderIntake::Ignore() {
  steps_.Skip(number_);
  EndLookup();
}

void OrderIntake::GiveUp() {
  Count(context_.services.counters.messages_refused);
  steps_.Send({.type = NoteType::kBusinessReject,
               .code = kApplicationUnavailable,
               .number = number_,
               .id = request_.Text(tag::kMsgType),
               .text = "Order history is unavailable. This message had no effect."},
              number_);
  EndLookup();
}

void OrderIntake::EndLookup() {
  read_.Cancel();
  awaited_ = Awaited::kNothing;
  on_idle_();
}

}  // namespace lockstep::fix
