#include "gateway/fix/market/market_request.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/routing/partition_map.h"
#include "client/routing/partition_view.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/market/market_entries.h"
#include "gateway/fix/market/market_view.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/rejection.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {
namespace {

constexpr std::size_t kMaxRequestIdBytes = 64;  // each update repeats the id
constexpr std::int64_t kFullRefresh = 0;        // MDUpdateType
constexpr std::int64_t kMaxBinanceDepth = 5'000;
// Each update compares the best levels, and a full refresh also writes them.
constexpr std::int64_t kMaxTopChangesDepth = 1'000;
constexpr std::int64_t kMaxTopSnapshotsDepth = 100;

std::unexpected<MarketRefusal> Refusal(MarketRejectReason reason, int code, std::string text) {
  return std::unexpected(MarketRefusal{reason, code, std::move(text)});
}

bool WantsFullRefresh(const Message& message) {
  return message.Int(tag::kMdUpdateType) == kFullRefresh &&
         message.Char(tag::kSubscriptionRequestType) != kSnapshotOnly;
}

std::expected<ViewTerms, MarketRefusal> ReadBookTerms(const Message& message, Dialect dialect,
                                                      BookScope scope) {
  if (message.Has(tag::kAggregatedBook) && !message.Flag(tag::kAggregatedBook)) {
    return Refusal(MarketRejectReason::kAggregatedBook, binance_code::kInvalidValue,
                   "AggregatedBook (266) must be Y.");
  }
  if (dialect == Dialect::kBinance && scope.has_bids != scope.has_offers) {
    return Refusal(MarketRejectReason::kEntryType, binance_code::kBadCombination,
                   "Request bids and offers together.");
  }
  const std::int64_t depth = message.Int(tag::kMarketDepth).value_or(-1);
  ViewKind kind = ViewKind::kTopChanges;
  std::int64_t max_depth = kMaxTopChangesDepth;
  std::string_view alternative;
  if (dialect == Dialect::kBinance) {
    kind = depth == 1 ? ViewKind::kTopChanges : ViewKind::kAllChanges;
    max_depth = kMaxBinanceDepth;
  } else if (WantsFullRefresh(message)) {
    kind = ViewKind::kTopSnapshots;
    max_depth = kMaxTopSnapshotsDepth;
    alternative = ", or MDUpdateType (265) must be 1";
  } else if (depth == 0) {
    return ViewTerms{dialect, ViewKind::kAllChanges, scope};
  } else {
    alternative = ", or 0 for the whole book";
  }
  if (depth < 1 || depth > max_depth) {
    return Refusal(
        MarketRejectReason::kDepth, binance_code::kInvalidValue,
        "MarketDepth (264) must be 1 to " + std::to_string(max_depth).append(alternative) + ".");
  }
  scope.depth = static_cast<std::size_t>(depth);
  return ViewTerms{dialect, kind, scope};
}

ViewTerms ReadPriceTerms(const Message& message, std::string_view types) {
  const bool wants_snapshots =
      WantsFullRefresh(message) || message.Char(tag::kSubscriptionRequestType) == kSnapshotOnly;
  return {.kind = wants_snapshots ? ViewKind::kPriceSnapshots : ViewKind::kPriceUpdates,
          .has_index = types.contains(kIndexEntry),
          .has_mark = types.contains(kMarkEntry)};
}

std::expected<std::vector<ViewTerms>, MarketRefusal> ReadTerms(const Message& message,
                                                               Dialect dialect) {
  constexpr auto kBadType = MarketRejectReason::kEntryType;
  std::string types;
  for (const Fields entry : message.Group(tag::kNoMdEntryTypes)) {
    const char type = entry.Char(tag::kMdEntryType);
    const bool is_standard = dialect == Dialect::kStandard;
    const bool is_price = is_standard && (type == kIndexEntry || type == kMarkEntry);
    if (type != kBidEntry && type != kOfferEntry && type != kTradeEntry && !is_price) {
      return Refusal(kBadType, binance_code::kInvalidValue,
                     is_standard ? "MDEntryType (269) must be 0, 1, 2, 3 or 6."
                                 : "MDEntryType (269) must be 0, 1 or 2.");
    }
    if (types.contains(type)) {
      return Refusal(kBadType, binance_code::kDuplicateEntries,
                     "An MDEntryType (269) is repeated.");
    }
    types += type;
  }
  if (types.empty()) {
    return Refusal(kBadType, binance_code::kMissingField, "The request has no MDEntryType (269).");
  }
  std::vector<ViewTerms> terms;
  if (types.contains(kTradeEntry)) {
    if (message.Char(tag::kSubscriptionRequestType) == kSnapshotOnly) {
      return Refusal(kBadType, binance_code::kBadCombination, "Trades have no snapshot.");
    }
    if (WantsFullRefresh(message)) {
      return Refusal(MarketRejectReason::kUpdateType, binance_code::kBadCombination,
                     "MDUpdateType (265) must be 1 for trades.");
    }
    terms.push_back({.dialect = dialect, .kind = ViewKind::kTrades});
  }
  const BookScope scope{.has_bids = types.contains(kBidEntry),
                        .has_offers = types.contains(kOfferEntry)};
  if (scope.has_bids || scope.has_offers) {
    const auto book = ReadBookTerms(message, dialect, scope);
    if (!book) {
      return std::unexpected(book.error());
    }
    terms.push_back(*book);
  }
  if (const ViewTerms prices = ReadPriceTerms(message, types); prices.HasPrices()) {
    // A snapshot of the prices would replace the book of the same request.
    if (prices.kind == ViewKind::kPriceSnapshots && !terms.empty()) {
      return Refusal(kBadType, binance_code::kBadCombination,
                     "Request snapshots of the book and of MDEntryType (269) 3 or 6 separately.");
    }
    terms.push_back(prices);
  }
  return terms;
}

}  // namespace

