// Bytes as hexadecimal text.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace lockstep {

// Two lower-case digits for each byte.
std::string HexEncode(std::span<const std::byte> bytes);

// Fills all of `to` from exactly 2 × to.size() digits of either case. Returns false for any other
// length or a non-hexadecimal character; `to` is then undefined. The running time does not depend
// on the digits.
[[nodiscard]] bool HexDecode(std::string_view text, std::span<std::byte> to);

}  // namespace lockstep
