#include "services/feeder/venue_session.h"

#include <algorithm>
#include <cstddef>

namespace lockstep {
namespace {

// A heartbeat between prices proves nothing: the prices may be arriving late.
constexpr std::int64_t kMinQuietNs = kNsPerSecond / 2;

}  // namespace

VenueSession::VenueSession(const Subscription& subscription, VenueActivity& activity,
                           const Clock& clock)
    : subscription_(subscription),
      activity_(activity),
      clock_(clock),
      reader_(subscription.venue, subscription.symbol),
      price_(Error(StatusCode::kUnavailable,
                   "the venue has sent no price of " + subscription.symbol + " yet")),
      is_welcome_(subscription.venue != Venue::kKucoin),
      message_ns_(clock.MonotonicNs()),
      price_ns_(message_ns_),
      confirmed_ns_(message_ns_),
      ping_ns_(message_ns_) {}

Status VenueSession::OnMessage(std::string_view text) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto message, reader_.Read(text));
  message_ns_ = clock_.MonotonicNs();
  // A venue's clock that is ahead must not extend the life of a price.
  const std::int64_t now_ns = clock_.WallNs();
  const std::int64_t time_ns = message.time_ns == 0 ? now_ns : std::min(message.time_ns, now_ns);
  switch (message.kind) {
    case VenueMessage::Kind::kOther:
      break;
    case VenueMessage::Kind::kWelcome:
      is_welcome_ = true;
      break;
    case VenueMessage::Kind::kHeartbeat:
      confirmed_ns_ = message_ns_;
      if (price_ && message_ns_ - price_ns_ >= kMinQuietNs) {
        price_->time_ns = time_ns;
      }
      break;
    case VenueMessage::Kind::kPrice:
      price_ns_ = message_ns_;
      confirmed_ns_ = message_ns_;
      changed_ns_ = activity_.Note(message.basis, time_ns, now_ns);
      if (const auto price = message.price) {
        price_ = VenuePrice{.price = *price, .time_ns = time_ns};
      } else {
        price_ = Error(StatusCode::kUnavailable, "the venue's book is one-sided or crossed");
      }
      break;
  }
  if (price_ && now_ns - changed_ns_ >= kMaxUnchangedNs) {
    price_ = Error(StatusCode::kUnavailable, "the venue has shown no change within 5 minutes");
  }
  return Status::Ok();
}

std::optional<std::string> VenueSession::NextRequest() {
  if (!is_welcome_) {
    return std::nullopt;
  }
  while (requests_sent_ < 2) {
    const std::string& request =
        ++requests_sent_ == 1 ? subscription_.request : subscription_.second_request;
    if (!request.empty()) {
      return WithTime(request);
    }
  }
  const std::int64_t now_ns = clock_.MonotonicNs();
  const bool is_due = now_ns - std::max(confirmed_ns_, ping_ns_) >= kPingAfterNs ||
                      now_ns - ping_ns_ >= kMaxPingIntervalNs;
  if (!is_due || subscription_.ping.empty()) {
    return std::nullopt;
  }
  ping_ns_ = now_ns;
  return WithTime(subscription_.ping);
}

Status VenueSession::CheckAlive() const {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (now_ns - message_ns_ >= kMaxSilenceNs) {
    return {StatusCode::kUnavailable, "the venue has sent nothing for 15 s"};
  }
  if (now_ns - price_ns_ >= kMaxUnchangedNs) {
    return {StatusCode::kUnavailable, "the venue has sent no price for 5 minutes"};
  }
  return Status::Ok();
}

std::string VenueSession::WithTime(std::string text) const {
  const std::size_t at = text.find('$');
  if (at != std::string::npos) {
    text.replace(at, 1, std::to_string(clock_.WallNs() / kNsPerSecond));
  }
  return text;
}

}  // namespace lockstep
