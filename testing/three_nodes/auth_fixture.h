// Three nodes with an Auth service that can be killed, stopped and restarted.
#pragma once

#include <array>
#include <memory>
#include <string>
#include <vector>

#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/local_cluster.h"
#include "testing/launch/logged_process.h"
#include "testing/support/run_lockstep.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {

class AuthClusterTest : public ClusterTest {
 protected:
  void SetUp() override;
  // Starts the Auth service, and writes the settings of nodes that use it.
  void MakeClusterWithAuth(LocalClusterOptions options);

  // Uses the same address each time. Waits until the service is ready.
  void StartAuth(const std::vector<std::string>& more = {});
  [[nodiscard]] LocalNode& auth() const { return auth_->process(); }
  [[nodiscard]] const std::string& auth_address() const { return auth_address_; }
  [[nodiscard]] std::string AuthData() const { return directory() + "/auth"; }

  // Deposits to an account, as soon as the key feed has announced it to the leader.
  void Fund(const std::string& account) const;
  // Places an order on the leader. Returns the error; empty: the order was accepted.
  [[nodiscard]] std::string Trade(const Credentials& key) const;

  // Logs on to each node, as soon as it knows the key.
  using Sessions = std::array<std::unique_ptr<SbeClient>, kNodes>;
  [[nodiscard]] Sessions LogOnEverywhere(const Credentials& key) const;
  [[nodiscard]] bool LogsOn(int member, const Credentials& key) const;
  // Waits until the nodes have closed all these sessions.
  static void AwaitDisconnects(Sessions& sessions);

  void SwapCluster(AuthClusterTest& other);

 private:
  std::string auth_address_;
  std::unique_ptr<LoggedProcess> auth_;
};

// For tests that do no damage. They run in one process, on one cluster with running traders, whose
// ledgers are compared with all nodes after each test. A test that fails passes no cluster on.
class SharedClusterTest : public AuthClusterTest {
 protected:
  void SetUp() override;
  void TearDown() override;
  static void TearDownTestSuite();

 private:
  void TestBody() override {}
};

}  // namespace lockstep::testing_system
