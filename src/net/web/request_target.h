// The syntax of a request's target (RFC 9112 §3.2).
//
// Threads: any.
#pragma once

#include <optional>
#include <string_view>

namespace lockstep {

// The parts of a target, as views into its text.
struct RequestTarget {
  std::string_view scheme = {};     // empty unless the target is a whole URL
  std::string_view authority = {};  // host[:port]; empty unless the target is a whole URL
  std::string_view path = {};       // starts with '/', or is "*"
  std::string_view query = {};      // after '?'
};

// Parses "/path?query", "scheme://host:port/path?query" or "*". A URL without a path has the path
// "/". Returns nullopt for anything else, and for a user name or a '#' before the query.
[[nodiscard]] std::optional<RequestTarget> ParseRequestTarget(std::string_view text);

}  // namespace lockstep
