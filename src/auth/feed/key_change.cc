#include "auth/feed/key_change.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>
#include <utility>

#include "auth/crypto/seal.h"
#include "base/strings.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

enum Flag : std::uint8_t { kActive = 1, kEd25519 = 2, kRevoked = 4, kSuspended = 8 };

constexpr char kTokenKeyMark = '%';
constexpr char kSubAccountMark = '^';
constexpr char kAccountMark = '@';
constexpr char kReservationMark = '!';
constexpr char kStandingMark = '#';

// Reads the numbers of a name such as "#10001:0:8:0". Those that the name lacks are 0.
template <std::size_t kCount>
std::optional<std::array<std::int64_t, kCount>> NumbersIn(std::string_view name, char mark) {
  if (!name.starts_with(mark)) {
    return std::nullopt;
  }
  std::array<std::int64_t, kCount> numbers{};
  const char* const end = name.data() + name.size();
  const char* at = name.data();
  for (std::size_t i = 0; i < kCount && at != end; ++i) {
    at = std::from_chars(at + 1, end, numbers[i]).ptr;
  }
  return numbers;
}

}  // namespace

KeyChange TakeKeyChange(PlainReader& reader) {
  KeyChange change;
  const auto flags = reader.Take<std::uint8_t>();
  change.active = (flags & kActive) != 0;
  change.api_key = reader.TakeText();
  change.account = AccountId(reader.Take<std::uint64_t>());
  if (!change.active) {
    change.ending = (flags & kRevoked) != 0     ? KeyChange::Ending::kRevoked
                    : (flags & kSuspended) != 0 ? KeyChange::Ending::kSuspended
                                                : KeyChange::Ending::kUnknown;
    return change;
  }
  change.permissions = reader.Take<std::uint32_t>();
  change.expires_ns = reader.Take<std::int64_t>();
  if ((flags & kEd25519) != 0) {
    reader.TakeInto(change.ed25519.emplace());
  } else {
    reader.TakeInto(change.hmac);
  }
  change.addresses.resize(reader.Take<std::uint8_t>());
  for (AddressRange& range : change.addresses) {
    reader.TakeInto(range.address);
    range.prefix_bits = reader.Take<std::uint8_t>();
  }
  return change;
}

std::string AccountChangeName(std::uint64_t account, std::int64_t opened_ms) {
  return kAccountMark + std::to_string(account) +
         (opened_ms == 0 ? "" : ":" + std::to_string(opened_ms));
}

std::optional<IssuedAccount> ToIssuedAccount(const KeyChange& change) {
  const auto numbers = NumbersIn<2>(change.api_key, kAccountMark);
  if (!numbers || change.account.IsNone()) {
    return std::nullopt;
  }
  return IssuedAccount{.id = change.account.value(), .opened_ms = (*numbers)[1]};
}

std::string ReservationChangeName(std::uint64_t account) {
  return kReservationMark + std::to_string(account);
}

std::optional<AccountId> ToReservedAccount(const KeyChange& change) {
  const auto numbers = NumbersIn<1>(change.api_key, kReservationMark);
  return numbers ? std::optional(AccountId(static_cast<std::uint64_t>((*numbers)[0])))
                 : std::nullopt;
}

std::string StandingChangeName(std::uint64_t main_account, const Standing& standing) {
  return kStandingMark + std::to_string(main_account) + (standing.is_disabled ? ":1:" : ":0:") +
         std::to_string(standing.roles) + ":" + std::to_string(standing.held_until_ms) + ":" +
         std::to_string(standing.credentials_ms);
}

std::optional<Standing> ToStanding(const KeyChange& change) {
  const auto numbers = NumbersIn<5>(change.api_key, kStandingMark);
  if (!numbers || change.account.IsNone()) {
    return std::nullopt;
  }
  return Standing{.is_disabled = (*numbers)[1] != 0,
                  .roles = static_cast<std::uint32_t>((*numbers)[2]),
                  .held_until_ms = (*numbers)[3],
                  .credentials_ms = (*numbers)[4]};
}

std::string SubAccountChangeName(std::uint64_t sub_account) {
  return kSubAccountMark + std::to_string(sub_account);
}

std::optional<AccountId> ToSubAccount(const KeyChange& change) {
  const std::string_view name = change.api_key;
  std::uint64_t id = 0;
  // The change for a damaged record has no account.
  if (!name.starts_with(kSubAccountMark) || change.account.IsNone() ||
      !ParseExact(name.substr(1), id)) {
    return std::nullopt;
  }
  return AccountId(id);
}

std::string TokenKeyChangeName(std::string_view key_id) {
  return kTokenKeyMark + std::string(key_id);
}

std::optional<TokenKey> ToTokenKey(const KeyChange& change) {
  if (!change.api_key.starts_with(kTokenKeyMark)) {
    return std::nullopt;
  }
  return TokenKey{.id = change.api_key.substr(1),
                  .key = change.ed25519.value_or(Ed25519PublicKey{})};
}

