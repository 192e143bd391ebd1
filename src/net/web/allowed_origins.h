// The CORS policy: web pages from any origin, or only from listed origins, may use this server.
//
// A browser sends the page's origin in `Origin` or, after a redirect, in `Referer`. Non-browser
// clients send no `Origin` and are always allowed. A page from an unlisted origin may only read
// public data.
// Threads: immutable.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "base/status.h"
#include "net/web_handler.h"

namespace lockstep {

class AllowedOrigins {
 public:
  AllowedOrigins() = default;  // allows every origin

  // Parses "*" (every origin) or a comma-separated list such as
  // "https://trade.example.com,http://localhost:3000". An empty list allows only this server's own
  // pages. kInvalidArgument names the invalid entry.
  [[nodiscard]] static Result<AllowedOrigins> Parse(std::string_view list);

  // Whether the server may handle `request`: it has no `Origin`, comes from an allowed origin or
  // this server's own (`Host`), or reads public data with GET or HEAD.
  [[nodiscard]] bool Admits(const HttpRequest& request) const;

 private:
  std::optional<std::set<std::string>> origins_;  // in Address::Url form; nullopt: every origin
};

}  // namespace lockstep
