// Everything that a gateway has received from the Auth service's feed: API keys, the data that
// verifies tokens, the registered accounts and the owners of sub-accounts.
//
// Threads: as for KeyStore; one thread at a time may make changes.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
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
  KnownKeys() = default;
  KnownKeys(const KnownKeys&) = delete;
  KnownKeys& operator=(const KnownKeys&) = delete;

  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override {
    return all_.Find(api_key);
  }
  [[nodiscard]] std::optional<TokenBearer> FindBearer(std::string_view token,
                                                      std::int64_t wall_ns) const override {
    return all_.FindBearer(token, wall_ns);
  }
  [[nodiscard]] std::uint64_t generation() const override { return all_.generation(); }
  // Accounts are never removed, so Replace and Clear keep them.
  [[nodiscard]] bool IsRegistered(AccountId account) const override {
    return account.value() >= first_account_.load() && account.value() <= last_account_.load();
  }
  [[nodiscard]] AccountId MainAccountOf(AccountId account) const override;
  [[nodiscard]] std::vector<AccountId> SubAccountsOf(AccountId account) const override;
  [[nodiscard]] std::size_t key_count() const { return keys_.size(); }

  void Apply(const KeyChange& change);
  // Removes everything that has expired by `wall_ns`.
  void Expire(std::int64_t wall_ns);
  // Takes over the contents of `other`, which are undefined afterwards.
  void Replace(KnownKeys& other);
  void Clear();

 private:
  void Register(std::uint64_t account);

  // The service issues consecutive ids, so two numbers describe all accounts.
  std::atomic<std::uint64_t> first_account_{UINT64_MAX};
  std::atomic<std::uint64_t> last_account_{0};
  KeyTable keys_;
  TokenTable tokens_;
  const LayeredKeyStore all_{keys_, tokens_};

  mutable std::mutex owners_mutex_;                         // guards the following members
  std::map<AccountId, AccountId> main_accounts_;            // by sub-account
  std::set<std::pair<AccountId, AccountId>> sub_accounts_;  // main account and sub-account
};

}  // namespace lockstep
