// DATA/loss-note: the cause of a loss and its position, such as "PROMOTION 17248". Seeds carry it.
//
// Threads: one per directory.
#pragma once

#include <string>

#include "base/status.h"
#include "protocol/timeline/loss_note.h"

namespace lockstep {

// Without the file, the cause is kNone. kCorruption, kIoError.
[[nodiscard]] Result<LossNote> ReadLossNote(const std::string& directory);
// Atomic and durable. kIoError.
[[nodiscard]] Status WriteLossNote(const std::string& directory, const LossNote& loss);

}  // namespace lockstep
