// Reads and changes the numbers in the JSON messages of market streams.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep {

// The first update id of a depth update.
inline constexpr std::string_view kFirstUpdateKey = "\"U\":";
inline constexpr std::string_view kLastUpdateKey = "\"u\":";

// The member whose numbers follow each other without a gap in this stream, such as "\"t\":" for
// "btcusdt@trade". Empty: the stream has none.
[[nodiscard]] std::string_view SequenceKeyOf(std::string_view stream);

// The number of the first member `key`, which stands before any array; 0: there is none.
[[nodiscard]] std::int64_t NumberIn(std::string_view payload, std::string_view key);

// Lets a depth update that begins at or before `last` begin after it. Its levels are whole
// quantities, so nothing is counted twice. Leaves other messages as they are.
void BeginAfter(std::int64_t last, std::string& payload);

}  // namespace lockstep
