// session.logon with a signature or an access token. Later requests on the connection need neither.
#include <cstdint>
#include <memory>
#include <utility>

#include "gateway/binance/api_core.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/binance/websocket_api.h"
#include "gateway/binance/websocket_session.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void WebSocketApiSession::LogOn(ApiCall& call, ParameterReader& reader, const SignedText& text) {
  if (reader.Has("accessToken")) {
    LogOnByToken(call, reader);
    return;
  }
  call.logon = nullptr;  // every logon needs its own signature, even on a logged-on connection
  if (const auto error = owner_.core_.Authorize(call, reader, text, {})) {
    call.Reject(*error);
    return;
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  if (!call.identity.by_ed25519) {
    // As on Binance, a client with an HMAC key must sign each request.
    call.Reject(MakeError(ErrorKind::kHmacLogon));
    return;
  }
  AcceptLogon(call, call.identity);
}

void WebSocketApiSession::LogOnByToken(ApiCall& call, ParameterReader& reader) {
  const auto token = reader.Optional("accessToken");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto bearer = owner_.core_.authorization().FindBearer(*token, call.received_ns);
  if (!bearer) {
    call.Reject(bearer.error());
    return;
  }
  AcceptLogon(call, *bearer);
}

void WebSocketApiSession::AcceptLogon(const ApiCall& call, const Identity& identity) {
  const bool is_other = logon_ && logon_->account != identity.account;
  std::unique_ptr<UserStream> ended = is_other ? ClearLogon() : nullptr;
  logon_ = identity;
  logon_ns_ = call.received_ns;
  SendStatus(call);
  EndStream(std::move(ended));
}

std::unique_ptr<UserStream> WebSocketApiSession::ClearLogon() {
  logon_.reset();
  if (!logon_subscription_) {
    return nullptr;
  }
  auto ended = streams_.extract(*std::exchange(logon_subscription_, std::nullopt));
  return ended.empty() ? nullptr : std::move(ended.mapped());
}

void WebSocketApiSession::EndStream(std::unique_ptr<UserStream> stream) {
  if (stream != nullptr) {
    stream->SendTerminated();
    owner_.streams_.Close(std::move(stream));
  }
}

void WebSocketApiSession::LogOut(const ApiCall& call) {
  std::unique_ptr<UserStream> ended = ClearLogon();
  SendStatus(call);
  EndStream(std::move(ended));
}

void WebSocketApiSession::SubscribeByLogon(const ApiCall& call, ParameterReader& reader) {
  if (!logon_) {
    call.Reject(MakeError(ErrorKind::kUnauthorized));
    return;
  }
  const std::uint32_t id = next_subscription_;
  if (ValidateParameters(call, reader) && OpenStream(call, *logon_)) {
    logon_subscription_ = id;
  }
}

void WebSocketApiSession::SendStatus(const ApiCall& call) const {
  call.SendObject([&](JsonWriter& json) {
    if (logon_) {
      json.Field("apiKey", logon_->api_key);
      json.TimeField("authorizedSince", logon_ns_);
    } else {
      json.Key("apiKey");
      json.Null();
      json.Key("authorizedSince");
      json.Null();
    }
    json.TimeField("connectedSince", options_.opened_ns);
    json.Field("returnRateLimits", options_.return_rate_limits);
    json.TimeField("serverTime", owner_.core_.state().clock.WallNs());
    json.Field("userDataStream", logon_subscription_ && streams_.contains(*logon_subscription_));
  });
}

}  // namespace lockstep
