// The market data subscriptions of a ClusterClient. All use one node, and move to another if that
// connection is lost.
//
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"
#include "client/command_builder.h"
#include "client/node_link.h"

namespace lockstep {

class FeedSubscriptions {
 public:
  // The arguments must outlive this object.
  FeedSubscriptions(std::vector<NodeLink>& nodes, CommandBuilder& commands, const Clock& clock)
      : nodes_(nodes), commands_(commands), clock_(clock) {}

  // See ClusterClient::Subscribe.
  void Subscribe(std::uint32_t symbol, std::uint8_t kind);
  void Unsubscribe(std::uint32_t symbol, std::uint8_t kind);
  // Sends a message once to the subscriptions' node, if there is one.
  void Send(std::span<const std::byte> message);

  // Chooses a node if there is none, preferably not `target`, and sends the requests that are due.
  void Place(std::size_t target);
  void OnDisconnect(std::size_t node) {
    if (node == node_) {
      node_.reset();
    }
  }
  // If the request was a subscription, schedules a retry after a delay and returns its symbol.
  [[nodiscard]] std::optional<std::uint32_t> Retry(const RequestId& id);

  [[nodiscard]] std::optional<std::size_t> node() const { return node_; }
  // Increases whenever the subscriptions move to another connection.
  [[nodiscard]] std::uint64_t connection() const { return connection_; }

 private:
  struct Subscription {
    std::uint32_t symbol = 0;
    std::uint8_t kind = 0;
    RequestId id = {};        // of the last Subscribe request
    std::int64_t due_ns = 0;  // when to send the next request; INT64_MAX: never
  };

  void SendSubscribe(Subscription& subscription);

  std::vector<NodeLink>& nodes_;
  CommandBuilder& commands_;
  const Clock& clock_;
  std::vector<Subscription> subscriptions_;
  std::optional<std::size_t> node_;
  std::uint64_t connection_ = 0;
};

}  // namespace lockstep
