// The hash that the store keeps instead of a token or code.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

// Returns a 32-byte BLAKE2b hash in hexadecimal. Only for secrets with at least 50 random bits, not
// for passwords.
[[nodiscard]] std::string Fingerprint(std::string_view secret);

}  // namespace lockstep
