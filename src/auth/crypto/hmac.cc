// OpenSSL 3 marks SHA256_Init and its relatives as deprecated in favour of EVP. EVP contexts live
// on the heap, and the provider copies them: measured here, EVP_MAC_CTX_dup for each message takes
// four times as long as copying a SHA256_CTX. The low-level calls remain part of the library's
// documented interface and use the same SHA instructions.
#define OPENSSL_SUPPRESS_DEPRECATED

#include "auth/crypto/hmac.h"

#include <openssl/crypto.h>
#include <openssl/sha.h>

#include <algorithm>
#include <cstring>

namespace lockstep {
namespace {

constexpr std::size_t kBlockBytes = SHA256_CBLOCK;
static_assert(std::tuple_size_v<Mac> == SHA256_DIGEST_LENGTH);

unsigned char* BytesOfMac(Mac& mac) { return reinterpret_cast<unsigned char*>(mac.data()); }

constexpr std::size_t kValueBytes = sizeof(SHA256_CTX::h);
static_assert(std::tuple_size_v<HmacSha256Key::Values> == 2 * kValueBytes);

void StoreValueAfterPad(std::array<std::byte, kBlockBytes> block, std::byte pad, std::byte* to) {
  for (std::byte& byte : block) {
    byte ^= pad;
  }
  SHA256_CTX context;
  SHA256_Init(&context);
  SHA256_Update(&context, block.data(), block.size());
  std::memcpy(to, context.h, kValueBytes);
  OPENSSL_cleanse(block.data(), block.size());
  OPENSSL_cleanse(&context, sizeof(context));
}

// A hash context that has already processed one whole block; `value` is the result of that block.
SHA256_CTX ContextAfterBlock(const std::byte* value) {
  SHA256_CTX context;
  std::memcpy(context.h, value, kValueBytes);
  context.Nl = kBlockBytes * 8;
  context.Nh = 0;
  context.num = 0;
  context.md_len = SHA256_DIGEST_LENGTH;
  return context;
}

}  // namespace

HmacSha256Key::HmacSha256Key(std::span<const std::byte> secret) {
  std::array<std::byte, kBlockBytes> block{};
  if (secret.size() > kBlockBytes) {
    SHA256(reinterpret_cast<const unsigned char*>(secret.data()), secret.size(),
           reinterpret_cast<unsigned char*>(block.data()));
  } else {
    std::ranges::copy(secret, block.begin());
  }
  StoreValueAfterPad(block, std::byte{0x36}, values_.data());
  StoreValueAfterPad(block, std::byte{0x5C}, values_.data() + kValueBytes);
  OPENSSL_cleanse(block.data(), block.size());
}

HmacSha256Key::~HmacSha256Key() { OPENSSL_cleanse(values_.data(), values_.size()); }

Mac HmacSha256Key::Sign(std::initializer_list<std::span<const std::byte>> parts) const {
  Mac mac;
  SHA256_CTX context = ContextAfterBlock(values_.data());
  for (const auto part : parts) {
    SHA256_Update(&context, part.data(), part.size());
  }
  SHA256_Final(BytesOfMac(mac), &context);
  context = ContextAfterBlock(values_.data() + kValueBytes);
  SHA256_Update(&context, mac.data(), mac.size());
  // SHA256_Final wipes the message block. The chaining value that stays on the stack is the MAC
  // itself.
  SHA256_Final(BytesOfMac(mac), &context);
  return mac;
}

bool HmacSha256Key::Verify(std::initializer_list<std::span<const std::byte>> parts,
                           const Mac& mac) const {
  const Mac expected = Sign(parts);
  return CRYPTO_memcmp(expected.data(), mac.data(), mac.size()) == 0;
}

}  // namespace lockstep
