#include "services/auth/credentials/foreign_password.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <random>
#include <string>

#include "services/auth/credentials/password.h"

namespace lockstep {
namespace {

constexpr char kOldPassword[] = "pässword 1";
// Written by Django 5.2 and the Python package bcrypt, with low costs.
constexpr std::array kForeignHashes = {
    "$2a$04$rwrsudroYNW2GjJYQmptfuvlOdIkMiKh8mxwThJYGlm.igLLEcGA.",
    "pbkdf2_sha256$1000$hBXJr51aUFfTt0iwRWJ4qN$Alrevg4Myp40NitmDUWNfIhKIbU7IVFgQoqIPvlntec=",
    "pbkdf2_sha1$1000$SJi7JElG4sqIE2Uktn5b74$nng30q4/KOaQ6rP+rW/OeIrUrVU=",
    "argon2$argon2id$v=19$m=1024,t=2,p=8$c095emUyRmNyRFcxRTQzbTFoM3ZURw$0+UmV/"
    "VxQoBoujGEh9ijjQ0Yy8XtO0wv3PcyYoelfDg",
    "$argon2id$v=19$m=1024,t=2,p=8$c095emUyRmNyRFcxRTQzbTFoM3ZURw$0+UmV/"
    "VxQoBoujGEh9ijjQ0Yy8XtO0wv3PcyYoelfDg",
    "bcrypt_sha256$$2b$04$YYviwwL2dzQtk7r84NFTr.R73laGvRsFPLttVNziV58AxA5f.V5oW",
    "bcrypt$$2b$04$kJlbJPW5/arkZAyTIRDwq.hXgaw8POGRpuLbk8RV6ijtyK2KgBN9O",
    "scrypt$256$HPqgQ841ZBAal4kYgYVH9d$8$5$huUM0rKPDpF71UDGOl1EdY2n0yI75YaBLJcb1CC+KGeKjsDUU/"
    "GFGfWtZ427lT6iE1owHvB2xhV8XKT7FikudA=="};

TEST(ForeignPassword, OnlyTheOldPasswordVerifiesAndGetsANewHash) {
  const PasswordHasher hasher({.passes = 2, .memory_bytes = 1 << 20});
  for (const std::string hash : kForeignHashes) {
    EXPECT_TRUE(IsForeignHash(hash) && hasher.Verify(hash, kOldPassword) &&
                hasher.NeedsRehash(hash))
        << hash;
    for (const std::string& wrong :
         {std::string(), std::string("pässword 2"), hash, kOldPassword + std::string(1, '\0')}) {
      EXPECT_FALSE(hasher.Verify(hash, wrong)) << hash;
    }
    for (std::size_t size = 0; size < hash.size() && !hash.contains("argon"); ++size) {
      EXPECT_FALSE(IsForeignHash(hash.substr(0, size))) << hash.substr(0, size);
    }
  }
}

TEST(ForeignPassword, ACostAboveTheLimitIsRefused) {
  const auto with = [](std::string hash, const std::string& from, const std::string& to) {
    return hash.replace(hash.find(from), from.size(), to);
  };
  for (const std::string& hash :
       {with(kForeignHashes[0], "$04$", "$16$"), with(kForeignHashes[1], "1000", "10000001"),
        with(kForeignHashes[3], "m=1024", "m=262145"), with(kForeignHashes[3], "t=2", "t=17"),
        with(kForeignHashes[7], "256", "1048576"), with(kForeignHashes[7], "$5$", "$17$")}) {
    EXPECT_FALSE(IsForeignHash(hash)) << hash;
  }
}

TEST(ForeignPassword, NoDamagedHashAcceptsAnotherPassword) {
  std::mt19937 random(1);
  for (int round = 0; round < 1'000; ++round) {
    std::string hash = kForeignHashes[random() % kForeignHashes.size()];
    hash.replace(random() % hash.size(), random() % 3, random() % 3, "$,=a*"[random() % 5]);
    EXPECT_FALSE(VerifyForeignHash(hash, "")) << hash;
  }
}

}  // namespace
}  // namespace lockstep
