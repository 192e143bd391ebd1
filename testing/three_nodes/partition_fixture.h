// A cluster whose nodes have their own hosts, and a client that never fails over to another node.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/private_network.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {

class ClusterPartitionTest : public ClusterTest {
 protected:
  // Skips the test if the machine does not allow such hosts.
  void SetUp() override { SetUpWith(""); }
  // Like SetUp, with extra lines for the [cluster] section.
  void SetUpWith(const std::string& cluster_settings);

  [[nodiscard]] PrivateNetwork& network() { return *network_; }
  // Whether the node has started its consensus module. It need not have caught up.
  [[nodiscard]] bool TakesPart(int member) const;
  // Runs AeronIntruder.java on this host. Returns kUnavailable with the output if it fails.
  [[nodiscard]] Status RunIntruder(int host, const std::string& arguments);

 private:
  std::unique_ptr<PrivateNetwork> network_;
};

class PinnedClient {
 public:
  PinnedClient(const std::string& address, const Credentials& credentials);

  // Places orders that rest far from the market.
  void PlaceOrders(int count);
  // Polls the account's balances for `time` and counts the responses.
  void PollBalances(std::chrono::milliseconds time);
  // Waits for up to `time` until every order has a response of any kind.
  void AwaitOutcomes(std::chrono::milliseconds time);

  [[nodiscard]] const std::vector<RequestId>& orders() const { return orders_; }
  [[nodiscard]] std::size_t acknowledged() const { return acknowledged_; }
  // Orders that the node wrote to its log without learning whether they were committed.
  [[nodiscard]] std::size_t unknown() const { return unknown_; }
  // Orders that the node redirected and did not execute.
  [[nodiscard]] std::size_t redirected() const { return redirected_; }
  // Responses to the balance queries.
  [[nodiscard]] std::size_t responses() const { return responses_; }

 private:
  void Drain(std::int64_t timeout_ms);
  void HandleMessage(std::span<const std::byte> message);

  CommandBuilder commands_;
  std::unique_ptr<SbeClient> client_;
  std::vector<RequestId> orders_;
  std::size_t acknowledged_ = 0;
  std::size_t unknown_ = 0;
  std::size_t redirected_ = 0;
  std::size_t responses_ = 0;
};

}  // namespace lockstep::testing_system
