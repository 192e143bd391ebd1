#include "auth/feed/lost_changes.h"

#include <algorithm>

#include "base/strong_id.h"

namespace lockstep {
namespace {

int RankOf(const KeyChange& change) {
  if (ToIssuedAccount(change) || ToReservedAccount(change)) {
    return 0;
  }
  if (ToSubAccount(change)) {
    return 1;
  }
  return ToStanding(change) ? 2 : 3;
}

}  // namespace

void LostChanges::Add(BySubject& side, const KeyChange& change) {
  if (!ToTokenKey(change) && !ToEndedSessions(change)) {
    side.insert_or_assign(std::string(SubjectOf(change.api_key)), change);
  }
}

bool LostChanges::IsReissued(std::uint64_t account) const {
  const auto issue_in = [name = AccountChangeName(account)](const BySubject& side) {
    const auto found = side.find(name);
    return found == side.end() ? std::nullopt : ToIssuedAccount(found->second);
  };
  const auto known = issue_in(known_);
  const auto stored = issue_in(stored_);
  return known && (stored ? stored->opened_ms < known->opened_ms
                          : stored_.contains(ReservationChangeName(account)));
}

std::vector<KeyChange> LostChanges::Find() const {
  std::vector<KeyChange> lost;
  for (const auto& [subject, change] : known_) {
    const auto stored = stored_.find(subject);
    // The change for a damaged record has no account, and says nothing.
    const bool is_empty = change.account.IsNone() && !ToReservedAccount(change);
    if (!is_empty && (stored == stored_.end() || stored->second != change) &&
        !IsReissued(change.account.value()) &&
        !IsReissued(ToSubAccount(change).value_or(AccountId()).value())) {
      lost.push_back(change);
    }
  }
  std::ranges::stable_sort(lost, {}, RankOf);
  return lost;
}

}  // namespace lockstep
