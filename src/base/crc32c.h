// CRC32C (Castagnoli), the checksum of every frame on disk: polynomial 0x1EDC6F41 reflected,
// initial value and final XOR 0xFFFFFFFF (RFC 3720).
// Cost: about 3 cycles for 8 bytes where the target has SSE4.2 or the CRC instructions of arm64;
// otherwise a table is used.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace lockstep {

// The checksum of `bytes`. To continue a longer run, pass the checksum of its earlier part as
// `before`. Allocates nothing.
[[nodiscard]] std::uint32_t Crc32c(std::span<const std::byte> bytes, std::uint32_t before = 0);

// The same with the table, on every machine. Crc32c uses it where those instructions are missing.
[[nodiscard]] std::uint32_t Crc32cPortable(std::span<const std::byte> bytes,
                                           std::uint32_t before = 0);

}  // namespace lockstep
