#include "services/auth/key_service.h"

#include <algorithm>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "auth/api_credentials.h"
#include "auth/crypto/ed25519.h"
#include "auth/crypto/hmac.h"
#include "auth/key_store.h"
#include "auth/permission_names.h"
#include "base/hex.h"
#include "base/strings.h"
#include "net/address_list.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/customer_reset.h"
#include "services/auth/user_changes.h"
#include "services/auth/user_records.h"
#include "services/auth/user_roles.h"
#include "services/auth/user_service.h"
#include "services/auth/vault.h"

namespace lockstep {
namespace {

using Transaction = Vault::Transaction;

// Gateways store the expiry as nanoseconds in 64 bits.
constexpr std::int64_t kMaxExpiryMs = KeyRecord::kNever / 1'000'000;

ActionDetails DetailsOf(const ApiKey& key) {
  return {{"apiKey", key.api_key},
          {"label", key.label},
          {"account", std::to_string(key.account)},
          {"permissions", PermissionText(key.permissions, ',')},
          {"addresses", JoinWithCommas(key.addresses)},
          {"expires", std::to_string(key.expires_ms)}};
}

bool Covers(const Caller& caller, const ApiKey& key) {
  return caller.only_account == 0 || caller.only_account == key.account;
}

bool Widens(const ApiKey& before, const ApiKey& after) {
  const auto is_old = [&](const std::string& address) {
    return std::ranges::count(before.addresses, address) != 0;
  };
  return (after.permissions & ~before.permissions) != 0 || after.account != before.account ||
         (before.expires_ms != 0 &&
          (after.expires_ms == 0 || after.expires_ms > before.expires_ms)) ||
         (!before.addresses.empty() &&
          (after.addresses.empty() || !std::ranges::all_of(after.addresses, is_old)));
}

// A revoked key keeps its record, so that no restore can revive it. A user's share is therefore
// enough to replace all keys at once, and refills by one key a day.
bool TakeKeyShare(User& user, std::int64_t now_ms) {
  constexpr std::int64_t kShare = 2 * KeyService::kMaxKeys;
  const std::int64_t full_ms = std::max(user.key_share_full_ms, now_ms) + kKeyShareRefillMs;
  if (full_ms - now_ms > kShare * kKeyShareRefillMs) {
    return false;
  }
  user.key_share_full_ms = full_ms;
  return true;
}

}  // namespace

AuthResult<std::uint32_t> PermissionsOf(const std::vector<std::string>& names) {
  std::uint32_t permissions = 0;
  for (const std::string& name : names) {
    const std::uint32_t bit = PermissionNamed(name);
    if (bit == 0) {
      return Refuse(AuthErrorKind::kBadRequest,
                    "Permissions are READ, TRADE, TRANSFER, WITHDRAW and FEED, and the roles "
                    "SUPPORT, RISK, FINANCE, CUSTODY, EVENTS, RELAY and ADMIN.");
    }
    permissions |= bit;
  }
  return permissions;
}

AuthResult<User> KeyService::ReadUser(Transaction& transaction, const std::string& name) const {
  const auto text = transaction.Read(UserRecordName(name));
  return text ? AuthResult<User>(UserFromJson(*text)) : Refuse(AuthErrorKind::kNotFound, "user");
}

AuthResult<KeyService::Owned> KeyService::ReadOwned(Transaction& transaction,
                                                    const std::string& user,
                                                    const std::string& api_key) const {
  auto owner = ReadUser(transaction, user);
  if (!owner) {
    return std::unexpected(owner.error());
  }
  if (std::ranges::find(owner->keys, api_key) == owner->keys.end()) {
    return Refuse(AuthErrorKind::kNotFound, "API key");
  }
  const auto text = transaction.Read(KeyRecordName(api_key));
  return Owned{.user = std::move(*owner), .key = text ? ApiKeyFromJson(*text) : ApiKey()};
}

AuthResult<bool> KeyService::Apply(const KeyAttributes& attributes, const User& user,
                                   ApiKey& key) const {
  if (attributes.label) {
    auto label = Label(*attributes.label);
    if (!label) {
      return std::unexpected(label.error());
    }
    key.label = std::move(*label);
  }
  key.account = attributes.account.value_or(key.account);
  if (std::ranges::find(user.accounts, key.account, &UserAccount::id) == user.accounts.end()) {
    return Refuse(AuthErrorKind::kNotFound, "account of this user");
  }
  key.permissions = attributes.permissions.value_or(key.permissions);
  if (key.permissions == 0) {
    return Refuse(AuthErrorKind::kBadRequest, "A key needs at least one permission.");
  }
  if (auto allowed = CheckRoles(user, key.account, key.permissions); !allowed) {
    return allowed;
  }
  if (attributes.addresses) {
    if (attributes.addresses->size() > kMaxAddresses) {
      return Refuse(AuthErrorKind::kTooMany, std::to_string(kMaxAddresses) + " addresses");
    }
    key.addresses.clear();
    for (const std::string& text : *attributes.addresses) {
      const auto range = ParseAddressRange(text);
      if (!range) {
        return Refuse(AuthErrorKind::kBadRequest, range.error().message());
      }
      key.addresses.push_back(AddressRangeText(*range));
    }
  }
  if ((key.permissions & kPermissionWithdraw) != 0 && key.addresses.empty()) {
    return Refuse(AuthErrorKind::kBadRequest, "A key with WITHDRAW needs an IP allowlist.");
  }
  if (attributes.expires_ms) {
    if (*attributes.expires_ms != 0 && *attributes.expires_ms <= NowMs()) {
      return Refuse(AuthErrorKind::kBadRequest, "'expiresAt' is in the past.");
    }
    if (*attributes.expires_ms > kMaxExpiryMs) {
      return Refuse(AuthErrorKind::kBadRequest,
                    "'expiresAt' is in milliseconds and must be before the year 2262.");
    }
    key.expires_ms = *attributes.expires_ms;
    key.lifetime_ms = key.expires_ms == 0 ? 0 : key.expires_ms - NowMs();
  }
  return true;
}

AuthResult<bool> KeyService::MayObtain(const Caller& caller, const User& user,
                                       const ApiKey& key) const {
  if (caller.is_trusted) {
    return true;
  }
  if (users_.separates_duties() && (key.permissions & kProgramPermissions) != 0) {
    return Refuse(AuthErrorKind::kNotAllowed,
                  "RELAY, CUSTODY and FEED take two operators. Create a key without them, and ask "
                  "for `lockstep admin customer grant`.");
  }
  if (IsHeldAfterReset(user, NowMs()) && key.permissions != kPermissionRead) {
    return Refuse(AuthErrorKind::kNotAllowed,
                  "An operator has reset or imported this login, so new keys can only READ until "
                  "the hold ends.");
  }
  // A token lasts minutes, and a key may last for ever. So even a token that has WITHDRAW or a role
  // cannot put it into a key by itself.
  if (!caller.has_password &&
      ((key.permissions & ~kDefaultPermissions) != 0 || !Covers(caller, key))) {
    return Refuse(AuthErrorKind::kPasswordNeeded);
  }
  return true;
}

AuthResult<NewApiKey> KeyService::Issue(Transaction& transaction, const Caller& caller, User& user,
                                        ApiKey key, std::string_view public_key) const {
  // The user may have been disabled after this request was authenticated.
  if (user.is_disabled) {
    return Refuse(AuthErrorKind::kNotAllowed, "This user is disabled.");
  }
  if (user.keys.size() >= kMaxKeys) {
    return Refuse(AuthErrorKind::kTooMany, std::to_string(kMaxKeys) + " API keys for each user");
  }
  NewApiKey created;
  key.api_key = RandomCredential();
  key.user = user.name;
  key.created_ms = NowMs();
  key.login_ms = caller.login_ms;
  key.proposed_grant = {};
  key.hmac_values.clear();
  key.public_key.clear();
  if (public_key.empty()) {
    created.secret = RandomCredential();
    key.hmac_values = HexEncode(HmacSha256Key(std::as_bytes(std::span(created.secret))).values());
  } else if (const auto parsed = ParseEd25519PublicKey(public_key)) {
    key.public_key = Ed25519PublicKeyText(*parsed);
  } else {
    return Refuse(AuthErrorKind::kBadRequest,
                  "'publicKey' must be an Ed25519 public key as `openssl pkey -pubout` writes it.");
  }
  ChargeToUser(transaction, user, UserGrowth::kKeyOrAccount);
  if (!TakeKeyShare(user, key.created_ms)) {
    transaction.MarkAsSurplus();
  }
  user.keys.push_back(key.api_key);
  transaction.Write(UserRecordName(user.name), ToJson(user));
  WriteKeyRecord(transaction, key);
  created.key = std::move(key);
  return created;
}

AuthResult<NewApiKey> KeyService::Create(const Caller& caller, const std::string& user_name,
                                         const KeyAttributes& attributes,
                                         std::string_view public_key, std::string_view code) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<NewApiKey> {
    const auto refuse = [&](const AuthError& error) {
      return LogRefused(transaction, caller, "CREATE_KEY", user_name, error);
    };
    auto user = ReadUser(transaction, user_name);
    if (!user) {
      return refuse(user.error());
    }
    ApiKey key{.label = "key", .account = user->accounts.at(0).id, .permissions = kPermissionRead};
    if (const auto good = Apply(attributes, *user, key); !good) {
      return refuse(good.error());
    }
    if (const auto allowed = MayObtain(caller, *user, key); !allowed) {
      return refuse(allowed.error());
    }
    if (const auto good = users_.UseCode(caller, *user, code); !good) {
      return refuse(good.error());
    }
    auto created = Issue(transaction, caller, *user, std::move(key), public_key);
    if (!created) {
      return refuse(created.error());
    }
    LogDone(transaction, caller, "CREATE_KEY", user_name, DetailsOf(created->key));
    return created;
  });
}

