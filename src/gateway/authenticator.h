// Decides whether a Logon is accepted: the key exists, is enabled and may be used from this
// address, the code covers this connection's challenge, and the timestamp is close to the gateway's
// clock.
//
// An unknown key, a disabled key, a wrong code and a wrong address get the same answer after the
// same arithmetic, so a stranger cannot find out which keys exist or how they sign. The timestamp
// is checked last: only the holder of the secret learns that the clock is wrong.
//
// Threads: immutable.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>

#include "auth/crypto/ed25519.h"
#include "auth/key_store.h"

namespace lockstep {

inline constexpr std::size_t kChallengeBytes = 32;
using LogonChallenge = std::array<std::byte, kChallengeBytes>;

// From the system's random source and never repeated, so a recorded Logon is worthless on another
// connection.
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

  // kAccepted: `key` is set. `wall_ns`: the gateway's clock.
  [[nodiscard]] LogonResult Verify(const LogonClaim& claim, const LogonChallenge& challenge,
                                   std::int64_t wall_ns,
                                   std::shared_ptr<const KeyRecord>& key) const;

  [[nodiscard]] const KeyStore& keys() const { return keys_; }

 private:
  [[nodiscard]] bool IsSignedBy(const KeyRecord* key, const LogonClaim& claim,
                                const LogonChallenge& challenge) const;

  const KeyStore& keys_;
  std::int64_t window_ns_;
  // Used in place of a key that was not found or that signs by another method.
  HmacSha256Key nobody_;
  Ed25519PublicKey nobody_ed25519_;
};

}  // namespace lockstep
