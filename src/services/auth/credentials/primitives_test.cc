// Tests TOTP codes and password hashes against their standards.
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "services/auth/credentials/password.h"
#include "services/auth/credentials/totp.h"

namespace lockstep {
namespace {

constexpr PasswordCost kCheap{.passes = 1, .memory_bytes = 8'192};

std::span<const std::byte> Bytes(std::string_view text) { return std::as_bytes(std::span(text)); }

// RFC 6238, appendix B, SHA-1. Its codes have 8 digits; these are the last 6.
TEST(Totp, MatchesTheRfc) {
  const auto secret = Bytes("12345678901234567890");
  EXPECT_EQ(TotpCode(secret, 59), "287082");
  EXPECT_EQ(TotpCode(secret, 1'111'111'109), "081804");
  EXPECT_EQ(TotpCode(secret, 1'111'111'111), "050471");
  EXPECT_EQ(TotpCode(secret, 1'234'567'890), "005924");
  EXPECT_EQ(TotpCode(secret, 20'000'000'000), "353130");
}

TEST(Totp, ACodeIsValidForThreeStepsAndWorksOnce) {
  const auto secret = Bytes("12345678901234567890");
  const std::int64_t now = 1'234'567'890;
  const std::int64_t step = now / 30;
  const std::string code = TotpCode(secret, now);
  for (const std::int64_t seconds : {now - 30, now, now + 30}) {
    EXPECT_EQ(FindTotpStep(secret, code, seconds, 0), step);
  }
  EXPECT_FALSE(FindTotpStep(secret, code, now + 60, 0));
  EXPECT_FALSE(FindTotpStep(secret, code, now - 60, 0));
  EXPECT_FALSE(FindTotpStep(secret, code, now, step)) << "it has been used";
  EXPECT_FALSE(FindTotpStep(secret, code.substr(1), now, 0));
  EXPECT_FALSE(FindTotpStep(secret, "", now, 0));
}

TEST(Totp, SecretsAreShownInBase32) {
  EXPECT_EQ(Base32Encode(Bytes("foobar")), "MZXW6YTBOI");  // RFC 4648, without padding
  EXPECT_EQ(Base32Encode(Bytes("fooba")), "MZXW6YTB");
  EXPECT_EQ(Base32Encode({}), "");
}

TEST(PasswordHasher, StoresItsParametersAndDetectsOldOnes) {
  const PasswordHasher hasher(kCheap);
  const std::string hash = hasher.Hash("correct horse battery");
  EXPECT_TRUE(hash.starts_with("$argon2id$v=19$m=8,t=1,p=1$")) << hash;
  EXPECT_NE(hasher.Hash("correct horse battery"), hash) << "each has its own salt";
  EXPECT_TRUE(hasher.Verify(hash, "correct horse battery"));
  EXPECT_FALSE(hasher.Verify(hash, "Correct horse battery"));
  EXPECT_FALSE(hasher.NeedsRehash(hash));
  const PasswordHasher costlier({.passes = 2, .memory_bytes = 16'384});
  EXPECT_TRUE(costlier.Verify(hash, "correct horse battery"));
  EXPECT_TRUE(costlier.NeedsRehash(hash));
}

TEST(PasswordHasher, OutOfMemoryIsNotReportedAsAWrongPassword) {
  const PasswordHasher hasher(kCheap);
  const std::string hash = hasher.Hash("a password");
  EXPECT_TRUE(hasher.Verify(hash, "a password"));
  // Reserve the memory that an exception needs.
  EXPECT_THROW(throw std::bad_alloc(), std::bad_alloc);
  rlimit before{};
  ASSERT_EQ(getrlimit(RLIMIT_AS, &before), 0);
  const rlimit none = {0, before.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_AS, &none), 0);  // memory that is already mapped stays usable
  bool is_out_of_memory = false;
  try {
    static_cast<void>(hasher.Verify(hash, "a password"));
  } catch (const std::bad_alloc&) {
    is_out_of_memory = true;
  }
  ASSERT_EQ(setrlimit(RLIMIT_AS, &before), 0);
  EXPECT_TRUE(is_out_of_memory);
  EXPECT_TRUE(hasher.Verify(hash, "a password"));
}

TEST(PasswordHasher, AnUnknownUserNeverVerifies) {
  const PasswordHasher hasher(kCheap);
  EXPECT_FALSE(hasher.Verify("", ""));
  EXPECT_FALSE(hasher.Verify("", "correct horse battery"));
}

}  // namespace
}  // namespace lockstep
