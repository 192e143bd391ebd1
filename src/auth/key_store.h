// What a gateway needs to authenticate a request: the key's account, its permissions, and the data
// that verifies the signature.
//
// Implementations:
// - EmbeddedKeyStore: a sealed file.
// - KeyTable and TokenTable: a gateway's copy of the Auth service's data.
// - LayeredKeyStore: one store, then a second one for keys that the first does not know.
// - RevokedKeys: another store without the revoked keys.
//
// Threads: any thread may call any method.
// Lifetime: a record stays valid and unchanged as long as the caller holds it.
// Cost: Find takes well under 1 µs and makes no system call.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/ed25519.h"
#include "auth/crypto/hmac.h"
#include "auth/signed_routes.h"
#include "base/ascii.h"
#include "base/strong_id.h"
#include "net/address_list.h"
#include "protocol/permissions.h"  // IWYU pragma: export

namespace lockstep {

struct KeyRecord {
  static constexpr std::int64_t kNever = INT64_MAX;

  KeyRecord(AccountId the_account, std::uint32_t the_permissions, bool is_enabled,
            std::string_view secret)
      : account(the_account),
        permissions(the_permissions),
        enabled(is_enabled),
        hmac(std::as_bytes(std::span(secret))) {}
  KeyRecord(AccountId the_account, std::uint32_t the_permissions,
            const HmacSha256Key::Values& values)
      : account(the_account), permissions(the_permissions), enabled(true), hmac(values) {}

  // Whether the key is neither disabled nor expired.
  [[nodiscard]] bool IsUsable(std::int64_t wall_ns) const {
    return enabled && wall_ns < expires_ns;
  }

  AccountId account;
  std::uint32_t permissions;
  bool enabled;
  bool had_read = false;             // a stale key had READ when the Auth service last confirmed it
  std::int64_t expires_ns = kNever;  // wall clock
  std::int64_t opened_ms = 0;        // for a token: see TokenClaims
  // The HMAC key: the bytes of apiSecret as the user received it. An Ed25519 key has unknown random
  // bytes here, so that no HMAC ever matches.
  HmacSha256Key hmac;
  // Only a member's key has one, while the members' secret is being replaced.
  std::unique_ptr<const HmacSha256Key> second_hmac;
  std::unique_ptr<const Ed25519PublicKey> ed25519;  // null: HMAC
  AddressList addresses;                            // the IP allowlist
};

// Find is only called for names up to this length; a longer API key is unknown.
inline constexpr std::size_t kMaxApiKeyBytes = 128;

// Whether a text has the form of an API key, as kApiKeyRange describes it for error messages.
inline constexpr std::string_view kApiKeyRange = "^[A-Za-z0-9]{1,128}$";
[[nodiscard]] inline bool IsApiKeyFormat(std::string_view text) {
  return !text.empty() && text.size() <= kMaxApiKeyBytes &&
         !HasByte(text, [](auto c) { return (c - '0' > 9) & ((c | 0x20) - 'a' > 25); });
}

// The bearer of an access token. Find(session) returns the same record until the session ends.
struct TokenBearer {
  std::string session;  // 16 hexadecimal digits
  std::shared_ptr<const KeyRecord> record;
};

class KeyHold;

class KeyStore {
 public:
  virtual ~KeyStore() = default;

  // Returns null for an unknown key. May return a disabled or expired key: the caller checks
  // IsUsable.
  [[nodiscard]] virtual std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const = 0;

  // Returns nullopt if the Auth service did not sign the token, the token is expired or not yet
  // valid, or its session has ended.
  [[nodiscard]] virtual std::optional<TokenBearer> FindBearer(std::string_view /*token*/,
                                                              std::int64_t /*wall_ns*/) const {
    return std::nullopt;
  }

  // Increases with every change and whenever a key expires. Long-lived sessions then look up their
  // key again.
  [[nodiscard]] virtual std::uint64_t generation() const = 0;

