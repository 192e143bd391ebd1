#include "services/auth/credentials/totp.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <cstdio>

#include "base/assert.h"
#include "services/auth/credentials/user_name.h"

namespace lockstep {
namespace {

constexpr std::int64_t kStepSeconds = 30;
constexpr unsigned kBitsPerCharacter = 5;
constexpr std::string_view kBase32Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

std::string CodeOfStep(std::span<const std::byte> secret, std::int64_t step) {
  std::array<unsigned char, 8> counter{};
  for (std::size_t i = 0; i < counter.size(); ++i) {
    counter[i] = static_cast<unsigned char>(step >> (8 * (7 - i)));
  }
  std::array<unsigned char, EVP_MAX_MD_SIZE> mac{};
  unsigned size = 0;
  LOCKSTEP_ASSERT(HMAC(EVP_sha1(), secret.data(), static_cast<int>(secret.size()), counter.data(),
                       counter.size(), mac.data(), &size) != nullptr);
  const std::size_t at = mac[size - 1] & 0xFU;
  const std::uint32_t number = (mac[at] & 0x7FU) << 24U |
                               static_cast<unsigned>(mac[at + 1]) << 16U |
                               static_cast<unsigned>(mac[at + 2]) << 8U | mac[at + 3];
  std::array<char, 16> text{};
  std::snprintf(text.data(), text.size(), "%06u", number % 1'000'000);
  return text.data();
}

}  // namespace

std::string TotpCode(std::span<const std::byte> secret, std::int64_t seconds) {
  return CodeOfStep(secret, seconds / kStepSeconds);
}

std::optional<std::int64_t> FindTotpStep(std::span<const std::byte> secret, std::string_view code,
                                         std::int64_t seconds, std::int64_t last_step) {
  std::optional<std::int64_t> found;
  const std::int64_t now = seconds / kStepSeconds;
  for (std::int64_t step = now - 1; step <= now + 1; ++step) {
    const std::string expected = CodeOfStep(secret, step);
    if (code.size() == expected.size() &&
        CRYPTO_memcmp(code.data(), expected.data(), expected.size()) == 0 && step > last_step) {
      found = step;
    }
  }
  return found;
}

std::string Base32Encode(std::span<const std::byte> bytes) {
  std::string text;
  std::uint32_t held = 0;
  unsigned bits = 0;
  for (const std::byte byte : bytes) {
    held = held << 8U | std::to_integer<std::uint32_t>(byte);
    for (bits += 8; bits >= kBitsPerCharacter; bits -= kBitsPerCharacter) {
      text.push_back(kBase32Alphabet[held >> (bits - kBitsPerCharacter) & 0x1FU]);
    }
  }
  if (bits != 0) {
    text.push_back(kBase32Alphabet[held << (kBitsPerCharacter - bits) & 0x1FU]);
  }
  return text;
}

std::vector<std::byte> Base32Decode(std::string_view text) {
  std::vector<std::byte> bytes;
  std::size_t held = 0;
  unsigned bits = 0;
  for (const char c : text.substr(0, text.find_last_not_of('=') + 1)) {
    const std::size_t digit = kBase32Alphabet.find(c);
    if (digit == std::string_view::npos) {
      return {};
    }
    held = held << kBitsPerCharacter | digit;
    if (bits += kBitsPerCharacter; bits >= 8) {
      bits -= 8;
      bytes.push_back(static_cast<std::byte>(held >> bits));
    }
  }
  return bytes;
}

std::string TotpUri(std::string_view user, std::span<const std::byte> secret) {
  return "otpauth://totp/Lockstep:" + PercentEncoded(user) + "?secret=" + Base32Encode(secret) +
         "&issuer=Lockstep";
}

}  // namespace lockstep
