// The text form of the cursor with which a Coordinator pages through a migrating symbol's rows.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "history/api/history_page.h"

namespace lockstep {

// `process` identifies the reading process. In any other, a kChanges cursor loses its `last` key.
[[nodiscard]] std::string ToText(const ExportCursor& place, std::uint64_t process);
// Accepts the output of ToText or a bare log position. Any other text starts at the first row.
[[nodiscard]] ExportCursor ParseRowsPlace(std::string_view text, std::uint64_t process);

}  // namespace lockstep
