#include "testing/simulation/fix_book.h"

#include "gateway/event_headers.h"
#include "gateway/fix/standard/order_reports.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"
#include "testing/simulation/command_factory.h"

namespace lockstep::simulation {
namespace {

template <class Codec>
bool HasTemplate(std::span<const std::byte> event) {
  return ReadMessageHeader(event).template_id == Codec::sbeTemplateId();
}

}  // namespace

void FixBook::OnEvent(std::span<const std::byte> command, std::span<const std::byte> event) {
  if (HasTemplate<sbe::SessionEvent>(event)) {
    OnSessionEvent(command, event);
    return;
  }
  const bool is_report = HasTemplate<sbe::ExecutionReport>(event);
  if ((!is_report && !HasTemplate<sbe::BalanceUpdate>(event)) ||
      ReplyHeaderOf(event).privateSequence() == 0) {
    return;
  }
  const sbe::EventHeader header = EventHeaderOf(event);
  for (auto& [id, stream] : streams_) {
    if (stream.account != header.account()) {
      continue;
    }
    stream.events.emplace_back(event.begin(), event.end());
    if (is_report) {
      due_[stream.name].push_back(
          std::to_string(header.symbol()) + "-" +
          std::to_string(Decode<sbe::ExecutionReport>(event).executionId()));
    }
  }
}

void FixBook::OnSessionEvent(std::span<const std::byte> command,
                             std::span<const std::byte> message) {
  const SessionEvent event = DecodeSessionEvent(message);
  if (event.kind == SessionEventKind::FORGOTTEN || event.kind == SessionEventKind::NUMBER_TOO_LOW) {
    verdict_.Fail("FIX session " + streams_[event.stream].name + " has lost its numbers");
  }
  if (event.number == 0) {
    return;
  }
  Stream& stream = streams_[event.stream];
  if (event.kind == SessionEventKind::OPENED) {
    const std::span<const std::byte> name = DecodeSessionStep(command).payload;
    stream.name.assign(SbeBuffer(name.data()), name.size());
    stream.account = event.account;
  }
  stream.events.emplace_back(message.begin(), message.end());
  if (event.number != stream.events.size()) {
    verdict_.Fail("message " + std::to_string(stream.events.size()) + " of FIX session " +
                  stream.name + " has the number " + std::to_string(event.number));
  }
  if (fix::IsOrderMessage(event)) {
    due_[stream.name].emplace_back(kOwnMessage);
  }
}

SessionWindow FixBook::Read(std::int64_t log_position, const SessionWindowQuery& query,
                            std::size_t max_events) {
  const Stream& stream = streams_[query.stream];
  SessionWindow window;
  for (std::uint64_t number = query.first; number <= query.last && window.size() < max_events;
       ++number) {
    if (number - 1 >= stream.events.size() ||
        EventHeaderOf(stream.events[number - 1]).position() > log_position) {
      verdict_.Fail("FIX session " + stream.name + " reads message " + std::to_string(number) +
                    " before history must have it");
      break;
    }
    const std::span<const std::byte> event = stream.events[number - 1];
    if (planted_ == Planted::kSkipsResentFills && HasTemplate<sbe::ExecutionReport>(event) &&
        Decode<sbe::ExecutionReport>(event).execType() == sbe::ExecType::TRADE) {
      window.Add(Make<sbe::BalanceUpdate>([](sbe::BalanceUpdate& /*update*/) {}));
    } else {
      window.Add(event);
    }
  }
  return window;
}

}  // namespace lockstep::simulation
