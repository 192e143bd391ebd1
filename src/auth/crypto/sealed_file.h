// A small file that only the holder of the master key can read or change undetected.
//
// Shape: 8 bytes "LSSEALED", uint32 little-endian version (1), a nonce of 24 bytes, then the
// ciphertext and tag of libsodium's crypto_secretbox (XSalsa20-Poly1305). Mode 0600.
// Threads: one writer at a time.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/status.h"

namespace lockstep {

// Replaces `path` with the sealed `plain`, atomically and durably, as WritePrivateFile does.
[[nodiscard]] Status WriteSealedFile(const std::string& path, std::span<const std::byte> plain,
                                     const MasterKey& key);

// kNotFound: no such file. kCorruption: the file is damaged, was changed, or was sealed with
// another key.
Result<std::vector<std::byte>> ReadSealedFile(const std::string& path, const MasterKey& key);

}  // namespace lockstep
