#include "net/address.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <optional>
#include <system_error>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxHostBytes = 254;
constexpr std::string_view kWhitespace = " \t\r\n";
constexpr const char* kLoopback = "127.0.0.1";
constexpr const char* kEveryInterface = "::";

enum class Use : std::uint8_t { kConnect, kListen };

bool IsNameCharacter(char c) {
  return IsLower(c) || IsDigit(c) || c == '.' || c == '-' || c == '_';
}

// A zone, as in fe80::1%eth0, is part of an IPv6 address.
bool IsIpv6(std::string_view text) {
  const std::size_t percent = text.find('%');
  const std::string address(text.substr(0, percent));
  in6_addr bytes{};
  const bool has_good_zone =
      percent == std::string_view::npos ||
      (percent + 1 < text.size() && std::ranges::all_of(text.substr(percent + 1), IsNameCharacter));
  return has_good_zone && inet_pton(AF_INET6, address.c_str(), &bytes) == 1;
}

// Validates a lower-case host. Returns the problem, or an empty string.
std::string CheckHost(const std::string& host) {
  if (host.empty()) {
    return "it names no host";
  }
  if (host.size() > kMaxHostBytes) {
    return "the host has more than " + std::to_string(kMaxHostBytes) + " characters";
  }
  if (host.contains(':')) {
    return IsIpv6(host) ? "" : "'" + host + "' is not an IPv6 address";
  }
  if (!std::ranges::all_of(host, IsNameCharacter)) {
    return "a host name may contain only letters, digits and . - _";
  }
  // The system also reads 127.1 as an address.
  in_addr bytes{};
  const bool is_numeric = std::ranges::all_of(host, [](char c) { return IsDigit(c) || c == '.'; });
  return is_numeric && (!host.contains('.') || inet_aton(host.c_str(), &bytes) == 0)
             ? "'" + host + "' is not an IPv4 address"
             : "";
}

std::unexpected<Status> InvalidAddress(std::string_view text, const std::string& why) {
  return Error(StatusCode::kInvalidArgument,
               "'" + PrintableText(text) + "' is not an address: " + why +
                   "; write HOST:PORT, such as 127.0.0.1:8080 or [::1]:8080");
}

std::string ParsePort(std::string_view text, Use use, std::uint16_t& port) {
  const int lowest = use == Use::kListen ? 0 : 1;
  const std::string range = std::to_string(lowest) + " to 65535";
  if (text.empty()) {
    return "it names no port";
  }
  if (!std::ranges::all_of(text, IsDigit)) {
    return "'" + PrintableText(text) + "' is not a port number from " + range;
  }
  int value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || value < lowest || value > UINT16_MAX) {
    return "ports are " + range;
  }
  port = static_cast<std::uint16_t>(value);
  return {};
}

struct Parts {
  std::string_view host;
  std::optional<std::string_view> port;  // nullopt if the text has no port part
};

// Splits "[::1]:80", "::1:80", "host:80", "host" or "80". Returns the problem, or an empty string.
std::string Split(std::string_view text, Parts& parts) {
  if (text.starts_with('[')) {
    const std::size_t end = text.find(']');
    if (end == std::string_view::npos) {
      return "the bracket is not closed";
    }
    parts.host = text.substr(1, end - 1);
    if (!IsIpv6(LowerCase(parts.host))) {
      return "brackets must contain an IPv6 address";
    }
    const std::string_view rest = text.substr(end + 1);
    if (!rest.empty() && rest.front() != ':') {
      return "only :PORT may follow the bracket";
    }
    parts.port = rest.empty() ? std::nullopt : std::optional(rest.substr(1));
    return {};
  }
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) {
    const bool is_port = !text.empty() && std::ranges::all_of(text, IsDigit);
    parts.host = is_port ? std::string_view() : text;
    parts.port = is_port ? std::optional(text) : std::nullopt;
    return {};
  }
  parts.host = text.substr(0, colon);
  parts.port = text.substr(colon + 1);
  if (parts.host.contains(':') && !IsIpv6(LowerCase(parts.host))) {
    return IsIpv6(LowerCase(text)) ? "it names no port" : "it has too many colons";
  }
  return {};
}

