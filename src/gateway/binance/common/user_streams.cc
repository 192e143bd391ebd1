#include "gateway/binance/common/user_streams.h"

#include <algorithm>  // IWYU pragma: keep

#include "base/limits.h"

namespace lockstep {
namespace {

constexpr std::size_t kUserEventsPerTurn = 128;
// Beyond this, events are converted as fast as they arrive, which slows intake.
constexpr std::size_t kMaxWaitingUserEvents = std::size_t{2} * limits::kMaxFillsPerOrder;

}  // namespace

UserStream::UserStream(SessionId session, Identity identity, WebSocketChannel& channel,
                       std::unique_ptr<UserEventWriter> writer, EgressPublisher& egress,
                       GatewayCounters& counters, UserStreams* owner)
    : session_(session),
      identity_(std::move(identity)),
      channel_(&channel),
      writer_(std::move(writer)),
      egress_(egress),
      counters_(counters),
      owner_(owner) {
  egress_.Register(session_, *this);
  egress_.Join(session_, identity_.account);
  Count(counters_.sessions_open);
}

UserStream::~UserStream() {
  egress_.Remove(session_);
  counters_.sessions_open.fetch_sub(1, std::memory_order_relaxed);
}

void UserStream::OnPrivateEvent(const PrivateEvent& event) {
  if (event.account != identity_.account) {
    return;
  }
  if (waiting_.empty()) {
    if (owner_ == nullptr || ++events_since_flush_ <= kUserEventsPerTurn) {
      return writer_->OnEvent(event, *this);
    }
    ScheduleTurn();
  }
  waiting_.push_back(owner_->CopyOf(event));
  if (waiting_.size() > kMaxWaitingUserEvents) {
    WriteOldest();
  }
}

void UserStream::FlushEvents() {
  events_since_flush_ = 0;
  writer_->Flush(*this);
}

void UserStream::WriteOldest() {
  writer_->OnEvent(waiting_.front()->event, *this);
  waiting_.pop_front();
}

void UserStream::ScheduleTurn() {
  owner_->loop().Defer([this, alive = std::weak_ptr<bool>(alive_)] {
    if (alive.expired()) {
      return;
    }
    for (std::size_t count = 0; count < kUserEventsPerTurn && !waiting_.empty(); ++count) {
      WriteOldest();
    }
    writer_->Flush(*this);
    if (!waiting_.empty()) {
      ScheduleTurn();
    }
  });
}

std::shared_ptr<const WaitingUserEvent> UserStreams::CopyOf(const PrivateEvent& event) {
  if (last_copy_ == nullptr || !std::ranges::equal(last_copy_->bytes, event.framed)) {
    last_copy_ = std::make_shared<WaitingUserEvent>();
    last_copy_->bytes.assign(event.framed.begin(), event.framed.end());
    last_copy_->event = event;
    last_copy_->event.framed = last_copy_->bytes;
  }
  return last_copy_;
}

bool UserStreams::TakeSlot(const Identity& identity, SessionShare& slot) const {
  return shares_ == nullptr || slot.Acquire(shares_->OfKey(identity.account, identity.permissions),
                                            SessionKind::kUserStream);
}

bool UserStreams::HasRoomFor(const Identity& identity) const {
  SessionShare trial;
  return TakeSlot(identity, trial);
}

std::unique_ptr<UserStream> UserStreams::Open(const Identity& identity, WebSocketChannel& channel,
                                              std::unique_ptr<UserEventWriter> writer) {
  const SessionId session(next_session_);
  next_session_ += step_;
  auto stream = std::make_unique<UserStream>(session, identity, channel, std::move(writer), egress_,
                                             counters_, this);
  if (!TakeSlot(identity, stream->slot())) {
    constexpr std::uint16_t kTryAgainLater = 1013;
    channel.Close(kTryAgainLater, kTooManySessionsText);
  }
  return stream;
}

void UserStreams::Close(std::unique_ptr<UserStream> stream) {
  stream->Detach();
  stream->slot().Release();
  closing_.push_back(std::move(stream));
  trading_.Post([this] { closing_.clear(); });
}

}  // namespace lockstep
