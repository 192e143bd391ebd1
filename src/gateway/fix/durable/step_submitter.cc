#include "gateway/fix/durable/step_submitter.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <ranges>
#include <span>
#include <vector>

#include "base/limits.h"
#include "gateway/fix/durable/session_note.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/FundsMissing.h"
#include "lockstep_sbe/SessionStep.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"
#include "protocol/transfers.h"

namespace lockstep::fix {
namespace {

// The requestIdHigh of a step is 0, or else the place of the shortfall that has delayed it.
sbe::CommandHeader HeaderOfStep(std::span<std::byte> command) {
  return Decode<sbe::SessionStep>(command).header();
}

bool IsMassCancel(const SessionStep& step) {
  return step.kind == StepKind::EXECUTE &&
         ReadMessageHeader(step.payload).template_id == sbe::CancelAll::sbeTemplateId();
}

}  // namespace

void StepSubmitter::Submit(SessionStep step) {
  is_leaving_ = is_leaving_ || (step.kind == StepKind::CLOSE && step.number == 0);
  if (is_closed_) {
    return;
  }
  is_closed_ = step.kind == StepKind::CLOSE;
  step.connection = connection_;
  std::array<std::byte, limits::kMaxCommandBytes> buffer;
  const std::span<std::byte> command = EncodeSessionStep(step, buffer);
  if (!backlog_.empty() || !Write(command)) {
    backlog_.emplace_back(command.begin(), command.end());
  }
}

void StepSubmitter::Submit(SessionStep step, const SessionNote& note) {
  static_assert(kMaxSessionNameBytes + kMaxNoteBytes <= kMaxStepDataBytes);
  std::array<std::byte, kMaxNoteBytes> buffer;
  step.note = EncodeSessionNote(note, buffer);
  Submit(step);
}

bool StepSubmitter::Retry() {
  while (!backlog_.empty() && Write(backlog_.front())) {
    backlog_.pop_front();
  }
  return backlog_.empty();
}

void StepSubmitter::Abandon() {
  is_closed_ = true;
  backlog_.clear();
  sent_.Clear();
}

bool StepSubmitter::Write(std::span<std::byte> command) {
  fetches_funds_ =
      fetches_funds_ || CanFetchFunds(services_.partition, services_.reference.rules());
  if (fetches_funds_) {
    return WriteAndCopy(command);
  }
  sent_.NoteTime(services_.wall_ns);
  return services_.Submit(command, origin_);
}

bool StepSubmitter::WriteAndCopy(std::span<std::byte> command) {
  const SessionStep step = DecodeSessionStep(command);
  bool may_wait = step.kind == StepKind::EXECUTE && step.number != 0 && !is_leaving_ &&
                  MayLackFunds(step.payload);
  if (!sent_.empty()) {
    // The engine would not refuse these steps, so they could overtake an order that lacks funds.
    if (step.number == 0 || step.kind == StepKind::OPEN || sent_.all().size() >= window_) {
      return false;
    }
  } else if (wait_ && may_wait) {
    const FundsWait::Progress progress = wait_->Check(services_.wall_ns);
    if (progress == FundsWait::Progress::kUnderWay) {
      return false;
    }
    may_wait = progress == FundsWait::Progress::kArrived;
  }
  Origin from = origin_;
  from.flags |= may_wait ? kCommandMayTransfer : std::uint16_t{0};
  from.flags |= HeaderOfStep(command).requestIdHigh() != 0 ? kCommandHasWaited : std::uint16_t{0};
  if (!services_.Submit(command, from, sent_.NextStamp(services_.wall_ns))) {
    return false;
  }
  if (may_wait || !sent_.empty()) {
    sent_.Add(command).may_wait = may_wait;
  } else {
    wait_.reset();
  }
  return true;
}

bool StepSubmitter::OnEvent(const PrivateEvent& event) {
  const std::int64_t stamp = CommandStampOf(event);
  if (stamp != 0 && stamp <= taken_back_stamp_) {
    return event.template_id == sbe::SessionEvent::sbeTemplateId() &&
           DecodeSessionEvent(event.message()).kind == SessionEventKind::REFUSED;
  }
  if (sent_.SkipTo(stamp) != nullptr) {
    if (event.template_id == sbe::FundsMissing::sbeTemplateId()) {
      if (!wait_) {
        wait_.emplace(services_.partition->shortfalls(), services_.wall_ns);
      }
      wait_->Ask(event.message(), services_.wall_ns);
      TakeBackSent(CommandPlace(event.position, event.command_index));
      return true;
    }
    wait_.reset();
    sent_.RemoveFirst();
    ++window_;
  }
  while (!sent_.empty() && !sent_.all().front().may_wait) {
    sent_.RemoveFirst();
  }
  return false;
}

void StepSubmitter::TakeBackSent(std::uint64_t shortfall_place) {
  taken_back_stamp_ = sent_.all().back().stamp;
  for (const auto& step : std::views::reverse(sent_.all())) {
    backlog_.push_front(step.bytes);
  }
  sent_.Clear();
  window_ = 1;
  for (std::vector<std::byte>& command : backlog_) {
    // The session's own mass cancel must not end the orders behind it. A marked step means that an
    // earlier shortfall has marked the rest.
    if (IsMassCancel(DecodeSessionStep(command)) || HeaderOfStep(command).requestIdHigh() != 0) {
      break;
    }
    HeaderOfStep(command).requestIdHigh(shortfall_place);
  }
}

}  // namespace lockstep::fix
