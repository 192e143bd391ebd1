// Parses the streams and options in a stream connection's URL.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

struct ListenKeyRequest {
  std::string key;
  std::vector<std::string> events = {};  // the names of the wanted events; empty: the default set
};

struct StreamPath {
  bool exists = true;              // false: Binance has no such path
  bool combined = false;           // wrap each message with its stream name
  std::vector<std::string> names;  // initial market streams, percent-decoded
  std::vector<ListenKeyRequest> listen_keys;
  // Lets an edge subscribe before a symbol has migrated here, or before this node knows that it
  // has. Other clients get an error that names the symbol's cluster.
  bool any_cluster = false;
  bool of_futures = false;    // the names refer to perpetual contracts
  bool is_private = false;    // the path is below /private
  bool microseconds = false;  // the unit of times; only spot has a choice
};

inline constexpr std::string_view kAnyClusterParameter = "cluster=any";

// {"e":"leader","E":…,"leader":…,"term":…,"rest":…,"sbe":…}: the leader of the cluster.
inline constexpr std::string_view kLeaderTopic = "/topic/cluster/leader";

// The URL roots of market streams. The last three are for perpetual contracts; Binance serves
// /public and /market on a separate host, which /fstream can stand in for.
inline constexpr std::array kStreamRoots = {"/ws", "/stream", "/fstream", "/public", "/market"};

// `path` is /ws… or /stream…, prefixed by a futures root for futures, or a futures root alone.
// `query` follows '?'. Segments that are not stream names (empty, or a bare number) are ignored.
[[nodiscard]] StreamPath ParseStreamPath(std::string_view path, std::string_view query);

// Returns the query that ParseStreamPath reads as `keys`.
[[nodiscard]] std::string ListenKeyQuery(const std::vector<ListenKeyRequest>& keys);

// Whether a name in a URL or in SUBSCRIBE has the form of a listenKey rather than of a market stream.
[[nodiscard]] bool IsListenKey(std::string_view name);

// Returns why the feed does not serve the market stream `name`; empty if it does. The stream's
// symbol need not exist yet.
[[nodiscard]] std::string StreamNameError(std::string_view name, bool of_futures);

// The futures stream of all best prices. The feed sends arrays; its clients expect single objects.
inline constexpr std::string_view kAllBookTickers = "!bookTicker";

// Converts a client's stream name to the feed's name.
[[nodiscard]] std::string ToFeedName(std::string_view name, bool of_futures = false);

// Returns the upper-case symbol of a feed stream; empty if it covers no symbol or all symbols.
[[nodiscard]] std::string SymbolOfStream(std::string_view feed_name);

}  // namespace lockstep
