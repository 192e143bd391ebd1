// One line of text for each message: for scenarios, logs, `lockstep inspect` and failed tests.
//
// Grammar: `word item…`
// - The word names the message: new, cancel, report, trade …
// - An item is `key=value`. For enums whose values are clear without a key (side, order type, time
//   in force, exec type …) it is only the value.
// - Fields that are zero or empty are left out; the others have a fixed order.
// - Numbers are decimal and may have `_` between digits. Enum values are the schema's in lower
//   case, or a number.
// - In text, spaces, `%` and everything that is not printable ASCII are written as %XX.
// - A request id is `low`, or `high:low`.
//
// Example: new account=1 symbol=1 buy limit price=100 qty=5 gtc id=a
//
// A message whose bytes do not have the shape of its template becomes `raw hex=…`, which can be
// read back too.
// Threads: any; the functions have no state.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// The line for one command, event, query or answer (with its message header). Never fails: see
// `raw` above.
[[nodiscard]] std::string ToText(std::span<const std::byte> message);

// The bytes of one message (with its message header) for its line. Fields that the line does not
// name are zero. Made for commands, but reads every message that ToText writes. kInvalidArgument
// names the word that it did not understand.
[[nodiscard]] Result<std::vector<std::byte>> CommandFromText(std::string_view line);

// Compares only the fields that the line names. Empty: they are all equal; otherwise a sentence
// about the first difference. kInvalidArgument: the line itself is wrong.
[[nodiscard]] Result<std::string> DifferenceFromText(std::string_view line,
                                                     std::span<const std::byte> message);

}  // namespace lockstep
