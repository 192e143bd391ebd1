// Ed25519 signatures (RFC 8032) of requests and tokens.
//
// libsodium is stricter than the RFC: it rejects small-order keys and non-canonical signatures, so
// a message has only one valid signature.
// Threads: pure functions.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace lockstep {

using Ed25519PublicKey = std::array<std::byte, 32>;
using Ed25519Signature = std::array<std::byte, 64>;

[[nodiscard]] bool VerifyEd25519(const Ed25519PublicKey& key, std::span<const std::byte> message,
                                 const Ed25519Signature& signature);

// Parses a key as `openssl pkey -pubout` writes it (PEM), or the same base64 without the first and
// last line. Returns nullopt for any other text, and for a point of small order, because anybody
// could sign for such a key.
[[nodiscard]] std::optional<Ed25519PublicKey> ParseEd25519PublicKey(std::string_view text);
// Formats the key as PEM.
[[nodiscard]] std::string Ed25519PublicKeyText(const Ed25519PublicKey& key);

}  // namespace lockstep
