// How far a Coordinator has read the rows of a leaving symbol, as the text that it sends back for the
// next page.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "history/api/history_page.h"

namespace lockstep {

// `process`: of the node that reads. Only there a key among the changes has a meaning.
[[nodiscard]] std::string ToText(const RowsPlace& place, std::uint64_t process);
// With any other text than these, or a position, the reading begins with the first row.
[[nodiscard]] RowsPlace ParseRowsPlace(std::string_view text, std::uint64_t process);

}  // namespace lockstep
