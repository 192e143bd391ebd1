#include "net/tls/pem_file.h"

#include <openssl/asn1.h>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include <ctime>
#include <utility>

#include "base/os/plain_text.h"

namespace lockstep {
namespace {

struct FreeBio {
  void operator()(BIO* bio) const { BIO_free(bio); }
};
using MemoryBio = std::unique_ptr<BIO, FreeBio>;

// Without this callback, OpenSSL prompts for a password on the terminal.
int NoPassword(char*, int, int, void*) { return 0; }

// `text` must outlive the result.
MemoryBio OpenMemoryBio(const std::string& text) {
  return MemoryBio(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

}  // namespace

Result<std::vector<Certificate>> ReadCertificates(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, ReadTextFile(path));
  const MemoryBio bio = OpenMemoryBio(text);
  std::vector<Certificate> certificates;
  while (Certificate certificate{PEM_read_bio_X509_AUX(bio.get(), nullptr, NoPassword, nullptr)}) {
    certificates.push_back(std::move(certificate));
  }
  // OpenSSL also reports the end of the file as an error.
  const bool is_at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  if (certificates.empty() || !is_at_end) {
    return Error(
        StatusCode::kInvalidArgument,
        path + ": " +
            (certificates.empty() ? "no certificate in PEM" : "a certificate in it is damaged"));
  }
  return certificates;
}

Result<PrivateKey> ReadPrivateKey(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, ReadTextFile(path));
  const MemoryBio bio = OpenMemoryBio(text);
  PrivateKey key(PEM_read_bio_PrivateKey(bio.get(), nullptr, NoPassword, nullptr));
  ERR_clear_error();
  return key != nullptr ? Result<PrivateKey>(std::move(key))
                        : Error(StatusCode::kInvalidArgument,
                                path + ": no private key in PEM, or one with a password");
}

std::int64_t ExpiryOf(const X509& certificate) {
  std::tm end{};
  return ASN1_TIME_to_tm(X509_get0_notAfter(&certificate), &end) == 1 ? timegm(&end) : 0;
}

}  // namespace lockstep
