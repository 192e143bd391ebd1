#include "testing/simulation/network.h"

#include <algorithm>
#include <utility>

namespace lockstep::simulation {

// The client's end of a connection.
class ClientStream final : public ByteStream {
 public:
  explicit ClientStream(std::shared_ptr<Wire> wire) : wire_(std::move(wire)) {}
  ~ClientStream() override {
    wire_->wake_ = nullptr;
    wire_->Send(wire_->up_, [wire = wire_.get()] {
      if (Server* const server = wire->network_.Find(wire->address_);
          server != nullptr && wire->is_open_at_node_) {
        server->OnClosed(wire->shared_from_this());
      }
      wire->is_open_at_node_ = false;
    });
  }
  ClientStream(const ClientStream&) = delete;
  ClientStream& operator=(const ClientStream&) = delete;

  [[nodiscard]] Result<std::size_t> Write(std::span<const std::byte> bytes) override {
    if (wire_->has_ended_) {
      return Error(StatusCode::kIoError, "the connection has ended");
    }
    wire_->Send(wire_->up_,
                [wire = wire_.get(), sent = Bytes(bytes.begin(), bytes.end())]() mutable {
                  if (Server* const server = wire->network_.Find(wire->address_);
                      server != nullptr && wire->is_open_at_node_) {
                    server->OnBytes(wire->shared_from_this(), std::move(sent));
                  }
                });
    return bytes.size();
  }

  [[nodiscard]] Result<std::size_t> Read(std::span<std::byte> bytes) override {
    const std::size_t count = std::min(bytes.size(), wire_->arrived_.size() - wire_->read_);
    if (count == 0) {
      return wire_->has_ended_
                 ? Result<std::size_t>(Error(StatusCode::kIoError, "the connection has ended"))
                 : std::size_t{0};
    }
    std::copy_n(wire_->arrived_.begin() + static_cast<std::ptrdiff_t>(wire_->read_), count,
                bytes.begin());
    wire_->read_ += count;
    if (wire_->read_ == wire_->arrived_.size()) {
      wire_->arrived_.clear();
      wire_->read_ = 0;
    }
    return count;
  }

  [[nodiscard]] int fd() const override { return -1; }
  [[nodiscard]] bool HasUnsent() const override { return false; }
  [[nodiscard]] bool Wait(bool /*for_write*/, std::int64_t /*timeout_ms*/) const override {
    return false;
  }

 private:
  const std::shared_ptr<Wire> wire_;
};

// ---- Network ----

Server* Network::Find(const std::string& address) const {
  const auto found = servers_.find(address);
  return found == servers_.end() ? nullptr : found->second;
}

bool Network::IsCut(const std::string& address) const {
  const auto found = cuts_.find(address);
  return found != cuts_.end() && found->second;
}

std::int64_t Network::DelayNs() {
  // Occasionally a packet is lost, and TCP retransmits it.
  return timeline_.OneIn(500) ? timeline_.Between(5'000'000, 250'000'000)
                              : timeline_.Between(20'000, 400'000);
}

std::unique_ptr<ByteStream> Network::Connect(const std::string& address,
                                             std::function<void()> wake) {
  const auto wire = std::make_shared<Wire>(*this, address, std::move(wake));
  std::erase_if(wires_, [](const std::weak_ptr<Wire>& old) { return old.expired(); });
  wires_.push_back(wire);
  wire->Send(wire->up_, [this, created = wire.get()] {
    created->is_open_at_node_ = true;
    if (Server* const server = Find(created->address_)) {
      server->OnConnected(created->shared_from_this());
    } else {
      created->CloseAtNode();
    }
  });
  return std::make_unique<ClientStream>(wire);
}

void Network::Leave(const std::string& address, bool is_silent) {
  servers_.erase(address);
  for (const std::weak_ptr<Wire>& known : wires_) {
    if (const auto wire = known.lock(); wire != nullptr && wire->address_ == address) {
      wire->Break(is_silent);
    }
  }
}

void Network::BreakOne() {
  if (wires_.empty()) {
    return;
  }
  if (const auto wire = wires_[timeline_.Below(wires_.size())].lock();
      wire != nullptr && wire->is_open_at_node_) {
    if (Server* const server = Find(wire->address_)) {
      server->OnClosed(wire);
    }
    wire->Break(timeline_.OneIn(2));
  }
}

// ---- Wire ----

void Wire::Send(Direction& direction, std::function<void()> arrival) {
  Timeline& timeline = network_.timeline_;
  direction.arrives_ns = std::max(direction.arrives_ns, timeline.now_ns() + network_.DelayNs());
  direction.waiting.push_back(std::move(arrival));
  timeline.After(direction.arrives_ns - timeline.now_ns(),
                 [wire = shared_from_this(), &direction] { wire->Arrive(direction); });
}

void Wire::Arrive(Direction& direction) {
  if (network_.IsCut(address_)) {
    constexpr std::int64_t kSendAgainNs = 50'000'000;
    network_.timeline_.After(kSendAgainNs,
                             [wire = shared_from_this(), &direction] { wire->Arrive(direction); });
    return;
  }
  const std::function<void()> arrival = std::move(direction.waiting.front());
  direction.waiting.pop_front();
  arrival();
}

void Wire::SendDown(Bytes bytes) {
  Send(down_, [wire = this, sent = std::move(bytes)] {
    wire->arrived_.insert(wire->arrived_.end(), sent.begin(), sent.end());
    if (wire->wake_) {
      wire->wake_();
    }
  });
}

void Wire::CloseAtNode() {
  if (!std::exchange(is_open_at_node_, false)) {
    return;
  }
  Send(down_, [wire = this] {
    wire->has_ended_ = true;
    if (wire->wake_) {
      wire->wake_();
    }
  });
}

void Wire::Break(bool is_silent) {
  if (is_silent) {
    is_open_at_node_ = false;
  } else {
    CloseAtNode();
  }
}

}  // namespace lockstep::simulation
