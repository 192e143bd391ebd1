// The base of all cluster tests: three nodes in a temporary directory, the load, and the final
// comparison of all ledgers with all nodes.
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
  // Exchanges the directory, the nodes and the traders with another fixture.
  void SwapCluster(ClusterTest& other);

  // Removed after the test. Node 0 has its data in node0, and so on.
  [[nodiscard]] const std::string& directory() const { return directory_->path(); }
  [[nodiscard]] LocalCluster& cluster() const { return *cluster_; }
  [[nodiscard]] const KeysFile& keys() const { return *keys_; }
  // A follower; `which` selects the first or the second node after the leader.
  [[nodiscard]] int Follower(int leader, int which = 1) const { return (leader + which) % kNodes; }

  // Starts two traders on each of the two accounts and waits until each has received a response.
  void StartTraders(double orders_per_second_each = 100);
  void SetRate(double orders_per_second_each);
  // Makes the traders send enough at once for log entries of several datagrams.
  void Burst();
  [[nodiscard]] std::uint64_t Acknowledged() const;
  // Waits until this many more commands have been acknowledged.
  void AwaitAcknowledged(std::uint64_t more);
  // Returns the leader. Unlike `cluster().Leader()`, this is safe during an election, which a busy
  // machine may cause at any time. Without a leader, the test fails and the result is 0.
  int AwaitLeader(int excluded = -1) const;
  // Waits until the node has applied everything that another node has applied by now.
  void AwaitCaughtUp(int member);
  // Like AwaitCaughtUp, but restarts the node if it exits meanwhile, as a supervisor would.
  void AwaitCaughtUpWithRestarts(int member);
  // Kills the leader, waits until the next leader acknowledges commands, and restarts the old one.
  void KillAndRestartLeader();

  // Signs a request once, and sends it to the current leader until it gets a definite response.
  [[nodiscard]] RestResponse SendToLeader(const Credentials& key, RestMethod method,
                                          std::string_view path, RestParameters parameters) const;

  [[nodiscard]] bool HasPrinted(std::string_view text) const;
  // Waits until a node has printed this text.
  void AwaitLine(const std::string& text);

  // Log position and digest at the same entry, or nullopt if the node does not respond.
  [[nodiscard]] std::optional<NodeState> StateOf(int member) const;
  [[nodiscard]] std::optional<double> MetricOf(int member, const std::string& name) const;

  void StopTraders();
  // Stops the traders without waiting for responses, for a cluster that may hang or lose orders.
  void AbandonTraders();
  // Abandons the traders. Returns whether this node has all the ledgers' events.
  [[nodiscard]] bool HasAllLedgerEvents(int member);
  // Call this after StopTraders: each trader reads its account's latest events from this node,
  // including events caused by the account's other trader.
  void LetTradersCatchUp(int member);
  // Resumes the stopped traders with the same ledgers.
  void ResumeTraders();
  // Stops the traders and checks that every node has everything in the ledgers. All nodes must be
  // running.
  void StopAndCompare();
  // Waits until all nodes have been seen at the same log position with the same digest. Fails if
  // two nodes have different digests at one position.
  void ExpectEqualDigests();

  // Call this after StopTraders: whether a trader has received an event for this command.
  [[nodiscard]] bool IsInLedgers(const RequestId& id);
  // Call this after StopAndCompare: trade id → lots.
  [[nodiscard]] std::map<std::uint64_t, std::int64_t> LedgerTrades();

  // Waits for `condition` for up to a minute.
  static bool Await(const std::function<bool()>& condition);

 private:
  // Adds all private events that the node remembers to the trader's ledger. Returns the last
  // sequence number.
  std::uint64_t ReadEventsFrom(int member, ClusterTrader& trader);
  void CompareEventsOn(int member, ClusterTrader& trader);
  void CompareWithLeader(ClusterTrader& trader);
  void CompareTradesOn(int member);

  std::unique_ptr<TemporaryDirectory> directory_ = std::make_unique<TemporaryDirectory>();
  std::unique_ptr<LocalCluster> cluster_;
  std::optional<KeysFile> keys_;
  std::vector<std::unique_ptr<ClusterTrader>> traders_;
};

}  // namespace lockstep::testing_system
