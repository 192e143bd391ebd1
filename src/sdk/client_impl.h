// Implements sdk::Client: routes each order command to the cluster that owns its symbol, and
// resends the command if that cluster redirects to another one.
//
// Threads: any.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "client/client_host.h"
#include "client/requests_in_flight.h"
#include "lockstep/sdk.h"
#include "protocol/reference_data.h"
#include "sdk/address_options.h"
#include "sdk/cluster_directory.h"
#include "sdk/cluster_session.h"
#include "sdk/feeds/udp_listener.h"
#include "sdk/subscriptions.h"

namespace lockstep::sdk {

inline constexpr std::string_view kInHandler =
    "a handler must not block: use the overload that takes a handler";

// A command for orders of one symbol.
struct OrderCommand {
  std::string symbol;
  RequestId request_id;  // none: the command gets a new one
  ResponseAt response_at = ResponseAt::kFirstEvent;
  // Prepares the message once the symbol is known. Returns null and sets `reason` if the command is
  // invalid.
  std::function<ClusterSession::Build(const lockstep::SymbolInfo& symbol, std::string& reason)>
      prepare;
};

// One cluster owns all contracts, so any contract identifies that cluster.
[[nodiscard]] Listing FindAnyContract(ClusterDirectory& directory);

class Client::Impl {
 public:
  Impl(const ClientHost& host, ClientOptions options)
      : host_(host), address_error_(NormaliseAddresses(options)), options_(std::move(options)) {}
  // Returns an error message if the options are invalid or no node is usable; empty: the client has
  // started.
  [[nodiscard]] std::string Start();

  OrderResponse Run(OrderCommand command);
  void Start(OrderCommand command, OrderHandler done, int redirects = 0);

  [[nodiscard]] ClusterDirectory& directory() { return directory_; }
  [[nodiscard]] Subscriptions& subscriptions() { return subscriptions_; }
  [[nodiscard]] bool uses_udp() const { return !options_.udp_feeds.empty(); }

 private:
  [[nodiscard]] std::string ValidateOptions() const;

  const ClientHost& host_;
  const std::string address_error_;  // empty: all addresses are valid
  const ClientOptions options_;
  Subscriptions subscriptions_{directory_};
  ClusterDirectory directory_{host_, options_, [this] { subscriptions_.FollowMigrations(); }};
  UdpListener udp_;  // after the directory, which its thread uses
};

}  // namespace lockstep::sdk
