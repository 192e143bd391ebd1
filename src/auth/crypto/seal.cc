#include "auth/crypto/seal.h"

#include <sodium.h>

namespace lockstep {
namespace {

constexpr std::size_t kNonceBytes = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr std::size_t kTagBytes = crypto_aead_xchacha20poly1305_ietf_ABYTES;
static_assert(kNonceBytes + kTagBytes == kSealBytes);

const unsigned char* SodiumInput(std::span<const std::byte> bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}
unsigned char* SodiumInput(std::span<std::byte> bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

}  // namespace

std::vector<std::byte> Seal(const MasterKey& key, std::span<const std::byte> context,
                            std::span<const std::byte> plain) {
  std::vector<std::byte> sealed(kSealBytes + plain.size());
  const std::span<std::byte> all(sealed);
  // Random 24-byte nonces practically never collide, so each message can draw a new one.
  randombytes_buf(sealed.data(), kNonceBytes);
  crypto_aead_xchacha20poly1305_ietf_encrypt(
      SodiumInput(all.subspan(kNonceBytes)), nullptr, SodiumInput(plain), plain.size(),
      SodiumInput(context), context.size(), nullptr, SodiumInput(all.first(kNonceBytes)),
      SodiumInput(key.bytes()));
  return sealed;
}

std::optional<std::vector<std::byte>> Unseal(const MasterKey& key,
                                             std::span<const std::byte> context,
                                             std::span<const std::byte> sealed) {
  if (sealed.size() < kSealBytes) {
    return std::nullopt;
  }
  std::vector<std::byte> plain(sealed.size() - kSealBytes);
  const auto box = sealed.subspan(kNonceBytes);
  if (crypto_aead_xchacha20poly1305_ietf_decrypt(
          SodiumInput(std::span(plain)), nullptr, nullptr, SodiumInput(box), box.size(),
          SodiumInput(context), context.size(), SodiumInput(sealed.first(kNonceBytes)),
          SodiumInput(key.bytes())) != 0) {
    return key.second() == nullptr ? std::nullopt : Unseal(*key.second(), context, sealed);
  }
  return plain;
}

void Wipe(std::span<std::byte> bytes) { sodium_memzero(bytes.data(), bytes.size()); }
void Wipe(std::span<char> text) { sodium_memzero(text.data(), text.size()); }

}  // namespace lockstep