AuthResult<std::vector<ApiKey>> KeyService::List(const std::string& user_name) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<std::vector<ApiKey>> {
    const auto user = ReadUser(transaction, user_name);
    if (!user) {
      return std::unexpected(user.error());
    }
    std::vector<ApiKey> keys;
    for (const std::string& api_key : user->keys) {
      if (const auto text = transaction.Read(KeyRecordName(api_key))) {
        keys.push_back(ApiKeyFromJson(*text));
      }
    }
    return keys;
  });
}

AuthResult<ApiKey> KeyService::Find(const std::string& api_key) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<ApiKey> {
    const auto text = transaction.Read(KeyRecordName(api_key));
    return text ? AuthResult<ApiKey>(ApiKeyFromJson(*text))
                : Refuse(AuthErrorKind::kNotFound, "API key");
  });
}

AuthResult<ApiKey> KeyService::Change(const Caller& caller, const std::string& user_name,
                                      const std::string& api_key, const KeyAttributes& attributes,
                                      std::string_view code) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<ApiKey> {
    const auto refuse = [&](const AuthError& error) {
      return LogRefused(transaction, caller, "CHANGE_KEY", user_name, error);
    };
    auto owned = ReadOwned(transaction, user_name, api_key);
    if (!owned) {
      return refuse(owned.error());
    }
    const ApiKey before = owned->key;
    if (const auto good = Apply(attributes, owned->user, owned->key); !good) {
      return refuse(good.error());
    }
    if (!Covers(caller, before) && !caller.has_password) {
      return refuse(MakeAuthError(AuthErrorKind::kPasswordNeeded));
    }
    if (const auto allowed = MayObtain(caller, owned->user, owned->key);
        !allowed && Widens(before, owned->key)) {
      return refuse(allowed.error());
    }
    if (const auto good = users_.UseCode(caller, owned->user, code); !good) {
      return refuse(good.error());
    }
    owned->key.proposed_grant = {};
    ChargeToUser(transaction, owned->user, UserGrowth::kKeyOrAccount);
    transaction.Write(UserRecordName(user_name), ToJson(owned->user));
    WriteKeyRecord(transaction, owned->key);
    LogDone(transaction, caller, "CHANGE_KEY", user_name, DetailsOf(owned->key));
    return owned->key;
  });
}

