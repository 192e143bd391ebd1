#include "gateway/sbe/sbe_loop.h"

#include <utility>

#include "base/counter.h"
#include "gateway/gateway_limits.h"
#include "lockstep_sbe/SessionError.h"

namespace lockstep {

SbeLoop::SbeLoop(const SbeLoopServices& shared, EventRing::Reader& reader, SessionIds ids)
    : clock_(shared.clock),
      audited_(shared.audit == nullptr
                   ? nullptr
                   : std::make_unique<AuditedCommands>(
                         *shared.audit, clock_, shared.config.node,
                         [this](std::function<void()> work) { thread_.Post(std::move(work)); },
                         [this](SessionId session, const Result<std::uint64_t>& intent) {
                           OnAnnounced(session, intent);
                         })),
      reader_(reader),
      services_(
          {.limits = shared.config.limits,
           .clock = clock_,
           .keys = shared.keys,
           .commands = shared.commands,
           .queries = shared.queries,
           .reader = reader,
           .node = shared.config.node,
           .market_data = shared.market_data,
           .market_data_sink = this,
           .counters = shared.counters,
           .cluster_counters = shared.cluster_counters,
           .cluster = shared.cluster,
           .audited = audited_.get(),
           .partition = shared.partition,
           .feed_packets = shared.config.feed_packets,
           .shares = shared.config.shares,
           .meters_disk = ids.first % ids.step == 0,
           .after = [this](auto delay,
                           std::function<void()> work) { thread_.After(delay, std::move(work)); }}),
      table_(thread_, clock_,
             {.connections_open = shared.counters.connections_open,
              // Sessions count their own received bytes.
              .bytes_received = shared.port_counters.bytes_received,
              .bytes_sent = shared.counters.bytes_sent}),
      next_session_(ids.first),
      session_step_(ids.step) {
  if (shared.config.fast_path) {
    services_.ingress.SetFastPath(
        [this](std::function<void()> work) { thread_.Post(std::move(work)); },
        [this, &run = shared.config.fast_path] { return run([this] { PumpEvents(); }); });
  }
  if (shared.cluster != nullptr) {
    shared.cluster->leadership().Listen(alive_, [this] {
      thread_.Post([this] {
        if (const auto leader = services_.OnLeadership()) {
          NotifyLeader(*leader);
        }
      });
    });
  }
}

SbeLoop::~SbeLoop() { Stop(); }

void SbeLoop::Start() {
  thread_.Watch(
      reader_.waker(), [this] { PumpEvents(); }, [this] { return is_dozing_ || reader_.Empty(); });
  thread_.Every(kGatewayTick, [this] { OnTick(); });
  table_.CheckDeadlinesEvery(kGatewayTick);
  thread_.Start();
  is_running_ = true;
}

void SbeLoop::PumpEvents() {
  const std::size_t handled = services_.egress.Poll(kMaxEventsPerPoll);
  services_.events.PrefaultSpare();
  // A lone event ends an idle cluster's Tick. Dozing after it would only add a wake-up.
  if (handled > 1 && handled < kMaxEventsPerPoll && connections_.empty() && !is_dozing_) {
    Doze();
  }
}

// With no clients, events are only stored for later resends, which is not urgent. Dozing saves the
// engine the cost of waking this thread.
void SbeLoop::Doze() {
  is_dozing_ = true;
  reader_.Doze(true);
  thread_.After(kGatewayDoze, [this] {
    reader_.Doze(false);
    is_dozing_ = false;
  });
}

void SbeLoop::Deliver(std::span<const SubscriberId> subscribers,
                      std::shared_ptr<const std::vector<std::byte>> framed_messages) {
  if (deliveries_.Put({{subscribers.begin(), subscribers.end()}, std::move(framed_messages)})) {
    thread_.Post([this] { DeliverPending(); });
  }
}

void SbeLoop::DeliverPending() {
  deliveries_.Take(delivering_);
  for (const Delivery& delivery : delivering_) {
    for (const SubscriberId subscriber : delivery.subscribers) {
      if (Connection* connection = Find(subscriber.value())) {
        connection->session().OnMarketData(delivery.framed_messages);
      }
    }
  }
  // Flushing an empty queue is free, so a connection that appears several times is written once.
  for (const Delivery& delivery : delivering_) {
    for (const SubscriberId subscriber : delivery.subscribers) {
      if (Connection* connection = Find(subscriber.value())) {
        connection->Flush();
      }
    }
  }
  delivering_.clear();
}

void SbeLoop::SetRefusal(GatewayRefusal refusal, const std::string& text) {
  thread_.Post([this, refusal, text] {
    services_.stop = {static_cast<sbe::SessionError::Value>(refusal), text};
    const bool storage_failed = refusal == GatewayRefusal::kStorageFailed;
    services_.in_flight.OnStorage(storage_failed);
    if (storage_failed) {
      services_.cancels.Clear();
    }
  });
}

void SbeLoop::AnnounceLeader(std::int32_t member) {
  thread_.Post([this, member] { NotifyLeader(services_.Announce(member)); });
}

void SbeLoop::NotifyLeader(const LeaderHint& leader) {
  for (const auto& [id, connection] : connections_) {
    connection->session().NotifyLeader(leader);
    connection->Flush();
  }
}

void SbeLoop::OnTick() {
  services_.cancels.Retry(clock_.WallNs());
  for (const auto& [id, connection] : connections_) {
    connection->OnTick();
  }
  Count(services_.counters.slow_consumers, table_.ShedBacklog(kMaxLoopBacklogBytes));
  services_.in_flight.OnTick();
  services_.egress.Prefault();
  AdvanceDrain();
}

void SbeLoop::OnAnnounced(SessionId session, const Result<std::uint64_t>& intent) {
  if (Connection* const connection = Find(session.value())) {
    connection->session().OnAnnounced(intent);
    connection->Flush();
  } else if (intent) {
    audited_->Rejected(*intent, sbe::SessionError::NOT_LOGGED_ON, "the session had ended");
  }
}

bool SbeLoop::AnythingInFlight() const {
  for (const auto& [id, connection] : connections_) {
    const bool active = connection->session().state() == Session::State::kActive;
    if (active && connection->session().InFlightCount() != 0) {
      return true;
    }
  }
  return !services_.cancels.empty() || !services_.held_responses.empty();
}

void SbeLoop::AdvanceDrain() {
  if (drain_ == DrainPhase::kResponding && !AnythingInFlight()) {
    drain_ = DrainPhase::kCancelling;
  }
  if (drain_ == DrainPhase::kCancelling) {
    bool all_sent = true;
    for (const auto& [id, connection] : connections_) {
      Session& session = connection->session();
      if (session.cancel_on_disconnect() && services_.in_flight.AcceptsCommands() &&
          !session.SubmitDisconnectCancel()) {
        all_sent = false;
        break;
      }
    }
    if (all_sent && !AnythingInFlight()) {
      drain_ = DrainPhase::kClosing;
      for (const auto& [id, connection] : connections_) {
        connection->session().Close(sbe::SessionError::SHUTTING_DOWN,
                                    "the exchange is shutting down");
        connection->Flush();
      }
    }
  }
  if (drain_ == DrainPhase::kClosing && connections_.empty()) {
    drain_ = DrainPhase::kDone;
    drained_.set_value();
  }
}

std::future<void> SbeLoop::Drain() {
  auto drained = drained_.get_future();
  thread_.Post([this] {
    if (services_.stop.error == sbe::SessionError::NONE) {
      services_.stop = {sbe::SessionError::SHUTTING_DOWN, "the exchange is shutting down"};
    }
    drain_ = DrainPhase::kResponding;
    AdvanceDrain();
  });
  return drained;
}

void SbeLoop::Stop() {
  if (!std::exchange(is_running_, false)) {
    return;
  }
  // Runs on the loop, after all previously posted work.
  std::promise<void> closed;
  thread_.Post([this, &closed] {
    table_.CloseConnections();
    closed.set_value();
  });
  closed.get_future().wait();
  thread_.Stop();
  connections_.clear();
}

void SbeLoop::Serve(AcceptedSocket accepted) {
  // Shared, because posted work must be copyable.
  thread_.Post([this, socket = std::make_shared<AcceptedSocket>(std::move(accepted))] {
    AddConnection(std::move(*socket));
  });
}

void SbeLoop::AddConnection(AcceptedSocket accepted) {
  if (drain_ != DrainPhase::kNotDraining) {
    return;
  }
  const SessionId id(next_session_);
  next_session_ += session_step_;
  const auto connection =
      std::make_shared<Connection>(std::move(accepted), table_, id, services_, *this);
  connections_.emplace(id.value(), connection);
  table_.Add(connection);
  connection->Start();
}

void SbeLoop::OnSessionEnded(Connection& connection) {
  services_.OnSessionEnded(connection.session());
}

void SbeLoop::OnClosed(Connection& connection) {
  // Posted, because the caller may be iterating over the connections, or be the connection itself.
  thread_.Post([this, id = connection.session().id().value()] { connections_.erase(id); });
}

Connection* SbeLoop::Find(std::uint64_t session) const {
  const auto found = connections_.find(session);
  return found == connections_.end() ? nullptr : found->second.get();
}

}  // namespace lockstep
