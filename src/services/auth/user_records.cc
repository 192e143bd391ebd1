#include "services/auth/user_records.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/status.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

template <class Record, class Read>
Record FromVault(std::string_view text, const Read& read) {
  auto record = ReadJson<Record>(text, "a record", [&](const JsonReader& fields, Record& to) {
    read(fields, to);
    return Status::Ok();
  });
  LOCKSTEP_ASSERT(record);  // only this service can have sealed it
  return std::move(*record);
}

// Leaves out a default, because every node keeps the log's records in memory.
template <class Value>
void FieldIfSet(JsonWriter& json, std::string_view name, const Value& value) {
  if (value == Value()) {
    return;
  }
  if constexpr (std::is_same_v<Value, std::vector<std::string>>) {
    json.ListField(name, value);
  } else {
    json.Field(name, value);
  }
}

}  // namespace

std::string UserRecordName(std::string_view user) { return kUserRecords + std::string(user); }
std::string KeyRecordName(std::string_view api_key) { return kKeyRecords + std::string(api_key); }

std::string ToJson(const User& user) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("name", user.name);
    FieldIfSet(json, "password", user.password);
    json.Field("created", user.created_ms);
    FieldIfSet(json, "operator", user.is_operator);
    FieldIfSet(json, "roles", user.roles);
    FieldIfSet(json, "disabled", user.is_disabled);
    FieldIfSet(json, "heldUntil", user.held_until_ms);
    FieldIfSet(json, "totp", user.totp_secret);
    FieldIfSet(json, "offeredTotp", user.offered_totp_secret);
    FieldIfSet(json, "totpStep", user.totp_step);
    FieldIfSet(json, "recovery", user.recovery_hashes);
    if (!user.credential_changes_ms.empty()) {
      json.ObjectsField("credentialChanges", user.credential_changes_ms,
                        [&](std::int64_t time_ms) { json.Field("time", time_ms); });
    }
    json.ObjectsField("accounts", user.accounts, [&](const UserAccount& account) {
      json.Field("id", account.id);
      json.Field("label", account.label);
      json.Field("opened", account.opened_ms);
      FieldIfSet(json, "attached", account.is_attached);
    });
    json.ObjectsField("sessions", user.sessions, [&](const UserSession& session) {
      json.Field("id", session.id);
      json.Field("refresh", session.refresh_hash);
      json.Field("spent", session.spent_hash);
      json.Field("created", session.created_ms);
      json.Field("used", session.used_ms);
      json.Field("expires", session.expires_ms);
      json.Field("peer", session.peer);
      json.Field("client", session.client);
      json.Field("account", session.account);
      json.Field("permissions", session.permissions);
      json.Field("opened", session.opened_ms);
    });
    FieldIfSet(json, "keys", user.keys);
    FieldIfSet(json, "keyShareFull", user.key_share_full_ms);
    FieldIfSet(json, "import", user.import_name);
    FieldIfSet(json, "new", user.is_new);
    FieldIfSet(json, "importedLogin", user.imported_login);
    FieldIfSet(json, "code", user.password_code.hash);
    FieldIfSet(json, "codeEnd", user.password_code.expires_ms);
    FieldIfSet(json, "codeTimeline", user.password_code.timeline);
    FieldIfSet(json, "resets", user.reset_requests);
    FieldIfSet(json, "passwordResetter", user.password_resetter);
    FieldIfSet(json, "totpResetter", user.totp_resetter);
    FieldIfSet(json, "usedCode", user.has_used_code);
    FieldIfSet(json, "resetHoldUntil", user.reset_hold_until_ms);
    FieldIfSet(json, "loginAddresses", user.login_addresses);
    FieldIfSet(json, "hadFunds", user.has_had_funds);
  });
}

