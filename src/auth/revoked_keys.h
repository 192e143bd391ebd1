// The API keys and sessions that operators have revoked on this node, whatever the node's own file
// or the Auth service says about them.
//
// Shape: a KeyStore on top of another one, and a sealed file (sealed_file.h) with the revoked
// names, so that they stay revoked after a restart. Each revocation rewrites the file; a node has
// few of them.
// Lifetime: the underlying store outlives this object.
// Threads: any thread may call Find and generation; Revoke needs one caller at a time.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/key_store.h"
#include "base/status.h"
#include "base/strong_id.h"

namespace lockstep {

class RevokedKeys final : public KeyStore {
 public:
  // Reads the file at `path`, if it exists. kCorruption: the file is unreadable, so the revoked
  // keys are unknown; kIoError.
  [[nodiscard]] static Result<std::unique_ptr<RevokedKeys>> Open(std::string path, MasterKey key,
                                                                 const KeyStore& keys);

  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override;
  [[nodiscard]] std::optional<TokenBearer> FindBearer(std::string_view token,
                                                      std::int64_t wall_ns) const override;
  [[nodiscard]] std::uint64_t generation() const override {
    return keys_.generation() + generation_.load();
  }
  [[nodiscard]] bool IsRegistered(AccountId account) const override {
    return keys_.IsRegistered(account);
  }
  [[nodiscard]] AccountId MainAccountOf(AccountId account) const override {
    return keys_.MainAccountOf(account);
  }
  [[nodiscard]] std::vector<AccountId> SubAccountsOf(AccountId account) const override {
    return keys_.SubAccountsOf(account);
  }
  [[nodiscard]] bool Reserve(AccountId account) const override { return keys_.Reserve(account); }
  [[nodiscard]] std::int64_t WithdrawalsHeldUntilNs(AccountId main_account) const override {
    return keys_.WithdrawalsHeldUntilNs(main_account);
  }
  [[nodiscard]] std::int64_t synced_ns() const override { return keys_.synced_ns(); }
  [[nodiscard]] const KeyHold* hold() const override { return keys_.hold(); }

  // Revokes a key immediately, and blocks until that is on disk. On an error the key is revoked,
  // but a restart would restore it. Also accepts session ids, and keys that this node does not know
  // yet.
  [[nodiscard]] Status Revoke(std::string_view api_key);

  [[nodiscard]] std::size_t size() const { return size_.load(); }

 private:
  struct TextHash {
    using is_transparent = void;
    std::size_t operator()(std::string_view text) const {
      return std::hash<std::string_view>{}(text);
    }
  };

  RevokedKeys(std::string path, MasterKey key, const KeyStore& keys);
  [[nodiscard]] Status Load();
  [[nodiscard]] Status Persist() const;

  const std::string path_;
  const MasterKey key_;
  const KeyStore& keys_;
  std::atomic<std::size_t> size_{0};  // 0: Find skips the lookup
  std::atomic<std::uint64_t> generation_{0};
  mutable std::mutex mutex_;  // held for one lookup or one insertion
  std::unordered_set<std::string, TextHash, std::equal_to<>> revoked_;
};

}  // namespace lockstep
