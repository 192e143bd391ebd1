// Access tokens: JWT (RFC 7519) signed with Ed25519 ("EdDSA", RFC 8037). A gateway verifies them
// locally with the public keys of /.well-known/jwks.json; it does not call the Auth service.
//
// Strict: the header must be exactly the one that the service writes for the key it names, so a
// token cannot choose its own algorithm.
// Threads: plain values; a TokenVerifier is immutable.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/ed25519.h"
#include "base/strong_id.h"

namespace lockstep {

inline constexpr std::int64_t kTokenLifeS = 15 * std::int64_t{60};
// The verifier's clock may be this far behind the signer's clock.
inline constexpr std::int64_t kTokenSkewS = 5;

struct TokenClaims {
  std::string user;               // sub
  std::string session;            // sid
  AccountId account;              // account: the owner of the orders and balances
  std::uint32_t permissions = 0;  // scope: space-separated permission names
  std::int64_t issued_s = 0;      // iat and nbf
  std::int64_t expires_s = 0;     // exp
  // opened: when the service issued the account's id, if it has recorded that. A gateway uses it to
  // recognise an id that a restored service has issued for the second time.
  std::int64_t opened_ms = 0;
};

struct TokenKey {
  std::string id;  // kid: letters, digits, '-' and '_'
  Ed25519PublicKey key;

  friend bool operator==(const TokenKey&, const TokenKey&) = default;
};

// The part of a token that is signed: encoded header and claims, with a dot between them. The token
// is this text, a dot and the signature in base64url.
[[nodiscard]] std::string TokenText(std::string_view key_id, const TokenClaims& claims);

class TokenVerifier {
 public:
  TokenVerifier() = default;
  explicit TokenVerifier(std::vector<TokenKey> keys);

  // Returns nullopt if none of the keys signed the token, or if the token is for another audience,
  // not yet valid at `now_s`, or expired.
  [[nodiscard]] std::optional<TokenClaims> Verify(std::string_view token, std::int64_t now_s) const;

  [[nodiscard]] const std::vector<TokenKey>& keys() const { return keys_; }
  // The keys as a JSON Web Key Set (RFC 7517).
  [[nodiscard]] std::string KeySetJson() const;

 private:
  std::vector<TokenKey> keys_;
  std::vector<std::string> headers_;  // the token header of each key
};

}  // namespace lockstep