std::int64_t EndedSessions::forget_ns() const {
  constexpr std::int64_t kSpareS = 60;
  return (ended_ms + (kTokenLifeS + kSpareS) * 1'000) * kNsPerMs;
}

std::string EndedSessionsChangeName(const EndedSessions& ended) {
  constexpr std::size_t kDigits = 14;  // enough digits until the year 5138
  std::string name = std::to_string(ended.ended_ms);
  name.insert(0, kDigits - std::min(kDigits, name.size()), '0');
  name.insert(0, kEndedSessionsMark);
  char separator = '.';
  for (const std::string& session : ended.sessions) {
    name.append(1, std::exchange(separator, ',')).append(session);
  }
  return name;
}

std::optional<EndedSessions> ToEndedSessions(const KeyChange& change) {
  std::string_view text = change.api_key;
  if (!text.starts_with(kEndedSessionsMark)) {
    return std::nullopt;
  }
  text.remove_prefix(kEndedSessionsMark.size());
  EndedSessions ended;
  const char* const end = text.data() + text.size();
  const char* at = std::from_chars(text.data(), end, ended.ended_ms).ptr;
  while (at != end) {
    ++at;  // skip the separator
    const char* const next = std::find(at, end, ',');
    ended.sessions.emplace_back(at, next);
    at = next;
  }
  return ended;
}

void AppendFeedPosition(std::vector<std::byte>& to, const FeedPosition& position) {
  AppendNumber(to, position.version);
  AppendNumber(to, position.store_version);
  AppendNumber(to, position.store_commit);
}

FeedPosition TakeFeedPosition(PlainReader& reader) {
  FeedPosition position;
  position.version = reader.Take<std::uint64_t>();
  position.store_version = reader.Take<std::uint64_t>();
  position.store_commit = reader.Take<std::uint64_t>();
  return position;
}

void AppendFeedHead(std::vector<std::byte>& to, const FeedHead& head) {
  AppendFeedPosition(to, head.position);
  AppendNumber(to, static_cast<std::uint8_t>(head.restart));
  AppendNumber(to, static_cast<std::uint8_t>(head.more));
  AppendNumber(to, head.count);
}

void AppendKeyChange(std::vector<std::byte>& to, const KeyChange& change) {
  const unsigned ending = change.ending == KeyChange::Ending::kRevoked     ? unsigned{kRevoked}
                          : change.ending == KeyChange::Ending::kSuspended ? unsigned{kSuspended}
                                                                           : 0U;
  AppendNumber(to, static_cast<std::uint8_t>(ending | (change.active ? unsigned{kActive} : 0U) |
                                             (change.ed25519 ? unsigned{kEd25519} : 0U)));
  AppendText(to, change.api_key);
  AppendNumber(to, change.account.value());
  if (!change.active) {
    return;
  }
  AppendNumber(to, change.permissions);
  AppendNumber(to, change.expires_ns);
  if (change.ed25519) {
    AppendBytes(to, *change.ed25519);
  } else {
    AppendBytes(to, change.hmac);
  }
  AppendNumber(to, static_cast<std::uint8_t>(change.addresses.size()));
  for (const AddressRange& range : change.addresses) {
    AppendBytes(to, range.address);
    AppendNumber(to, range.prefix_bits);
  }
}

Result<FeedHead> ReadFeedResponse(std::span<const std::byte> response,
                                  const std::function<void(const KeyChange&)>& on_change) {
  PlainReader reader(response);
  FeedHead head;
  head.position = TakeFeedPosition(reader);
  head.restart = reader.Take<std::uint8_t>() != 0;
  head.more = reader.Take<std::uint8_t>() != 0;
  head.count = reader.Take<std::uint32_t>();
  for (std::uint32_t i = 0; i < head.count && reader.ok(); ++i) {
    KeyChange change = TakeKeyChange(reader);
    if (reader.ok()) {
      on_change(change);
    }
    Wipe(change.hmac);
  }
  if (!reader.ok() || !reader.AtEnd()) {
    return Error(StatusCode::kCorruption, "the response is not a list of key changes");
  }
  return head;
}

std::shared_ptr<const KeyRecord> ToKeyRecord(const KeyChange& change) {
  if (!change.active) {
    return nullptr;
  }
  HmacSha256Key::Values values = change.hmac;
  if (change.ed25519) {
    randombytes_buf(values.data(), values.size());
  }
  auto record = std::make_shared<KeyRecord>(change.account, change.permissions, values);
  Wipe(values);
  record->expires_ns = change.expires_ns;
  if (change.ed25519) {
    record->ed25519 = std::make_unique<const Ed25519PublicKey>(*change.ed25519);
  }
  record->addresses = AddressList(change.addresses);
  return record;
}

}  // namespace lockstep
