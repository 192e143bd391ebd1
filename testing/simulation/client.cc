#include "testing/simulation/client.h"

#include <algorithm>
#include <utility>

#include "base/time_units.h"
#include "client/wire.h"
#include "gateway/event_headers.h"
#include "gateway/sbe/client_message.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/Query.h"
#include "protocol/request_window.h"

namespace lockstep::simulation {
namespace {

sbe::CommandHeader HeaderOf(std::span<const std::byte> command) {
  return {SbeBuffer(command.data()), kMessageHeaderBytes, command.size(),
          sbe::CommandHeader::sbeSchemaVersion()};
}

}  // namespace

SimulatedClient::SimulatedClient(ClientSetup setup, ClientWork work, Timeline& timeline,
                                 Network& network, LogChecker& log_checker, Verdict& verdict)
    : setup_(std::move(setup)),
      work_(std::move(work)),
      timeline_(timeline),
      network_(network),
      log_checker_(log_checker),
      verdict_(verdict),
      host_(*this),
      commands_(host_.RandomNumber()),
      sequenced_ids_(host_.RandomNumber()),
      next_events_(setup_.nodes.size()),
      market_(log_checker, verdict),
      client_({.nodes = setup_.nodes, .credentials = setup_.credentials, .host = &host_},
              {.on_event = [this](std::size_t node,
                                  std::span<const std::byte> message) { OnEvent(node, message); },
               .on_outcome =
                   [this](const RequestId& id, Outcome outcome,
                          std::span<const std::byte> message) { OnOutcome(id, outcome, message); },
               .last_private_sequence = [this] { return std::optional(last_event_); },
               .on_message =
                   [this](std::size_t node, std::span<const std::byte> message) {
                     OnMessage(node, message);
                   }}) {
  for (std::uint32_t symbol = 1; symbol <= setup_.watched_symbols; ++symbol) {
    client_.Subscribe(symbol, sbe::MarketDataKind::TRADES);
    client_.Subscribe(symbol, sbe::MarketDataKind::DEPTH);
  }
  Schedule(0);
}

bool SimulatedClient::HasBooksOf(const SimulatedCluster& cluster) const {
  std::uint32_t symbol = 1;
  while (symbol <= setup_.watched_symbols && cluster.IsBookOf(market_, symbol)) {
    ++symbol;
  }
  return symbol > setup_.watched_symbols;
}

// ---- scheduling ----

void SimulatedClient::Schedule(std::int64_t delay_ns) {
  // The client's thread needs some time to wake up.
  const std::int64_t at_ns = timeline_.now_ns() + std::max<std::int64_t>(delay_ns, 5'000);
  if (next_run_ns_ <= at_ns) {
    return;
  }
  next_run_ns_ = at_ns;
  timeline_.After(at_ns - timeline_.now_ns(), [this, at_ns, alive = std::weak_ptr(alive_)] {
    if (!alive.expired() && next_run_ns_ == at_ns) {
      next_run_ns_ = INT64_MAX;
      RunOnce();
    }
  });
}

void SimulatedClient::RunOnce() {
  client_.EndWait();
  for (const RequestId& id : std::exchange(to_repeat_, {})) {
    ++repeated_;
    client_.Submit(id, requests_.at(id));
  }
  if (!is_finishing_ && timeline_.now_ns() >= next_request_ns_) {
    SendRequests();
  }
  waits_.clear();
  const std::int64_t wait_ns = client_.BeginWait(setup_.pace.max_sleep_ns, waits_);
  const std::int64_t pause_ns = is_finishing_ ? INT64_MAX : next_request_ns_ - timeline_.now_ns();
  Schedule(std::min(wait_ns, pause_ns));
}

void SimulatedClient::SendRequests() {
  // Some requests come in bursts.
  const std::int64_t max_ns =
      timeline_.OneIn(3) ? setup_.pace.max_pause_ns / 50 : setup_.pace.max_pause_ns;
  next_request_ns_ = timeline_.now_ns() + timeline_.Between(0, max_ns);
  if (!client_.IsReady() || requests_.size() >= setup_.max_in_flight) {
    return;
  }
  const std::span<const std::byte> request = work_.next(*this, commands_);
  if (request.empty()) {
    next_request_ns_ = timeline_.now_ns() + setup_.pace.max_sleep_ns;
    return;
  }
  if (TemplateIdOf(request) == sbe::Query::sbeTemplateId()) {
    const RequestId id = commands_.last_request_id();
    queries_[id] = log_checker_.Reported(setup_.account);
    client_.Submit(id, request);
    return;
  }
  std::vector<std::byte> command(request.begin(), request.end());
  if (setup_.uses_sequenced_ids && !GiveSequencedId(command)) {
    return;
  }
  const sbe::CommandHeader header = HeaderOf(command);
  const RequestId id = {header.requestIdHigh(), header.requestIdLow()};
  // A request for the migrating symbol may be rejected now and executed later.
  if (setup_.uses_sequenced_ids && SymbolOf(command, TemplateIdOf(command)) != kMigratingSymbol) {
    log_checker_.RequireInOrder(setup_.account, id);
  }
  client_.Submit(id, command);
  requests_.emplace(id, std::move(command));
}

bool SimulatedClient::GiveSequencedId(std::span<std::byte> command) {
  const std::optional<RequestId> id = sequenced_ids_.Next();
  if (id) {
    HeaderOf(command).requestIdHigh(id->high).requestIdLow(id->low).flags(kCommandIsSequenced);
  }
  return id.has_value();
}

// ---- responses and events ----

void SimulatedClient::OnOutcome(const RequestId& id, Outcome outcome,
                                std::span<const std::byte> message) {
  if (queries_.contains(id)) {
    return OnQueryOutcome(id, outcome, message);
  }
  if (outcome == Outcome::kNeverExecuted && maybe_executed_.contains(id)) {
    return Repeat(id);  // the outcome only covers the last retry
  }
  log_checker_.OnOutcome(setup_.account, id, outcome);
  if (outcome == Outcome::kMoved && peer_ != nullptr) {
    return HandOver(id);
  }
  if (outcome == Outcome::kUnknown) {
    return Repeat(id);
  }
  if (setup_.uses_sequenced_ids && outcome == Outcome::kExecuted && timeline_.OneIn(30)) {
    return RepeatLater(id);
  }
  sequenced_ids_.Close(id);
  if (peer_ != nullptr) {
    peer_->sequenced_ids_.Close(id);
  }
  if (auto cancel = As<sbe::CancelOrder, 2>(requests_.at(id))) {
    open_orders_.erase({cancel->symbol(), cancel->orderId()});
  }
  ++answered_;
  maybe_executed_.erase(id);
  requests_.erase(id);
  if (work_.on_response) {
    work_.on_response(outcome);
  }
}

void SimulatedClient::Repeat(const RequestId& id) {
  log_checker_.AllowOutOfOrder(setup_.account, id);
  maybe_executed_.insert(id);
  sequenced_ids_.GiveUp(id);
  if (peer_ != nullptr) {
    peer_->sequenced_ids_.GiveUp(id);
    // A client with the new map retries at the new owner, although the old one may have executed
    // it.
    const std::vector<std::byte>& command = requests_.at(id);
    if (peer_has_(SymbolOf(command, TemplateIdOf(command)))) {
      return HandOver(id);
    }
  }
  to_repeat_.push_back(id);
}

void SimulatedClient::RepeatLater(const RequestId& id) {
  constexpr std::int64_t kMaxNs = 2'000 * kNsPerMs;
  timeline_.After(timeline_.Between(0, kMaxNs), [this, id, alive = std::weak_ptr(alive_)] {
    if (!alive.expired()) {
      Repeat(id);
      Schedule(0);
    }
  });
}

void SimulatedClient::HandOver(const RequestId& id) {
  std::vector<std::byte> command = requests_.extract(id).mapped();
  if (auto cancel = As<sbe::CancelOrder, 2>(command)) {
    open_orders_.erase({cancel->symbol(), cancel->orderId()});
  }
  peer_->requests_.emplace(id, std::move(command));
  if (maybe_executed_.erase(id) != 0) {
    peer_->maybe_executed_.insert(id);
  }
  peer_->to_repeat_.push_back(id);
  peer_->Schedule(0);
}

void SimulatedClient::OnQueryOutcome(const RequestId& id, Outcome outcome,
                                     std::span<const std::byte> message) {
  const std::uint64_t reported = queries_.extract(id).mapped();
  if (outcome != Outcome::kExecuted) {
    return;
  }
  if (const std::uint64_t known = ReplyHeaderOf(message).privateSequence(); known < reported) {
    verdict_.Fail("a response to account " + std::to_string(setup_.account.value()) +
                  " reflects its events up to " + std::to_string(known) + ", but " +
                  std::to_string(reported) + " had been reported before");
  }
}

void SimulatedClient::OnMessage(std::size_t node, std::span<const std::byte> message) {
  if (As<sbe::LogonAck>(message)) {
    next_events_[node] = 0;
  }
  market_.OnMessage(message);
}

void SimulatedClient::OnEvent(std::size_t node, std::span<const std::byte> message) {
  const std::uint64_t sequence = ReplyHeaderOf(message).privateSequence();
  if (sequence == 0) {
    return;
  }
  // Responses to an operator carry the affected account, not the operator's.
  if (EventHeaderOf(message).account() != setup_.account.value()) {
    return;
  }
  log_checker_.OnPrivateEvent(message);
  std::uint64_t& next = next_events_[node];
  if (next != 0 && sequence != next) {
    verdict_.Fail("account " + std::to_string(setup_.account.value()) + " received event " +
                  std::to_string(sequence) + " instead of " + std::to_string(next));
  }
  next = sequence + 1;
  if (sequence <= last_event_) {
    return;
  }
  if (sequence != last_event_ + 1) {
    open_orders_.clear();  // no node still has the missed events
  }
  last_event_ = sequence;
  auto report = As<sbe::ExecutionReport, 2>(message);
  if (!report) {
    return;
  }
  const auto status = report->orderStatus();
  const std::pair order(report->header().symbol(), report->orderId());
  if (status == sbe::OrderStatus::NEW || status == sbe::OrderStatus::PARTIALLY_FILLED) {
    open_orders_.insert(order);
  } else {
    open_orders_.erase(order);
  }
}

}  // namespace lockstep::simulation
