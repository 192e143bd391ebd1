// Reads the custody system's payments from a CSV file: "Reconcile" in docs/recover/timelines.md.
#pragma once

#include <string>

#include "base/status.h"
#include "recovery/reconcile/reconciler.h"

namespace lockstep {

// An error names the line and the column. Refuses a file that looks cut off or rounded, unless
// `is_trusted` is set.
[[nodiscard]] Result<CustodyRecord> ReadCustodyRecord(const std::string& path, bool is_trusted);

}  // namespace lockstep
