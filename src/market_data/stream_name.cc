#include "market_data/stream_name.h"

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
constexpr std::int64_t kSlowNs = 3 * kNsPerSecond;

struct NamedKind {
  std::string_view text;
  StreamKind kind;
  std::int64_t period_ns;
  std::uint32_t levels = 0;
  std::int64_t window_minutes = 0;
};

// The part after the symbol and "@". It must match exactly, so each variant has its own line.
constexpr std::array kSymbolStreams = {
    NamedKind{"trade", StreamKind::kTrade, 0},
    NamedKind{"aggTrade", StreamKind::kAggregateTrade, 0},
    NamedKind{"bookTicker", StreamKind::kBookTicker, 0},
    NamedKind{"ticker", StreamKind::kTicker, kNsPerSecond},
    NamedKind{"miniTicker", StreamKind::kMiniTicker, kNsPerSecond},
    NamedKind{"ticker_1h", StreamKind::kWindowTicker, kNsPerSecond, 0, 60},
    NamedKind{"ticker_4h", StreamKind::kWindowTicker, kNsPerSecond, 0, 240},
    NamedKind{"ticker_1d", StreamKind::kWindowTicker, kNsPerSecond, 0, 1'440},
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
// These are complete stream names.
constexpr std::array kAllSymbolStreams = {
    NamedKind{"!miniTicker@arr", StreamKind::kMiniTicker, kNsPerSecond},
    NamedKind{"!miniTicker@arr@1000ms", StreamKind::kMiniTicker, kNsPerSecond},
    NamedKind{"!miniTicker@arr@3000ms", StreamKind::kMiniTicker, kSlowNs},
    NamedKind{"!ticker@arr", StreamKind::kTicker, kNsPerSecond},
    NamedKind{"!ticker_1h@arr", StreamKind::kWindowTicker, kNsPerSecond, 0, 60},
    NamedKind{"!ticker_4h@arr", StreamKind::kWindowTicker, kNsPerSecond, 0, 240},
    NamedKind{"!ticker_1d@arr", StreamKind::kWindowTicker, kNsPerSecond, 0, 1'440},
};

constexpr std::int64_t kQuarterNs = 250 * kNsPerMs;
constexpr std::int64_t kHalfNs = 500 * kNsPerMs;
constexpr std::array kContractStreams = {
    NamedKind{"depth", StreamKind::kDiffDepth, kQuarterNs},
    NamedKind{"depth5", StreamKind::kPartialDepth, kQuarterNs, 5},
    NamedKind{"depth10", StreamKind::kPartialDepth, kQuarterNs, 10},
    NamedKind{"depth20", StreamKind::kPartialDepth, kQuarterNs, 20},
    NamedKind{"depth@0ms", StreamKind::kDiffDepth, 0},
    NamedKind{"depth5@0ms", StreamKind::kPartialDepth, 0, 5},
    NamedKind{"depth10@0ms", StreamKind::kPartialDepth, 0, 10},
    NamedKind{"depth20@0ms", StreamKind::kPartialDepth, 0, 20},
    NamedKind{"depth@250ms", StreamKind::kDiffDepth, kQuarterNs},
    NamedKind{"depth@500ms", StreamKind::kDiffDepth, kHalfNs},
    NamedKind{"depth5@250ms", StreamKind::kPartialDepth, kQuarterNs, 5},
    NamedKind{"depth5@500ms", StreamKind::kPartialDepth, kHalfNs, 5},
    NamedKind{"depth10@250ms", StreamKind::kPartialDepth, kQuarterNs, 10},
    NamedKind{"depth10@500ms", StreamKind::kPartialDepth, kHalfNs, 10},
    NamedKind{"depth20@250ms", StreamKind::kPartialDepth, kQuarterNs, 20},
    NamedKind{"depth20@500ms", StreamKind::kPartialDepth, kHalfNs, 20},
    // There are no retail price improvement orders, so the book with them is the ordinary book.
    NamedKind{"rpiDepth@500ms", StreamKind::kDiffDepth, kHalfNs},
    NamedKind{"markPrice", StreamKind::kMark, kSlowNs},
    NamedKind{"markPrice@3s", StreamKind::kMark, kSlowNs},
    NamedKind{"markPrice@1s", StreamKind::kMark, kNsPerSecond},
    NamedKind{"forceOrder", StreamKind::kForcedOrder, kNsPerSecond},
};
// These are complete stream names.
constexpr std::array kAllContractStreams = {
    NamedKind{"!markPrice@arr", StreamKind::kMark, kSlowNs},
    NamedKind{"!markPrice@arr@3s", StreamKind::kMark, kSlowNs},
    NamedKind{"!markPrice@arr@1s", StreamKind::kMark, kNsPerSecond},
    NamedKind{"!forceOrder@arr", StreamKind::kForcedOrder, kNsPerSecond},
    NamedKind{"!miniTicker.p@arr", StreamKind::kMiniTicker, kNsPerSecond},
    NamedKind{"!ticker.p@arr", StreamKind::kTicker, kNsPerSecond},
    NamedKind{"!bookTicker.p@arr", StreamKind::kBookTicker, kNsPerSecond},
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
                   .window_minutes = named->window_minutes};
}

constexpr std::string_view kKlinePrefix = "kline_";
constexpr std::string_view kContinuousPrefix = "continuousKline_";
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

// Whether the candles of `interval` start at the same instants in UTC+8 as in UTC.
bool DividesEightHours(CandleInterval interval) {
  return interval <= CandleInterval::k8h && interval != CandleInterval::k6h;
}

std::optional<StreamKey> ParseKline(std::string_view symbol, std::string_view interval_text) {
  constexpr std::string_view kOffset = "@+08:00";
  const bool has_offset = interval_text.ends_with(kOffset);
  interval_text.remove_suffix(has_offset ? kOffset.size() : 0);
  const std::optional<CandleInterval> interval = ParseCandleInterval(interval_text);
  if (!interval.has_value() || (has_offset && !DividesEightHours(*interval))) {
    return std::nullopt;
  }
  return StreamKey{.kind = StreamKind::kKline,
                   .symbol = std::string(symbol),
                   .period_ns = *interval == CandleInterval::k1s ? kNsPerSecond : kKlineNs,
                   .interval = *interval};
}

// Parses the streams that only a contract has.
std::optional<StreamKey> ParseContractStream(std::string_view symbol, std::string_view text) {
  if (!text.starts_with(kContinuousPrefix)) {
    return FindNamed(kContractStreams, text, symbol);
  }
  const auto interval = ParseCandleInterval(text.substr(kContinuousPrefix.size()));
  if (!interval.has_value()) {
    return std::nullopt;
  }
  return StreamKey{.kind = StreamKind::kContinuousKline,
                   .symbol = std::string(symbol),
                   .period_ns = kQuarterNs,
                   .interval = *interval};
}

}  // namespace

std::optional<StreamKey> ParseStreamName(std::string_view name) {
  if (name.starts_with('/')) {
    return ParseTopic(name);
  }
  if (auto of_all = FindNamed(kAllContractStreams, name, {})) {
    of_all->of_contracts = true;
    return of_all;
  }
  if (name.starts_with('!')) {
    return FindNamed(kAllSymbolStreams, name, {});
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
  const auto key = symbol.ends_with(".p") ? ParseContractStream(symbol, rest) : std::nullopt;
  return key ? key : FindNamed(kSymbolStreams, rest, symbol);
}

}  // namespace lockstep
