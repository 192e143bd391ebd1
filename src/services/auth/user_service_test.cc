#include "services/auth/user_service.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <time.h>

#include <cstddef>
#include <cstdint>
#include <ctime>
#include <string>
#include <thread>
#include <vector>

#include "base/time_units.h"
#include "services/auth/auth_error.h"
#include "services/auth/service_fixture_for_test.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr int kWrongLogin = -9103;
constexpr int kCodeNeeded = -9104;
constexpr int kWrongCode = -9105;
constexpr int kNotLoggedIn = -9106;
constexpr int kTooManyAttempts = -9107;

class UserServiceTest : public ServiceTest {
 protected:
  [[nodiscard]] LoggedIn Who(const Tokens& tokens) {
    const auto who = users().Authenticate(tokens.access_token);
    EXPECT_TRUE(who);
    return who.value_or(LoggedIn());
  }
};

// Count the argon2id runs instead of measuring time: they take nearly all of the time.
TEST_F(UserServiceTest, AnUnknownNameAndAWrongPasswordTakeTheSameWork) {
  Register();
  const auto runs_of = [&](const std::string& name) {
    const std::uint64_t before = users().hasher().runs();
    EXPECT_EQ(Code(users().LogIn(caller_, name, "a wrong password", "")), -9103);
    return users().hasher().runs() - before;
  };
  EXPECT_EQ(runs_of("alice"), 1U);
  EXPECT_EQ(runs_of("nobody"), 1U);
  ASSERT_TRUE(users().SetDisabled(caller_, "alice", true));
  EXPECT_EQ(runs_of("alice"), 1U);
}

