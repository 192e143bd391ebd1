// The gateway verifies a logon that the client has signed with Ed25519.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "auth/crypto/ed25519.h"
#include "auth/key_store.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "client/credentials.h"
#include "client/logon_proof.h"
#include "gateway/authenticator.h"

namespace lockstep::testing_system {
namespace {

// The example key from RFC 8410, section 10.
constexpr std::string_view kPrivateKey =
    "-----BEGIN PRIVATE KEY-----\n"
    "MC4CAQAwBQYDK2VwBCIEINTuctv5E1hK1bbY8fdp+K06/nwoy/HU++CXqI9EdVhC\n"
    "-----END PRIVATE KEY-----\n";
constexpr std::string_view kPublicKey =
    "MCowBQYDK2VwAyEAGb9ECWmEzf6FQbrBZ9w7lshQhqowtrbLDFw4rXAxZuE=";
constexpr std::int64_t kNowNs = 1'700'000'000'000'000'000;

// The API key "signs" has the public key above; "codes" has the HMAC secret "secret".
class TwoKeys final : public KeyStore {
 public:
  TwoKeys() {
    auto signs = std::make_shared<KeyRecord>(AccountId(1), kPermissionTrade, true, "nobody has it");
    signs->ed25519 = std::make_unique<const Ed25519PublicKey>(*ParseEd25519PublicKey(kPublicKey));
    signs_ = signs;
  }
  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override {
    return api_key == "signs" ? signs_ : api_key == "codes" ? codes_ : nullptr;
  }
  [[nodiscard]] std::uint64_t generation() const override { return 1; }

 private:
  std::shared_ptr<const KeyRecord> signs_;
  std::shared_ptr<const KeyRecord> codes_ =
      std::make_shared<const KeyRecord>(AccountId(2), kPermissionTrade, true, "secret");
};

class Ed25519LogonTest : public ::testing::Test {
 protected:
  [[nodiscard]] LogonResult LogOn(std::string_view api_key, const Credentials& credentials,
                                  const LogonChallenge& signed_challenge) const {
    const auto proof = ProveLogon(credentials, signed_challenge, kNowNs);
    EXPECT_TRUE(proof) << proof.error().message();
    LogonClaim claim{.api_key = api_key,
                     .timestamp_ns = kNowNs,
                     .mac = {},
                     .peer = "127.0.0.1",
                     .signature = proof->signature};
    std::ranges::copy(std::as_bytes(std::span(proof->mac)), claim.mac.begin());
    std::shared_ptr<const KeyRecord> key;
    return authenticator_.Verify(claim, challenge_, kNowNs, key);
  }

  const Credentials signer_{
      .api_key = "", .api_secret = "", .private_key = std::string(kPrivateKey)};
  const Credentials coder_{.api_key = "", .api_secret = "secret"};
  const LogonChallenge challenge_ = NewChallenge();
  const TwoKeys keys_;
  const Authenticator authenticator_{keys_, 5'000'000'000};
};

TEST_F(Ed25519LogonTest, EachKeyAcceptsOnlyItsOwnSignatureType) {
  EXPECT_EQ(LogOn("signs", signer_, challenge_), LogonResult::kAccepted);
  EXPECT_EQ(LogOn("codes", coder_, challenge_), LogonResult::kAccepted);
  EXPECT_EQ(LogOn("signs", coder_, challenge_), LogonResult::kBadCredentials);
  EXPECT_EQ(LogOn("codes", signer_, challenge_), LogonResult::kBadCredentials);
  EXPECT_EQ(LogOn("nobody", signer_, challenge_), LogonResult::kBadCredentials);
}

TEST_F(Ed25519LogonTest, SignatureIsInvalidOnAnotherConnection) {
  EXPECT_EQ(LogOn("signs", signer_, NewChallenge()), LogonResult::kBadCredentials);
}

TEST_F(Ed25519LogonTest, MalformedPrivateKeyIsReportedBeforeUse) {
  const Credentials wrong{.api_key = "", .api_secret = "", .private_key = "no PEM"};
  EXPECT_EQ(ProveLogon(wrong, challenge_, kNowNs).error().code(), StatusCode::kInvalidArgument);
}

}  // namespace
}  // namespace lockstep::testing_system
