// A client of a simulated cluster: the product's ClusterClient, which follows the leader and sends
// unanswered requests again. If the outcome of a request is unknown, this client repeats it until it
// has an answer, as docs/protocol.md says.
//
// It reports every answer to the chronicle, and checks that each connection brings the account's
// private events without a gap and without a repetition.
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
#include "testing/simulation/chronicle.h"
#include "testing/simulation/cluster.h"
#include "testing/simulation/market_watcher.h"
#include "testing/simulation/network.h"
#include "testing/simulation/pace.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

class SimulatedClient;

// What a client does.
struct ClientWork {
  // Makes the next request with `commands`. Empty: there is nothing to request now.
  std::function<std::span<const std::byte>(SimulatedClient& client, CommandBuilder& commands)> next;
  // Called with the final answer to each request: never kUnknown.
  std::function<void(Outcome outcome)> on_response = {};
};

struct ClientSetup {
  AccountId account;
  Credentials credentials;
  std::vector<NodeAddresses> nodes;
  std::size_t max_in_flight = 4;
  bool counts_requests = false;  // docs/protocol.md, "Exactly once"
  Pace pace = {};
  std::uint32_t watched_symbols = 0;  // subscribes to market data of symbols 1 … this one
};

class SimulatedClient {
 public:
  SimulatedClient(ClientSetup setup, ClientWork work, Timeline& timeline, Network& network,
                  Chronicle& chronicle, Verdict& verdict);
  SimulatedClient(const SimulatedClient&) = delete;
  SimulatedClient& operator=(const SimulatedClient&) = delete;

  // The same account's client at another cluster. Requests for a symbol that is there go on with it.
  // `has_symbol` says whether the partition map gives that cluster this symbol.
  void SetPeer(SimulatedClient& peer, std::function<bool(std::uint32_t symbol)> has_symbol) {
    peer_ = &peer;
    peer_has_ = std::move(has_symbol);
  }

  // From now on it makes no new requests.
  void Finish() { is_finishing_ = true; }
  // Every request has its final answer.
  [[nodiscard]] bool IsIdle() const { return requests_.empty() && queries_.empty(); }
  [[nodiscard]] AccountId account() const { return setup_.account; }
  [[nodiscard]] std::uint64_t answered() const { return answered_; }
  [[nodiscard]] std::uint64_t repeated() const { return repeated_; }
  // Those of the account that it knows: symbol and order id.
  using Orders = std::set<std::pair<std::uint32_t, std::uint64_t>>;
  [[nodiscard]] const Orders& open_orders() const { return open_orders_; }
  // Whether it has the right books of all symbols that it watches.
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
  void TakeTurn();
  void MakeRequests();
  [[nodiscard]] bool GiveSequencedId(std::span<std::byte> command);
  void OnOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  void HandOver(const RequestId& id);
  void Repeat(const RequestId& id);
  // The application has lost the answer, and asks again after a while. The symbol may have moved.
  void RepeatLater(const RequestId& id);
  void OnQueryOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  void OnEvent(std::size_t node, std::span<const std::byte> message);
  void OnMessage(std::size_t node, std::span<const std::byte> message);

  const ClientSetup setup_;
  const ClientWork work_;
  Timeline& timeline_;
  Network& network_;
  Chronicle& chronicle_;
  Verdict& verdict_;
  const Host host_;
  CommandBuilder commands_;
  SequencedIds counted_;
  std::unordered_map<RequestId, std::vector<std::byte>, HashId> requests_;  // without final answer
  // Queries without an answer, and the private sequence that the answer must have reached.
  std::unordered_map<RequestId, std::uint64_t, HashId> queries_;
  std::vector<RequestId> to_repeat_;
  std::unordered_set<RequestId, HashId> may_be_done_;  // of those: sent before, without an answer
  SimulatedClient* peer_ = nullptr;
  std::function<bool(std::uint32_t symbol)> peer_has_;
  std::vector<std::uint64_t> next_events_;  // by node; 0: the first one may have any number
  std::uint64_t last_event_ = 0;
  Orders open_orders_;
  MarketWatcher market_;
  bool is_finishing_ = false;
  std::uint64_t answered_ = 0;
  std::uint64_t repeated_ = 0;
  std::int64_t next_request_ns_ = 0;
  std::int64_t turn_ns_ = INT64_MAX;  // of the next turn
  std::vector<pollfd> waits_;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
  // Last, because its connections use the other members.
  ClusterClient client_;
};

}  // namespace lockstep::simulation
