#include "net/web/web_loop.h"

#include <chrono>
#include <span>
#include <utility>

#include "base/counter.h"
#include "net/web/websocket_connection.h"
#include "net/web_handler.h"

namespace lockstep {
namespace {

constexpr std::size_t kSpareParsers = 16;
constexpr std::size_t kHeldAllowanceBytes = 2'048;

}  // namespace

WebLoop::WebLoop(std::size_t number, IoThread& thread, const Clock& clock, const WebLimits& limits,
                 WebCounters& counters)
    : ConnectionTable(thread, clock,
                      {.connections_open = counters.connections_open,
                       .bytes_received = counters.bytes_received,
                       .bytes_sent = counters.bytes_sent}),
      number_(number),
      limits_(limits),
      counters_(counters) {}

WebLoop::~WebLoop() = default;

void WebLoop::StartTicking() {
  const std::chrono::nanoseconds interval(limits_.tick_ns);
  CheckDeadlinesEvery(std::chrono::ceil<std::chrono::milliseconds>(interval));
}

WebLoop::Connections WebLoop::WebSockets() const {
  Connections all;
  for (const auto& connection : connections()) {
    if (auto websocket = std::dynamic_pointer_cast<WebSocketConnection>(connection)) {
      all.push_back(std::move(websocket));
    }
  }
  return all;
}

void WebLoop::AnnounceShutdown() {
  is_ending_ = true;
  for (const auto& websocket : WebSockets()) {
    websocket->AnnounceShutdown();
  }
}

void WebLoop::CloseWebSockets() {
  for (const auto& websocket : WebSockets()) {
    websocket->Close(kCloseServiceRestart, "the server is shutting down");
  }
}

void WebLoop::CloseAll() {
  CloseConnections();
  to_flush_.clear();
  waiting_.clear();
}

void WebLoop::FlushSoon(std::shared_ptr<WebSocketConnection> connection) {
  if (to_flush_.empty()) {
    thread().Post([this] { FlushPending(); });
  }
  to_flush_.push_back(std::move(connection));
}

void WebLoop::FlushAt(std::int64_t write_ns, std::shared_ptr<WebSocketConnection> connection) {
  Connections& connections = waiting_[write_ns];
  if (connections.empty()) {
    const std::chrono::nanoseconds delay(write_ns - SystemClock().MonotonicNs());
    thread().After(std::chrono::ceil<std::chrono::milliseconds>(delay), [this, write_ns] {
      const auto due = waiting_.extract(write_ns);
      for (const auto& waiting : due.mapped()) {
        waiting->OnWriteTime(write_ns);
      }
    });
  }
  connections.push_back(std::move(connection));
}

void WebLoop::FlushPending() {
  SendBatch& batch = batch_ ? *batch_ : batch_.emplace();
  flushing_.swap(to_flush_);
  for (const auto& connection : flushing_) {
    if (connection->queued_bytes() > batch.room().size()) {
      SendBatched(batch);
    }
    if (connection->FlushInto(batch)) {
      batched_.push_back(connection.get());
    }
  }
  SendBatched(batch);
  flushing_.clear();
}

void WebLoop::SendBatched(SendBatch& batch) {
  const std::span<const SendBatch::Outcome> outcomes = batch.SendAll();
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    batched_[i]->OnBatchSent(outcomes[i]);
  }
  batched_.clear();
}

std::unique_ptr<RequestParser> WebLoop::TakeParser() {
  std::unique_ptr<RequestParser> parser;
  if (spare_parsers_.empty()) {
    parser = std::make_unique<RequestParser>();
  } else {
    parser = std::move(spare_parsers_.back());
    spare_parsers_.pop_back();
  }
  parser->Begin(limits_.max_header_bytes, limits_.max_body_bytes);
  return parser;
}

void WebLoop::ReturnParser(std::unique_ptr<RequestParser> parser) {
  if (spare_parsers_.size() < kSpareParsers) {
    spare_parsers_.push_back(std::move(parser));
  }
}

bool WebLoop::Hold(std::size_t& held, std::size_t now_held) {
  const bool grows = now_held > held;
  held_bytes_ = held_bytes_ - held + now_held;
  held = now_held;
  return !grows || now_held <= kHeldAllowanceBytes || held_bytes_ <= limits_.max_held_bytes;
}

std::span<char> WebLoop::ReadRoom() {
  return held_bytes_ > limits_.max_held_bytes / 2 ? scratch().first(kHeldAllowanceBytes / 2)
                                                  : scratch();
}

void WebLoop::AddBacklog(std::size_t bytes) {
  const std::size_t step = limits_.max_total_outbound_bytes / 8;
  unchecked_backlog_bytes_ += bytes;
  if (unchecked_backlog_bytes_ > step) {
    unchecked_backlog_bytes_ = 0;
    Count(counters_.slow_consumers, ShedBacklog(limits_.max_total_outbound_bytes - step));
  }
}

}  // namespace lockstep
