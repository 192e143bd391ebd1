#include "gateway/streams/stream_path.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include "base/ascii.h"
#include "base/hex.h"
#include "base/strings.h"
#include "market_data/stream_name.h"

namespace lockstep {
namespace {

constexpr std::string_view kDigits = "0123456789";
constexpr std::string_view kTradeTopic = "/topic/market/trade/";
constexpr std::string_view kDepthTopic = "/topic/market/depth/";
constexpr std::string_view kAuctionTopic = "/topic/market/auction/";

std::string PercentDecoded(std::string_view text) {
  std::string decoded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '%' && i + 2 < text.size()) {
      const int high = HexDigit(text[i + 1]);
      const int low = HexDigit(text[i + 2]);
      if (high >= 0 && low >= 0) {
        decoded += static_cast<char>(high * 16 + low);
        i += 2;
        continue;
      }
    }
    decoded += text[i];
  }
  return decoded;
}

std::string PercentEncoded(std::string_view text) {
  std::string encoded;
  for (const char& letter : text) {
    encoded += IsAlphanumeric(letter) ? std::string(1, letter)
                                      : '%' + HexEncode(std::as_bytes(std::span(&letter, 1)));
  }
  return encoded;
}

void AddName(StreamPath& path, std::string_view name) {
  if (IsListenKey(name)) {
    path.listen_keys.push_back({.key = std::string(name)});
  } else if (name.find_first_not_of(kDigits) != std::string_view::npos) {
    path.names.emplace_back(name);
  }
}

// Removes the path's first segment if it is `segment`.
bool TakeSegment(std::string_view& path, std::string_view segment) {
  path.remove_prefix(std::min(path.find_first_not_of('/'), path.size()));
  const bool is_first = IsAtOrBelow(path, segment);
  path.remove_prefix(is_first ? segment.size() : 0);
  return is_first;
}

void ParseQuery(std::string_view query, StreamPath& path) {
  std::vector<std::string> early_events;  // those that precede the first listenKey
  for (const std::string_view parameter : SplitAt(query, '&')) {
    const std::string_view name = parameter.substr(0, parameter.find('='));
    const std::string value =
        PercentDecoded(parameter.substr(std::min(name.size() + 1, parameter.size())));
    if (name == "streams") {
      for (const std::string_view stream : SplitAt(value, '/')) {
        AddName(path, stream);
      }
    } else if (name == "listenKey") {
      path.listen_keys.push_back({.key = value, .events = std::exchange(early_events, {})});
    } else if (name == "events") {
      auto& events = path.listen_keys.empty() ? early_events : path.listen_keys.back().events;
      for (const std::string_view event : SplitAt(value, '/')) {
        if (!event.empty()) {
          events.emplace_back(event);
        }
      }
    } else if (name == "timeUnit") {
      path.microseconds = !path.of_futures && EqualsIgnoringCase(value, "MICROSECOND");
    }
    path.any_cluster = path.any_cluster || parameter == kAnyClusterParameter;
  }
}

// The feed identifies a contract by its full symbol name.
std::string NameForContract(std::string_view name) {
  constexpr std::string_view kPerpetual = "_perpetual";
  if (name == kAllBookTickers) {
    return "!bookTicker.p@arr";
  }
  const std::size_t at = name.find('@');
  if (at == 0 || at == std::string_view::npos || name.starts_with("!markPrice@") ||
      name.starts_with("!forceOrder@")) {
    return std::string(name);
  }
  std::string_view symbol = name.substr(0, at);
  const std::string_view kind = name.substr(at);
  if (kind.starts_with("@continuousKline_")) {
    if (!symbol.ends_with(kPerpetual) || symbol.ends_with("_tradifi_perpetual")) {
      return std::string(name);  // not a valid feed name: all contracts are ordinary perpetuals
    }
    symbol.remove_suffix(kPerpetual.size());
  }
  return std::string(symbol).append(".p").append(kind);
}

}  // namespace

StreamPath ParseStreamPath(std::string_view path, std::string_view query) {
  StreamPath result;
  const bool has_host_prefix = TakeSegment(path, "fstream");
  result.is_private = TakeSegment(path, "private");
  result.of_futures = result.is_private || TakeSegment(path, "public") ||
                      TakeSegment(path, "market") || has_host_prefix;
  // ws://HOST/stream may stand in for Binance's host, so this segment may occur twice.
  const bool has_stream = TakeSegment(path, "stream");
  const bool is_raw = !(has_stream && TakeSegment(path, "stream")) && TakeSegment(path, "ws");
  const std::string names = PercentDecoded(path);
  for (const std::string_view name : SplitAt(names, '/')) {
    AddName(result, name);
  }
  result.exists = is_raw || has_stream || result.names.empty();
  ParseQuery(query, result);
  // Clients use a root alone in two ways. Binance's Python SDK takes /fstream for the combined
  // path, because it ends in "stream". NautilusTrader appends its listenKey, and reads raw events.
  result.combined = !is_raw && (has_stream || result.listen_keys.empty());
  return result;
}

std::string ListenKeyQuery(const std::vector<ListenKeyRequest>& keys) {
  std::string query;
  for (const ListenKeyRequest& request : keys) {
    query.append(query.empty() ? "" : "&").append("listenKey=").append(PercentEncoded(request.key));
    for (const std::string& event : request.events) {
      query.append("&events=").append(PercentEncoded(event));
    }
  }
  return query;
}

bool IsListenKey(std::string_view name) {
  constexpr std::size_t kMinBytes = 32;
  return name.size() >= kMinBytes && std::ranges::all_of(name, IsAlphanumeric);
}

std::string StreamNameError(std::string_view name, bool of_futures) {
  if (name == kLeaderTopic || ParseStreamName(ToFeedName(name, of_futures))) {
    return {};
  }
  const std::string_view symbol = name.substr(0, name.find('@'));
  const bool has_upper_case =
      !name.starts_with('!') && !name.starts_with('/') && symbol != LowerCase(symbol);
  return std::string("Invalid request: there is no ")
      .append(of_futures ? "futures" : "spot")
      .append(" stream ")
      .append(name)
      .append(has_upper_case ? "; symbols are in lower case" : "");
}

std::string ToFeedName(std::string_view name, bool of_futures) {
  if (of_futures && !name.starts_with('/')) {
    return NameForContract(name);
  }
  if (name.starts_with(kTradeTopic)) {
    return LowerCase(name.substr(kTradeTopic.size())) + "@trade";
  }
  if (name.starts_with(kDepthTopic)) {
    return LowerCase(name.substr(kDepthTopic.size())) + "@depth@100ms";
  }
  return std::string(name);
}

std::string SymbolOfStream(std::string_view feed_name) {
  const bool is_auction = feed_name.starts_with(kAuctionTopic);
  if (feed_name.starts_with('!') || (feed_name.starts_with('/') && !is_auction)) {
    return {};
  }
  std::string symbol(is_auction ? feed_name.substr(kAuctionTopic.size())
                                : feed_name.substr(0, feed_name.find('@')));
  for (char& letter : symbol) {
    if (IsLower(letter)) {
      letter = static_cast<char>(letter & ~0x20);
    }
  }
  return symbol;
}

}  // namespace lockstep
