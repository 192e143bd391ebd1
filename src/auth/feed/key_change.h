// The changes of API keys that the Auth service sends to gateways: for each changed key, its newest
// state. Accounts, the keys that sign tokens, and ended sessions travel the same way, under names
// that no API key can have.
//
// Shape of an answer: FeedHead, then `count` changes. A change contains the whole state of a key,
// so it may arrive twice, and a later change replaces any that was missed. The node's copy on disk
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

// How many of the changes a gateway knows: all up to `version`.
//
// The other two members are a version of the service's store and the commit that produced it. They
// show whether the store has been restored from a backup since: then it has no such commit, and its
// versions may now mean other changes.
struct FeedPosition {
  std::uint64_t version = 0;  // 0: the gateway knows nothing
  std::uint64_t store_version = 0;
  std::uint64_t store_commit = 0;

  friend bool operator==(const FeedPosition&, const FeedPosition&) = default;
};

struct FeedHead {
  FeedPosition position;  // the position after these changes
  bool restart = false;   // drop all earlier keys: this answer starts again with the first key
  bool more = false;      // ask again at once
  std::uint32_t count = 0;
};

struct KeyChange {
  std::string api_key = {};
  // false: revoked or disabled; the members after `account` then have no meaning
  bool active = false;
  AccountId account = {};  // the market opens this account if it does not exist
  std::uint32_t permissions = 0;
  std::int64_t expires_ns = KeyRecord::kNever;
  // Exactly one of these two verifies the signatures of the key.
  HmacSha256Key::Values hmac{};
  std::optional<Ed25519PublicKey> ed25519 = {};
  std::vector<AddressRange> addresses = {};  // at most 255
};

// ---- changes that do not concern an API key ----

// Announces a new account. Such a change is never active.
[[nodiscard]] std::string AccountChangeName(std::uint64_t account);

// Announces a key that signs tokens; `ed25519` is its public half. Not active: the key is
// withdrawn.
[[nodiscard]] std::string TokenKeyChangeName(std::string_view key_id);
// Returns nothing if the change concerns something else.
[[nodiscard]] std::optional<TokenKey> TokenKeyOf(const KeyChange& change);

// Sessions that have ended although their tokens may still be valid. Such a change is never active.
struct EndedSessions {
  std::int64_t ended_ms = 0;  // wall clock of the service
  std::vector<std::string> sessions = {};

  // From this time on the tokens have expired, even by a clock that is slow.
  [[nodiscard]] std::int64_t forget_ns() const;
};
inline constexpr std::string_view kEndedSessionsMark = "~";
// These names sort by time.
[[nodiscard]] std::string EndedSessionsChangeName(const EndedSessions& ended);
[[nodiscard]] std::optional<EndedSessions> EndedSessionsOf(const KeyChange& change);

// ---- bytes ----

void AppendFeedPosition(std::vector<std::byte>& to, const FeedPosition& position);
[[nodiscard]] FeedPosition TakeFeedPosition(PlainReader& reader);
void AppendFeedHead(std::vector<std::byte>& to, const FeedHead& head);
void AppendKeyChange(std::vector<std::byte>& to, const KeyChange& change);

// Reads an answer and calls `on_change` for each change. kCorruption: the bytes are not an answer.
[[nodiscard]] Result<FeedHead> ReadFeedResponse(
    std::span<const std::byte> response, const std::function<void(const KeyChange&)>& on_change);

// Returns null if the key is not active.
[[nodiscard]] std::shared_ptr<const KeyRecord> RecordOf(const KeyChange& change);

}  // namespace lockstep
