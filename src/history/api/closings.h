// Presents a position that was closed without an order as Binance does: as a filled order with one
// trade.
//
// The order's id is derived from the event alone, so every node and the user data stream agree on
// it. The id is even, lies between 2^52 and 2^53, and encodes the second of the closing. When a
// client asks for the next page with id + 1, history resumes at that time, even though the ids of
// later ordinary orders are smaller.
// Since rules 9, the engine gives the trade an ordinary trade id. An older trade has the order's id.
// Threads: pure.
#pragma once

#include <cstdint>

#include "base/strong_id.h"
#include "history/api/history.h"

namespace lockstep {

// `number` tells apart the closings of one log entry. Two closings of different entries within one
// second get the same id with a probability of 2^-19.
[[nodiscard]] std::uint64_t ClosingIdOf(std::int64_t time_ns, std::int64_t log_position,
                                        std::uint64_t number);
[[nodiscard]] bool IsClosingId(std::uint64_t id);
// The start of the second that `id` contains. Requires IsClosingId(id).
[[nodiscard]] std::int64_t SecondOfClosingNs(std::uint64_t id);

// Binance clients recognise the kind of closing by the order's client id.
[[nodiscard]] StoredOrder OrderOfClosing(AccountId account, const StoredClosing& closing);
// The fill has no price in ticks, because a closing's price can lie between two ticks.
[[nodiscard]] StoredFill FillOfClosing(AccountId account, const StoredClosing& closing);

}  // namespace lockstep
