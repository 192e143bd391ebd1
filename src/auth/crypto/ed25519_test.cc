#include "auth/crypto/ed25519.h"

#include <gtest/gtest.h>

#include <span>
#include <string>

#include "base/hex.h"

namespace lockstep {
namespace {

// RFC 8032, 7.1, test 2: the message is the byte 0x72.
constexpr char kPublicKey[] = "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c";
constexpr char kSignature[] =
    "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
    "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00";

Ed25519PublicKey Key() {
  Ed25519PublicKey key;
  EXPECT_TRUE(HexDecode(kPublicKey, key));
  return key;
}

TEST(Ed25519, MatchesTheRfcAndDetectsEveryFlippedBit) {
  Ed25519Signature signature;
  ASSERT_TRUE(HexDecode(kSignature, signature));
  const std::string message = "r";
  const auto bytes = std::as_bytes(std::span(message));
  EXPECT_TRUE(VerifyEd25519(Key(), bytes, signature));
  EXPECT_FALSE(VerifyEd25519(Key(), bytes.first(0), signature));
  for (std::size_t bit = 0; bit < signature.size() * 8; ++bit) {
    Ed25519Signature wrong = signature;
    wrong[bit / 8] ^= static_cast<std::byte>(1U << (bit % 8));
    ASSERT_FALSE(VerifyEd25519(Key(), bytes, wrong)) << bit;
  }
}

TEST(Ed25519, ReadsKeysAsOpensslWritesThem) {
  const std::string pem = Ed25519PublicKeyText(Key());
  EXPECT_EQ(pem,
            "-----BEGIN PUBLIC KEY-----\n"
            "MCowBQYDK2VwAyEAPUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0Zgw=\n"
            "-----END PUBLIC KEY-----\n");
  EXPECT_EQ(ParseEd25519PublicKey(pem), Key());
  EXPECT_EQ(ParseEd25519PublicKey("MCowBQYDK2VwAyEAPUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0Zgw="),
            Key());
}

TEST(Ed25519, RejectsInvalidKeys) {
  EXPECT_FALSE(ParseEd25519PublicKey(""));
  EXPECT_FALSE(ParseEd25519PublicKey("-----BEGIN PUBLIC KEY-----\nMCow"));
  EXPECT_FALSE(ParseEd25519PublicKey("MCowBQYDK2VwAyEAPUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0"));
  // The neutral element: anybody could sign for this key.
  Ed25519PublicKey neutral{};
  neutral[0] = std::byte{1};
  EXPECT_FALSE(ParseEd25519PublicKey(Ed25519PublicKeyText(neutral)));
}

}  // namespace
}  // namespace lockstep
