// Reads a MarketDataRequest (V) or a SecurityStatusRequest (e), and writes its refusal.
//
// Threads: the loop thread.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/market/market_view.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {

struct Services;

// The values of SubscriptionRequestType (263).
inline constexpr char kSnapshotOnly = '0';
inline constexpr char kUnsubscribe = '2';

// The values of MDReqRejReason (281).
enum class MarketRejectReason : char {
  kNone = 0,
  kUnknownSymbol = '0',
  kDuplicateRequestId = '1',
  kTooManySubscriptions = '2',
  kDepth = '5',
  kUpdateType = '6',
  kAggregatedBook = '7',
  kEntryType = '8',
};

struct MarketRefusal {
  MarketRejectReason reason;
  int code;  // for Binance's dialect
  std::string text;
};

// The client wants one subscription for each combination of a symbol and an element of `terms`.
struct MarketRequest {
  std::vector<const SymbolInfo*> symbols;
  std::vector<ViewTerms> terms;
};

// Finds a symbol that this cluster serves. Binance's dialect knows only spot symbols.
[[nodiscard]] std::expected<const SymbolInfo*, MarketRefusal> FindMarketSymbol(
    std::string_view name, Dialect dialect, const Services& services);

// `message` has passed Validate, and asks for a snapshot or a subscription.
[[nodiscard]] std::expected<MarketRequest, MarketRefusal> ReadMarketRequest(
    const Message& message, Dialect dialect, const Services& services);

[[nodiscard]] std::expected<MarketRequest, MarketRefusal> ReadStatusRequest(
    const Message& message, const Services& services);

// Begins a BusinessMessageReject (j) of a SecurityStatusRequest.
void WriteStatusRefusal(MessageWriter& writer, const Message& request,
                        const MarketRefusal& refusal);

void WriteMarketRefusal(MessageWriter& writer, std::string_view request_id,
                        const MarketRefusal& refusal);

}  // namespace lockstep::fix
