// Users, keys and the key feed with real processes: an Auth service, and exchanges that use its
// keys while it runs, is slow, fails or returns.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <memory>
#include <string>
#include <vector>

#include "client/rest/spot_api.h"
#include "lockstep/client.h"
#include "testing/support/auth_user.h"
#include "testing/support/await_account.h"
#include "testing/system/auth_fixture.h"
#include "testing/system/sdk_order.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

TEST_F(AuthTest, RegisterTradeAndRevoke) {
  ASSERT_NO_FATAL_FAILURE(StartBoth());
  ASSERT_NO_FATAL_FAILURE(ExpectKeyLifecycle(auth_address_));
  EXPECT_EQ(auth_->Terminate().value_or(-1), 0);
  EXPECT_EQ(exchange_->Terminate().value_or(-1), 0);
}

TEST_F(AuthTest, TradingContinuesWithoutTheServiceAndAcrossARestart) {
  ASSERT_NO_FATAL_FAILURE(StartBoth());
  AuthUser alice(auth_address_);
  const auto [kept, revoked] = TwoKeys(alice);
  ASSERT_EQ(Trade(revoked), "");
  alice.Revoke(revoked);
  AwaitRejection(revoked);
  auth_->Kill();
  EXPECT_EQ(Trade(kept), "");
  exchange_->Kill();
  ASSERT_NO_FATAL_FAILURE(StartTrading());
  EXPECT_EQ(Trade(kept), "");
  EXPECT_EQ(Trade(revoked), kKeyRejected);
  // A command-line revocation while the service is stopped takes effect when the service restarts.
  EXPECT_EQ(RunLockstep({"auth", "key", "revoke", kept.api_key, "--data", AuthData()}).exit_code,
            0);
  EXPECT_EQ(Trade(kept), "");
  ASSERT_NO_FATAL_FAILURE(StartAuth());
  AwaitRejection(kept);
}

TEST_F(AuthTest, WrongFeedSecretGetsNoKeys) {
  ASSERT_NO_FATAL_FAILURE(StartAuth());
  AuthUser alice(auth_address_);
  alice.RegisterAndLogIn("alice");
  const Credentials key = alice.CreateKey();
  secret_ = directory() + "/other.secret";
  ASSERT_EQ(RunLockstep({"auth", "feed-secret", secret_}).exit_code, 0);
  ASSERT_NO_FATAL_FAILURE(StartTrading());
  EXPECT_EQ(Trade(key), kKeyRejected);
  EXPECT_EQ(HttpGet(auth_address_, "/auth/v1/feed?question=AAAA").status, 403);
}

TEST_F(AuthTest, EmbeddedServiceIssuesAndRevokesKeys) {
  exchange_ = StartExchange({"--auth"});
  ASSERT_NE(exchange_, nullptr);
  ASSERT_NO_FATAL_FAILURE(ExpectKeyLifecycle(exchange_->http_address()));
  EXPECT_EQ(exchange_->Terminate().value_or(-1), 0);
}

TEST_F(AuthTest, EmbeddedServiceChangesTakeEffectBeforeTheResponse) {
  exchange_ = StartExchange({"--auth"});
  ASSERT_NE(exchange_, nullptr);
  for (const std::string name : {"alice", "bob", "carol"}) {
    AuthUser user(exchange_->http_address());
    const Finished funded = Deposit(user.RegisterAndLogIn(name));
    EXPECT_EQ(funded.exit_code, 0) << funded.output;
    const Credentials key = user.CreateKey();
    EXPECT_EQ(Trade(key), "");
    user.Revoke(key);
    EXPECT_EQ(Trade(key), kKeyRejected);
  }
}

