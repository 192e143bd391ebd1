#include "auth/token_table.h"

#include <sodium.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/hmac.h"
#include "auth/key_map.h"
#include "auth/key_store.h"
#include "auth/token.h"
#include "base/assert.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::size_t kSessionIdBytes = 16;
// Above this size the cache is cleared, and each token is verified again on its next use. Only a
// client of the Auth service can have many valid tokens.
constexpr std::size_t kMaxTokens = 100'000;

std::shared_ptr<const KeyRecord> ToKeyRecord(const TokenClaims& claims) {
  HmacSha256Key::Values random_hmac;
  randombytes_buf(random_hmac.data(), random_hmac.size());
  auto record = std::make_shared<KeyRecord>(claims.account, claims.permissions, random_hmac);
  record->expires_ns = claims.expires_s * kNsPerSecond;
  record->opened_ms = claims.opened_ms;
  return record;
}

}  // namespace

TokenTable::TokenTable() : verifier_(std::make_shared<const TokenVerifier>()) {
  LOCKSTEP_ASSERT(sodium_init() >= 0);
}

std::shared_ptr<const KeyRecord> TokenTable::Find(std::string_view session) const {
  if (session.size() != kSessionIdBytes) {
    return nullptr;
  }
  const std::lock_guard lock(mutex_);
  const auto found = sessions_.find(session);
  return found == sessions_.end() ? nullptr : found->second.record;
}

std::uint64_t TokenTable::generation() const {
  const std::lock_guard lock(mutex_);
  return generation_;
}

std::optional<TokenBearer> TokenTable::FindVerified(const KeyMap::Name& name,
                                                    std::int64_t wall_ns) const {
  const auto token = tokens_.find(name);
  if (token == tokens_.end() || token->second.expires_ns <= wall_ns) {
    return std::nullopt;
  }
  const auto session = sessions_.find(token->second.session);
  if (session == sessions_.end() || session->second.record == nullptr) {
    return std::nullopt;
  }
  return TokenBearer{.session = session->first, .record = session->second.record};
}

std::optional<TokenBearer> TokenTable::FindBearer(std::string_view token,
                                                  std::int64_t wall_ns) const {
  const KeyMap::Name name = KeyMap::NameOf(token);
  std::unique_lock lock(mutex_);
  if (auto known = FindVerified(name, wall_ns)) {
    return known;
  }
  std::shared_ptr<const TokenVerifier> verifier;
  std::optional<TokenClaims> claims;
  do {  // verify again if the keys changed in the meantime
    verifier = verifier_;
    lock.unlock();
    claims = verifier->Verify(token, wall_ns / kNsPerSecond);
    lock.lock();
  } while (verifier != verifier_);
  if (!claims || claims->session.size() != kSessionIdBytes || claims->account.IsNone()) {
    return std::nullopt;
  }
  const auto known = sessions_.find(claims->session);
  if (known != sessions_.end() && known->second.record == nullptr) {
    return std::nullopt;
  }
  auto record = ToKeyRecord(*claims);
  // Of two tokens from the same second, the newer one lacks a permission: WITHDRAW, or those of a hold.
  if (known == sessions_.end() || known->second.forget_ns < record->expires_ns ||
      (known->second.forget_ns == record->expires_ns &&
       (known->second.record->permissions & ~record->permissions) != 0)) {
    Keep(claims->session, {.record = record, .forget_ns = record->expires_ns});
  }
  if (tokens_.size() >= kMaxTokens) {
    tokens_.clear();
  }
  tokens_[name] = {.session = claims->session, .expires_ns = record->expires_ns};
  return TokenBearer{.session = claims->session, .record = std::move(record)};
}

void TokenTable::Keep(std::string_view session, Session entry) const {
  expiries_.emplace(entry.forget_ns, session);
  sessions_.insert_or_assign(std::string(session), std::move(entry));
}

void TokenTable::SetKeys(std::vector<TokenKey> keys) {
  if (keys != verifier_->keys()) {
    verifier_ = std::make_shared<const TokenVerifier>(std::move(keys));
    tokens_.clear();
  }
}

void TokenTable::PutKey(const TokenKey& key) {
  const std::lock_guard lock(mutex_);
  std::vector<TokenKey> keys = verifier_->keys();
  std::erase_if(keys, [&](const TokenKey& one) { return one.id == key.id; });
  keys.push_back(key);
  SetKeys(std::move(keys));
}

void TokenTable::EraseKey(std::string_view id) {
  const std::lock_guard lock(mutex_);
  std::vector<TokenKey> keys = verifier_->keys();
  std::erase_if(keys, [&](const TokenKey& one) { return one.id == id; });
  SetKeys(std::move(keys));
}

void TokenTable::EndSession(std::string_view session, std::int64_t forget_ns) {
  const std::lock_guard lock(mutex_);
  const auto known = sessions_.find(session);
  if (known != sessions_.end() && known->second.record != nullptr) {
    ++generation_;
  }
  Keep(session, {.record = nullptr, .forget_ns = forget_ns});
}

void TokenTable::Expire(std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  for (; !expiries_.empty() && expiries_.top().first <= wall_ns; expiries_.pop()) {
    const auto found = sessions_.find(expiries_.top().second);
    if (found != sessions_.end() && found->second.forget_ns <= wall_ns) {
      generation_ += found->second.record != nullptr ? 1U : 0U;
      sessions_.erase(found);
    }
  }
}

void TokenTable::Replace(const TokenTable& other) {
  std::vector<TokenKey> keys;
  std::vector<Expiry> ended;
  {
    const std::lock_guard lock(other.mutex_);
    keys = other.verifier_->keys();
    for (const auto& [id, session] : other.sessions_) {
      if (session.record == nullptr) {
        ended.emplace_back(session.forget_ns, id);
      }
    }
  }
  {
    const std::lock_guard lock(mutex_);
    SetKeys(std::move(keys));
  }
  for (const auto& [forget_ns, id] : ended) {
    EndSession(id, forget_ns);
  }
}

void TokenTable::Clear() {
  const std::lock_guard lock(mutex_);
  SetKeys({});
  tokens_.clear();
  sessions_.clear();
  expiries_ = {};
  ++generation_;
}

}  // namespace lockstep
