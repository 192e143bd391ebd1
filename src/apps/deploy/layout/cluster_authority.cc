#include "apps/deploy/layout/cluster_authority.h"

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "apps/deploy/layout/layout.h"
#include "base/status.h"
#include "base/strings.h"

namespace lockstep::setup {
namespace {

constexpr int kAuthorityDays = 7'305;

struct OpenSslFree {
  void operator()(X509* certificate) const { X509_free(certificate); }
  void operator()(X509_EXTENSION* extension) const { X509_EXTENSION_free(extension); }
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(BIO* buffer) const { BIO_free(buffer); }
};
template <class T>
using Owned = std::unique_ptr<T, OpenSslFree>;
using Extensions = std::vector<std::pair<int, std::string>>;

template <class T>
Owned<T> FromPem(const std::string& text, T* (*read)(BIO*, T**, pem_password_cb*, void*)) {
  const Owned<BIO> buffer(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
  return Owned<T>(buffer ? read(buffer.get(), nullptr, nullptr, nullptr) : nullptr);
}

// Returns an empty string if `write` fails.
std::string ToPem(const auto& write) {
  const Owned<BIO> buffer(BIO_new(BIO_s_mem()));
  if (!buffer || write(buffer.get()) != 1) {
    return {};
  }
  std::string text(BIO_ctrl_pending(buffer.get()), '\0');
  std::size_t bytes = 0;
  return BIO_read_ex(buffer.get(), text.data(), text.size(), &bytes) == 1 ? text : std::string();
}

// Sets serial number and validity, and returns the signed certificate as PEM; empty: failure.
std::string SignCertificate(X509* certificate, EVP_PKEY* issuer_key, int days) {
  std::uint64_t serial = 0;
  const bool is_signed =
      RAND_bytes(reinterpret_cast<unsigned char*>(&serial), sizeof(serial)) == 1 &&
      ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial | 1U) == 1 &&
      // A day early, for hosts whose clocks are behind.
      X509_time_adj_ex(X509_getm_notBefore(certificate), -1, 0, nullptr) != nullptr &&
      X509_time_adj_ex(X509_getm_notAfter(certificate), days, 0, nullptr) != nullptr &&
      X509_sign(certificate, issuer_key, EVP_sha256()) > 0;
  return is_signed ? ToPem([&](BIO* to) { return PEM_write_bio_X509(to, certificate); }) : "";
}

bool AddExtensions(X509* certificate, X509* issuer, const Extensions& extensions) {
  X509V3_CTX context{};
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  for (const auto& [id, value] : extensions) {
    const Owned<X509_EXTENSION> one(X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str()));
    if (!one || X509_add_ext(certificate, one.get(), -1) != 1) {
      return false;
    }
  }
  return true;
}

// Without an issuer, the certificate signs itself.
Result<PemPair> CreatePair(const std::string& common_name, const Extensions& extensions, int days,
                           X509* issuer, EVP_PKEY* issuer_key) {
  const Owned<EVP_PKEY> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  const Owned<X509> certificate(X509_new());
  if (issuer == nullptr) {
    issuer = certificate.get();
    issuer_key = key.get();
  }
  PemPair pair;
  if (key && certificate && X509_set_version(certificate.get(), X509_VERSION_3) == 1 &&
      X509_set_pubkey(certificate.get(), key.get()) == 1 &&
      X509_NAME_add_entry_by_txt(X509_get_subject_name(certificate.get()), "CN", MBSTRING_ASC,
                                 reinterpret_cast<const unsigned char*>(common_name.c_str()), -1,
                                 -1, 0) == 1 &&
      X509_set_issuer_name(certificate.get(), X509_get_subject_name(issuer)) == 1 &&
      AddExtensions(certificate.get(), issuer, extensions)) {
    pair.certificate = SignCertificate(certificate.get(), issuer_key, days);
    pair.key = ToPem([&](BIO* to) {
      return PEM_write_bio_PrivateKey(to, key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    });
  }
  if (pair.certificate.empty() || pair.key.empty()) {
    return Error(StatusCode::kIoError, "OpenSSL cannot create the certificate of " + common_name);
  }
  return pair;
}

}  // namespace

Result<PemPair> CreateAuthority(const std::string& common_name) {
  return CreatePair(common_name,
                    {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                     {NID_key_usage, "critical,keyCertSign,cRLSign"},
                     {NID_subject_key_identifier, "hash"}},
                    kAuthorityDays, nullptr, nullptr);
}

Result<PemPair> IssueCertificate(const PemPair& authority, const std::string& common_name,
                                 const std::vector<std::string>& hosts) {
  const auto issuer = FromPem(authority.certificate, PEM_read_bio_X509);
  const auto issuer_key = FromPem(authority.key, PEM_read_bio_PrivateKey);
  if (!issuer || !issuer_key) {
    return Error(StatusCode::kInvalidArgument, "the authority's certificate or key is not PEM");
  }
  std::vector<std::string> names;
  names.reserve(hosts.size());
  for (const std::string& host : hosts) {
    names.push_back((IsIpAddress(host) ? "IP:" : "DNS:") + host);
  }
  return CreatePair(common_name,
                    {{NID_basic_constraints, "critical,CA:FALSE"},
                     {NID_key_usage, "critical,digitalSignature"},
                     {NID_ext_key_usage, "serverAuth"},
                     {NID_subject_key_identifier, "hash"},
                     {NID_authority_key_identifier, "keyid"},
                     {NID_subject_alt_name, JoinWithCommas(names)}},
                    kHostCertificateDays, issuer.get(), issuer_key.get());
}

bool CoversHosts(const std::string& certificate, const std::vector<std::string>& hosts) {
  const auto parsed = FromPem(certificate, PEM_read_bio_X509);
  return parsed && std::ranges::all_of(hosts, [&](const std::string& host) {
           return 1 == (IsIpAddress(host)
                            ? X509_check_ip_asc(parsed.get(), host.c_str(), 0)
                            : X509_check_host(parsed.get(), host.data(), host.size(), 0, nullptr));
         });
}

Result<std::string> RenewCertificate(const std::string& authority_key,
                                     const std::string& certificate) {
  const auto issuer_key = FromPem(authority_key, PEM_read_bio_PrivateKey);
  const auto renewed = FromPem(certificate, PEM_read_bio_X509);
  if (!issuer_key || !renewed || X509_verify(renewed.get(), issuer_key.get()) != 1) {
    return Error(StatusCode::kInvalidArgument, "ca.key did not sign this certificate");
  }
  std::string text = SignCertificate(renewed.get(), issuer_key.get(), kHostCertificateDays);
  if (text.empty()) {
    return Error(StatusCode::kIoError, "OpenSSL cannot sign the certificate");
  }
  return text;
}

}  // namespace lockstep::setup
