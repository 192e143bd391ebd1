// The base of all tests with a cluster: three nodes in a temporary directory, the load, and the
// final comparison of all ledgers with all nodes.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/temporary_directory.h"
#include "testing/three_nodes/cluster_trader.h"

namespace lockstep::testing_system {

struct NodeState {
  std::int64_t position = -1;
  std::string digest;
};

class ClusterTest : public ::testing::Test {
 protected:
  static constexpr int kNodes = 3;

  // Starts three nodes and waits for a leader.
  void SetUp() override;
  // SetUp in two steps, for tests that need their own settings or hosts.
  void MakeCluster(LocalClusterOptions options = {});
  void StartCluster();
  void ReadKeys();

  // Removed at the end. Node 0 has its data in node0, and so on.
  [[nodiscard]] const std::string& directory() const { return directory_.path(); }
  [[nodiscard]] LocalCluster& cluster() const { return *cluster_; }
  [[nodiscard]] const KeysFile& keys() const { return *keys_; }
  // A node that does not lead; `which` selects the first or the second one after the leader.
  [[nodiscard]] int Follower(int leader, int which = 1) const { return (leader + which) % kNodes; }

  // Starts two traders on each of the two accounts and waits until each has received an answer.
  void StartTraders(double orders_per_second_each = 100);
  void SetRate(double orders_per_second_each);
  [[nodiscard]] std::uint64_t Acknowledged() const;
  // Waits until this many more commands have been acknowledged.
  void AwaitAcknowledged(std::uint64_t more);
  // Returns the leader. Unlike `cluster().Leader()`, this is safe during an election, which a busy
  // machine may cause at any time. Without a leader, the test fails and the result is 0.
  int AwaitLeader(int not_this = -1) const;
  // Waits until the node has applied everything that another node has applied by now.
  void AwaitCaughtUp(int member);
  // The same. If the node ends meanwhile, starts it again, as a supervisor does.
  void AwaitCaughtUpWithRestarts(int member);
  // Kills the leader, lets the next one acknowledge commands, and starts the killed node again.
  void KillLeaderAndGoOn();

  // Signs a request once, and sends it to whichever node leads until one gives a definite answer.
  [[nodiscard]] RestResponse AskLeader(const Credentials& key, RestMethod method,
                                       std::string_view path, RestParameters parameters) const;

  // Waits until a node has printed this text.
  void AwaitLine(const std::string& text);

  // Position and digest at the same entry. Nothing: the node does not answer.
  [[nodiscard]] std::optional<NodeState> StateOf(int member) const;
  [[nodiscard]] std::optional<double> MetricOf(int member, const std::string& name) const;

  void StopTraders();
  // Stops them without waiting for answers, for a market that may not answer or may lose orders.
  void AbandonTraders();
  // Abandons the traders. False: this node lacks events of their ledgers, or has other ones.
  [[nodiscard]] bool HasAllEventsOfLedgers(int member);
  // Call this after StopTraders: each trader reads the last events of its account from this node,
  // including those caused by the account's other trader.
  void LetTradersCatchUp(int member);
  // The stopped traders continue with the same ledgers.
  void LetTradersGoOn();
  // Stops the traders and checks that every node has everything in the ledgers. All nodes must be
  // running.
  void StopAndCompare();
  // Waits until all nodes have been seen at the same position with the same digest. Fails if two
  // nodes have different digests at one position.
  void ExpectEqualDigests();

  // Call this after StopTraders: whether a trader has received an event of this command.
  [[nodiscard]] bool IsInLedgers(const RequestId& id);
  // Call this after StopAndCompare: trade id → lots.
  [[nodiscard]] std::map<std::uint64_t, std::int64_t> TradesOfLedgers();

  // Waits for `condition` for up to a minute.
  static bool Await(const std::function<bool()>& condition);

 private:
  // Adds all private events that the node remembers to the trader's ledger. Returns the number of
  // the last one.
  std::uint64_t TakeEventsOf(int member, ClusterTrader& trader);
  void CompareEventsOn(int member, ClusterTrader& trader);
  void CompareWithLeader(ClusterTrader& trader);
  void CompareTradesOn(int member);

  const TemporaryDirectory directory_;
  std::unique_ptr<LocalCluster> cluster_;
  std::optional<KeysFile> keys_;
  std::vector<std::unique_ptr<ClusterTrader>> traders_;
};

}  // namespace lockstep::testing_system