TEST_F(AuthTest, SdkTradesWithAUserHeldPrivateKey) {
  exchange_ = StartExchange({"--auth"});
  ASSERT_NE(exchange_, nullptr);
  AuthUser alice(exchange_->http_address());
  const std::string account = alice.RegisterAndLogIn("alice");
  // The example key from RFC 8410, section 10.
  const std::string key =
      alice.Send("POST", "key",
                 R"({"permissions":["READ","TRADE"],"publicKey":"-----BEGIN PUBLIC KEY-----\n)"
                 R"(MCowBQYDK2VwAyEAGb9ECWmEzf6FQbrBZ9w7lshQhqowtrbLDFw4rXAxZuE=\n)"
                 R"(-----END PUBLIC KEY-----\n"})");
  ASSERT_NO_FATAL_FAILURE(Fund(account));
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(1));
  for (const auto transport : {sdk::Transport::kBinary, sdk::Transport::kWebSocket}) {
    sdk::ClientOptions options;
    options.nodes = {{.sbe = exchange_->sbe_address(), .rest = exchange_->http_address()}};
    options.transport = transport;
    options.api_key = JsonMember(key, "apiKey");
    options.private_key =
        "-----BEGIN PRIVATE KEY-----\n"
        "MC4CAQAwBQYDK2VwBCIEINTuctv5E1hK1bbY8fdp+K06/nwoy/HU++CXqI9EdVhC\n"
        "-----END PRIVATE KEY-----\n";
    EXPECT_EQ(PlaceWithSdk(options), "");
  }
}

// Replacing the master key of a running service would leave records that cannot be decrypted.
TEST_F(AuthTest, MasterKeyCannotBeRotatedWhileTheEmbeddedServiceRuns) {
  exchange_ = StartExchange({"--auth"});
  ASSERT_NE(exchange_, nullptr);
  AuthUser(exchange_->http_address()).RegisterAndLogIn("alice");
  const std::vector<std::string> rotate = {"auth", "--data", data() + "/auth", "rotate-master-key"};
  const Finished refused = RunLockstep(rotate);
  EXPECT_EQ(refused.exit_code, 1);
  EXPECT_THAT(refused.output, HasSubstr("another process uses this directory"));
  AuthUser(exchange_->http_address()).RegisterAndLogIn("bob");
  EXPECT_EQ(exchange_->Terminate().value_or(-1), 0);
  EXPECT_EQ(RunLockstep(rotate).exit_code, 0);
}

TEST_F(AuthTest, BinaryGatewayAcceptsKeysOnlyFromAllowedAddresses) {
  exchange_ = StartExchange({"--auth"});
  ASSERT_NE(exchange_, nullptr);
  AuthUser alice(exchange_->http_address());
  alice.RegisterAndLogIn("alice");
  const Credentials elsewhere = alice.CreateKey(R"(,"addresses":["192.0.2.0/24"])");
  const Credentials here = alice.CreateKey(R"(,"addresses":["127.0.0.0/8"])");
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(2));
  auto session = LogOn(*exchange_, here);
  ASSERT_TRUE(session) << session.error().message();
  EXPECT_FALSE(LogOn(*exchange_, elsewhere));
  alice.Revoke(here);
  // The session ends when its key is revoked.
  while ((*session)->Receive(20'000)) {
  }
  EXPECT_FALSE(LogOn(*exchange_, here));
}

