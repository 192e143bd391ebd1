#include "gateway/fix/durable/outbound_stream.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/counter.h"
#include "base/status.h"
#include "gateway/event_headers.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/durable/session_note.h"
#include "gateway/fix/durable/step_submitter.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/heartbeat_timer.h"
#include "gateway/fix/standard/order_reports.h"
#include "history/api/session_messages.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/SessionEvent.h"
#include "protocol/entry.h"
#include "protocol/report_copy.h"
#include "protocol/sessions.h"

namespace lockstep::fix {
namespace {

template <class Codec>
bool HasTemplate(std::span<const std::byte> event) {
  return ReadMessageHeader(event).template_id == Codec::sbeTemplateId();
}

// The note of a COPY is a part of its report.
SessionNote SessionNoteOf(const SessionEvent& event) {
  return event.kind == SessionEventKind::COPY ? SessionNote() : DecodeSessionNote(event.note);
}

}  // namespace

OutboundStream::OutboundStream(const SessionContext& context, StepSubmitter& steps,
                               HeartbeatTimer& heartbeats)
    : context_(context), steps_(steps), heartbeats_(heartbeats), read_(context.services) {}

void OutboundStream::Disconnect() {
  DropResends(Mode::kDisconnected);
  context_.transport.Close();
}

void OutboundStream::DropResends(Mode next_mode) {
  mode_ = next_mode;
  read_.Cancel();
  states_.Cancel();
  held_.clear();
  held_bytes_ = pending_resends_ = 0;
}

// ---- live messages ----

void OutboundStream::OnEvent(std::span<const std::byte> event) {
  if (mode_ == Mode::kLive && !states_.Lacks(event, /*is_live=*/true)) {
    WriteLive(event);
  } else if (mode_ == Mode::kLive) {
    Hold(event);
    AwaitState();
  } else if (mode_ == Mode::kResending || mode_ == Mode::kAwaitingState) {
    Hold(event);
  } else if (mode_ == Mode::kOnlyLogout && HasTemplate<sbe::SessionEvent>(event)) {
    const SessionEvent decoded = DecodeSessionEvent(event);
    if (decoded.kind == SessionEventKind::CLOSED) {
      Disconnect();
    } else if (const auto note = SessionNoteOf(decoded); note.type == NoteType::kLogout) {
      WriteLogout(decoded.number, note);
    }
  }
}

void OutboundStream::WriteLogout(std::uint64_t number, const SessionNote& logout) {
  if (WriteSessionNote(logout, writer_)) {
    Append(number, 0);
  }
}

void OutboundStream::Hold(std::span<const std::byte> event) {
  held_.emplace_back(event.begin(), event.end());
  held_bytes_ += event.size();
  if (held_bytes_ > context_.services.limits.max_outbound_bytes) {
    Count(context_.services.counters.slow_consumers);
    Disconnect();
  }
}

void OutboundStream::WriteHeld() {
  while (mode_ == Mode::kLive && !held_.empty()) {
    if (states_.Lacks(held_.front(), /*is_live=*/true)) {
      return AwaitState();
    }
    const std::vector<std::byte> event = std::move(held_.front());
    held_.pop_front();
    held_bytes_ -= event.size();
    WriteLive(event);
  }
}

void OutboundStream::AwaitState() {
  if (mode_ != Mode::kLive) {
    return;
  }
  mode_ = Mode::kAwaitingState;
  // One read serves the next refusals too.
  for (std::size_t i = 1; i < std::min(held_.size(), OrderStates::kMaxStatesPerRead); ++i) {
    states_.Lacks(held_[i], /*is_live=*/true);
  }
  states_.Read([this] {
    context_.services.ReadClock();
    mode_ = Mode::kLive;
    WriteHeld();
    context_.transport.Flush();
  });
}

void OutboundStream::WriteLive(std::span<const std::byte> event) {
  if (HasTemplate<sbe::SessionEvent>(event)) {
    WriteLive(DecodeSessionEvent(event));
  } else if (ReplyHeaderOf(event).privateSequence() + offset_ == next_) {
    WriteAccountEvent(event, 0);
  } else {
    Disconnect();  // this loop has missed an event; history has it for the next connection
  }
}

void OutboundStream::WriteLive(const SessionEvent& event) {
  if (event.kind == SessionEventKind::OPENED) {
    WriteLogon(event);
  } else if (event.number == next_) {
    offset_ = event.Offset();
    WriteSessionEvent(event, 0);
  } else if (event.number != 0 || event.kind == SessionEventKind::CLOSED) {
    Disconnect();
  } else if (const auto note = DecodeSessionNote(event.note); note.type == NoteType::kStartResend) {
    StartResend(event, note);
  }
}

void OutboundStream::WriteLogon(const SessionEvent& opened) {
  gap_start_ = next_ = opened.number;
  offset_ = opened.Offset();
  const SessionNote logon = DecodeSessionNote(opened.note);
  const std::uint64_t next_expected = logon.number;
  const bool has_body = WriteSessionNote(logon, writer_);
  if (next_expected != 0) {
    writer_.Int(tag::kNextExpectedMsgSeqNum, opened.next_in);
  }
  FinishMessage(has_body, 0);
  if (next_expected != 0 && next_expected < opened.number) {
    ++pending_resends_;
    StartResend(opened, {.type = NoteType::kStartResend, .number = next_expected});
  }
}

// ---- resends ----

void OutboundStream::RequestResend(std::uint64_t number, std::uint64_t first, std::uint64_t last) {
  ++pending_resends_;
  steps_.Submit({.kind = StepKind::BARRIER, .number = number},
                {.type = NoteType::kStartResend, .number = first, .value = last});
}

void OutboundStream::StartResend(const SessionEvent& barrier, const SessionNote& range) {
  Count(context_.services.counters.resends);
  if (range.number >= next_) {
    --pending_resends_;
    return;
  }
  FillGap();
  unread_ = {.account = context_.logon.account,
             .stream = barrier.stream,
             .first = range.number,
             .last = range.value == 0 ? next_ - 1 : std::min(range.value, next_ - 1),
             .max_bytes = context_.services.limits.resend_window_bytes};
  resend_position_ = barrier.log_position;
  next_live_ = next_;
  gap_start_ = next_ = range.number;
  mode_ = Mode::kResending;
  ReadWindow();
}

void OutboundStream::OnDrained() {
  if (mode_ == Mode::kResending) {
    ReadWindow();
  }
}

void OutboundStream::ReadWindow() {
  context_.services.session_history->ReadSessionWindow(
      resend_position_, unread_, read_.Start([this](const Result<SessionWindow>& window) {
        context_.services.ReadClock();
        OnWindow(window);
        context_.transport.Flush();
      }));
}

void OutboundStream::OnWindow(const Result<SessionWindow>& window) {
  if (!window) {
    return FailResend(window.error());
  }
  if (AwaitStates(*window)) {
    return;
  }
  unread_.first += window->size();
  const bool has_more = unread_.first <= unread_.last;
  if (has_more && context_.transport.output().size() < unread_.max_bytes) {
    ReadWindow();  // history reads the next window while this one is written
  } else if (has_more) {
    context_.transport.output().RequestDrained();
  }
  for (std::size_t i = 0; i < window->size() && mode_ == Mode::kResending; ++i) {
    WriteAgain((*window)[i]);
  }
  if (!has_more && mode_ == Mode::kResending) {
    FinishResend();
  }
}

bool OutboundStream::AwaitStates(const SessionWindow& window) {
  bool must_wait = false;
  for (std::size_t i = 0; i < window.size(); ++i) {
    must_wait |= states_.Lacks(window[i], /*is_live=*/false);
  }
  if (must_wait) {
    states_.Read([this, kept = Result<SessionWindow>(window)] {
      context_.services.ReadClock();
      OnWindow(kept);
      context_.transport.Flush();
    });
  }
  return must_wait;
}

void OutboundStream::WriteAgain(std::span<const std::byte> event) {
  const std::int64_t original_ns = EventHeaderOf(event).timestampNs();
  if (!HasTemplate<sbe::SessionEvent>(event)) {
    return WriteAccountEvent(event, original_ns);
  }
  const SessionEvent decoded = DecodeSessionEvent(event);
  const NoteType type = SessionNoteOf(decoded).type;
  if (!IsGapFilled(type)) {
    return WriteSessionEvent(decoded, original_ns);
  }
  if (type == NoteType::kResendRequest) {
    // A client may have queued the Logon before this message, but served this one without counting
    // it. That client ignores a gap fill that starts at the Logon, so a new one starts here.
    FillGap();
  }
  ++next_;
}

void OutboundStream::FinishResend() {
  FillGap();
  gap_start_ = next_ = next_live_;
  mode_ = Mode::kLive;
  --pending_resends_;
  WriteHeld();
}

// Some clients count any Logout as the message that they expect. So they get one only if that
// message is lost anyway.
void OutboundStream::FailResend(const Status& status) {
  Count(context_.services.counters.resends_failed);
  if (status.code() != StatusCode::kNotFound || steps_.is_closed()) {
    return Disconnect();
  }
  FillGap();
  DropResends(Mode::kOnlyLogout);
  const std::string text = "Message " + std::to_string(next_) +
                           " is no longer stored. Log on with MsgSeqNum 1 to reset the session.";
  steps_.Submit({.kind = StepKind::CLOSE, .options = kStepNeedsReset},
                {.type = NoteType::kLogout, .text = text});
}

// ---- writing ----

void OutboundStream::WriteAccountEvent(std::span<const std::byte> event, std::int64_t original_ns) {
  if (!HasTemplate<sbe::ExecutionReport>(event)) {
    ++next_;
    return;
  }
  if (original_ns == 0) {
    states_.OnReport(event);
  }
  FillGap();
  FinishMessage(WriteExecutionReport(event, context_.services.reference, writer_), original_ns);
}

void OutboundStream::WriteSessionEvent(const SessionEvent& event, std::int64_t original_ns) {
  FillGap();
  FinishMessage(
      event.kind == SessionEventKind::COPY
          ? WriteExecutionReport(ReportCopy().Unpack(event), context_.services.reference, writer_)
      : IsOrderMessage(event)
          ? WriteOrderMessage(event, context_.services.reference, writer_, states_.Take(event))
          : WriteSessionNote(DecodeSessionNote(event.note), writer_),
      original_ns, event.sub_account);
}

void OutboundStream::FinishMessage(bool has_body, std::int64_t original_ns,
                                   std::uint64_t sub_account) {
  auto& counters = context_.services.counters;
  if (!has_body) {
    Count(counters.resends_failed);
    return Disconnect();
  }
  if (context_.logon.includes_sub_accounts && writer_.type() == MsgType::kExecutionReport) {
    writer_.Int(tag::kAccount, sub_account != 0 ? sub_account : context_.logon.account.value());
  }
  Count(original_ns == 0 ? counters.private_events_sent : counters.messages_resent);
  Append(next_, original_ns);
  gap_start_ = ++next_;
}

void OutboundStream::FillGap() {
  if (gap_start_ != next_) {
    writer_.Begin(MsgType::kSequenceReset).Flag(tag::kGapFillFlag, true).Int(tag::kNewSeqNo, next_);
    Append(std::exchange(gap_start_, next_), context_.services.machine_ns);
  }
}

void OutboundStream::Append(std::uint64_t number, std::int64_t original_ns) {
  context_.transport.output().Append(
      writer_.Finish({.sender = context_.logon.server_comp_id,
                      .target = context_.logon.client_comp_id,
                      .number = number,
                      .sending_time_ns = context_.services.machine_ns,
                      .original_time_ns = original_ns}));
  heartbeats_.OnSent(context_.services.monotonic_ns);
}

}  // namespace lockstep::fix
