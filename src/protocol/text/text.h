// A one-line text form of every message, for scenarios, logs, `lockstep inspect` and test failures.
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
// A malformed message becomes `raw hex=…`, which can be parsed back too.
// Threads: any; the functions are stateless.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// Formats a command, event, query or response (with its message header). Never fails: see `raw`.
[[nodiscard]] std::string ToText(std::span<const std::byte> message);

// Parses a line into one message (with its message header). Omitted fields are zero. Intended for
// commands, but accepts everything that ToText writes. kInvalidArgument names the offending word.
[[nodiscard]] Result<std::vector<std::byte>> CommandFromText(std::string_view line);

// Compares only the fields that the line names. Returns a description of the first difference, or
// an empty string if all match. kInvalidArgument: the line itself is invalid.
[[nodiscard]] Result<std::string> DifferenceFromText(std::string_view line,
                                                     std::span<const std::byte> message);

}  // namespace lockstep
