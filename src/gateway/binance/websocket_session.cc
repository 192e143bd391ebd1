#include "gateway/binance/websocket_session.h"

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/api/signed_text.h"
#include "gateway/api/websocket_request.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/binance/spot/user_events.h"
#include "gateway/binance/websocket_api.h"
#include "gateway/binance/websocket_reply.h"
#include "gateway/rate_limit/rate_limits.h"
#include "gateway/shares/session_share.h"
#include "net/web_handler.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

WebSocketApiSession::WebSocketApiSession(WebSocketApi& owner, WebSocketChannel& channel,
                                         const Options& options)
    : owner_(owner),
      channel_(channel),
      options_(options),
      link_(std::make_shared<WebSocketLink>(WebSocketLink{&channel})),
      logon_(options.logon),
      logon_ns_(options.opened_ns) {
  owner_.sessions_.insert(this);
}

WebSocketApiSession::~WebSocketApiSession() {
  OnClosed();
  owner_.sessions_.erase(this);
}

void WebSocketApiSession::OnClosed() {
  link_->channel = nullptr;
  EndStreams();
}

void WebSocketApiSession::EndStreams() {
  for (auto& [id, stream] : std::exchange(streams_, {})) {
    owner_.streams_.Close(std::move(stream));
  }
}

void WebSocketApiSession::CloseIfStale(std::uint64_t ingress_epoch) {
  // Each pending reply holds a reference to the link.
  if (ingress_epoch == options_.ingress_epoch || is_ending_ || link_.use_count() > 1) {
    return;
  }
  is_ending_ = true;
  channel_.Close(kCloseServiceRestart, "this node is no longer the leader");
}

void WebSocketApiSession::CheckKeys() {
  const std::string_view peer = channel_.peer_address();
  if (logon_ && !owner_.core_.authorization().StillValid(*logon_, peer)) {
    EndStream(ClearLogon());
    WebSocketReply(link_, owner_.core_.state().limits.settings(),
                   {.id = "null", .return_rate_limits = false})
        .Send(ErrorResponse(MakeError(ErrorKind::kRejectedApiKey)));
  }
  std::vector<std::unique_ptr<UserStream>> ended;
  for (auto entry = streams_.begin(); entry != streams_.end();) {
    if (owner_.core_.authorization().StillValid(entry->second->identity(), peer)) {
      ++entry;
    } else {
      ended.push_back(std::move(entry->second));
      entry = streams_.erase(entry);
    }
  }
  for (auto& stream : ended) {
    EndStream(std::move(stream));
  }
}

void WebSocketApiSession::OnText(std::string_view text, std::int64_t received_ns) {
  ApiCore& core = owner_.core_;
  GatewayState& state = core.state();
  WebSocketRequest request;
  const bool is_request = ReadWebSocketRequest(text, request);
  if (is_request && request.method == kStreamBalancesMethod && state.partition != nullptr &&
      MayReadBalances(received_ns)) {
    return SendStreamBalances(request, received_ns);
  }
  const Endpoint* const endpoint =
      is_request ? FindEndpoint(request.method, options_.is_futures) : nullptr;
  auto over_limit = core.guard().ChargeRequest(channel_.peer_address(), endpoint,
                                               request.parameters, received_ns);

  ApiCall call;
  call.endpoint = endpoint;
  Parameters& parameters = request.parameters;
  call.received_ns = received_ns;
  call.peer = channel_.peer_address();
  call.microseconds = options_.microseconds;
  call.logon = logon_ ? &*logon_ : nullptr;
  if (endpoint != nullptr && state.partition != nullptr) {
    call.wants_crossings = request.wants_crossings;
    call.fetch = MayNeedFunds(*endpoint, parameters) ? ParseFundsFetch(request.fetch) : nullptr;
  }
  const std::string id = request.id;
  call.id = id;
  call.websocket = link_.get();
  bool with_limits = options_.return_rate_limits;
  if (Parameter* const wanted = parameters.Find("returnRateLimits")) {
    wanted->was_read = true;
    with_limits = wanted->value != "false";
  }
  call.reply = std::make_shared<WebSocketReply>(
      link_, state.limits.settings(),
      WebSocketReply::Context{
          .id = std::move(request.id),
          .used_weight = state.limits.UsedWeight(channel_.peer_address(), received_ns),
          .return_rate_limits = with_limits,
          .received_ns = received_ns});
  if (over_limit) {
    call.reply->Send(std::move(*over_limit));
  } else if (!is_request) {
    call.Reject(MakeError(ErrorKind::kInvalidJson));
  } else if (endpoint == nullptr) {
    call.Reject(MakeError(ErrorKind::kUnsupportedOperation));
  } else {
    std::string payload;
    const SignedText signed_text = endpoint->security == Security::kPublic
                                       ? SignedText()
                                       : MakeSignedText(parameters, payload);
    if (!RunSessionMethod(call, parameters, signed_text)) {
      core.Run(call, parameters, signed_text, {});
    }
  }
}

