#include "auth/feed/known_keys.h"

#include <algorithm>
#include <utility>

#include "base/time_units.h"
#include "protocol/registered_accounts.h"

namespace lockstep {

std::shared_ptr<const KeyRecord> KnownKeys::Find(std::string_view api_key) const {
  if (!is_stale()) [[likely]] {
    return all_.Find(api_key);
  }
  const auto whole = keys_.Find(api_key);
  if (whole == nullptr || StalePermissionsOf(whole->permissions) == 0) {
    return nullptr;
  }
  auto stale = std::make_shared<KeyRecord>(whole->account, StalePermissionsOf(whole->permissions),
                                           whole->hmac.values());
  stale->had_read = (whole->permissions & kPermissionRead) != 0;
  stale->expires_ns = whole->expires_ns;
  if (whole->ed25519 != nullptr) {
    stale->ed25519 = std::make_unique<const Ed25519PublicKey>(*whole->ed25519);
  }
  const auto ranges = whole->addresses.ranges();
  stale->addresses = AddressList(std::vector(ranges.begin(), ranges.end()));
  return stale;
}

std::optional<TokenBearer> KnownKeys::FindBearer(std::string_view token,
                                                 std::int64_t wall_ns) const {
  auto bearer = is_stale() ? std::nullopt : all_.FindBearer(token, wall_ns);
  return bearer && Contradicts(*bearer->record) ? std::nullopt : bearer;
}

bool KnownKeys::Contradicts(const KeyRecord& token) const {
  const AccountId main_account = MainAccountOf(token.account);
  const std::lock_guard lock(owners_mutex_);
  const bool is_reissued = reserved_.contains(token.account)
                               ? token.opened_ms != 0
                               : IsRegistered(token.account) && token.opened_ms > last_opened_ms_;
  const auto standing = standings_.find(main_account);
  return is_reissued || (standing != standings_.end() &&
                         (standing->second.is_disabled ||
                          (token.permissions & kAllRoles & ~standing->second.roles) != 0));
}

void KnownKeys::SetStale(bool is_now_stale) {
  stale_changes_ += is_now_stale != is_stale() ? 1 : 0;
}

bool KnownKeys::Reserve(AccountId account) const {
  if (account.value() < kFirstRegisteredAccount || account.value() > kLastRegisteredAccount ||
      IsRegistered(account)) {
    return true;
  }
  if (const std::lock_guard lock(owners_mutex_); reserved_.contains(account)) {
    return true;
  }
  if (request_reservation_) {
    request_reservation_(account);
  }
  return false;
}

std::int64_t KnownKeys::WithdrawalsHeldUntilNs(AccountId main_account) const {
  const std::lock_guard lock(owners_mutex_);
  const auto standing = standings_.find(main_account);
  return standing == standings_.end() ? 0 : standing->second.held_until_ms * kNsPerMs;
}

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

void KnownKeys::ApplyToAccounts(const KeyChange& change) {
  const std::lock_guard lock(owners_mutex_);
  if (const auto issued = ToIssuedAccount(change)) {
    last_opened_ms_ = std::max(last_opened_ms_, issued->opened_ms);
  } else if (const auto reserved = ToReservedAccount(change)) {
    reserved_.insert(*reserved);
  } else if (const auto standing = ToStanding(change)) {
    standings_.insert_or_assign(change.account, *standing);
  } else if (const auto sub_account = ToSubAccount(change)) {
    AccountId& main_account = main_accounts_[*sub_account];
    sub_accounts_.erase({main_account, *sub_account});
    main_account = change.account;
    sub_accounts_.emplace(main_account, *sub_account);
  }
  // An attached account has keys, but lies outside the service's ids.
  if (!reserved_.contains(change.account)) {
    Register(change.account.value());
  }
}

void KnownKeys::Apply(const KeyChange& change) {
  ApplyToAccounts(change);  // before the key, so that its first request finds the account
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
  {
    const std::scoped_lock lock(owners_mutex_, other.owners_mutex_);
    main_accounts_.swap(other.main_accounts_);
    sub_accounts_.swap(other.sub_accounts_);
    reserved_.swap(other.reserved_);
    standings_.swap(other.standings_);
    last_opened_ms_ = std::max(last_opened_ms_, other.last_opened_ms_);
    if (other.last_account_ != 0) {
      Register(other.first_account_);
      Register(other.last_account_);
    }
  }
  keys_.Replace(other.keys_);
  tokens_.Replace(other.tokens_);
}

void KnownKeys::Clear() {
  keys_.Clear();
  tokens_.Clear();
}

}  // namespace lockstep
