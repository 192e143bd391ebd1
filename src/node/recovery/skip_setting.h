// Checks the settings skip_entry and halt_at_entry before the log is replayed.
// sequencer/skip/fatal_entry.h does the skip.
#pragma once

#include <cstdint>

#include "auth/audit/audit_log.h"
#include "base/status.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// Records the setting in the audit log. kInvalidArgument: history or a snapshot shows that the
// entry has been executed, for example by an earlier version of the program.
[[nodiscard]] Status AdmitSkipSetting(const ExchangeConfig& config, std::int64_t history_position,
                                      AuditLog& audit);

}  // namespace lockstep
