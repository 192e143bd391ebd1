// One account's session with a cluster. It keeps each command and query until it is answered, also
// when the leader changes.
//
// Shape:
// - There is a connection to each node, or only to the leader (see `standby`).
// - Commands go to one node at a time, in the order in which they were submitted.
// - Unanswered requests go to the next leader with the same request ids, so each is executed only
//   once.
// - A Redirect or a NewLeaderEvent names the next leader. If it names none, or if the named node
//   does not answer, the client tries the other nodes in turn (retry_policy.h).
// - An answer is valid from any node, because followers also report only committed results.
// - All subscriptions are at one node, if possible not the leader. If its connection is lost, they
//   move to another node.
// Errors: none are returned. A node that cannot be reached is tried again. A request without an
// answer at its deadline ends with Outcome::kNeverExecuted or kUnknown.
// Threads: one at a time. Poll does all the work; call it at least once a second.
#pragma once

#include <poll.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"
#include "client/client_host.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/node_link.h"
#include "client/requests_in_flight.h"
#include "client/retry_policy.h"

namespace lockstep {

struct ClusterClientOptions {
  std::vector<NodeAddresses> nodes;
  NodeWay way = NodeWay::kBinaryPort;
  Credentials credentials;
  // Keep a connection to each node, so that a change of leader needs no new connection.
  bool standby = true;
  // If the leader has not answered a command after this time, the client tries another node.
  std::int64_t response_timeout_ms = 300;
  // For each command, from Submit on; 0: there is no deadline.
  std::int64_t deadline_ms = 3'000;
  RetryRules retry = {};
  // Must outlive the client.
  const ClientHost* host = &ClientHost::ThisMachine();
};

enum class Outcome : std::uint8_t {
  kExecuted,  // the message is the event that answers the command, or a query's QueryEnd
  kRejected,  // Reject: the command changed nothing
  kReplayed,  // RequestReplayed: the command had already been executed or rejected
  kRefused,   // SessionReject: the gateway will never accept the command
  kMoved,     // Redirect with a cluster that owns the symbol; the command was not executed
  // No message: no node accepted the command before its deadline, and none will. If you have submitted
  // the same request before, this speaks of the last time only.
  kNeverExecuted,
  kUnknown,  // no message: the command may have been executed, or may still be
};

struct ClusterClientHandlers {
  // Called for each private event. Every node sends all events in order, so each event arrives
  // several times. `node`: an index, as in target().
  std::function<void(std::size_t node, std::span<const std::byte> message)> on_event;
  // Called once for each command or query.
  std::function<void(const RequestId& id, Outcome outcome, std::span<const std::byte> message)>
      on_outcome;
  // Returns the last private sequence that the caller has processed. Each new connection requests
  // the later events. If the function is null or returns nothing, missed events are not requested.
  std::function<std::optional<std::uint64_t>()> last_private_sequence;
  // Called for each row of a query, in order, just before its outcome.
  std::function<void(const RequestId& id, std::span<const std::byte> message)> on_row = {};
  // Called for market data, SubscribeAck, LogonAck, ResendEnd, HoldingUpdate and MarginCall in the
  // order of their arrival.
  std::function<void(std::size_t node, std::span<const std::byte> message)> on_message = {};
  // Called when another cluster owns the subscribed symbol, so this one sends no market data for
  // it. The client continues to subscribe here until Unsubscribe.
  std::function<void(std::uint32_t symbol, std::span<const std::byte> redirect)> on_moved = {};
};

struct ClusterClientCounters {
  std::uint64_t sent_again = 0;
  std::uint64_t redirects = 0;
  std::uint64_t leader_events = 0;
  std::uint64_t timeouts = 0;
  std::uint64_t connections = 0;
  std::uint64_t websockets = 0;  // connections over a WebSocket
  std::uint64_t connections_lost = 0;
};

class ClusterClient {
 public:
  static constexpr std::size_t kNoNode = SIZE_MAX;

  ClusterClient(ClusterClientOptions options, ClusterClientHandlers handlers);
  ~ClusterClient();
  ClusterClient(const ClusterClient&) = delete;
  ClusterClient& operator=(const ClusterClient&) = delete;

  // Accepts a command or query; the next Poll or Send sends it. `id`: the one in `command`.
  void Submit(const RequestId& id, std::span<const std::byte> command,
              AnswerAt response_at = AnswerAt::kFirstEvent);
  // Sends waiting requests if that is possible without waiting.
  void Send();
  // Sends, receives and connects. Returns when something has arrived, or after `timeout_ms`.
  void Poll(std::int64_t timeout_ms);

