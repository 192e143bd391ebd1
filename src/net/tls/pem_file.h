// Reads PEM certificates and keys. See ReadTextFile for the accepted encodings and line endings.
//
// Threads: any.
#pragma once

#include <openssl/evp.h>
#include <openssl/x509.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct PemDeleter {
  void operator()(X509* certificate) const { X509_free(certificate); }
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
};
using Certificate = std::unique_ptr<X509, PemDeleter>;
using PrivateKey = std::unique_ptr<EVP_PKEY, PemDeleter>;

// Returns the file's certificates in order. Errors: any from ReadTextFile; kInvalidArgument if the
// file has no certificate or a damaged one.
[[nodiscard]] Result<std::vector<Certificate>> ReadCertificates(const std::string& path);
// kInvalidArgument: the file has no private key, or the key is password-protected.
[[nodiscard]] Result<PrivateKey> ReadPrivateKey(const std::string& path);

// In seconds since 1970.
[[nodiscard]] std::int64_t ExpiryOf(const X509& certificate);

}  // namespace lockstep
