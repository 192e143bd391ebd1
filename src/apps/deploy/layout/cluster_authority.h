// A cluster's private certificate authority. Keys are ECDSA P-256, which every TLS client accepts.
//
// Errors: kInvalidArgument for PEM text that cannot be used; kIoError if OpenSSL fails.
// Threads: any.
#pragma once

#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep::setup {

// Apple's clients reject server certificates that are valid for more than 825 days.
inline constexpr int kHostCertificateDays = 730;

struct PemPair {
  std::string certificate;
  std::string key;
};

[[nodiscard]] Result<PemPair> CreateAuthority(const std::string& common_name);

// Creates a key and a server certificate for `hosts`, which are DNS names or IP addresses.
[[nodiscard]] Result<PemPair> IssueCertificate(const PemPair& authority,
                                               const std::string& common_name,
                                               const std::vector<std::string>& hosts);

// Whether the certificate is valid for all these DNS names and IP addresses.
[[nodiscard]] bool CoversHosts(const std::string& certificate,
                               const std::vector<std::string>& hosts);

// Returns a certificate for the same key and hosts, valid from now. kInvalidArgument: the authority
// did not sign `certificate`.
[[nodiscard]] Result<std::string> RenewCertificate(const std::string& authority_key,
                                                   const std::string& certificate);

}  // namespace lockstep::setup
