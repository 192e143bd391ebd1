// The client of an exchange. It finds the cluster of each symbol and the node that leads it, and
// continues to trade when nodes fail.
//
// Use: Client::Open, then call its functions. A request that a failure has interrupted is sent
// again to the next leader with the same request id, so it is executed only once. So a failover
// looks like a pause. Each request gets exactly one answer, at the latest shortly after `deadline`.
//
// Threads: any thread may call every function. Functions that change orders have two forms: one
// waits for the answer, the other returns at once and passes the answer to a handler.
// The client calls handlers on its own threads, or on a thread that is waiting in the client; those
// of one cluster one after the other. A handler may call functions that return at once, but none
// that waits (it would get kInvalid), and must not throw. No handler is called after the destructor
// has returned.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "lockstep/contracts.h"
#include "lockstep/market_data.h"
#include "lockstep/orders.h"

namespace lockstep::sdk {

// A node of a cluster. One of the two addresses may be empty. IPv6 hosts are in brackets:
// [::1]:9001.
struct NodeAddress {
  // The node's binary port: host:port, or tls://host:port if it has a certificate. Empty: only HTTP
  // can be reached.
  std::string sbe;
  // The node's HTTP port: host:port, or https://host:port if it uses TLS. The client uses it to
  // fetch missed trades, to learn of other clusters, and for a WebSocket if the binary port cannot
  // be reached. Empty: none of this is possible.
  std::string rest;
};

// How requests, events and market data are transported. Both ways use the same protocol with the
// same guarantees (retries, ids, deadlines, finding the leader); the binary port is faster.
// Certificates are checked with the system's authorities, or with those in the file that
// SSL_CERT_FILE names.
enum class Transport : std::uint8_t {
  kAutomatic = 0,  // the binary port; a WebSocket while that cannot be reached
  kBinary = 1,
  kWebSocket = 2,
};

struct ClientOptions {
  // Where to find the exchange. Either the Coordinator, as http://host:port (several: separated by
  // commas), or the nodes of one cluster, or an exchange without a cluster. If both are given, the
  // nodes are used when no Coordinator answers at the start.
  // The nodes of one cluster are enough to trade the symbols of the others, if their `rest` is
  // given: they name the cluster that has a symbol.
  std::string coordinator;
  std::vector<NodeAddress> nodes;
  // File for the Coordinator's last map, which is used when no Coordinator answers at the start.
  // Empty: the map is not stored.
  std::string map_file;
  Transport transport = Transport::kAutomatic;

  std::string api_key;
  // Either the secret that belongs to the key (HMAC), or the private Ed25519 key whose public key
  // was registered, as PEM.
  std::string api_secret;
  std::string private_key;

  // The time from a call to its answer. At least 100 ms.
  std::chrono::milliseconds deadline{3'000};
  // How many times in a row the client goes at once to the node that another node names as leader.
  // After that it pauses before each further try. Counted again after each change of leader.
  int attempts = 3;
  // Keep connections to all nodes, not only to the leader: a failover is then shorter.
  bool standby = true;

  // Receives every event of the account's orders, once and in the order of its cluster. Of an order
  // that moves to another cluster, events of the old one may come last. The key must have the
  // permission READ. Null: no events, and calls that wait are slightly faster.
  std::function<void(const Execution&)> on_execution;
  // The last Execution::sequence that the program processed before it was restarted; the events
  // after it are delivered first. -1: only new events. Each cluster has its own numbers, so use
  // only -1 with several clusters.
  std::int64_t after_sequence = -1;
  // Called when the exchange no longer has the events up to this number: query orders and balances
  // instead.
  std::function<void(std::uint64_t last_missed_sequence)> on_missed_executions;
  // Receives what happens to the account's holdings in perpetual contracts, in order and at most once.
  // These events are not sent again: after a lost connection, ask for Holdings. Null: no events.
  std::function<void(const HoldingEvent&)> on_holding;
};

struct ClientStatistics {
  std::uint64_t sent_again = 0;  // requests sent again, to another node or after a pause
  std::uint64_t redirects = 0;
  std::uint64_t leader_changes_told = 0;
  std::uint64_t connections = 0;
  std::uint64_t websockets = 0;  // included in `connections`
  std::uint64_t connections_lost = 0;
  // Trades fetched later because they were missed between two nodes.
  std::uint64_t trades_fetched = 0;
};

struct SymbolInfo {
  std::string symbol;
  std::string base_asset;
  std::string quote_asset;
  int price_decimals = 0;
  int quantity_decimals = 0;
  std::string cluster;  // empty: the cluster of ClientOptions::nodes
  bool is_perpetual = false;
};

class Client {
 public:
  using OrderHandler = std::function<void(const OrderAnswer&)>;
  using SubscriptionId = std::uint64_t;

