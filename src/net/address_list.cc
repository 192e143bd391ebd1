#include "net/address_list.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <cstring>
#include <optional>

#include "base/strings.h"

namespace lockstep {
namespace {

constexpr unsigned kAllBits = 128;
constexpr unsigned kIpv4Bits = 32;
constexpr std::size_t kIpv4Offset = 12;

using AddressBytes = std::array<std::byte, 16>;

struct ParsedAddress {
  AddressBytes bytes{};
  bool is_ipv4 = false;
};

std::optional<ParsedAddress> ParseAddressBytes(std::string_view text) {
  char terminated[INET6_ADDRSTRLEN] = {};
  if (text.size() >= sizeof(terminated)) {
    return std::nullopt;
  }
  std::ranges::copy(text, terminated);
  ParsedAddress parsed;
  if (inet_pton(AF_INET6, terminated, parsed.bytes.data()) == 1) {
    return parsed;
  }
  if (inet_pton(AF_INET, terminated, parsed.bytes.data() + kIpv4Offset) == 1) {
    parsed.is_ipv4 = true;
    parsed.bytes[kIpv4Offset - 2] = std::byte{0xFF};
    parsed.bytes[kIpv4Offset - 1] = std::byte{0xFF};
    return parsed;
  }
  return std::nullopt;
}

// Keeps the first `bits` bits of the address and zeroes the rest.
AddressBytes Masked(AddressBytes address, unsigned bits) {
  for (unsigned i = 0; i < address.size(); ++i) {
    const unsigned kept = std::clamp(bits, 8 * i, 8 * i + 8) - 8 * i;
    address[i] &= static_cast<std::byte>(0xFF00U >> kept);
  }
  return address;
}

}  // namespace

Result<AddressRange> ParseAddressRange(std::string_view text) {
  const auto invalid = [&](const char* why) {
    return Error(StatusCode::kInvalidArgument, "'" + std::string(text.substr(0, 64)) + "' " + why);
  };
  const std::size_t slash = text.find('/');
  const auto address = ParseAddressBytes(text.substr(0, slash));
  if (!address) {
    return invalid("is not an IPv4 or IPv6 address or network");
  }
  unsigned bits = address->is_ipv4 ? kIpv4Bits : kAllBits;
  if (slash != std::string_view::npos) {
    const unsigned max_bits = bits;
    if (!ParseExact(text.substr(slash + 1), bits) || bits > max_bits) {
      return invalid(address->is_ipv4 ? "needs a prefix length of 0 to 32 bits"
                                      : "needs a prefix length of 0 to 128 bits");
    }
  }
  if (address->is_ipv4) {
    bits += kAllBits - kIpv4Bits;
  }
  if (Masked(address->bytes, bits) != address->bytes) {
    return invalid("has host bits set");
  }
  return AddressRange{.address = address->bytes, .prefix_bits = static_cast<std::uint8_t>(bits)};
}

std::string AddressRangeText(const AddressRange& range) {
  AddressBytes mapped{};
  mapped[kIpv4Offset - 2] = mapped[kIpv4Offset - 1] = std::byte{0xFF};
  const bool is_ipv4 = range.prefix_bits >= kAllBits - kIpv4Bits &&
                       std::memcmp(range.address.data(), mapped.data(), kIpv4Offset) == 0;
  char text[INET6_ADDRSTRLEN] = {};
  inet_ntop(is_ipv4 ? AF_INET : AF_INET6, range.address.data() + (is_ipv4 ? kIpv4Offset : 0), text,
            sizeof(text));
  std::string result = text;
  if (range.prefix_bits != kAllBits) {
    result += '/' + std::to_string(range.prefix_bits - (is_ipv4 ? kAllBits - kIpv4Bits : 0));
  }
  return result;
}

bool AddressList::Admits(std::string_view address) const {
  if (ranges_ == nullptr) {
    return true;
  }
  const auto parsed = ParseAddressBytes(address.substr(0, address.find('%')));
  return parsed && std::ranges::any_of(*ranges_, [&](const AddressRange& range) {
           return Masked(parsed->bytes, range.prefix_bits) == range.address;
         });
}

}  // namespace lockstep