AuthResult<NewApiKey> KeyService::Rotate(const Caller& caller, const std::string& user_name,
                                         const std::string& api_key, std::int64_t overlap_s,
                                         std::string_view public_key, std::string_view code) {
  if (overlap_s < 0 || overlap_s > kMaxOverlapS) {
    return Refuse(AuthErrorKind::kBadRequest, "'overlapSeconds' must be between 0 and 604800.");
  }
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<NewApiKey> {
    const auto refuse = [&](const AuthError& error) {
      return LogRefused(transaction, caller, "ROTATE_KEY", user_name, error);
    };
    auto owned = ReadOwned(transaction, user_name, api_key);
    if (!owned) {
      return refuse(owned.error());
    }
    if (owned->key.public_key.empty() != public_key.empty()) {
      return refuse(MakeAuthError(AuthErrorKind::kBadRequest,
                                  "To rotate an Ed25519 key, send a new 'publicKey'; "
                                  "to rotate an HMAC key, omit it."));
    }
    if (const auto allowed = MayObtain(caller, owned->user, owned->key); !allowed) {
      return refuse(allowed.error());
    }
    if (const auto good = users_.UseCode(caller, owned->user, code); !good) {
      return refuse(good.error());
    }
    ApiKey next = owned->key;
    next.expires_ms =
        next.lifetime_ms == 0 ? 0 : std::min(NowMs() + next.lifetime_ms, kMaxExpiryMs);
    auto created = Issue(transaction, caller, owned->user, std::move(next), public_key);
    if (!created) {
      return refuse(created.error());
    }
    ApiKey& old = owned->key;
    const std::int64_t ends_ms = NowMs() + overlap_s * 1'000;
    old.expires_ms = old.expires_ms == 0 ? ends_ms : std::min(old.expires_ms, ends_ms);
    WriteKeyRecord(transaction, old);
    ActionDetails details = DetailsOf(created->key);
    details.emplace_back("insteadOf", api_key);
    LogDone(transaction, caller, "ROTATE_KEY", user_name, details);
    return created;
  });
}