  // Waits until all clusters have answered, at most for `deadline`; succeeds if at least one has.
  // Null: `error` says what is wrong: the options, the key, or that no node can be reached.
  [[nodiscard]] static std::unique_ptr<Client> Open(ClientOptions options, std::string& error);
  // Requests that have no answer yet will get none: wait for the answers first.
  ~Client();
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  OrderAnswer PlaceOrder(const NewOrder& order);
  void PlaceOrder(const NewOrder& order, OrderHandler done);

  OrderAnswer PlaceOrderList(const OrderList& list);
  void PlaceOrderList(const OrderList& list, OrderHandler done);

  OrderAnswer CancelOrder(std::string_view symbol, const OrderRef& order);
  void CancelOrder(std::string_view symbol, const OrderRef& order, OrderHandler done);

  // Cancels all open orders of the account on the symbol.
  OrderAnswer CancelAll(std::string_view symbol);
  void CancelAll(std::string_view symbol, OrderHandler done);

  // A dead man's switch: cancels all open orders of the account, on all symbols, after `countdown`. Call
  // it again and again, each time before the last countdown ends. 0: no countdown any more. A cluster
  // that does not confirm it makes the call fail; the others have it.
  OrderAnswer CancelAllAfter(std::chrono::milliseconds countdown);

  // `quantity`: the new total, including what has been executed; must be smaller than before. The
  // order keeps its place in the queue.
  OrderAnswer ReduceOrder(std::string_view symbol, const OrderRef& order, Decimal quantity);
  void ReduceOrder(std::string_view symbol, const OrderRef& order, Decimal quantity,
                   OrderHandler done);

  // Sets a new price, a new total quantity, or both; 0 keeps the present value. The order keeps its
  // id but loses its place in the queue.
  OrderAnswer MoveOrder(std::string_view symbol, const OrderRef& order, Decimal price,
                        Decimal quantity);
  void MoveOrder(std::string_view symbol, const OrderRef& order, Decimal price, Decimal quantity,
                 OrderHandler done);

  // At most 1,000 orders.
  OrdersAnswer OpenOrders(std::string_view symbol);
  BalancesAnswer Balances();

  // ---- perpetual contracts; only `outcome` and `reason` of an OrderAnswer count ----

  // From the free balance on the contracts' cluster into the futures wallet, or back (below 0).
  OrderAnswer MoveToFuturesWallet(Decimal amount);
  OrderAnswer SetLeverage(std::string_view symbol, int leverage);
  // These two are rejected while there are orders or holdings that they concern.
  OrderAnswer SetMarginType(std::string_view symbol, MarginType type);
  OrderAnswer SetPositionMode(PositionMode mode);
  // From the futures wallet into the margin of an isolated holding, or back (below 0).
  OrderAnswer MoveMargin(std::string_view symbol, HoldingSide side, Decimal amount);
  HoldingsAnswer Holdings();

  // ---- market data ----

  // Delivers each trade (or each change of the book) from now on, once and in order. Returns 0 if
  // the symbol is unknown. The subscription continues if a node fails or another cluster takes over
  // the symbol.
  SubscriptionId SubscribeTrades(std::string_view symbol,
                                 std::function<void(const Trade&)> handler);
  SubscriptionId SubscribeDepth(std::string_view symbol,
                                std::function<void(const DepthChange&)> handler);
  // The handler may be called once more while this function runs.
  void Unsubscribe(SubscriptionId subscription);

  // All symbols that the client knows now.
  [[nodiscard]] std::vector<SymbolInfo> Symbols() const;
  [[nodiscard]] ClientStatistics Statistics() const;

 private:
  class Impl;
  explicit Client(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep::sdk