Result<Address> Parse(std::string_view whole, Use use) {
  std::string_view text = Trimmed(whole, kWhitespace);
  if (text.empty()) {
    return InvalidAddress(text, "it is empty");
  }
  Address address;
  if (const std::size_t scheme = text.find("://"); scheme != std::string_view::npos) {
    constexpr std::array<std::string_view, 5> kSchemes = {"http", "https", "ws", "wss", "tls"};
    address.scheme = LowerCase(text.substr(0, scheme));
    if (std::ranges::find(kSchemes, address.scheme) == kSchemes.end()) {
      return InvalidAddress(text, "the scheme must be http, https, ws, wss or tls");
    }
    text.remove_prefix(scheme + 3);
  }
  if (const std::size_t slash = text.find_first_of("/?#"); slash != std::string_view::npos) {
    if (text.substr(slash) != "/") {
      return InvalidAddress(whole,
                            "'" + PrintableText(text.substr(slash)) + "' must not follow the port");
    }
    text.remove_suffix(1);
  }
  if (text.contains('@')) {
    return InvalidAddress("…" + std::string(text.substr(text.rfind('@'))), "it names a user");
  }
  if (text.find_first_of(kWhitespace) != std::string_view::npos) {
    return InvalidAddress(whole, "it contains whitespace");
  }
  if (text.contains(',')) {
    return InvalidAddress(whole, "it is a list, and one address is expected here");
  }
  Parts parts;
  if (const std::string problem = Split(text, parts); !problem.empty()) {
    return InvalidAddress(whole, problem);
  }
  const bool is_port_only = parts.port && parts.port->size() == text.size();
  address.host = LowerCase(parts.host);
  if (use == Use::kListen && (address.host == "*" || (address.host.empty() && !is_port_only))) {
    address.host = kEveryInterface;
  } else if (address.host.empty() && parts.port) {
    address.host = kLoopback;
  }
  if (const std::string problem = CheckHost(address.host); !problem.empty()) {
    return InvalidAddress(whole, problem);
  }
  if (!parts.port && (address.scheme == "http" || address.scheme == "ws")) {
    address.port = 80;
  } else if (!parts.port && (address.scheme == "https" || address.scheme == "wss")) {
    address.port = 443;
  } else if (const std::string problem = ParsePort(parts.port.value_or(""), use, address.port);
             !problem.empty()) {
    return InvalidAddress(whole, problem);
  }
  return address;
}

}  // namespace

std::string Address::HostAndPort() const { return InBrackets(host) + ":" + std::to_string(port); }

std::string Address::Url() const { return (scheme.empty() ? "" : scheme + "://") + HostAndPort(); }

Result<Address> ParseAddress(std::string_view text) { return Parse(text, Use::kConnect); }

Result<Address> ParseListenAddress(std::string_view text) { return Parse(text, Use::kListen); }

std::vector<std::string> SplitAddresses(std::string_view list) {
  std::vector<std::string> parts;
  while (!list.empty()) {
    const std::size_t end = list.find_first_of(",; \t\r\n");
    if (end != 0) {
      parts.emplace_back(list.substr(0, end));
    }
    list = end == std::string_view::npos ? std::string_view() : list.substr(end + 1);
  }
  return parts;
}

Result<std::vector<std::string>> ParseAddressList(std::string_view list) {
  std::vector<std::string> addresses = SplitAddresses(list);
  if (addresses.empty()) {
    return InvalidAddress(list, "it is empty");
  }
  for (std::string& entry : addresses) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto address, ParseAddress(entry));
    entry = address.Url();
  }
  return addresses;
}

Result<std::string> ParseHost(std::string_view text) {
  std::string host = LowerCase(Trimmed(text, kWhitespace));
  if (host.size() > 2 && host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
  }
  if (const std::string problem = CheckHost(host); !problem.empty()) {
    return Error(StatusCode::kInvalidArgument,
                 "'" + PrintableText(text) + "' is not a host: " + problem +
                     "; write a name or an address, such as 10.0.0.1 or 2001:db8::1");
  }
  return host;
}

std::string InBrackets(const std::string& host) {
  return host.contains(':') ? "[" + host + "]" : host;
}

}  // namespace lockstep
