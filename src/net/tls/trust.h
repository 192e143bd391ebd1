// The trust store of Lockstep's TLS clients. Like any OpenSSL program, they trust the CAs in the
// file that SSL_CERT_FILE names, or the system's CAs if it is not set.
#pragma once

#include <openssl/types.h>

#include <memory>
#include <string>

#include "base/status.h"

namespace lockstep {

// Makes this process trust only the CAs (or individual certificates) in the PEM file `file`. Call
// it before starting any thread. kInvalidArgument: the file contains no certificate.
[[nodiscard]] Status TrustOnly(const std::string& file);

// Returns the shared context for TLS 1.3 clients, which verifies the server's certificate. It is
// reloaded when the file changes. kInvalidArgument: the file contains no certificate.
// Threads: any.
[[nodiscard]] Result<std::shared_ptr<SSL_CTX>> ClientTlsSettings();

// Requires the server's certificate to match `host`, a name or a numeric address. A name is also
// sent as SNI. Call it before the handshake.
void ExpectHost(SSL& session, const std::string& host);

}  // namespace lockstep
