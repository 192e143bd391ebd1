#include "client/logon_proof.h"

#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/pem.h>

#include <cstring>
#include <memory>

namespace lockstep {
namespace {

constexpr std::size_t kSignatureBytes = 64;

struct Free {
  void operator()(BIO* bio) const { BIO_free(bio); }
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(EVP_MD_CTX* context) const { EVP_MD_CTX_free(context); }
};

// Returns an empty string if `pem` does not contain an Ed25519 key.
std::string SignEd25519(const std::string& pem, const std::array<std::uint8_t, 40>& text) {
  const std::unique_ptr<BIO, Free> bio(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  const std::unique_ptr<EVP_PKEY, Free> key(
      PEM_read_bio_PrivateKey(bio.get(), nullptr, nullptr, nullptr));
  const std::unique_ptr<EVP_MD_CTX, Free> context(EVP_MD_CTX_new());
  std::array<unsigned char, kSignatureBytes> signature{};
  std::size_t length = signature.size();
  if (key == nullptr || EVP_PKEY_get_base_id(key.get()) != EVP_PKEY_ED25519 ||
      EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key.get()) != 1 ||
      EVP_DigestSign(context.get(), signature.data(), &length, text.data(), text.size()) != 1) {
    return {};
  }
  return {reinterpret_cast<const char*>(signature.data()), length};
}

}  // namespace

Result<LogonProof> ProveLogon(const Credentials& credentials,
                              const std::array<std::byte, 32>& challenge,
                              std::int64_t timestamp_ns) {
  // The challenge, then the time as 8 little-endian bytes.
  std::array<std::uint8_t, 40> text{};
  std::memcpy(text.data(), challenge.data(), challenge.size());
  for (std::size_t i = 0; i < 8; ++i) {
    text[32 + i] = static_cast<std::uint8_t>(static_cast<std::uint64_t>(timestamp_ns) >> (8U * i));
  }
  LogonProof proof;
  if (!credentials.private_key.empty()) {
    proof.signature = SignEd25519(credentials.private_key, text);
    if (proof.signature.empty()) {
      return Error(StatusCode::kInvalidArgument, "the private key is not an Ed25519 key in PEM");
    }
    return proof;
  }
  unsigned int length = proof.mac.size();
  HMAC(EVP_sha256(), credentials.api_secret.data(), static_cast<int>(credentials.api_secret.size()),
       text.data(), text.size(), proof.mac.data(), &length);
  return proof;
}

}  // namespace lockstep