  // Whether the Auth service has issued this account id, or skipped it after a failover or restore.
  [[nodiscard]] virtual bool IsRegistered(AccountId /*account*/) const { return false; }
  // Returns the main account of a sub-account's owner. Any other account is its own main account.
  [[nodiscard]] virtual AccountId MainAccountOf(AccountId account) const { return account; }
  // Returns a main account's sub-accounts in ascending order; empty for any other account.
  [[nodiscard]] virtual std::vector<AccountId> SubAccountsOf(AccountId /*account*/) const {
    return {};
  }
  // Whether the Auth service can no longer issue this id to a new user. If it can, this starts a
  // reservation and returns false: ask again soon.
  [[nodiscard]] virtual bool Reserve(AccountId /*account*/) const { return true; }
  // After a reset of the password or the authenticator, the wall time at which the user may
  // withdraw again.
  [[nodiscard]] virtual std::int64_t WithdrawalsHeldUntilNs(AccountId /*main_account*/) const {
    return 0;
  }
  // The monotonic time at which these keys last agreed with the Auth service's store. Keys that
  // have no feed always agree.
  [[nodiscard]] virtual std::int64_t synced_ns() const { return INT64_MAX; }
  // Null if no key can be on hold.
  [[nodiscard]] virtual const KeyHold* hold() const { return nullptr; }

  // Shared by all routes that accept these keys.
  [[nodiscard]] virtual SignedRoutes& signed_routes() const { return signed_routes_; }

 private:
  mutable SignedRoutes signed_routes_;
};

// Falls back to the second store for keys that the first does not know.
// Lifetime: both stores and the hold outlive this object.
class LayeredKeyStore final : public KeyStore {
 public:
  LayeredKeyStore(const KeyStore& first, const KeyStore& second, const KeyHold* hold = nullptr)
      : first_(first), second_(second), hold_(hold != nullptr ? hold : second.hold()) {}

  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override {
    auto found = first_.Find(api_key);
    return found != nullptr ? std::move(found) : second_.Find(api_key);
  }
  [[nodiscard]] std::optional<TokenBearer> FindBearer(std::string_view token,
                                                      std::int64_t wall_ns) const override {
    auto found = first_.FindBearer(token, wall_ns);
    return found ? std::move(found) : second_.FindBearer(token, wall_ns);
  }
  [[nodiscard]] std::uint64_t generation() const override {
    return first_.generation() + second_.generation();
  }
  [[nodiscard]] bool IsRegistered(AccountId account) const override {
    return first_.IsRegistered(account) || second_.IsRegistered(account);
  }
  [[nodiscard]] AccountId MainAccountOf(AccountId account) const override {
    const AccountId found = first_.MainAccountOf(account);
    return found != account ? found : second_.MainAccountOf(account);
  }
  [[nodiscard]] std::vector<AccountId> SubAccountsOf(AccountId account) const override {
    auto found = first_.SubAccountsOf(account);
    return !found.empty() ? std::move(found) : second_.SubAccountsOf(account);
  }
  [[nodiscard]] bool Reserve(AccountId account) const override {
    return first_.Reserve(account) && second_.Reserve(account);
  }
  [[nodiscard]] std::int64_t WithdrawalsHeldUntilNs(AccountId main_account) const override {
    return std::max(first_.WithdrawalsHeldUntilNs(main_account),
                    second_.WithdrawalsHeldUntilNs(main_account));
  }
  [[nodiscard]] std::int64_t synced_ns() const override {
    return std::min(first_.synced_ns(), second_.synced_ns());
  }
  [[nodiscard]] const KeyHold* hold() const override { return hold_; }
  [[nodiscard]] SignedRoutes& signed_routes() const override { return second_.signed_routes(); }

 private:
  const KeyStore& first_;
  const KeyStore& second_;
  const KeyHold* const hold_;
};

}  // namespace lockstep
