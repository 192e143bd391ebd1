// The certificate and key that a server shows. They are read again when their files change.
//
// One PEM file contains the chain, with the server's own certificate first; another one the key,
// without a password. Sessions speak TLS 1.3 and HTTP/1.1, nothing older. A session keeps the
// certificate with which it began.
// Threads: one at a time; expires_s any.
#pragma once

#include <openssl/types.h>

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <string>

#include "base/status.h"
#include "net/tls/tls_session.h"

namespace lockstep {

struct CertificateFiles {
  std::string chain;
  std::string key;

  // True: the server speaks no TLS.
  [[nodiscard]] bool empty() const { return chain.empty() && key.empty(); }
};

class ServerCertificate {
 public:
  // kInvalidArgument names the file and its fault.
  [[nodiscard]] static Result<std::unique_ptr<ServerCertificate>> Load(
      const CertificateFiles& files);
  ~ServerCertificate();
  ServerCertificate(const ServerCertificate&) = delete;
  ServerCertificate& operator=(const ServerCertificate&) = delete;

  // The server's end of a connection on `socket`.
  [[nodiscard]] std::unique_ptr<TlsSession> Accept(int socket) const;

  // Reads the files if they have changed since the last call; returns whether they have. After an
  // error the old certificate stays in use until the files change again. An error is normal while an
  // operator has replaced only one of the two files.
  [[nodiscard]] Result<bool> ReloadIfChanged();

  // When the server's own certificate expires, in seconds since 1970.
  [[nodiscard]] std::int64_t expires_s() const { return expires_s_.load(); }

 private:
  struct Free {
    void operator()(SSL_CTX* settings) const;
  };
  using Settings = std::unique_ptr<SSL_CTX, Free>;
  // Differs when the files have changed.
  using Fingerprint = std::array<std::int64_t, 8>;

  explicit ServerCertificate(CertificateFiles files) : files_(std::move(files)) {}
  [[nodiscard]] Status Take();
  [[nodiscard]] Fingerprint Look() const;

  const CertificateFiles files_;
  Settings settings_;
  Fingerprint seen_{};
  std::atomic<std::int64_t> expires_s_{0};
};

}  // namespace lockstep