std::expected<const SymbolInfo*, MarketRefusal> FindMarketSymbol(std::string_view name,
                                                                 Dialect dialect,
                                                                 const Services& services) {
  using Place = PartitionView::Place;
  const auto found = services.partition != nullptr ? services.partition->Find(name)
                                                   : PartitionView::Found{.place = Place::kHere};
  if (found.place == Place::kNoMap) {
    return Refusal(MarketRejectReason::kNone, binance_code::kNotServedHere,
                   "The cluster that trades this symbol is not known yet. Retry the request.");
  }
  if (found.place == Place::kElsewhere) {
    std::string text = std::string(name) + " trades on cluster " + found.cluster->name + ":";
    for (const PartitionNode& node : found.cluster->nodes) {
      text.append(" ").append(node.rest);
    }
    return Refusal(MarketRejectReason::kUnknownSymbol, binance_code::kNotServedHere,
                   std::move(text));
  }
  const SymbolInfo* const symbol = services.reference.FindSymbol(name);
  if (found.place == Place::kNowhere || symbol == nullptr ||
      (symbol->perpetual && dialect == Dialect::kBinance)) {
    return Refusal(MarketRejectReason::kUnknownSymbol, binance_code::kBadSymbol, "Invalid symbol.");
  }
  return symbol;
}

std::expected<MarketRequest, MarketRefusal> ReadMarketRequest(const Message& message,
                                                              Dialect dialect,
                                                              const Services& services) {
  if (message.Text(tag::kMdReqId).size() > kMaxRequestIdBytes) {
    return Refusal(MarketRejectReason::kNone, binance_code::kIllegalCharacters,
                   "MDReqID (262) is too long.");
  }
  auto terms = ReadTerms(message, dialect);
  if (!terms) {
    return std::unexpected(terms.error());
  }
  MarketRequest request{.symbols = {}, .terms = std::move(*terms)};
  for (const Fields entry : message.Group(tag::kNoRelatedSym)) {
    const auto symbol = FindMarketSymbol(entry.Text(tag::kSymbol), dialect, services);
    if (!symbol) {
      return std::unexpected(symbol.error());
    }
    if (std::ranges::count(request.symbols, *symbol) != 0) {
      return Refusal(MarketRejectReason::kNone, binance_code::kDuplicateEntries,
                     "A Symbol (55) is repeated.");
    }
    if (!(*symbol)->perpetual && std::ranges::any_of(request.terms, &ViewTerms::HasPrices)) {
      return Refusal(MarketRejectReason::kEntryType, binance_code::kBadCombination,
                     "Only a perpetual contract has an index and a mark price.");
    }
    request.symbols.push_back(*symbol);
  }
  if (request.symbols.empty()) {
    return Refusal(MarketRejectReason::kUnknownSymbol, binance_code::kMissingField,
                   "The request has no Symbol (55).");
  }
  return request;
}

std::expected<MarketRequest, MarketRefusal> ReadStatusRequest(const Message& message,
                                                              const Services& services) {
  if (message.Text(tag::kSecurityStatusReqId).size() > kMaxRequestIdBytes) {
    return Refusal(MarketRejectReason::kNone, binance_code::kIllegalCharacters,
                   "SecurityStatusReqID (324) is too long.");
  }
  if (!message.Has(tag::kSymbol)) {
    return Refusal(MarketRejectReason::kNone, binance_code::kMissingField,
                   "The request has no Symbol (55).");
  }
  const auto symbol = FindMarketSymbol(message.Text(tag::kSymbol), Dialect::kStandard, services);
  if (!symbol) {
    return std::unexpected(symbol.error());
  }
  return MarketRequest{.symbols = {*symbol}, .terms = {{.kind = ViewKind::kStatus}}};
}

void WriteStatusRefusal(MessageWriter& writer, const Message& request,
                        const MarketRefusal& refusal) {
  // The values of BusinessRejectReason (380).
  enum class Cause : std::uint8_t { kOther = 0, kUnknownId = 1, kUnavailable = 4, kNoField = 5 };
  Cause cause = Cause::kOther;
  if (request.Char(tag::kSubscriptionRequestType) == kUnsubscribe) {
    cause = Cause::kUnknownId;
  } else if (refusal.code == binance_code::kNotServedHere) {
    cause = Cause::kUnavailable;
  } else if (refusal.code == binance_code::kMissingField) {
    cause = Cause::kNoField;
  }
  writer.Begin(MsgType::kBusinessMessageReject)
      .Text(tag::kRefSeqNum, request.Text(tag::kMsgSeqNum))
      .Text(tag::kRefMsgType, request.Text(tag::kMsgType))
      .Text(tag::kBusinessRejectRefId, request.Text(tag::kSecurityStatusReqId))
      .Int(tag::kBusinessRejectReason, std::to_underlying(cause))
      .Text(tag::kText, refusal.text);
}

void WriteMarketRefusal(MessageWriter& writer, std::string_view request_id,
                        const MarketRefusal& refusal) {
  const bool is_standard = writer.dialect() == Dialect::kStandard;
  writer.Begin(MsgType::kMarketDataRequestReject).Text(tag::kMdReqId, request_id);
  // Binance's dictionary has only these two reasons.
  if (is_standard || refusal.reason == MarketRejectReason::kDuplicateRequestId ||
      refusal.reason == MarketRejectReason::kTooManySubscriptions) {
    writer.Char(tag::kMdReqRejReason, std::to_underlying(refusal.reason));
  }
  if (!is_standard) {
    writer.Int(tag::kErrorCode, refusal.code);
  }
  writer.Text(tag::kText, refusal.text);
}

}  // namespace lockstep::fix
