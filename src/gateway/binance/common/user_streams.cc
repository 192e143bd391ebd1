#include "gateway/binance/common/user_streams.h"

namespace lockstep {

UserStream::UserStream(SessionId session, Identity identity, WebSocketChannel& channel,
                       std::unique_ptr<UserEventWriter> writer, EgressPublisher& egress,
                       GatewayCounters& counters)
    : session_(session),
      identity_(std::move(identity)),
      channel_(&channel),
      writer_(std::move(writer)),
      egress_(egress),
      counters_(counters) {
  egress_.Register(session_, *this);
  egress_.Join(session_, identity_.account);
  Count(counters_.sessions_open);
}

UserStream::~UserStream() {
  egress_.Remove(session_);
  counters_.sessions_open.fetch_sub(1, std::memory_order_relaxed);
}

void UserStream::OnPrivateEvent(const PrivateEvent& event) {
  if (event.account == identity_.account) {
    writer_->OnEvent(event, *this);
  }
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
                                             counters_);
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