TEST_F(UserServiceTest, AUserRegistersOnceAndGetsAnAccount) {
  const auto alice = users().Register(caller_, "Alice", kPassword);
  ASSERT_TRUE(alice);
  EXPECT_EQ(alice->name, "alice");
  ASSERT_EQ(alice->accounts.size(), 1U);
  EXPECT_EQ(alice->accounts[0].id, 10'001U);
  EXPECT_EQ(users().Register(caller_, "bob", kPassword)->accounts[0].id, 10'002U);
  EXPECT_EQ(Code(users().Register(caller_, "ALICE", kPassword)), -9102);
}

TEST_F(UserServiceTest, RejectsAnInvalidNameOrPassword) {
  for (const char* name : {"", "ab", "a b c", "al/ice", "\xC3\xA4rger"}) {
    EXPECT_EQ(Code(users().Register(caller_, name, kPassword)), -9101) << name;
  }
  EXPECT_EQ(Code(users().Register(caller_, "alice", "elevenbytes")), -9101);
  EXPECT_EQ(Code(users().Register(caller_, "alice", "hello alice 123")), -9101);
  EXPECT_EQ(Code(users().Register(caller_, "alice", std::string(1'025, 'x'))), -9101);
  EXPECT_EQ(Code(users().Register(caller_, "alice", "twelve bytes")), 0);
}

TEST_F(UserServiceTest, RegistrationCanBeClosed) {
  settings_.registration_is_open = false;
  Open();
  EXPECT_EQ(Code(users().Register(caller_, "alice", kPassword)), -9108);
  EXPECT_EQ(Code(users().Create(caller_, "alice", kPassword, false)), 0);
  EXPECT_FALSE(LogIn().access_token.empty());
}

TEST_F(UserServiceTest, UnknownNameAndWrongPasswordGetTheSameResponse) {
  Register();
  const auto wrong = users().LogIn(caller_, "alice", "wrong password", "");
  const auto unknown = users().LogIn(caller_, "nobody", "wrong password", "");
  const auto no_name = users().LogIn(caller_, "no name at all", "wrong password", "");
  ASSERT_FALSE(wrong);
  ASSERT_FALSE(unknown);
  ASSERT_FALSE(no_name);
  EXPECT_EQ(AuthErrorJson(wrong.error()), AuthErrorJson(unknown.error()));
  EXPECT_EQ(AuthErrorJson(wrong.error()), AuthErrorJson(no_name.error()));
  EXPECT_EQ(wrong.error().code, kWrongLogin);
}

TEST_F(UserServiceTest, UnknownNameAndWrongPasswordTakeTheSameTime) {
  // One hash is expensive enough to dominate: without it, the response would be ten times as fast.
  settings_.password_cost = {.passes = 1, .memory_bytes = std::size_t{16} << 20U};
  settings_.attempts.by_address_per_minute = 1'000;
  settings_.attempts.by_name_per_minute = 1'000;
  Open();
  Register();
  const auto time = [&](const std::string& name) {
    timespec before{};
    timespec after{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &before);
    for (int i = 0; i < 5; ++i) {
      EXPECT_EQ(Code(users().LogIn(caller_, name, "wrong password", "")), kWrongLogin);
    }
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &after);
    return static_cast<double>(after.tv_sec - before.tv_sec) +
           static_cast<double>(after.tv_nsec - before.tv_nsec) * 1e-9;
  };
  const double known = time("alice");
  const double unknown = time("nobody");
  EXPECT_LT(known, 5 * unknown);
  EXPECT_LT(unknown, 5 * known);
}

TEST_F(UserServiceTest, TokensExpireAfter15MinutesOrWithTheirSession) {
  Register();
  const Tokens tokens = LogIn();
  EXPECT_EQ(Who(tokens).user.name, "alice");
  std::string forged = tokens.access_token;
  forged[forged.size() / 2] = forged[forged.size() / 2] == 'A' ? 'B' : 'A';
  EXPECT_EQ(Code(users().Authenticate(forged)), kNotLoggedIn);
  EXPECT_EQ(Code(users().Authenticate("")), kNotLoggedIn);
  clock_.AdvanceNs(899 * kNsPerSecond);
  EXPECT_EQ(Code(users().Authenticate(tokens.access_token)), 0);
  clock_.AdvanceNs(1 * kNsPerSecond);
  EXPECT_EQ(Code(users().Authenticate(tokens.access_token)), kNotLoggedIn);
  const auto next = users().Refresh(caller_, tokens.refresh_token);
  ASSERT_TRUE(next);
  const LoggedIn who = Who(*next);
  EXPECT_EQ(Code(users().EndSession(caller_, "alice", who.session)), 0);
  EXPECT_EQ(Code(users().Authenticate(next->access_token)), kNotLoggedIn);
  EXPECT_EQ(Code(users().Refresh(caller_, next->refresh_token)), kNotLoggedIn);
  EXPECT_EQ(Code(users().EndSession(caller_, "alice", who.session)), -9109);
}

TEST_F(UserServiceTest, ASpentRefreshTokenEndsTheSession) {
  Register();
  const Tokens first = LogIn();
  const Tokens other = LogIn();
  const auto second = users().Refresh(caller_, first.refresh_token);
  ASSERT_TRUE(second);
  EXPECT_EQ(Code(users().Refresh(caller_, first.refresh_token)), kNotLoggedIn);
  EXPECT_EQ(Code(users().Refresh(caller_, second->refresh_token)), kNotLoggedIn);
  EXPECT_EQ(Code(users().Authenticate(second->access_token)), kNotLoggedIn);
  EXPECT_EQ(Code(users().Authenticate(other.access_token)), 0);
  EXPECT_THAT(Log(), HasSubstr("a refresh token was reused"));
}

TEST_F(UserServiceTest, ASessionEndsAfterAMonthWithoutUse) {
  Register();
  Tokens tokens = LogIn();
  for (int i = 0; i < 3; ++i) {
    clock_.AdvanceNs(29 * 86'400 * kNsPerSecond);
    const auto next = users().Refresh(caller_, tokens.refresh_token);
    ASSERT_TRUE(next);
    tokens = *next;
  }
  clock_.AdvanceNs(31 * 86'400 * kNsPerSecond);
  EXPECT_EQ(Code(users().Refresh(caller_, tokens.refresh_token)), kNotLoggedIn);
}

TEST_F(UserServiceTest, TheLeastRecentlyUsedSessionIsEvicted) {
  Register();
  settings_.attempts.by_name_per_minute = 100;
  Open();
  const Tokens first = LogIn();
  for (std::size_t i = 0; i < UserService::kMaxSessions; ++i) {
    clock_.AdvanceNs(kNsPerSecond);
    static_cast<void>(LogIn());
  }
  EXPECT_EQ(Code(users().Authenticate(first.access_token)), kNotLoggedIn);
  EXPECT_EQ(users().Find("alice")->sessions.size(), UserService::kMaxSessions);
}

TEST_F(UserServiceTest, PasswordAttemptsAreLimitedByNameAndByAddress) {
  Register();
  Register("bob");
  for (int i = 0; i < 10; ++i) {
    EXPECT_EQ(Code(users().LogIn(caller_, "alice", "wrong password", "")), kWrongLogin);
  }
  const auto refused = users().LogIn(caller_, "alice", kPassword, "");
  ASSERT_EQ(Code(refused), kTooManyAttempts);
  EXPECT_GT(refused.error().retry_after_s, 0U);
  EXPECT_LE(refused.error().retry_after_s, 60U);
  EXPECT_FALSE(LogIn("bob").access_token.empty());
  for (int i = 0; i < 30; ++i) {
    EXPECT_NE(Code(users().LogIn(caller_, "user" + std::to_string(i), "wrong password", "")), 0);
  }
  EXPECT_EQ(Code(users().LogIn(caller_, "bob", kPassword, "")), kTooManyAttempts);
  caller_.peer = "192.0.2.2";
  EXPECT_FALSE(LogIn("bob").access_token.empty());
  clock_.AdvanceNs(60 * kNsPerSecond);
  EXPECT_FALSE(LogIn("alice").access_token.empty());
}

TEST_F(UserServiceTest, ANameIsLimitedToSixtyAttemptsPerHour) {
  Register();
  for (int i = 0; i < 60; ++i) {
    ASSERT_EQ(Code(users().LogIn(caller_, "alice", "wrong password", "")), kWrongLogin) << i;
    clock_.AdvanceNs(10 * kNsPerSecond);
  }
  clock_.AdvanceNs(60 * kNsPerSecond);
  const auto refused = users().LogIn(caller_, "alice", kPassword, "");
  ASSERT_EQ(Code(refused), kTooManyAttempts);
  EXPECT_GT(refused.error().retry_after_s, 60U);
  EXPECT_LE(refused.error().retry_after_s, 3'600U);
  clock_.AdvanceNs(3'600 * kNsPerSecond);
  EXPECT_FALSE(LogIn().access_token.empty());
}

TEST_F(UserServiceTest, StrangersShareALimitThatSparesTheAddressesOfEarlierLogins) {
  Register();
  caller_.peer = "2001:db8::1";
  ASSERT_TRUE(users().EndSession(caller_, "alice", Who(LogIn()).session));
  Open();
  const auto guesses_from = [&](int address) {
    caller_.peer = "198.51.100." + std::to_string(address);
    int checked = 0;
    for (int i = 0; i < 20; ++i) {
      checked += Code(users().LogIn(caller_, "alice", "wrong password", "")) == kWrongLogin ? 1 : 0;
    }
    return checked;
  };
  int checked = guesses_from(0);
  caller_.peer = "192.0.2.9";
  EXPECT_FALSE(LogIn().access_token.empty()) << "one stranger does not block a new address";
  for (int address = 1; address < 50; ++address) {
    clock_.AdvanceNs(20 * kNsPerSecond);
    checked += guesses_from(address);
  }
  EXPECT_EQ(checked + 1, 180);
  caller_.peer = "192.0.2.10";
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", kPassword, "")), kTooManyAttempts);
  caller_.peer = "2001:db8::2";
  EXPECT_FALSE(LogIn().access_token.empty());
}

TEST_F(UserServiceTest, AThiefWithThePasswordGetsFewCodesAndDoesNotBlockTheUser) {
  Register();
  const LoggedIn who = Who(LogIn());
  const std::string secret = users().OfferTotp(caller_, who, kPassword).value();
  ASSERT_TRUE(users().ConfirmTotp(caller_, who, CodeOf(secret)));
  clock_.AdvanceNs(60 * kNsPerSecond);
  for (int i = 0; i < 20; ++i) {
    const Caller thief{.by = "HTTP", .peer = "198.51.100." + std::to_string(i)};
    EXPECT_EQ(Code(users().LogIn(thief, "alice", kPassword, "wrong")),
              i < 10 ? kWrongCode : kTooManyAttempts);
  }
  EXPECT_FALSE(LogIn("alice", CodeOf(secret)).access_token.empty());
}

TEST_F(UserServiceTest, AnAddressIsLimitedToTwentyRegistrationsPerHour) {
  for (int i = 0; i < 20; ++i) {
    Register("user" + std::to_string(i));
  }
  const auto refused = users().Register(caller_, "another", kPassword);
  ASSERT_EQ(Code(refused), kTooManyAttempts);
  EXPECT_GT(refused.error().retry_after_s, 0U);
  caller_.peer = "192.0.2.2";
  Register("neighbour");
  caller_.peer = "192.0.2.1";
  clock_.AdvanceNs(3'600 * kNsPerSecond);
  Register("another");
}

// Otherwise an attacker could try every possible code within a day.
TEST_F(UserServiceTest, WrongCodesAreLimitedInEveryOperation) {
  Register();
  const LoggedIn who = Who(LogIn());
  const std::string secret = users().OfferTotp(caller_, who, kPassword).value();
  clock_.AdvanceNs(60 * kNsPerSecond);
  const auto wrong = [&] { return CodeOf(secret) == "000000" ? "000001" : "000000"; };
  for (int i = 0; i < 10; ++i) {
    ASSERT_EQ(Code(users().ConfirmTotp(caller_, who, wrong())), kWrongCode) << i;
  }
  EXPECT_EQ(Code(users().ConfirmTotp(caller_, who, CodeOf(secret))), kTooManyAttempts);
  clock_.AdvanceNs(60 * kNsPerSecond);
  ASSERT_EQ(Code(users().ConfirmTotp(caller_, who, CodeOf(secret))), 0);

  clock_.AdvanceNs(60 * kNsPerSecond);
  const auto create = [&](const std::string& code) {
    return Code(keys().Create(caller_, "alice", {}, "", code));
  };
  for (int i = 0; i < 10; ++i) {
    ASSERT_EQ(create(wrong()), kWrongCode) << i;
  }
  EXPECT_EQ(create(CodeOf(secret)), kTooManyAttempts);
  clock_.AdvanceNs(60 * kNsPerSecond);
  EXPECT_EQ(create(CodeOf(secret)), 0);
}

TEST_F(UserServiceTest, ANewPasswordEndsAllOtherSessions) {
  Register();
  const Tokens here = LogIn();
  const Tokens there = LogIn();
  const LoggedIn who = Who(here);
  EXPECT_EQ(Code(users().ChangePassword(caller_, who, "wrong password", "another password", "")),
            kWrongLogin);
  EXPECT_EQ(Code(users().ChangePassword(caller_, who, kPassword, "short", "")), -9101);
  EXPECT_EQ(Code(users().Authenticate(there.access_token)), 0);
  EXPECT_EQ(Code(users().ChangePassword(caller_, who, kPassword, "another password", "")), 0);
  EXPECT_EQ(Code(users().Authenticate(here.access_token)), 0);
  EXPECT_EQ(Code(users().Authenticate(there.access_token)), kNotLoggedIn);
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", kPassword, "")), kWrongLogin);
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", "another password", "")), 0);
}

TEST_F(UserServiceTest, ASecondFactorIsRequiredOnceConfirmed) {
  Register();
  const LoggedIn who = Who(LogIn());
  EXPECT_EQ(Code(users().ConfirmTotp(caller_, who, "123456")), -9111) << "nothing was offered";
  EXPECT_EQ(Code(users().OfferTotp(caller_, who, "wrong password")), kWrongLogin);
  const std::string secret = users().OfferTotp(caller_, who, kPassword).value();
  EXPECT_FALSE(LogIn().access_token.empty()) << "not confirmed yet";
  const std::string good = CodeOf(secret);
  EXPECT_EQ(Code(users().ConfirmTotp(caller_, who, good == "000000" ? "000001" : "000000")),
            kWrongCode);
  const auto codes = users().ConfirmTotp(caller_, who, good);
  ASSERT_TRUE(codes);
  EXPECT_EQ(codes->size(), 10U);
  const auto log_in = [&](const std::string& code) {
    return Code(users().LogIn(caller_, "alice", kPassword, code));
  };
  EXPECT_EQ(log_in(""), kCodeNeeded);
  EXPECT_EQ(log_in(good), kWrongCode) << "it was used to confirm";
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", "wrong password", "")), kWrongLogin)
      << "without the password, the answer must not mention codes";
  clock_.AdvanceNs(60 * kNsPerSecond);
  EXPECT_EQ(log_in(CodeOf(secret)), 0);
  EXPECT_EQ(log_in(CodeOf(secret)), kWrongCode);
  EXPECT_EQ(log_in(codes->at(3)), 0);
  EXPECT_EQ(log_in(codes->at(3)), kWrongCode) << "a recovery code works only once";
  EXPECT_EQ(Code(users().OfferTotp(caller_, who, kPassword)), -9111) << "the user already has one";
  EXPECT_EQ(Code(users().RemoveTotp(caller_, who, kPassword, "000000")), kWrongCode);
  EXPECT_EQ(Code(users().RemoveTotp(caller_, who, kPassword, codes->at(4))), 0);
  EXPECT_EQ(log_in(""), 0);
}

TEST_F(UserServiceTest, ADisabledUserIsLockedOutImmediately) {
  Register();
  const Tokens tokens = LogIn();
  EXPECT_EQ(Code(users().SetDisabled(caller_, "alice", true)), 0);
  EXPECT_EQ(Code(users().Authenticate(tokens.access_token)), kNotLoggedIn);
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", kPassword, "")), -9108);
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", "wrong password", "")), kWrongLogin);
  EXPECT_EQ(Code(users().SetDisabled(caller_, "alice", false)), 0);
  EXPECT_FALSE(LogIn().access_token.empty());
  EXPECT_EQ(Code(users().SetDisabled(caller_, "nobody", true)), -9109);
}

TEST_F(UserServiceTest, TheLogHasEveryActionAndNoSecret) {
  Register();
  const Tokens tokens = LogIn();
  EXPECT_EQ(Code(users().LogIn(caller_, "alice", "not the password", "")), kWrongLogin);
  const std::string secret = users().OfferTotp(caller_, Who(tokens), kPassword).value();
  const std::string log = Log();
  for (const char* action : {"REGISTER", "LOG_IN", "OFFER_TOTP"}) {
    EXPECT_THAT(log, HasSubstr(std::string("\"act\":\"") + action + '"'));
  }
  EXPECT_THAT(log, HasSubstr(R"("kind":"REFUSED","by":"HTTP","peer":"192.0.2.1","user":"alice")"));
  for (const std::string& hidden : {std::string(kPassword), std::string("not the password"), secret,
                                    tokens.access_token, tokens.refresh_token}) {
    EXPECT_THAT(log, Not(HasSubstr(hidden)));
  }
}

TEST_F(UserServiceTest, ConcurrentRegistrationsLoseNothing) {
  constexpr int kThreads = 4;
  constexpr int kEach = 10;
  settings_.attempts.registrations_per_hour = 1'000;
  Open();
  std::vector<std::thread> threads;
  threads.reserve(kThreads);
  for (int t = 0; t < kThreads; ++t) {
    threads.emplace_back([this, t] {
      for (int i = 0; i < kEach; ++i) {
        EXPECT_TRUE(users().Register(caller_, "user" + std::to_string(t) + "." + std::to_string(i),
                                     kPassword));
      }
    });
  }
  for (std::thread& thread : threads) {
    thread.join();
  }
  EXPECT_EQ(users().Create(caller_, "last", kPassword, false)->accounts[0].id,
            10'001U + kThreads * kEach)
      << "each number was assigned once";
}

}  // namespace
}  // namespace lockstep
