// Signs access tokens, rotates the signing keys automatically and publishes their public keys to
// gateways.
//
// A new key is published kPublishAheadMs before it signs, so that clients that cache the key set
// know it in time. It stays published until its last token has expired. The keys are records of the
// vault, so all processes that share a store sign with the same keys.
// Threads: any.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "auth/token.h"
#include "base/clock.h"
#include "services/auth/auth_error.h"
#include "services/auth/user_records.h"
#include "services/auth/vault.h"

namespace lockstep {

class TokenService {
 public:
  static constexpr std::int64_t kPublishAheadMs = 10 * std::int64_t{60'000};
  static constexpr std::int64_t kKeyLifeMs = 30 * std::int64_t{86'400'000};

  TokenService(Vault& vault, const Clock& clock) : vault_(vault), clock_(clock) {}

  [[nodiscard]] AuthResult<std::string> Issue(const std::string& user, const UserSession& session);
  [[nodiscard]] AuthResult<std::optional<TokenClaims>> Verify(std::string_view token);
  [[nodiscard]] AuthResult<std::string> KeySetJson();
  // Publishes the next key now, whatever the age of the current one.
  [[nodiscard]] AuthResult<std::string> Rotate();

 private:
  struct Keys {
    std::int64_t read_ms = 0;
    std::vector<SigningKey> keys;
    TokenVerifier verifier;
  };
  [[nodiscard]] AuthResult<std::shared_ptr<const Keys>> Current();
  [[nodiscard]] AuthResult<std::vector<SigningKey>> ReadKeys(bool rotate);

  Vault& vault_;
  const Clock& clock_;
  std::mutex mutex_;
  std::shared_ptr<const Keys> keys_;
};

}  // namespace lockstep
