#include "net/tls/trust.h"

#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>
#include <sys/stat.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "base/assert.h"
#include "net/client/resolve.h"
#include "net/tls/pem_file.h"

namespace lockstep {
namespace {

constexpr const char* kVariable = "SSL_CERT_FILE";

// Differs when the file has changed.
using Fingerprint = std::array<std::int64_t, 4>;

Fingerprint Look(const char* file) {
  struct stat seen{};
  if (file == nullptr || stat(file, &seen) != 0) {
    return {};
  }
  return {static_cast<std::int64_t>(seen.st_ino), seen.st_size, seen.st_mtim.tv_sec,
          seen.st_mtim.tv_nsec};
}

Result<std::shared_ptr<SSL_CTX>> MakeSettings(const char* file) {
  std::shared_ptr<SSL_CTX> settings(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  if (settings == nullptr) {
    return Error(StatusCode::kIoError, "OpenSSL does not start");
  }
  if (file == nullptr) {
    if (SSL_CTX_set_default_verify_paths(settings.get()) != 1) {
      return Error(StatusCode::kInvalidArgument, "the system's certificates: none in PEM");
    }
  } else {
    const auto trusted = ReadCertificates(file);
    if (!trusted) {
      return std::unexpected(trusted.error());
    }
    for (const Certificate& one : *trusted) {
      X509_STORE_add_cert(SSL_CTX_get_cert_store(settings.get()), one.get());
    }
  }
  SSL_CTX_set_min_proto_version(settings.get(), TLS1_3_VERSION);
  SSL_CTX_set_verify(settings.get(), SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_options(settings.get(), SSL_OP_IGNORE_UNEXPECTED_EOF);
  return settings;
}

}  // namespace

Status TrustOnly(const std::string& file) {
  setenv(kVariable, file.c_str(), 1);
  const auto settings = ClientTlsSettings();
  return settings ? Status::Ok() : settings.error();
}

Result<std::shared_ptr<SSL_CTX>> ClientTlsSettings() {
  // Keep the settings: reading the system's authorities takes milliseconds, which is too long for an
  // event loop.
  struct Known {
    std::string file;
    Fingerprint seen{};
    std::shared_ptr<SSL_CTX> settings;
  };
  static std::mutex mutex;
  static Known known;
  const char* const file = std::getenv(kVariable);
  const std::string name = file == nullptr ? "" : file;
  const Fingerprint seen = Look(file);
  const std::lock_guard lock(mutex);
  if (known.settings == nullptr || known.file != name || known.seen != seen) {
    auto made = MakeSettings(file);
    if (!made && known.settings != nullptr && known.file == name) {
      return known.settings;  // somebody is replacing the file, so it may be missing or incomplete
    }
    if (!made) {
      return made;
    }
    known = {.file = name, .seen = seen, .settings = std::move(*made)};
  }
  return known.settings;
}

void ExpectHost(SSL& session, const std::string& host) {
  if (IsNumericHost(host)) {
    X509_VERIFY_PARAM* const expected = SSL_get0_param(&session);
    LOCKSTEP_ASSERT(X509_VERIFY_PARAM_set1_ip_asc(expected, host.c_str()) == 1);
  } else {
    SSL_set_tlsext_host_name(&session, host.c_str());
    LOCKSTEP_ASSERT(SSL_set1_host(&session, host.c_str()) == 1);
  }
}

}  // namespace lockstep
