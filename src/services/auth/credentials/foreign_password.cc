#include "services/auth/credentials/foreign_password.h"

#include <crypt.h>
#include <openssl/evp.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "auth/crypto/base64.h"
#include "base/ascii.h"
#include "base/hex.h"
#include "base/strings.h"

namespace lockstep {
namespace {

using HashFields = std::vector<std::string_view>;
using PasswordCheck = std::function<bool(const std::string& password)>;  // empty: no known hash

constexpr std::uint64_t kMaxHashMemoryBytes = std::uint64_t{256} << 20U;

// Returns 0 unless the field is a number up to `max`.
std::uint64_t CostOf(std::string_view field, std::uint64_t max) {
  const std::uint64_t cost = ParseExact<std::uint64_t>(field).value_or(0);
  return cost <= max ? cost : 0;
}

const unsigned char* Unsigned(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

// $2b$COST$SALTHASH
PasswordCheck Bcrypt(std::string_view hash) {
  const HashFields fields = SplitAt(hash, '$');
  if (fields.size() != 4 || !fields[0].empty() || hash.size() != 60 ||
      (fields[1] != "2a" && fields[1] != "2b" && fields[1] != "2y") || CostOf(fields[2], 15) < 4 ||
      !std::ranges::all_of(fields[3],
                           [](char c) { return IsAlphanumeric(c) || c == '.' || c == '/'; })) {
    return nullptr;
  }
  return [known = std::string(hash)](const std::string& password) {
    const auto scratch = std::make_unique<crypt_data>();
    const char* const found =
        crypt_rn(password.c_str(), known.c_str(), scratch.get(), sizeof(crypt_data));
    return found != nullptr && sodium_memcmp(found, known.data(), known.size()) == 0;
  };
}

PasswordCheck BcryptOfSha256(const PasswordCheck& bcrypt) {
  const auto check = [bcrypt](const std::string& password) {
    std::array<unsigned char, crypto_hash_sha256_BYTES> digest{};
    crypto_hash_sha256(digest.data(), Unsigned(password), password.size());
    return bcrypt(HexEncode(std::as_bytes(std::span(digest))));
  };
  return bcrypt ? PasswordCheck(check) : nullptr;
}

// $argon2id$v=19$m=KIB,t=PASSES,p=LANES$SALT$HASH
PasswordCheck Argon2(std::string_view hash) {
  const HashFields fields = SplitAt(hash, '$');
  const HashFields costs = SplitAt(fields.size() == 6 ? fields[3] : "", ',');
  const auto is_within = [&](std::size_t at, std::uint64_t max) {
    return CostOf(costs[at].substr(2), max) != 0;
  };
  const std::string known(hash);
  // libsodium parses the hash to see whether it is outdated.
  if (crypto_pwhash_str_needs_rehash(known.c_str(), 1, 8'192) < 0 || costs.size() != 3 ||
      !is_within(0, kMaxHashMemoryBytes / 1'024) || !is_within(1, 16) || !is_within(2, 16)) {
    return nullptr;
  }
  return [known](const std::string& password) {
    return crypto_pwhash_str_verify(known.c_str(), password.data(), password.size()) == 0;
  };
}

// `derive(password, key)` must give the key whose base64 is `encoded`.
PasswordCheck DerivedKey(std::string_view encoded, int bytes, auto derive) {
  const auto known =
      Base64Decode(encoded, Base64Form::kStandard).value_or(std::vector<std::byte>());
  const auto check = [known, derive](const std::string& password) {
    std::vector<unsigned char> found(known.size());
    return derive(password, found) == 1 &&
           sodium_memcmp(found.data(), known.data(), known.size()) == 0;
  };
  return std::ssize(known) == bytes ? PasswordCheck(check) : nullptr;
}

// pbkdf2_sha256$ROUNDS$SALT$HASH
PasswordCheck Pbkdf2(const HashFields& fields, const EVP_MD* digest) {
  const auto rounds = static_cast<int>(fields.size() == 4 ? CostOf(fields[1], 10'000'000) : 0);
  if (rounds == 0) {
    return nullptr;
  }
  return DerivedKey(fields[3], EVP_MD_get_size(digest),
                    [=, salt = fields[2]](const std::string& password, auto& key) {
                      return PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()),
                                               Unsigned(salt), static_cast<int>(salt.size()),
                                               rounds, digest, static_cast<int>(key.size()),
                                               key.data());
                    });
}

// scrypt$N$SALT$R$P$HASH
PasswordCheck Scrypt(const HashFields& fields) {
  if (fields.size() != 6) {
    return nullptr;
  }
  const auto derive = [n = CostOf(fields[1], UINT32_MAX), salt = fields[2],
                       r = CostOf(fields[3], 64),
                       p = CostOf(fields[4], 16)](const std::string& password, auto& key) {
    return EVP_PBE_scrypt(password.data(), password.size(), Unsigned(salt), salt.size(), n, r, p,
                          kMaxHashMemoryBytes, key.empty() ? nullptr : key.data(), key.size());
  };
  std::vector<unsigned char> no_key;  // so that OpenSSL only checks the costs
  return derive("", no_key) == 1 ? DerivedKey(fields[5], 64, derive) : nullptr;
}

// Valid as long as `hash`. Django puts its own name for the algorithm in front.
PasswordCheck CheckFor(std::string_view hash) {
  const HashFields fields = SplitAt(hash, '$');
  if (fields.size() < 4 || hash.size() > 256) {
    return nullptr;
  }
  const std::string_view name = fields[0];
  const std::string_view rest = hash.substr(name.size());
  return name == "pbkdf2_sha256"      ? Pbkdf2(fields, EVP_sha256())
         : name == "pbkdf2_sha1"      ? Pbkdf2(fields, EVP_sha1())
         : name == "scrypt"           ? Scrypt(fields)
         : name == "bcrypt"           ? Bcrypt(rest.substr(1))
         : name == "bcrypt_sha256"    ? BcryptOfSha256(Bcrypt(rest.substr(1)))
         : name == "argon2"           ? Argon2(rest)
         : hash.starts_with("$argon") ? Argon2(hash)
                                      : Bcrypt(hash);
}

}  // namespace

bool IsForeignHash(std::string_view hash) { return CheckFor(hash) != nullptr; }

bool VerifyForeignHash(std::string_view hash, std::string_view password) {
  const PasswordCheck check = CheckFor(hash);
  // bcrypt would ignore whatever follows a zero byte.
  return check != nullptr && !password.contains('\0') && check(std::string(password));
}

}  // namespace lockstep
