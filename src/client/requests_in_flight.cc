#include "client/requests_in_flight.h"

#include <iterator>
#include <utility>

#include "base/assert.h"
#include "client/wire.h"

namespace lockstep {

void RequestsInFlight::Add(const RequestId& id, std::span<const std::byte> message,
                           ResponseAt response_at, std::int64_t now_ns) {
  all_.push_back({.id = id,
                  .message = {message.begin(), message.end()},
                  .template_id = TemplateIdOf(message),
                  .response_at = response_at,
                  .submitted_ns = now_ns});
  by_id_.emplace(id, std::prev(all_.end()));
  ++unsent_;
}

RequestInFlight* RequestsInFlight::Find(const RequestId& id) {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? nullptr : &*found->second;
}

RequestInFlight RequestsInFlight::Take(const RequestId& id) {
  const auto found = by_id_.find(id);
  LOCKSTEP_ASSERT(found != by_id_.end());
  RequestInFlight taken = std::move(*found->second);
  all_.erase(found->second);
  by_id_.erase(found);
  unsent_ -= taken.sent_ns == 0 ? 1U : 0U;
  return taken;
}

void RequestsInFlight::MarkSent(RequestInFlight& request, std::size_t node, std::int64_t now_ns) {
  unsent_ -= request.sent_ns == 0 ? 1U : 0U;
  request.sent_ns = now_ns;
  request.sent_to = node;
  request.was_sent = true;
  ++request.open_attempts;
  request.rows.clear();
}

void RequestsInFlight::SendAgain(RequestInFlight& request) {
  unsent_ += request.sent_ns == 0 ? 0U : 1U;
  request.sent_ns = 0;
}

void RequestsInFlight::SendAllAgain() {
  for (RequestInFlight& request : all_) {
    request.sent_ns = 0;
  }
  unsent_ = all_.size();
}

std::list<RequestInFlight>::iterator RequestsInFlight::FirstUnsent() {
  // The unsent requests are at the end, except for a few that were throttled.
  std::size_t left = unsent_;
  auto at = all_.end();
  while (left > 0) {
    --at;
    left -= at->sent_ns == 0 ? 1U : 0U;
  }
  return at;
}

}  // namespace lockstep
