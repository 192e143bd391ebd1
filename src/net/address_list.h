// An IP allowlist, for example for an API key: single addresses and networks, IPv4 and IPv6.
//
// Shape: one pointer, which is null in the usual case of an unrestricted key. IPv4 is stored as
// ::ffff:a.b.c.d, because an IPv6 socket reports IPv4 clients in this form.
// Threads: immutable.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct AddressRange {
  std::array<std::byte, 16> address{};  // bits after the prefix are 0
  std::uint8_t prefix_bits = 0;         // out of 128

  friend bool operator==(const AddressRange&, const AddressRange&) = default;
};

// Parses "192.0.2.7", "192.0.2.0/24" or "2001:db8::/32". kInvalidArgument describes the problem.
[[nodiscard]] Result<AddressRange> ParseAddressRange(std::string_view text);
// The inverse of ParseAddressRange.
[[nodiscard]] std::string AddressRangeText(const AddressRange& range);

class AddressList {
 public:
  AddressList() = default;
  explicit AddressList(std::vector<AddressRange> ranges)
      : ranges_(ranges.empty()
                    ? nullptr
                    : std::make_unique<const std::vector<AddressRange>>(std::move(ranges))) {}

  // `address` is numeric, without a port. Any other text is refused, unless the list is empty.
  [[nodiscard]] bool Admits(std::string_view address) const;
  [[nodiscard]] std::span<const AddressRange> ranges() const {
    return ranges_ == nullptr ? std::span<const AddressRange>() : *ranges_;
  }

 private:
  std::unique_ptr<const std::vector<AddressRange>> ranges_;  // null: all addresses
};

}  // namespace lockstep
