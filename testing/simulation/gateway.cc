#include "testing/simulation/gateway.h"

#include <sys/uio.h>

#include <array>
#include <cstddef>
#include <utility>

namespace lockstep::simulation {

class SimulatedGateway::Connection final : public SessionTransport {
 public:
  Connection(SimulatedGateway& gateway, SessionId id, std::shared_ptr<Wire> wire)
      : gateway_(gateway), wire_(std::move(wire)), session_(id, gateway.services_, *this) {}

  void Flush() override {
    if (has_ended_) {
      return;
    }
    OutboundQueue& queue = session_.outbound();
    while (!queue.empty()) {
      std::array<iovec, 64> parts{};
      Bytes bytes;
      for (const iovec& part : std::span(parts).first(queue.Gather(parts))) {
        const auto* const begin = static_cast<const std::byte*>(part.iov_base);
        bytes.insert(bytes.end(), begin, begin + part.iov_len);
      }
      queue.Consume(bytes.size());
      wire_->SendDown(std::move(bytes));
      if (queue.empty()) {
        session_.OnDrained();
      }
    }
    if (session_.state() == Session::State::kClosing) {
      gateway_.End(*this);
    }
  }
  [[nodiscard]] std::string PeerAddress() const override { return "10.9.9.9"; }

  [[nodiscard]] Session& session() { return session_; }
  [[nodiscard]] Wire& wire() { return *wire_; }
  // Returns false if the connection had already ended.
  [[nodiscard]] bool SetEnded() { return !std::exchange(has_ended_, true); }
  [[nodiscard]] bool has_ended() const { return has_ended_; }

 private:
  SimulatedGateway& gateway_;
  const std::shared_ptr<Wire> wire_;
  Session session_;
  bool has_ended_ = false;
};

SimulatedGateway::SimulatedGateway(const GatewayParts& parts, std::function<void()> wake)
    : clock_(parts.clock),
      reader_(parts.reader),
      wake_(std::move(wake)),
      services_({.limits = limits_,
                 .clock = parts.clock,
                 .keys = parts.keys,
                 .commands = parts.commands,
                 .queries = parts.queries,
                 .reader = parts.reader,
                 .node = parts.node,
                 .market_data = &parts.market_data,
                 .market_data_sink = this,
                 .counters = counters_,
                 .cluster_counters = cluster_counters_,
                 .cluster = &parts.cluster,
                 .partition = parts.partition}),
      next_session_(static_cast<std::uint64_t>(clock_.WallNs())) {
  parts.cluster.leadership().Listen(alive_, [this] { leadership_changed_ = true; });
}

SimulatedGateway::~SimulatedGateway() = default;

// ---- connections ----

void SimulatedGateway::Post(std::function<void()> work) {
  arrivals_.push_back(std::move(work));
  wake_();
}

void SimulatedGateway::OnConnected(std::shared_ptr<Wire> wire) {
  Post([this, wire = std::move(wire)] {
    const SessionId id(next_session_++);
    sessions_[wire.get()] = id.value();
    const auto added =
        connections_.emplace(id.value(), std::make_unique<Connection>(*this, id, wire));
    added.first->second->Flush();
  });
}

void SimulatedGateway::OnBytes(const std::shared_ptr<Wire>& wire, Bytes bytes) {
  Post([this, wire, received = std::move(bytes)]() mutable {
    const auto session = sessions_.find(wire.get());
    if (session == sessions_.end()) {
      return;
    }
    Connection& connection = *connections_.at(session->second);
    if (!connection.has_ended()) {
      connection.session().OnBytes(received);
      connection.Flush();
    }
  });
}

void SimulatedGateway::OnClosed(const std::shared_ptr<Wire>& wire) {
  Post([this, wire] {
    if (const auto session = sessions_.find(wire.get()); session != sessions_.end()) {
      End(*connections_.at(session->second));
    }
  });
}

void SimulatedGateway::Deliver(std::span<const SubscriberId> subscribers,
                               std::shared_ptr<const std::vector<std::byte>> framed_messages) {
  Post([this, to = std::vector(subscribers.begin(), subscribers.end()),
        messages = std::move(framed_messages)] {
    for (const SubscriberId subscriber : to) {
      const auto connection = connections_.find(subscriber.value());
      if (connection != connections_.end() && !connection->second->has_ended()) {
        connection->second->session().OnMarketData(messages);
        connection->second->Flush();
      }
    }
  });
}

void SimulatedGateway::End(Connection& connection) {
  if (!connection.SetEnded()) {
    return;
  }
  connection.wire().CloseAtNode();
  services_.OnSessionEnded(connection.session());
}

void SimulatedGateway::RemoveEnded() {
  std::erase_if(connections_, [this](const auto& known) {
    if (known.second->has_ended()) {
      sessions_.erase(&known.second->wire());
    }
    return known.second->has_ended();
  });
}

// ---- the gateway thread's duty cycle ----

void SimulatedGateway::DoWork() {
  if (std::exchange(leadership_changed_, false)) {
    OnLeadership();
  }
  for (std::size_t waiting = arrivals_.size(); waiting > 0; --waiting) {
    const std::function<void()> work = std::move(arrivals_.front());
    arrivals_.pop_front();
    work();
  }
  services_.egress.Poll(kMaxEventsPerPoll);
  RemoveEnded();
}

void SimulatedGateway::OnTick() {
  services_.cancels.Retry(clock_.WallNs());
  for (const auto& [id, connection] : connections_) {
    if (!connection->has_ended() && connection->session().OnTick()) {
      connection->Flush();
    }
  }
  services_.in_flight.OnTick();
  RemoveEnded();
}

void SimulatedGateway::OnLeadership() {
  const auto leader = services_.OnLeadership();
  if (!leader) {
    return;
  }
  for (const auto& [id, connection] : connections_) {
    if (!connection->has_ended()) {
      connection->session().NotifyLeader(*leader);
      connection->Flush();
    }
  }
}

}  // namespace lockstep::simulation
