// Clients that know only the Coordinators trade on a real cluster while its leaders are killed. The
// Coordinators are killed too, or are down throughout.

#include "testing/support/coordinators.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/credentials.h"
#include "lockstep/client.h"
#include "testing/launch/local_etcd.h"
#include "testing/support/http_get.h"
#include "testing/three_nodes/sdk_fixture.h"

namespace lockstep::testing_system {
namespace {

class CoordinatorsTest : public ClusterSdkTest {
 protected:
  void SetUp() override {}  // each test has its own Coordinators

  // `etcd`: see the Coordinators constructor.
  void StartServices(std::vector<std::string> etcd = {}) {
    coordinators_ =
        std::make_unique<Coordinators>(directory(), directory() + "/keys", std::move(etcd));
    StartWithAccounts({.more_settings = "[coordinator]\nservice = \"" +
                                        coordinators_->AddressList() + "\"\ncluster = \"A\"\n"});
    ASSERT_FALSE(HasFatalFailure());
    coordinators_->StartAll();
    std::vector<std::string> cluster_set = {"cluster", "set", "A"};
    for (int member = 0; member < kNodes; ++member) {
      cluster_set.push_back(cluster().http_address(member) + "/" + cluster().sbe_address(member));
    }
    coordinators_->Administer(cluster_set);
    coordinators_->Administer({"symbol", "place", "BTCUSDT", "--id", "1", "--cluster", "A"});
    coordinators_->Administer({"symbol", "place", "ETHUSDT", "--id", "2", "--cluster", "A"});
    for (int member = 0; member < kNodes; ++member) {
      const std::string depth = "/api/v3/depth?symbol=ETHUSDT";
      ASSERT_EQ(AwaitHttpStatus(cluster().http_address(member), depth, 200).status, 200);
    }
  }

  [[nodiscard]] sdk::ClientOptions OptionsOf(const Credentials& key) const override {
    sdk::ClientOptions options;
    options.coordinator = coordinators_->AddressList();
    options.map_file = directory() + "/map";
    options.api_key = key.api_key;
    options.api_secret = key.api_secret;
    return options;
  }

  // Kills leaders and, if `kill_coordinator` is set, the first Coordinator halfway through.
  void KillLeadersAndACoordinator(bool kill_coordinator) {
    const int rounds = Rounds();
    for (int round = 0; round < rounds; ++round) {
      SCOPED_TRACE("round " + std::to_string(round));
      if (kill_coordinator && round == rounds / 2) {
        coordinators_->Kill();
      }
      KillLeader();
      ASSERT_FALSE(HasFatalFailure());
    }
    StepDown();
    StopAndCheck();
  }

  std::unique_ptr<Coordinators> coordinators_;
};

TEST_F(CoordinatorsTest, OnlyCoordinatorDies) {
  StartServices();
  ASSERT_FALSE(HasFatalFailure());
  StartLoad(400);
  KillLeadersAndACoordinator(true);
}

TEST_F(CoordinatorsTest, NoCoordinatorRunsDuringTheLoad) {
  StartServices();
  ASSERT_FALSE(HasFatalFailure());
  // Afterwards, nodes and clients have only their saved copy of the map.
  std::string error;
  ASSERT_NE(sdk::Client::Open(OptionsOf(keys().taker), error), nullptr) << error;
  coordinators_->Kill();
  StartLoad(400);
  KillLeadersAndACoordinator(false);
}

TEST_F(CoordinatorsTest, OneOfTwoEtcdBackedCoordinatorsDies) {
  const auto etcd = LocalEtcd::Start(directory(), 3);
  ASSERT_TRUE(etcd) << etcd.error().message();
  StartServices({(*etcd)->AddressList(), (*etcd)->AddressList()});
  ASSERT_FALSE(HasFatalFailure());
  StartLoad(400);
  KillLeadersAndACoordinator(true);
  // All nodes and clients use the other Coordinator, which also sends new changes to the nodes.
  coordinators_->Administer({"symbol", "displace", "ETHUSDT"}, 1);
  for (int member = 0; member < kNodes; ++member) {
    const std::string depth = "/api/v3/depth?symbol=ETHUSDT";
    EXPECT_EQ(AwaitHttpStatus(cluster().http_address(member), depth, 400).status, 400);
  }
}

}  // namespace
}  // namespace lockstep::testing_system
