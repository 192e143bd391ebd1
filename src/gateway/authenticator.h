// Verifies a Logon: the key exists, is enabled and is allowed from this address, the signature
// covers this connection's challenge, and the timestamp is close to the gateway's clock.
//
// An unknown key, a disabled key, a bad signature and a disallowed address all get the same
// response after the same computation, so an attacker cannot learn which keys exist or how they
// sign. The timestamp is checked last, so only the holder of the secret learns of clock skew.
//
// Threads: immutable.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

#include "auth/crypto/ed25519.h"
#include "auth/key_store.h"

namespace lockstep {

inline constexpr std::size_t kChallengeBytes = 32;
using LogonChallenge = std::array<std::byte, kChallengeBytes>;

// Challenges come from the system's random source and never repeat, so a recorded Logon cannot be
// replayed on another connection.
LogonChallenge NewChallenge();

struct LogonClaim {
  std::string_view api_key;
  std::int64_t timestamp_ns;
  Mac mac;
  std::string_view peer = {};       // numeric address
  std::string_view signature = {};  // Ed25519 signature instead of the mac; empty: none
};

enum class LogonResult : std::uint8_t { kAccepted, kBadCredentials, kTimestampOutsideWindow };

class Authenticator {
 public:
  Authenticator(const KeyStore& keys, std::int64_t window_ns);

  // Sets `key` if the result is kAccepted. `wall_ns` is the gateway's clock.
  [[nodiscard]] LogonResult Verify(const LogonClaim& claim, const LogonChallenge& challenge,
                                   std::int64_t wall_ns,
                                   std::shared_ptr<const KeyRecord>& key) const;

  // Whether `signature` is the key's HMAC or Ed25519 signature of `text`; its length says which.
  // A null key takes as long as any other.
  [[nodiscard]] bool IsSignedBy(const KeyRecord* key, std::span<const std::byte> text,
                                std::span<const std::byte> signature) const;

  [[nodiscard]] const KeyStore& keys() const { return keys_; }

 private:
  [[nodiscard]] bool CoversChallenge(const KeyRecord* key, const LogonClaim& claim,
                                     const LogonChallenge& challenge) const;

  const KeyStore& keys_;
  std::int64_t window_ns_;
  // Dummy keys, used when the key is unknown or uses the other signature method.
  HmacSha256Key dummy_hmac_;
  Ed25519PublicKey dummy_ed25519_;
};

}  // namespace lockstep
