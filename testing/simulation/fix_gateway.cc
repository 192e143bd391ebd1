#include "testing/simulation/fix_gateway.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <utility>

#include "base/assert.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/durable/durable_session.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/session/output_buffer.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"

namespace lockstep::simulation {

class SimulatedFixGateway::Connection final : public fix::Transport {
 public:
  Connection(fix::Services& services, SessionId id, std::shared_ptr<Wire> wire)
      : services_(services), id_(id), wire_(std::move(wire)) {}
  ~Connection() override { services_.egress.Remove(id_); }

  fix::OutputBuffer& output() override { return output_; }
  void Flush() override {
    if (!output_.empty()) {
      const std::string_view text = output_.Front();
      const auto bytes = std::as_bytes(std::span(text));
      wire_->SendDown(Bytes(bytes.begin(), bytes.end()));
      output_.Consume(bytes.size());
    }
  }
  void Close() override {
    Flush();
    output_.Seal();
    wire_->CloseAtNode();
    is_closed_ = true;
  }

  void Receive(const Bytes& bytes) { input_.append(SbeBuffer(bytes.data()), bytes.size()); }

  // Makes the calls that the session is waiting for.
  void Advance() {
    DeliverInput();
    if (session_ == nullptr) {
      return;
    }
    for (Flush(); !is_closed_ && output_.TakeDrained(); Flush()) {
      session_->OnDrained();
    }
    if (is_closed_ && !std::exchange(is_close_reported_, true)) {
      session_->OnClosed();
    }
  }

  void OnTick() {
    if (session_ != nullptr) {
      session_->OnTick();
    }
    Advance();
  }

  void EndTenure() {
    if (session_ != nullptr) {
      session_->End(fix::EndCause::kTenureEnded);
    }
    Close();
    Advance();
  }

  [[nodiscard]] bool IsFinished() const {
    return session_ == nullptr ? is_closed_ : is_close_reported_ && session_->IsSettled();
  }
  [[nodiscard]] const std::shared_ptr<Wire>& wire() const { return wire_; }

 private:
  // The client writes only whole, well-formed messages.
  void DeliverInput() {
    while (!is_closed_ && !input_.empty()) {
      const std::size_t size = fix::FrameMessage(input_).size;
      const bool is_parsed = message_.Parse(std::string_view(input_).substr(0, size));
      LOCKSTEP_ASSERT(is_parsed);
      if (session_ == nullptr) {
        LogOn();
      } else if (session_->OnMessage(message_) == fix::Intake::kNotNow) {
        return;
      }
      input_.erase(0, size);
    }
  }

  void LogOn() {
    if (const auto refusal = fix::VerifyLogon(message_, services_, logon_)) {
      fix::RefuseLogon(logon_, *refusal, services_, *this);
      return;
    }
    session_ = fix::MakeDurableSession(
        {.id = id_, .services = services_, .transport = *this, .logon = logon_});
    services_.egress.Register(id_, *session_);
    session_->Start();
  }

