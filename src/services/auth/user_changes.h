// The steps that change a user's keys, accounts and sessions, and tell the gateways.
//
// Each works within the caller's transaction. One that takes a `User&` changes only that copy of
// the user; the caller saves it afterwards.
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "services/auth/user_records.h"
#include "services/auth/vault.h"

namespace lockstep {

[[nodiscard]] std::optional<User> ReadUserRecord(Vault::Transaction& transaction,
                                                 const std::string& name);
// Requires that the user was read in this transaction, or is new.
void WriteUserRecord(Vault::Transaction& transaction, const User& user);

// Sets has_had_funds if the cluster that holds the store has funds of the user, and returns the
// flag. It is never cleared: that cluster cannot tell a withdrawal from a move to another cluster.
bool NoteFunds(Vault::Transaction& transaction, User& user);
// Sets the RecordPriority of a transaction that adds to a user's records. A user without funds or
// roles may write only until the store is three quarters full. Beyond a few keys and accounts the
// limit is one half, so that new customers can still register and deposit.
enum class UserGrowth : std::uint8_t { kLogin, kKeyOrAccount };
void ChargeToUser(Vault::Transaction& transaction, User& user, UserGrowth growth);

// `name`: an API key, or the name of another change in the feed.
[[nodiscard]] std::optional<ApiKey> ReadKeyRecord(Vault::Transaction& transaction,
                                                  std::string_view name);
// Also notes the time of the change.
void WriteKeyRecord(Vault::Transaction& transaction, ApiKey key);
// Sends the gateways a change that is not an API key. It is stored as a revoked key, because the
// feed has no other kind of record.
void Announce(Vault::Transaction& transaction, const std::string& name, std::uint64_t account);

// `user` may be null, for a key without an owner.
void RevokeKey(Vault::Transaction& transaction, User* user, ApiKey key);
// Tells the gateways the user's Standing.
void AnnounceStanding(Vault::Transaction& transaction, const User& user);
// Notes the time of a change of password or authenticator. The caller announces the standing.
void NoteCredentialChange(User& user, std::int64_t time_ms);
// Notes such a change, suspends withdrawals for `hold_ms`, and announces the standing.
void AnnounceNewCredentials(Vault::Transaction& transaction, User& user, std::int64_t hold_ms = 0);
// Also ends the user's one-time code. An empty hash leaves the user without a password.
void SetPassword(User& user, std::string hash);
// Whether the user has a role or a price feed's key. Only the command line sets such a password.
[[nodiscard]] bool IsPrivileged(Vault::Transaction& transaction, const User& user);
[[nodiscard]] bool HasValidPasswordCode(Vault::Transaction& transaction, const User& user);
// Disabling ends the user's sessions and suspends the user's keys; enabling restores the keys.
void SetUserDisabled(Vault::Transaction& transaction, User& user, bool disabled);
// Removes the roles that the user no longer has from the keys, and ends the sessions with one. A
// key with no other permission is revoked.
void EnforceRoles(Vault::Transaction& transaction, User& user);

// Removes the sessions for which `ends` returns true, and returns their number. Notifies the
// gateways, which would otherwise accept the sessions' tokens until they expire.
std::size_t EndSessions(Vault::Transaction& transaction, User& user,
                        const std::function<bool(const UserSession&)>& ends);

// Sessions from before this time are invalid, because a restored store forgets which have ended.
[[nodiscard]] std::int64_t SessionsValidFromMs(Vault::Transaction& transaction);
void InvalidateAllSessions(Vault::Transaction& transaction);

}  // namespace lockstep
