#include "gateway/streams/stream_path.h"

#include <cstddef>
#include <span>

#include "base/ascii.h"
#include "base/strings.h"

namespace lockstep {
namespace {

constexpr std::string_view kCombined = "/stream";
constexpr std::string_view kRawAlias = "/stream/ws";
constexpr std::string_view kRaw = "/ws";
constexpr std::string_view kStreamsParameter = "streams=";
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

void AddNames(std::vector<std::string>& names, std::string_view list) {
  const std::string decoded = PercentDecoded(list);
  for (const std::string_view name : SplitAt(decoded, '/')) {
    if (name.find_first_not_of(kDigits) != std::string_view::npos) {
      names.emplace_back(name);
    }
  }
}

// The feed identifies a contract by its full symbol name.
std::string NameForContract(std::string_view name) {
  const std::size_t at = name.find('@');
  if (at == std::string_view::npos ||
      (name.starts_with('!') && !name.starts_with("!miniTicker@"))) {
    return std::string(name);
  }
  const std::string_view kind = name.substr(at);
  const bool has_default_period = kind.starts_with("@depth") && !kind.ends_with("ms");
  return std::string(name.substr(0, at))
      .append(".p")
      .append(kind)
      .append(has_default_period ? "@250ms" : "");
}

}  // namespace

StreamPath ParseStreamPath(std::string_view path, std::string_view query) {
  StreamPath result;
  for (const std::string_view root : std::span(kStreamRoots).last<3>()) {
    if (IsAtOrBelow(path, root)) {
      path.remove_prefix(root.size());
      result.of_futures = true;
    }
  }
  if (IsAtOrBelow(path, kRawAlias)) {
    AddNames(result.names, path.substr(kRawAlias.size()));
  } else if (IsAtOrBelow(path, kRaw)) {
    AddNames(result.names, path.substr(kRaw.size()));
  } else if (IsAtOrBelow(path, kCombined)) {
    result.combined = true;
  }
  for (const std::string_view parameter : SplitAt(query, '&')) {
    if (parameter.starts_with(kStreamsParameter)) {
      AddNames(result.names, parameter.substr(kStreamsParameter.size()));
    }
    result.any_cluster = result.any_cluster || parameter == kAnyClusterParameter;
  }
  return result;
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
