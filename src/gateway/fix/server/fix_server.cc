#include "gateway/fix/server/fix_server.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <expected>
#include <future>
#include <memory>
#include <utility>

#include "base/counter.h"
#include "gateway/fix/server/fix_loop.h"
#include "gateway/fix/server/order_port_gate.h"
#include "gateway/gateway_limits.h"

namespace lockstep::fix {
namespace {

// Keeps session ids apart from those of the binary gateway (no high bit) and of HTTP (bit 63).
constexpr std::uint64_t kFixSessionBit = std::uint64_t{1} << 62U;

}  // namespace

Server::Server(const ServerConfig& config, const NodeParts& parts,
               const std::vector<EventRing::Reader*>& readers)
    : tls_(config.tls), shared_(new SharedByLoops{.parts = parts, .fast_path = config.fast_path}) {
  // Ids start at the current time, so an event for a session of an earlier run matches none.
  const std::uint64_t first_id = kFixSessionBit | static_cast<std::uint64_t>(parts.clock.WallNs());
  for (EventRing::Reader* const reader : readers) {
    loops_.push_back(std::make_unique<Loop>(
        *shared_, *reader, Loop::Ids{.first = first_id + loops_.size(), .step = readers.size()}));
    if (!config.cores.empty()) {
      loops_.back()->thread().PollOn(config.cores.at(loops_.size() - 1));
    }
  }
  gate_ = std::make_unique<OrderPortGate>(loops_);
}

Server::~Server() { Stop(); }

void Server::Start() {
  for (const auto& loop : loops_) {
    loop->Start();
  }
}

Result<std::uint16_t> Server::Listen(Port port, const std::string& host, std::uint16_t number) {
  const GatewayLimits& limits = shared_->parts.limits;
  auto opened = Listener::Open(
      {.address = host,
       .port = number,
       .max_connections = limits.max_connections,
       .max_connections_per_address = limits.max_connections_per_address,
       .certificate = tls_,
       // Binance's connector reads and writes one TLS session on two threads, without a lock. It
       // can lose its Logon if a session ticket arrives at the same moment.
       .handshaker = {.thread_name = "fix tls",
                      .timeout_ns = limits.logon_timeout_ns,
                      .sends_session_ticket = false},
       .starts_suspended = port == Port::kOrder,
       .evicts = shared_->parts.shares != nullptr && shared_->parts.shares->limits().sessions != 0},
      loops_.front()->thread(), port_counters_,
      [this, port](AcceptedSocket accepted) { OnAccepted(std::move(accepted), port); });
  if (!opened) {
    return std::unexpected(opened.error());
  }
  auto& listener = port == Port::kOrder ? order_listener_ : market_listener_;
  listener = std::move(*opened);
  RunOnFirstLoop([&] {
    listener->Start();
    if (port == Port::kOrder) {
      gate_->Begin(*listener);
    }
  });
  return listener->port();
}

void Server::RunOnFirstLoop(const std::function<void()>& work) {
  const auto done = std::make_shared<std::promise<void>>();
  const std::future<void> has_run = done->get_future();
  loops_.front()->services().post([&work, done] {
    work();
    done->set_value();
  });
  has_run.wait();
}

void Server::OnAccepted(AcceptedSocket accepted, Port port) {
  if (port == Port::kOrder && !gate_->is_listening()) {
    return;  // its TLS handshake has outlasted the tenure
  }
  if (!accepted.slot.granted()) {
    Count(shared_->counters.connections_refused);
    return;  // FIX has no message for a client that has not named itself
  }
  Count(shared_->counters.connections_accepted);
  std::uint64_t& turn = port == Port::kOrder ? order_connections_ : market_connections_;
  loops_[turn++ % loops_.size()]->Serve(std::move(accepted), port);
}

void Server::SetStorageFailed(bool has_failed) {
  for (const auto& loop : loops_) {
    loop->SetStorageFailed(has_failed);
  }
  loops_.front()->services().post([this, has_failed] { gate_->SetStorageFailed(has_failed); });
}

void Server::BeginDrain() {
  // The ports close first, so that a client that is logged out moves on to another node.
  loops_.front()->thread().Post([this] {
    gate_->Shut();
    if (market_listener_ != nullptr) {
      market_listener_->Close();
    }
  });
  for (const auto& loop : loops_) {
    drained_.push_back(loop->Drain());
  }
}

bool Server::AwaitDrain(std::int64_t timeout_ns) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::nanoseconds(timeout_ns);
  return std::ranges::all_of(drained_, [&](const std::future<void>& one) {
    return one.wait_until(deadline) == std::future_status::ready;
  });
}

void Server::Stop() {
  for (const auto& loop : loops_) {
    loop->Stop();
  }
  order_listener_.reset();
  market_listener_.reset();
}

const Counters& Server::counters() const { return shared_->counters; }

const ClusterCounters& Server::cluster_counters() const { return shared_->cluster_counters; }

std::vector<const OrderLatencies*> Server::latencies() const {
  std::vector<const OrderLatencies*> all;
  all.reserve(loops_.size());
  for (const auto& loop : loops_) {
    all.push_back(&loop->services().egress.latencies());
  }
  return all;
}

}  // namespace lockstep::fix
