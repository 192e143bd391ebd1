#include "client/cluster_client.h"

#include <time.h>

#include <algorithm>
#include <iterator>
#include <list>
#include <utility>

#include "base/assert.h"
#include "base/time_units.h"
#include "client/sbe_client.h"
#include "lockstep_sbe/CommandHeader.h"
#include "protocol/entry.h"
#include "protocol/request_window.h"

namespace lockstep {
namespace {

// The delay before reconnecting to a node after a timeout.
constexpr std::int64_t kSilentRetryNs = 1'000 * kNsPerMs;

// `message`: a command or a query.
void SetBeginsAgain(std::span<std::byte> message, bool begins_again) {
  sbe::CommandHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                            sbe::CommandHeader::sbeSchemaVersion());
  const unsigned others = header.flags() & ~unsigned{kCommandResumes};
  header.flags(static_cast<std::uint16_t>(others | (begins_again ? kCommandResumes : 0U)));
}

bool HasExpiredRequest(const RequestsInFlight& requests, std::int64_t deadline_ms,
                       std::int64_t now_ns) {
  return deadline_ms > 0 && !requests.empty() &&
         now_ns - requests.oldest().submitted_ns > deadline_ms * kNsPerMs;
}

}  // namespace

ClusterClient::ClusterClient(ClusterClientOptions options, ClusterClientHandlers handlers)
    : options_(std::move(options)),
      handlers_(std::move(handlers)),
      clock_(options_.host->clock()),
      subscribe_commands_(options_.host->RandomNumber()),
      // Every client needs a different number.
      retry_(options_.retry, subscribe_commands_.last_request_id().high) {
  AddNodes(options_.nodes);
  LOCKSTEP_ASSERT(!nodes_.empty());
}

ClusterClient::~ClusterClient() = default;

void ClusterClient::AddNodes(const std::vector<NodeAddresses>& nodes) {
  for (const NodeAddresses& node : nodes) {
    static_cast<void>(FindOrAddNode(node));
  }
}

std::size_t ClusterClient::FindOrAddNode(const NodeAddresses& addresses) {
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    if (nodes_[node].addresses().IsSameNode(addresses)) {
      nodes_[node].MergeAddresses(addresses);
      return node;
    }
  }
  nodes_.emplace_back(addresses, options_.transport, *options_.host);
  return nodes_.size() - 1;
}

bool ClusterClient::IsReady() const { return std::ranges::any_of(nodes_, &NodeLink::IsReady); }

std::string ClusterClient::refusal() const {
  for (const NodeLink& node : nodes_) {
    if (!node.refusal().empty()) {
      return node.address() + ": " + node.refusal();
    }
  }
  return {};
}

// ---- sending ----

void ClusterClient::Submit(const RequestId& id, std::span<const std::byte> command,
                           ResponseAt response_at) {
  in_flight_.Add(id, command, response_at, clock_.MonotonicNs());
}

void ClusterClient::Send() {
  if (in_flight_.unsent() == 0) {
    return;
  }
  const std::int64_t now_ns = clock_.MonotonicNs();
  // An attempt after the deadline would turn "never executed" into "unknown".
  if (now_ns < hold_until_ns_ || HasExpiredRequest(in_flight_, options_.deadline_ms, now_ns)) {
    return;
  }
  NodeLink& node = nodes_[target_];
  if (node.IsClosed()) {
    if (now_ns < node.next_try_ns() || !node.Open(now_ns)) {
      TryNextNode();
    }
    return;
  }
  if (!node.IsReady()) {
    return;
  }
  std::list<RequestInFlight>& all = in_flight_.all();
  // While probing, skip the other requests: there may be many.
  auto request = is_probing_ ? all.begin() : in_flight_.FirstUnsent();
  const auto end = is_probing_ ? std::next(all.begin()) : all.end();
  for (; request != end; ++request) {
    if (request->sent_ns != 0) {
      continue;
    }
    counters_.sent_again += request->was_sent ? 1U : 0U;
    in_flight_.MarkSent(*request, target_, now_ns);
    probe_ = request->id;
    SetBeginsAgain(request->message, is_probing_);
    if (!node.connection().Queue(request->message).ok()) {
      return Disconnect(target_, kLostRetryNs);
    }
  }
  if (!node.connection().Flush().ok()) {
    Disconnect(target_, kLostRetryNs);
  }
}

void ClusterClient::Poll(std::int64_t timeout_ms) {
  waits_.clear();
  const std::int64_t wait_ns = BeginWait(timeout_ms * kNsPerMs, waits_);
  const timespec wait = {wait_ns / kNsPerSecond, wait_ns % kNsPerSecond};
  ppoll(waits_.data(), waits_.size(), &wait, nullptr);
  EndWait();
}

