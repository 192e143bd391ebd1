#include "apps/demo/bot_session.h"

#include <utility>

#include "base/clock.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/node_link.h"
#include "client/wire.h"
#include "lockstep_sbe/LogonAck.h"

namespace lockstep {
namespace {

constexpr std::int64_t kPollMs = 20;

ClusterClientOptions SessionOptions(const std::vector<std::string>& addresses,
                                    const Credentials& credentials) {
  ClusterClientOptions options;
  for (const std::string& address : addresses) {
    options.nodes.emplace_back("", address);
  }
  options.transport = NodeTransport::kWebSocket;
  options.credentials = credentials;
  options.response_timeout_ms = 2'000;
  options.deadline_ms = 0;
  return options;
}

}  // namespace

BotSession::BotSession(const std::vector<std::string>& addresses, const Credentials& credentials,
                       const Handler& on_event)
    : client_(SessionOptions(addresses, credentials), MakeHandlers(on_event)) {}

ClusterClientHandlers BotSession::MakeHandlers(const Handler& on_event) {
  ClusterClientHandlers handlers;
  handlers.on_event = [this, on_event](std::size_t, std::span<const std::byte> message) {
    if (auto logon = As<sbe::LogonAck>(message)) {
      account_ = logon->account();
    } else if (on_event) {
      on_event(message);
    }
  };
  handlers.on_message = handlers.on_event;
  handlers.on_row = [this](const RequestId& id, std::span<const std::byte> row) {
    if (const auto found = handlers_.find(id.low); found != handlers_.end()) {
      found->second(row);
    }
  };
  handlers.on_outcome = [this](const RequestId& id, Outcome, std::span<const std::byte> response) {
    if (const auto handler = handlers_.extract(id.low)) {
      handler.mapped()(response);
    }
  };
  return handlers;
}

void BotSession::Submit(std::span<const std::byte> request, Handler on_response) {
  if (on_response) {
    handlers_[commands_.last_request_id().low] = std::move(on_response);
  }
  client_.Submit(commands_.last_request_id(), request);
}

Status BotSession::Await(std::int64_t timeout_ms) {
  const SystemClock clock;
  const std::int64_t deadline_ns = clock.MonotonicNs() + timeout_ms * kNsPerMs;
  client_.Poll(0);
  while (client_.in_flight() > 0) {
    if (clock.MonotonicNs() >= deadline_ns) {
      const std::string refusal = client_.refusal();
      return {StatusCode::kUnavailable, refusal.empty() ? "no leader responds" : refusal};
    }
    client_.Poll(kPollMs);
  }
  return Status::Ok();
}

}  // namespace lockstep
