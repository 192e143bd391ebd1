// `node --dev` on the data of a cluster that ran without --dev.

#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "auth/embedded_key_store.h"
#include "base/os/posix_file.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/directories.h"
#include "testing/support/http_get.h"
#include "testing/support/run_lockstep.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {
namespace {

class DevAccountsOnNodesTest : public OperationsTest {
 protected:
  void SetUp() override { MakeCluster({.command = {"node", "--dev", "--dev-feeds"}}); }

  [[nodiscard]] std::string key_directory() const { return directory() + "/keys"; }
  [[nodiscard]] bool HasKey(std::uint64_t account) const {
    return EmbeddedKeyStore::Open(key_directory()).value()->HasKeyOf(AccountId(account));
  }

  // Gives all nodes the data of an exchange whose operator has created this account.
  void SeedWithAccount(const std::string& account) {
    ASSERT_TRUE(MakeDirectories(key_directory()).ok());
    const auto new_key = EmbeddedKeyStore::Open(key_directory())
                             .value()
                             ->Create(AccountId(5'000), kPermissionRead | kPermissionAdmin);
    ASSERT_TRUE(new_key);
    const Credentials key{.api_key = new_key->api_key, .api_secret = new_key->api_secret};
    const std::string data = directory() + "/exchange";
    std::ofstream(data + ".json") << KeysFileText({key, key, key});
    std::ofstream(data + ".toml") << "[exchange]\nkeys = \"" << key_directory() << "\"\n";
    const auto exchange =
        LocalExchange::Launch(testing_support::BuildDirectory() + "/lockstep",
                              {"exchange", "--data", data, "--config", data + ".toml", "--listen",
                               "127.0.0.1:0", "--sbe", "127.0.0.1:0"});
    ASSERT_TRUE(exchange) << exchange.error().message();
    const Finished created = RunLockstep({"admin", "--http", (*exchange)->http_address(), "--keys",
                                          data + ".json", "account", "create", account});
    ASSERT_EQ(created.exit_code, 0) << created.output;
    ASSERT_TRUE((*exchange)->Terminate());
    const Finished seeded = RunCluster("seed --from-journal " + data + " " + directory() + "/seed");
    ASSERT_EQ(seeded.exit_code, 0) << seeded.output;
    for (int member = 0; member < kNodes; ++member) {
      const Finished restored = RunCluster("restore " + directory() + "/seed --config " +
                                           cluster().settings_path(member));
      ASSERT_EQ(restored.exit_code, 0) << restored.output;
    }
  }
};

TEST_F(DevAccountsOnNodesTest, ExistingAccountIsLeftAloneAndEveryNodeLearnsTheNewKeys) {
  ASSERT_NO_FATAL_FAILURE(SeedWithAccount("902"));
  ASSERT_TRUE(cluster().StartAll().ok()) << cluster().Tail();
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_EQ(AwaitHttpStatus(cluster().http_address(member), "/dev/key", 200).status, 200);
  }
  ASSERT_NO_FATAL_FAILURE(ReadKeys());
  // An empty node must not mistake the cluster for a new one.
  const int lost = Follower(AwaitLeader());
  cluster().Kill(lost);
  std::filesystem::remove_all(cluster().data_directory(lost));
  ASSERT_TRUE(cluster().Start(lost).ok());
  AwaitLine("this node needs a reseed");
  ASSERT_TRUE(cluster().AwaitReady(lost).ok()) << cluster().Tail();
  StartTraders();
  KillAndRestartLeader();
  StopTraders();
  EXPECT_TRUE(HasKey(901));
  EXPECT_FALSE(HasKey(902));
}

}  // namespace
}  // namespace lockstep::testing_system
