#include "testing/three_nodes/cluster_trader.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>

#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/cluster_client.h"
#include "client/wire.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/SessionReject.h"
#include "testing/support/random_orders.h"

namespace lockstep::testing_system {
namespace {

constexpr std::size_t kMaxInFlight = 64;
constexpr std::int64_t kSettleNs = 60 * kNsPerSecond;

ClusterClientOptions ClientOptions(const ClusterTraderOptions& options) {
  ClusterClientOptions client;
  client.nodes.assign(options.addresses.begin(), options.addresses.end());
  client.credentials = options.credentials;
  client.deadline_ms = 0;  // no deadline: the ledger needs the outcome of every command
  return client;
}

}  // namespace

ClusterTrader::ClusterTrader(ClusterTraderOptions options)
    : options_(std::move(options)),
      random_(options_.seed),
      client_(
          ClientOptions(options_),
          {.on_event = [this](std::size_t,
                              std::span<const std::byte> message) { ledger_.RecordEvent(message); },
           .on_outcome =
               [this](const RequestId& id, Outcome outcome, std::span<const std::byte> message) {
                 HandleOutcome(id, outcome, message);
               },
           .last_private_sequence = [this] { return ledger_.last_sequence(); }}),
      orders_per_second_(options_.orders_per_second),
      thread_([this] { Run(); }) {}

ClusterTrader::~ClusterTrader() { Stop(); }

void ClusterTrader::Stop() {
  stopping_.store(true);
  if (thread_.joinable()) {
    thread_.join();
  }
}

void ClusterTrader::Abandon() {
  is_abandoned_.store(true);
  Stop();
}

void ClusterTrader::Resume() {
  stopping_.store(false);
  thread_ = std::thread([this] { Run(); });
}

void ClusterTrader::Fault(const std::string& what) {
  if (fault_.empty()) {
    fault_ = what;
  }
}

std::string ClusterTrader::Describe() const {
  const ClusterClientCounters& counters = client_.counters();
  std::string text = "sending to node " + std::to_string(client_.target()) + ", connected to";
  for (std::size_t node = 0; node < options_.addresses.size(); ++node) {
    text += client_.IsConnected(node) ? " " + std::to_string(node) : "";
  }
  return text + ", resent " + std::to_string(counters.sent_again) + ", redirects " +
         std::to_string(counters.redirects) + ", leader events " +
         std::to_string(counters.leader_events) + ", timeouts " +
         std::to_string(counters.timeouts) + ", connections " +
         std::to_string(counters.connections) + " of which lost " +
         std::to_string(counters.connections_lost);
}

void ClusterTrader::Run() {
  next_order_ns_ = clock_.MonotonicNs();
  while (!stopping_.load()) {
    SubmitDue();
    client_.Poll(5);
  }
  const std::int64_t deadline_ns = clock_.MonotonicNs() + kSettleNs;
  while (client_.in_flight() > 0 && !is_abandoned_.load()) {
    client_.Poll(20);
    if (clock_.MonotonicNs() > deadline_ns) {
      return Fault(std::to_string(client_.in_flight()) +
                   " commands were not answered in a minute; " + Describe());
    }
  }
}

void ClusterTrader::SubmitDue() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  const auto gap_ns =
      static_cast<std::int64_t>(static_cast<double>(kNsPerSecond) / orders_per_second_.load());
  if (is_burst_due_.exchange(false)) {
    next_order_ns_ -= static_cast<std::int64_t>(kMaxInFlight) * gap_ns;
  }
  while (now_ns >= next_order_ns_ && client_.in_flight() < kMaxInFlight) {
    const auto command = RandomOrderCommand(random_, commands_, ledger_);
    submitted_ns_.push_back(now_ns);
    client_.Submit(commands_.last_request_id(), command);
    next_order_ns_ += gap_ns;
  }
  // Orders that could not be sent in time are skipped.
  next_order_ns_ = std::max(next_order_ns_, now_ns);
}

void ClusterTrader::HandleOutcome(const RequestId& id, Outcome outcome,
                                  std::span<const std::byte> message) {
  const std::int64_t waited_ns = clock_.MonotonicNs() - submitted_ns_[id.low - 1];
  longest_wait_ns_.store(std::max(longest_wait_ns_.load(), waited_ns));
  switch (outcome) {
    case Outcome::kExecuted:
      break;
    case Outcome::kRejected:
      if (ledger_.HasSeen(id)) {
        Fault("an executed command was rejected");
      }
      break;
    case Outcome::kReplayed: {
      ++replayed_;
      auto replayed = As<sbe::RequestReplayed>(message);
      if (replayed && replayed->reason() == sbe::RejectReason::NONE && !ledger_.HasSeen(id)) {
        Fault("a command was reported as executed, but its events did not arrive");
      }
      break;
    }
    case Outcome::kRefused: {
      auto reject = As<sbe::SessionReject, 1>(message);
      Fault("a command was refused: " +
            (reject ? std::string(sbe::SessionError::c_str(reject->sessionError())) : ""));
      break;
    }
    case Outcome::kMoved:
    case Outcome::kNeverExecuted:
    case Outcome::kUnknown:
      Fault("the client gave up on a command");
      break;
  }
  acknowledged_.fetch_add(1);
}

}  // namespace lockstep::testing_system
