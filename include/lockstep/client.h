// The trading client. It finds each symbol's cluster and that cluster's leader, and keeps trading
// when nodes fail. New programs include <lockstep/sdk.h>, which includes this header.
//
// Use: call Client::Open, then the client's methods. If a failure interrupts a request, the client
// resends it to the next leader with the same request id. The request is executed only once, so a
// failover looks like a pause. Every request gets exactly one response, no later than shortly after
// `deadline`.
//
// Threads: any thread may call any method. Order methods have two forms: the blocking form waits
// for the response; the asynchronous form returns immediately and passes the response to a handler.
// Handlers run on the client's own threads, or on a thread that is blocked in the client. The
// handlers of one cluster run one at a time. A handler must not throw, and may call only
// non-blocking methods (a blocking one returns kInvalid). No handler runs after the destructor
// returns.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "lockstep/contracts.h"
#include "lockstep/market_data.h"
#include "lockstep/orders.h"
#include "lockstep/wallets.h"

namespace lockstep::sdk {

// A node of a cluster. One of the two addresses may be empty. IPv6 hosts are in brackets:
// [::1]:9001.
struct NodeAddress {
  // The node's binary port: host:port, or tls://host:port if it has a certificate. Empty: only HTTP
  // is reachable.
  std::string sbe;
  // The node's HTTP port: host:port, or https://host:port with TLS. The client uses it to fetch
  // missed trades, to discover other clusters, and for a WebSocket if the binary port is
  // unreachable. Empty: the client does none of these.
  std::string rest;
};

// The transport for requests, events and market data. Both transports carry the same protocol with
// the same guarantees (retries, ids, deadlines, leader discovery); the binary port is faster.
// Certificates are verified against the system's CAs, or against the file named by SSL_CERT_FILE.
enum class Transport : std::uint8_t {
  kAutomatic = 0,  // the binary port, or a WebSocket while that port is unreachable
  kBinary = 1,
  kWebSocket = 2,
};

// Which orders a cluster cancels when it loses the client's connection to its leader.
enum class CancelOnDisconnectScope : std::uint8_t {
  kNone = 0,
  kAccount = 1,     // all of the account's orders on that cluster
  kConnection = 2,  // the orders that this Client has placed there; needs rules 9
};

struct ClientOptions {
  // Where to find the exchange: the Coordinator as http://host:port (a comma-separated list for
  // several), or the nodes of one cluster, or a standalone exchange. If both are set, the client
  // falls back to `nodes` when no Coordinator responds at startup.
  // The nodes of one cluster are enough to trade the symbols of other clusters, provided `rest` is
  // set: the nodes redirect to the cluster that owns a symbol.
  std::string coordinator;
  std::vector<NodeAddress> nodes;
  // Caches the Coordinator's latest partition map, for when no Coordinator responds at startup.
  // Empty: no cache.
  std::string map_file;
  Transport transport = Transport::kAutomatic;

  std::string api_key;
  // Set either the key's HMAC secret, or the private half (PEM) of the registered Ed25519 key.
  std::string api_secret;
  std::string private_key;

