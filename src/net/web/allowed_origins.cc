#include "net/web/allowed_origins.h"

#include <utility>
#include <vector>

#include "base/letter_case.h"
#include "base/os/text_encoding.h"
#include "net/address.h"

namespace lockstep {
namespace {

// The origin with its port, which browsers leave out if the scheme implies it. Nothing: `text` is
// not the origin of a web page. "null" is refused, because browsers send it for pages of any
// origin.
std::optional<std::string> OriginIn(std::string_view text) {
  const auto address = ParseAddress(text);
  const bool is_origin = address && (address->scheme == "http" || address->scheme == "https");
  return is_origin ? std::optional(address->Url()) : std::nullopt;
}

// The origin of the page that sends the request. Empty: a program sends it. After a redirect to
// another host a browser writes "null" into Origin (Fetch standard, "redirect-tainted origin"), but
// still the page's address into Referer. A page cannot change its Referer. Pages without an origin
// of their own, such as sandboxed frames, send no Referer.
std::string_view PageOf(const HttpRequest& request) {
  const std::string_view origin = request.Header("Origin");
  if (origin != "null") {
    return origin;
  }
  const std::string_view referer = request.Header("Referer");
  const std::size_t scheme = referer.find("://");
  return scheme == std::string_view::npos ? origin
                                          : referer.substr(0, referer.find('/', scheme + 3));
}

bool IsOfThisServer(std::string_view origin, std::string_view host) {
  const std::size_t scheme = origin.find("://");
  return scheme != std::string_view::npos && EqualsIgnoringCase(origin.substr(scheme + 3), host);
}

// True for neither the handshake of a WebSocket nor a request about an account.
bool ReadsPublicData(const HttpRequest& request) {
  const bool is_read =
      request.method() == HttpMethod::kGet || request.method() == HttpMethod::kHead;
  return is_read && request.Header("Upgrade").empty() && request.Header("X-MBX-APIKEY").empty() &&
         request.Header("Authorization").empty() && !request.query().contains("signature=");
}

}  // namespace

Result<AllowedOrigins> AllowedOrigins::Parse(std::string_view list) {
  const std::vector<std::string> entries = SplitAddresses(list);
  AllowedOrigins allowed;
  if (entries == std::vector<std::string>{"*"}) {
    return allowed;
  }
  allowed.origins_.emplace();
  for (const std::string& entry : entries) {
    auto origin = OriginIn(entry);
    if (!origin) {
      return Error(StatusCode::kInvalidArgument,
                   "'" + ShownText(entry) +
                       "' is no origin; write https://HOST or http://HOST:PORT, or * alone");
    }
    allowed.origins_->insert(std::move(*origin));
  }
  return allowed;
}

bool AllowedOrigins::Admits(const HttpRequest& request) const {
  const std::string_view origin = PageOf(request);
  if (!origins_ || origin.empty() || ReadsPublicData(request) ||
      IsOfThisServer(origin, request.Header("Host"))) {
    return true;
  }
  const auto known = OriginIn(origin);
  return known && origins_->contains(*known);
}

}  // namespace lockstep