  // The two halves of Poll, for callers that wait by themselves. BeginWait adds the descriptors to
  // wait for and returns the longest wait. EndWait processes the arrived messages.
  [[nodiscard]] std::int64_t BeginWait(std::int64_t longest_ns, std::vector<pollfd>& entries);
  void EndWait();

  // Subscribes to market data; `kind`: as in sbe::MarketDataKind. Does nothing if it is subscribed
  // already.
  void Subscribe(std::uint32_t symbol, std::uint8_t kind);
  void Unsubscribe(std::uint32_t symbol, std::uint8_t kind);

  // Adds the nodes that are not known yet.
  void AddNodes(const std::vector<NodeAddresses>& nodes);

  [[nodiscard]] std::size_t in_flight() const { return in_flight_.size(); }
  // The node that receives the commands now, and the node that sent the last answer, as indices.
  [[nodiscard]] std::size_t target() const { return target_; }
  [[nodiscard]] std::size_t last_answered_by() const { return last_answered_by_; }
  [[nodiscard]] bool IsConnected(std::size_t node) const { return !nodes_[node].IsClosed(); }
  // The node is sending events again that the client has missed.
  [[nodiscard]] bool IsResending(std::size_t node) const { return nodes_[node].IsResending(); }
  // Closes the connection to the node and opens a new one, which requests the missed events.
  void Reconnect(std::size_t node);
  [[nodiscard]] const NodeAddresses& addresses(std::size_t node) const {
    return nodes_[node].addresses();
  }
  [[nodiscard]] bool IsReady() const;         // at least one node is ready
  [[nodiscard]] std::string refusal() const;  // why a node refused a connection; empty: none did
  [[nodiscard]] const ClusterClientCounters& counters() const { return counters_; }

 private:
  struct Subscription {
    std::uint32_t symbol = 0;
    std::uint8_t kind = 0;
    RequestId id = {};        // of the last request for it
    std::int64_t due_ns = 0;  // when to send the next request; INT64_MAX: not necessary
  };

  // ---- cluster_client.cc: choosing nodes ----
  void OpenLinks();
  [[nodiscard]] LogonOptions LogonNow() const;
  void Lose(std::size_t node, std::int64_t retry_after_ns);
  void WatchLinks();
  void ExpireAndMoveOn();
  // Sends all unanswered requests to this node, not before `not_before_ns`. At first it sends only
  // the first one, until that is answered.
  void Aim(std::size_t node, std::int64_t not_before_ns);
  // Call this when the leader is unknown: sends the requests to another node after a pause.
  void AskAround();
  [[nodiscard]] std::size_t Next() const;
  [[nodiscard]] std::size_t NodeAt(const NodeAddresses& addresses);
  void PlaceSubscriptions();
  void AskFor(Subscription& subscription);

  // ---- cluster_client_responses.cc: processing messages ----
  void Drain(std::size_t node);
  void Take(std::size_t node, std::span<const std::byte> message);
  // Ends the probing if the message is the result of the probe.
  void NoteResult(std::size_t node, std::span<const std::byte> message);
  void TakeReport(std::size_t node, std::span<const std::byte> message);
  void TakeReply(std::size_t node, std::span<const std::byte> message);
  void TakeRedirect(std::size_t node, std::span<const std::byte> message);
  void TakeNewLeader(std::span<const std::byte> message);
  void TakeSessionReject(std::size_t node, std::span<const std::byte> message);
  // If the request was a subscription, schedules it again after a pause. Null: it was another
  // request.
  [[nodiscard]] const Subscription* RefusedSubscription(const RequestId& id);
  // The addresses of the node that a message names.
  template <class Codec>
  [[nodiscard]] NodeAddresses AddressesIn(Codec& message) const;
  void AimAt(std::size_t node);
  void Finish(std::size_t node, const RequestId& id, Outcome outcome,
              std::span<const std::byte> message);

  const ClusterClientOptions options_;
  const ClusterClientHandlers handlers_;
  const Clock& clock_;
  CommandBuilder subscribe_commands_;
  RetryPolicy retry_;
  std::vector<NodeLink> nodes_;
  RequestsInFlight in_flight_;
  std::vector<Subscription> subscriptions_;
  std::vector<pollfd> waits_;
  std::size_t target_ = 0;
  std::size_t feed_node_ = kNoNode;  // the node with the subscriptions
  std::size_t last_answered_by_ = kNoNode;
  bool is_probing_ = true;
  RequestId probe_ = {};  // while probing: the request that was sent last
  std::int64_t hold_until_ns_ = 0;
  std::int64_t last_heard_ns_ = 0;  // when the target last answered a command
  ClusterClientCounters counters_;
};

}  // namespace lockstep
