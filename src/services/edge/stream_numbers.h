// Reads and rewrites the sequence numbers in market stream JSON messages.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep {

// The first update id of a depth update.
inline constexpr std::string_view kFirstUpdateKey = "\"U\":";
inline constexpr std::string_view kLastUpdateKey = "\"u\":";

// Returns the JSON key of the stream's gapless sequence number, such as "\"t\":" for
// "btcusdt@trade"; empty if the stream has none.
[[nodiscard]] std::string_view SequenceKeyOf(std::string_view stream);

// Returns the value of the first member `key`, which must precede any array; 0 if there is none.
[[nodiscard]] std::int64_t NumberIn(std::string_view payload, std::string_view key);

// Rewrites a depth update that starts at or before `last` to start right after it. Levels carry
// absolute quantities, so nothing is counted twice. Other messages are left unchanged.
void BeginAfter(std::int64_t last, std::string& payload);

}  // namespace lockstep
