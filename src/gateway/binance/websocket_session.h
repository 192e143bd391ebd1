// One connection of the WebSocket API.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string_view>

#include "gateway/api/websocket_request.h"
#include "gateway/binance/api_core.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/binance/websocket_api.h"
#include "gateway/binance/websocket_reply.h"
#include "net/web_handler.h"

namespace lockstep {

class WebSocketApiSession final : public WebSocketSession {
 public:
  struct Options {
    bool microseconds = false;
    bool return_rate_limits = true;
    bool of_futures = false;
    std::int64_t opened_ns = 0;
    std::uint64_t ingress_epoch = 0;  // the one in which it was opened; 0 on a node that is alone
    std::optional<Identity> logon = std::nullopt;  // from a token in the handshake
  };

  WebSocketApiSession(WebSocketApi& owner, WebSocketChannel& channel, const Options& options);
  ~WebSocketApiSession() override;
  WebSocketApiSession(const WebSocketApiSession&) = delete;
  WebSocketApiSession& operator=(const WebSocketApiSession&) = delete;

  void OnText(std::string_view text, std::int64_t received_ns) override;
  void OnClosed() override;

  // Ends the session if the open tenure, `tenure`, is not its own and all of its requests are
  // answered.
  void EndIfNotLed(std::uint64_t ingress_epoch);

  // Checks again whether the keys of the logon and of all streams are valid.
  void CheckKeys();

 private:
  // Handles endpoints of the connection itself. False: the request is for the core.
  bool RunOwn(ApiCall& call, Parameters& parameters, const SignedText& text);
  void Subscribe(ApiCall& call, ParameterReader& reader, const SignedText& text);
  // Opens the stream of `identity` and answers. False: it was refused.
  bool OpenStream(const ApiCall& call, const Identity& identity);
  void Unsubscribe(const ApiCall& call, ParameterReader& reader);
  void ListSubscriptions(const ApiCall& call) const;
  void EndStreams();

  // websocket_logon.cc
  void LogOn(ApiCall& call, ParameterReader& reader, const SignedText& text);
  void LogOnByToken(ApiCall& call, ParameterReader& reader);
  // Replaces the previous logon.
  void TakeLogon(const ApiCall& call, const Identity& identity);
  void LogOut(const ApiCall& call);
  void SubscribeByLogon(const ApiCall& call, ParameterReader& reader);
  void AnswerStatus(const ApiCall& call) const;
  // Removes the logon. Returns its stream, if it has one, for EndStream.
  [[nodiscard]] std::unique_ptr<UserStream> ForgetLogon();
  // `stream` may be null.
  void EndStream(std::unique_ptr<UserStream> stream);

  WebSocketApi& owner_;
  WebSocketChannel& channel_;
  Options options_;
  // Shared with the answers that are still to come. Null channel: the connection is closed.
  std::shared_ptr<WebSocketLink> link_;
  std::map<std::uint32_t, std::unique_ptr<UserStream>> streams_;
  std::uint32_t next_subscription_ = 0;
  std::optional<Identity> logon_;
  std::int64_t logon_ns_ = 0;                        // wall clock
  std::optional<std::uint32_t> logon_subscription_;  // opened by userDataStream.subscribe
  bool is_ending_ = false;
};

}  // namespace lockstep
