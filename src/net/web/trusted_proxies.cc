#include "net/web/trusted_proxies.h"

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "net/address.h"

namespace lockstep {
namespace {

// Some proxies also write the port: "192.0.2.1:4711", "[2001:db8::1]:4711".
std::string_view WithoutPort(std::string_view text) {
  if (text.starts_with('[')) {
    const std::size_t end = text.find(']');
    return end == std::string_view::npos ? text : text.substr(1, end - 1);
  }
  const std::size_t colon = text.find(':');
  return colon == text.rfind(':') ? text.substr(0, colon) : text;
}

// Returns the address in canonical form, or nullopt if `text` is not an address.
std::optional<std::string> ParseHop(std::string_view text) {
  const std::string_view address = WithoutPort(Trimmed(text));
  const auto parsed = address.contains('/')
                          ? Result<AddressRange>(Error(StatusCode::kInvalidArgument, "a network"))
                          : ParseAddressRange(address);
  return parsed ? std::optional(AddressRangeText(*parsed)) : std::nullopt;
}

}  // namespace

Result<TrustedProxies> TrustedProxies::Parse(std::string_view list) {
  std::vector<AddressRange> ranges;
  std::vector<std::string> parts = SplitAddresses(list);
  if (parts.empty() && !Trimmed(list).empty()) {
    parts.emplace_back(list);  // the list has only commas
  }
  for (const std::string_view part : parts) {
    const bool has_brackets = part.starts_with('[') && part.ends_with(']');
    LOCKSTEP_ASSIGN_OR_RETURN(
        auto range, ParseAddressRange(has_brackets ? part.substr(1, part.size() - 2) : part));
    ranges.push_back(range);
  }
  TrustedProxies proxies;
  if (!ranges.empty()) {
    proxies.proxies_ = std::make_shared<const AddressList>(std::move(ranges));
  }
  return proxies;
}

std::string TrustedProxies::ClientOf(std::string_view peer, std::string_view forwarded) const {
  std::string client(peer);
  while (!forwarded.empty() && Trusts(client)) {
    const std::size_t comma = forwarded.rfind(',');
    auto hop = ParseHop(comma == std::string_view::npos ? forwarded : forwarded.substr(comma + 1));
    if (!hop) {
      break;
    }
    client = std::move(*hop);
    forwarded = comma == std::string_view::npos ? std::string_view() : forwarded.substr(0, comma);
  }
  return client;
}

}  // namespace lockstep
