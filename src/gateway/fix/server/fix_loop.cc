#include "gateway/fix/server/fix_loop.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <future>
#include <memory>
#include <utility>
#include <vector>

#include "base/counter.h"
#include "base/strong_id.h"
#include "gateway/fix/binance/binance_session.h"
#include "gateway/fix/durable/durable_session.h"
#include "gateway/fix/market/market_session.h"
#include "gateway/gateway_limits.h"
#include "market_data/feed.h"

namespace lockstep::fix {
namespace {

constexpr std::chrono::milliseconds kLoopRetry{1};

}  // namespace

Loop::Loop(SharedByLoops& shared, EventRing::Reader& reader, Ids ids)
    : shared_(shared),
      reader_(reader),
      services_(shared.parts, reader, shared.counters, shared.cluster_counters,
                [this](std::function<void()> work) {
                  thread_.Post([this, posted = std::move(work)] {
                    services_.ReadClock();
                    posted();
                  });
                }),
      hub_(services_, SubscriberId(ids.first)),
      table_(thread_, services_.clock,
             {.connections_open = shared.counters.connections_open,
              .bytes_received = shared.counters.bytes_received,
              .bytes_sent = shared.counters.bytes_sent}),
      last_id_(ids.first),
      id_step_(ids.step) {
  if (shared.fast_path) {
    services_.ingress.SetFastPath(
        [this](std::function<void()> work) { thread_.Post(std::move(work)); },
        [this] { return shared_.fast_path([this] { PumpEvents(); }); });
  }
  if (services_.cluster != nullptr) {
    services_.cluster->leadership().Listen(
        alive_, [this] { services_.post([this] { services_.in_flight.OnLeadership(); }); });
  }
}

Loop::~Loop() { Stop(); }

void Loop::Start() {
  thread_.Watch(reader_.waker(), [this] { PumpEvents(); }, [this] { return reader_.Empty(); });
  thread_.Every(kGatewayTick, [this] { OnTick(); });
  table_.CheckDeadlinesEvery(kGatewayTick);
  thread_.Start();
  is_running_ = true;
}

void Loop::Serve(AcceptedSocket accepted, Port port) {
  // Shared, because posted work must be copyable.
  thread_.Post([this, port, socket = std::make_shared<AcceptedSocket>(std::move(accepted))] {
    AddConnection(std::move(*socket), port);
  });
}

void Loop::AddConnection(AcceptedSocket accepted, Port port) {
  if (is_draining_) {
    return;
  }
  if (connections_.empty()) {
    // The first client must find the current rules and symbols, even just after the log's replay.
    while (PumpEvents()) {
    }
  }
  reader_.Doze(false);
  last_id_ += id_step_;
  const auto& connection = connections_.emplace_back(
      std::make_shared<Connection>(std::move(accepted), port, SessionId(last_id_), *this));
  table_.Add(connection);
  connection->Start();
}

std::unique_ptr<Session> Loop::MakeSession(const SessionContext& context) {
  if (context.logon.port == Port::kMarket) {
    return MakeMarketSession(context, hub_);
  }
  return context.logon.IsDurable() ? MakeDurableSession(context) : MakeBinanceSession(context);
}

bool Loop::PumpEvents() {
  services_.ReadClock();
  const std::size_t handled = services_.egress.Poll(kMaxEventsPerPoll);
  RetrySoon();
  return handled >= kMaxEventsPerPoll;
}

void Loop::RetryLater(Connection& connection) {
  paused_.push_back(&connection);
  if (!std::exchange(has_retry_timer_, true)) {
    thread_.After(kLoopRetry, [this] {
      has_retry_timer_ = false;
      RetryPaused();
    });
  }
}

void Loop::RetrySoon() {
  if (!paused_.empty() && !std::exchange(is_retry_posted_, true)) {
    thread_.Post([this] {
      is_retry_posted_ = false;
      RetryPaused();
    });
  }
}

void Loop::RetryPaused() {
  retrying_.swap(paused_);
  for (Connection* const connection : retrying_) {
    connection->HandleInput();
  }
  retrying_.clear();
}

void Loop::OnTick() {
  services_.ReadClock();
  services_.in_flight.OnTick();
  services_.egress.Prefault();
  hub_.OnTick();
  Count(services_.counters.slow_consumers, table_.ShedBacklog(kMaxLoopBacklogBytes));
  for (const auto& connection : connections_) {
    connection->OnTick();
  }
  RemoveFinished();
  // Only sessions of the order port wait for the ring. Without them the engine need not wake this
  // thread, which still reads the ring at each tick and before its sockets.
  reader_.Doze(std::ranges::none_of(
      connections_, [](const auto& connection) { return connection->port() == Port::kOrder; }));
}

void Loop::RemoveFinished() {
  std::erase_if(connections_, [this](const std::shared_ptr<Connection>& connection) {
    if (connection->is_open() || !connection->IsFinished()) {
      return false;
    }
    std::erase(paused_, connection.get());
    connection->DestroySession();
    return true;
  });
}

void Loop::EndTenure(std::function<void()> done) {
  services_.post([this, then = std::move(done)] {
    for (const auto& connection : connections_) {
      if (connection->port() == Port::kOrder) {
        connection->End(EndCause::kTenureEnded);
      }
    }
    then();
  });
}

void Loop::SetStorageFailed(bool has_failed) {
  services_.post([this, has_failed] { services_.in_flight.OnStorage(has_failed); });
}

std::future<void> Loop::Drain() {
  auto drained = drained_.get_future();
  services_.post([this] {
    is_draining_ = true;
    for (const auto& connection : connections_) {
      connection->End(EndCause::kShuttingDown);
    }
    AdvanceDrain();
  });
  return drained;
}

void Loop::AdvanceDrain() {
  if (std::ranges::all_of(connections_, &Connection::IsFinished)) {
    drained_.set_value();
  } else {
    thread_.After(kLoopRetry, [this] { AdvanceDrain(); });
  }
}

void Loop::Stop() {
  if (!std::exchange(is_running_, false)) {
    return;
  }
  thread_.Stop();
  table_.CloseConnections();
  // Posted work that never runs may keep a connection beyond the services.
  for (const auto& connection : connections_) {
    connection->DestroySession();
  }
}

}  // namespace lockstep::fix