bool WebSocketApiSession::RunSessionMethod(ApiCall& call, Parameters& parameters,
                                           const SignedText& text) {
  ParameterReader reader(parameters, owner_.core_.state().reference);
  if (options_.is_futures && !IsFutures(*call.endpoint)) {
    reader.IgnoreOthers();  // the session methods, like all of futures, ignore unknown parameters
  }
  switch (call.endpoint->id) {
    case EndpointId::kSubscribeUserData:
      Subscribe(call, reader, text);
      return true;
    case EndpointId::kUnsubscribeUserData:
      Unsubscribe(call, reader);
      return true;
    case EndpointId::kListSubscriptions:
      ListSubscriptions(call);
      return true;
    case EndpointId::kSubscribeBySession:
      SubscribeByLogon(call, reader);
      return true;
    case EndpointId::kLogon:
      LogOn(call, reader, text);
      return true;
    case EndpointId::kLogout:
      LogOut(call);
      return true;
    case EndpointId::kSessionStatus:
      SendStatus(call);
      return true;
    default:
      return false;
  }
}

void WebSocketApiSession::Subscribe(ApiCall& call, ParameterReader& reader,
                                    const SignedText& text) {
  if (const auto error = owner_.core_.Authorize(call, reader, text, {})) {
    call.Reject(*error);
    return;
  }
  if (ValidateParameters(call, reader)) {
    OpenStream(call, call.identity);
  }
}

bool WebSocketApiSession::OpenStream(const ApiCall& call, const Identity& identity) {
  for (const auto& [id, stream] : streams_) {
    if (stream->identity().account == identity.account) {
      call.Reject(MakeError(ErrorKind::kSubscriptionActive));
      return false;
    }
  }
  if (!owner_.streams_.HasRoomFor(identity)) {
    call.reply->Send(OverShareResponse(kTooManySessionsText));
    return false;
  }
  const std::uint32_t id = next_subscription_++;
  // Clients treat the first message as the response, so it must precede any event.
  call.SendObject([id](JsonWriter& json) { json.Field("subscriptionId", id); });
  if (link_->channel != nullptr) {
    streams_.emplace(
        id, owner_.streams_.Open(identity, channel_,
                                 NewSpotEventWriter(owner_.core_.state(), id, options_.microseconds,
                                                    call.wants_crossings)));
  }
  return true;
}

void WebSocketApiSession::Unsubscribe(const ApiCall& call, ParameterReader& reader) {
  const auto wanted = reader.Integer("subscriptionId");
  if (!ValidateParameters(call, reader)) {
    return;
  }
  auto ended = std::exchange(streams_, {});
  if (wanted) {
    const auto found = ended.find(static_cast<std::uint32_t>(*wanted));
    if (*wanted > UINT32_MAX || found == ended.end()) {
      streams_ = std::move(ended);
      call.Reject(MakeError(ErrorKind::kSubscriptionInactive));
      return;
    }
    auto one = ended.extract(found);
    streams_ = std::exchange(ended, {});
    ended.insert(std::move(one));
  }
  call.reply->Send({.status = 200, .body = "{}"});
  for (auto& [id, stream] : ended) {
    EndStream(std::move(stream));
  }
}

void WebSocketApiSession::ListSubscriptions(const ApiCall& call) const {
  call.SendJson([&](JsonWriter& json) {
    json.Objects(streams_, [&](const auto& one) { json.Field("subscriptionId", one.first); });
  });
}

}  // namespace lockstep
