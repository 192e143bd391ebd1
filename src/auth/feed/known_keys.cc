#include "auth/feed/known_keys.h"

#include <algorithm>
#include <utility>

namespace lockstep {

void KnownKeys::Register(std::uint64_t account) {
  if (account != 0) {
    first_account_ = std::min(first_account_.load(), account);
    last_account_ = std::max(last_account_.load(), account);
  }
}

AccountId KnownKeys::MainAccountOf(AccountId account) const {
  const std::lock_guard lock(owners_mutex_);
  const auto found = main_accounts_.find(account);
  return found == main_accounts_.end() ? account : found->second;
}

std::vector<AccountId> KnownKeys::SubAccountsOf(AccountId account) const {
  const std::lock_guard lock(owners_mutex_);
  std::vector<AccountId> found;
  for (auto at = sub_accounts_.lower_bound({account, AccountId()});
       at != sub_accounts_.end() && at->first == account; ++at) {
    found.push_back(at->second);
  }
  return found;
}

void KnownKeys::Apply(const KeyChange& change) {
  Register(change.account.value());  // before the key, so that its first request finds the account
  if (const auto key = ToTokenKey(change)) {
    if (change.active) {
      tokens_.PutKey(*key);
    } else {
      tokens_.EraseKey(key->id);
    }
  } else if (const auto ended = ToEndedSessions(change)) {
    for (const std::string& session : ended->sessions) {
      tokens_.EndSession(session, ended->forget_ns());
    }
  } else if (const auto sub_account = ToSubAccount(change)) {
    const std::lock_guard lock(owners_mutex_);
    main_accounts_.emplace(*sub_account, change.account);
    sub_accounts_.emplace(change.account, *sub_account);
  } else if (auto record = ToKeyRecord(change)) {
    keys_.Put(change.api_key, std::move(record));
  } else {
    keys_.Erase(change.api_key);
  }
}

void KnownKeys::Expire(std::int64_t wall_ns) {
  keys_.Expire(wall_ns);
  tokens_.Expire(wall_ns);
}

void KnownKeys::Replace(KnownKeys& other) {
  if (other.last_account_ != 0) {
    Register(other.first_account_);
    Register(other.last_account_);
  }
  {
    const std::scoped_lock lock(owners_mutex_, other.owners_mutex_);
    main_accounts_.swap(other.main_accounts_);
    sub_accounts_.swap(other.sub_accounts_);
  }
  keys_.Replace(other.keys_);
  tokens_.Replace(other.tokens_);
}

void KnownKeys::Clear() {
  keys_.Clear();
  tokens_.Clear();
}

}  // namespace lockstep
