// Implements sdk::Client: sends an order's command to the cluster that has its symbol, and sends it
// again if that cluster answers that another one has it.
//
// Threads: any.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "client/requests_in_flight.h"
#include "client_sdk/address_options.h"
#include "client_sdk/cluster_directory.h"
#include "client_sdk/cluster_session.h"
#include "client_sdk/subscriptions.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"
#include "protocol/reference_data.h"

namespace lockstep::sdk {

inline constexpr std::string_view kInHandler =
    "a handler must not wait: use the form that takes a function";

// A command about orders of one symbol.
struct OrderCommand {
  std::string symbol;
  RequestId request_id;  // none: the command gets a new one
  AnswerAt response_at = AnswerAt::kFirstEvent;
  // Prepares the message when the symbol is known. Null: `reason` says what is wrong.
  std::function<ClusterSession::Build(const lockstep::SymbolInfo& symbol, std::string& reason)>
      prepare;
};

class Client::Impl {
 public:
  explicit Impl(ClientOptions options)
      : address_fault_(MakeAddressesPlain(options)), options_(std::move(options)) {}
  // Says what is wrong with the options, or why no node could be used; empty: the client has
  // started.
  [[nodiscard]] std::string Start();

  OrderAnswer Run(OrderCommand command);
  void Start(OrderCommand command, OrderHandler done, int moves = 0);

  [[nodiscard]] ClusterDirectory& directory() { return directory_; }
  [[nodiscard]] Subscriptions& subscriptions() { return subscriptions_; }

 private:
  [[nodiscard]] std::string WhatIsWrong() const;

  const std::string address_fault_;  // empty: all addresses are valid
  const ClientOptions options_;
  Subscriptions subscriptions_{directory_};
  ClusterDirectory directory_{options_, [this] { subscriptions_.Settle(); }};
};

}  // namespace lockstep::sdk