  fix::Services& services_;
  const SessionId id_;
  const std::shared_ptr<Wire> wire_;
  std::string input_;
  fix::Message message_;
  fix::OutputBuffer output_;
  fix::Logon logon_ = {.peer = "10.9.9.9"};
  std::unique_ptr<fix::Session> session_;  // null before the Logon
  bool is_closed_ = false;
  bool is_close_reported_ = false;
};

SimulatedFixGateway::SimulatedFixGateway(const fix::NodeParts& parts, EventRing::Reader& reader,
                                         FixBook& book, Timeline& timeline,
                                         std::function<void()> wake)
    : reader_(reader),
      book_(book),
      timeline_(timeline),
      services_(parts, reader, counters_, cluster_counters_,
                [this, wake = std::move(wake)](std::function<void()> work) {
                  posted_.push_back(std::move(work));
                  wake();
                }),
      // Far from the ids of the binary gateway, which start at the wall time.
      next_session_(2 * static_cast<std::uint64_t>(parts.clock.WallNs())) {
  services_.session_history = this;
  parts.cluster->leadership().Listen(alive_, [this] {
    services_.post([this] {
      services_.in_flight.OnLeadership();
      ReviewTenure();
    });
  });
}

SimulatedFixGateway::~SimulatedFixGateway() = default;

// ---- connections ----

SimulatedFixGateway::Connection* SimulatedFixGateway::Find(
    const std::shared_ptr<Wire>& wire) const {
  const auto found = std::ranges::find(connections_, wire, &Connection::wire);
  return found == connections_.end() ? nullptr : found->get();
}

void SimulatedFixGateway::OnConnected(std::shared_ptr<Wire> wire) {
  services_.post([this, wire = std::move(wire)] {
    if (epoch_ == Leadership::kNoIngressEpoch) {
      wire->CloseAtNode();
    } else {
      connections_.push_back(
          std::make_unique<Connection>(services_, SessionId(next_session_++), wire));
    }
  });
}

void SimulatedFixGateway::OnBytes(const std::shared_ptr<Wire>& wire, Bytes bytes) {
  services_.post([this, wire, received = std::move(bytes)] {
    if (Connection* const connection = Find(wire)) {
      connection->Receive(received);
      connection->Advance();
    }
  });
}

void SimulatedFixGateway::OnClosed(const std::shared_ptr<Wire>& wire) {
  services_.post([this, wire] {
    if (Connection* const connection = Find(wire)) {
      connection->Close();
    }
  });
}

// ---- the duty cycle ----

void SimulatedFixGateway::DoWork() {
  services_.ReadClock();
  for (const auto& work : std::exchange(posted_, {})) {
    work();
  }
  // A poll may end in the middle of an entry's events.
  services_.egress.Poll(timeline_.OneIn(4) ? 1 : kMaxEventsPerPoll);
  for (const auto& connection : connections_) {
    connection->Advance();
  }
}

void SimulatedFixGateway::OnTick() {
  services_.ReadClock();
  services_.in_flight.OnTick();
  for (const auto& connection : connections_) {
    connection->OnTick();
  }
  std::erase_if(connections_, [](const auto& connection) { return connection->IsFinished(); });
  ReviewTenure();
}

void SimulatedFixGateway::ReviewTenure() {
  const std::uint64_t current = services_.in_flight.ingress_epoch();
  if (current == epoch_) {
    return;
  }
  for (const auto& connection : std::exchange(connections_, {})) {
    connection->EndTenure();
  }
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  const bool may_listen = services_.reference.rules() >= kRulesOfSessions &&
                          services_.Submit(EncodeSessionStep({.kind = StepKind::CLOSE_ALL}, buffer),
                                           {.session = SessionId(), .account = AccountId()});
  epoch_ = may_listen ? current : Leadership::kNoIngressEpoch;
}

// ---- history ----

void SimulatedFixGateway::ReadSessionWindow(std::int64_t log_position,
                                            const SessionWindowQuery& query, WindowHandler done) {
  const std::int64_t delay_ns = timeline_.Between(0, (timeline_.OneIn(20) ? 300 : 2) * kNsPerMs);
  timeline_.After(
      delay_ns, [this, log_position, query, done = std::move(done), alive = std::weak_ptr(alive_)] {
        if (alive.expired()) {
          return;
        }
        if (timeline_.OneIn(100)) {
          done(Error(StatusCode::kUnavailable, "history is behind"));
        } else {
          done(book_.Read(log_position, query, timeline_.OneIn(2) ? 3 : 500));
        }
      });
}

// The simulated client never sets PossResend.
void SimulatedFixGateway::WasClientIdUsed(std::int64_t /*log_position*/, AccountId /*account*/,
                                          SymbolId /*symbol*/, std::string_view /*client_order_id*/,
                                          std::function<void(Result<bool>)> done) {
  done(Error(StatusCode::kUnimplemented, "the simulation stores no orders"));
}

}  // namespace lockstep::simulation
