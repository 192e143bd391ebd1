// The key changes that the Auth service sends to gateways: the latest state of each changed API
// key. Accounts, token signing keys and ended sessions use the same format, under names that no API
// key can have.
//
// Shape of a response: FeedHead, then `count` changes. A change contains a key's whole state, so
// duplicates are harmless, and a later change supersedes any missed one. The node's copy on disk
// contains the same bytes.
// Threads: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "auth/crypto/ed25519.h"
#include "auth/crypto/hmac.h"
#include "auth/crypto/plain_bytes.h"
#include "auth/key_store.h"
#include "auth/token.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "net/address_list.h"

namespace lockstep {

// A gateway's position in the feed: it has all changes up to `version`.
//
// The other two members are a version of the service's store and the commit that produced it. They
// detect a restore from a backup: the restored store lacks that commit, and its versions may now
// stand for other changes.
struct FeedPosition {
  std::uint64_t version = 0;  // 0: the gateway has no keys yet
  std::uint64_t store_version = 0;
  std::uint64_t store_commit = 0;

  friend bool operator==(const FeedPosition&, const FeedPosition&) = default;
};

struct FeedHead {
  FeedPosition position;  // the position after these changes
  bool restart = false;   // drop all known keys and read again from the first key
  bool more = false;      // request the next page immediately
  std::uint32_t count = 0;
};

struct KeyChange {
  std::string api_key = {};
  // False: revoked or disabled. The members after `account` are then meaningless.
  bool active = false;
  AccountId account = {};  // if not 0, a registered account
  std::uint32_t permissions = 0;
  std::int64_t expires_ns = KeyRecord::kNever;
  // Exactly one of these two verifies the key's signatures.
  HmacSha256Key::Values hmac{};
  std::optional<Ed25519PublicKey> ed25519 = {};
  std::vector<AddressRange> addresses = {};  // at most 255
  // Why the key is not active. Release 0.3 does not say.
  enum class Ending : std::uint8_t { kUnknown, kRevoked, kSuspended };
  Ending ending = Ending::kUnknown;

  friend bool operator==(const KeyChange&, const KeyChange&) = default;
};

// ---- changes that do not concern an API key ----

// A name may carry values after a colon. A later change with the same subject supersedes it.
[[nodiscard]] inline std::string_view SubjectOf(std::string_view name) {
  return name.substr(0, name.find(':'));
}

// Announces a new account. Such a change is never active.
struct IssuedAccount {
  std::uint64_t id = 0;
  std::int64_t opened_ms = 0;  // the service's wall clock; 0: issued by release 0.3 or earlier
};
[[nodiscard]] std::string AccountChangeName(std::uint64_t account, std::int64_t opened_ms = 0);
[[nodiscard]] std::optional<IssuedAccount> ToIssuedAccount(const KeyChange& change);

// Confirms that the service will never issue an id. Such a change has no `account`.
[[nodiscard]] std::string ReservationChangeName(std::uint64_t account);
[[nodiscard]] std::optional<AccountId> ToReservedAccount(const KeyChange& change);

// A user's status, roles and withdrawal hold; `account` is the main account. A user has such a
// change only after an operator's action or a change of credentials. It is never active.
struct Standing {
  bool is_disabled = false;
  std::uint32_t roles = 0;
  std::int64_t held_until_ms = 0;   // no withdrawals until then
  std::int64_t credentials_ms = 0;  // when the password or authenticator last changed; 0: never
};
[[nodiscard]] std::string StandingChangeName(std::uint64_t main_account, const Standing& standing);
[[nodiscard]] std::optional<Standing> ToStanding(const KeyChange& change);

// Announces a sub-account's owner; `account` is the main account. Such a change is never active, so
// a gateway that does not know this kind of change ignores it.
[[nodiscard]] std::string SubAccountChangeName(std::uint64_t sub_account);
// Returns nullopt if the change concerns something else.
[[nodiscard]] std::optional<AccountId> ToSubAccount(const KeyChange& change);

// Announces a token signing key; `ed25519` is its public key. An inactive change withdraws the key.
[[nodiscard]] std::string TokenKeyChangeName(std::string_view key_id);
// Returns nullopt if the change concerns something else.
[[nodiscard]] std::optional<TokenKey> ToTokenKey(const KeyChange& change);

// Sessions that have ended although their tokens may still be valid. Such a change is never active.
struct EndedSessions {
  std::int64_t ended_ms = 0;  // the service's wall clock
  std::vector<std::string> sessions = {};

  // The time by which the tokens have expired, even on a slow clock.
  [[nodiscard]] std::int64_t forget_ns() const;
};
inline constexpr std::string_view kEndedSessionsMark = "~";
// These names sort by time.
[[nodiscard]] std::string EndedSessionsChangeName(const EndedSessions& ended);
[[nodiscard]] std::optional<EndedSessions> ToEndedSessions(const KeyChange& change);

// ---- encoding ----

void AppendFeedPosition(std::vector<std::byte>& to, const FeedPosition& position);
[[nodiscard]] FeedPosition TakeFeedPosition(PlainReader& reader);
void AppendFeedHead(std::vector<std::byte>& to, const FeedHead& head);
void AppendKeyChange(std::vector<std::byte>& to, const KeyChange& change);
[[nodiscard]] KeyChange TakeKeyChange(PlainReader& reader);

// Parses a response and calls `on_change` for each change. kCorruption: the response is malformed.
[[nodiscard]] Result<FeedHead> ReadFeedResponse(
    std::span<const std::byte> response, const std::function<void(const KeyChange&)>& on_change);

// Returns null if the key is not active.
[[nodiscard]] std::shared_ptr<const KeyRecord> ToKeyRecord(const KeyChange& change);

}  // namespace lockstep
