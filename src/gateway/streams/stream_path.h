// Parses the streams and options in a stream connection's URL.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

struct StreamPath {
  bool combined = false;           // wrap each message with its stream name
  std::vector<std::string> names;  // initial subscriptions, percent-decoded
  // Lets an edge subscribe before a symbol has migrated here, or before this node knows that it
  // has. Other clients get an error that names the symbol's cluster.
  bool any_cluster = false;
  bool of_futures = false;  // the names refer to perpetual contracts
};

inline constexpr std::string_view kAnyClusterParameter = "cluster=any";

// The URL roots of market streams. The last three are for perpetual contracts; Binance serves
// /public and /market on a separate host, which /fstream can stand in for.
inline constexpr std::array kStreamRoots = {"/ws", "/stream", "/fstream", "/public", "/market"};

// `path` is /ws… or /stream…, prefixed by a futures root for futures. `query` is the text after
// '?'. Segments that are not stream names (empty, or a bare number) are ignored.
[[nodiscard]] StreamPath ParseStreamPath(std::string_view path, std::string_view query);

// Converts a client's stream name to the feed's name.
[[nodiscard]] std::string ToFeedName(std::string_view name, bool of_futures = false);

// Returns the upper-case symbol of a feed stream; empty if it covers no symbol or all symbols.
[[nodiscard]] std::string SymbolOfStream(std::string_view feed_name);

}  // namespace lockstep
