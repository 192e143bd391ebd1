// Authenticated encryption: only a holder of the key can read sealed bytes or change them
// undetected.
//
// Shape: a random nonce of 24 bytes, then the output of libsodium's
// crypto_aead_xchacha20poly1305_ietf: the ciphertext and a tag of 16 bytes. `context` is not part
// of the output, but Unseal needs the same one: bytes that were sealed for one purpose cannot be
// used for another.
// Threads: pure functions.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "auth/crypto/master_key.h"

namespace lockstep {

inline constexpr std::size_t kSealBytes = 24 + 16;  // overhead on top of the plaintext

[[nodiscard]] std::vector<std::byte> Seal(const MasterKey& key, std::span<const std::byte> context,
                                          std::span<const std::byte> plain);
// Returns nullopt if the bytes were altered, or sealed with another key or in another context.
// Also tries the key's second key.
[[nodiscard]] std::optional<std::vector<std::byte>> Unseal(const MasterKey& key,
                                                           std::span<const std::byte> context,
                                                           std::span<const std::byte> sealed);

// Overwrites secrets in memory; the compiler does not remove this call.
void Wipe(std::span<std::byte> bytes);
void Wipe(std::span<char> text);

}  // namespace lockstep
