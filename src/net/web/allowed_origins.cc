#include "net/web/allowed_origins.h"

#include <utility>
#include <vector>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "net/address.h"

namespace lockstep {
namespace {

// Normalizes an origin to include its port, which browsers omit if the scheme implies it. Returns
// nullopt if `text` is not a web origin. That includes "null", which a page of any origin can send.
std::optional<std::string> ParseOrigin(std::string_view text) {
  const auto address = ParseAddress(text);
  const bool is_origin = address && (address->scheme == "http" || address->scheme == "https");
  return is_origin ? std::optional(address->Url()) : std::nullopt;
}

// Returns the origin of the requesting page; empty for a non-browser client. After a cross-host
// redirect, a browser sets Origin to "null" (Fetch standard, "redirect-tainted origin") but still
// puts the page's address in Referer, which a page cannot forge. Pages with an opaque origin, such
// as sandboxed frames, send no Referer.
std::string_view RequestOrigin(const HttpRequest& request) {
  const std::string_view origin = request.Header("Origin");
  if (origin != "null") {
    return origin;
  }
  const std::string_view referer = request.Header("Referer");
  const std::size_t scheme = referer.find("://");
  return scheme == std::string_view::npos ? origin
                                          : referer.substr(0, referer.find('/', scheme + 3));
}

bool IsSameOrigin(std::string_view origin, std::string_view host) {
  const std::size_t scheme = origin.find("://");
  return scheme != std::string_view::npos && EqualsIgnoringCase(origin.substr(scheme + 3), host);
}

// True for a GET or HEAD that is neither a WebSocket handshake nor authenticated.
bool ReadsPublicData(const HttpRequest& request) {
  const bool is_read = request.method() == HttpMethod::kGet;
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
    auto origin = ParseOrigin(entry);
    if (!origin) {
      return Error(StatusCode::kInvalidArgument,
                   "'" + PrintableText(entry) +
                       "' is not an origin; write https://HOST or http://HOST:PORT, or just *");
    }
    allowed.origins_->insert(std::move(*origin));
  }
  return allowed;
}

bool AllowedOrigins::Admits(const HttpRequest& request) const {
  const std::string_view origin = RequestOrigin(request);
  if (!origins_ || origin.empty() || ReadsPublicData(request) ||
      IsSameOrigin(origin, request.Header("Host"))) {
    return true;
  }
  const auto normalized = ParseOrigin(origin);
  return normalized && origins_->contains(*normalized);
}

}  // namespace lockstep
