// Serializes an HTTP/1.1 request.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"

namespace lockstep {

inline constexpr unsigned kHttpSwitchingProtocols = 101;
inline constexpr unsigned kHttpOk = 200;
inline constexpr unsigned kHttpNoContent = 204;
inline constexpr unsigned kHttpNotModified = 304;
inline constexpr unsigned kHttpTemporaryRedirect = 307;
inline constexpr unsigned kHttpUnavailable = 503;

enum class HttpMethod : std::uint8_t { kGet, kHead, kPost, kPut, kDelete, kOptions, kOther };

// Returns the method's name, such as "GET". kOther is sent as GET.
[[nodiscard]] std::string_view NameOf(HttpMethod method);

// Returns the methods of the endpoints with this path, as the Allow header of a 405 lists them
// (RFC 9110 §15.5.6).
[[nodiscard]] std::string AllowedMethods(const auto& endpoints, std::string_view path) {
  std::string allow;
  for (const auto& endpoint : endpoints) {
    if (endpoint.path == path && endpoint.method != HttpMethod::kOther) {
      allow.append(allow.empty() ? "" : ", ").append(NameOf(endpoint.method));
    }
  }
  return allow;
}

// Header names and values, in wire order.
using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

// Builds a request to `authority` (host:port), adding the Host and Content-Length headers.
// kInvalidArgument: the target or a header contains characters that would allow request smuggling.
[[nodiscard]] Result<std::string> HttpRequestText(HttpMethod method, std::string_view authority,
                                                  std::string_view target,
                                                  const HttpHeaders& headers,
                                                  std::string_view body = {});

// Whether the comma-separated header value `list` contains `token`.
[[nodiscard]] bool ListsToken(std::string_view list, std::string_view token);
// Whether `text` contains a character that is not allowed in a header value.
[[nodiscard]] bool HasControlCharacter(std::string_view text);

}  // namespace lockstep
