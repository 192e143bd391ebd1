#include "market_data/streams/stream_name.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <utility>

#include "base/ascii.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kFastNs = 100 * kNsPerMs;
constexpr std::int64_t kKlineNs = 2 * kNsPerSecond;

struct NamedKind {
  std::string_view text;
  StreamKind kind;
  std::int64_t period_ns;
  std::uint32_t levels = 0;
};

// The part after the symbol and "@". It must match exactly, so each variant has its own line.
constexpr std::array kSymbolStreams = {
    NamedKind{"trade", StreamKind::kTrade, 0},
    NamedKind{"aggTrade", StreamKind::kAggregateTrade, 0},
    NamedKind{"bookTicker", StreamKind::kBookTicker, 0},
    NamedKind{"ticker", StreamKind::kTicker, kNsPerSecond},
    NamedKind{"miniTicker", StreamKind::kMiniTicker, kNsPerSecond},
    NamedKind{"avgPrice", StreamKind::kAveragePrice, kNsPerSecond},
    NamedKind{"depth", StreamKind::kDiffDepth, kNsPerSecond},
    NamedKind{"depth@1000ms", StreamKind::kDiffDepth, kNsPerSecond},
    NamedKind{"depth@100ms", StreamKind::kDiffDepth, kFastNs},
    NamedKind{"depth5", StreamKind::kPartialDepth, kNsPerSecond, 5},
    NamedKind{"depth5@1000ms", StreamKind::kPartialDepth, kNsPerSecond, 5},
    NamedKind{"depth5@100ms", StreamKind::kPartialDepth, kFastNs, 5},
    NamedKind{"depth10", StreamKind::kPartialDepth, kNsPerSecond, 10},
    NamedKind{"depth10@1000ms", StreamKind::kPartialDepth, kNsPerSecond, 10},
    NamedKind{"depth10@100ms", StreamKind::kPartialDepth, kFastNs, 10},
    NamedKind{"depth20", StreamKind::kPartialDepth, kNsPerSecond, 20},
    NamedKind{"depth20@1000ms", StreamKind::kPartialDepth, kNsPerSecond, 20},
    NamedKind{"depth20@100ms", StreamKind::kPartialDepth, kFastNs, 20},
};

constexpr std::int64_t kQuarterNs = 250 * kNsPerMs;
constexpr std::int64_t kHalfNs = 500 * kNsPerMs;
constexpr std::int64_t kSlowMarkNs = 3 * kNsPerSecond;
constexpr std::array kContractStreams = {
    NamedKind{"depth@250ms", StreamKind::kDiffDepth, kQuarterNs},
    NamedKind{"depth@500ms", StreamKind::kDiffDepth, kHalfNs},
    NamedKind{"depth5@250ms", StreamKind::kPartialDepth, kQuarterNs, 5},
    NamedKind{"depth5@500ms", StreamKind::kPartialDepth, kHalfNs, 5},
    NamedKind{"depth10@250ms", StreamKind::kPartialDepth, kQuarterNs, 10},
    NamedKind{"depth10@500ms", StreamKind::kPartialDepth, kHalfNs, 10},
    NamedKind{"depth20@250ms", StreamKind::kPartialDepth, kQuarterNs, 20},
    NamedKind{"depth20@500ms", StreamKind::kPartialDepth, kHalfNs, 20},
    NamedKind{"markPrice", StreamKind::kMark, kSlowMarkNs},
    NamedKind{"markPrice@1s", StreamKind::kMark, kNsPerSecond},
    NamedKind{"forceOrder", StreamKind::kForcedOrder, kNsPerSecond},
};
// These are complete stream names.
constexpr std::array kAllContractStreams = {
    NamedKind{"!markPrice@arr", StreamKind::kMark, kSlowMarkNs},
    NamedKind{"!markPrice@arr@1s", StreamKind::kMark, kNsPerSecond},
    NamedKind{"!forceOrder@arr", StreamKind::kForcedOrder, kNsPerSecond},
    NamedKind{"!miniTicker.p@arr", StreamKind::kAllMiniTickers, kNsPerSecond},
};

std::optional<StreamKey> FindNamed(std::span<const NamedKind> streams, std::string_view text,
                                   std::string_view symbol) {
  const auto named = std::ranges::find(streams, text, &NamedKind::text);
  if (named == streams.end()) {
    return std::nullopt;
  }
  return StreamKey{.kind = named->kind,
                   .symbol = std::string(symbol),
                   .period_ns = named->period_ns,
                   .levels = named->levels,
                   .of_contracts = symbol.empty()};
}

constexpr std::string_view kKlinePrefix = "kline_";
constexpr std::string_view kTradeTopic = "/topic/market/trade/";
constexpr std::string_view kDepthTopic = "/topic/market/depth/";
constexpr std::string_view kAuctionTopic = "/topic/market/auction/";

std::optional<StreamKey> ParseTopic(std::string_view name) {
  for (const auto& [prefix, kind] :
       {std::pair{kTradeTopic, StreamKind::kTrade}, std::pair{kDepthTopic, StreamKind::kDiffDepth},
        std::pair{kAuctionTopic, StreamKind::kAuction}}) {
    if (name.starts_with(prefix) && name.size() > prefix.size()) {
      return StreamKey{.kind = kind, .symbol = LowerCase(name.substr(prefix.size()))};
    }
  }
  return std::nullopt;
}

std::optional<StreamKey> ParseKline(std::string_view symbol, std::string_view interval_text) {
  const std::optional<CandleInterval> interval = ParseCandleInterval(interval_text);
  if (!interval.has_value()) {
    return std::nullopt;
  }
  return StreamKey{.kind = StreamKind::kKline,
                   .symbol = std::string(symbol),
                   .period_ns = *interval == CandleInterval::k1s ? kNsPerSecond : kKlineNs,
                   .interval = *interval};
}

}  // namespace

std::optional<StreamKey> ParseStreamName(std::string_view name) {
  if (name.starts_with('/')) {
    return ParseTopic(name);
  }
  if (name == "!miniTicker@arr" || name == "!miniTicker@arr@1000ms") {
    return StreamKey{.kind = StreamKind::kAllMiniTickers, .symbol = {}, .period_ns = kNsPerSecond};
  }
  if (auto of_all = FindNamed(kAllContractStreams, name, {})) {
    return of_all;
  }
  const std::size_t at = name.find('@');
  if (at == 0 || at == std::string_view::npos) {
    return std::nullopt;
  }
  const std::string_view symbol = name.substr(0, at);
  const std::string_view rest = name.substr(at + 1);
  if (symbol != LowerCase(symbol)) {
    return std::nullopt;
  }
  if (rest.starts_with(kKlinePrefix)) {
    return ParseKline(symbol, rest.substr(kKlinePrefix.size()));
  }
  const auto key = FindNamed(kSymbolStreams, rest, symbol);
  return !key && symbol.ends_with(".p") ? FindNamed(kContractStreams, rest, symbol) : key;
}

}  // namespace lockstep
