// The syntax of a request's target (RFC 9112 §3.2) and of its Host header (RFC 9110 §7.2).
//
// Threads: pure.
#pragma once

#include <optional>
#include <string_view>

namespace lockstep {

// The parts of a target, as views into its text.
struct RequestTarget {
  std::string_view scheme = {};     // empty unless the target is a whole URL
  std::string_view authority = {};  // likewise: host[:port]
  std::string_view path = {};       // starts with '/', or is "*"
  std::string_view query = {};      // after '?'
};

// Parses "/path?query", "scheme://host:port/path?query" or "*". A URL without a path has the path
// "/". Returns nullopt for anything else, and for a target with a fragment or a user name.
[[nodiscard]] std::optional<RequestTarget> ParseRequestTarget(std::string_view text);

// Whether `text` is host[:port]. The host may be empty.
[[nodiscard]] bool IsAuthority(std::string_view text);

}  // namespace lockstep
