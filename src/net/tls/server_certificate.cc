#include "net/tls/server_certificate.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <string_view>
#include <utility>

#include "base/time_units.h"
#include "net/tls/pem_file.h"
#include "net/tls/trust.h"

namespace lockstep {
namespace {

Status InvalidFile(const std::string& path, const std::string& what) {
  return {StatusCode::kInvalidArgument, path + ": " + what};
}

int SelectHttpProtocol(SSL*, const unsigned char** chosen, unsigned char* chosen_size,
                       const unsigned char* offered, unsigned offered_size, void*) {
  constexpr std::string_view kHttp = "http/1.1";
  const std::string_view list(reinterpret_cast<const char*>(offered), offered_size);
  for (std::size_t at = 0; at < list.size();) {
    const auto size = static_cast<unsigned char>(list[at]);
    if (list.substr(at + 1, size) == kHttp) {
      *chosen = offered + at + 1;
      *chosen_size = size;
      return SSL_TLSEXT_ERR_OK;
    }
    at += std::size_t{1} + size;
  }
  return SSL_TLSEXT_ERR_NOACK;
}

// A ticket of TLS 1.2 holds the session's secret, so a stolen ticket key would open past sessions.
// OpenSSL calls this in every handshake, once it has chosen the version.
int WithholdTls12Ticket(SSL* session, int*, void*) {
  if (SSL_version(session) < TLS1_3_VERSION) {
    SSL_set_options(session, SSL_OP_NO_TICKET);
  }
  return SSL_TLSEXT_ERR_NOACK;
}

// Returns an empty string if the file is readable.
std::string WhyUnreadable(const std::string& path) {
  if (path.empty()) {
    return "not given";
  }
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::fopen(path.c_str(), "re"),
                                                             std::fclose);
  return file == nullptr ? std::strerror(errno) : std::string();
}

}  // namespace

void ServerCertificate::Free::operator()(SSL_CTX* settings) const { SSL_CTX_free(settings); }

ServerCertificate::~ServerCertificate() = default;

Result<std::unique_ptr<ServerCertificate>> ServerCertificate::Load(const CertificateFiles& files) {
  if (files.chain.empty() || files.key.empty()) {
    return Error(StatusCode::kInvalidArgument, "TLS needs both a certificate and its key");
  }
  std::unique_ptr<ServerCertificate> certificate(new ServerCertificate(files));
  certificate->seen_ = certificate->ReadFingerprint();
  LOCKSTEP_RETURN_IF_ERROR(certificate->LoadFiles());
  return certificate;
}

Status ServerCertificate::LoadFiles() {
  for (const std::string* path : {&files_.chain, &files_.key}) {
    if (const std::string why = WhyUnreadable(*path); !why.empty()) {
      return InvalidFile(*path, why);
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto chain, ReadCertificates(files_.chain));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto key, ReadPrivateKey(files_.key));
  Settings settings(SSL_CTX_new(TLS_server_method()));
  if (settings == nullptr) {
    return {StatusCode::kIoError, "cannot initialize OpenSSL"};
  }
  SSL_CTX* const ssl = settings.get();
  bool loaded = SSL_CTX_use_certificate(ssl, chain.front().get()) == 1;
  for (std::size_t i = 1; i < chain.size(); ++i) {
    loaded = SSL_CTX_add1_chain_cert(ssl, chain[i].get()) == 1 && loaded;
  }
  if (!loaded) {
    ERR_clear_error();
    return InvalidFile(files_.chain,
                       "OpenSSL rejects a certificate in it; its key may be too weak");
  }
  if (SSL_CTX_use_PrivateKey(ssl, key.get()) != 1) {
    ERR_clear_error();
    return InvalidFile(files_.key, "is not the key of " + files_.chain);
  }
  SSL_CTX_set_min_proto_version(ssl, files_.allows_tls12 ? TLS1_2_VERSION : TLS1_3_VERSION);
  SSL_CTX_set_cipher_list(ssl, kTls12Ciphers);
  SSL_CTX_set_options(ssl, SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_tlsext_servername_callback(ssl, WithholdTls12Ticket);
  // Treat a close without close_notify like an ordinary EOF.
  SSL_CTX_set_options(ssl, SSL_OP_IGNORE_UNEXPECTED_EOF);
  SSL_CTX_set_mode(ssl, SSL_MODE_RELEASE_BUFFERS);
  SSL_CTX_set_read_ahead(ssl, 1);
  // Clients resume with session tickets, so the server needs no session cache.
  SSL_CTX_set_session_cache_mode(ssl, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(ssl, 1);
  SSL_CTX_set_alpn_select_cb(ssl, SelectHttpProtocol, nullptr);
  settings_ = std::move(settings);
  std::int64_t expires_s = INT64_MAX;
  for (const Certificate& certificate : chain) {
    expires_s = std::min(expires_s, ExpiryOf(*certificate));
  }
  expires_s_.store(expires_s);
  return Status::Ok();
}

std::unique_ptr<TlsSession> ServerCertificate::Accept(int socket) const {
  return std::make_unique<TlsSession>(*settings_, socket, TlsSession::Side::kServer);
}

ServerCertificate::Fingerprint ServerCertificate::ReadFingerprint() const {
  Fingerprint seen{};
  std::size_t at = 0;
  for (const std::string* path : {&files_.chain, &files_.key}) {
    struct stat status{};
    if (stat(path->c_str(), &status) == 0) {
      seen[at] = static_cast<std::int64_t>(status.st_ino);
      seen[at + 1] = status.st_size;
      seen[at + 2] = status.st_mtim.tv_sec * kNsPerSecond + status.st_mtim.tv_nsec;
      seen[at + 3] = status.st_ctim.tv_sec * kNsPerSecond + status.st_ctim.tv_nsec;
    }
    at += 4;
  }
  return seen;
}

Result<bool> ServerCertificate::ReloadIfChanged() {
  const Fingerprint now = ReadFingerprint();
  if (now == seen_) {
    return false;
  }
  seen_ = now;
  LOCKSTEP_RETURN_IF_ERROR(LoadFiles());
  return true;
}

}  // namespace lockstep
