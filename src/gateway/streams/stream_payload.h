// Converts the feed's JSON messages for clients that need them in another form.
//
// Threads: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

// Splits an all-symbols message into its objects, which contain no nested objects and no braces in
// strings.
[[nodiscard]] std::vector<std::string_view> SplitTickerArray(std::string_view array);

// Returns a spot message with its times in microseconds. Their resolution stays one millisecond.
[[nodiscard]] std::string WithMicroseconds(std::string_view payload);

}  // namespace lockstep
