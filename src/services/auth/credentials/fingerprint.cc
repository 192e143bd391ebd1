#include "services/auth/credentials/fingerprint.h"

#include <sodium.h>

#include <array>
#include <cstddef>

#include "base/hex.h"

namespace lockstep {

std::string Fingerprint(std::string_view secret) {
  std::array<std::byte, crypto_generichash_BYTES> hash{};
  crypto_generichash(reinterpret_cast<unsigned char*>(hash.data()), hash.size(),
                     reinterpret_cast<const unsigned char*>(secret.data()), secret.size(), nullptr,
                     0);
  return HexEncode(hash);
}

}  // namespace lockstep
