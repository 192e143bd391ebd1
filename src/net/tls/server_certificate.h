// A server's certificate and key, reloaded when their files change.
//
// One PEM file holds the chain, with the server's own certificate first; another holds the
// unencrypted key. Sessions use HTTP/1.1 and TLS 1.3, or TLS 1.2 if allowed. A session keeps the
// certificate that it started with.
// Threads: not thread-safe, except for expires_s.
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
  bool allows_tls12 = false;

  // True if the server does not use TLS.
  [[nodiscard]] bool empty() const { return chain.empty() && key.empty(); }
};

class ServerCertificate {
 public:
  // kInvalidArgument names the file and the problem.
  [[nodiscard]] static Result<std::unique_ptr<ServerCertificate>> Load(
      const CertificateFiles& files);
  ~ServerCertificate();
  ServerCertificate(const ServerCertificate&) = delete;
  ServerCertificate& operator=(const ServerCertificate&) = delete;

  // Creates the server side of a TLS session on `socket`.
  [[nodiscard]] std::unique_ptr<TlsSession> Accept(int socket) const;

  // Reloads the files if they have changed since the last call, and returns whether they had. After
  // an error, the old certificate stays in use until the files change again. Errors are normal
  // while an operator has replaced only one of the two files.
  [[nodiscard]] Result<bool> ReloadIfChanged();

  // When any certificate of the chain first expires, in seconds since 1970.
  [[nodiscard]] std::int64_t expires_s() const { return expires_s_.load(); }

 private:
  struct Free {
    void operator()(SSL_CTX* settings) const;
  };
  using Settings = std::unique_ptr<SSL_CTX, Free>;
  // File metadata that reveals a change to either file.
  using Fingerprint = std::array<std::int64_t, 8>;

  explicit ServerCertificate(CertificateFiles files) : files_(std::move(files)) {}
  [[nodiscard]] Status LoadFiles();
  [[nodiscard]] Fingerprint ReadFingerprint() const;

  const CertificateFiles files_;
  Settings settings_;
  Fingerprint seen_{};
  std::atomic<std::int64_t> expires_s_{0};
};

}  // namespace lockstep
