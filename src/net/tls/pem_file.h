// Certificates and keys in PEM. ReadTextFile says which encodings and line ends are accepted.
//
// Threads: any.
#pragma once

#include <openssl/evp.h>
#include <openssl/x509.h>

#include <memory>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct FreeOfPem {
  void operator()(X509* certificate) const { X509_free(certificate); }
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
};
using Certificate = std::unique_ptr<X509, FreeOfPem>;
using PrivateKey = std::unique_ptr<EVP_PKEY, FreeOfPem>;

// All certificates in the file, in its order. Errors: those of ReadTextFile; kInvalidArgument:
// the file contains none.
[[nodiscard]] Result<std::vector<Certificate>> ReadCertificates(const std::string& path);
// kInvalidArgument: the file contains no private key, or a key with a password.
[[nodiscard]] Result<PrivateKey> ReadPrivateKey(const std::string& path);

}  // namespace lockstep
