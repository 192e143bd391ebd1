// Certificates that our own clients trust: those signed by the authorities in the file that the
// environment's SSL_CERT_FILE names, as with every program that uses OpenSSL. Without it, the system's
// authorities.
#pragma once

#include <openssl/types.h>

#include <memory>
#include <string>

#include "base/status.h"

namespace lockstep {

// From now on this process trusts only the authorities (or single certificates) in `file`, in PEM.
// Call it before any thread starts. kInvalidArgument: the file contains no certificate.
[[nodiscard]] Status TrustOnly(const std::string& file);

// Settings of a client that speaks TLS 1.3 and checks the server's certificate. All clients share
// them; they are read again when the file has changed. kInvalidArgument: the file contains no
// certificate.
// Threads: any.
[[nodiscard]] Result<std::shared_ptr<SSL_CTX>> ClientTlsSettings();

// Requires a certificate for `host`, a name or a numeric address. A name is also sent to the server.
// Call it before the handshake.
void ExpectHost(SSL& session, const std::string& host);

}  // namespace lockstep
