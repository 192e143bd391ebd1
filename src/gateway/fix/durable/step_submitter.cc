#include "gateway/fix/durable/step_submitter.h"

#include <array>
#include <cstddef>
#include <span>

#include "base/limits.h"
#include "gateway/fix/durable/session_note.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

void StepSubmitter::Submit(SessionStep step) {
  if (is_closed_) {
    return;
  }
  is_closed_ = step.kind == StepKind::CLOSE;
  step.connection = connection_;
  std::array<std::byte, limits::kMaxCommandBytes> buffer;
  const std::span<std::byte> command = EncodeSessionStep(step, buffer);
  if (!backlog_.empty() || !services_.Submit(command, origin_)) {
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
  while (!backlog_.empty() && services_.Submit(backlog_.front(), origin_)) {
    backlog_.pop_front();
  }
  return backlog_.empty();
}

void StepSubmitter::Abandon() {
  is_closed_ = true;
  backlog_.clear();
}

}  // namespace lockstep::fix
