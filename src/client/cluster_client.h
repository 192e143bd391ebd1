// One account's session with a cluster. It keeps each command and query until the response arrives,
// even across leader changes.
//
// Shape:
// - There is a connection to each node, or only to the leader (see `standby`).
// - Commands go to one node at a time, in submission order.
// - Pending requests are resent to the next leader with the same request ids, so each is executed
//   only once.
// - A Redirect or a NewLeaderEvent names the next leader. If it names none, or the named node does
//   not respond, the client tries the other nodes in turn (retry_policy.h).
// - A response from any node is valid, because followers too report only committed results.
// - All subscriptions use one node, preferably not the leader. If that connection is lost, they
//   switch to another node.
// Errors: none are returned. The client retries unreachable nodes. A request without a response at
// its deadline ends with Outcome::kNeverExecuted or kUnknown.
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
#include "base/time_units.h"
#include "client/client_host.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/feed_subscriptions.h"
#include "client/node_link.h"
#include "client/requests_in_flight.h"
#include "client/retry_policy.h"

namespace lockstep {

struct ClusterClientOptions {
  std::vector<NodeAddresses> nodes;
  NodeTransport transport = NodeTransport::kBinaryPort;
  Credentials credentials;
  // Keeps a connection to each node, so that a leader change needs no new connection.
  bool standby = true;
  // If the leader has not responded to a command after this time, the client tries another node.
  std::int64_t response_timeout_ms = 300;
  // Per command, counted from Submit; 0: no deadline.
  std::int64_t deadline_ms = 3'000;
  RetryRules retry = {};
  std::uint8_t cancel_on_disconnect = 0;  // as in the Logon message
  // Must outlive the client.
  const ClientHost* host = &ClientHost::ThisMachine();
};

enum class Outcome : std::uint8_t {
  kExecuted,  // the message is the command's response event, or a query's QueryEnd
  kRejected,  // Reject: the command changed nothing
  kReplayed,  // RequestReplayed: the command had already been executed or rejected
  kRefused,   // SessionReject: the gateway will never accept the command
  kMoved,     // Redirect to the cluster that owns the symbol; the command was not executed
  // No message: no node accepted the command before its deadline, and none will. If the same
  // request was submitted before, this covers only the last submission.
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
  // the later events. If the function is null or returns nullopt, missed events are not requested.
  std::function<std::optional<std::uint64_t>()> last_private_sequence;
  // Called for each row of a query, in order, just before its outcome. The row of a CancelReplace is
  // the report of its cancel, which may come more than once.
  std::function<void(const RequestId& id, std::span<const std::byte> message)> on_row = {};
  // Called for market data, SubscribeAck, LogonAck, ResendEnd, HoldingUpdate and MarginCall, in
  // arrival order.
  std::function<void(std::size_t node, std::span<const std::byte> message)> on_message = {};
  // Called when another cluster owns a subscribed symbol, so this one sends no market data for it.
  // The client keeps resubscribing here until Unsubscribe.
  std::function<void(std::uint32_t symbol, std::span<const std::byte> redirect)> on_migrated = {};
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
  ClusterClient(ClusterClientOptions options, ClusterClientHandlers handlers);
  ~ClusterClient();
  ClusterClient(const ClusterClient&) = delete;
  ClusterClient& operator=(const ClusterClient&) = delete;

  // Queues a command or query; the next Poll or Send sends it. `id` must be the id in `command`.
  void Submit(const RequestId& id, std::span<const std::byte> command,
              ResponseAt response_at = ResponseAt::kFirstEvent);
  // Sends queued requests if it can do so without blocking.
  void Send();
  // Sends, receives and connects. Returns when something has arrived, or after `timeout_ms`.
  void Poll(std::int64_t timeout_ms);

  // The two halves of Poll, for callers that do their own waiting. BeginWait adds the descriptors
  // to poll and returns the max wait. EndWait handles the received messages.
  [[nodiscard]] std::int64_t BeginWait(std::int64_t max_wait_ns, std::vector<pollfd>& entries);
  void EndWait();

  // `kind` is an sbe::MarketDataKind. Does nothing if already subscribed.
  void Subscribe(std::uint32_t symbol, std::uint8_t kind) { feed_.Subscribe(symbol, kind); }
  void Unsubscribe(std::uint32_t symbol, std::uint8_t kind) { feed_.Unsubscribe(symbol, kind); }
  [[nodiscard]] FeedSubscriptions& feed() { return feed_; }

  // Adds the nodes that are not known yet.
  void AddNodes(const std::vector<NodeAddresses>& nodes);

  [[nodiscard]] std::size_t in_flight() const { return in_flight_.size(); }
  // The index of the node that currently receives the commands.
  [[nodiscard]] std::size_t target() const { return target_; }
  [[nodiscard]] bool IsConnected(std::size_t node) const { return !nodes_[node].IsClosed(); }
  // Whether the node is resending events that the client missed.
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
  // The delay before reconnecting to a node after a lost connection.
  static constexpr std::int64_t kLostRetryNs = 10 * kNsPerMs;

  // ---- cluster_client.cc: choosing nodes ----
  void OpenLinks();
  [[nodiscard]] LogonOptions CurrentLogonOptions() const;
  void Disconnect(std::size_t node, std::int64_t retry_after_ns);
  void CheckLinks();
  void CheckTimeouts();
  // Resends all pending requests to this node, no earlier than `not_before_ns`. The first request
  // goes alone as a probe; the others follow its response.
  void SetTarget(std::size_t node, std::int64_t not_before_ns);
  // For an unknown leader: sends the requests to another node after a backoff.
  void TryNextNode();
  [[nodiscard]] std::size_t Next() const;
  [[nodiscard]] std::size_t FindOrAddNode(const NodeAddresses& addresses);

  // ---- cluster_client_responses.cc: handling messages ----
  void Drain(std::size_t node);
  void HandleMessage(std::size_t node, std::span<const std::byte> message);
  // Ends the probing if the message is the result of the probe.
  void CheckProbeResult(std::size_t node, std::span<const std::byte> message);
  void HandleReport(std::size_t node, std::span<const std::byte> message);
  void HandleReply(std::size_t node, std::span<const std::byte> message);
  void HandleRedirect(std::size_t node, std::span<const std::byte> message);
  void HandleNewLeader(std::span<const std::byte> message);
  void HandleSessionReject(std::size_t node, std::span<const std::byte> message);
  // The addresses of the node that a message names.
  template <class Codec>
  [[nodiscard]] NodeAddresses ReadAddresses(Codec& message) const;
  void FollowLeader(std::size_t node);
  void Finish(std::size_t node, const RequestId& id, Outcome outcome,
              std::span<const std::byte> message);

  const ClusterClientOptions options_;
  const ClusterClientHandlers handlers_;
  const Clock& clock_;
  CommandBuilder subscribe_commands_;
  RetryPolicy retry_;
  std::vector<NodeLink> nodes_;
  RequestsInFlight in_flight_;
  FeedSubscriptions feed_{nodes_, subscribe_commands_, clock_};
  std::vector<pollfd> waits_;
  std::size_t target_ = 0;
  bool is_probing_ = true;
  RequestId probe_ = {};  // while probing: the request that was sent last
  std::int64_t hold_until_ns_ = 0;
  std::int64_t last_heard_ns_ = 0;  // when the target last responded to a command
  ClusterClientCounters counters_;
};

}  // namespace lockstep
