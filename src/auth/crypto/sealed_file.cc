#include "auth/crypto/sealed_file.h"

#include <sodium.h>

#include <cstdint>
#include <cstring>
#include <string_view>

#include "auth/crypto/private_file.h"

namespace lockstep {
namespace {

constexpr std::string_view kMagic = "LSSEALED";
constexpr std::uint32_t kVersion = 1;
constexpr std::size_t kPrefixBytes = 8 + sizeof(kVersion);
constexpr std::size_t kSealedHeaderBytes = kPrefixBytes + crypto_secretbox_NONCEBYTES;
// Far more than a million keys need, so a larger file cannot be a sealed file.
constexpr std::int64_t kMaxFileBytes = std::int64_t{1} << 30;

unsigned char* SodiumBytes(std::byte* bytes) { return reinterpret_cast<unsigned char*>(bytes); }
const unsigned char* SodiumBytes(const std::byte* bytes) {
  return reinterpret_cast<const unsigned char*>(bytes);
}

}  // namespace

Status WriteSealedFile(const std::string& path, std::span<const std::byte> plain,
                       const MasterKey& key) {
  std::vector<std::byte> sealed(kSealedHeaderBytes + crypto_secretbox_MACBYTES + plain.size());
  std::memcpy(sealed.data(), kMagic.data(), kMagic.size());
  std::memcpy(sealed.data() + kMagic.size(), &kVersion, sizeof(kVersion));
  std::byte* nonce = sealed.data() + kPrefixBytes;
  // Random 24-byte nonces practically never collide, so each write can draw a new one.
  randombytes_buf(nonce, crypto_secretbox_NONCEBYTES);
  crypto_secretbox_easy(SodiumBytes(sealed.data() + kSealedHeaderBytes), SodiumBytes(plain.data()),
                        plain.size(), SodiumBytes(nonce), SodiumBytes(key.bytes().data()));
  return WritePrivateFile(path, sealed);
}

Result<std::vector<std::byte>> ReadSealedFile(const std::string& path, const MasterKey& key) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto sealed_bytes, ReadWholeFile(path, kMaxFileBytes));
  const std::vector<std::byte>& sealed = sealed_bytes;
  if (sealed.size() < kSealedHeaderBytes + crypto_secretbox_MACBYTES) {
    return Error(StatusCode::kCorruption, path + " is not a sealed file: too short");
  }
  std::uint32_t version = 0;
  std::memcpy(&version, sealed.data() + kMagic.size(), sizeof(version));
  if (std::memcmp(sealed.data(), kMagic.data(), kMagic.size()) != 0) {
    return Error(StatusCode::kCorruption, path + " is not a sealed file: wrong magic at offset 0");
  }
  if (version != kVersion) {
    return Error(StatusCode::kUnimplemented, path + " has version " + std::to_string(version));
  }
  const std::size_t box_bytes = sealed.size() - kSealedHeaderBytes;
  std::vector<std::byte> plain(box_bytes - crypto_secretbox_MACBYTES);
  if (crypto_secretbox_open_easy(
          SodiumBytes(plain.data()), SodiumBytes(sealed.data() + kSealedHeaderBytes), box_bytes,
          SodiumBytes(sealed.data() + kPrefixBytes), SodiumBytes(key.bytes().data())) != 0) {
    if (key.second() != nullptr) {
      return ReadSealedFile(path, *key.second());
    }
    return Error(StatusCode::kCorruption,
                 path + " is damaged or was sealed with another master key");
  }
  return plain;
}

}  // namespace lockstep
