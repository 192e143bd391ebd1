// The password hashes of other systems, which an import brings: docs/operate/import.md, "Logins".
//
// Cost: up to a few seconds and 256 MiB for a check.
// Threads: any.
#pragma once

#include <string_view>

namespace lockstep {

// Whether the hash has a known format, and a cost within the limits.
[[nodiscard]] bool IsForeignHash(std::string_view hash);
// False for any other hash.
[[nodiscard]] bool VerifyForeignHash(std::string_view hash, std::string_view password);

}  // namespace lockstep