  // The max time from a call to its response. At least 100 ms.
  std::chrono::milliseconds deadline{3'000};
  // How many leader redirects in a row the client follows immediately. After that it backs off
  // before each attempt. A leader change resets the count.
  int attempts = 3;
  // Keeps connections to all nodes, not only to the leader, which shortens a failover.
  bool standby = true;

  // Receives every execution report of the account, exactly once and in its cluster's order. If an
  // order migrates to another cluster, reports from the old cluster may arrive last. The key needs
  // the READ permission. Null: no reports, and blocking calls are slightly faster.
  std::function<void(const Execution&)> on_execution;
  // The last Execution::sequence that the program processed before it restarted; the client first
  // delivers the reports after it. -1: only new reports. Sequences are per cluster, so use -1 with
  // several clusters.
  std::int64_t after_sequence = -1;
  // Called when the exchange no longer has the reports up to this sequence. Query orders and
  // balances instead.
  std::function<void(std::uint64_t last_missed_sequence)> on_missed_executions;
  // Receives the account's position events in perpetual contracts, in order and at most once. They
  // are not resent: call Positions after a lost connection. Null: no events.
  std::function<void(const HoldingEvent&)> on_holding;

  // Applies on every cluster that the client connects to, and needs the TRADE permission. A
  // failover or a symbol's migration also cancels the orders: see Execution::cancel_reason. Orders
  // placed afterwards are protected automatically.
  CancelOnDisconnectScope cancel_on_disconnect = CancelOnDisconnectScope::kNone;

  // The UDP feeds of all clusters. SubscribeOrderBook then reads its updates from them, and falls
  // back to the node's connection whenever that node's packets do not arrive.
  std::vector<UdpFeedAddress> udp_feeds = {};
};

struct ClientStatistics {
  std::uint64_t sent_again = 0;  // requests resent, to another node or after a backoff
  std::uint64_t redirects = 0;
  std::uint64_t leader_changes_told = 0;  // new-leader notifications received
  std::uint64_t connections = 0;
  std::uint64_t websockets = 0;  // included in `connections`
  std::uint64_t connections_lost = 0;
  // Trades that were missed during a switch between nodes and fetched later.
  std::uint64_t trades_fetched = 0;
  std::uint64_t udp_updates = 0;         // order book updates that came from a UDP feed
  std::uint64_t udp_packets_resent = 0;  // lost packets that a node has sent again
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
  // The standard names; sdk.h also declares them for the namespace.
  using OrderResponse = OrderAnswer;
  using OrdersResponse = OrdersAnswer;
  using BalancesResponse = BalancesAnswer;
  using PositionsResponse = HoldingsAnswer;
  using PositionSide = HoldingSide;

  using OrderHandler = std::function<void(const OrderResponse&)>;
  using SubscriptionId = std::uint64_t;

  // Waits up to `deadline` for all clusters to respond, and succeeds if at least one does. Returns
  // null and sets `error` if the options or the key are invalid, or no node is reachable.
  [[nodiscard]] static std::unique_ptr<Client> Open(ClientOptions options, std::string& error);
  // Pending requests get no response, so wait for them first.
  ~Client();
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  OrderResponse PlaceOrder(const NewOrder& order);
  void PlaceOrder(const NewOrder& order, OrderHandler done);

  OrderResponse PlaceOrderList(const OrderList& list);
  void PlaceOrderList(const OrderList& list, OrderHandler done);

  OrderResponse CancelOrder(std::string_view symbol, const OrderRef& order);
  void CancelOrder(std::string_view symbol, const OrderRef& order, OrderHandler done);

  OrderResponse CancelOrderIf(std::string_view symbol, const OrderRef& order,
                              OrderCancelRestriction restriction);
  void CancelOrderIf(std::string_view symbol, const OrderRef& order,
                     OrderCancelRestriction restriction, OrderHandler done);

  // The response describes the new order. Its `cancelled_count` tells whether the old one is gone.
  OrderResponse CancelReplace(const OrderCancelReplace& request);
  void CancelReplace(const OrderCancelReplace& request, OrderHandler done);

  // Cancels all open orders of the account on the symbol.
  OrderResponse CancelAll(std::string_view symbol);
  void CancelAll(std::string_view symbol, OrderHandler done);

  // A dead man's switch: cancels all open orders of the account, on all symbols, after `countdown`.
  // Call it again before each countdown expires; 0 turns it off. The call fails if any cluster does
  // not confirm, but the countdown still runs on the other clusters. A cluster that is discovered
  // later gets the remaining time before its first order.
  OrderResponse CancelAllAfter(std::chrono::milliseconds countdown);

  // `quantity` is the new total, including the executed part, and must be smaller than before. The
  // order keeps its time priority.
  OrderResponse ReduceOrder(std::string_view symbol, const OrderRef& order, Decimal quantity);
  void ReduceOrder(std::string_view symbol, const OrderRef& order, Decimal quantity,
                   OrderHandler done);

