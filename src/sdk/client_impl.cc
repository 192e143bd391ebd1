#include "sdk/client_impl.h"

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <span>

#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "sdk/cluster_view.h"
#include "sdk/order_messages.h"

namespace lockstep::sdk {
namespace {

constexpr std::chrono::milliseconds kMinDeadline{100};
// How often a command may be redirected to another cluster. More than one redirect is only needed
// while a new partition map propagates.
constexpr int kMaxRedirects = 3;

class OrderOperation final : public Operation {
 public:
  using Finished = std::function<void(OrderOperation&)>;

  OrderOperation(std::shared_ptr<const lockstep::SymbolInfo> symbol, ResponseAt response_at,
                 Finished finished)
      : symbol_(std::move(symbol)), response_at_(response_at), finished_(std::move(finished)) {}

  // Builds the message, with the id `given` if that is set.
  std::span<const std::byte> Make(const ClusterSession::Build& build, const RequestId& given,
                                  CommandBuilder& commands) {
    if (!given.IsNone()) {
      commands.UseOnce({given.high, given.low});
    }
    const std::span<const std::byte> message = build(commands);
    response.request_id = {commands.last_request_id().high, commands.last_request_id().low};
    return message;
  }
  [[nodiscard]] ResponseAt response_at() const override { return response_at_; }
  void OnRow(std::span<const std::byte> /*cancel*/) override { response.cancelled_count = 1; }
  void OnOutcome(lockstep::Outcome outcome, std::span<const std::byte> message,
                 const std::string& refusal) override {
    if (outcome == lockstep::Outcome::kMoved) {
      migration = ParseSymbolRedirect(message);
    }
    ReadOutcome(outcome, message, *symbol_, refusal, response);
  }
  void Done() override { finished_(*this); }

  OrderResponse response;
  std::optional<SymbolRedirect> migration;  // where to resend the command

 private:
  const std::shared_ptr<const lockstep::SymbolInfo> symbol_;
  const ResponseAt response_at_;
  const Finished finished_;
};

OrderResponse Failed(const OrderCommand& command, Outcome outcome, std::string reason) {
  OrderResponse response;
  response.outcome = outcome;
  response.reason = std::move(reason);
  response.request_id = command.request_id;
  return response;
}

}  // namespace

// ---- startup ----

std::string Client::Impl::ValidateOptions() const {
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
  if (!address_error_.empty()) {
    return address_error_;
  }
  if (options_.api_key.empty()) {
    return "api_key is empty";
  }
  if (options_.api_secret.empty() == options_.private_key.empty()) {
    return "either api_secret or private_key must be given";
  }
  if (options_.deadline < kMinDeadline) {
    return "the deadline is below 100 ms";
  }
  return options_.attempts < 1 ? "attempts is below 1" : "";
}

std::string Client::Impl::Start() {
  std::string error = ValidateOptions();
  if (!error.empty()) {
    return error;
  }
  const auto listening = udp_.Start(options_.udp_feeds, [this](const auto& packets) {
    for (ClusterView* cluster : directory_.all_clusters()) {
      cluster->market_feed().HandlePackets(packets, host_.clock().MonotonicNs());
    }
  });
  return listening.ok() ? directory_.Start() : "udp_feeds: " + listening.message();
}

// ---- orders ----

OrderResponse Client::Impl::Run(OrderCommand command) {
  if (ClusterSession::IsInHandler()) {
    return Failed(command, Outcome::kInvalid, std::string(kInHandler));
  }
  for (int redirects = 0;; ++redirects) {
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
    if (!operation.migration || redirects == kMaxRedirects) {
      return std::move(operation.response);
    }
    directory_.HandleMigration(command.symbol, *operation.migration);
    command.request_id = operation.response.request_id;
  }
}

void Client::Impl::Start(OrderCommand command, OrderHandler done, int redirects) {
  const std::string symbol = command.symbol;
  directory_.Find(symbol, [this, redirects, command = std::move(command),
                           done = std::move(done)](const Listing& listing) {
    if (listing.symbol == nullptr) {
      return done(Failed(command, listing.outcome, listing.reason));
    }
    std::string reason;
    const ClusterSession::Build build = command.prepare(*listing.symbol, reason);
    if (!build) {
      return done(Failed(command, Outcome::kInvalid, reason));
    }
    auto operation = std::make_shared<OrderOperation>(
        listing.symbol, command.response_at,
        [this, redirects, command, done](OrderOperation& finished) {
          if (!finished.migration || redirects == kMaxRedirects) {
            return done(finished.response);
          }
          directory_.HandleMigration(command.symbol, *finished.migration);
          OrderCommand again = command;
          again.request_id = finished.response.request_id;
          Start(std::move(again), done, redirects + 1);
        });
    listing.cluster->session().Start(operation, [&](CommandBuilder& commands) {
      return operation->Make(build, command.request_id, commands);
    });
  });
}

}  // namespace lockstep::sdk
