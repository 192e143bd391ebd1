// Base64 (RFC 4648) in the two forms that Lockstep uses.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

enum class Base64Form : std::uint8_t {
  kStandard,  // '+', '/', padded: request signatures, PEM
  kUrl,       // '-', '_', no padding: tokens
};

[[nodiscard]] std::string Base64Encode(std::span<const std::byte> bytes, Base64Form form);

// Returns nullopt if the text is not exactly in this form.
[[nodiscard]] std::optional<std::vector<std::byte>> Base64Decode(std::string_view text,
                                                                 Base64Form form);
// Decodes into a buffer of exactly the right size. Returns false if the length or the form differs.
[[nodiscard]] bool Base64DecodeInto(std::string_view text, Base64Form form,
                                    std::span<std::byte> to);

}  // namespace lockstep
