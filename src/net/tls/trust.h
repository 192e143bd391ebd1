// The trust store of Lockstep's TLS clients. Like any OpenSSL program, they trust the CAs in the
// file that SSL_CERT_FILE names, or the system's CAs if it is not set.
#pragma once

#include <openssl/types.h>

#include <cstdint>
#include <memory>
#include <string>

#include "base/status.h"

namespace lockstep {

// Like all ciphers of TLS 1.3, these have forward secrecy and authenticated encryption.
inline constexpr const char* kTls12Ciphers = "ECDHE+AESGCM:ECDHE+CHACHA20";

enum class ServerKind : std::uint8_t {
  // A server of this deployment. It must speak TLS 1.3.
  kOwn,
  // A third party's server, such as another venue. It may speak TLS 1.2, and the system's CAs are
  // trusted in addition to those in SSL_CERT_FILE.
  kThirdParty,
};

// The file with the CAs that this system trusts; empty: none was found.
[[nodiscard]] std::string SystemCaBundle();

// Makes this process trust only the CAs (or individual certificates) in the PEM file `file` for
// kOwn servers. Call it before starting any thread. kInvalidArgument: the file has no certificate.
[[nodiscard]] Status TrustOnly(const std::string& file);

// Returns the shared context for TLS clients, which verifies the server's certificate. It is
// reloaded when the file changes. kInvalidArgument: the file contains no certificate.
// Threads: any.
[[nodiscard]] Result<std::shared_ptr<SSL_CTX>> ClientTlsSettings(ServerKind kind);

// Requires the server's certificate to match `host`, a name or a numeric address. A name is also
// sent as SNI. Call it before the handshake.
void ExpectHost(SSL& session, const std::string& host);

}  // namespace lockstep
