#include "net/tls/trust.h"

#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509_vfy.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <mutex>
#include <utility>

#include "base/assert.h"
#include "base/os/numeric_host.h"
#include "net/tls/pem_file.h"

namespace lockstep {
namespace {

constexpr const char* kCertFileVariable = "SSL_CERT_FILE";

// File metadata that reveals a change.
using Fingerprint = std::array<std::int64_t, 4>;

Fingerprint ReadFingerprint(const char* file) {
  struct stat seen{};
  if (file == nullptr || stat(file, &seen) != 0) {
    return {};
  }
  return {static_cast<std::int64_t>(seen.st_ino), seen.st_size, seen.st_mtim.tv_sec,
          seen.st_mtim.tv_nsec};
}

Result<std::shared_ptr<SSL_CTX>> MakeSettings(ServerKind kind, const char* file) {
  std::shared_ptr<SSL_CTX> settings(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  if (settings == nullptr) {
    return Error(StatusCode::kIoError, "cannot initialize OpenSSL");
  }
  const bool is_third_party = kind == ServerKind::kThirdParty;
  if ((file == nullptr || is_third_party) &&
      SSL_CTX_set_default_verify_paths(settings.get()) != 1) {
    return Error(StatusCode::kInvalidArgument, "cannot load the system's CA certificates");
  }
  // The default paths lack the system's bundle if SSL_CERT_FILE has displaced it, or if this
  // OpenSSL was built for another system. Some systems have no bundle, only a directory.
  if (const std::string bundle = SystemCaBundle();
      !bundle.empty() &&
      (file != nullptr ? is_third_party : bundle != X509_get_default_cert_file())) {
    SSL_CTX_load_verify_file(settings.get(), bundle.c_str());
  }
  if (file != nullptr) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto trusted, ReadCertificates(file));
    for (const Certificate& certificate : trusted) {
      X509_STORE_add_cert(SSL_CTX_get_cert_store(settings.get()), certificate.get());
    }
  }
  SSL_CTX_set_min_proto_version(settings.get(), is_third_party ? TLS1_2_VERSION : TLS1_3_VERSION);
  SSL_CTX_set_cipher_list(settings.get(), kTls12Ciphers);
  SSL_CTX_set_verify(settings.get(), SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_options(settings.get(), SSL_OP_IGNORE_UNEXPECTED_EOF | SSL_OP_NO_RENEGOTIATION);
  return settings;
}

}  // namespace

std::string SystemCaBundle() {
  // OpenSSL's own, and those of Debian and Arch, of Red Hat, and of SUSE.
  for (const char* const path : {X509_get_default_cert_file(), "/etc/ssl/certs/ca-certificates.crt",
                                 "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem"}) {
    if (access(path, R_OK) == 0) {
      return path;
    }
  }
  return {};
}

Status TrustOnly(const std::string& file) {
  setenv(kCertFileVariable, file.c_str(), 1);
  const auto settings = ClientTlsSettings(ServerKind::kOwn);
  return settings ? Status::Ok() : settings.error();
}

Result<std::shared_ptr<SSL_CTX>> ClientTlsSettings(ServerKind kind) {
  // Cache the settings: loading the system's CA certificates takes milliseconds, which is too long
  // for an event loop.
  struct Cache {
    std::string file;
    Fingerprint seen{};
    std::shared_ptr<SSL_CTX> settings;
  };
  static std::mutex mutex;
  static Cache own;
  static Cache third_party;
  Cache& cache = kind == ServerKind::kOwn ? own : third_party;
  const char* const file = std::getenv(kCertFileVariable);
  const std::string name = file == nullptr ? "" : file;
  const Fingerprint seen = ReadFingerprint(file);
  const std::lock_guard lock(mutex);
  if (cache.settings == nullptr || cache.file != name || cache.seen != seen) {
    auto created = MakeSettings(kind, file);
    if (!created && cache.settings != nullptr && cache.file == name) {
      return cache.settings;  // the file is being replaced, so it may be missing or incomplete
    }
    if (!created) {
      return created;
    }
    cache = {.file = name, .seen = seen, .settings = std::move(*created)};
  }
  return cache.settings;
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
