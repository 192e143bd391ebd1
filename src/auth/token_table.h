// Access tokens in a gateway's memory: the public keys that verify them, the sessions that ended
// before their tokens expired, and the tokens already verified. A token costs one Ed25519 check at
// its first use, and only a lookup afterwards.
//
// A connection looks up its session with Find, until the session ends or its newest token expires.
// Cost: about 400 bytes per session and 100 bytes per token, only for the last 15 minutes.
// Threads: any thread may call any method.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <queue>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "auth/key_map.h"
#include "auth/key_store.h"
#include "auth/token.h"

namespace lockstep {

class TokenTable final : public KeyStore {
 public:
  TokenTable();

  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view session) const override;
  [[nodiscard]] std::optional<TokenBearer> FindBearer(std::string_view token,
                                                      std::int64_t wall_ns) const override;
  [[nodiscard]] std::uint64_t generation() const override;

  // Adds a token signing key, or replaces the key with this id.
  void PutKey(const TokenKey& key);
  // Removes a key; the service does so when the key's last token has expired. The key's tokens are
  // no longer accepted, but a connection that has already used one stays open until that token
  // expires.
  void EraseKey(std::string_view id);
  // Ends a session: its tokens are no longer accepted. All of them have expired by `forget_ns`
  // (wall clock).
  void EndSession(std::string_view session, std::int64_t forget_ns);
  void Expire(std::int64_t wall_ns);
  // Takes over the keys of `other`, and ends the sessions that have ended there.
  void Replace(const TokenTable& other);
  void Clear();

 private:
  struct Session {
    // The record of the session's newest token; null: the session has ended.
    std::shared_ptr<const KeyRecord> record;
    std::int64_t forget_ns = 0;
  };
  struct Verified {  // a token
    std::string session;
    std::int64_t expires_ns = 0;
  };
  struct NameHash {
    std::size_t operator()(const KeyMap::Name& name) const { return name.low; }
  };
  struct TextHash {
    using is_transparent = void;
    std::size_t operator()(std::string_view text) const {
      return std::hash<std::string_view>{}(text);
    }
  };
  using Expiry = std::pair<std::int64_t, std::string>;

  // The caller must hold the mutex.
  [[nodiscard]] std::optional<TokenBearer> FindVerified(const KeyMap::Name& name,
                                                        std::int64_t wall_ns) const;
  void SetKeys(std::vector<TokenKey> keys);
  void Keep(std::string_view session, Session entry) const;

  mutable std::mutex mutex_;  // held for a lookup or a change; guards the following members
  std::shared_ptr<const TokenVerifier> verifier_;
  std::uint64_t generation_ = 0;
  mutable std::unordered_map<std::string, Session, TextHash, std::equal_to<>> sessions_;
  mutable std::unordered_map<KeyMap::Name, Verified, NameHash> tokens_;
  // Session expiries, earliest first. An entry is stale if its session has changed since.
  mutable std::priority_queue<Expiry, std::vector<Expiry>, std::greater<>> expiries_;
};

}  // namespace lockstep
