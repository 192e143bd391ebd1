#include "services/auth/token_service.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "auth/crypto/base64.h"
#include "auth/crypto/seal.h"
#include "auth/feed/key_change.h"
#include "base/hex.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr char kRecord[] = "signing-keys";
constexpr std::int64_t kTokenLifeMs = kTokenLifeS * 1'000;
// How often to reload the keys: another process may have added one.
constexpr std::int64_t kReloadMs = 10'000;

struct KeyPair {
  Ed25519PublicKey public_key;
  std::array<std::byte, crypto_sign_ed25519_SECRETKEYBYTES> secret_key;
  ~KeyPair() { Wipe(secret_key); }
};

unsigned char* Raw(std::span<std::byte> bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

KeyPair PairOf(const SigningKey& key) {
  std::array<std::byte, crypto_sign_ed25519_SEEDBYTES> seed{};
  static_cast<void>(HexDecode(key.seed, seed));
  KeyPair pair{};
  crypto_sign_ed25519_seed_keypair(Raw(pair.public_key), Raw(pair.secret_key), Raw(seed));
  Wipe(seed);
  return pair;
}

SigningKey NewKey(std::int64_t begins_ms) {
  std::array<std::byte, 8> id{};
  std::array<std::byte, crypto_sign_ed25519_SEEDBYTES> seed{};
  randombytes_buf(id.data(), id.size());
  randombytes_buf(seed.data(), seed.size());
  return {.id = HexEncode(id), .seed = HexEncode(seed), .begins_ms = begins_ms};
}

// Returns the newest key whose signing period has started; `keys` are sorted by start time.
const SigningKey& SignerAt(const std::vector<SigningKey>& keys, std::int64_t now_ms) {
  const auto last = std::ranges::find_if(
      keys.rbegin(), keys.rend(), [&](const SigningKey& key) { return key.begins_ms <= now_ms; });
  return last == keys.rend() ? keys.front() : *last;
}

// Announces the public key to gateways, unless it is already published.
void Publish(Vault::Transaction& transaction, const SigningKey& key) {
  const std::string name = TokenKeyChangeName(key.id);
  if (!transaction.Read(KeyRecordName(name))) {
    transaction.Write(KeyRecordName(name),
                      ToJson(ApiKey{.api_key = name,
                                    .public_key = Ed25519PublicKeyText(PairOf(key).public_key)}));
  }
}

void Withdraw(Vault::Transaction& transaction, const SigningKey& key) {
  const std::string name = TokenKeyChangeName(key.id);
  static_cast<void>(transaction.Read(KeyRecordName(name)));
  transaction.Write(KeyRecordName(name), ToJson(ApiKey{.api_key = name, .is_revoked = true}));
}

// Removes keys whose last token has expired. Returns whether there were any.
bool DropExpired(Vault::Transaction& transaction, std::vector<SigningKey>& keys,
                 std::int64_t now_ms) {
  bool dropped = false;
  while (keys.size() > 1 && keys[1].begins_ms + 2 * kTokenLifeMs <= now_ms) {
    Withdraw(transaction, keys.front());
    keys.erase(keys.begin());
    dropped = true;
  }
  return dropped;
}

}  // namespace

AuthResult<std::vector<SigningKey>> TokenService::ReadKeys(bool rotate) {
  const std::int64_t now_ms = clock_.WallNs() / kNsPerMs;
  return vault_.Transact(
      [&](Vault::Transaction& transaction) -> AuthResult<std::vector<SigningKey>> {
        const auto text = transaction.Read(kRecord);
        auto keys = text ? SigningKeysFromJson(*text) : std::vector<SigningKey>();
        bool changed = DropExpired(transaction, keys, now_ms);
        if (keys.empty()) {
          keys.push_back(NewKey(now_ms));
          changed = true;
        } else if (keys.back().begins_ms <= now_ms &&
                   (rotate || now_ms - keys.back().begins_ms > kKeyLifeMs)) {
          keys.push_back(NewKey(now_ms + kPublishAheadMs));
          changed = true;
        }
        for (const SigningKey& key : keys) {
          Publish(transaction, key);
        }
        if (changed) {
          transaction.Write(kRecord, ToJson(keys));
          transaction.Log(R"("kind":"DONE","act":"ROTATE_TOKEN_KEY","key":")" + keys.back().id +
                          '"');
        }
        return keys;
      });
}

AuthResult<std::shared_ptr<const TokenService::Keys>> TokenService::Current() {
  const std::lock_guard lock(mutex_);
  const std::int64_t now_ms = clock_.WallNs() / kNsPerMs;
  if (keys_ != nullptr && now_ms - keys_->read_ms < kReloadMs) {
    return keys_;
  }
  auto keys = ReadKeys(false);
  if (!keys) {
    return std::unexpected(keys.error());
  }
  std::vector<TokenKey> published;
  for (const SigningKey& key : *keys) {
    published.push_back({.id = key.id, .key = PairOf(key).public_key});
  }
  keys_ = std::make_shared<const Keys>(Keys{.read_ms = now_ms,
                                            .keys = std::move(*keys),
                                            .verifier = TokenVerifier(std::move(published))});
  return keys_;
}

AuthResult<std::string> TokenService::Issue(const std::string& user, const UserSession& session) {
  const auto keys = Current();
  if (!keys) {
    return std::unexpected(keys.error());
  }
  const std::int64_t now_ms = clock_.WallNs() / kNsPerMs;
  const SigningKey& key = SignerAt((*keys)->keys, now_ms);
  std::string token = TokenText(key.id, {.user = user,
                                         .session = session.id,
                                         .account = AccountId(session.account),
                                         .permissions = session.permissions,
                                         .issued_s = now_ms / kMsPerSecond,
                                         .expires_s = now_ms / kMsPerSecond + kTokenLifeS,
                                         .opened_ms = session.opened_ms});
  KeyPair pair = PairOf(key);
  Ed25519Signature signature;
  crypto_sign_ed25519_detached(Raw(signature), nullptr,
                               reinterpret_cast<const unsigned char*>(token.data()), token.size(),
                               Raw(pair.secret_key));
  return token + "." + Base64Encode(signature, Base64Form::kUrl);
}

AuthResult<std::optional<TokenClaims>> TokenService::Verify(std::string_view token) {
  const auto keys = Current();
  if (!keys) {
    return std::unexpected(keys.error());
  }
  return (*keys)->verifier.Verify(token, clock_.WallNs() / kNsPerMs / kMsPerSecond);
}

AuthResult<std::string> TokenService::KeySetJson() {
  const auto keys = Current();
  if (!keys) {
    return std::unexpected(keys.error());
  }
  return (*keys)->verifier.KeySetJson();
}

AuthResult<std::string> TokenService::Rotate() {
  const auto keys = ReadKeys(true);
  if (!keys) {
    return std::unexpected(keys.error());
  }
  const std::lock_guard lock(mutex_);
  keys_.reset();
  return keys->back().id;
}

}  // namespace lockstep