AuthResult<ApiKey> KeyService::Grant(const Caller& caller, const std::string& user_name,
                                     const std::string& api_key, std::uint32_t permissions,
                                     const std::string& operator_name) {
  if (permissions == 0 || (permissions & ~kProgramPermissions) != 0) {
    return Refuse(AuthErrorKind::kBadRequest, "Operators grant only RELAY, CUSTODY and FEED.");
  }
  const auto is_granted = [&](const ApiKey& key) { return (permissions & ~key.permissions) == 0; };
  auto result = vault_.Transact([&](Transaction& transaction) -> AuthResult<ApiKey> {
    auto owned = ReadOwned(transaction, user_name, api_key);
    const auto allowed = owned ? CheckRoles(owned->user, owned->key.account, permissions)
                               : std::unexpected(owned.error());
    if (!allowed) {
      return LogRefused(transaction, caller, "GRANT", user_name, allowed.error());
    }
    ApiKey& key = owned->key;
    const ProposedGrant& proposed = key.proposed_grant;
    const bool is_proposed = proposed.permissions == permissions && NowMs() < proposed.expires_ms;
    if (is_granted(key) || (is_proposed && proposed.operator_name == operator_name)) {
      return key;
    }
    if (is_proposed) {
      key.permissions |= permissions;
      key.proposed_grant = {};
    } else {
      key.proposed_grant = {.permissions = permissions,
                            .operator_name = operator_name,
                            .expires_ms = NowMs() + kGrantLifeMs};
    }
    // The write also makes this transaction conflict with a removal of the role.
    WriteUserRecord(transaction, owned->user);
    WriteKeyRecord(transaction, key);
    LogDone(transaction, caller, is_proposed ? "GRANT" : "PROPOSE_GRANT", user_name,
            {{"apiKey", api_key}, {"permissions", PermissionText(permissions, ',')}});
    return key;
  });
  if (result && !is_granted(*result)) {
    return Refuse(AuthErrorKind::kNeedsOtherOperator, "send the same request within 24 hours");
  }
  return result;
}

AuthResult<ApiKey> KeyService::Revoke(const Caller& caller, const std::string& user_name,
                                      const std::string& api_key) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<ApiKey> {
    auto user = ReadUserRecord(transaction, user_name);
    auto key = IsApiKeyFormat(api_key) ? ReadKeyRecord(transaction, api_key) : std::nullopt;
    if (!key || key->is_revoked || key->user != user_name || !Covers(caller, *key)) {
      return LogRefused(transaction, caller, "REVOKE_KEY", user_name,
                        MakeAuthError(AuthErrorKind::kNotFound, "API key"));
    }
    key->is_revoked = true;
    RevokeKey(transaction, user ? &*user : nullptr, *key);
    if (user) {
      WriteUserRecord(transaction, *user);
    }
    LogDone(transaction, caller, "REVOKE_KEY", user_name, {{"apiKey", api_key}});
    return *key;
  });
}

}  // namespace lockstep
