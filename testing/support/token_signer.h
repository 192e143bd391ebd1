// Signs access tokens, either as the Auth service does or as an attacker might.
#pragma once

#include <sodium.h>

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "auth/crypto/base64.h"
#include "auth/token.h"

namespace lockstep::testing_support {

class TokenSigner {
 public:
  explicit TokenSigner(std::string id) {
    key_.id = std::move(id);
    crypto_sign_ed25519_keypair(reinterpret_cast<unsigned char*>(key_.key.data()), secret_.data());
  }

  [[nodiscard]] const TokenKey& key() const { return key_; }

  [[nodiscard]] std::string Sign(const TokenClaims& claims) const {
    return SignText(TokenText(key_.id, claims));
  }
  // Signs any header and claims, including invalid ones.
  [[nodiscard]] std::string Sign(std::string_view header, std::string_view claims) const {
    return SignText(Encoded(header) + "." + Encoded(claims));
  }
  [[nodiscard]] static std::string Encoded(std::string_view text) {
    return Base64Encode(std::as_bytes(std::span(text)), Base64Form::kUrl);
  }

 private:
  [[nodiscard]] std::string SignText(const std::string& text) const {
    Ed25519Signature signature{};
    crypto_sign_ed25519_detached(reinterpret_cast<unsigned char*>(signature.data()), nullptr,
                                 reinterpret_cast<const unsigned char*>(text.data()), text.size(),
                                 secret_.data());
    return text + "." + Base64Encode(signature, Base64Form::kUrl);
  }

  TokenKey key_;
  std::array<unsigned char, crypto_sign_ed25519_SECRETKEYBYTES> secret_{};
};

}  // namespace lockstep::testing_support