User UserFromJson(std::string_view text) {
  return FromVault<User>(text, [](const JsonReader& fields, User& user) {
    fields.Take("name", user.name);
    fields.Take("password", user.password);
    fields.Take("created", user.created_ms);
    fields.Take("operator", user.is_operator);
    fields.Take("roles", user.roles);
    fields.Take("disabled", user.is_disabled);
    fields.Take("heldUntil", user.held_until_ms);
    fields.Take("totp", user.totp_secret);
    fields.Take("offeredTotp", user.offered_totp_secret);
    fields.Take("totpStep", user.totp_step);
    fields.Take("recovery", user.recovery_hashes);
    fields.TakeEach("credentialChanges", [&](const JsonReader& parts) {
      parts.Take("time", user.credential_changes_ms.emplace_back());
    });
    fields.TakeEach("accounts", [&](const JsonReader& parts) {
      UserAccount& account = user.accounts.emplace_back();
      parts.Take("id", account.id);
      parts.Take("label", account.label);
      parts.Take("opened", account.opened_ms);
      parts.Take("attached", account.is_attached);
    });
    fields.TakeEach("sessions", [&](const JsonReader& parts) {
      UserSession& session = user.sessions.emplace_back();
      parts.Take("id", session.id);
      parts.Take("refresh", session.refresh_hash);
      parts.Take("spent", session.spent_hash);
      parts.Take("created", session.created_ms);
      parts.Take("used", session.used_ms);
      parts.Take("expires", session.expires_ms);
      parts.Take("peer", session.peer);
      parts.Take("client", session.client);
      parts.Take("account", session.account);
      parts.Take("permissions", session.permissions);
      parts.Take("opened", session.opened_ms);
    });
    fields.Take("keys", user.keys);
    fields.Take("keyShareFull", user.key_share_full_ms);
    fields.Take("import", user.import_name);
    fields.Take("new", user.is_new);
    fields.Take("importedLogin", user.imported_login);
    fields.Take("code", user.password_code.hash);
    fields.Take("codeEnd", user.password_code.expires_ms);
    fields.Take("codeTimeline", user.password_code.timeline);
    fields.Take("resets", user.reset_requests);
    fields.Take("passwordResetter", user.password_resetter);
    fields.Take("totpResetter", user.totp_resetter);
    fields.Take("usedCode", user.has_used_code);
    fields.Take("resetHoldUntil", user.reset_hold_until_ms);
    fields.Take("loginAddresses", user.login_addresses);
    fields.Take("hadFunds", user.has_had_funds);
  });
}

std::string ToJson(const ApiKey& key) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("apiKey", key.api_key);
    FieldIfSet(json, "user", key.user);
    FieldIfSet(json, "label", key.label);
    json.Field("account", key.account);
    FieldIfSet(json, "permissions", key.permissions);
    FieldIfSet(json, "addresses", key.addresses);
    FieldIfSet(json, "created", key.created_ms);
    FieldIfSet(json, "expires", key.expires_ms);
    if (key.lifetime_ms != 0 || key.expires_ms != 0) {
      json.Field("term", key.lifetime_ms);
    }
    json.Field("revoked", key.is_revoked);
    FieldIfSet(json, "suspended", key.is_suspended);
    FieldIfSet(json, "hmac", key.hmac_values);
    FieldIfSet(json, "publicKey", key.public_key);
    json.Field("changed", key.changed_ms);
    FieldIfSet(json, "login", key.login_ms);
    FieldIfSet(json, "grant", key.proposed_grant.permissions);
    FieldIfSet(json, "grantBy", key.proposed_grant.operator_name);
    FieldIfSet(json, "grantEnd", key.proposed_grant.expires_ms);
  });
}

ApiKey ApiKeyFromJson(std::string_view text) {
  return FromVault<ApiKey>(text, [](const JsonReader& fields, ApiKey& key) {
    fields.Take("apiKey", key.api_key);
    fields.Take("user", key.user);
    fields.Take("label", key.label);
    fields.Take("account", key.account);
    fields.Take("permissions", key.permissions);
    fields.Take("addresses", key.addresses);
    fields.Take("created", key.created_ms);
    fields.Take("expires", key.expires_ms);
    // Older records lack the lifetime: derive it from the expiry.
    key.lifetime_ms = key.expires_ms == 0 ? 0 : key.expires_ms - key.created_ms;
    fields.Take("term", key.lifetime_ms);
    fields.Take("revoked", key.is_revoked);
    fields.Take("suspended", key.is_suspended);
    fields.Take("hmac", key.hmac_values);
    fields.Take("publicKey", key.public_key);
    fields.Take("changed", key.changed_ms);
    fields.Take("login", key.login_ms);
    fields.Take("grant", key.proposed_grant.permissions);
    fields.Take("grantBy", key.proposed_grant.operator_name);
    fields.Take("grantEnd", key.proposed_grant.expires_ms);
  });
}

std::string ToJson(const std::vector<SigningKey>& keys) {
  return JsonObject([&](JsonWriter& json) {
    json.ObjectsField("keys", keys, [&](const SigningKey& key) {
      json.Field("id", key.id);
      json.Field("seed", key.seed);
      json.Field("begins", key.begins_ms);
    });
  });
}

std::vector<SigningKey> SigningKeysFromJson(std::string_view text) {
  using Keys = std::vector<SigningKey>;
  return FromVault<Keys>(text, [](const JsonReader& fields, Keys& keys) {
    fields.TakeEach("keys", [&](const JsonReader& parts) {
      SigningKey& key = keys.emplace_back();
      parts.Take("id", key.id);
      parts.Take("seed", key.seed);
      parts.Take("begins", key.begins_ms);
    });
  });
}

}  // namespace lockstep
