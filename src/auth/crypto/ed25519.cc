#include "auth/crypto/ed25519.h"

#include <sodium.h>

#include <algorithm>

#include "auth/crypto/base64.h"

namespace lockstep {
namespace {

// SubjectPublicKeyInfo of an Ed25519 key (RFC 8410) up to the key itself.
constexpr std::array<unsigned char, 12> kInfo = {0x30, 0x2A, 0x30, 0x05, 0x06, 0x03,
                                                 0x2B, 0x65, 0x70, 0x03, 0x21, 0x00};
constexpr std::string_view kBegin = "-----BEGIN PUBLIC KEY-----";
constexpr std::string_view kEnd = "-----END PUBLIC KEY-----";

const unsigned char* Raw(std::span<const std::byte> bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

}  // namespace

bool VerifyEd25519(const Ed25519PublicKey& key, std::span<const std::byte> message,
                   const Ed25519Signature& signature) {
  return crypto_sign_ed25519_verify_detached(Raw(signature), Raw(message), message.size(),
                                             Raw(key)) == 0;
}

std::optional<Ed25519PublicKey> ParseEd25519PublicKey(std::string_view text) {
  std::string body;
  if (const std::size_t begin = text.find(kBegin); begin != std::string_view::npos) {
    const std::size_t from = begin + kBegin.size();
    const std::size_t end = text.find(kEnd, from);
    if (end == std::string_view::npos) {
      return std::nullopt;
    }
    text = text.substr(from, end - from);
  }
  std::ranges::copy_if(text, std::back_inserter(body),
                       [](char c) { return c != '\n' && c != '\r' && c != ' '; });
  std::array<std::byte, kInfo.size() + 32> info{};
  if (!Base64DecodeInto(body, Base64Form::kStandard, info) ||
      !std::equal(kInfo.begin(), kInfo.end(), Raw(info))) {
    return std::nullopt;
  }
  Ed25519PublicKey key;
  std::copy(info.begin() + kInfo.size(), info.end(), key.begin());
  std::array<unsigned char, crypto_scalarmult_curve25519_BYTES> ignored{};
  // Fails for a point outside of the main subgroup.
  if (crypto_sign_ed25519_pk_to_curve25519(ignored.data(), Raw(key)) != 0) {
    return std::nullopt;
  }
  return key;
}

std::string Ed25519PublicKeyText(const Ed25519PublicKey& key) {
  std::array<std::byte, kInfo.size() + 32> info{};
  std::ranges::copy(std::as_bytes(std::span(kInfo)), info.begin());
  std::ranges::copy(key, info.begin() + kInfo.size());
  return std::string(kBegin) + "\n" + Base64Encode(info, Base64Form::kStandard) + "\n" +
         std::string(kEnd) + "\n";
}

}  // namespace lockstep
