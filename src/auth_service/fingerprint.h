// The hash that the store keeps instead of a token or code.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

// BLAKE2b of 32 bytes, hexadecimal. Only for secrets with at least 50 random bits, not for
// passwords.
[[nodiscard]] std::string Fingerprint(std::string_view secret);

}  // namespace lockstep
