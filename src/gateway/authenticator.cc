#include "gateway/authenticator.h"

#include <sodium.h>

#include <algorithm>
#include <bit>
#include <cstring>
#include <span>
#include <utility>

#include "base/assert.h"

namespace lockstep {

static_assert(std::endian::native == std::endian::little, "the timestamp is signed in host order");

LogonChallenge NewChallenge() {
  LogonChallenge challenge;
  randombytes_buf(challenge.data(), challenge.size());
  return challenge;
}

Authenticator::Authenticator(const KeyStore& keys, std::int64_t window_ns)
    : keys_(keys), window_ns_(window_ns), dummy_hmac_(NewChallenge()) {
  LOCKSTEP_ASSERT(sodium_init() >= 0);
  std::array<unsigned char, crypto_sign_ed25519_SECRETKEYBYTES> secret{};
  crypto_sign_ed25519_keypair(reinterpret_cast<unsigned char*>(dummy_ed25519_.data()),
                              secret.data());
}

bool Authenticator::IsSignedBy(const KeyRecord* key, std::span<const std::byte> text,
                               std::span<const std::byte> signature) const {
  if (Mac mac{}; signature.size() == mac.size()) {
    std::memcpy(mac.data(), signature.data(), mac.size());
    return (key == nullptr ? dummy_hmac_ : key->hmac).Verify({text}, mac) && key != nullptr;
  }
  Ed25519Signature ed25519{};
  if (signature.size() != ed25519.size()) {
    return false;
  }
  std::memcpy(ed25519.data(), signature.data(), ed25519.size());
  const bool has_key = key != nullptr && key->ed25519 != nullptr;
  return VerifyEd25519(has_key ? *key->ed25519 : dummy_ed25519_, text, ed25519) && has_key;
}

bool Authenticator::CoversChallenge(const KeyRecord* key, const LogonClaim& claim,
                                    const LogonChallenge& challenge) const {
  const auto timestamp = std::as_bytes(std::span(&claim.timestamp_ns, 1));
  std::array<std::byte, kChallengeBytes + sizeof(claim.timestamp_ns)> text{};
  std::ranges::copy(timestamp, std::ranges::copy(challenge, text.begin()).out);
  if (claim.signature.empty()) {
    return IsSignedBy(key, text, claim.mac);
  }
  return claim.signature.size() == sizeof(Ed25519Signature) &&
         IsSignedBy(key, text, std::as_bytes(std::span(claim.signature)));
}

LogonResult Authenticator::Verify(const LogonClaim& claim, const LogonChallenge& challenge,
                                  std::int64_t wall_ns,
                                  std::shared_ptr<const KeyRecord>& key) const {
  auto found = keys_.Find(claim.api_key);
  if (!CoversChallenge(found.get(), claim, challenge) || found == nullptr ||
      !found->IsUsable(wall_ns) || !found->addresses.Admits(claim.peer)) {
    return LogonResult::kBadCredentials;
  }
  // Avoids subtracting the timestamp, which would overflow at either end of its range.
  if (claim.timestamp_ns < wall_ns - window_ns_ || claim.timestamp_ns > wall_ns + window_ns_) {
    return LogonResult::kTimestampOutsideWindow;
  }
  key = std::move(found);
  return LogonResult::kAccepted;
}

}  // namespace lockstep
