#include "engine/state/session_places.h"

#include "protocol/rules.h"

namespace lockstep {
namespace {

// What a range of places holds. All but `free` are about the sessions of one role.
struct PlaceSurvey {
  std::optional<SessionPlace> known;
  std::optional<TableKey> free;
  std::optional<TableKey> longest_idle;
  std::uint32_t idle_since_second = UINT32_MAX;
  std::uint32_t count = 0;
  bool has_evicted = false;

  void Add(const TableKey& key, const SessionRow& row, const SessionName& wanted) {
    ++count;
    has_evicted = has_evicted || row.has_evicted != 0;
    if (row.name == wanted) {
      known = SessionPlace{.key = key, .known = &row};
    } else if (row.connection == 0 && row.closed_second < idle_since_second) {
      longest_idle = key;
      idle_since_second = row.closed_second;
    }
  }
};

}  // namespace

// The role is part of a session's identity, and each role has its own limit. So a key that may only
// read cannot reset, evict or lock out a session that trades.
std::optional<SessionPlace> FindSessionPlace(const SessionTable* table, std::uint64_t account,
                                             const SessionName& name, std::uint8_t options,
                                             std::uint32_t rules) {
  const bool has_roles = rules >= kRulesOfFirmDropCopies;
  const bool may_evict = has_roles && (options & kSessionIsDropCopy) != 0;
  const bool is_firm = may_evict && (options & kSessionIncludesSubAccounts) != 0;
  const std::uint64_t end = is_firm     ? kPlacesPerAccount
                            : has_roles ? kFirstFirmPlace
                                        : kMaxSessionsPerAccount;
  PlaceSurvey survey;
  for (TableKey key = {account, is_firm ? kFirstFirmPlace : 0}; key[1] < end; ++key[1]) {
    const SessionRow* const row = table == nullptr ? nullptr : table->sessions.Find(key);
    if (row == nullptr) {
      survey.free = survey.free.value_or(key);
    } else if (((row->options ^ options) & kSessionIsDropCopy) == 0) {
      survey.Add(key, *row, name);
    }
  }
  if (survey.known) {
    return survey.known;
  }
  if (survey.free && survey.count < kMaxSessionsPerAccount) {
    return SessionPlace{.key = *survey.free, .needs_reset = is_firm || survey.has_evicted};
  }
  if (may_evict && survey.longest_idle) {
    return SessionPlace{.key = *survey.longest_idle, .evicts = true, .needs_reset = true};
  }
  return std::nullopt;
}

std::uint32_t CountSessionsOf(const SessionTable& table, std::uint64_t account,
                              bool with_drop_copies) {
  std::uint32_t count = 0;
  for (std::uint64_t place = 0; place < kPlacesPerAccount; ++place) {
    const SessionRow* const row = table.sessions.Find({account, place});
    if (row != nullptr && (with_drop_copies || (row->options & kSessionIsDropCopy) == 0)) {
      ++count;
    }
  }
  return count;
}

bool HasFirmDropCopy(const SessionTable* table, std::uint64_t account) {
  for (std::uint64_t place = kFirstFirmPlace; place < kPlacesPerAccount; ++place) {
    if (table != nullptr && table->sessions.Find({account, place}) != nullptr) {
      return true;
    }
  }
  return false;
}

}  // namespace lockstep
