// Encodes the market data messages for subscribers. Each function appends its message with a
// framing header to a buffer that all subscribers share.
//
// A frame is at most limits::kMaxWireMessageBytes long. Longer content is split over several
// messages, and all but the last have more = 1.
// Threads: any, each with its own buffer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/strong_id.h"
#include "market_data/depth_fold.h"
#include "market_data/feed.h"
#include "market_data/resting_orders.h"
#include "market_data/state_fold.h"

namespace lockstep {

using FrameBuffer = std::vector<std::byte>;

// The log position, engine time and symbol to which a message refers.
struct FeedStamp {
  std::int64_t position = 0;
  std::int64_t timestamp_ns = 0;
  SymbolId symbol;
};

// Appends an event from the ring unchanged.
void AppendEvent(FrameBuffer& buffer, std::span<const std::byte> message);

// Appends the levels that changed from `first_update_id` to `last_update_id`. If that takes several
// messages, they share the id range, and each first id is the previous last id + 1. Together they
// form one atomic change of the book (more = 1). Requires at most two changes per id, which is the
// most that a Trade or BookUpdate causes.
void AppendDepthUpdate(FrameBuffer& buffer, const FeedStamp& stamp, std::uint64_t first_update_id,
                       std::uint64_t last_update_id, std::span<const DepthFold::Change> changes);

// Appends the whole book by price, with both ids `update_id`. An empty book yields one message.
void AppendDepthSnapshot(FrameBuffer& buffer, const FeedStamp& stamp, std::uint64_t update_id,
                         const DepthFold& depth);

// Appends the whole book by order: bids, then asks. An empty book yields one message.
void AppendBookSnapshot(FrameBuffer& buffer, const FeedStamp& stamp, std::uint64_t symbol_sequence,
                        std::span<const FoldedOrder> orders);

void AppendStatusUpdate(FrameBuffer& buffer, const FeedStamp& stamp, std::uint64_t symbol_sequence,
                        const TradingState& state);

// Appends the public part of a MarkPrice event, which also describes the insurance fund.
void AppendMarkPriceUpdate(FrameBuffer& buffer, std::span<const std::byte> mark_price);

void AppendSubscribeAck(FrameBuffer& buffer, RequestId request_id, SymbolId symbol, FeedKind kind,
                        bool unsubscribe, std::uint64_t symbol_sequence);

// Appends SessionReject UNKNOWN_SYMBOL, the response to a failed Subscribe.
void AppendUnknownSymbol(FrameBuffer& buffer, RequestId request_id);

}  // namespace lockstep
