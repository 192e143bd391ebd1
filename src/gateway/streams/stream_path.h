// The streams and options in the address of a stream connection.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

struct StreamPath {
  bool combined = false;           // messages are wrapped with the name of their stream
  std::vector<std::string> names;  // subscribed from the start, percent-decoded
  // An edge subscribes before a market comes here from another cluster, or before this node knows
  // that it has come. Other clients learn which cluster has the market.
  bool any_cluster = false;
  bool of_futures = false;  // names are those of perpetual contracts
};

inline constexpr std::string_view kAnyClusterParameter = "cluster=any";

// Where market streams are. The last three are for perpetual contracts; Binance has /public and /market on
// a host of their own, for which /fstream may stand.
inline constexpr std::array kStreamRoots = {"/ws", "/stream", "/fstream", "/public", "/market"};

// `path` is /ws… or /stream…, for futures behind their roots, `query` the text after '?'. Text that is no stream's name (a bare
// number, nothing) is ignored.
[[nodiscard]] StreamPath ParseStreamPath(std::string_view path, std::string_view query);

// The feed's name for a stream that a client has named.
[[nodiscard]] std::string FeedNameOf(std::string_view name, bool of_futures = false);

// The symbol of a stream with this feed name, in capitals; empty: none, or all symbols.
[[nodiscard]] std::string SymbolOfStream(std::string_view feed_name);

}  // namespace lockstep
