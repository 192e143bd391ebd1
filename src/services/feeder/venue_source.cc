#include "services/feeder/venue_source.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <random>
#include <utility>

#include "base/time_units.h"
#include "client/retry_policy.h"
#include "services/feeder/venue_session.h"

namespace lockstep {
namespace {

constexpr RetryRules kReconnectRules = {.first_pause_ns = kNsPerSecond,
                                        .max_pause_ns = kNsPerMinute};
// A venue that accepts connections and soon drops them must not reset the backoff.
constexpr std::int64_t kStableConnectionNs = kNsPerMinute;
// How often the thread looks at its timers and for a stop request.
constexpr std::int64_t kVenueTickMs = 100;

}  // namespace

VenueSource::VenueSource(Subscription subscription, const Clock& clock)
    : subscription_(std::move(subscription)),
      clock_(clock),
      price_(Error(StatusCode::kUnavailable, "connecting")) {}

Result<VenuePrice> VenueSource::Current() {
  const std::lock_guard lock(mutex_);
  if (!thread_.joinable()) {
    thread_ = std::jthread([this](const std::stop_token& stop) { Run(stop); });
  }
  return price_;
}

void VenueSource::Publish(const Result<VenuePrice>& price) {
  const std::lock_guard lock(mutex_);
  price_ = price;
}

void VenueSource::Run(const std::stop_token& stop) {
  RetryPolicy backoff(kReconnectRules, std::random_device()());
  while (!stop.stop_requested()) {
    const std::int64_t started_ns = clock_.MonotonicNs();
    Status ended;
    std::int64_t retry_after_ns = 0;
    {
      VenueSocket socket;
      ended = socket.Open(subscription_);
      ended = ended.ok() ? Follow(socket, stop) : ended;
      retry_after_ns = socket.retry_after_ns();
    }
    const std::int64_t ended_ns = clock_.MonotonicNs();
    if (ended_ns - started_ns >= kStableConnectionNs) {
      backoff.RecordResponse();
    }
    const std::int64_t pause_ns = retry_after_ns + backoff.NextPauseNs();
    Publish(Error(StatusCode::kUnavailable,
                  fmt::format("{}; reconnecting in {} ms", ended.message(), pause_ns / kNsPerMs)));
    for (std::int64_t left_ns = pause_ns; left_ns > 0 && !stop.stop_requested();
         left_ns = ended_ns + pause_ns - clock_.MonotonicNs()) {
      std::this_thread::sleep_for(
          std::chrono::nanoseconds(std::min(left_ns, kVenueTickMs * kNsPerMs)));
    }
  }
}

Status VenueSource::Follow(VenueSocket& socket, const std::stop_token& stop) {
  VenueSession session(subscription_, activity_, clock_);
  while (!stop.stop_requested()) {
    while (const auto request = session.NextRequest()) {
      LOCKSTEP_RETURN_IF_ERROR(socket.Send(*request));
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto received, socket.Receive(kVenueTickMs));
    if (const auto message = received) {
      LOCKSTEP_RETURN_IF_ERROR(session.OnMessage(*message));
    }
    LOCKSTEP_RETURN_IF_ERROR(session.CheckAlive());
    Publish(session.price());
  }
  return Status::Ok();
}

}  // namespace lockstep