TEST_F(AuthTest, CommandLineWorksWhileTheServiceRuns) {
  ASSERT_NO_FATAL_FAILURE(StartBoth());
  const auto auth = [&](std::vector<std::string> arguments, const std::string& input = {}) {
    arguments.insert(arguments.begin(), "auth");
    arguments.insert(arguments.end(), {"--data", AuthData()});
    return RunLockstep(arguments, input);
  };
  EXPECT_THAT(auth({"user", "create", "olga", "--operator"}, kPassword).output,
              HasSubstr("olga accounts=10001 keys=0 sessions=0 authenticator=no OPERATOR"));
  const Finished created = auth({"key", "create", "olga", "--permissions", "READ,ADMIN"});
  ASSERT_EQ(created.exit_code, 0) << created.output;
  const auto value_of = [&](const std::string& name) {
    const std::size_t begin = created.output.find(name + "=") + name.size() + 1;
    return created.output.substr(begin, created.output.find('\n', begin) - begin);
  };
  const Credentials key{.api_key = value_of("LOCKSTEP_API_KEY"),
                        .api_secret = value_of("LOCKSTEP_API_SECRET")};
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(1));
  EXPECT_EQ(Trade(key), kKeyRejected) << "the key has no TRADE permission";
  ASSERT_NO_FATAL_FAILURE(testing_support::AwaitAccount(exchange_->http_address(), key));
  EXPECT_THAT(auth({"key", "list", "olga"}).output, HasSubstr("permissions=READ,ADMIN"));
  EXPECT_EQ(auth({"user", "disable", "olga"}).exit_code, 0);
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(0));
  EXPECT_FALSE(SpotApi(exchange_->http_address(), key).Account());
  EXPECT_EQ(auth({"rotate-master-key"}).exit_code, 1) << "not while the service runs";
  EXPECT_EQ(auth({"user", "disable", "nobody"}).exit_code, 1);
  const std::string log = directory() + "/auth.log";
  std::ofstream(log) << auth({"log"}).output;
  EXPECT_THAT(RunLockstep({"admin", "audit", "verify", log}).output,
              HasSubstr("each follows from the one before"));
  EXPECT_EQ(auth_->Terminate().value_or(-1), 0);
  EXPECT_EQ(auth({"rotate-master-key"}).exit_code, 0);
  ASSERT_NO_FATAL_FAILURE(StartAuth());
}

// An operator can revoke a key on the node while the Auth service is unreachable.
TEST_F(AuthTest, KeyCanBeRevokedDirectlyOnTheNode) {
  ASSERT_NO_FATAL_FAILURE(StartBoth());
  AuthUser alice(auth_address_);
  const auto [stolen, kept] = TwoKeys(alice);
  auth_->Kill();
  auto session = LogOn(*exchange_, stolen);
  ASSERT_TRUE(session) << session.error().message();
  const auto revoke = [&](const std::string& key, const std::string& nodes) {
    return RunLockstep(
        {"admin", "--keys", exchange_->keys_path(), "key", "revoke", key, "--node", nodes});
  };
  const Finished done = revoke(stolen.api_key, exchange_->http_address());
  EXPECT_EQ(done.exit_code, 0) << done.output;
  EXPECT_EQ(Trade(stolen), kKeyRejected);
  EXPECT_EQ(Trade(kept), "");
  // The session ends when its key is revoked.
  while ((*session)->Receive(20'000)) {
  }
  EXPECT_FALSE(LogOn(*exchange_, stolen));
  const Finished half = revoke("AnotherKey", exchange_->http_address() + ",127.0.0.1:1");
  EXPECT_EQ(half.exit_code, 1);
  EXPECT_THAT(half.output, HasSubstr("127.0.0.1:1: NOT REVOKED"));
  EXPECT_EQ(revoke("no-such.format", exchange_->http_address()).exit_code, 1);

  exchange_->Kill();
  ASSERT_NO_FATAL_FAILURE(StartTrading());
  EXPECT_EQ(Trade(stolen), kKeyRejected);
  EXPECT_EQ(Trade(kept), "");
  // The service still has the key, but must not restore it on the node.
  ASSERT_NO_FATAL_FAILURE(StartAuth());
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(2));
  EXPECT_EQ(Trade(stolen), kKeyRejected);
  const Finished log = RunLockstep({"admin", "--http", exchange_->http_address(), "--keys",
                                    exchange_->keys_path(), "audit", "show"});
  EXPECT_THAT(log.output, HasSubstr("REVOKE_KEY key=" + stolen.api_key));
}

}  // namespace
}  // namespace lockstep::testing_system
