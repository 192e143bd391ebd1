// Everything that a gateway has received from the Auth service's feed: API keys, the data that
// verifies tokens, the registered and the reserved accounts, the owners of sub-accounts and the
// users' standings.
//
// Threads: as for KeyStore; one thread at a time may make changes.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/feed/key_change.h"
#include "auth/key_store.h"
#include "auth/key_table.h"
#include "auth/token_table.h"
#include "base/strong_id.h"

namespace lockstep {

class KnownKeys final : public KeyStore {
 public:
  // Reserve calls `request_reservation` on its caller's thread. If null, Reserve requests nothing.
  explicit KnownKeys(std::function<void(AccountId)> request_reservation = nullptr)
      : request_reservation_(std::move(request_reservation)) {}
  KnownKeys(const KnownKeys&) = delete;
  KnownKeys& operator=(const KnownKeys&) = delete;

  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override;
  [[nodiscard]] std::optional<TokenBearer> FindBearer(std::string_view token,
                                                      std::int64_t wall_ns) const override;
  [[nodiscard]] std::uint64_t generation() const override {
    return all_.generation() + stale_changes_.load();
  }
  // Accounts are never removed, so Replace and Clear keep them.
  [[nodiscard]] bool IsRegistered(AccountId account) const override {
    return account.value() >= first_account_.load() && account.value() <= last_account_.load();
  }
  [[nodiscard]] AccountId MainAccountOf(AccountId account) const override;
  [[nodiscard]] std::vector<AccountId> SubAccountsOf(AccountId account) const override;
  [[nodiscard]] bool Reserve(AccountId account) const override;
  [[nodiscard]] std::int64_t WithdrawalsHeldUntilNs(AccountId main_account) const override;
  [[nodiscard]] std::int64_t synced_ns() const override { return synced_ns_.load(); }
  [[nodiscard]] std::size_t key_count() const { return keys_.size(); }
  [[nodiscard]] std::uint64_t last_account() const { return last_account_.load(); }

  void SetSynced(std::int64_t monotonic_ns) { synced_ns_ = monotonic_ns; }
  // While stale, keys can only cancel orders and halt markets, and no token is accepted.
  void SetStale(bool is_now_stale);
  [[nodiscard]] bool is_stale() const { return stale_changes_.load() % 2 != 0; }

  void Apply(const KeyChange& change);
  void Expire(std::int64_t wall_ns);
  // Takes over the contents of `other`, which are undefined afterwards.
  void Replace(KnownKeys& other);
  void Clear();

 private:
  void Register(std::uint64_t account);
  void ApplyToAccounts(const KeyChange& change);
  // Whether the token is for a reissued id, a disabled user or a removed role. A restored service
  // can sign such tokens before any gateway has repaired its store.
  [[nodiscard]] bool Contradicts(const KeyRecord& token) const;

  const std::function<void(AccountId)> request_reservation_;
  std::atomic<std::int64_t> synced_ns_{0};
  std::atomic<std::uint64_t> stale_changes_{0};
  // The range of the issued ids. The ids that the service has skipped count as registered too.
  std::atomic<std::uint64_t> first_account_{UINT64_MAX};
  std::atomic<std::uint64_t> last_account_{0};
  KeyTable keys_;
  TokenTable tokens_;
  const LayeredKeyStore all_{keys_, tokens_};

  mutable std::mutex owners_mutex_;                         // guards the following members
  std::map<AccountId, AccountId> main_accounts_;            // by sub-account
  std::set<std::pair<AccountId, AccountId>> sub_accounts_;  // main account and sub-account
  std::set<AccountId> reserved_;
  std::map<AccountId, Standing> standings_;  // by main account
  std::int64_t last_opened_ms_ = 0;          // the latest IssuedAccount::opened_ms
};

}  // namespace lockstep
