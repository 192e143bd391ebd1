// Authenticator app codes: TOTP (RFC 6238) with the parameters that all apps support (SHA-1, 30 s,
// 6 digits).
//
// Threads: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

inline constexpr std::size_t kTotpSecretBytes = 20;

// The 6 digits of the 30 s step that contains `seconds` (since 1970).
[[nodiscard]] std::string TotpCode(std::span<const std::byte> secret, std::int64_t seconds);

// Returns the step that `code` belongs to: the current one or, to allow for clock skew, the
// previous or next one. Only steps after `last_step` count, so that a code works only once.
[[nodiscard]] std::optional<std::int64_t> FindTotpStep(std::span<const std::byte> secret,
                                                       std::string_view code, std::int64_t seconds,
                                                       std::int64_t last_step);

// Base32 (RFC 4648) without padding: the form in which users type a secret into an app.
[[nodiscard]] std::string Base32Encode(std::span<const std::byte> bytes);
// Also takes padding. Returns no bytes if the text has other characters.
[[nodiscard]] std::vector<std::byte> Base32Decode(std::string_view text);
// Returns an otpauth:// URI, which apps read from a QR code.
[[nodiscard]] std::string TotpUri(std::string_view user, std::span<const std::byte> secret);

}  // namespace lockstep
