// Tests which access tokens a gateway accepts: one accepted and one rejected token for each rule.
#include "auth/token_table.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "base/time_units.h"
#include "testing/support/token_signer.h"

namespace lockstep {
namespace {

using testing_support::TokenSigner;

constexpr std::int64_t kNowS = 1'800'000'000;
constexpr std::int64_t kNowNs = kNowS * kNsPerSecond;
constexpr char kHeader[] = R"({"alg":"EdDSA","typ":"JWT","kid":"k1"})";

// The claims as the service writes them, with `what` replaced by `instead`.
std::string Claims(const std::string& what = {}, const std::string& instead = {}) {
  std::string text =
      R"({"iss":"lockstep","aud":"lockstep","sub":"alice","sid":"0123456789abcdef","account":10001,)"
      R"("scope":"READ TRADE","iat":1800000000,"nbf":1800000000,"exp":1800000900})";
  if (!what.empty()) {
    text.replace(text.find(what), what.size(), instead);
  }
  return text;
}

class TokenTableTest : public testing::Test {
 protected:
  TokenTableTest() { table_.PutKey(signer_.key()); }

  [[nodiscard]] bool Accepts(const std::string& token, std::int64_t now_ns = kNowNs) const {
    return table_.FindBearer(token, now_ns).has_value();
  }
  static TokenClaims Session(const std::string& session, std::int64_t issued_s = kNowS) {
    return {.user = "alice",
            .session = session,
            .account = AccountId(10'001),
            .permissions = kPermissionRead,
            .issued_s = issued_s,
            .expires_s = issued_s + kTokenLifeS};
  }

  TokenTable table_;
  const TokenSigner signer_{"k1"};
  const std::string session_ = "0123456789abcdef";
};

TEST_F(TokenTableTest, ATokenNamesAccountSessionAndPermissions) {
  const auto bearer = table_.FindBearer(signer_.Sign(kHeader, Claims()), kNowNs);
  ASSERT_TRUE(bearer);
  EXPECT_EQ(bearer->session, session_);
  EXPECT_EQ(bearer->record->account, AccountId(10'001));
  EXPECT_EQ(bearer->record->permissions, kPermissionRead | kPermissionTrade);
  EXPECT_TRUE(bearer->record->IsUsable(kNowNs));
  EXPECT_EQ(table_.Find(session_), bearer->record) << "for connections that look it up again";
  EXPECT_EQ(signer_.Sign(kHeader, Claims()),
            signer_.Sign({.user = "alice",
                          .session = session_,
                          .account = AccountId(10'001),
                          .permissions = kPermissionRead | kPermissionTrade,
                          .issued_s = kNowS,
                          .expires_s = kNowS + 900}))
      << "this is what the service writes";
}

TEST_F(TokenTableTest, OnlyTokensFromTheServiceAreAccepted) {
  const std::string good = signer_.Sign(kHeader, Claims());
  ASSERT_TRUE(Accepts(good));
  const TokenSigner stranger("k1");
  EXPECT_FALSE(Accepts(stranger.Sign(kHeader, Claims()))) << "another key of the same name";
  EXPECT_FALSE(Accepts(TokenSigner("k2").Sign(Session(session_)))) << "an unknown key";
  for (const char* const header :
       {R"({"alg":"none","typ":"JWT","kid":"k1"})", R"({"alg":"none"})",
        R"({"alg":"HS256","typ":"JWT","kid":"k1"})", R"({"alg":"EdDSA","typ":"JWT"})"}) {
    EXPECT_FALSE(Accepts(signer_.Sign(header, Claims()))) << header;
    EXPECT_FALSE(
        Accepts(TokenSigner::Encoded(header) + "." + TokenSigner::Encoded(Claims()) + "."));
  }
  for (const auto& [what, instead] :
       {std::pair(R"("iss":"lockstep")", R"("iss":"other")"),
        std::pair(R"("aud":"lockstep")", R"("aud":"other")"), std::pair(R"("aud":"lockstep",)", ""),
        std::pair(R"("account":10001)", R"("account":0)"),
        std::pair(R"("account":10001)", R"("account":"10001")"),
        std::pair(R"("sid":"0123456789abcdef")", R"("sid":"")"),
        std::pair(R"("exp":1800000900)", R"("exp":"never")")}) {
    EXPECT_FALSE(Accepts(signer_.Sign(kHeader, Claims(what, instead)))) << what;
  }
  // Another account replaces the one that was signed.
  const std::string claims = TokenSigner::Encoded(Claims());
  std::string tampered = good;
  tampered.replace(good.find(claims), claims.size(),
                   TokenSigner::Encoded(Claims("10001", "10002")));
  EXPECT_FALSE(Accepts(tampered));
  for (std::size_t i = 0; i < good.size(); i += 7) {
    std::string changed = good;
    changed[i] = changed[i] == 'A' ? 'B' : 'A';
    EXPECT_FALSE(Accepts(changed)) << i;
  }
  for (const std::string& bad :
       {std::string(), std::string("."), std::string(".."), good + ".", good + "A",
        good.substr(0, good.size() - 1), std::string(100'000, 'A')}) {
    EXPECT_FALSE(Accepts(bad)) << bad.substr(0, 100);
  }
  EXPECT_TRUE(Accepts(good));
}

TEST_F(TokenTableTest, ATokenIsAcceptedOnlyDuringItsLifetime) {
  const std::string token = signer_.Sign(Session(session_));
  EXPECT_FALSE(Accepts(token, kNowNs - 6 * kNsPerSecond)) << "not yet";
  EXPECT_TRUE(Accepts(token, kNowNs - 5 * kNsPerSecond)) << "clocks differ";
  EXPECT_TRUE(Accepts(token, kNowNs + 900 * kNsPerSecond - 1));
  EXPECT_FALSE(Accepts(token, kNowNs + 900 * kNsPerSecond)) << "even if it was accepted before";
}

TEST_F(TokenTableTest, AConnectionStaysOpenWhileTheSessionIsRefreshed) {
  ASSERT_TRUE(Accepts(signer_.Sign(Session(session_))));
  const std::string next = signer_.Sign(Session(session_, kNowS + 800));
  ASSERT_TRUE(Accepts(next, kNowNs + 800 * kNsPerSecond));
  const std::uint64_t generation = table_.generation();
  table_.Expire(kNowNs + 900 * kNsPerSecond);
  EXPECT_NE(table_.Find(session_), nullptr);
  EXPECT_EQ(table_.generation(), generation);
  table_.Expire(kNowNs + 1'700 * kNsPerSecond);
  EXPECT_EQ(table_.Find(session_), nullptr);
  EXPECT_GT(table_.generation(), generation) << "so that connections look it up again";
}

TEST_F(TokenTableTest, TokensOfAnEndedSessionAreRejected) {
  const std::string seen = signer_.Sign(Session(session_));
  const std::string unseen = signer_.Sign(Session("00000000000000aa"));
  const std::string other = signer_.Sign(Session("00000000000000bb"));
  ASSERT_TRUE(Accepts(seen));
  const std::uint64_t generation = table_.generation();
  table_.EndSession(session_, kNowNs + 960 * kNsPerSecond);
  table_.EndSession("00000000000000aa", kNowNs + 960 * kNsPerSecond);
  EXPECT_FALSE(Accepts(seen));
  EXPECT_FALSE(Accepts(unseen));
  EXPECT_FALSE(Accepts(signer_.Sign(Session(session_, kNowS + 1))));
  EXPECT_EQ(table_.Find(session_), nullptr);
  EXPECT_GT(table_.generation(), generation);
  EXPECT_TRUE(Accepts(other));
  table_.Expire(kNowNs + 899 * kNsPerSecond);
  EXPECT_FALSE(Accepts(seen)) << "remembered until the last token has expired";
}

TEST_F(TokenTableTest, KeysOverlapDuringRotation) {
  const TokenSigner next("k2");
  const std::string by_next = next.Sign(Session("00000000000000aa"));
  EXPECT_FALSE(Accepts(by_next)) << "not yet published";
  const std::string by_old = signer_.Sign(Session(session_));
  ASSERT_TRUE(Accepts(by_old));
  table_.PutKey(next.key());
  EXPECT_TRUE(Accepts(by_next));
  EXPECT_TRUE(Accepts(by_old));
  table_.EraseKey("k1");
  EXPECT_TRUE(Accepts(by_next));
  EXPECT_FALSE(Accepts(by_old)) << "withdrawn, although the token was accepted before";
}

TEST_F(TokenTableTest, ReplaceTakesOverKeysAndEndedSessions) {
  const std::string token = signer_.Sign(Session(session_));
  const std::string other = signer_.Sign(Session("00000000000000aa"));
  ASSERT_TRUE(Accepts(token));
  table_.EndSession("00000000000000aa", kNowNs + 960 * kNsPerSecond);
  TokenTable renewed;
  renewed.PutKey(signer_.key());
  table_.Replace(renewed);
  EXPECT_TRUE(Accepts(token));
  EXPECT_NE(table_.Find(session_), nullptr) << "connections stay";
  EXPECT_FALSE(Accepts(other));
  renewed.EndSession(session_, kNowNs + 960 * kNsPerSecond);
  table_.Replace(renewed);
  EXPECT_FALSE(Accepts(token));
  table_.Clear();
  EXPECT_FALSE(Accepts(signer_.Sign(Session("00000000000000cc"))));
}

}  // namespace
}  // namespace lockstep
