#include "client_sdk/client_impl.h"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client_sdk/cluster_directory.h"
#include "client_sdk/cluster_session.h"
#include "client_sdk/cluster_view.h"
#include "client_sdk/order_messages.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"
#include "protocol/reference_data.h"

namespace lockstep::sdk {
namespace {

constexpr std::chrono::milliseconds kShortestDeadline{100};
// How often a command may be sent to another cluster. More than once is only necessary while a new
// map is being distributed.
constexpr int kMaxMoves = 3;

class OrderOperation final : public Operation {
 public:
  using Finished = std::function<void(OrderOperation&)>;

  OrderOperation(std::shared_ptr<const lockstep::SymbolInfo> symbol, AnswerAt response_at,
                 Finished finished)
      : symbol_(std::move(symbol)), response_at_(response_at), finished_(std::move(finished)) {}

  // The message that `build` creates, with the id `given` if there is one.
  std::span<const std::byte> Make(const ClusterSession::Build& build, const RequestId& given,
                                  CommandBuilder& commands) {
    if (!given.IsNone()) {
      commands.UseOnce({given.high, given.low});
    }
    const std::span<const std::byte> message = build(commands);
    response.request_id = {commands.last_request_id().high, commands.last_request_id().low};
    return message;
  }
  [[nodiscard]] AnswerAt response_at() const override { return response_at_; }
  void TakeOutcome(lockstep::Outcome outcome, std::span<const std::byte> message,
                   const std::string& refusal) override {
    if (outcome == lockstep::Outcome::kMoved) {
      move = ReadMove(message);
    }
    lockstep::TakeOutcome(outcome, message, *symbol_, refusal, response);
  }
  void Done() override { finished_(*this); }

  OrderAnswer response;
  std::optional<SymbolRedirect> move;  // the command must be sent there

 private:
  const std::shared_ptr<const lockstep::SymbolInfo> symbol_;
  const AnswerAt response_at_;
  const Finished finished_;
};

OrderAnswer Failed(const OrderCommand& command, Outcome outcome, std::string reason) {
  OrderAnswer response;
  response.outcome = outcome;
  response.reason = std::move(reason);
  response.request_id = command.request_id;
  return response;
}

}  // namespace

// ---- at the start ----

std::string Client::Impl::WhatIsWrong() const {
  if (options_.nodes.empty() && options_.coordinator.empty()) {
    return "neither a Coordinator nor nodes are given";
  }
  for (const NodeAddress& node : options_.nodes) {
    if (options_.transport == Transport::kBinary && node.sbe.empty()) {
      return "a node has no binary port (sbe), which Transport::kBinary needs";
    }
    if (options_.transport == Transport::kWebSocket && node.rest.empty()) {
      return "a node has no HTTP port (rest), which Transport::kWebSocket needs";
    }
    if (node.sbe.empty() && node.rest.empty()) {
      return "a node has no address";
    }
  }
  if (!address_fault_.empty()) {
    return address_fault_;
  }
  if (options_.api_key.empty()) {
    return "api_key is empty";
  }
  if (options_.api_secret.empty() == options_.private_key.empty()) {
    return "either api_secret or private_key must be given";
  }
  if (options_.deadline < kShortestDeadline) {
    return "the deadline is below 100 ms";
  }
  return options_.attempts < 1 ? "attempts is below 1" : "";
}

std::string Client::Impl::Start() {
  std::string fault = WhatIsWrong();
  return fault.empty() ? directory_.Start() : fault;
}

// ---- orders ----

OrderAnswer Client::Impl::Run(OrderCommand command) {
  if (ClusterSession::IsInHandler()) {
    return Failed(command, Outcome::kInvalid, std::string(kInHandler));
  }
  for (int moves = 0;; ++moves) {
    const Listing listing = directory_.Find(command.symbol);
    if (listing.symbol == nullptr) {
      return Failed(command, listing.outcome, listing.reason);
    }
    std::string reason;
    const ClusterSession::Build build = command.prepare(*listing.symbol, reason);
    if (!build) {
      return Failed(command, Outcome::kInvalid, reason);
    }
    OrderOperation operation(listing.symbol, command.response_at, nullptr);
    static_cast<void>(listing.cluster->session().Run(operation, [&](CommandBuilder& commands) {
      return operation.Make(build, command.request_id, commands);
    }));
    if (!operation.move || moves == kMaxMoves) {
      return std::move(operation.response);
    }
    directory_.TakeMove(command.symbol, *operation.move);
    command.request_id = operation.response.request_id;
  }
}

void Client::Impl::Start(OrderCommand command, OrderHandler done, int moves) {
  const std::string symbol = command.symbol;
  directory_.Find(symbol, [this, moves, command = std::move(command),
                           done = std::move(done)](const Listing& listing) {
    if (listing.symbol == nullptr) {
      return done(Failed(command, listing.outcome, listing.reason));
    }
    std::string reason;
    const ClusterSession::Build build = command.prepare(*listing.symbol, reason);
    if (!build) {
      return done(Failed(command, Outcome::kInvalid, reason));
    }
    auto operation =
        std::make_shared<OrderOperation>(listing.symbol, command.response_at,
                                         [this, moves, command, done](OrderOperation& finished) {
                                           if (!finished.move || moves == kMaxMoves) {
                                             return done(finished.response);
                                           }
                                           directory_.TakeMove(command.symbol, *finished.move);
                                           OrderCommand again = command;
                                           again.request_id = finished.response.request_id;
                                           Start(std::move(again), done, moves + 1);
                                         });
    listing.cluster->session().Start(operation, [&](CommandBuilder& commands) {
      return operation->Make(build, command.request_id, commands);
    });
  });
}

}  // namespace lockstep::sdk
