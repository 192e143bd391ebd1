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

std::unique_ptr<UserStream> UserStreams::Open(const Identity& identity, WebSocketChannel& channel,
                                              std::unique_ptr<UserEventWriter> writer) {
  const SessionId session(next_session_);
  next_session_ += step_;
  return std::make_unique<UserStream>(session, identity, channel, std::move(writer), egress_,
                                      counters_);
}

void UserStreams::Close(std::unique_ptr<UserStream> stream) {
  stream->Detach();
  closing_.push_back(std::move(stream));
  trading_.Post([this] { closing_.clear(); });
}

}  // namespace lockstep