  // Sets a new price, a new total quantity, or both; 0 keeps the current value. The order keeps its
  // id but loses its time priority.
  OrderResponse ReplaceOrder(std::string_view symbol, const OrderRef& order, Decimal price,
                             Decimal quantity) {
    return MoveOrder(symbol, order, price, quantity);
  }
  void ReplaceOrder(std::string_view symbol, const OrderRef& order, Decimal price, Decimal quantity,
                    OrderHandler done) {
    MoveOrder(symbol, order, price, quantity, std::move(done));
  }

  // Returns at most 1,000 orders.
  OrdersResponse OpenOrders(std::string_view symbol);
  BalancesResponse Balances();

  // Needs the TRANSFER permission, except for the futures wallet if `trade_moves_funds` is set.
  // Only `outcome`, `reason`, `request_id` and `is_replayed` of the response apply.
  OrderResponse Transfer(const WalletTransfer& transfer);

  // ---- perpetual contracts; only `outcome` and `reason` of an OrderResponse apply ----

  // Transfers from the free balance on the contracts' cluster to the futures wallet, or back if
  // `amount` is negative.
  OrderResponse TransferToFuturesWallet(Decimal amount) { return MoveToFuturesWallet(amount); }
  OrderResponse SetLeverage(std::string_view symbol, int leverage);
  // Both are rejected while affected orders or positions are open.
  OrderResponse SetMarginType(std::string_view symbol, MarginType type);
  OrderResponse SetPositionMode(PositionMode mode);
  // Transfers from the futures wallet to the margin of an isolated position, or back if `amount` is
  // negative.
  OrderResponse AdjustIsolatedMargin(std::string_view symbol, PositionSide side, Decimal amount) {
    return MoveMargin(symbol, side, amount);
  }
  PositionsResponse Positions() { return Holdings(); }

  // ---- market data ----

  // Delivers every trade (or book update) from now on, exactly once and in order. Returns 0 if the
  // symbol is unknown. The subscription survives node failures and symbol migrations.
  SubscriptionId SubscribeTrades(std::string_view symbol,
                                 std::function<void(const Trade&)> handler);
  SubscriptionId SubscribeDepth(std::string_view symbol,
                                std::function<void(const DepthChange&)> handler);
  // Delivers the book order by order: a snapshot, then every change.
  SubscriptionId SubscribeOrderBook(std::string_view symbol,
                                    std::function<void(const OrderBookChange&)> handler);
  // Both deliver the current value, then each change. After a switch between nodes they continue
  // with the current value. SubscribeMarkPrice returns 0 for a spot symbol.
  SubscriptionId SubscribeStatus(std::string_view symbol,
                                 std::function<void(const StatusChange&)> handler);
  SubscriptionId SubscribeMarkPrice(std::string_view symbol,
                                    std::function<void(const MarkPriceChange&)> handler);
  // The handler may be called once more while this function runs.
  void Unsubscribe(SubscriptionId subscription);

  // All symbols that the client currently knows.
  [[nodiscard]] std::vector<SymbolInfo> Symbols() const;
  [[nodiscard]] ClientStatistics Statistics() const;

  // ---- synonyms of ReplaceOrder, TransferToFuturesWallet, AdjustIsolatedMargin, Positions ----

  OrderResponse MoveOrder(std::string_view symbol, const OrderRef& order, Decimal price,
                          Decimal quantity);
  void MoveOrder(std::string_view symbol, const OrderRef& order, Decimal price, Decimal quantity,
                 OrderHandler done);
  OrderResponse MoveToFuturesWallet(Decimal amount);
  OrderResponse MoveMargin(std::string_view symbol, PositionSide side, Decimal amount);
  PositionsResponse Holdings();

 private:
  friend struct ClientOnHost;
  class Impl;
  explicit Client(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep::sdk
