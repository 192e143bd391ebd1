// The records of the Auth service, and their JSON form within the vault. New versions only add
// members; if a record lacks one, it has the default given here.
//
// Times are wall-clock milliseconds; 0: never. Record names: user/<name>, key/<apiKey>. Other
// messages to gateways are stored as an ApiKey too, under a name that no key can have
// (auth/feed/key_change.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "auth/key_store.h"

namespace lockstep {

inline constexpr std::uint32_t kDefaultPermissions =
    kPermissionRead | kPermissionTrade | kPermissionTransfer;

// A user's quota of new API keys is a token bucket, which regains one key in this time.
inline constexpr std::int64_t kKeyShareRefillMs = 86'400'000;

struct UserAccount {
  std::uint64_t id = 0;  // the account number at the exchange
  std::string label = {};
  std::int64_t opened_ms = 0;  // as in the feed's IssuedAccount
  bool is_attached = false;    // by an operator, after it had existed without this user
};

struct UserSession {
  std::string id = {};
  std::string refresh_hash = {};  // hash of the only token that can refresh the session
  std::string spent_hash = {};    // hash of the previous token
  std::int64_t created_ms = 0;
  std::int64_t used_ms = 0;
  std::int64_t expires_ms = 0;
  std::string peer = {};
  std::string client = {};  // the client's User-Agent
  // What the session's tokens permit at the gateways.
  std::uint64_t account = 0;  // 0: the user's main account
  std::uint32_t permissions = kDefaultPermissions;
  std::int64_t opened_ms = 0;  // of the account
};

// See credentials/password_code.h.
struct PasswordCode {
  std::string hash = {};  // empty: the user has no code
  std::int64_t expires_ms = 0;
  std::uint64_t timeline = 0;  // the store's, when the code was issued
};

struct User {
  std::string name = {};
  std::string password = {};  // the hash, in libsodium's format with algorithm, parameters and salt
  std::int64_t created_ms = 0;
  bool is_operator = false;  // has all roles but RELAY
  std::uint32_t roles = 0;   // the bits of kAllRoles that is_operator does not give
  bool is_disabled = false;
  std::int64_t held_until_ms = 0;        // no withdrawals until then, after a reset
  std::string totp_secret = {};          // hexadecimal; empty: no second factor
  std::string offered_totp_secret = {};  // not yet confirmed
  std::int64_t totp_step = 0;            // step of the last code that was used
  std::vector<std::string> recovery_hashes = {};
  // The times of the last few password or authenticator changes, in the order in which the store
  // learned of them. If a gateway reports a time that is not here, the store has lost that change.
  std::vector<std::int64_t> credential_changes_ms = {};
  // The first is the user's main account; the others are sub-accounts.
  std::vector<UserAccount> accounts = {};
  std::vector<UserSession> sessions = {};
  std::vector<std::string> keys = {};  // API keys that are not revoked
  std::int64_t key_share_full_ms = 0;  // when the share of new keys has refilled
  std::string import_name = {};        // of the import that created the user; empty: none did
  bool is_new = false;                 // imported, and has never had a password
  std::string imported_login = {};     // ImportedLogin::Id
  PasswordCode password_code = {};
  std::vector<std::string> reset_requests = {};  // ids of the last few, which must not run again
  // Setting the password on the Auth host clears these four. The first two name the operator who
  // last reset each credential.
  std::string password_resetter = {};
  std::string totp_resetter = {};
  bool has_used_code = false;  // or an imported password: an operator may know either
  // The end of the hold after an operator's reset (customer_reset.h); 0: none, or it was lifted.
  std::int64_t reset_hold_until_ms = 0;
  std::vector<std::string> login_addresses = {};  // of the last few logins, the newest last
  bool has_had_funds = false;                     // see ChargeToUser
};

// An operator's request to give a key the permissions of a program. It awaits a second operator.
struct ProposedGrant {
  std::uint32_t permissions = 0;  // 0: there is no request
  std::string operator_name = {};
  std::int64_t expires_ms = 0;
};

struct ApiKey {
  std::string api_key = {};
  std::string user = {};  // empty: recovered from a gateway, and its user is lost
  std::string label = {};
  std::uint64_t account = 0;
  std::uint32_t permissions = 0;
  std::vector<std::string> addresses = {};
  std::int64_t created_ms = 0;
  std::int64_t expires_ms = 0;
  // The lifetime that the user chose, counted from that moment; 0: unlimited. A rotation shortens
  // the old key's expires_ms, but gives the new key this whole lifetime.
  std::int64_t lifetime_ms = 0;
  bool is_revoked = false;
  bool is_suspended = false;  // because the user is disabled
  // Exactly one of these two is set. hmac_values are HmacSha256Key::Values in hexadecimal; the
  // secret itself is not stored.
  std::string hmac_values = {};
  std::string public_key = {};  // PEM
  std::int64_t changed_ms = 0;
  std::int64_t login_ms = 0;  // when the session that created the key began; 0: none did
  ProposedGrant proposed_grant = {};
};

struct SigningKey {
  std::string id = {};
  std::string seed = {};       // 32 bytes, hexadecimal
  std::int64_t begins_ms = 0;  // when the key starts signing
};

[[nodiscard]] std::string UserRecordName(std::string_view user);
[[nodiscard]] std::string KeyRecordName(std::string_view api_key);
inline constexpr char kKeyRecords[] = "key/";
inline constexpr char kUserRecords[] = "user/";

[[nodiscard]] std::string ToJson(const User& user);
[[nodiscard]] std::string ToJson(const ApiKey& key);
[[nodiscard]] std::string ToJson(const std::vector<SigningKey>& keys);
// `text` must come from ToJson. The vault guarantees that, since only this service can write to it.
[[nodiscard]] User UserFromJson(std::string_view text);
[[nodiscard]] ApiKey ApiKeyFromJson(std::string_view text);
[[nodiscard]] std::vector<SigningKey> SigningKeysFromJson(std::string_view text);

}  // namespace lockstep