std::int64_t ClusterClient::BeginWait(std::int64_t max_wait_ns, std::vector<pollfd>& entries) {
  Send();
  OpenLinks();
  for (NodeLink& node : nodes_) {
    if (!node.IsClosed()) {
      const bool write = node.connection().HasUnsent();
      entries.push_back({.fd = node.connection().fd(),
                         .events = static_cast<short>(write ? POLLIN | POLLOUT : POLLIN),
                         .revents = 0});
    }
  }
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (HasExpiredRequest(in_flight_, options_.deadline_ms, now_ns)) {
    return 0;
  }
  return in_flight_.unsent() > 0 && hold_until_ns_ > now_ns
             ? std::min(max_wait_ns, hold_until_ns_ - now_ns)
             : max_wait_ns;
}

void ClusterClient::EndWait() {
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    Drain(node);
  }
  CheckLinks();
  CheckTimeouts();
  feed_.Place(target_);
  Send();
}

// ---- choosing nodes ----

void ClusterClient::SetTarget(std::size_t node, std::int64_t not_before_ns) {
  target_ = node;
  hold_until_ns_ = not_before_ns;
  last_heard_ns_ = 0;
  // A new leader may turn away the first command and accept the second, which would reorder them.
  is_probing_ = true;
  in_flight_.SendAllAgain();
}

void ClusterClient::TryNextNode() {
  SetTarget(Next(), clock_.MonotonicNs() + retry_.NextPauseNs());
}

std::size_t ClusterClient::Next() const {
  // Try the nodes round-robin, so that each gets a try even if others name the wrong leader. Skip
  // nodes that were unreachable a moment ago.
  const std::int64_t now_ns = clock_.MonotonicNs();
  for (std::size_t step = 1; step < nodes_.size(); ++step) {
    const std::size_t node = (target_ + step) % nodes_.size();
    if (!nodes_[node].IsClosed() || now_ns >= nodes_[node].next_try_ns()) {
      return node;
    }
  }
  return (target_ + 1) % nodes_.size();
}

void ClusterClient::CheckTimeouts() {
  if (in_flight_.empty()) {
    return;
  }
  const std::int64_t now_ns = clock_.MonotonicNs();
  while (HasExpiredRequest(in_flight_, options_.deadline_ms, now_ns)) {
    const RequestInFlight expired = in_flight_.Take(in_flight_.oldest().id);
    if (handlers_.on_outcome) {
      handlers_.on_outcome(
          expired.id, expired.open_attempts == 0 ? Outcome::kNeverExecuted : Outcome::kUnknown, {});
    }
  }
  if (in_flight_.empty()) {
    return;
  }
  const NodeLink& target = nodes_[target_];
  const std::int64_t timeout_ns = options_.response_timeout_ms * kNsPerMs;
  const std::int64_t waiting_since_ns =
      in_flight_.oldest().sent_ns != 0 ? std::max(in_flight_.oldest().sent_ns, last_heard_ns_)
      : !target.IsClosed() && !target.IsReady() ? target.last_heard_ns()
                                                : now_ns;
  if (now_ns - waiting_since_ns > timeout_ns) {
    ++counters_.timeouts;
    TryNextNode();
  }
}

// ---- connections ----

void ClusterClient::OpenLinks() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    if (nodes_[node].IsClosed() && now_ns >= nodes_[node].next_try_ns() &&
        (options_.standby || node == target_) && !nodes_[node].Open(now_ns)) {
      nodes_[node].Close(now_ns + kSilentRetryNs);
    }
  }
}

LogonOptions ClusterClient::CurrentLogonOptions() const {
  LogonOptions logon;
  logon.begins_again = true;
  logon.cancel_on_disconnect = options_.cancel_on_disconnect;
  if (handlers_.last_private_sequence) {
    if (const auto last = handlers_.last_private_sequence()) {
      logon.resend = true;
      logon.last_private_sequence = *last;
    }
  }
  return logon;
}

void ClusterClient::Disconnect(std::size_t node, std::int64_t retry_after_ns) {
  counters_.connections_lost += nodes_[node].IsReady() ? 1U : 0U;
  nodes_[node].Close(clock_.MonotonicNs() + retry_after_ns);
  feed_.OnDisconnect(node);
  if (node == target_) {
    TryNextNode();
  }
}

void ClusterClient::Reconnect(std::size_t node) {
  // Do not close the connection now: the caller may still be processing its messages.
  nodes_[node].MarkForClose();
}

void ClusterClient::CheckLinks() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    NodeLink& link = nodes_[node];
    if (link.IsClosed()) {
      continue;
    }
    const bool is_lost = link.IsReady() ? !link.IsAlive(now_ns) : link.IsOverdue(now_ns);
    // A faster transport is not worth the orders that a disconnect would cancel.
    const bool may_switch =
        options_.cancel_on_disconnect == 0 && (node != target_ || in_flight_.empty());
    if (is_lost && !link.IsMarkedForClose()) {
      Disconnect(node, kSilentRetryNs);
    } else if (link.IsMarkedForClose() || (link.HasBetterTransport(now_ns) && may_switch)) {
      Disconnect(node, 0);
    }
  }
}

}  // namespace lockstep
