// User keys on a cluster under load: creating and revoking a key takes effect on all nodes, with
// and without the Auth service.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

#include "testing/support/auth_user.h"
#include "testing/support/http_get.h"
#include "testing/support/secret_search.h"
#include "testing/support/secret_user.h"
#include "testing/three_nodes/auth_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::IsEmpty;

TEST_F(SharedClusterTest, RevocationReachesEveryGatewayUnderLoad) {
  AuthUser alice(auth_address());
  const std::string account = alice.RegisterAndLogIn("alice");
  const Credentials key = alice.CreateKey();
  ASSERT_NO_FATAL_FAILURE(Fund(account));
  EXPECT_EQ(Trade(key), "");
  Sessions sessions = LogOnEverywhere(key);
  AwaitAcknowledged(100);
  alice.Revoke(key);
  AwaitDisconnects(sessions);
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_FALSE(LogsOn(member, key)) << "node " << member;
  }
}

TEST_F(AuthClusterTest, WithoutTheServiceTradingContinuesAndNodesStartFromCachedKeys) {
  AuthUser alice(auth_address());
  const std::string account = alice.RegisterAndLogIn("alice");
  const Credentials kept = alice.CreateKey();
  const Credentials revoked = alice.CreateKey();
  const Credentials stolen = alice.CreateKey();
  ASSERT_NO_FATAL_FAILURE(Fund(account));
  static_cast<void>(LogOnEverywhere(stolen));
  Sessions sessions = LogOnEverywhere(revoked);
  alice.Revoke(revoked);
  AwaitDisconnects(sessions);
  StartTraders();
  auth().Kill();
  AwaitAcknowledged(200);
  EXPECT_EQ(Trade(kept), "");
  // Restart each node, so that the final leader has started without the service.
  for (int member = 0; member < kNodes; ++member) {
    cluster().Kill(member);
    ASSERT_TRUE(cluster().Start(member).ok());
    ASSERT_TRUE(cluster().AwaitReady(member).ok()) << cluster().Tail();
    ASSERT_TRUE(cluster().AwaitAgreement().ok()) << cluster().Tail();
    EXPECT_TRUE(LogsOn(member, kept)) << "node " << member;
    EXPECT_FALSE(LogsOn(member, revoked)) << "node " << member;
  }
  AwaitAcknowledged(50);
  EXPECT_TRUE(Await([&] { return Trade(kept).empty(); })) << Trade(kept);

  // An operator can revoke a stolen key while the service is down.
  sessions = LogOnEverywhere(stolen);
  std::vector<std::string> revoke = {"admin", "--keys", cluster().keys_path(),
                                     "key",   "revoke", stolen.api_key};
  for (int member = 0; member < kNodes; ++member) {
    revoke.insert(revoke.end(), {"--node", cluster().http_address(member)});
  }
  const Finished done = RunLockstep(revoke);
  EXPECT_EQ(done.exit_code, 0) << done.output;
  AwaitDisconnects(sessions);
  cluster().Kill(0);
  ASSERT_TRUE(cluster().Start(0).ok());
  ASSERT_TRUE(cluster().AwaitReady(0).ok()) << cluster().Tail();
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_FALSE(LogsOn(member, stolen)) << "node " << member;
  }
  ASSERT_NO_FATAL_FAILURE(StartAuth());
  EXPECT_TRUE(Await([&] { return LogsOn(0, kept); }));
  EXPECT_FALSE(LogsOn(0, stolen)) << "the service still has the key, but must not restore it";
  StopAndCompare();
}

// The service is running but unresponsive. Changes made meanwhile from the command line arrive when
// it responds again.
TEST_F(SharedClusterTest, InterruptedKeyFeedResumesWhereItStopped) {
  AuthUser bob(auth_address());
  const std::string account = bob.RegisterAndLogIn("bob");
  const Credentials old = bob.CreateKey();
  ASSERT_NO_FATAL_FAILURE(Fund(account));
  Sessions sessions = LogOnEverywhere(old);
  auth().Pause();
  ASSERT_EQ(RunLockstep({"auth", "--data", AuthData(), "key", "revoke", old.api_key}).exit_code, 0);
  AwaitLine("the Auth service has not responded for");
  EXPECT_TRUE(LogsOn(0, old)) << "the nodes have not been notified";
  AwaitAcknowledged(50);
  auth().Resume();
  AwaitDisconnects(sessions);
  static_cast<void>(LogOnEverywhere(bob.CreateKey()));
}

// testing/system runs the same check on a single exchange with its journal.
TEST_F(AuthClusterTest, NoWrittenFileContainsASecret) {
  testing_support::SecretSearch search;
  search.Add("the operator's secret", keys().admin.api_secret);
  search.Add("the maker's secret", keys().maker.api_secret);
  SecretUser alice(auth_address(), search);
  alice.Register("alice");
  ASSERT_NO_FATAL_FAILURE(Fund(alice.account()));
  StartTraders();
  static_cast<void>(LogOnEverywhere(alice.key()));
  const int leader = AwaitLeader();
  alice.Trade(cluster().http_address(leader), cluster().sbe_address(leader));
  alice.ChangeEverything();
  AwaitAcknowledged(500);
  StopAndCompare();
  for (int member = 0; member < kNodes; ++member) {
    std::ofstream(directory() + "/metrics" + std::to_string(member))
        << HttpGet(cluster().http_address(member), "/metrics").body;
  }
  std::ofstream(directory() + "/metrics-auth") << HttpGet(auth_address(), "/metrics").body;
  auth().RequestStop();
  EXPECT_EQ(auth().AwaitExit(30'000).value_or(-1), 0);
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_TRUE(cluster().Terminate(member));
  }
  EXPECT_THAT(search.FindIn(directory(), {"/dev-keys.json"}), IsEmpty());
  EXPECT_GT(search.counts().files, 30U);
  EXPECT_GT(search.counts().sqlite_values, 10U);
  // Each node's history is searched. Its number of entries depends on when it writes its batches.
  for (int member = 0; member < kNodes; ++member) {
    testing_support::SecretSearch of_node;
    static_cast<void>(of_node.FindIn(directory() + "/node" + std::to_string(member)));
    EXPECT_GT(of_node.counts().rocksdb_entries, 0U) << member;
  }
}

}  // namespace
}  // namespace lockstep::testing_system
