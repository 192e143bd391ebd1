// CRC32C (Castagnoli), the checksum of every frame on disk: polynomial 0x1EDC6F41 reflected,
// initial value and final XOR 0xFFFFFFFF (RFC 3720).
// Cost: about 3 cycles for 8 bytes where the target has SSE4.2 or the CRC instructions of arm64;
// otherwise a table is used.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace lockstep {

// Returns the checksum of `bytes`. To checksum data in pieces, pass the result for the preceding
// pieces as `before`. Does not allocate.
[[nodiscard]] std::uint32_t Crc32c(std::span<const std::byte> bytes, std::uint32_t before = 0);

// The table-driven version, which Crc32c falls back to on CPUs without CRC instructions.
[[nodiscard]] std::uint32_t Crc32cPortable(std::span<const std::byte> bytes,
                                           std::uint32_t before = 0);

}  // namespace lockstep
