#include "gateway/fix/durable/order_states.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "gateway/fix/standard/order_fields.h"
#include "gateway/fix/standard/order_lookup.h"
#include "gateway/fix/standard/order_reports.h"
#include "gateway/fix/standard/request_note.h"
#include "history/api/history.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

void OrderStates::OnReport(std::span<const std::byte> event) {
  auto report = Decode<sbe::ExecutionReport>(event);
  const bool has_ended = standard::IsEndedStatus(report.orderStatusRaw()) &&
                         report.endReasonRaw() != sbe::EndReason::TRIGGERED;
  if (!has_ended && report.execTypeRaw() != sbe::ExecType::REPLACED) {
    return;
  }
  const std::string_view current_id = report.getClientOrderIdAsStringView();
  const std::string_view id = has_ended ? current_id : report.getRequestClientOrderIdAsStringView();
  EndedOrder& order = ended_[ended_count_++ % ended_.size()];
  order.order_id = has_ended ? report.orderId() : 0;
  order.symbol = report.header().symbol();
  order.status = report.orderStatusRaw();
  order.client_id_size =
      static_cast<std::uint8_t>(id.copy(order.client_id.data(), order.client_id.size()));
}

std::optional<OrderState> OrderStates::FindRecent(const SessionEvent& event) const {
  // Only this reason proves that no open order has taken over the client id.
  if (event.reason != sbe::RejectReason::UNKNOWN_ORDER || !NeedsOrderState(event)) {
    return std::nullopt;
  }
  const RequestNote note = *DecodeRequestNote(event.note);
  for (std::size_t age = 1; age <= std::min(ended_count_, ended_.size()); ++age) {
    const EndedOrder& order = ended_[(ended_count_ - age) % ended_.size()];
    const std::string_view id(order.client_id.data(), order.client_id_size);
    if (order.symbol == note.target.symbol &&
        (note.target.order_id != 0 ? order.order_id == note.target.order_id
                                   : id == note.other_id)) {
      if (order.order_id == 0) {
        break;
      }
      return OrderState{.order_id = order.order_id, .status = order.status};
    }
  }
  return std::nullopt;
}

bool OrderStates::Lacks(std::span<const std::byte> event, bool is_live) {
  if (ReadMessageHeader(event).template_id != sbe::SessionEvent::sbeTemplateId() ||
      services_.history == nullptr) {
    return false;
  }
  const SessionEvent own = DecodeSessionEvent(event);
  if (!NeedsOrderState(own) || from_history_.contains({own.stream, own.number}) ||
      (is_live && FindRecent(own))) {
    return false;
  }
  if (questions_.size() < kMaxStatesPerRead) {
    questions_.push_back({{own.stream, own.number},
                          own.timestamp_ns,
                          OrderName(AccountId(own.account), *DecodeRequestNote(own.note))});
    position_ = is_live ? own.log_position : services_.log_position;
  }
  return true;
}

void OrderStates::Read(std::function<void()> done) {
  on_read_ = std::move(done);
  deadline_ns_ = services_.monotonic_ns + kMaxReadNs;
  const auto finish =
      read_.Start([this](const std::vector<OrderState>& states) { FinishRead(states); });
  services_.history->Ask(position_, [finish, questions = questions_](const HistoryView& view) {
    std::vector<OrderState> states;
    // Other queries and history's writes get their turn after each scan.
    for (bool has_scanned = false; states.size() < questions.size() && !has_scanned;) {
      const Question& question = questions[states.size()];
      states.push_back(FindOrderState(view, question.name, question.time_ns, has_scanned));
    }
    if (!view.status().ok()) {
      states.assign(questions.size(), {.is_unavailable = true});
    }
    finish(std::move(states));
  });
}

void OrderStates::FinishRead(const std::vector<OrderState>& states) {
  for (std::size_t i = 0; i < states.size(); ++i) {
    from_history_[questions_[i].message] = states[i];
  }
  questions_.clear();
  read_.Cancel();
  std::exchange(on_read_, nullptr)();
}

OrderState OrderStates::Take(const SessionEvent& event) {
  const auto known = from_history_.extract(MessageId(event.stream, event.number));
  return known ? known.mapped() : FindRecent(event).value_or(OrderState());
}

void OrderStates::OnTick() {
  if (on_read_ && services_.monotonic_ns >= deadline_ns_) {
    FinishRead(std::vector(questions_.size(), OrderState{.is_unavailable = true}));
  }
}

void OrderStates::Cancel() {
  read_.Cancel();
  on_read_ = nullptr;
  questions_.clear();
  from_history_.clear();
}

}  // namespace lockstep::fix
