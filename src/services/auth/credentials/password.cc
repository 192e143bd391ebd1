#include "services/auth/credentials/password.h"

#include <sodium.h>

#include <array>
#include <charconv>
#include <cstring>
#include <new>
#include <optional>
#include <string_view>
#include <system_error>

#include "base/assert.h"
#include "services/auth/credentials/foreign_password.h"

namespace lockstep {
namespace {

// The parts of a hash's text: "$argon2id$v=19$m=65536,t=2,p=1$SALT$HASH"; salt and hash are base64.
struct HashParts {
  unsigned memory_kib = 0;
  unsigned passes = 0;
  std::array<unsigned char, crypto_pwhash_SALTBYTES> salt{};
  std::array<unsigned char, 32> hash{};
};

bool TakePrefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) {
    return false;
  }
  text.remove_prefix(prefix.size());
  return true;
}

bool TakeNumber(std::string_view& text, unsigned& to) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), to);
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return error == std::errc();
}

template <std::size_t kSize>
const char* TakeBase64(const char* text, std::array<unsigned char, kSize>& to) {
  std::size_t size = 0;
  const char* end = nullptr;
  const bool matches =
      sodium_base642bin(to.data(), to.size(), text, std::strlen(text), nullptr, &size, &end,
                        sodium_base64_VARIANT_ORIGINAL_NO_PADDING) == 0;
  return matches && size == to.size() ? end : nullptr;
}

std::optional<HashParts> Read(const std::string& text) {
  HashParts parts;
  std::string_view rest = text;
  if (!TakePrefix(rest, "$argon2id$v=19$m=") || !TakeNumber(rest, parts.memory_kib) ||
      !TakePrefix(rest, ",t=") || !TakeNumber(rest, parts.passes) || !TakePrefix(rest, ",p=1$")) {
    return std::nullopt;
  }
  const char* const after_salt = TakeBase64(&text[text.size() - rest.size()], parts.salt);
  if (after_salt == nullptr || *after_salt != '$' ||
      TakeBase64(after_salt + 1, parts.hash) == nullptr) {
    return std::nullopt;
  }
  return parts;
}

}  // namespace

PasswordHasher::PasswordHasher(const PasswordCost& cost) : cost_(cost) {
  LOCKSTEP_ASSERT(sodium_init() >= 0);
}

std::string PasswordHasher::Hash(std::string_view password) const {
  ++runs_;
  std::array<char, crypto_pwhash_STRBYTES> text{};
  if (crypto_pwhash_str_alg(text.data(), password.data(), password.size(), cost_.passes,
                            cost_.memory_bytes, crypto_pwhash_ALG_ARGON2ID13) != 0) {
    throw std::bad_alloc();  // the only possible cause
  }
  return text.data();
}

bool PasswordHasher::Verify(std::string_view hash, std::string_view password) const {
  ++runs_;
  const HashParts unknown_user{.memory_kib = static_cast<unsigned>(cost_.memory_bytes / 1'024),
                               .passes = static_cast<unsigned>(cost_.passes)};
  const auto known = hash.empty() ? unknown_user : Read(std::string(hash));
  if (!known) {
    return VerifyForeignHash(hash, password);
  }
  // Do not use crypto_pwhash_str_verify: it reports a wrong password when it runs out of memory.
  std::array<unsigned char, sizeof(known->hash)> found{};
  if (crypto_pwhash(found.data(), found.size(), password.data(), password.size(),
                    known->salt.data(), known->passes, std::size_t{known->memory_kib} * 1'024,
                    crypto_pwhash_ALG_ARGON2ID13) != 0) {
    throw std::bad_alloc();
  }
  const bool matches = sodium_memcmp(found.data(), known->hash.data(), found.size()) == 0;
  return matches && !hash.empty();
}

bool PasswordHasher::NeedsRehash(const std::string& hash) const {
  return !Read(hash) ||
         crypto_pwhash_str_needs_rehash(hash.c_str(), cost_.passes, cost_.memory_bytes) != 0;
}

}  // namespace lockstep
