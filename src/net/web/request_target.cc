#include "net/web/request_target.h"

#include <algorithm>
#include <cstddef>

#include "base/ascii.h"

namespace lockstep {
namespace {

bool IsMadeOf(std::string_view text, std::string_view marks) {
  return std::ranges::all_of(text,
                             [marks](char c) { return IsAlphanumeric(c) || marks.contains(c); });
}

// Whether `text` is host[:port].
bool IsAuthority(std::string_view text) {
  const bool is_ipv6 = text.starts_with('[');
  const std::size_t end = text.find(is_ipv6 ? ']' : ':');
  if (is_ipv6 ? end == std::string_view::npos || !IsMadeOf(text.substr(1, end - 1), ":.%-_~")
              : !IsMadeOf(text.substr(0, end), ".-_~%!$&'()*+,;=")) {
    return false;
  }
  const std::string_view port = text.substr(is_ipv6 ? end + 1 : std::min(end, text.size()));
  return port.empty() || (port.starts_with(':') && std::ranges::all_of(port.substr(1), IsDigit));
}

}  // namespace

std::optional<RequestTarget> ParseRequestTarget(std::string_view text) {
  const std::size_t mark = text.find('?');
  RequestTarget target{.path = text.substr(0, mark)};
  if (target.path.contains('#')) {
    return std::nullopt;
  }
  if (mark != std::string_view::npos) {
    target.query = text.substr(mark + 1);
  }
  if (text.starts_with('/') || text == "*") {
    return target;
  }
  constexpr std::string_view kAfterScheme = "://";
  const std::size_t scheme_end = target.path.find(kAfterScheme);
  if (scheme_end == 0 || scheme_end == std::string_view::npos) {
    return std::nullopt;
  }
  target.scheme = text.substr(0, scheme_end);
  const std::string_view rest = target.path.substr(scheme_end + kAfterScheme.size());
  const std::size_t slash = rest.find('/');
  target.authority = rest.substr(0, slash);
  target.path = slash == std::string_view::npos ? "/" : rest.substr(slash);
  const bool has_host = !target.authority.empty() && !target.authority.starts_with(':');
  return IsMadeOf(target.scheme, "+-.") && has_host && IsAuthority(target.authority)
             ? std::optional(target)
             : std::nullopt;
}

}  // namespace lockstep
