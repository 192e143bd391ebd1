// A client of a simulated cluster. It wraps the production ClusterClient, which follows the leader
// and resends unanswered requests. If an outcome is unknown, this client retries until it gets a
// response, as docs/trade/protocol.md prescribes.
//
// The client reports every response to the log checker. It checks that each connection delivers the
// account's private events without gaps or duplicates.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/sequenced_ids.h"
#include "testing/simulation/cluster.h"
#include "testing/simulation/log_checker.h"
#include "testing/simulation/market_watcher.h"
#include "testing/simulation/network.h"
#include "testing/simulation/pace.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

class SimulatedClient;

// A client's workload.
struct ClientWork {
  // Builds the next request with `commands`. Returns an empty span if there is nothing to send.
  std::function<std::span<const std::byte>(SimulatedClient& client, CommandBuilder& commands)> next;
  // Called with each request's final outcome, which is never kUnknown.
  std::function<void(Outcome outcome)> on_response = {};
};

struct ClientSetup {
  AccountId account;
  Credentials credentials;
  std::vector<NodeAddresses> nodes;
  std::size_t max_in_flight = 4;
  bool uses_sequenced_ids = false;  // docs/trade/protocol.md, "Exactly once"
  Pace pace = {};
  std::uint32_t watched_symbols = 0;  // subscribes to market data for symbols 1 to this id
};

class SimulatedClient {
 public:
  SimulatedClient(ClientSetup setup, ClientWork work, Timeline& timeline, Network& network,
                  LogChecker& log_checker, Verdict& verdict);
  SimulatedClient(const SimulatedClient&) = delete;
  SimulatedClient& operator=(const SimulatedClient&) = delete;

  // Sets the same account's client at the other cluster, which takes over requests for symbols
  // there. `has_symbol` returns whether the partition map assigns a symbol to that cluster.
  void SetPeer(SimulatedClient& peer, std::function<bool(std::uint32_t symbol)> has_symbol) {
    peer_ = &peer;
    peer_has_ = std::move(has_symbol);
  }

  // Stops sending new requests.
  void Finish() { is_finishing_ = true; }
  // Whether every request has its final response.
  [[nodiscard]] bool IsIdle() const { return requests_.empty() && queries_.empty(); }
  [[nodiscard]] AccountId account() const { return setup_.account; }
  [[nodiscard]] std::uint64_t answered() const { return answered_; }
  [[nodiscard]] std::uint64_t repeated() const { return repeated_; }
  // The account's open orders that this client knows of: symbol and order id.
  using Orders = std::set<std::pair<std::uint32_t, std::uint64_t>>;
  [[nodiscard]] const Orders& open_orders() const { return open_orders_; }
  // Whether the client's copies of all watched books are correct.
  [[nodiscard]] bool HasBooksOf(const SimulatedCluster& cluster) const;
  [[nodiscard]] const ClusterClientCounters& counters() const { return client_.counters(); }

 private:
  class Host final : public ClientHost {
   public:
    explicit Host(SimulatedClient& client) : client_(client), clock_(client.timeline_) {}
    [[nodiscard]] const Clock& clock() const override { return clock_; }
    [[nodiscard]] std::uint64_t RandomNumber() const override {
      return client_.timeline_.Below(UINT64_MAX);
    }
    [[nodiscard]] Result<std::unique_ptr<ByteStream>> Connect(
        const std::string& address) const override {
      return client_.network_.Connect(address, [&client = client_] { client.Schedule(0); });
    }

   private:
    SimulatedClient& client_;
    MachineClock clock_;
  };
  struct HashId {
    std::size_t operator()(const RequestId& id) const { return id.low ^ id.high; }
  };

  void Schedule(std::int64_t delay_ns);
  void RunOnce();
  void SendRequests();
  [[nodiscard]] bool GiveSequencedId(std::span<std::byte> command);
  void OnOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  void HandOver(const RequestId& id);
  void Repeat(const RequestId& id);
  // Simulates an application that loses the response and retries later. The symbol may have
  // migrated by then.
  void RepeatLater(const RequestId& id);
  void OnQueryOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  void OnEvent(std::size_t node, std::span<const std::byte> message);
  void OnMessage(std::size_t node, std::span<const std::byte> message);

  const ClientSetup setup_;
  const ClientWork work_;
  Timeline& timeline_;
  Network& network_;
  LogChecker& log_checker_;
  Verdict& verdict_;
  const Host host_;
  CommandBuilder commands_;
  SequencedIds sequenced_ids_;
  std::unordered_map<RequestId, std::vector<std::byte>, HashId> requests_;  // outstanding
  // Outstanding queries, each with the min private sequence that its response must reflect.
  std::unordered_map<RequestId, std::uint64_t, HashId> queries_;
  std::vector<RequestId> to_repeat_;
  std::unordered_set<RequestId, HashId> maybe_executed_;  // retried after an unknown outcome
  SimulatedClient* peer_ = nullptr;
  std::function<bool(std::uint32_t symbol)> peer_has_;
  std::vector<std::uint64_t> next_events_;  // by node; 0: any number may come first
  std::uint64_t last_event_ = 0;
  Orders open_orders_;
  MarketWatcher market_;
  bool is_finishing_ = false;
  std::uint64_t answered_ = 0;
  std::uint64_t repeated_ = 0;
  std::int64_t next_request_ns_ = 0;
  std::int64_t next_run_ns_ = INT64_MAX;  // the next wake-up
  std::vector<pollfd> waits_;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
  // Declared last, because its connections use the other members.
  ClusterClient client_;
};

}  // namespace lockstep::simulation
