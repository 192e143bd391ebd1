// Tracks the expiry of the certificates that this process depends on as a client: the certificates
// of the servers that it has connected to, and of their CAs.
//
// Threads: any.
#pragma once

#include <openssl/types.h>

#include <cstdint>
#include <map>
#include <string>

#include "base/time_units.h"

namespace lockstep {

// Only a handshake shows a renewed certificate, so HTTP clients reconnect after this time.
inline constexpr std::int64_t kTlsConnectionLifeNs = 60 * kNsPerMinute;

// `expires_s`: the earliest expiry in the peer's chain, in seconds since 1970.
void NotePeerCertificate(const std::string& peer, std::int64_t expires_s);
// Call after a client's handshake. The chain includes the trusted root.
void NotePeerCertificate(const std::string& peer, const SSL& session);

// By peer. Omits a peer whose last handshake is older than twice kTlsConnectionLifeNs.
[[nodiscard]] std::map<std::string, std::int64_t> PeerCertificateExpiries();

}  // namespace lockstep
