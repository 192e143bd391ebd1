// API keys: their owners create, change, rotate and revoke them.
//
// A secret is shown once; the store keeps only what verifies signatures. A key that is stronger
// than a default login needs the password. A user with a second factor needs a code for every
// change that extends a key's rights. A revoked key stays revoked.
//
// With separate duties, only the command line and Grant give a key the permissions of a program.
// Threads: any.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/user_records.h"
#include "services/auth/user_service.h"
#include "services/auth/vault.h"

namespace lockstep {

// An unset member leaves an existing key's value unchanged, and gives a new key the default below.
struct KeyAttributes {
  std::optional<std::string> label = {};
  std::optional<std::uint64_t> account = {};      // one of the user's accounts; default: the first
  std::optional<std::uint32_t> permissions = {};  // default: READ
  std::optional<std::vector<std::string>> addresses = {};  // default: any address
  std::optional<std::int64_t> expires_ms = {};             // 0, the default: never
};

struct NewApiKey {
  ApiKey key;
  std::string secret = {};  // empty: the user holds the private key
};

class KeyService {
 public:
  static constexpr std::size_t kMaxKeys = 100;      // per user, not counting revoked keys
  static constexpr std::size_t kMaxAddresses = 50;  // per key
  static constexpr std::int64_t kMaxOverlapS = 7 * std::int64_t{86'400};
  static constexpr std::int64_t kGrantLifeMs = 86'400'000;

  KeyService(Vault& vault, UserService& users, const Clock& clock)
      : vault_(vault), users_(users), clock_(clock) {}

  // `public_key`: an Ed25519 key in PEM, or its base64; empty: the service creates an HMAC secret.
  [[nodiscard]] AuthResult<NewApiKey> Create(const Caller& caller, const std::string& user,
                                             const KeyAttributes& attributes,
                                             std::string_view public_key, std::string_view code);
  [[nodiscard]] AuthResult<std::vector<ApiKey>> List(const std::string& user);
  [[nodiscard]] AuthResult<ApiKey> Change(const Caller& caller, const std::string& user,
                                          const std::string& api_key,
                                          const KeyAttributes& attributes, std::string_view code);
  // Creates a key with the same attributes and lifetime as the old one. The old key expires after
  // `overlap_s`.
  [[nodiscard]] AuthResult<NewApiKey> Rotate(const Caller& caller, const std::string& user,
                                             const std::string& api_key, std::int64_t overlap_s,
                                             std::string_view public_key, std::string_view code);
  // `user` is empty for a key without an owner.
  [[nodiscard]] AuthResult<ApiKey> Revoke(const Caller& caller, const std::string& user,
                                          const std::string& api_key);
  // Adds kProgramPermissions to a key once two different operators have asked for the same ones
  // within kGrantLifeMs. The first gets kNeedsOtherOperator. A change to the key ends the wait.
  [[nodiscard]] AuthResult<ApiKey> Grant(const Caller& caller, const std::string& user,
                                         const std::string& api_key, std::uint32_t permissions,
                                         const std::string& operator_name);
  // Finds a key of any user.
  [[nodiscard]] AuthResult<ApiKey> Find(const std::string& api_key);

 private:
  struct Owned {
    User user;
    ApiKey key;
  };
  [[nodiscard]] AuthResult<User> ReadUser(Vault::Transaction& transaction,
                                          const std::string& name) const;
  [[nodiscard]] AuthResult<Owned> ReadOwned(Vault::Transaction& transaction,
                                            const std::string& user,
                                            const std::string& api_key) const;
  [[nodiscard]] AuthResult<bool> Apply(const KeyAttributes& attributes, const User& user,
                                       ApiKey& key) const;
  // Whether the owner may get this key, by creating, rotating or widening it.
  [[nodiscard]] AuthResult<bool> MayObtain(const Caller& caller, const User& user,
                                           const ApiKey& key) const;
  [[nodiscard]] AuthResult<NewApiKey> Issue(Vault::Transaction& transaction, const Caller& caller,
                                            User& user, ApiKey key,
                                            std::string_view public_key) const;
  [[nodiscard]] std::int64_t NowMs() const { return clock_.WallNs() / 1'000'000; }

  Vault& vault_;
  UserService& users_;
  const Clock& clock_;
};

// kBadRequest: a name is unknown.
[[nodiscard]] AuthResult<std::uint32_t> PermissionsOf(const std::vector<std::string>& names);

}  // namespace lockstep
